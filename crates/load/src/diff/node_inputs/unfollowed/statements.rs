//! The lines of a file in any format, and which of them belong together.

use super::variables::PlainVariables;

/// A line that is neither empty, nor a comment, nor a message.
pub(super) struct CodeLine {
    /// From 1.
    pub(super) number: usize,
    pub(super) indent: usize,
    /// With the values of its variables.
    pub(super) text: String,
}

/// A line, and those that continue it.
pub(super) struct Statement<'l> {
    /// That of its first line.
    pub(super) number: usize,
    pub(super) text: String,
    /// How many lines it has.
    pub(super) length: usize,
    pub(super) first: &'l CodeLine,
    below: &'l [CodeLine],
}

pub(super) fn lines(code: &str, shared: &PlainVariables) -> Vec<CodeLine> {
    let (mut lines, mut variables) = (Vec::new(), PlainVariables::default());
    for (written, number) in code.lines().zip(1..) {
        let trimmed = written.trim();
        if trimmed.is_empty() || is_for_people(trimmed) {
            continue;
        }

        let text = variables.fill_in(trimmed, shared);
        variables.learn(&text);
        let indent = written.len() - written.trim_start_matches([' ', '\t', '-']).len();
        lines.push(CodeLine { number, indent, text });
    }
    lines
}

fn is_for_people(line: &str) -> bool {
    const COMMENTS: [&str; 7] = ["//", "::", "REM ", "Description=", "desc:", "description:", "displayName:"];
    const MESSAGES: [&str; 5] = ["echo ", "print(", "println ", "Write-Host ", "console.log("];

    let starts = |signs: &[&str]| signs.iter().any(|sign| line.trim_start_matches('@').starts_with(sign));
    let does_more =
        line.trim_end_matches(';').contains(['>', '|', ';', '&', '`', '\\']) || line.contains("$(");
    starts(&COMMENTS) || (starts(&MESSAGES) && !does_more)
}

impl<'l> Statement<'l> {
    pub(super) fn first_in(lines: &'l [CodeLine]) -> Option<Statement<'l>> {
        let own = lines.chunk_by(continues).next()?;
        let (first, below) = (own.first()?, lines.get(own.len()..)?);
        let text = Vec::from_iter(own.iter().map(|line| line.text.trim_end_matches('\\'))).join(" ");
        Some(Statement { number: first.number, text, length: own.len(), first, below })
    }

    /// With the lines that say what to do with it: those that are indented further, or that follow its `cd`.
    pub(super) fn length_with_block(&self) -> usize {
        let enters = |line: &CodeLine| matches!(words(&line.text).next(), Some("cd" | "pushd"));
        let is_inside = |line: &&CodeLine| match enters(self.first) {
            true => line.indent >= self.first.indent && !enters(line),
            false => line.indent > self.first.indent || line.text == "{",
        };
        self.length + self.below.iter().take_while(is_inside).count()
    }
}

/// After a backslash, with one more option, or in a list that has a line for each word.
fn continues(line: &CodeLine, next: &CodeLine) -> bool {
    let is_option =
        next.text.starts_with('-') && next.text.trim_start_matches('-').starts_with(char::is_alphabetic);
    let is_item = line.text.ends_with(',') && !line.text.contains(' ');
    line.text.ends_with('\\') || is_option || is_item
}

/// Without quotes, brackets and the like.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_sign = |c| matches!(c, '"' | '\'' | '`' | ',' | ';' | ':' | '=' | '&' | '|' | '\\');
    let is_bracket = |c| matches!(c, '(' | ')' | '[' | ']' | '<' | '>');
    text.split(move |c: char| c.is_whitespace() || is_sign(c) || is_bracket(c))
        .filter(|word| !word.is_empty())
}
