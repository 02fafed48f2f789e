//! Parses `.env` files and the files in `env_file` as Compose does, keeping the location of every part.
//!
//! [`parse`] reads the default format, and [`parse_raw`] reads `format: raw`. Compose rejects a whole file because of one bad line,
//! but these functions record the problem and read the other lines. [`resolve`] then replaces the variables in the values.
//!
//! For shell scripts, which look similar, see `kraftlint_knowledge::script`.

mod document;
mod parser;
mod raw;
#[cfg(test)]
mod tests;
mod variables;

pub use document::{Dotenv, DotenvEntry, DotenvProblem, DotenvProblemKind, DotenvQuote, RawValue};
pub(crate) use variables::resolve_within_limit;
pub use variables::{DotenvVariables, resolve};

use crate::source::{FileContent, FileId, Span};
use crate::text::{Text, ValueEncoding};

/// Parses an env file in Compose's default format.
pub fn parse(file: FileId, content: &FileContent) -> Dotenv {
    let mut dotenv = Dotenv::default();
    dotenv.problems.extend(utf16_problem(file, content));
    parser::parse_statements(&body_text(file, content), &mut dotenv);
    dotenv
}

/// Parses an env file in `format: raw`, which has no quotes or variables.
pub fn parse_raw(file: FileId, content: &FileContent) -> Dotenv {
    let mut dotenv = Dotenv::default();
    dotenv.problems.extend(utf16_problem(file, content));
    raw::parse_lines(&body_text(file, content), &mut dotenv);
    dotenv
}

/// Parses a file of assignments that a shell sources. Lines for which [`changes_no_variable`] holds are skipped.
pub fn parse_sourced(file: FileId, content: &FileContent) -> Dotenv {
    // Spaces take the place of a skipped line, so that the other lines keep their offsets.
    let blank_if_skipped = |line: &str| {
        if changes_no_variable(line.as_bytes()) { " ".repeat(line.len()) } else { line.to_owned() }
    };
    let lines = Vec::from_iter(content.as_str().split('\n').map(blank_if_skipped));
    parse(file, &content.with_text(&lines.join("\n")))
}

/// Returns `true` if a line of a shell script prints a message or sets a shell option, such as `echo done` or `set -a`.
pub fn changes_no_variable(line: &[u8]) -> bool {
    // `printf` must be followed by a quote, because `printf -v NAME` assigns a variable.
    ["echo ", "printf '", "printf \"", "set "]
        .iter()
        .any(|command| line.trim_ascii_start().starts_with(command.as_bytes()))
}

/// Returns a problem on the first line if the file is in UTF-16.
fn utf16_problem(file: FileId, content: &FileContent) -> Option<DotenvProblem> {
    let is_utf16 = content.encoding().is_utf16() || content.looks_like_unmarked_utf16();
    if !is_utf16 {
        return None;
    }

    let bytes = content.bytes();
    let first_line_end = bytes.iter().position(|byte| matches!(byte, b'\r' | b'\n')).unwrap_or(bytes.len());
    Some(DotenvProblem { span: Span::new(file, 0..first_line_end), kind: DotenvProblemKind::Utf16 })
}

/// Returns the file's text without its byte order mark. The text is empty for UTF-16 without such a mark, which is not decoded.
fn body_text(file: FileId, content: &FileContent) -> Text {
    let body = if content.looks_like_unmarked_utf16() { "" } else { content.body() };
    let start = content.byte_order_mark_len();
    Text::literal(body, Span::new(file, start..start + body.len()), ValueEncoding::default())
}
