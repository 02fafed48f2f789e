//! Paths and names that contain unknown variables.
//!
//! An unknown variable has the same value in both revisions of a change. So `${DATA}/a` and `${DATA}/b` are different
//! places, whereas nothing is known about `${DATA}/a` and `${DISK}/a`.

use std::sync::LazyLock;

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Slice};
use regex::{Captures, Regex};

/// The reference to the directory in which a command runs.
pub(super) const WORKING_DIRECTORY: &str = "${PWD}";

/// Matches a reference to something unknown.
///
/// For `${NAME}`, `${NAME:?message}` and `$NAME`, a group captures the name. Other expansions, `$(command)` and `{{ expression }}` match
/// without a group.
static REFERENCE: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r"\$\{([[:word:]]+)(?::?\?[^}]*)?\}|\$([[:word:]]+)|\$\{[^}]*\}|\$\([^)]*\)|\{\{[^}]*\}\}")
        .ok()
});

/// The source text that each hole in a data location stands for, by the span of the hole.
pub type HoleSources = HashMap<Span, String>;

/// A path or name, split into its known text and the references to what is unknown.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PartlyKnown {
    /// The text, with a [`HOLE`] for each reference.
    pub text: String,
    /// The references in their order, in a normal form: `$DATA` and `${DATA:?}` are both `${DATA}`.
    pub references: Vec<String>,
}

impl PartlyKnown {
    /// Looks up what each hole of `value` refers to.
    pub fn new(value: Slice<'_>, sources: &HoleSources) -> PartlyKnown {
        let mut whole = PartlyKnown::default();
        for (at, character) in value.as_str().char_indices() {
            if character != HOLE {
                whole.text.push(character);
                continue;
            }
            let hole = value.range(at..at + HOLE.len_utf8()).span();
            let part = PartlyKnown::parse_hole_source(sources.get(&hole).map_or("", String::as_str));
            whole.text += &part.text;
            whole.references.extend(part.references);
        }
        whole
    }

    /// Wraps a text that has no unknown parts.
    pub(super) fn literal(text: impl Into<String>) -> PartlyKnown {
        PartlyKnown { text: text.into(), references: Vec::new() }
    }

    /// Splits a text such as `${DATA}/kafka`.
    pub(super) fn parse(written: &str) -> PartlyKnown {
        let mut references = Vec::new();
        let Some(pattern) = REFERENCE.as_ref() else {
            return PartlyKnown { text: written.to_owned(), references };
        };
        let text = pattern.replace_all(written, |captures: &Captures<'_>| {
            references.push(normalise_reference(captures));
            HOLE.to_string()
        });
        PartlyKnown { text: text.into_owned(), references }
    }

    /// Splits the text that a hole stands for. That may be more than a variable: all of `name: shop-${STAGE}` is one hole.
    fn parse_hole_source(written: &str) -> PartlyKnown {
        let parsed = PartlyKnown::parse(written.trim().trim_matches(['"', '\'']));
        let is_literal = |character: char| character.is_alphanumeric() || "/._-".contains(character);
        if !parsed.references.is_empty() && parsed.text.chars().all(|c| c == HOLE || is_literal(c)) {
            return parsed;
        }
        PartlyKnown { text: HOLE.to_string(), references: vec![written.to_owned()] }
    }
}

/// Returns the normal form of a match of [`REFERENCE`], so that different spellings of one reference compare equal.
fn normalise_reference(reference: &Captures<'_>) -> String {
    if let Some(name) = reference.get(1).or(reference.get(2)) {
        return format!("${{{}}}", name.as_str());
    }
    match reference.get_match().as_str() {
        "$(pwd)" => WORKING_DIRECTORY.to_owned(),
        expression if expression.starts_with("{{") => expression.replace(' ', ""),
        other => other.to_owned(),
    }
}

/// Puts the names of the variables back into the holes of `text`. Other references stay holes, because a default value or a
/// command may contain a secret.
pub fn with_variable_names(text: &str, references: &[String]) -> String {
    let mut references = references.iter();
    let mut named = String::new();
    for character in text.chars() {
        let reference = if character == HOLE { references.next() } else { None };
        match reference.filter(|reference| is_plain_variable(reference)) {
            Some(variable) => named += variable,
            None => named.push(character),
        }
    }
    named
}

/// Returns `true` for `${NAME}` without a default value or any other modifier.
fn is_plain_variable(reference: &str) -> bool {
    let name = reference.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'));
    name.is_some_and(|name| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_'))
}

/// Normalises a path without letting `..` remove a hole, which may stand for several folders.
pub fn normalise(written: &str) -> String {
    let Some(last_hole) = written.rfind(HOLE) else { return path::normalise(written) };
    let end_of_name = written.split_at(last_hole).1.find('/').map_or(written.len(), |at| last_hole + at);
    let (start, rest) = written.split_at(end_of_name);
    match path::normalise(rest.trim_start_matches('/')).as_str() {
        "" => path::normalise(start),
        rest => path::child(&path::normalise(start), rest),
    }
}
