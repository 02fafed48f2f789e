//! Assembles and intersects property files, while each part keeps its span in the user's files.

use crate::shared::prelude::*;

/// A property file under construction, in which a new setting replaces earlier settings with the same key.
#[derive(Default)]
pub(super) struct LayeredProperties {
    /// The logical lines, without their final line breaks.
    lines: Vec<Text>,
}

impl LayeredProperties {
    /// Appends the lines of a property file, and removes the earlier lines whose keys it sets.
    pub(super) fn add_file(&mut self, file: &Text) {
        let new_lines = logical_lines(file);
        let new_keys: HashSet<&str> = new_lines.iter().filter_map(|line| key_of(line.as_str())).collect();
        self.lines.retain(|line| key_of(line.as_str()).is_none_or(|key| !new_keys.contains(key)));
        self.lines.extend(new_lines.iter().map(|line| line.to_text()));
    }

    /// Appends pairs of a key and a value, both of which keep their spans.
    pub(super) fn add_pairs(&mut self, pairs: &[(Text, Text)]) {
        let lines = pairs.iter().map(|(key, value)| setting_line(key.slice(), value)).collect();
        self.add_file(&LayeredProperties { lines }.to_text());
    }

    /// Appends a setting whose key is not written in the user's files. The key gets the span of the value.
    pub(super) fn set(&mut self, key: &str, value: &Text) {
        self.add_file(&setting_line(Text::decoded(key, value.span()).slice(), value));
    }

    /// Appends a hole that stands for any number of unknown settings.
    pub(super) fn add_unknown(&mut self, span: Span) {
        self.lines.push(Text::hole(span));
    }

    /// Returns the trimmed value of the last line with `key`.
    pub(super) fn get(&self, key: &str) -> Option<Slice<'_>> {
        let line = self.lines.iter().rfind(|line| key_of(line.as_str()) == Some(key))?;
        let (_, value) = line.slice().split_once(b'=')?;
        Some(value.trim())
    }

    /// Returns the content of the file.
    pub(super) fn to_text(&self) -> Text {
        // Without lines, the text stays empty, and has only a placeholder for its span.
        let mut text = Text::empty_at(self.lines.first().map_or(Span::new(FileId(0), 0..0), Text::span));
        for line in &self.lines {
            text.push(line.slice());
            text.push_decoded("\n", line.span());
        }
        text
    }
}

/// Returns a property file with the lines that `left` and `right` have in common. Their other settings get holes as values.
///
/// Only the first line with each key is considered. Lines without a key, such as comments and holes, are kept from both files.
pub(super) fn intersect_files(left: &Text, right: &Text) -> Text {
    let files = [logical_lines(left), logical_lines(right)];
    let line_sets = files.each_ref().map(|lines| HashSet::from_iter(lines.iter().map(|line| line.as_str())));

    let mut handled_keys = HashSet::default();
    let mut lines = Vec::new();
    for line in files.iter().flatten() {
        let key = key_of(line.as_str());
        if !handled_keys.insert(key.unwrap_or(line.as_str())) {
            continue;
        }

        let is_in_both_files = || line_sets.iter().all(|set| set.contains(line.as_str()));
        match key {
            None => lines.push(line.to_text()),
            Some(_) if is_in_both_files() => lines.push(line.to_text()),
            // Even with an unknown value, this setting would imply a recent Kafka release, so it is dropped.
            Some("controller.quorum.bootstrap.servers") => {}
            Some(key) => lines.push(setting_line(line.trim().range(0..key.len()), &Text::hole(line.span()))),
        }
    }
    LayeredProperties { lines }.to_text()
}

/// Returns `key=value`.
fn setting_line(key: Slice<'_>, value: &Text) -> Text {
    let mut line = key.to_text();
    line.push_decoded("=", key.span());
    line.push(value.slice());
    line
}

/// Returns the non-blank lines of a property file. A line that ends with a backslash is joined with the next.
fn logical_lines(file: &Text) -> Vec<Slice<'_>> {
    let mut lines = Vec::new();
    let mut start = 0;
    for physical_line in file.slice().split(b'\n') {
        let end = physical_line.bounds().end;
        let is_continued = physical_line.as_str().ends_with('\\') && end != file.as_str().len();
        if is_continued {
            continue;
        }

        let line = file.slice().range(start..end);
        if !line.trim().is_empty() {
            lines.push(line);
        }
        start = end + 1;
    }
    lines
}

/// Returns the key of a line, or `None` if the line does not start with a letter, as with a comment or a hole.
fn key_of(line: &str) -> Option<&str> {
    let key = line.trim_start().split(['=', ':', ' ', '\t']).next()?;
    key.starts_with(|c: char| c.is_ascii_alphabetic()).then_some(key)
}
