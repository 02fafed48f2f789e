//! Reads one word of a command: its plain text, quotes, escapes, patterns and placeholders such as `<cluster id>`.

use super::Parser;
use crate::script::ShellWord;
use crate::script::wrapper::is_variable_name;
use kraftlint_reading::text::{FileGrammar, Text, ValueEncoding};

/// A word under construction.
pub(super) struct WordBuilder {
    pub(super) text: Text,
    /// The offset at which the word begins.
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
        let has_wildcard = unquoted.contains(['*', '?']) && text.contains(['*', '?']);
        // A setting such as `topics=*` is assumed to match no file name.
        let has_glob = has_wildcard && !text.contains('=');
        if has_list || unquoted.starts_with('~') || has_glob {
            let known = text.find(['{', '*', '?', '~']).unwrap_or(text.len());
            builder.text = builder.text.slice().range(0..known).to_text();
            builder.text.push_hole(self.span(builder.start, self.offset));
        }
        builder
    }

    /// Returns `true` if the `~` here stands for the home directory, as in `DATA=~/data`.
    fn is_at_home_tilde(&self, builder: &WordBuilder) -> bool {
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

    /// Reads up to the next unquoted blank or operator. With `is_argument`, an expansion may end the word and begin another.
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
                '~' if self.is_at_home_tilde(&builder) => {
                    builder.text.push_hole(self.span(self.offset, self.offset + 1));
                    self.offset += 1;
                }
                '`' => self.read_backquote(&mut builder, Quoting { is_argument, is_quoted: false }),
                _ => {
                    let rest = self.rest();
                    let length =
                        rest.bytes().position(ends_plain_text).unwrap_or(rest.len()).max(c.len_utf8());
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

    /// Reads a backslash and the character that it escapes. A backslash before a line break is dropped with it.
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
    pub(super) fn read_ansi_c_quoted(&mut self, builder: &mut WordBuilder) {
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
}

/// Returns `encoding` with the shell as its base grammar.
pub(super) fn shell_encoding(encoding: ValueEncoding) -> ValueEncoding {
    ValueEncoding { base: FileGrammar::Shell, ..encoding }
}

/// Returns `true` for a byte that ends a run of ordinary characters in an unquoted word.
fn ends_plain_text(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n' | b';' | b'&' | b'|' | b'(' | b')' | b'<' | b'>')
        || matches!(byte, b'\'' | b'"' | b'\\' | b'$' | b'`' | b'~')
}
