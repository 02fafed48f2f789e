//! Reads the syntax of compound commands and function definitions: reserved words, `(`, `((…))` and the patterns of `case`.
//!
//! A compound command is tracked on up to three stacks:
//! - Its *block* ([`OpenBlock`]) covers all of it, such as `if … fi`, so that a redirection after it finds the commands inside.
//! - A *scope* ([`super::state::ShellScope`]) covers a part that runs or is skipped as a whole, such as one branch or one round of a loop.
//! - A *conditional* ([`super::branch::OpenConditional`]) links the scopes of an `if` or `case`, and knows if an earlier branch has run.

use super::expansion::arithmetic_length;
use super::list::{ExpectedStatus, FinishedCommand};
use super::messages::CompoundCommand;
use super::state::ShellScopeKind;
use super::{Head, OpenBlock, Parser};
use crate::script::{CommandInput, LoopTest, ShellWord};
use kraftlint_reading::text::Text;

impl Parser<'_, '_, '_> {
    /// Reads a reserved word at the start of a command. Returns `false` if there is none.
    ///
    /// `name` has the letters, digits and underscores at the current position, and `after_name` has the rest of the text.
    pub(super) fn read_reserved_word(&mut self, name: &str, after_name: &str) -> bool {
        for symbol in ["{", "}", "!", "[["] {
            if !self.rest().strip_prefix(symbol).is_some_and(is_word_boundary) {
                continue;
            }
            self.offset += symbol.len();
            match symbol {
                "{" => self.open_brace(),
                "}" => self.close_brace(),
                "!" => self.is_negated = true,
                _ => self.open_double_bracket(),
            }
            return true;
        }
        if !is_word_boundary(after_name) {
            return false;
        }
        match name {
            "if" => self.read_if(),
            "then" => self.read_then(),
            "elif" | "else" => self.read_else(name),
            "fi" => self.read_conditional_end(name, ShellScopeKind::Branch),
            "case" => self.read_case(),
            "esac" => self.read_conditional_end(name, ShellScopeKind::Case),
            "while" | "until" => self.read_while(name),
            "for" | "select" => self.read_for(name),
            "do" => self.read_do(),
            "done" => self.read_done(),
            "function" => self.read_function_name(after_name),
            // `time` does not change the command after it.
            "time" => self.offset += name.len(),
            _ => return false,
        }
        true
    }

    /// Handles `{`, which opens the body of a function if its name came before, or else a group.
    fn open_brace(&mut self) {
        self.begin_block();
        match self.pending_function.take() {
            Some(name) => self.begin_function(name),
            None => self.state.open_scope(ShellScopeKind::Group),
        }
        // `… | { …; }` runs in a subshell.
        if self.redirections.input.is_some() {
            self.state.mark_uncertain();
        }
    }

    /// Handles `}`. Ends the block, and closes the innermost scope if it is a function or a group.
    fn close_brace(&mut self) {
        self.end_list();
        self.end_block();
        match self.state.innermost_scope() {
            Some(ShellScopeKind::Function) => self.end_function(),
            Some(ShellScopeKind::Group) => {
                // `{ …; } | …` and `{ …; } &` run in a subshell.
                if self.is_forked() {
                    self.state.mark_uncertain();
                }
                self.state.close_scope();
            }
            _ => {}
        }
    }

    /// Handles `[[`, which becomes the first word of a test. Discards the result of any earlier `=~`.
    fn open_double_bracket(&mut self) {
        let span = self.span(self.offset - "[[".len(), self.offset);
        self.words.push(ShellWord { text: Text::decoded("[[", span), span, has_random_uuid: false });
        self.head = Some(Head::Test);
        self.repetition.has_matched = None;
    }

    /// Reads `if`. The test is part of the scope of the first branch.
    fn read_if(&mut self) {
        self.offset += "if".len();
        self.begin_block();
        self.state.open_scope(ShellScopeKind::Branch);
        self.set_in_test(true);
        self.begin_conditional();
    }

    /// Reads `then`, which ends the test and decides whether the branch runs.
    fn read_then(&mut self) {
        self.end_list();
        self.offset += "then".len();
        self.set_in_test(false);
        self.end_test();
    }

    fn set_in_test(&mut self, is_in_test: bool) {
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.is_in_test = is_in_test;
        }
    }

    /// Reads `elif` or `else`, and replaces the scope of the previous branch with a new one.
    fn read_else(&mut self, keyword: &str) {
        self.end_list();
        if self.state.innermost_scope() == Some(ShellScopeKind::Branch) {
            self.end_branch();
            self.state.open_scope(ShellScopeKind::Branch);
        }
        self.offset += keyword.len();
        if keyword == "elif" {
            self.begin_elif();
        } else {
            self.begin_else();
        }
    }

    /// Reads `case`, and opens the scope of its first branch. The words up to `in` are not a command.
    fn read_case(&mut self) {
        self.offset += "case".len();
        self.begin_block();
        self.state.open_scope(ShellScopeKind::Case);
        self.begin_conditional();
        self.head = Some(Head::Case);
    }

    /// Reads a pattern of `case` with its `)`, or a comment before it. Stops before `esac`.
    pub(super) fn read_case_pattern(&mut self) {
        let trimmed = self.rest().trim_start();
        self.offset += self.rest().len() - trimmed.len();
        if trimmed.starts_with('#') {
            self.offset += trimmed.find('\n').unwrap_or(trimmed.len());
            return;
        }
        self.expects_pattern = false;
        let word = trimmed.split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or("");
        if word == "esac" {
            // The last `;;` has opened a scope for a branch that does not exist. An empty scope makes nothing uncertain.
            return self.state.set_scope_runs(Some(true));
        }
        self.eat("(");
        let start = self.offset;
        self.skip_case_pattern();
        self.end_pattern(self.source.as_str().get(start..self.offset).unwrap_or_default());
    }

    /// Moves past the next `)` that is neither quoted nor escaped.
    fn skip_case_pattern(&mut self) {
        let mut quote = None;
        while let Some(c) = self.peek() {
            self.offset += c.len_utf8();
            match (quote, c) {
                (None, ')') => break,
                (None, '"' | '\'') => quote = Some(c),
                (None, '\\') => self.offset += self.peek().map_or(0, char::len_utf8),
                (Some(open), _) if open == c => quote = None,
                _ => {}
            }
        }
    }

    /// Reads `fi` or `esac` and ends the block. Also ends the conditional if the innermost scope is of the matching `kind`.
    fn read_conditional_end(&mut self, keyword: &str, kind: ShellScopeKind) {
        self.end_list();
        if self.state.innermost_scope() == Some(kind) {
            // `fi | tee log` and `esac &` run in a subshell.
            if self.is_compound_forked() {
                self.state.mark_uncertain();
            }
            self.end_conditional();
        }
        self.offset += keyword.len();
        self.end_block();
    }

    /// Reads `while` or `until`, and begins the loop's condition. For `env | while read …`, also looks up the lines that it reads.
    fn read_while(&mut self, keyword: &str) {
        let is_while = keyword == "while";
        self.repetition.in_condition = true;
        self.loop_test = Some(if is_while { LoopTest::Success } else { LoopTest::Failure });
        self.offset += keyword.len();
        if is_while {
            self.repetition.listing = self.listing_for_while();
        }
        self.begin_block();
        self.state.open_scope(ShellScopeKind::Loop);
    }

    /// Reads `for` or `select`, and records whether it follows a pipe. The words before `do` are not a command.
    fn read_for(&mut self, keyword: &str) {
        self.repetition.is_piped = matches!(self.redirections.input, Some(CommandInput::Pipe));
        self.offset += keyword.len();
        self.begin_block();
        self.state.open_scope(ShellScopeKind::Loop);
        self.head = Some(Head::For);
    }

    /// Reads `do`, which ends the condition of a loop and begins its body.
    fn read_do(&mut self) {
        self.end_list();
        self.offset += "do".len();
        self.loop_test = None;
        self.begin_loop_body();
    }

    /// Goes back to the start of the loop if it has another round. Otherwise reads `done`, and ends the loop's scope and block.
    fn read_done(&mut self) {
        self.end_list();
        if self.repeat_loop() {
            return;
        }
        if matches!(self.state.innermost_scope(), Some(ShellScopeKind::Loop | ShellScopeKind::Round)) {
            self.state.close_scope();
        }
        self.offset += "done".len();
        self.handle_input_after_done();
        self.end_block();
    }

    /// Reads `function NAME` or `function NAME()`, and records the name for the body that follows.
    fn read_function_name(&mut self, after_keyword: &str) {
        let text = after_keyword.trim_start_matches([' ', '\t']);
        let length = text.find(|c: char| c.is_whitespace() || matches!(c, '(' | '{')).unwrap_or(text.len());
        self.pending_function = text.get(..length).map(str::to_owned);
        self.state.script.functions.extend(self.pending_function.clone());
        self.offset += self.rest().len() - text.len() + length;

        let rest = self.rest();
        if let Some(body) = rest.trim_start_matches([' ', '\t']).strip_prefix("()") {
            self.offset += rest.len() - body.len();
        }
    }

    /// Reads what a `(` begins: `((…))`, the `()` of a function, an array or a subshell.
    pub(super) fn open_parenthesis(&mut self) {
        self.is_continued = false;
        if self.rest().starts_with("((") && (self.is_at_command_start() || self.head == Some(Head::For)) {
            return self.read_arithmetic_command();
        }
        if self.read_function_parentheses() || self.read_array() {
            return;
        }

        self.offset += 1;
        self.end_command();
        self.state.open_scope(ShellScopeKind::Subshell);
        self.begin_block();
        // `f() ( … )` only runs when it is called.
        if self.pending_function.take().is_some() {
            self.state.mark_uncertain();
        }
    }

    /// Reads `((…))` as a command or after `for`. No command is added for it, and its status is unknown.
    fn read_arithmetic_command(&mut self) {
        let length = arithmetic_length(self.rest());
        self.forget_assigned_in(self.source.range(self.offset..self.offset + length));
        self.offset += length;
        // `((…))` is the whole head of `for ((i = 0; i < 3; i++))`.
        self.head = None;
        self.last_command = Some(FinishedCommand { index: None, expected: ExpectedStatus::Decides });
        self.state.status = None;
    }

    /// Reads the `()` of `NAME()`. Returns `false` if the `(` does not belong to a function definition.
    fn read_function_parentheses(&mut self) -> bool {
        if self.words.len() != 1 || !self.assignments.is_empty() {
            return false;
        }
        let rest = self.rest();
        let inside = rest.strip_prefix('(').unwrap_or("");
        let Some(body) = inside.trim_start_matches([' ', '\t']).strip_prefix(')') else { return false };
        self.pending_function = self.words.pop().map(|name| name.text.as_str().to_owned());
        self.state.script.functions.extend(self.pending_function.clone());
        self.offset += rest.len() - body.len();
        true
    }

    /// Records the start of a compound command, whose opening token has just been read.
    fn begin_block(&mut self) {
        let span = self.span(self.offset.saturating_sub(1), self.offset);
        let command = CompoundCommand { span, function: self.pending_function.clone() };
        self.blocks.push(OpenBlock { command, first_command: self.state.script.commands.len() });
        // The `!` in `! { a; b; }` does not apply to `a`.
        self.is_negated = false;
    }

    /// Ends the innermost compound command, whose status is unknown, and lets the redirections after it apply to its commands.
    ///
    /// Only the first pass records its span, because that pass reads each block once.
    pub(super) fn end_block(&mut self) {
        let Some(OpenBlock { command: mut block, first_command }) = self.blocks.pop() else { return };
        // Defining a function runs nothing, so there are no commands to redirect.
        self.redirections.group = block.function.is_none().then_some(first_command);
        if !self.state.is_unreachable() {
            self.state.status = None;
        }
        if !self.state.is_first_pass {
            return;
        }
        block.span = block.span.cover(self.span(self.offset.saturating_sub(1), self.offset));
        self.last_block = Some(block.span);
        if block.function.is_some() {
            self.state.blocks.functions.add(block);
        }
    }
}

/// Returns `true` if a word ends before `rest`.
fn is_word_boundary(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with([' ', '\t', '\r', '\n', ';', '&', '|', '(', ')', '<', '>'])
}
