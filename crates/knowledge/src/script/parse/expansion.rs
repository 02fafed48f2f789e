//! Reads the expansions in a word, which begin with `$` or a backquote, and the commands of process substitutions.

use super::word::{Quoting, WordBuilder};
use super::{Head, MAX_DEPTH, Parser};

impl Parser<'_, '_, '_> {
    /// Reads the commands between backquotes, and inserts their output.
    pub(super) fn read_backquote(&mut self, builder: &mut WordBuilder, quoting: Quoting) {
        self.set_quoting(quoting);
        let start = self.offset;
        let inside = self.rest().get(1..).unwrap_or("");
        let length = backquoted_length(inside);
        let from = start + 1;
        self.offset = (from + length + 1).min(self.source.as_str().len());
        let first = self.state.script.commands.len();
        if self.depth < MAX_DEPTH {
            self.read_substituted_commands(self.source.range(from..from + length), 0, None);
        }
        // Between backquotes, the shell removes some backslashes first.
        if inside.get(..length).is_some_and(|text| text.contains('\\')) {
            self.state.script.commands.iter_mut().skip(first).for_each(|command| command.printed = None);
        }
        self.insert_output(start, first, builder);
    }

    /// Reads the `(…)` of a substitution whose `$`, `<` or `>` is at `start`, and inserts its output, or a hole for `<(…)` and `>(…)`.
    ///
    /// Beyond [`MAX_DEPTH`], skips the rest of the text, since the end of the substitution can only be found by parsing it.
    pub(super) fn read_substitution(&mut self, start: usize, builder: &mut WordBuilder) {
        let first = self.state.script.commands.len();
        if self.depth >= MAX_DEPTH {
            self.offset = self.source.as_str().len();
        } else {
            self.offset = self.read_substituted_commands(self.source, self.offset + 1, Some(')'));
            self.eat(")");
        }
        match self.source.as_str().get(start..=start) {
            Some("$") => self.insert_output(start, first, builder),
            _ => builder.text.push_hole(self.span(start, self.offset)),
        }
    }

    /// Records the context of the expansion that begins here. In `[[ … ]]` and after `case`, an expansion is always one word.
    fn set_quoting(&mut self, quoting: Quoting) {
        self.quoting = Quoting {
            is_argument: quoting.is_argument && !matches!(self.head, Some(Head::Test | Head::Case)),
            ..quoting
        };
    }

    /// Reads an expansion that begins with `$`.
    pub(super) fn read_dollar(&mut self, builder: &mut WordBuilder, quoting: Quoting) {
        self.set_quoting(quoting);
        let start = self.offset;
        let rest = self.rest().get(1..).unwrap_or("");
        let Some(c) = rest.chars().next() else {
            self.push_source(start, start + 1, builder);
            self.offset += 1;
            return;
        };
        match c {
            '(' if rest.starts_with("((") => {
                self.offset += 1 + arithmetic_length(rest);
                self.insert_arithmetic_result(start, builder);
            }
            '(' if self.read_cut_substitution(start, builder) => {}
            '(' => {
                self.offset += 1;
                self.read_substitution(start, builder);
            }
            // `$[…]` is the old form of `$((…))`.
            '[' => {
                self.offset += 1 + rest.find([']', '"', '\n']).unwrap_or(rest.len());
                self.eat("]");
                self.forget_assigned_in(self.source.range(start..self.offset));
                builder.text.push_hole(self.span(start, self.offset));
            }
            '{' => self.read_braced(start, builder),
            '\'' if !quoting.is_quoted => self.read_ansi_c_quoted(builder),
            // `$"…"` is read like `"…"`.
            '"' if !quoting.is_quoted => self.offset += 1,
            c if c.is_ascii_alphabetic() || c == '_' => {
                let length = rest.bytes().take_while(|b| b.is_ascii_alphanumeric() || *b == b'_').count();
                self.offset += 1 + length;
                self.expand_parameter(start, rest.get(..length).unwrap_or(""), builder);
            }
            c if c.is_ascii_digit() || "@*#?$!-".contains(c) => {
                self.offset += 2;
                self.expand_parameter(start, c.encode_utf8(&mut [0; 4]), builder);
            }
            _ => {
                self.push_source(start, start + 1, builder);
                self.offset += 1;
            }
        }
        // Record variables, `$'…'` and `$((…))` as they are written.
        if matches!(c, '{' | '_' | '\'') || c.is_ascii_alphabetic() || rest.starts_with("((") {
            self.reads.push(self.source.range(start..self.offset).to_text());
        }
    }

    /// Reads the `${…}` that begins at `start`.
    fn read_braced(&mut self, start: usize, builder: &mut WordBuilder) {
        let length = braced_length(self.rest().get(2..).unwrap_or(""));
        self.offset = (start + length + "${}".len()).min(self.source.as_str().len());
        if self.expand_braced(start, self.source.range(start + 2..start + 2 + length), builder).is_none() {
            builder.text.push_hole(self.span(start, self.offset));
        }
    }
}

/// Returns the length of the `((…))` with which `text` begins.
pub(super) fn arithmetic_length(text: &str) -> usize {
    let mut open = 0;
    let end = text.bytes().position(|byte| {
        open += i32::from(byte == b'(') - i32::from(byte == b')');
        open == 0
    });
    end.map_or(text.len(), |end| end + 1)
}

/// Returns the length of `text` before the first unescaped backquote, or its whole length if there is none.
fn backquoted_length(text: &str) -> usize {
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        match c {
            '`' => return at,
            '\\' => _ = chars.next(),
            _ => {}
        }
    }
    text.len()
}

/// Returns the length of `text` before the first unmatched `}`, or its whole length if there is none.
fn braced_length(text: &str) -> usize {
    let mut open = 1u32;
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        match c {
            '{' => open += 1,
            '}' if open == 1 => return at,
            '}' => open -= 1,
            '\\' => _ = chars.next(),
            _ => {}
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::{backquoted_length, braced_length};

    #[test]
    fn skips_nested_and_escaped_delimiters() {
        assert_eq!(braced_length("A:-${B}} c"), "A:-${B}".len());
        assert_eq!(backquoted_length(r"a \` b` c"), r"a \` b".len());
    }
}
