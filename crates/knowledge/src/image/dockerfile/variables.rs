//! The variables of a Dockerfile, and the words in which they are replaced.

use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue, interpolate};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};
use std::cell::Cell;

/// The longest value that is inserted, in bytes; stops `A=$A$A`.
const MAX_VALUE: usize = 4 << 10;

/// How much text variables may add in total.
const MAX_EXPANSION: usize = 256 << 10;

pub(super) const TOO_LONG: &str =
    "this value is too long: kraftlint inserts up to 4 KiB for a variable, and 256 KiB in a Dockerfile";

/// Names and values.
type Pairs = Vec<(Text, Text)>;

pub(super) struct DockerfileVariables {
    /// From `ENV`.
    environment: HashMap<String, (Text, Text)>,
    /// From `ARG`.
    arguments: HashMap<String, (Text, Text)>,
    escape: char,
    /// The rest of [`MAX_EXPANSION`].
    left: Cell<usize>,
    too_long: Cell<Option<Span>>,
}

impl DockerfileVariables {
    pub(super) fn new(escape: char) -> DockerfileVariables {
        let (environment, arguments, too_long) = Default::default();
        DockerfileVariables { environment, arguments, escape, left: Cell::new(MAX_EXPANSION), too_long }
    }

    /// The first place at which a limit was reached.
    pub(super) fn too_long(&self) -> Option<Span> {
        self.too_long.get()
    }

    /// Those of `ENV`, in the order of the file.
    pub(super) fn environment(self) -> Pairs {
        let mut all: Pairs = self.environment.into_values().collect();
        all.order_by(|(a, _), (b, _)| (a.span(), a.as_str()).cmp(&(b.span(), b.as_str())));
        all
    }

    /// `ENV`
    pub(super) fn set(&mut self, rest: Slice<'_>) -> Pairs {
        let new = self.pairs(rest);
        self.environment.extend(new.iter().map(|pair| (pair.0.as_str().to_owned(), pair.clone())));
        new
    }

    /// `ARG`. `global`: those before the first `FROM`.
    pub(super) fn declare(
        &mut self,
        rest: Slice<'_>,
        build: &ServiceBuild,
        global: &DockerfileVariables,
    ) -> Pairs {
        let pair = |word: Text| {
            let (name, default) = match word.slice().split_once(b'=') {
                Some((name, value)) => (name.to_text(), Some(value.to_text())),
                None => (word, None),
            };
            let value = match build.args.iter().find(|(given, _)| given.as_str() == name.as_str()) {
                // The value is from the caller's shell, if it is set at all.
                Some((name, value)) => value.clone().unwrap_or_else(|| Text::hole(name.span())),
                None => default.or_else(|| Some(global.get(name.as_str(), name.span())?.1.clone()))?,
            };
            Some((name, value))
        };
        let new: Pairs = self.words(rest, true).into_iter().filter_map(pair).collect();
        self.arguments.extend(new.iter().map(|pair| (pair.0.as_str().to_owned(), pair.clone())));
        new
    }

    /// A variable that is used at `place`: `ENV` overrides `ARG`. If neither sets it, it may come from the base.
    fn get(&self, name: &str, place: Span) -> Option<&(Text, Text)> {
        let pair = self.environment.get(name).or_else(|| self.arguments.get(name))?;
        let length = pair.1.as_str().len();
        if length > MAX_VALUE.min(self.left.get()) {
            self.too_long.set(self.too_long().or(Some(place)));
            return None;
        }
        self.left.set(self.left.get() - length);
        Some(pair)
    }

    /// Those whose names are in a script.
    pub(super) fn used_in(&self, script: &Text) -> Pairs {
        let names = distinct(script.as_str().split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        let place = script.span();
        names.into_iter().filter_map(|name| self.get(name, place)).cloned().collect()
    }

    /// Appends a part without quotes and escapes.
    fn expand(&self, part: Slice<'_>, into: &mut Text) {
        if !part.as_str().contains('$') {
            return into.push(part);
        }
        let place = part.span();
        let value = |name: &str| {
            self.get(name, place).map_or(VariableValue::Unknown, |(_, value)| VariableValue::Set(value))
        };
        into.push(interpolate(part, &value, UnsetReplacement::Hole).text.slice());
    }

    /// A here-document of `COPY`. Quotes stay, and a backslash protects a `$`.
    pub(super) fn document(&self, text: &Text) -> Text {
        let (mut out, mut rest) = (Text::at(text.place()), text.slice());
        while let Some(at) = rest.as_str().find("\\$") {
            self.expand(rest.range(0..at), &mut out);
            out.push_decoded("$", rest.range(at..at + 2).span());
            rest = rest.range(at + 2..rest.as_str().len());
        }
        self.expand(rest, &mut out);
        out
    }

    /// `NAME=value …`, or `NAME` and the whole rest of the line.
    fn pairs(&self, rest: Slice<'_>) -> Pairs {
        let first = rest.as_str().find([' ', '\t', '=']).unwrap_or(rest.as_str().len());
        if !rest.as_str().get(first..).is_some_and(|r| r.starts_with('=')) {
            let value = rest.range(first..rest.as_str().len()).trim();
            let value = self.words(value, false).into_iter().next();
            return value.map(|value| (rest.range(0..first).to_text(), value)).into_iter().collect();
        }
        let all = self.words(rest, true);
        let pair = |word: &Text| {
            word.slice().split_once(b'=').map(|(name, value)| (name.to_text(), value.to_text()))
        };
        all.iter().filter_map(pair).collect()
    }

    /// The words of a line, without quotes and with variables expanded. Without `split`, the whole line is one
    /// word.
    pub(super) fn words(&self, line: Slice<'_>, split: bool) -> Vec<Text> {
        let all = line.as_str();
        let mut found = Vec::new();
        let mut word: Option<Text> = None;
        let mut at = 0;
        let mut double = false;
        while let Some(c) = all.get(at..).and_then(|r| r.chars().next()) {
            if split && !double && c.is_whitespace() {
                found.extend(word.take());
                at += c.len_utf8();
                continue;
            }
            let into = word.get_or_insert_with(|| Text::at(line.range(at..at).span()));
            match c {
                '"' => {
                    double = !double;
                    at += 1;
                }
                '\'' if !double => {
                    let length = all.get(at + 1..).and_then(|r| r.find('\'')).unwrap_or(all.len() - at - 1);
                    into.push(line.range(at + 1..at + 1 + length));
                    at = (at + length + 2).min(all.len());
                }
                _ if c == self.escape => {
                    let next = all.get(at + 1..).and_then(|r| r.chars().next());
                    let kept = double && !matches!(next, Some('"' | '$')) && next != Some(c);
                    let length = next.map_or(0, char::len_utf8);
                    into.push(line.range(at + usize::from(!kept)..at + 1 + length));
                    at += 1 + length;
                }
                _ => {
                    let stops = |c: char| {
                        c == '"' || c == self.escape || !double && (c == '\'' || split && c.is_whitespace())
                    };
                    let length = all.get(at..).map_or(0, |r| r.find(stops).unwrap_or(r.len()));
                    self.expand(line.range(at..at + length), into);
                    at += length.max(1);
                }
            }
        }
        found.extend(word);
        found
    }
}
