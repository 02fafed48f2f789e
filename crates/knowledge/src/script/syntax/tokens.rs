//! Splits a script into words and operators, and skips its comments and here-documents.

use super::SyntaxErrorKind::{Unclosed, Unexpected};
use super::{Parsed, Parser, Stop, Token, TokenKind};

// The first match wins, so in both lists an operator comes before its prefixes.
const REDIRECTIONS: [&str; 12] = ["&>>", "&>", "<<<", "<<-", "<<", "<>", "<&", "<", ">>", ">&", ">|", ">"];
const OPERATORS: [&str; 11] = ["&&", "||", "|&", ";;&", ";;", ";&", ";", "&", "|", "(", ")"];

impl<'t> Parser<'t> {
    /// Reads the next token.
    pub(super) fn advance(&mut self) -> Parsed {
        self.skip_blanks_and_comment();
        let start = self.position;
        let kind = self.scan_token()?;
        self.token = Token { kind, start, text: self.text.get(start..self.position).unwrap_or_default() };
        if kind == TokenKind::Newline {
            self.skip_here_documents()?;
        }
        Ok(())
    }

    /// Returns the text that has not been scanned yet.
    pub(super) fn rest(&self) -> &'t str {
        self.text.get(self.position..).unwrap_or_default()
    }

    /// Moves past `prefix` if the text continues with it.
    fn eat(&mut self, prefix: &str) -> bool {
        let is_next = self.rest().starts_with(prefix);
        if is_next {
            self.position += prefix.len();
        }
        is_next
    }

    fn eat_any(&mut self, prefixes: &[&str]) -> bool {
        prefixes.iter().any(|prefix| self.eat(prefix))
    }

    fn next_char(&mut self) -> Option<char> {
        let next = self.rest().chars().next()?;
        self.position += next.len_utf8();
        Some(next)
    }

    fn skip_blanks_and_comment(&mut self) {
        while self.eat(" ") || self.eat("\t") || self.eat("\\\n") {}
        if self.rest().starts_with('#') {
            self.position += self.rest().find('\n').unwrap_or(self.rest().len());
        }
    }

    fn scan_token(&mut self) -> Parsed<TokenKind> {
        if self.rest().is_empty() {
            return Ok(TokenKind::End);
        }
        if self.eat("\n") {
            return Ok(TokenKind::Newline);
        }

        // `2>&1`: the number belongs to the redirection.
        let after_number = self.rest().trim_start_matches(|c: char| c.is_ascii_digit());
        if after_number.starts_with(['<', '>']) && !starts_process_substitution(after_number) {
            self.position = self.text.len() - after_number.len();
        }
        if !starts_process_substitution(self.rest()) && self.eat_any(&REDIRECTIONS) {
            return Ok(TokenKind::Redirection);
        }
        if self.eat_any(&OPERATORS) {
            return Ok(TokenKind::Operator);
        }
        self.scan_word()?;
        Ok(TokenKind::Word)
    }

    fn scan_word(&mut self) -> Parsed {
        let start = self.position;
        loop {
            let so_far = self.text.get(start..self.position).unwrap_or_default();
            if starts_process_substitution(self.rest()) {
                self.position += 2;
                self.scan_substitution()?;
                continue;
            }
            match self.rest().chars().next() {
                Some('(') if so_far.ends_with('=') => self.scan_array()?,
                // `@(a|b)` is a pattern if `extglob` is on.
                Some('(') if so_far.ends_with(['@', '?', '*', '+', '!']) => return Err(Stop::Unsupported),
                None | Some(' ' | '\t' | '\n' | ';' | '&' | '|' | '<' | '>' | '(' | ')') => {
                    return if is_ambiguous_word(so_far) { Err(Stop::Unsupported) } else { Ok(()) };
                }
                Some(_) => self.scan_word_part()?,
            }
        }
    }

    /// Reads one character outside of quotes, or a whole quotation or expansion.
    fn scan_word_part(&mut self) -> Parsed {
        if self.eat("'") {
            return self.scan_single_quoted();
        }
        if self.eat("\"") {
            return self.nested(Self::scan_double_quoted);
        }
        // Only bash lets a backslash escape the quote in `$'it\'s'`.
        if let Some(quoted) = self.rest().strip_prefix("$'")
            && quoted.split('\'').next().is_some_and(|inside| inside.ends_with('\\'))
        {
            return Err(Stop::Unsupported);
        }
        self.scan_expansion_or_char()
    }

    /// Reads one expansion, escape or character. These are read alike inside and outside of double quotes.
    fn scan_expansion_or_char(&mut self) -> Parsed {
        // `$$` is the process id, so its second `$` begins no expansion.
        if self.eat("$$") {
            return Ok(());
        }
        if self.eat("$((") {
            return self.scan_arithmetic();
        }
        if self.eat("$(") {
            return self.scan_substitution();
        }
        if self.eat("${") {
            return self.nested(Self::scan_parameter);
        }
        if self.eat("$[") {
            return Err(Stop::Unsupported);
        }
        match self.next_char() {
            Some('\\') => _ = self.next_char(),
            Some('`') => self.scan_backquoted()?,
            _ => {}
        }
        Ok(())
    }

    /// Returns the error to report if `closer` never follows the opener in the last `length` bytes.
    fn unclosed(&self, length: usize, closer: &'static str) -> Stop {
        Stop::Error(self.position - length..self.position, Unclosed(closer))
    }

    fn scan_single_quoted(&mut self) -> Parsed {
        let length = self.rest().find('\'').ok_or_else(|| self.unclosed(1, "'"))?;
        self.position += length + 1;
        Ok(())
    }

    fn scan_double_quoted(&mut self) -> Parsed {
        let unclosed = self.unclosed(1, "\"");
        while !self.eat("\"") {
            if self.rest().is_empty() {
                return Err(unclosed);
            }
            self.scan_expansion_or_char()?;
        }
        Ok(())
    }

    fn scan_backquoted(&mut self) -> Parsed {
        let unclosed = self.unclosed(1, "`");
        loop {
            match self.next_char() {
                Some('`') => return Ok(()),
                Some('\\') => _ = self.next_char(),
                Some(_) => {}
                None => return Err(unclosed),
            }
        }
    }

    /// Reads the rest of `${…}`.
    fn scan_parameter(&mut self) -> Parsed {
        let unclosed = self.unclosed(2, "}");
        while !self.eat("}") {
            match self.rest().chars().next() {
                None => return Err(unclosed),
                // Shells disagree on whether `"${NAME:-it's}"` has a quote.
                Some('\'') => return Err(Stop::Unsupported),
                Some(_) => self.scan_word_part()?,
            }
        }
        Ok(())
    }

    /// Reads the rest of `((…))`. If the parentheses do not close together, they are nested subshells.
    pub(super) fn scan_arithmetic(&mut self) -> Parsed {
        let mut open = 0_usize;
        loop {
            match self.next_char() {
                Some('(') => open += 1,
                Some(')') if open > 0 => open -= 1,
                Some(')') if self.eat(")") => return Ok(()),
                Some(')' | '\'' | '"' | '`' | '\\') | None => return Err(Stop::Unsupported),
                Some(_) => {}
            }
        }
    }

    /// Reads the rest of `$(…)`. Before bash 5.2, an error inside it only fails the substitution.
    fn scan_substitution(&mut self) -> Parsed {
        let unclosed = self.unclosed(2, ")");
        let outer_documents = std::mem::take(&mut self.here_documents);
        let inside = self.nested(|parser| {
            parser.advance()?;
            parser.parse_list().map(drop)
        });
        if inside.is_ok() && self.token.kind == TokenKind::End {
            return Err(unclosed);
        }
        if inside.is_err() || self.token.text != ")" || !self.here_documents.is_empty() {
            return Err(Stop::Unsupported);
        }
        self.here_documents = outer_documents;
        Ok(())
    }

    /// Reads the `(a b c)` of an assignment.
    fn scan_array(&mut self) -> Parsed {
        self.position += 1;
        let unclosed = self.unclosed(1, ")");
        self.nested(|parser| {
            loop {
                parser.advance()?;
                match parser.token.kind {
                    TokenKind::Word | TokenKind::Newline => {}
                    TokenKind::End => return Err(unclosed),
                    _ if parser.token.text == ")" => return Ok(()),
                    _ => return Err(parser.token.error(Unexpected)),
                }
            }
        })
    }

    /// Moves past the here-documents that the last line has announced. Gives up if a delimiter is missing.
    fn skip_here_documents(&mut self) -> Parsed {
        for document in std::mem::take(&mut self.here_documents) {
            loop {
                let line = self.rest().split_inclusive('\n').next().ok_or(Stop::Unsupported)?;
                self.position += line.len();
                let line = if document.strips_tabs { line.trim_start_matches('\t') } else { line };
                if line.trim_end_matches('\n') == document.delimiter {
                    break;
                }
            }
        }
        Ok(())
    }
}

/// Returns `true` if a shell may read `word` as something other than the ordinary word that the scanner has found.
fn is_ambiguous_word(word: &str) -> bool {
    // Bash reads `ids[i + 1]=2` as one word.
    let has_open_bracket =
        word.rfind('[').is_some_and(|open| word.rfind(']').is_none_or(|close| close < open));
    let has_open_subscript = !word.starts_with('[') && has_open_bracket;
    let is_unquoted = !word.contains(['"', '\'']);
    // `f\` and `i` on two lines are the reserved word `fi`.
    let may_be_split_keyword = word.contains("\\\n") && !word.contains(['"', '\'', '/', '=']);
    (has_open_subscript && is_unquoted) || may_be_split_keyword
}

fn starts_process_substitution(text: &str) -> bool {
    text.starts_with("<(") || text.starts_with(">(")
}
