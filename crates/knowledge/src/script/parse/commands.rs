//! Reads lists of simple commands, with their words, assignments and separators, and runs each command when it ends.

use super::jumps::Jump;
use super::list::{AndOr, FinishedCommand};
use super::redirection::Redirections;
use super::state::{ShellAssignment, ShellScopeKind, SimpleCommand};
use super::word::shell_encoding;
use super::{Head, Parser, TestOperator};
use crate::script::wrapper::is_variable_name;
use crate::script::{CommandInput, LoopTest, ShellWord};
use kraftlint_reading::text::Text;
use std::mem::take;
use std::ops::ControlFlow;

/// With more assignments than this before it in one command, a value that contains `$` is unknown.
const MAX_SEARCHED_ASSIGNMENTS: usize = 64;

impl Parser<'_, '_, '_> {
    /// Reads commands in a new scope, up to an unmatched `end` or to the end of the text. Does not consume `end`.
    pub(super) fn read_list(&mut self, kind: ShellScopeKind, end: Option<char>) {
        let base = self.state.scopes.len();
        self.state.open_scope(kind);
        if self.depth == 0 && base == 0 {
            // This is the script's own shell.
            self.state.subshells.clear();
        }
        self.read_commands(base, end);
        self.end_command();
        self.end_list();
        while self.state.scopes.len() > base {
            self.state.close_scope();
        }
    }

    /// Reads tokens until the list ends. `base` is the index of the list's scope.
    fn read_commands(&mut self, base: usize, end: Option<char>) {
        while let Some(c) = self.peek() {
            if self.expects_pattern {
                self.read_case_pattern();
                continue;
            }
            // In `[[ a < b && c ]]`, these characters neither redirect nor end the command.
            if self.head == Some(Head::Test) && matches!(c, '&' | '|' | '<' | '>' | '(' | ')' | ';' | '\n') {
                if c != '\n' {
                    self.operators.push(TestOperator { sign: c, next_word: self.words.len() });
                }
                self.offset += 1;
                continue;
            }
            match c {
                ' ' | '\t' | '\r' => self.offset += 1,
                '\\' if self.eat("\\\n") || self.eat("\\\r\n") => {}
                '&' if self.rest().starts_with("&>") => {
                    self.offset += 1;
                    self.redirections.hides_errors = true;
                    self.read_redirection(None);
                }
                '|' if self.is_piped() => {
                    self.state.forks += 1;
                    self.read_pipe();
                }
                // The command runs first, since it may call a function. The next iteration consumes the separator.
                '\n' | ';' | '&' | '|' | ')'
                    if !self.is_at_command_start() || !self.redirections.writes.is_empty() =>
                {
                    self.end_command()
                }
                '\n' => self.read_newline(),
                '#' => self.read_comment(),
                ';' => self.read_semicolon(),
                '&' if self.eat("&&") => self.continue_list(AndOr::And),
                '|' if self.eat("||") => self.continue_list(AndOr::Or),
                '&' => self.read_ampersand(),
                '<' | '>' if self.placeholder_length().is_none() => self.read_redirection(None),
                '(' => self.open_parenthesis(),
                ')' => {
                    if self.close_parenthesis(base, end).is_break() {
                        break;
                    }
                }
                _ => self.read_command_word(),
            }
        }
    }

    /// Reads a line break and the here-documents after it. Ends the list, unless the line ends in `&&`, `||` or `|`.
    fn read_newline(&mut self) {
        self.offset += 1;
        self.read_here_documents();
        if !self.is_continued {
            self.redirections = Redirections::default();
            self.end_list();
        }
    }

    fn read_comment(&mut self) {
        let line = self.rest().split('\n').next().unwrap_or("");
        let length = line.trim_end().len();
        self.state.script.comments.push(self.span(self.offset, self.offset + length));
        self.offset += line.len();
    }

    /// Reads `;`, or one of `;;`, `;&` and `;;&`, which end a branch of `case`.
    fn read_semicolon(&mut self) {
        let falls_through = self.eat(";;&") || self.eat(";&");
        let ends_branch = falls_through || self.eat(";;");
        if !ends_branch {
            self.offset += 1;
        }
        self.redirections = Redirections::default();
        self.end_list();
        if ends_branch && self.state.innermost_scope() == Some(ShellScopeKind::Case) {
            self.end_case_branch(falls_through);
            self.expects_pattern = true;
        }
    }

    /// Reads the `&` that runs the last command in the background.
    fn read_ampersand(&mut self) {
        self.offset += 1;
        self.state.forks += 1;
        if let Some(first) = self.last_command.and_then(|last| last.index) {
            for command in self.state.script.commands.iter_mut().skip(first) {
                command.is_in_background = true;
            }
        }
        self.end_list();
    }

    /// Reads a `)`. Breaks, without consuming it, if it is the `end` of the list whose scope has the index `base`.
    fn close_parenthesis(&mut self, base: usize, end: Option<char>) -> ControlFlow<()> {
        self.redirections = Redirections::default();
        self.end_list();
        let mut inside = self.state.scopes.iter().skip(base + 1);
        let subshell = inside.rposition(|scope| scope.kind == ShellScopeKind::Subshell);
        if subshell.is_none() && end == Some(')') {
            return ControlFlow::Break(());
        }
        self.offset += 1;
        if let Some(subshell) = subshell {
            self.end_block();
            // `)` also closes anything that is still open inside the subshell.
            while self.state.scopes.len() > base + 1 + subshell {
                self.state.close_scope();
            }
        }
        ControlFlow::Continue(())
    }

    /// Reads a reserved word, an assignment, or a word of the current command.
    fn read_command_word(&mut self) {
        self.is_continued = false;
        let (start, rest) = (self.offset, self.rest());
        let name_length = rest.bytes().take_while(|b| b.is_ascii_alphanumeric() || *b == b'_').count();
        let (name, after_name) =
            (rest.get(..name_length).unwrap_or(""), rest.get(name_length..).unwrap_or(""));
        if self.is_at_command_start() && self.read_reserved_word(name, after_name) {
            return;
        }
        let appends = after_name.starts_with("+=");
        if self.words.is_empty()
            && self.head.is_none()
            && is_variable_name(name)
            && (appends || after_name.starts_with('='))
        {
            return self.read_assignment(name_length, appends);
        }

        // `export A=$B` does not split the value.
        let declares = self
            .words
            .first()
            .is_some_and(|word| matches!(word.text.as_str(), "export" | "local" | "readonly"));
        let is_declared_assignment = declares && is_variable_name(name) && after_name.starts_with('=');
        let builder = if is_declared_assignment { self.read_unsplit_word() } else { self.read_argument() };
        let written = rest.get(..self.offset - start).unwrap_or("");
        // In `2>`, the number belongs to the redirection.
        if let (Ok(stream), Some('<' | '>')) = (written.parse(), self.peek()) {
            return self.read_redirection(Some(stream));
        }
        let builder = self.without_patterns(builder, written);
        self.end_word(builder);

        match self.head {
            Some(Head::Test) if written == "=~" => self.match_regex(),
            Some(Head::Test) if rest.starts_with("]]") => self.end_command(),
            // The `in` must follow a subject, which is a word or a variable that has expanded to no word.
            Some(Head::Case) if written == "in" && (self.words.len() > 1 || !self.reads.is_empty()) => {
                self.end_command();
                self.expects_pattern = true;
            }
            _ => {}
        }
    }

    /// Reads `NAME=value` or `NAME+=value` at the start of a command.
    fn read_assignment(&mut self, name_length: usize, appends: bool) {
        let start = self.offset;
        self.offset += name_length + usize::from(appends) + 1;
        let mut name = Text::empty_at(self.span(start, start + name_length));
        name.push_with_encoding(self.source.range(start..start + name_length), shell_encoding);

        let mut builder = self.read_unsplit_word();
        let span = self.span(builder.start, self.offset);
        if self.may_use_pending_assignment(self.source.as_str().get(builder.start..self.offset).unwrap_or(""))
        {
            builder.text = Text::hole(span);
        }
        let value =
            ShellWord { text: builder.text.with_place(span), span, has_random_uuid: builder.is_random };
        self.assignments.push(ShellAssignment { name, value, appends });
    }

    /// Returns `true` for the second value in `A=1 B=$A`. The first assignment is only applied when the command ends.
    fn may_use_pending_assignment(&self, written: &str) -> bool {
        if !written.contains('$') {
            return false;
        }
        self.assignments.len() > MAX_SEARCHED_ASSIGNMENTS
            || self.assignments.iter().any(|earlier| written.contains(earlier.name.as_str()))
    }

    /// Ends the current simple command and runs it, or ends the head of a `for` or `case`.
    pub(super) fn end_command(&mut self) {
        if self.is_at_command_start() {
            return self.redirect_compound();
        }
        let loop_test = self.effective_loop_test();
        let reads = take(&mut self.reads);
        self.last_command = Some(FinishedCommand {
            index: Some(self.state.script.commands.len()),
            expected: self.expected_status(),
        });
        let is_forked = self.is_forked() || matches!(self.redirections.input, Some(CommandInput::Pipe));
        let words = take(&mut self.words);
        let assignments = take(&mut self.assignments);
        let Redirections { writes, appends, output, input, .. } = take(&mut self.redirections);
        match self.head.take() {
            Some(Head::For) => {
                if let Some(name) = words.first() {
                    self.state.set_unknown(name.text.as_str());
                }
                if !self.state.is_unreachable() {
                    self.begin_for(&words);
                }
                self.state.script.items.extend(words.into_iter().map(|word| word.text).chain(reads));
            }
            Some(Head::Case) => {
                self.begin_case(&words);
                self.state.script.items.extend(reads);
            }
            Some(Head::Test) | None => {
                let command =
                    SimpleCommand { words, assignments, writes, appends, output, input, reads, loop_test };
                self.run_command(command, is_forked);
            }
        }
        self.operators.clear();
    }

    /// Adds a simple command, or the body of the function that it calls. A forked command is in a pipeline or in the background.
    ///
    /// Also records its status, connects its input, and applies `read` and jumps such as `return`.
    fn run_command(&mut self, command: SimpleCommand, is_forked: bool) {
        let (first, input) = (self.state.script.commands.len(), command.input.clone());
        if self.state.is_unreachable() {
            self.repetition.here_string = None;
            self.state.add_certain_command(command, self.depth);
            return self.connect_input(first, None);
        }
        self.repetition.was_negated = self.is_negated;
        if self.call_function(&command, is_forked) {
            self.state.status = self.state.status.map(|succeeds| succeeds != self.is_negated);
            return;
        }

        let status = self.status_of(&command);
        let read_values = self.evaluate_read(&command.words, &command.assignments);
        let word = |at: usize| command.words.get(at).map(|word| word.text.as_str());
        // In `cd /tmp &`, the change is lost with the forked shell.
        let is_lost = is_forked && matches!(word(0), None | Some("export" | "cd" | "." | "source"));
        let jump = word(0).and_then(Jump::parse);
        let jump_argument = jump.and_then(|_| word(1)).map(str::to_owned);

        self.state.add_command(command, is_lost, self.depth);
        self.state.status = status.map(|succeeds| succeeds != self.is_negated);
        self.connect_input(first, input);
        for (name, value) in read_values {
            self.state.set_text(&name, &value);
        }
        if let Some(jump) = jump
            && self.state.is_unrolling()
            && !is_forked
        {
            self.leave_scopes(jump, jump_argument.as_deref());
        }
    }

    /// Returns the result of the current command with which its loop continues. Returns `None` from the first `||` on.
    fn effective_loop_test(&mut self) -> Option<LoopTest> {
        if self.rest().starts_with("||") {
            self.loop_test = None;
        }
        Some(match (self.loop_test?, self.is_negated) {
            (test, false) => test,
            (LoopTest::Success, true) => LoopTest::Failure,
            (LoopTest::Failure, true) => LoopTest::Success,
        })
    }
}
