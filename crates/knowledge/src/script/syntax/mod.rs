//! Finds the first syntax error in a shell script, as `sh -n` does.
//!
//! An error is only reported if bash and dash both refuse the script. The syntax of either is accepted, and the search gives up at
//! anything on which shells differ.
//!
//! Source: POSIX, "Shell Grammar"; the Bash manual, "Shell Commands". The tests compare the results with `bash -n`.

mod grammar;
#[cfg(test)]
mod tests;
mod tokens;

use std::ops::Range;

/// The place at which a shell stops reading a script.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShellSyntaxError {
    /// The unexpected token, or the one that opens what is never closed.
    pub token: Range<usize>,
    /// What is wrong with the token.
    pub kind: SyntaxErrorKind,
    /// The length of the complete lines before the broken command. A shell runs those lines before it sees the error.
    pub valid_length: usize,
}

/// What is wrong with the token of a [`ShellSyntaxError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SyntaxErrorKind {
    /// The token is not allowed at its position.
    Unexpected,
    /// The script ends without this closing word or quote.
    Unclosed(&'static str),
    /// The script or the line ends after an operator such as `&&` or `>`.
    MissingOperand,
}

/// Returns the first syntax error in `script`. `None` does not prove that the script is valid.
pub fn syntax_error(script: &str) -> Option<ShellSyntaxError> {
    // A carriage return is a part of a word, and KL016 reports it.
    if script.contains('\r') {
        return None;
    }
    let mut parser = Parser {
        text: script,
        position: 0,
        token: Token { kind: TokenKind::End, start: 0, text: "" },
        here_documents: Vec::new(),
        depth: 0,
        valid_length: 0,
    };
    match parser.parse_script() {
        Err(Stop::Error(token, kind)) => {
            Some(ShellSyntaxError { token, kind, valid_length: parser.valid_length })
        }
        Err(Stop::Unsupported) | Ok(()) => None,
    }
}

/// Why the parser stops before the end of the script.
enum Stop {
    Error(Range<usize>, SyntaxErrorKind),
    /// The script uses syntax on which shells differ, or that the parser does not know. Nothing is reported.
    Unsupported,
}

type Parsed<T = ()> = Result<T, Stop>;

struct Parser<'t> {
    text: &'t str,
    /// The offset of the first byte after the current token.
    position: usize,
    token: Token<'t>,
    /// The here-documents that start on the next line.
    here_documents: Vec<HereDocument>,
    /// The number of commands, quotations and expansions that are open.
    depth: u32,
    /// See [`ShellSyntaxError::valid_length`].
    valid_length: usize,
}

#[derive(Clone, Copy)]
struct Token<'t> {
    kind: TokenKind,
    start: usize,
    /// The token as it is written, so that a quoted `"fi"` is not a reserved word.
    text: &'t str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum TokenKind {
    Word,
    Operator,
    Redirection,
    Newline,
    End,
}

struct HereDocument {
    delimiter: String,
    /// The operator is `<<-`, so tabs may precede the delimiter.
    strips_tabs: bool,
}

impl Token<'_> {
    fn error(self, kind: SyntaxErrorKind) -> Stop {
        Stop::Error(self.start..self.start + self.text.len(), kind)
    }
}

impl Parser<'_> {
    /// Runs `parse` one level deeper, with a limit that protects the stack.
    fn nested(&mut self, parse: impl FnOnce(&mut Self) -> Parsed) -> Parsed {
        const MAX_DEPTH: u32 = 64;
        if self.depth == MAX_DEPTH {
            return Err(Stop::Unsupported);
        }
        self.depth += 1;
        parse(self)?;
        self.depth -= 1;
        Ok(())
    }
}
