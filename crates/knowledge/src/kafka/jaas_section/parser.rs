//! Parses one JAAS section in order to locate and describe its first error.

use crate::kafka::class;
use crate::kafka::jaas::is_control_flag;
use crate::kafka::jaas::tokenizer::{JaasToken, JaasTokenizer};
use std::ops::Range;

/// The quotes that word processors insert, which Java treats as letters.
const TYPOGRAPHIC_QUOTES: [char; 5] = ['\u{201c}', '\u{201d}', '\u{2018}', '\u{2019}', '\u{ab}'];

pub(super) struct JaasSyntaxError {
    /// The byte range of the token to point at.
    pub(super) range: Range<usize>,
    /// What is wrong, as a phrase that follows "in the section …,".
    pub(super) problem: String,
}

/// Checks the section whose opening brace is at the byte offset `brace` in `text`.
pub(super) fn check_section(text: &str, brace: usize) -> Result<(), JaasSyntaxError> {
    let mut parser = SectionParser { text, tokens: JaasTokenizer::starting_at(text, brace + 1) };
    parser.parse_body(brace..brace + 1)
}

fn error<T>(range: Range<usize>, problem: impl Into<String>) -> Result<T, JaasSyntaxError> {
    Err(JaasSyntaxError { range, problem: problem.into() })
}

struct SectionParser<'t> {
    text: &'t str,
    tokens: JaasTokenizer<'t>,
}

impl SectionParser<'_> {
    /// Returns the next token and its byte range.
    fn next(&mut self) -> (JaasToken, Range<usize>) {
        let token = self.tokens.next();
        (token, self.tokens.last_range())
    }

    fn source(&self, range: &Range<usize>) -> &str {
        self.text.get(range.clone()).unwrap_or("")
    }

    /// Parses the login modules after `opening_brace`, and the `};` that ends the section.
    fn parse_body(&mut self, opening_brace: Range<usize>) -> Result<(), JaasSyntaxError> {
        let mut previous = opening_brace;
        loop {
            let (token, range) = self.next();
            match token {
                JaasToken::Other('}') => {
                    if self.tokens.next() != JaasToken::Other(';') {
                        return error(range, "the closing brace needs a semicolon");
                    }
                    return Ok(());
                }
                // For example, `username="a"; password="b";`.
                JaasToken::Word(_) if self.source(&previous) == ";" && self.is_followed_by_equals(&range) => {
                    return error(previous, "this semicolon ends the login module before its last option");
                }
                JaasToken::Word(module) => previous = self.parse_login_module(&module, range)?,
                JaasToken::End => return error(previous, "the closing brace is missing"),
                _ => {
                    let problem = format!("`{}` is not the name of a login module", self.source(&range));
                    return error(range, problem);
                }
            }
        }
    }

    fn is_followed_by_equals(&self, range: &Range<usize>) -> bool {
        self.text.get(range.end..).is_some_and(|rest| rest.starts_with('='))
    }

    /// Parses the control flag and the options after the class `module`. Returns the range of the closing semicolon.
    fn parse_login_module(
        &mut self,
        module: &str,
        module_range: Range<usize>,
    ) -> Result<Range<usize>, JaasSyntaxError> {
        if let Some(intended) = class::intended_class(module) {
            return error(module_range, format!("the login module {module} does not exist; {intended} does"));
        }
        let mut previous = match self.next() {
            (JaasToken::Word(flag), range) if is_control_flag(&flag) => range,
            _ => return error(module_range, "the word `required` is missing after the login module"),
        };
        loop {
            let (token, range) = self.next();
            match token {
                JaasToken::Other(';') => return Ok(range),
                JaasToken::Word(key) => previous = self.parse_option(&key, range, previous)?,
                JaasToken::End | JaasToken::Other('}') => {
                    return error(previous, "the login module does not end with a semicolon");
                }
                _ => {
                    let symbol = self.source(&range);
                    return error(range, format!("`{symbol}` must not be between the options"));
                }
            }
        }
    }

    /// Parses the `=value` after `key`, and returns the range of the value. `previous` is the token before the key.
    fn parse_option(
        &mut self,
        key: &str,
        key_range: Range<usize>,
        previous: Range<usize>,
    ) -> Result<Range<usize>, JaasSyntaxError> {
        if self.tokens.next() != JaasToken::Other('=') {
            // The word is not a key, but the class of the next login module.
            if key.contains("LoginModule") {
                return error(previous, "the login module before this one does not end with a semicolon");
            }
            return error(key_range, format!("the option {key} has no value"));
        }
        match self.next() {
            (JaasToken::Word(_), range) => self.check_quotes(range),
            (JaasToken::Number, range) => {
                error(range, format!("the value of {key} needs quotes, because it begins with a digit"))
            }
            _ => error(key_range, format!("the option {key} has no value")),
        }
    }

    /// Checks the quotes of the value in `range`, and returns that range.
    fn check_quotes(&self, range: Range<usize>) -> Result<Range<usize>, JaasSyntaxError> {
        let value = self.source(&range);
        let quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
        if quote.is_some_and(|quote| value.len() < 2 || !value.ends_with(quote)) {
            return error(range, "the quote of this value is not closed on its line");
        }
        if value.starts_with(TYPOGRAPHIC_QUOTES) {
            return error(range, "typographic quotes become part of the value");
        }
        Ok(range)
    }
}
