//! Finds the random values of a chart by comparing the output of two runs of Helm, and replaces them with holes (unknown text).

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::text::HOLE;
use kraftlint_reading::yaml::{self, YamlKind};

/// Names, or parts of names, of the template functions whose result differs on each call.
pub(super) const NONDETERMINISTIC_FUNCTIONS: [&str; 14] = [
    "randAlpha",
    "randNumeric",
    "randAscii",
    "randBytes",
    "randInt",
    "uuidv4",
    "shuffle",
    "genCA",
    "genPrivateKey",
    "SignedCert",
    "bcrypt",
    "htpasswd",
    "encryptAES",
    "now",
];

/// Returns the `first` document with a hole wherever the `second` differs, or `None` if they have different numbers of scalars.
pub(super) fn with_holes(first: &str, second: &str) -> Option<String> {
    if first == second {
        return Some(first.to_owned());
    }
    let (first_spans, second_spans) = (scalar_spans(first), scalar_spans(second));
    if first_spans.len() != second_spans.len() {
        return None;
    }

    let mut text = String::new();
    let mut copied_until = 0;
    for (first_span, second_span) in first_spans.into_iter().zip(second_spans) {
        text.push_str(first.get(copied_until..first_span.range().start)?);
        push_scalar_with_holes(&mut text, first.get(first_span.range())?, second.get(second_span.range())?);
        copied_until = first_span.range().end;
    }
    Some(text + first.get(copied_until..)?)
}

/// Returns the spans of all keys and scalar values, in document order.
fn scalar_spans(document: &str) -> Vec<Span> {
    let with_comments = false;
    // Only the offsets are used, so any file id will do.
    let tree = yaml::parse(FileId(0), &FileContent::utf8(document), with_comments);
    let scalars =
        yaml_fields::all_nodes(&tree).filter(|node| matches!(tree.kind(*node), YamlKind::Scalar(_)));
    let mut spans: Vec<Span> = scalars.map(|node| tree.span(node)).collect();
    spans.order();
    spans
}

/// Appends the scalar `first` to `text`, with a hole in each line that differs in `second`.
fn push_scalar_with_holes(text: &mut String, first: &str, second: &str) {
    // Without the same number of lines, the lines cannot be paired, so the whole scalar is unknown.
    if first.lines().count() != second.lines().count() {
        text.push(HOLE);
        if first.ends_with('\n') {
            text.push('\n');
        }
        return;
    }

    for (first_line, second_line) in first.split_inclusive('\n').zip(second.split_inclusive('\n')) {
        text.push_str(&line_with_hole(first_line, second_line));
    }
}

/// Returns the line `first`, with one hole from the first to the last word that differs in `second`.
///
/// The hole covers whole words, including base64 padding, because two random words often start or end with the same characters.
fn line_with_hole(first: &str, second: &str) -> String {
    if first == second {
        return first.to_owned();
    }

    let prefix = common_start(first.chars(), second.chars());
    let first_rest = first.get(prefix.len()..).unwrap_or("");
    let second_rest = second.get(prefix.len()..).unwrap_or("");
    let reversed_suffix = common_start(first_rest.chars().rev(), second_rest.chars().rev());

    let is_in_word = |c: char| c.is_alphanumeric() || "+/-_".contains(c);
    let suffix: String = reversed_suffix.chars().rev().skip_while(|c| is_in_word(*c) || *c == '=').collect();
    format!("{}{HOLE}{suffix}", prefix.trim_end_matches(is_in_word))
}

/// Returns the characters that both sequences start with.
fn common_start(first: impl Iterator<Item = char>, second: impl Iterator<Item = char>) -> String {
    first.zip(second).take_while(|(a, b)| a == b).map(|(a, _)| a).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_differs_is_unknown() {
        let document = |id: &str, key: &str| {
            format!("id: \"{id}\"\nfile: |\n  a=1\n  b={id};\nkey: |\n  {key}\nport: 9092\n")
        };
        let merged = with_holes(&document("aQx==", "x\n  y"), &document("aZx==", "z")).unwrap();
        assert_eq!(merged.replace(HOLE, "?"), "id: \"?\"\nfile: |\n  a=1\n  b=?;\nkey: ?\nport: 9092\n");
    }

    #[test]
    fn documents_with_different_numbers_of_scalars_cannot_be_merged() {
        assert_eq!(with_holes("a: 1\n", "a: 1\nb: 2\n"), None);
    }
}
