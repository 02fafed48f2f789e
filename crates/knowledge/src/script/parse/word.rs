//! Reads the words of a command: quotes, variables and substitutions.

use super::{Head, MAX_DEPTH, Parser};
use crate::script::wrapper::is_name;
use kraftlint_reading::text::{FileGrammar, Text, ValueEncoding, VariableReference};

/// How much text variables may add in total; stops `A=$A$A`.
const MAX_EXPANSION: usize = 1 << 20;

/// A word under construction.
pub(super) struct WordBuilder {
    pub(super) text: Text,
    pub(super) start: usize,
    pub(super) random: bool,
    /// It has quotes, so it counts even if it is empty.
    pub(super) quoted: bool,
}

/// Where a `$` is.
#[derive(Clone, Copy, Default)]
pub(super) struct Quoting {
    /// Among the words of a command, where it may give several.
    pub(super) is_argument: bool,
    pub(super) is_quoted: bool,
}

impl Quoting {
    /// Do spaces in a value end words?
    pub(super) fn splits(self) -> bool {
        self.is_argument && !self.is_quoted
    }
}

impl Parser<'_, '_, '_> {
    /// What `echo` prints for `a{1,2}` and `*` is unknown. For other commands, the pattern says more than a hole.
    pub(super) fn without_patterns(&self, mut draft: WordBuilder, written: &str) -> WordBuilder {
        if !self.words.first().is_some_and(|word| matches!(word.text.as_str(), "echo" | "printf")) {
            return draft;
        }
        let unquoted: String = written.split(['"', '\'']).step_by(2).collect();
        let unquoted = unquoted.replace("${", "").replace("$*", "");
        let has_list =
            unquoted.split_once('{').is_some_and(|(_, rest)| rest.contains(',') || rest.contains(".."));
        let text = draft.text.as_str();
        // The `*` of `${HOSTNAME##*-}` is no longer in the expanded text.
        let has_glob = unquoted.contains(['*', '?']) && text.contains(['*', '?']) && !text.contains('=');
        if has_list || unquoted.starts_with('~') || has_glob {
            let known = text.find(['{', '*', '?', '~']).unwrap_or(text.len());
            draft.text = draft.text.slice().range(0..known).to_text();
            draft.text.push_hole(self.span(draft.start, self.at));
        }
        draft
    }

    /// Is the `~` here the home folder, as in `DATA=~/data`?
    fn is_home(&self, draft: &WordBuilder) -> bool {
        let before = self.source.as_str().get(..self.at).unwrap_or("");
        let name = draft.text.as_str().strip_suffix('=');
        before.ends_with('=') && (self.at == draft.start || name.is_some_and(is_name))
    }

    /// The length of a `<cluster id>` that starts here. The shell would see two redirections, but the reader
    /// is meant to replace it first.
    pub(super) fn placeholder(&self) -> Option<usize> {
        let rest = self.rest().strip_prefix('<')?;
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, ' ' | '_' | '-'))?;
        let (inside, after) = rest.split_at(end);

        let is_text = inside.split(' ').all(|word| word.starts_with(|c: char| c.is_ascii_alphabetic()));
        let is_closed = after.strip_prefix('>')?.chars().next().is_none_or(|c| c.is_whitespace() || c == ':');
        (is_text && is_closed).then_some(end + 2)
    }

    /// Reads the word that starts here. With `split`, spaces in the value of an unquoted variable end words.
    pub(super) fn draft(&mut self, split: bool) -> WordBuilder {
        let mut draft = WordBuilder {
            text: Text::at(self.span(self.at, self.at)),
            start: self.at,
            random: false,
            quoted: false,
        };
        while let Some(c) = self.next() {
            if let Some(length) = self.placeholder() {
                draft.text.push_hole(self.span(self.at, self.at + length));
                self.at += length;
                continue;
            }
            match c {
                ' ' | '\t' | '\n' | ';' | '&' | '|' | '(' | ')' | '<' | '>' => break,
                '\r' if self.rest().starts_with("\r\n") => break,
                '\'' => {
                    draft.quoted = true;
                    let inside = self.rest().get(1..).unwrap_or("");
                    let length = inside.find('\'').unwrap_or(inside.len());
                    self.push(self.at + 1, self.at + 1 + length, &mut draft);
                    self.at = (self.at + length + 2).min(self.source.as_str().len());
                }
                '"' => self.double_quoted(&mut draft, split),
                '\\' => self.backslash(&mut draft),
                '$' => self.dollar(&mut draft, Quoting { is_argument: split, is_quoted: false }),
                '~' if self.is_home(&draft) => {
                    draft.text.push_hole(self.span(self.at, self.at + 1));
                    self.at += 1;
                }
                '`' => self.backquote(&mut draft, Quoting { is_argument: split, is_quoted: false }),
                _ => {
                    let rest = self.rest();
                    let stop = |b: u8| {
                        matches!(
                            b,
                            b' ' | b'\t' | b'\r' | b'\n' | b';' | b'&' | b'|' | b'(' | b')' | b'<' | b'>'
                        ) || matches!(b, b'\'' | b'"' | b'\\' | b'$' | b'`' | b'~')
                    };
                    let length = rest.bytes().position(stop).unwrap_or(rest.len()).max(c.len_utf8());
                    self.push(self.at, self.at + length, &mut draft);
                    self.at += length;
                }
            }
        }
        draft
    }

    pub(super) fn push(&self, from: usize, to: usize, draft: &mut WordBuilder) {
        if from < to {
            draft.text.push_slice(self.source.range(from..to), shell);
        }
    }

    pub(super) fn backslash(&mut self, draft: &mut WordBuilder) {
        if self.eat("\\\n") || self.eat("\\\r\n") {
            return;
        }
        let start = self.at;
        self.at += 1;
        if let Some(c) = self.next() {
            self.at += c.len_utf8();
            draft.quoted = true;
            draft.text.push_decoded(c.encode_utf8(&mut [0; 4]), self.span(start, self.at));
        }
    }

    fn double_quoted(&mut self, draft: &mut WordBuilder, is_argument: bool) {
        draft.quoted = true;
        self.at += 1;
        while let Some(c) = self.next() {
            match c {
                '"' => {
                    self.at += 1;
                    return;
                }
                '$' => self.dollar(draft, Quoting { is_argument, is_quoted: true }),
                '`' => self.backquote(draft, Quoting { is_argument, is_quoted: true }),
                '\\' if self.rest().get(1..).is_some_and(|s| s.starts_with(['$', '`', '"', '\\', '\n'])) => {
                    self.backslash(draft);
                }
                _ => {
                    let rest = self.rest();
                    let length = rest.find(['"', '$', '`', '\\']).unwrap_or(rest.len()).max(c.len_utf8());
                    self.push(self.at, self.at + length, draft);
                    self.at += length;
                }
            }
        }
    }

    pub(super) fn backquote(&mut self, draft: &mut WordBuilder, quoting: Quoting) {
        self.quote(quoting);
        let start = self.at;
        let inside = self.rest().get(1..).unwrap_or("");
        let mut length = inside.len();
        let mut chars = inside.char_indices();
        while let Some((i, c)) = chars.next() {
            match c {
                '`' => {
                    length = i;
                    break;
                }
                '\\' => {
                    chars.next();
                }
                _ => {}
            }
        }
        let from = start + 1;
        self.at = (from + length + 1).min(self.source.as_str().len());
        let first = self.state.script.commands.len();
        if self.depth < MAX_DEPTH {
            self.substituted(self.source.range(from..from + length), 0, None);
        }
        // Between backquotes, the shell removes some backslashes first.
        if inside.get(..length).is_some_and(|text| text.contains('\\')) {
            self.state.script.commands.iter_mut().skip(first).for_each(|command| command.printed = None);
        }
        self.insert_output(start, first, draft);
    }

    /// Reads `(…)` here, whose `$` or other sign is at `start`.
    pub(super) fn substitution(&mut self, start: usize, draft: &mut WordBuilder) {
        let first = self.state.script.commands.len();
        if self.depth >= MAX_DEPTH {
            self.at = self.source.as_str().len();
        } else {
            self.at = self.substituted(self.source, self.at + 1, Some(')'));
            self.eat(")");
        }
        match self.source.as_str().get(start..=start) {
            Some("$") => self.insert_output(start, first, draft),
            _ => draft.text.push_hole(self.span(start, self.at)),
        }
    }

    /// Notes where an expansion begins. In `[[ … ]]`, it is always one word.
    fn quote(&mut self, quoting: Quoting) {
        self.quoting = Quoting {
            is_argument: quoting.is_argument && !matches!(self.head, Some(Head::Test | Head::Case)),
            ..quoting
        };
    }

    /// Reads `$…` here.
    pub(super) fn dollar(&mut self, draft: &mut WordBuilder, quoting: Quoting) {
        self.quote(quoting);
        let start = self.at;
        let rest = self.rest().get(1..).unwrap_or("");
        let Some(c) = rest.chars().next() else {
            self.push(start, start + 1, draft);
            self.at += 1;
            return;
        };
        match c {
            '(' if rest.starts_with("((") => {
                self.at += 1 + arithmetic_length(rest);
                self.arithmetic(start, draft);
            }
            '(' if self.cut_field(start, draft) => {}
            '(' => {
                self.at += 1;
                self.substitution(start, draft);
            }
            '[' => {
                self.at += 1 + rest.find([']', '"', '\n']).unwrap_or(rest.len());
                self.eat("]");
                self.assigns(self.source.range(start..self.at));
                draft.text.push_hole(self.span(start, self.at));
            }
            '{' => self.braced(start, draft),
            '\'' if !quoting.is_quoted => {
                // $'…': its escapes are rare and not decoded.
                let inside = rest.get(1..).unwrap_or("");
                let length = inside.find('\'').unwrap_or(inside.len());
                self.at = (start + length + 3).min(self.source.as_str().len());
                draft.quoted = true;
                if inside.get(..length).is_some_and(|s| !s.contains('\\')) {
                    self.push(start + 2, start + 2 + length, draft);
                } else {
                    draft.text.push_hole(self.span(start, self.at));
                }
            }
            '"' if !quoting.is_quoted => self.at += 1,
            c if c.is_ascii_alphabetic() || c == '_' => {
                let length = rest.bytes().take_while(|b| b.is_ascii_alphanumeric() || *b == b'_').count();
                self.at += 1 + length;
                self.expand(start, rest.get(..length).unwrap_or(""), draft);
            }
            c if c.is_ascii_digit() || "@*#?$!-".contains(c) => {
                self.at += 2;
                self.expand(start, c.encode_utf8(&mut [0; 4]), draft);
            }
            _ => {
                self.push(start, start + 1, draft);
                self.at += 1;
            }
        }
        if matches!(c, '{' | '_' | '\'') || c.is_ascii_alphabetic() || rest.starts_with("((") {
            self.reads.push(self.source.range(start..self.at).to_text());
        }
    }

    /// `${…}`.
    fn braced(&mut self, start: usize, draft: &mut WordBuilder) {
        let inside = self.rest().get(2..).unwrap_or("");
        let mut open = 1u32;
        let mut length = inside.len();
        let mut chars = inside.char_indices();
        while let Some((i, c)) = chars.next() {
            match c {
                '{' => open += 1,
                '}' => open -= 1,
                '\\' => {
                    chars.next();
                }
                _ => {}
            }
            if open == 0 {
                length = i;
                break;
            }
        }
        self.at = (start + length + 3).min(self.source.as_str().len());
        if self.parameter(start, self.source.range(start + 2..start + 2 + length), draft).is_none() {
            draft.text.push_hole(self.span(start, self.at));
        }
    }

    /// Inserts a value, which may be several words.
    pub(super) fn insert(
        &mut self,
        start: usize,
        text: &Text,
        random: bool,
        usage: VariableReference,
        draft: &mut WordBuilder,
    ) {
        let splits = self.quoting.splits();
        if self.state.expanded >= MAX_EXPANSION
            || splits && text.as_str().contains(self.state.separators.as_slice())
        {
            draft.text.push_hole(usage.span);
            return;
        }
        self.state.expanded += text.as_str().len();
        draft.random |= random;
        if !splits || !text.as_str().contains([' ', '\t', '\n']) {
            draft.text.push_use(text.slice(), usage);
            return;
        }
        let all = text.as_str();
        let mut at = 0;
        for (i, part) in all.split([' ', '\t', '\n']).enumerate() {
            let ended = if i > 0 {
                Some(WordBuilder { text: Text::at(usage.span), start, random, quoted: false })
            } else {
                None
            };
            if let Some(next) = ended {
                let done = std::mem::replace(draft, next);
                self.end_word(done);
            }
            draft.text.push_use(text.slice().range(at..at + part.len()), usage.clone());
            at += part.len() + 1;
        }
    }
}

pub(super) fn shell(encoding: ValueEncoding) -> ValueEncoding {
    ValueEncoding { base: FileGrammar::Shell, ..encoding }
}

/// The length of the `((…))` with which `text` begins.
pub(super) fn arithmetic_length(text: &str) -> usize {
    let mut open = 0;
    let end = text.bytes().position(|byte| {
        open += i32::from(byte == b'(') - i32::from(byte == b')');
        open == 0
    });
    end.map_or(text.len(), |end| end + 1)
}
