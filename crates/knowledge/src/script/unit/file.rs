//! Reads the sections and settings of a systemd unit file.

use super::words::split_words;
use kraftlint_reading::text::{Slice, Text};

/// The settings in the `[Service]` sections of a unit and its drop-ins, in order.
pub(super) struct ServiceSection(Vec<(String, Text)>);

impl ServiceSection {
    pub(super) fn read(files: &[Text]) -> ServiceSection {
        ServiceSection(files.iter().flat_map(|file| service_settings(file.slice())).collect())
    }

    /// Returns the values of `key` that are in effect. An empty value, as in `ExecStart=`, resets the list.
    pub(super) fn values(&self, key: &str) -> Vec<&Text> {
        let mut values = Vec::new();
        for (_, value) in self.0.iter().filter(|(name, _)| name == key) {
            if value.as_str().is_empty() {
                values.clear();
            } else {
                values.push(value);
            }
        }
        values
    }

    /// Returns the words in all values of `key` that are in effect.
    pub(super) fn words(&self, key: &str) -> Vec<Text> {
        self.values(key)
            .into_iter()
            .flat_map(|value| split_words(value.slice()))
            .map(|word| word.text)
            .collect()
    }
}

/// Returns the settings in `[Service]`, and those before the first section header. A name with a space is not a header.
fn service_settings(file: Slice<'_>) -> Vec<(String, Text)> {
    section_settings(file, "Service", Preamble::Read, |line| {
        section_name(line).filter(|name| !name.contains(' '))
    })
}

/// Returns the settings in all `[Container]` sections of a Quadlet, as they are written.
pub(in crate::script) fn container_settings(file: Slice<'_>) -> Vec<(String, Text)> {
    section_settings(file, "Container", Preamble::Skip, section_name)
}

/// What to do with the settings before the first section header.
#[derive(Clone, Copy)]
enum Preamble {
    Read,
    Skip,
}

/// Returns the settings in all sections called `wanted`. `parse_header` returns the name of the section that a line starts.
fn section_settings(
    file: Slice<'_>,
    wanted: &str,
    preamble: Preamble,
    parse_header: fn(&str) -> Option<&str>,
) -> Vec<(String, Text)> {
    let mut entries = Vec::new();
    // Where the current section starts, or `None` if its settings are skipped.
    let mut section_start = match preamble {
        Preamble::Read => Some(0),
        Preamble::Skip => None,
    };
    for line in file.split(b'\n') {
        let Some(name) = parse_header(line.as_str()) else { continue };
        if let Some(start) = section_start {
            entries.extend(settings(file.range(start..line.bounds().start)));
        }
        section_start = (name == wanted).then_some(line.bounds().end);
    }
    if let Some(start) = section_start {
        entries.extend(settings(file.range(start..file.as_str().len())));
    }
    entries
}

/// Returns `Service` for the line `[Service]`.
fn section_name(line: &str) -> Option<&str> {
    line.trim().strip_prefix('[')?.strip_suffix(']')
}

/// Returns each `key=value` in `unit`, whatever its section. A line that ends with a backslash is joined with the next.
pub fn settings(unit: Slice<'_>) -> Vec<(String, Text)> {
    let is_comment = |line: &Slice<'_>| line.trim().as_str().starts_with(['#', ';']);
    let mut lines = unit.split(b'\n').filter(|line| !is_comment(line));
    let mut entries = Vec::new();
    while let Some(line) = lines.next() {
        let Some((key, value)) = line.split_once(b'=') else { continue };

        let mut joined = Text::empty_at(value.span());
        let mut part = value.trim();
        while let Some(before) = part.as_str().strip_suffix('\\') {
            joined.push(part.range(0..before.len()));
            joined.push_decoded(" ", part.span());
            part = lines.next().map_or(part.range(0..0), Slice::trim);
        }
        joined.push(part);
        entries.push((key.trim().as_str().to_owned(), joined));
    }
    entries
}
