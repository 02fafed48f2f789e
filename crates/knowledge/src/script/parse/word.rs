//! Reads the words of a command: quotes, variables and substitutions.

use super::{Head, MAX_DEPTH, Parser};
use crate::script::ShellWord;
use crate::script::wrapper::is_variable_name;
use kraftlint_reading::text::{FileGrammar, Text, ValueEncoding, VariableReference};

/// How many bytes expansions may insert in total. Limits the growth of `A=$A$A`.
const MAX_EXPANDED_BYTES: usize = 1 << 20;

/// A word under construction.
pub(super) struct WordBuilder {
    pub(super) text: Text,
    pub(super) start: usize,
    /// Whether the word contains the output of `kafka-storage random-uuid`.
    pub(super) is_random: bool,
    /// Whether the word has quotes, so that it is kept even if it is empty.
    pub(super) is_quoted: bool,
}

/// The context of an expansion.
#[derive(Clone, Copy, Default)]
pub(super) struct Quoting {
    /// Whether the expansion is among the words of a command, where it may give several words.
    pub(super) is_argument: bool,
    pub(super) is_quoted: bool,
}

impl Quoting {
    /// Returns `true` if whitespace in a value ends words.
    pub(super) fn splits(self) -> bool {
        self.is_argument && !self.is_quoted
    }
}

impl Parser<'_, '_, '_> {
    /// Replaces an argument of `echo` or `printf` with a hole from where the shell would expand it, as in `a{1,2}`, `*` and `~`.
    /// The arguments of other commands keep the pattern, which says more than a hole.
    pub(super) fn without_patterns(&self, mut builder: WordBuilder, written: &str) -> WordBuilder {
        if !self.words.first().is_some_and(|word| matches!(word.text.as_str(), "echo" | "printf")) {
            return builder;
        }
        let unquoted: String = written.split(['"', '\'']).step_by(2).collect();
        let unquoted = unquoted.replace("${", "").replace("$*", "");
        let has_list =
            unquoted.split_once('{').is_some_and(|(_, rest)| rest.contains(',') || rest.contains(".."));
        let text = builder.text.as_str();
        // The `*` of `${HOSTNAME##*-}` is no longer in the expanded text.
        let has_glob = unquoted.contains(['*', '?']) && text.contains(['*', '?']) && !text.contains('=');
        if has_list || unquoted.starts_with('~') || has_glob {
            let known = text.find(['{', '*', '?', '~']).unwrap_or(text.len());
            builder.text = builder.text.slice().range(0..known).to_text();
            builder.text.push_hole(self.span(builder.start, self.offset));
        }
        builder
    }

    /// Returns `true` if the `~` here stands for the home directory, as in `DATA=~/data`.
    fn is_home(&self, builder: &WordBuilder) -> bool {
        let before = self.source.as_str().get(..self.offset).unwrap_or("");
        let name = builder.text.as_str().strip_suffix('=');
        before.ends_with('=') && (self.offset == builder.start || name.is_some_and(is_variable_name))
    }

    /// Returns the length of a placeholder such as `<cluster id>` that starts here. The shell would see two redirections, but the user
    /// is meant to replace it first.
    pub(super) fn placeholder_length(&self) -> Option<usize> {
        let rest = self.rest().strip_prefix('<')?;
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, ' ' | '_' | '-'))?;
        let (inside, after) = rest.split_at(end);

        let is_text = inside.split(' ').all(|word| word.starts_with(|c: char| c.is_ascii_alphabetic()));
        let is_closed = after.strip_prefix('>')?.chars().next().is_none_or(|c| c.is_whitespace() || c == ':');
        (is_text && is_closed).then_some(end + 2)
    }

    /// Reads an argument, in which spaces in the value of an unquoted variable end words.
    pub(super) fn read_argument(&mut self) -> WordBuilder {
        self.read_word(true)
    }

    /// Reads a word that the shell does not split, such as the value of an assignment or the target of a redirection.
    pub(super) fn read_unsplit_word(&mut self) -> WordBuilder {
        self.read_word(false)
    }

    fn read_word(&mut self, is_argument: bool) -> WordBuilder {
        let mut builder = WordBuilder {
            text: Text::empty_at(self.span(self.offset, self.offset)),
            start: self.offset,
            is_random: false,
            is_quoted: false,
        };
        while let Some(c) = self.peek() {
            if let Some(length) = self.placeholder_length() {
                builder.text.push_hole(self.span(self.offset, self.offset + length));
                self.offset += length;
                continue;
            }
            match c {
                ' ' | '\t' | '\n' | ';' | '&' | '|' | '(' | ')' | '<' | '>' => break,
                '\r' if self.rest().starts_with("\r\n") => break,
                '\'' => self.read_single_quoted(&mut builder),
                '"' => self.read_double_quoted(&mut builder, is_argument),
                '\\' => self.read_backslash(&mut builder),
                '$' => self.read_dollar(&mut builder, Quoting { is_argument, is_quoted: false }),
                '~' if self.is_home(&builder) => {
                    builder.text.push_hole(self.span(self.offset, self.offset + 1));
                    self.offset += 1;
                }
                '`' => self.read_backquote(&mut builder, Quoting { is_argument, is_quoted: false }),
                _ => {
                    let rest = self.rest();
                    let length = rest.bytes().position(is_special).unwrap_or(rest.len()).max(c.len_utf8());
                    self.push_source(self.offset, self.offset + length, &mut builder);
                    self.offset += length;
                }
            }
        }
        builder
    }

    /// Adds a word to the current command. An empty word is dropped unless it has quotes.
    pub(super) fn end_word(&mut self, builder: WordBuilder) {
        if builder.is_quoted || !builder.text.as_str().is_empty() {
            let span = self.span(builder.start, self.offset);
            self.words.push(ShellWord {
                text: builder.text.with_place(span),
                span,
                has_random_uuid: builder.is_random,
            });
        }
    }

    /// Appends the text between two offsets of the source to a word.
    pub(super) fn push_source(&self, from: usize, to: usize, builder: &mut WordBuilder) {
        if from < to {
            builder.text.push_with_encoding(self.source.range(from..to), shell_encoding);
        }
    }

    pub(super) fn read_backslash(&mut self, builder: &mut WordBuilder) {
        if self.eat("\\\n") || self.eat("\\\r\n") {
            return;
        }
        let start = self.offset;
        self.offset += 1;
        if let Some(c) = self.peek() {
            self.offset += c.len_utf8();
            builder.is_quoted = true;
            builder.text.push_decoded(c.encode_utf8(&mut [0; 4]), self.span(start, self.offset));
        }
    }

    fn read_single_quoted(&mut self, builder: &mut WordBuilder) {
        builder.is_quoted = true;
        let inside = self.rest().get(1..).unwrap_or("");
        let length = inside.find('\'').unwrap_or(inside.len());
        self.push_source(self.offset + 1, self.offset + 1 + length, builder);
        self.offset = (self.offset + length + 2).min(self.source.as_str().len());
    }

    /// Reads `$'…'`. Its escapes are rare and not decoded, so a text that has any is unknown.
    fn read_ansi_c_quoted(&mut self, builder: &mut WordBuilder) {
        let start = self.offset;
        let inside = self.rest().get(2..).unwrap_or("");
        let length = inside.find('\'').unwrap_or(inside.len());
        self.offset = (start + length + "$''".len()).min(self.source.as_str().len());
        builder.is_quoted = true;
        if inside.get(..length).is_some_and(|text| !text.contains('\\')) {
            self.push_source(start + 2, start + 2 + length, builder);
        } else {
            builder.text.push_hole(self.span(start, self.offset));
        }
    }

    fn read_double_quoted(&mut self, builder: &mut WordBuilder, is_argument: bool) {
        builder.is_quoted = true;
        self.offset += 1;
        while let Some(c) = self.peek() {
            match c {
                '"' => {
                    self.offset += 1;
                    return;
                }
                '$' => self.read_dollar(builder, Quoting { is_argument, is_quoted: true }),
                '`' => self.read_backquote(builder, Quoting { is_argument, is_quoted: true }),
                '\\' if self.rest().get(1..).is_some_and(|s| s.starts_with(['$', '`', '"', '\\', '\n'])) => {
                    self.read_backslash(builder);
                }
                _ => {
                    let rest = self.rest();
                    let length = rest.find(['"', '$', '`', '\\']).unwrap_or(rest.len()).max(c.len_utf8());
                    self.push_source(self.offset, self.offset + length, builder);
                    self.offset += length;
                }
            }
        }
    }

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

    /// Reads the `(…)` of a substitution whose `$`, `<` or `>` is at `start`.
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

    /// Inserts `texts` as separate words, or joins them where an expansion is a single word.
    pub(super) fn insert_words(
        &mut self,
        start: usize,
        name: &str,
        texts: &[Text],
        builder: &mut WordBuilder,
    ) {
        let usage = VariableReference { span: self.span(start, self.offset), name: name.into() };
        // With an empty list, `"$@"` is no word at all.
        builder.is_quoted &= !texts.is_empty();
        for (i, text) in texts.iter().enumerate() {
            if i > 0 {
                if self.quoting.is_argument {
                    let next = WordBuilder {
                        text: Text::empty_at(usage.span),
                        start,
                        is_random: false,
                        is_quoted: true,
                    };
                    self.end_word(std::mem::replace(builder, next));
                } else if self.state.separators.is_empty() {
                    builder.text.push_decoded(" ", usage.span);
                } else {
                    // `IFS` decides what comes between the texts.
                    builder.text.push_hole(usage.span);
                }
            }
            self.insert_text(start, text, usage.clone(), builder);
        }
    }

    /// Inserts a text that contains no random cluster id. See [`Self::insert_value`].
    pub(super) fn insert_text(
        &mut self,
        start: usize,
        text: &Text,
        usage: VariableReference,
        builder: &mut WordBuilder,
    ) {
        self.insert_value(start, text, false, usage, builder);
    }

    /// Inserts a value, which may be several words. Inserts a hole if a changed `IFS` may split it, or beyond [`MAX_EXPANDED_BYTES`].
    pub(super) fn insert_value(
        &mut self,
        start: usize,
        text: &Text,
        is_random: bool,
        usage: VariableReference,
        builder: &mut WordBuilder,
    ) {
        let splits = self.quoting.splits();
        if self.state.expanded_bytes >= MAX_EXPANDED_BYTES
            || (splits && text.as_str().contains(self.state.separators.as_slice()))
        {
            builder.text.push_hole(usage.span);
            return;
        }
        self.state.expanded_bytes += text.as_str().len();
        builder.is_random |= is_random;
        if !splits || !text.as_str().contains([' ', '\t', '\n']) {
            builder.text.push_variable_value(text.slice(), usage);
            return;
        }
        let all = text.as_str();
        let mut at = 0;
        for (i, part) in all.split([' ', '\t', '\n']).enumerate() {
            if i > 0 {
                let next =
                    WordBuilder { text: Text::empty_at(usage.span), start, is_random, is_quoted: false };
                self.end_word(std::mem::replace(builder, next));
            }
            builder.text.push_variable_value(text.slice().range(at..at + part.len()), usage.clone());
            at += part.len() + 1;
        }
    }
}

pub(super) fn shell_encoding(encoding: ValueEncoding) -> ValueEncoding {
    ValueEncoding { base: FileGrammar::Shell, ..encoding }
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

/// Returns `true` for a byte that ends a run of ordinary characters in an unquoted word.
fn is_special(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n' | b';' | b'&' | b'|' | b'(' | b')' | b'<' | b'>')
        || matches!(byte, b'\'' | b'"' | b'\\' | b'$' | b'`' | b'~')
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
