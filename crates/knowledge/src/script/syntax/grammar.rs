//! The grammar of commands: lists, pipelines, simple commands and compound commands.

use super::SyntaxErrorKind::{MissingOperand, Unclosed, Unexpected};
use super::{HereDocument, Parsed, Parser, Stop, Token, TokenKind};
use kraftlint_reading::text::HOLE;

/// The tokens that end a list of commands.
const CLOSERS: [&str; 12] = ["then", "elif", "else", "fi", "do", "done", "esac", "}", ")", ";;", ";&", ";;&"];

impl<'t> Parser<'t> {
    pub(super) fn parse_script(&mut self) -> Parsed {
        self.advance()?;
        self.parse_list()?;
        if self.token.kind == TokenKind::End { Ok(()) } else { Err(self.token.error(Unexpected)) }
    }

    /// Reads commands up to the first token that cannot continue the list. Returns whether there was a command.
    pub(super) fn parse_list(&mut self) -> Parsed<bool> {
        let mut has_command = false;
        loop {
            while self.token.kind == TokenKind::Newline {
                if self.depth == 0 {
                    self.valid_length = self.position;
                }
                self.advance()?;
            }
            if self.token.kind == TokenKind::End || CLOSERS.contains(&self.token.text) {
                return Ok(has_command);
            }
            self.parse_joined_commands()?;
            has_command = true;
            if !self.accept(&[";", "&"])? && self.token.kind != TokenKind::Newline {
                return Ok(true);
            }
        }
    }

    /// Reads commands that are joined by `&&`, `||` or a pipe.
    fn parse_joined_commands(&mut self) -> Parsed {
        loop {
            self.nested(Self::parse_command)?;
            let operator = self.token;
            if !self.accept(&["&&", "||", "|", "|&"])? {
                return Ok(());
            }
            self.skip_newlines()?;
            if self.token.kind == TokenKind::End {
                return Err(operator.error(MissingOperand));
            }
        }
    }

    /// Reads one simple command, compound command or function definition, with its redirections.
    fn parse_command(&mut self) -> Parsed {
        while self.accept(&["!", "time"])? {
            // Shells differ on `time -p`, and on a `!` or `time` that no word follows.
            if self.token.kind != TokenKind::Word || self.token.text.starts_with('-') {
                return Err(Stop::Unsupported);
            }
        }
        let opener = self.token;
        match opener.text {
            "if" => self.parse_if_clause(opener)?,
            "while" | "until" => {
                self.parse_body(opener, &["do"])?;
                self.parse_body(opener, &["done"])?;
                self.advance()?;
            }
            "for" => self.parse_for_clause(opener)?,
            "case" => self.parse_case_clause(opener)?,
            "(" if self.rest().starts_with('(') => self.parse_arithmetic()?,
            "(" | "{" => {
                self.parse_body(opener, if opener.text == "(" { &[")"] } else { &["}"] })?;
                self.advance()?;
            }
            "[[" => self.parse_conditional_expression()?,
            "function" => return self.parse_function_keyword(),
            // `coproc` and `select` only exist in bash, and an alias may change how later lines are parsed.
            "coproc" | "select" | "alias" => return Err(Stop::Unsupported),
            // An unknown value may contain reserved words.
            text if text.starts_with(HOLE) => return Err(Stop::Unsupported),
            text if opener.kind == TokenKind::Operator || CLOSERS.contains(&text) => {
                return Err(opener.error(Unexpected));
            }
            _ => return self.parse_simple_command(),
        }
        while self.token.kind == TokenKind::Redirection {
            self.parse_redirection()?;
        }
        Ok(())
    }

    fn parse_simple_command(&mut self) -> Parsed {
        let mut part_count = 0;
        loop {
            match self.token.kind {
                TokenKind::Word => self.advance()?,
                TokenKind::Redirection => self.parse_redirection()?,
                // `NAME (` begins a function definition.
                _ if part_count == 1 && self.token.text == "(" => return self.parse_function_definition(),
                _ => return Ok(()),
            }
            part_count += 1;
        }
    }

    /// Reads a redirection and its target. For `<<`, records the here-document that starts on the next line.
    fn parse_redirection(&mut self) -> Parsed {
        let operator = self.token;
        self.advance()?;
        match self.token.kind {
            TokenKind::Word => {}
            TokenKind::Newline | TokenKind::End => return Err(operator.error(MissingOperand)),
            // Dash reads `&>` as two operators, and `>&2>file` has no word between its two.
            TokenKind::Redirection => return Err(Stop::Unsupported),
            TokenKind::Operator => return Err(self.token.error(Unexpected)),
        }
        let symbol = operator.text.trim_start_matches(|c: char| c.is_ascii_digit());
        if matches!(symbol, "<<" | "<<-") {
            let delimiter = self.token.text.replace(['"', '\'', '\\'], "");
            self.here_documents.push(HereDocument { delimiter, strips_tabs: symbol == "<<-" });
        }
        self.advance()
    }

    /// Reads the commands after the current token, and stops at the one of `closers` that ends them.
    fn parse_body(&mut self, opener: Token<'t>, closers: &[&'static str]) -> Parsed {
        self.advance()?;
        if !self.parse_list()? && self.token.kind != TokenKind::End {
            return Err(self.token.error(Unexpected));
        }
        self.require(opener, closers)
    }

    /// Fails unless the current token is one of `expected`. At the end of the script, the error names the last of them.
    fn require(&self, opener: Token<'t>, expected: &[&'static str]) -> Parsed {
        if expected.contains(&self.token.text) {
            return Ok(());
        }
        match (self.token.kind, expected.last()) {
            (TokenKind::End, Some(closer)) => Err(opener.error(Unclosed(closer))),
            _ => Err(self.token.error(Unexpected)),
        }
    }

    fn parse_if_clause(&mut self, opener: Token<'t>) -> Parsed {
        while matches!(self.token.text, "if" | "elif") {
            self.parse_body(opener, &["then"])?;
            self.parse_body(opener, &["elif", "else", "fi"])?;
        }
        if self.token.text == "else" {
            self.parse_body(opener, &["fi"])?;
        }
        self.advance()
    }

    fn parse_for_clause(&mut self, opener: Token<'t>) -> Parsed {
        self.advance()?;
        if self.token.text == "(" && self.rest().starts_with('(') {
            self.parse_arithmetic()?;
        } else {
            self.parse_word()?;
            self.skip_newlines()?;
            if self.accept(&["in"])? {
                while self.token.kind == TokenKind::Word {
                    self.advance()?;
                }
            }
        }
        self.accept(&[";"])?;
        self.skip_newlines()?;
        // Bash also takes braces in place of `do` and `done`.
        if self.token.text == "{" {
            return Err(Stop::Unsupported);
        }
        self.require(opener, &["do"])?;
        self.parse_body(opener, &["done"])?;
        self.advance()
    }

    fn parse_case_clause(&mut self, opener: Token<'t>) -> Parsed {
        self.advance()?;
        self.parse_word()?;
        self.skip_newlines()?;
        self.require(opener, &["in"])?;
        self.advance()?;
        loop {
            self.skip_newlines()?;
            if self.token.text == "esac" || self.token.kind == TokenKind::End {
                break;
            }
            self.parse_case_patterns(opener)?;
            self.parse_list()?;
            if !self.accept(&[";;", ";&", ";;&"])? {
                break;
            }
        }
        self.require(opener, &["esac"])?;
        self.advance()
    }

    fn parse_case_patterns(&mut self, opener: Token<'t>) -> Parsed {
        self.accept(&["("])?;
        self.parse_word()?;
        while self.accept(&["|"])? {
            self.parse_word()?;
        }
        self.require(opener, &[")"])?;
        self.advance()
    }

    /// Reads `((…))`, whose first parenthesis is the current token.
    fn parse_arithmetic(&mut self) -> Parsed {
        self.position += 1;
        self.scan_arithmetic()?;
        self.advance()
    }

    /// Skips `[[ … ]]`. A regular expression in it does not follow the rules for words.
    fn parse_conditional_expression(&mut self) -> Parsed {
        while self.token.text != "]]" {
            if matches!(self.token.kind, TokenKind::Newline | TokenKind::End) || self.advance().is_err() {
                return Err(Stop::Unsupported);
            }
        }
        self.advance()
    }

    /// Reads a definition that begins with `function NAME`.
    fn parse_function_keyword(&mut self) -> Parsed {
        self.advance()?;
        self.parse_word()?;
        // In `function f ( … )`, the parenthesis begins the body.
        if self.token.text == "(" && !self.rest().trim_start().starts_with(')') {
            return Err(Stop::Unsupported);
        }
        self.parse_function_definition()
    }

    /// Reads what follows the name of a function.
    fn parse_function_definition(&mut self) -> Parsed {
        let parenthesis = self.token;
        if self.accept(&["("])? && !self.accept(&[")"])? {
            return Err(parenthesis.error(Unexpected));
        }
        self.skip_newlines()?;
        self.nested(Self::parse_command)
    }

    /// Moves past a word. Any other token ends the search without an error.
    fn parse_word(&mut self) -> Parsed {
        if self.token.kind == TokenKind::Word { self.advance() } else { Err(Stop::Unsupported) }
    }

    /// Moves past the current token if it is one of `tokens`.
    fn accept(&mut self, tokens: &[&str]) -> Parsed<bool> {
        let is_accepted = tokens.contains(&self.token.text);
        if is_accepted {
            self.advance()?;
        }
        Ok(is_accepted)
    }

    fn skip_newlines(&mut self) -> Parsed {
        while self.token.kind == TokenKind::Newline {
            self.advance()?;
        }
        Ok(())
    }
}
