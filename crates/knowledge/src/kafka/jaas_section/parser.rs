//! Parses one JAAS section in order to locate and describe its first error.

use crate::kafka::class;
use crate::kafka::jaas::is_control_flag;
use crate::kafka::jaas::tokenizer::{JaasToken, JaasTokenizer};
use std::ops::Range;

pub(super) struct JaasSyntaxError {
    /// The byte range of the token to point at.
    // RENAME range
    pub(super) at: Range<usize>,
    /// What is wrong, as a phrase that follows "in the section …,".
    // RENAME problem
    pub(super) what: String,
}

/// Checks the section whose opening brace is at the byte offset `brace` in `text`.
pub(super) fn check_section(text: &str, brace: usize) -> Result<(), JaasSyntaxError> {
    let mut parser = SectionParser { text, tokens: JaasTokenizer::starting_at(text, brace + 1) };
    parser.body(brace..brace + 1)
}

fn error<T>(at: Range<usize>, what: impl Into<String>) -> Result<T, JaasSyntaxError> {
    Err(JaasSyntaxError { at, what: what.into() })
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

    fn source(&self, at: &Range<usize>) -> &str {
        self.text.get(at.clone()).unwrap_or("")
    }

    /// Parses the login modules after `opening_brace`, and the `};` that ends the section.
    fn body(&mut self, opening_brace: Range<usize>) -> Result<(), JaasSyntaxError> {
        let mut previous = opening_brace;
        loop {
            let (token, at) = self.next();
            match token {
                JaasToken::Other('}') => {
                    if self.tokens.next() != JaasToken::Other(';') {
                        return error(at, "the closing brace needs a semicolon");
                    }
                    return Ok(());
                }
                // For example, `username="a"; password="b";`.
                JaasToken::Word(_) if self.source(&previous) == ";" && self.is_followed_by_equals(&at) => {
                    return error(previous, "this semicolon ends the login module before its last option");
                }
                JaasToken::Word(module) => previous = self.login_module(&module, at)?,
                JaasToken::End => return error(previous, "the closing brace is missing"),
                _ => {
                    let what = format!("`{}` is not the name of a login module", self.source(&at));
                    return error(at, what);
                }
            }
        }
    }

    fn is_followed_by_equals(&self, at: &Range<usize>) -> bool {
        self.text.get(at.end..).is_some_and(|rest| rest.starts_with('='))
    }

    /// Parses the control flag and the options after the class `module`. Returns the range of the closing semicolon.
    fn login_module(
        &mut self,
        module: &str,
        module_at: Range<usize>,
    ) -> Result<Range<usize>, JaasSyntaxError> {
        if let Some(meant) = class::meant(module) {
            return error(module_at, format!("the login module {module} does not exist; {meant} does"));
        }
        let mut previous = match self.next() {
            (JaasToken::Word(flag), at) if is_control_flag(&flag) => at,
            _ => return error(module_at, "the word `required` is missing after the login module"),
        };
        loop {
            let (token, at) = self.next();
            match token {
                JaasToken::Other(';') => return Ok(at),
                JaasToken::Word(key) => previous = self.option(&key, at, previous)?,
                JaasToken::End | JaasToken::Other('}') => {
                    return error(previous, "the login module does not end with a semicolon");
                }
                _ => {
                    let symbol = self.source(&at);
                    return error(at, format!("`{symbol}` must not be between the options"));
                }
            }
        }
    }

    /// Parses the `=value` after `key`, and returns the range of the value. `previous` is the token before the key.
    fn option(
        &mut self,
        key: &str,
        key_at: Range<usize>,
        previous: Range<usize>,
    ) -> Result<Range<usize>, JaasSyntaxError> {
        if self.tokens.next() != JaasToken::Other('=') {
            // The word is not a key, but the class of the next login module.
            if key.contains("LoginModule") {
                return error(previous, "the login module before this one does not end with a semicolon");
            }
            return error(key_at, format!("the option {key} has no value"));
        }
        match self.next() {
            (JaasToken::Word(_), at) => self.check_quotes(at),
            (JaasToken::Number, at) => {
                error(at, format!("the value of {key} needs quotes, because it begins with a digit"))
            }
            _ => error(key_at, format!("the option {key} has no value")),
        }
    }

    /// Checks the quotes of the value in the range `at`, and returns that range.
    fn check_quotes(&self, at: Range<usize>) -> Result<Range<usize>, JaasSyntaxError> {
        let value = self.source(&at);
        let quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
        if quote.is_some_and(|quote| value.len() < 2 || !value.ends_with(quote)) {
            return error(at, "the quote of this value is not closed on its line");
        }
        if value.starts_with(['\u{201c}', '\u{201d}', '\u{2018}', '\u{2019}', '\u{ab}']) {
            return error(at, "typographic quotes become part of the value");
        }
        Ok(at)
    }
}
