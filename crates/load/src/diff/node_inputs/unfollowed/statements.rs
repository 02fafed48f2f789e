//! Splits a file of any format into lines of code, statements and words, without parsing it.

use super::variables::VariableValues;

/// The prefixes of comments and descriptions in various languages.
const COMMENT_PREFIXES: [&str; 7] =
    ["//", "::", "REM ", "Description=", "desc:", "description:", "displayName:"];

/// The prefixes of statements that print a message.
const MESSAGE_PREFIXES: [&str; 5] = ["echo ", "print(", "println ", "Write-Host ", "console.log("];

/// A line that is not empty, not a comment, and does more than print a message.
pub(super) struct CodeLine {
    /// The 1-based line number.
    pub(super) number: usize,
    /// The width of the leading whitespace, including the dash of a YAML list item.
    pub(super) indent: usize,
    /// The trimmed text, with known variables substituted.
    pub(super) text: String,
}

/// Returns the lines of `code`, substituting the variables that earlier lines assign and the `global_variables`.
pub(super) fn code_lines(code: &str, global_variables: &VariableValues) -> Vec<CodeLine> {
    let mut lines = Vec::new();
    let mut variables = VariableValues::default();
    for (line, number) in code.lines().zip(1..) {
        let trimmed = line.trim();
        if trimmed.is_empty() || is_comment_or_message(trimmed) {
            continue;
        }

        let text = variables.substitute(trimmed, global_variables);
        variables.record_assignment(&text);
        let indent = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
        lines.push(CodeLine { number, indent, text });
    }
    lines
}

fn is_comment_or_message(line: &str) -> bool {
    let has_prefix =
        |prefixes: &[&str]| prefixes.iter().any(|prefix| line.trim_start_matches('@').starts_with(prefix));
    // `echo yes | ./reset.sh` and `echo $(./reset.sh)` do more than print.
    let may_have_side_effects =
        line.trim_end_matches(';').contains(['>', '|', ';', '&', '`', '\\']) || line.contains("$(");
    has_prefix(&COMMENT_PREFIXES) || (has_prefix(&MESSAGE_PREFIXES) && !may_have_side_effects)
}

/// A line of code together with its continuation lines.
pub(super) struct Statement<'l> {
    /// The text of all its lines, joined with spaces.
    pub(super) text: String,
    pub(super) line_count: usize,
    pub(super) first_line: &'l CodeLine,
    following_lines: &'l [CodeLine],
}

impl<'l> Statement<'l> {
    /// Returns the statement at the start of `lines`.
    pub(super) fn first_in(lines: &'l [CodeLine]) -> Option<Statement<'l>> {
        let statement_lines = lines.chunk_by(is_continued_by).next()?;
        let line_texts = Vec::from_iter(statement_lines.iter().map(|line| line.text.trim_end_matches('\\')));
        Some(Statement {
            text: line_texts.join(" "),
            line_count: statement_lines.len(),
            first_line: statement_lines.first()?,
            following_lines: lines.get(statement_lines.len()..)?,
        })
    }

    pub(super) fn all_in(lines: &'l [CodeLine]) -> impl Iterator<Item = Statement<'l>> {
        std::iter::successors(Statement::first_in(lines), |previous| {
            Statement::first_in(previous.following_lines)
        })
    }

    /// Returns the statements that this one repeats, if it is the head of a `for` loop.
    pub(super) fn loop_body(&self) -> impl Iterator<Item = Statement<'l>> {
        let is_loop = self.text.trim_start_matches('@').starts_with("for ");
        let is_in_body = |line: &&CodeLine| is_loop && (self.has_in_block(line) || line.text == "do");
        let length = self.following_lines.iter().take_while(is_in_body).count();
        Statement::all_in(self.following_lines.get(..length).unwrap_or_default())
    }

    /// Returns the number of lines in the statement and in its block.
    ///
    /// The block consists of the following lines that are indented further. For a `cd`, it runs until the next `cd` or a smaller indent.
    pub(super) fn line_count_with_block(&self) -> usize {
        self.line_count + self.following_lines.iter().take_while(|line| self.has_in_block(line)).count()
    }

    /// Returns `true` if `line` continues the block of this statement. An opening brace on a line of its own does.
    fn has_in_block(&self, line: &CodeLine) -> bool {
        if changes_directory(self.first_line) {
            line.indent >= self.first_line.indent && !changes_directory(line)
        } else {
            line.indent > self.first_line.indent || line.text == "{"
        }
    }
}

pub(super) fn changes_directory(line: &CodeLine) -> bool {
    matches!(split_words(&line.text).next(), Some("cd" | "pushd"))
}

/// Returns `true` if `next` continues `line`: after a backslash, with a further option, or in a list with one word on each line.
fn is_continued_by(line: &CodeLine, next: &CodeLine) -> bool {
    let next_is_option =
        next.text.starts_with('-') && next.text.trim_start_matches('-').starts_with(char::is_alphabetic);
    let is_list_item = line.text.ends_with(',') && !line.text.contains(' ');
    line.text.ends_with('\\') || next_is_option || is_list_item
}

/// Splits `text` at whitespace, quotes, brackets and other punctuation. Paths and variable references such as `${DIR}/data` stay whole.
pub(super) fn split_words(text: &str) -> impl Iterator<Item = &str> {
    let is_punctuation = |c| matches!(c, '"' | '\'' | '`' | ',' | ';' | ':' | '=' | '&' | '|' | '\\');
    let is_bracket = |c| matches!(c, '(' | ')' | '[' | ']' | '<' | '>');
    text.split(move |c: char| c.is_whitespace() || is_punctuation(c) || is_bracket(c))
        .filter(|word| !word.is_empty())
}
