//! Finds the setting in one line of a masked template: `key=value`, `KAFKA_KEY: value`, or either form inside a command.

use std::ops::Range;

use super::tags::{STATEMENT_MASK, VALUE_MASK};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::StrippedLine;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_knowledge::kafka::placeholder;

/// The keys that are extracted, because rules compare their values.
const COMPARED_KEYS: [&str; 11] = [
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

/// The first words of lines that set a value. After another word, such as `grep` or `if`, a line may only read or test the key.
///
/// The empty word is for a line that starts with the key, `name` for Kubernetes' `name: KEY`, and `e` for `-e KEY=value`.
const ASSIGNING_WORDS: [&str; 9] = ["", "name", "export", "echo", "printf", "sed", "e", "env", "override"];

const QUOTES: [char; 2] = ['"', '\''];

/// A key in a line, with the byte ranges of its name and its value in the file.
pub(super) struct KeyMention {
    key: &'static str,
    name: Range<usize>,
    /// The range of the value, or `None` if the value is not clear from the line.
    value: Option<Range<usize>>,
    /// Whether the line changes or overrides a file that other lines may have written.
    pub(super) is_edit: bool,
}

impl KeyMention {
    /// Returns the bytes from the start of the name to the end of the value, or of the name if there is no value.
    pub(super) fn range(&self) -> Range<usize> {
        self.name.start..self.value.as_ref().map_or(self.name.end, |value| value.end)
    }

    pub(super) fn forget_value(&mut self) {
        self.value = None;
    }

    /// Converts the mention to a setting with holes for the unknown parts. `masked_text` is the text of `file` with its tags masked.
    pub(super) fn to_setting(&self, file: &Text, masked_text: &str) -> Setting {
        let place = file.slice().range(self.name.clone()).span();
        let value = self.value_with_holes(file, masked_text).unwrap_or_else(|| Text::hole(place));
        Setting::new(Text::decoded(self.key, place), value, SettingOrigin::File)
    }

    /// Returns the value with a hole for each expression, or `None` if the whole value is unknown.
    fn value_with_holes(&self, file: &Text, masked_text: &str) -> Option<Text> {
        let range = self.value.clone()?;
        let masked_value = masked_text.get(range.clone())?;
        // A statement makes a value unknown. The voters are an exception, because a loop over their hosts leaves the port literal.
        if masked_value.contains(STATEMENT_MASK) && self.key != "controller.quorum.voters" {
            return None;
        }

        // Each run is either literal text or one kind of mask. Both masks are control characters.
        let runs = masked_value
            .as_bytes()
            .chunk_by(|a, b| a == b || (!a.is_ascii_control() && !b.is_ascii_control()));
        let mut value = Text::empty_at(file.slice().range(range.clone()).span());
        let mut start = range.start;
        for run in runs {
            let original = file.slice().range(start..start + run.len());
            match char::from(*run.first()?) {
                VALUE_MASK => value.push_hole(original.span()),
                STATEMENT_MASK => {}
                _ => value.push(original),
            }
            start += run.len();
        }
        Some(placeholder::replace_with_holes(&value))
    }
}

/// Returns the last mention of a compared key in `line`. The last one is used because `sed s/old/new/` has the old value first.
pub(super) fn find_mention(
    line: StrippedLine<'_>,
    next_line: Option<&StrippedLine<'_>>,
) -> Option<KeyMention> {
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '\\');
    let (name, key) =
        line.text.rsplit(|c| !is_in_name(c)).find_map(|name| Some((name, compared_key(name)?)))?;
    let (before, after) = line.text.rsplit_once(name)?;

    let mut words = before.split(|c: char| !c.is_alphanumeric());
    let first_word = words.find(|word| !matches!(*word, "" | "sudo")).unwrap_or_default();
    let is_edit = before.contains("sed ") || before.contains("--override") || before.contains("s/");

    let value = if first_word == "name" {
        value_field(line).or_else(|| value_field(*next_line?))
    } else if let Some(rest) = strip_assignment_operator(after) {
        leading_value(line, rest, is_edit)
    } else if is_edit {
        // An edit such as `sed -i /node.id/d` changes the key without assigning to it.
        None
    } else {
        return None;
    };

    // After `&&` or a `[ … ]` test, an assignment may be conditional.
    let is_assignment = ASSIGNING_WORDS.contains(&first_word) && !before.contains(['&', '[']);
    let value = if is_assignment { value } else { None };
    let name_end = suffix_offset(line, after);
    Some(KeyMention { key, name: name_end - name.len()..name_end, value, is_edit })
}

/// Returns the compared key that `name` spells, such as `node.id` for `KAFKA_NODE_ID` or for the regular expression `node\.id`.
fn compared_key(name: &str) -> Option<&'static str> {
    // `CLUSTER_ID` is the only variable that is recognised without a prefix.
    let variable = name
        .strip_prefix("KAFKA_KRAFT_")
        .or_else(|| without_prefix(name))
        .or((name == "CLUSTER_ID").then_some(name));
    let key = match variable {
        Some(variable) => variable.to_ascii_lowercase().replace('_', "."),
        None => name.replace('\\', ""),
    };
    COMPARED_KEYS.into_iter().find(|compared| *compared == key)
}

/// Returns the offset in the file at which `suffix`, the end of `line`, starts.
fn suffix_offset(line: StrippedLine<'_>, suffix: &str) -> usize {
    line.range_of(line.text).end - suffix.len()
}

/// Returns the text behind the `=`, `:` or `=>` that follows a name, or `None` if there is no such operator.
fn strip_assignment_operator(after_name: &str) -> Option<&str> {
    let operator = after_name.trim_start_matches(QUOTES).trim_start();
    Some(operator.strip_prefix("=>").or(operator.strip_prefix(['=', ':']))?.trim_start())
}

/// Returns the range of the value in Kubernetes' `value: …`.
fn value_field(line: StrippedLine<'_>) -> Option<Range<usize>> {
    let (_, after_name) = line.text.split_once("value")?;
    let is_edit = false;
    leading_value(line, strip_assignment_operator(after_name)?, is_edit)
}

/// Returns the range of the value at the start of `rest`, the end of `line`. Returns `None` if the value is empty or may continue.
fn leading_value(line: StrippedLine<'_>, rest: &str, is_edit: bool) -> Option<Range<usize>> {
    // In Terraform, unquoted text such as `var.node_id` is an expression.
    if starts_with_any(rest, &["var.", "local.", "each.", "count."]) {
        return None;
    }

    let rest = rest.strip_prefix(QUOTES).unwrap_or(rest);
    let after_value = rest.trim_start_matches(is_value_character);
    let mut value = rest.strip_suffix(after_value)?;

    let is_complete = match after_value.strip_prefix(QUOTES) {
        // Other text after the quote continues the value, as in `"kafka-"$ID`.
        Some(after_quote) => after_quote.is_empty() || after_quote.starts_with([' ', ',', '}']),
        // `|` and `#` are common delimiters for `sed`, as in `s|old|node.id=1|`.
        None => {
            after_value.is_empty() || value.ends_with(' ') || (is_edit && after_value.starts_with(['|', '#']))
        }
    };
    if is_edit {
        // The end of `s/old/node.id=1/g` is not part of the value.
        value = value.trim_end_matches("/g").trim_end_matches('/');
    }

    let value = value.trim_end();
    if !is_complete || value.is_empty() || value.ends_with(',') {
        return None;
    }
    let start = suffix_offset(line, rest);
    Some(start..start + value.len())
}

fn is_value_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || "._-:/@, ".contains(c) || c == VALUE_MASK || c == STATEMENT_MASK
}
