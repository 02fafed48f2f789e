//! `.env` files and the files of `env_file`, as Compose reads them, with the location of every part.
//!
//! A port of compose-go v2.16.2 (`dotenv/parser.go`), including its quirks: a name on its own on a last line
//! without a newline becomes the *value* of a variable with an empty name; after a closing quote, the next
//! statement may start on the same line; `#` only starts a comment after a value if there is a space before it,
//! and a value that itself starts with `#` is not a comment. Compose rejects a whole file because of one bad
//! line; here, the other lines are still read.
//!
//! [`parse_raw`] reads the other format, `format: raw` (docker/cli `pkg/kvfile`), which has no quotes or
//! variables.
//!
//! For scripts that a shell reads, which look similar, see `kraftlint_knowledge::script`. The order of files is up to the caller,
//! which passes [`resolve`] the variables that are defined before and after the file.

mod parser;
#[cfg(test)]
mod tests;

use std::cell::Cell;

use crate::gap::{GapCause, InputGap};
use crate::hash::HashMap;
use crate::interpolate::{self, UnsetReplacement, VariableValue, interpolate};
use crate::source::{FileContent, FileId, Span, stand_in};
use crate::text::{Text, ValueEncoding, VariableReference};
use parser::DotenvParser;

/// How much the variables of one file may insert; stops `A=$A$A`.
const MOST_INSERTED: usize = 1 << 20;
const TOO_LONG: &str =
    "this value is too long: kraftlint inserts about 1 MiB for the variables of an env file";

/// A line that sets or names a variable.
#[derive(Debug, Clone)]
pub struct DotenvEntry {
    /// The name. Empty for a line `=value` and for the last line; see [`DotenvProblemKind::NoLineEnd`].
    pub key: Text,
    /// The value; `None` for a name on its own, which takes its value from the environment.
    pub value: Option<RawValue>,
    /// From `export` or the name to the end of the value.
    pub line: Span,
}

/// A value before its variables are replaced.
#[derive(Debug, Clone)]
pub struct RawValue {
    /// Its text with escapes resolved; a `\$` has become `$$`. Its place includes the quotes.
    pub text: Text,
    /// How it is quoted.
    pub quote: DotenvQuote,
}

/// How a value is quoted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DotenvQuote {
    /// No quotes: variables are replaced, backslashes have no effect.
    Plain,
    /// `'…'`: neither has an effect, except in `\'`.
    Single,
    /// `"…"`: variables are replaced, and backslashes start escapes.
    Double,
    /// In a file in raw format: neither has an effect.
    Raw,
}

/// A problem in a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DotenvProblem {
    /// Where.
    pub span: Span,
    /// What.
    pub kind: DotenvProblemKind,
}

/// See [`DotenvProblem`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DotenvProblemKind {
    /// A character that is not allowed in names. Rejected.
    BadCharacter(char),
    /// A space inside a name: `A B=1`. Rejected.
    BlankInKey {
        /// The name with its space.
        key: String,
    },
    /// An unclosed quote. Rejected.
    Unterminated {
        /// The variable's name.
        key: String,
    },
    /// `export` with nothing after it at the end of the file, or a line without a name in raw format. Rejected.
    NoName,
    /// In raw format, bytes that are not UTF-8. Rejected.
    NotUtf8,
    /// The whole file is UTF-16. Compose rejects it; here, it is still read if it has a byte order mark.
    Utf16,
    /// A name on its own on the last line, without a newline: Compose sets the variable with the empty name to
    /// this text.
    NoLineEnd {
        /// The text, which was meant as a name.
        name: String,
    },
}

/// The contents of a file.
#[derive(Debug, Clone, Default)]
pub struct Dotenv {
    /// In file order. If several have the same name, the last one counts.
    pub entries: Vec<DotenvEntry>,
    /// From the `#` to the end of the line.
    pub comments: Vec<Span>,
    /// In file order.
    pub problems: Vec<DotenvProblem>,
}

impl Dotenv {
    /// True if Compose rejects the file because of its syntax. It may also reject it for problems that
    /// [`resolve`] finds.
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|p| !matches!(p.kind, DotenvProblemKind::NoLineEnd { .. }))
    }
}

/// Parses a file in the usual format.
pub fn parse(file: FileId, content: &FileContent) -> Dotenv {
    let source = body(file, content);
    let mut parser = DotenvParser { source: &source, at: 0, found: start(file, content) };
    while parser.statement_start() {
        parser.statement();
    }
    parser.found
}

/// Parses a shell file that only sets variables, apart from lines that [change none](changes_no_variable).
pub fn parse_sourced(file: FileId, content: &FileContent) -> Dotenv {
    let blank = |line| {
        if changes_no_variable(str::as_bytes(line)) { " ".repeat(line.len()) } else { line.to_owned() }
    };
    let lines = Vec::from_iter(content.as_str().split('\n').map(blank));
    parse(file, &content.with_text(&lines.join("\n")))
}

/// Is this line of a shell file a message, or an option of the shell?
pub fn changes_no_variable(line: &[u8]) -> bool {
    ["echo ", "printf '", "printf \"", "set "]
        .iter()
        .any(|start| line.trim_ascii_start().starts_with(start.as_bytes()))
}

/// Parses a file in `format: raw`.
pub fn parse_raw(file: FileId, content: &FileContent) -> Dotenv {
    let source = body(file, content);
    let mut found = start(file, content);
    for line in source.slice().split(b'\n') {
        let length = line.as_str().strip_suffix('\r').unwrap_or(line.as_str()).len();
        let blank = line.as_str().len() - line.as_str().trim_start().len();
        let line = line.range(blank.min(length)..length);
        if line.as_str().contains(stand_in::is) {
            found.problems.push(DotenvProblem { span: line.span(), kind: DotenvProblemKind::NotUtf8 });
        }
        if line.is_empty() {
            continue;
        }
        if line.as_str().starts_with('#') {
            found.comments.push(line.span());
            continue;
        }
        let (key, value) = line.split_once(b'=').map_or((line, None), |(key, value)| (key, Some(value)));
        if key.is_empty() {
            found.problems.push(DotenvProblem { span: line.span(), kind: DotenvProblemKind::NoName });
            continue;
        }
        if key.as_str().contains([' ', '\t']) {
            let kind = DotenvProblemKind::BlankInKey { key: key.as_str().to_owned() };
            found.problems.push(DotenvProblem { span: key.span(), kind });
            continue;
        }
        let value = value.map(|value| RawValue { text: value.to_text(), quote: DotenvQuote::Raw });
        found.entries.push(DotenvEntry { key: key.to_text(), value, line: line.span() });
    }
    found
}

/// The variables of a file.
#[derive(Debug, Clone, Default)]
pub struct DotenvVariables {
    /// Name and value, in file order; the last one counts if there are several. `None` for a name on its own
    /// without a value in the environment: it sets nothing and keeps an earlier value.
    pub variables: Vec<(Text, Option<Text>)>,
    /// Problems in the values.
    pub problems: Vec<interpolate::InterpolationProblem>,
}

impl DotenvVariables {
    /// True if Compose rejects the file because of one of its values (with [`UnsetReplacement::Empty`]).
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|p| !matches!(p.kind, interpolate::InterpolationProblemKind::Unset { .. }))
    }
}

/// Replaces the variables in the values of a file, line by line, as Compose does.
///
/// A variable is looked up in `before`, then in the lines above, then in `after`. For `.env`, `before` is the
/// shell's environment and `after` the `.env` files read earlier; for `env_file`, `before` is the project's
/// environment followed by the service's own, and `after` the env files read earlier. A name on its own only
/// uses `before`.
pub fn resolve<'v>(
    dotenv: &Dotenv,
    before: &dyn Fn(&str) -> VariableValue<'v>,
    after: &dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
) -> DotenvVariables {
    resolve_within_limit(dotenv, before, after, unset).0
}

/// The same, with the first value that is unknown because it has grown too long.
pub(crate) fn resolve_within_limit<'v>(
    dotenv: &Dotenv,
    before: &dyn Fn(&str) -> VariableValue<'v>,
    after: &dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
) -> (DotenvVariables, Option<InputGap>) {
    let (inserted, mut gap) = (Cell::new(0), None);
    let mut resolved = DotenvVariables::default();
    let mut last: HashMap<&str, usize> = HashMap::default();
    for entry in &dotenv.entries {
        let name = entry.key.as_str();
        let value = match &entry.value {
            None => match before(name) {
                VariableValue::Unset => None,
                VariableValue::Unknown => Some(Text::hole(entry.key.span())),
                VariableValue::Set(text) => {
                    let mut value = Text::at(entry.key.span());
                    value.push_use(
                        text.slice(),
                        VariableReference { span: entry.key.span(), name: name.into() },
                    );
                    Some(value)
                }
            },
            Some(RawValue { text, quote: DotenvQuote::Single | DotenvQuote::Raw }) => Some(text.clone()),
            Some(RawValue { text, .. }) => {
                let variables = &resolved.variables;
                let lookup = |name: &str| match before(name) {
                    VariableValue::Unset => {
                        let own = last.get(name).and_then(|i| variables.get(*i)?.1.as_ref());
                        own.map_or_else(|| after(name), VariableValue::Set)
                    }
                    known => known,
                };
                let done = interpolate(text.slice(), &|name| within_limit(lookup(name), &inserted), unset);
                if inserted.get() > MOST_INSERTED {
                    gap.get_or_insert_with(|| InputGap::new(entry.key.span(), GapCause::OverLimit, TOO_LONG));
                }
                resolved.problems.extend(done.problems);
                Some(done.text)
            }
        };
        if value.is_some() {
            last.insert(name, resolved.variables.len());
        }
        resolved.variables.push((entry.key.clone(), value));
    }
    (resolved, gap)
}

fn within_limit<'v>(value: VariableValue<'v>, inserted: &Cell<usize>) -> VariableValue<'v> {
    let VariableValue::Set(text) = value else { return value };
    inserted.set(inserted.get().saturating_add(text.weight()));
    if inserted.get() > MOST_INSERTED { VariableValue::Unknown } else { value }
}

/// The result for a file before its first line is read.
fn start(file: FileId, content: &FileContent) -> Dotenv {
    let end =
        content.bytes().iter().position(|b| matches!(b, b'\r' | b'\n')).unwrap_or(content.bytes().len());
    let is_utf16 = content.encoding().is_utf16() || content.is_full_of_nuls();
    let problem =
        is_utf16.then(|| DotenvProblem { span: Span::new(file, 0..end), kind: DotenvProblemKind::Utf16 });
    Dotenv { problems: problem.into_iter().collect(), ..Dotenv::default() }
}

/// The file as text, without its byte order mark.
fn body(file: FileId, content: &FileContent) -> Text {
    let body = if content.is_full_of_nuls() { "" } else { content.body() };
    let start = content.mark_len();
    Text::literal(body, Span::new(file, start..start + body.len()), ValueEncoding::default())
}
