//! Tracks the `ARG` and `ENV` variables of a Dockerfile, and expands them in the arguments of instructions.

use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue, interpolate};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};
use std::cell::Cell;

/// The longest value that is inserted, in bytes. This limits the growth from a repeated `A=$A$A`.
const MAX_VALUE_BYTES: usize = 4 * 1024;

/// How many bytes variables may add in total.
const MAX_EXPANSION_BYTES: usize = 256 * 1024;

pub(super) const TOO_LONG: &str =
    "this value is too long: kraftlint inserts up to 4 KiB for a variable, and 256 KiB in a Dockerfile";

/// The name and value of each variable.
type Assignments = Vec<(Text, Text)>;

/// The variables in effect at one point of a Dockerfile.
pub(super) struct DockerfileVariables {
    /// From `ENV`.
    environment: HashMap<String, (Text, Text)>,
    /// From `ARG`.
    arguments: HashMap<String, (Text, Text)>,
    escape: char,
    /// How many bytes of [`MAX_EXPANSION_BYTES`] remain.
    remaining_bytes: Cell<usize>,
    limit_reached_at: Cell<Option<Span>>,
}

impl DockerfileVariables {
    pub(super) fn new(escape: char) -> DockerfileVariables {
        DockerfileVariables {
            environment: HashMap::default(),
            arguments: HashMap::default(),
            escape,
            remaining_bytes: Cell::new(MAX_EXPANSION_BYTES),
            limit_reached_at: Cell::new(None),
        }
    }

    /// The first place at which a limit was reached.
    pub(super) fn limit_reached_at(&self) -> Option<Span> {
        self.limit_reached_at.get()
    }

    /// The `ENV` variables, in the order of the file.
    pub(super) fn environment(self) -> Assignments {
        let mut variables: Assignments = self.environment.into_values().collect();
        variables.order_by(|(a, _), (b, _)| (a.span(), a.as_str()).cmp(&(b.span(), b.as_str())));
        variables
    }

    /// Applies an `ENV` instruction, and returns the variables that it sets.
    pub(super) fn apply_env(&mut self, rest: Slice<'_>) -> Assignments {
        let assigned = self.parse_env(rest);
        self.environment.extend(by_name(&assigned));
        assigned
    }

    /// Applies an `ARG` instruction, and returns the variables that get a value. `global` has the `ARG`s before the first `FROM`.
    pub(super) fn apply_arg(
        &mut self,
        rest: Slice<'_>,
        build: &ServiceBuild,
        global: &DockerfileVariables,
    ) -> Assignments {
        let words = self.words(rest).into_iter();
        let assigned: Assignments = words.filter_map(|word| resolve_argument(word, build, global)).collect();
        self.arguments.extend(by_name(&assigned));
        assigned
    }

    /// Looks up a variable that is used at `place`, and charges its value to the size limits. `ENV` overrides `ARG`.
    ///
    /// Returns `None` if the value is over a limit, or if the variable is not set here. It may then come from the base image.
    fn look_up_and_charge(&self, name: &str, place: Span) -> Option<&(Text, Text)> {
        let pair = self.environment.get(name).or_else(|| self.arguments.get(name))?;
        let length = pair.1.as_str().len();
        if length > MAX_VALUE_BYTES.min(self.remaining_bytes.get()) {
            self.limit_reached_at.set(self.limit_reached_at().or(Some(place)));
            return None;
        }
        self.remaining_bytes.set(self.remaining_bytes.get() - length);
        Some(pair)
    }

    /// The variables whose names occur in `script`.
    pub(super) fn used_in(&self, script: &Text) -> Assignments {
        let names = distinct(script.as_str().split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        let place = script.span();
        names.into_iter().filter_map(|name| self.look_up_and_charge(name, place)).cloned().collect()
    }

    /// Appends `part`, which has no quotes or escapes, with its variables expanded.
    fn expand(&self, part: Slice<'_>, into: &mut Text) {
        if !part.as_str().contains('$') {
            into.push(part);
            return;
        }
        let place = part.span();
        let value = |name: &str| {
            self.look_up_and_charge(name, place)
                .map_or(VariableValue::Unknown, |(_, value)| VariableValue::Set(value))
        };
        into.push(interpolate(part, &value, UnsetReplacement::Hole).text.slice());
    }

    /// Expands the variables in a here-document or in an item of a JSON list. Quotes are kept, and a backslash protects a `$`.
    pub(super) fn expand_document(&self, text: &Text) -> Text {
        let (mut out, mut rest) = (Text::empty_at(text.place()), text.slice());
        while let Some(at) = rest.as_str().find("\\$") {
            self.expand(rest.range(0..at), &mut out);
            out.push_decoded("$", rest.range(at..at + 2).span());
            rest = rest.range(at + 2..rest.as_str().len());
        }
        self.expand(rest, &mut out);
        out
    }

    /// Parses the arguments of `ENV`: either `NAME=value …`, or `NAME` followed by a value that takes the rest of the line.
    fn parse_env(&self, rest: Slice<'_>) -> Assignments {
        let line = rest.as_str();
        let name_end = line.find([' ', '\t', '=']).unwrap_or(line.len());
        if line.as_bytes().get(name_end) != Some(&b'=') {
            let Some(value) = self.single_word(rest.range(name_end..line.len()).trim()) else {
                return Vec::new();
            };
            return vec![(rest.range(0..name_end).to_text(), value)];
        }
        let pair = |word: &Text| {
            word.slice().split_once(b'=').map(|(name, value)| (name.to_text(), value.to_text()))
        };
        self.words(rest).iter().filter_map(pair).collect()
    }

    /// Splits `line` into words, removes quotes and expands variables.
    pub(super) fn words(&self, line: Slice<'_>) -> Vec<Text> {
        self.split(line, char::is_whitespace)
    }

    /// Like [`Self::words`], but treats all of `line` as one word. Returns `None` if `line` is empty.
    pub(super) fn single_word(&self, line: Slice<'_>) -> Option<Text> {
        self.split(line, |_| false).into_iter().next()
    }

    /// Splits `line` at each unquoted character that `is_separator` accepts. Removes quotes and escapes, and expands the variables
    /// outside single quotes.
    fn split(&self, line: Slice<'_>, is_separator: fn(char) -> bool) -> Vec<Text> {
        let source = line.as_str();
        let mut words = Vec::new();
        let mut word: Option<Text> = None;
        let mut at = 0;
        let mut in_double_quotes = false;
        while let Some(c) = source.get(at..).and_then(|r| r.chars().next()) {
            if !in_double_quotes && is_separator(c) {
                words.extend(word.take());
                at += c.len_utf8();
                continue;
            }
            let into = word.get_or_insert_with(|| Text::empty_at(line.range(at..at).span()));
            match c {
                '"' => {
                    in_double_quotes = !in_double_quotes;
                    at += 1;
                }
                '\'' if !in_double_quotes => {
                    let length =
                        source.get(at + 1..).and_then(|r| r.find('\'')).unwrap_or(source.len() - at - 1);
                    into.push(line.range(at + 1..at + 1 + length));
                    at = (at + length + 2).min(source.len());
                }
                _ if c == self.escape => {
                    let next = source.get(at + 1..).and_then(|r| r.chars().next());
                    // In double quotes, only `"`, `$` and the escape character itself can be escaped.
                    let keeps_escape =
                        in_double_quotes && !matches!(next, Some('"' | '$')) && next != Some(c);
                    let length = next.map_or(0, char::len_utf8);
                    let start = if keeps_escape { at } else { at + 1 };
                    into.push(line.range(start..at + 1 + length));
                    at += 1 + length;
                }
                _ => {
                    let is_special = |c: char| {
                        c == '"' || c == self.escape || (!in_double_quotes && (c == '\'' || is_separator(c)))
                    };
                    let length = source.get(at..).map_or(0, |r| r.find(is_special).unwrap_or(r.len()));
                    self.expand(line.range(at..at + length), into);
                    at += length.max(1);
                }
            }
        }
        words.extend(word);
        words
    }
}

/// Returns the name and value that `word`, a `NAME` or `NAME=default` after `ARG`, declares. `None` if it gets no value.
///
/// The value comes from the arguments of `build`, or else from the default, or else from the `global` `ARG` of that name.
fn resolve_argument(word: Text, build: &ServiceBuild, global: &DockerfileVariables) -> Option<(Text, Text)> {
    let (name, default) = match word.slice().split_once(b'=') {
        Some((name, value)) => (name.to_text(), Some(value.to_text())),
        None => (word, None),
    };
    if let Some((given_name, value)) = build.args.iter().find(|(given, _)| given.as_str() == name.as_str()) {
        // A build argument without a value takes it from the caller's shell, if it is set at all.
        return Some((name, value.clone().unwrap_or_else(|| Text::hole(given_name.span()))));
    }
    if let Some(default) = default {
        return Some((name, default));
    }
    let (_, global_value) = global.look_up_and_charge(name.as_str(), name.span())?;
    Some((name, global_value.clone()))
}

/// Returns copies of `pairs` as map entries, with the name as the key.
fn by_name(pairs: &[(Text, Text)]) -> impl Iterator<Item = (String, (Text, Text))> {
    pairs.iter().map(|(name, value)| (name.as_str().to_owned(), (name.clone(), value.clone())))
}
