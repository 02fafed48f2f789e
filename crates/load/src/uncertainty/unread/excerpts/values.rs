//! The setting in one line whose tags are covered: `key=value`, `KAFKA_KEY: value`, or either in a command.

use std::ops::Range;

use super::tags::{STATEMENT, VALUE};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::BareLine;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_knowledge::kafka::placeholder;

/// The keys that the founding checks compare.
const KEYS: [&str; 11] = [
    "node.id",
    "cluster.id",
    "process.roles",
    "controller.quorum.voters",
    "controller.listener.names",
    "inter.broker.listener.name",
    "listeners",
    "advertised.listeners",
    "message.max.bytes",
    "max.message.bytes",
    "max.request.size",
];

/// After other words, such as `grep` or a test, a line may not set the value.
const SETTERS: [&str; 9] = ["", "name", "export", "echo", "printf", "sed", "e", "env", "override"];

const QUOTES: [char; 2] = ['"', '\''];

/// A key, with the bytes of its name and of its value.
pub(super) struct KeyMention {
    pub(super) key: &'static str,
    name: Range<usize>,
    /// `None` if the line does not simply set it.
    value: Option<Range<usize>>,
    /// It changes a file that other lines may have written.
    pub(super) is_edit: bool,
}

/// The last mention of a setting in `line`, because `sed` has the old value first.
pub(super) fn mention(line: BareLine<'_>, next: Option<&BareLine<'_>>) -> Option<KeyMention> {
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '\\');
    let (name, key) = line.text.rsplit(|c| !is_in_name(c)).find_map(|name| Some((name, key_of(name)?)))?;
    let (before, after) = line.text.rsplit_once(name)?;

    let mut words = before.split(|c: char| !c.is_alphanumeric());
    let command = words.find(|word| !matches!(*word, "" | "sudo")).unwrap_or_default();
    let is_edit = before.contains("sed ") || before.contains("--override") || before.contains("s/");
    let end = start_of(line, after);

    let value = match (command, value_after_name(after)) {
        ("name", _) => [Some(&line), next].into_iter().flatten().find_map(|line| in_field(*line)),
        (_, Some(rest)) => literal(line, rest, is_edit),
        (_, None) if is_edit => None,
        (_, None) => return None,
    };
    let is_set = SETTERS.contains(&command) && !before.contains(['&', '[']);
    let value = if is_set { value } else { None };
    Some(KeyMention { key, name: end - name.len()..end, value, is_edit })
}

fn key_of(name: &str) -> Option<&'static str> {
    let variable = name.strip_prefix("KAFKA_KRAFT_").or_else(|| without_prefix(name));
    let key = match variable.or((name == "CLUSTER_ID").then_some(name)) {
        Some(rest) => rest.to_ascii_lowercase().replace('_', "."),
        None => name.replace('\\', ""),
    };
    KEYS.into_iter().find(|known| *known == key)
}

/// Where this end of a line starts.
fn start_of(line: BareLine<'_>, rest: &str) -> usize {
    line.place(line.text).end - rest.len()
}

fn value_after_name(after: &str) -> Option<&str> {
    let after = after.trim_start_matches(QUOTES).trim_start();
    Some(after.strip_prefix("=>").or(after.strip_prefix(['=', ':']))?.trim_start())
}

/// `value: …`, as Kubernetes has it.
fn in_field(line: BareLine<'_>) -> Option<Range<usize>> {
    let (_, after) = line.text.split_once("value")?;
    literal(line, value_after_name(after)?, false)
}

/// The value at the start of `rest`, if it ends there.
fn literal(line: BareLine<'_>, rest: &str, is_edit: bool) -> Option<Range<usize>> {
    // In Terraform's own language, text without quotes is an expression.
    if starts_with_any(rest, &["var.", "local.", "each.", "count."]) {
        return None;
    }

    let rest = rest.strip_prefix(QUOTES).unwrap_or(rest);
    let is_in_value =
        |c: char| c.is_ascii_alphanumeric() || "._-:/@, ".contains(c) || c == VALUE || c == STATEMENT;
    let after = rest.trim_start_matches(is_in_value);
    let mut value = rest.strip_suffix(after)?;

    let ends = match after.strip_prefix(QUOTES) {
        Some(behind) => behind.is_empty() || behind.starts_with([' ', ',', '}']),
        None => after.is_empty() || value.ends_with(' ') || is_edit && after.starts_with(['|', '#']),
    };
    if is_edit {
        value = value.trim_end_matches("/g").trim_end_matches('/');
    }

    let (start, value) = (start_of(line, rest), value.trim_end());
    (ends && !value.is_empty() && !value.ends_with(',')).then_some(start..start + value.len())
}

impl KeyMention {
    pub(super) fn bytes(&self) -> Range<usize> {
        self.name.start..self.value.as_ref().map_or(self.name.end, |value| value.end)
    }

    pub(super) fn forget_value(&mut self) {
        self.value = None;
    }

    /// `covered` is the text of `file` without its tags.
    pub(super) fn setting(&self, file: &Text, covered: &str) -> Setting {
        let place = file.slice().range(self.name.clone()).span();
        let value = self.value(file, covered).unwrap_or_else(|| Text::hole(place));
        Setting::new(Text::decoded(self.key, place), value, SettingOrigin::File)
    }

    fn value(&self, file: &Text, covered: &str) -> Option<Text> {
        let range = self.value.clone()?;
        let written = covered.get(range.clone())?;
        // A loop over the voters leaves their port as it is.
        if written.contains(STATEMENT) && self.key != "controller.quorum.voters" {
            return None;
        }

        let (mut value, mut start) = (Text::at(file.slice().range(range.clone()).span()), range.start);
        for run in
            written.as_bytes().chunk_by(|a, b| a == b || !a.is_ascii_control() && !b.is_ascii_control())
        {
            let part = file.slice().range(start..start + run.len());
            match char::from(*run.first()?) {
                VALUE => value.push_hole(part.span()),
                STATEMENT => {}
                _ => value.push(part),
            }
            start += run.len();
        }
        Some(placeholder::unknown(&value))
    }
}
