//! Defines and calls functions, if commands are repeated. Also handles `return`, `exit` and the other commands that leave a scope.

use super::state::{
    LocalVariable, ShellAssignment, ShellFunction, ShellScopeKind, ShellState, SimpleCommand,
};
use super::{MAX_DEPTH, Parser};
use crate::script::ShellWord;
use kraftlint_reading::text::Text;
use std::mem::replace;
use std::rc::Rc;

/// A function whose `}` has not been reached.
pub(super) struct OpenFunction {
    name: String,
    /// The offset of the body.
    start: usize,
    first_command: usize,
}

impl ShellState<'_> {
    /// Reads the body of a function or a sourced file, with `variables` as exported local variables.
    ///
    /// `origin` is where the body begins in the outermost script. A forked call runs in a subshell.
    pub(super) fn call(
        &mut self,
        body: &Text,
        origin: Option<usize>,
        arguments: Option<Vec<Text>>,
        variables: &[(String, Text)],
        is_forked: bool,
        depth: u32,
    ) {
        let outside = (replace(&mut self.arguments, arguments), self.locals.replace(Vec::new()));
        let first_assigned = self.assigned.len();
        self.open(if is_forked { ShellScopeKind::Subshell } else { ShellScopeKind::Group });
        for (name, value) in variables {
            self.make_local(name);
            self.set(name, Some((value, false)), true);
        }
        Parser { origin, ..Parser::new(body.slice(), self, depth + 1) }.read_list(ShellScopeKind::Call, None);
        self.close();

        self.restore_locals(first_assigned);
        (self.arguments, self.locals) = outside;
    }

    /// Restores the variables that the call's local variables have hidden. The call's entries in `assigned` begin at `first_assigned`.
    fn restore_locals(&mut self, first_assigned: usize) {
        let mut assigned = self.assigned.split_off(first_assigned.min(self.assigned.len()));
        for LocalVariable { name, hidden, was_touched } in self.locals.take().into_iter().flatten().rev() {
            assigned.retain(|other| *other != name);
            if !was_touched {
                self.touched.remove(&name);
            }
            self.variables.remove(&name);
            self.variables.extend(hidden.map(|hidden| (name, hidden)));
        }
        self.assigned.append(&mut assigned);
    }

    /// Saves a variable, so that it is restored at the end of the current call.
    pub(super) fn make_local(&mut self, name: &str) {
        let Some(locals) = &mut self.locals else { return };
        let (hidden, was_touched) = (self.variables.get(name).cloned(), self.touched.contains(name));
        locals.push(LocalVariable { name: name.to_owned(), hidden, was_touched });
    }

    /// Applies `shift 2` or `set -- a b` to the positional parameters.
    pub(super) fn change_arguments(&mut self, words: &[ShellWord]) {
        let texts = Vec::from_iter(words.iter().map(|word| word.text.as_str()));
        let from = |count: usize| Some(self.arguments.as_ref()?.get(count..)?.to_vec());
        let new = match *texts {
            ["shift"] => from(1),
            ["shift", count] => count.parse().ok().and_then(from),
            ["set", "--", ..] => Some(words.iter().skip(2).map(|word| word.text.clone()).collect()),
            ["set", first, ..] if texts.contains(&"--") || !first.starts_with(['-', '+']) => None,
            _ => return,
        };
        let call = self.scopes.iter().rposition(|scope| scope.kind == ShellScopeKind::Call);
        self.arguments = new.filter(|_| self.repeats() && self.is_certain_in(call.unwrap_or(0)));
        self.set("@", None, false);
    }
}

impl Parser<'_, '_, '_> {
    /// Begins the body of a function at its `{`. If called scripts are followed, all calls are seen, so the definition adds no commands.
    pub(super) fn begin_function(&mut self, name: String) {
        self.state.calls.define(&name);
        self.state.open(ShellScopeKind::Function);
        self.state.name_branch(&name);
        self.repeats.functions.push(OpenFunction {
            name,
            start: self.at,
            first_command: self.state.script.commands.len(),
        });
        if self.state.repeats() && self.state.files.is_some() {
            self.state.decide(Some(false));
        }
    }

    /// Ends the body of a function at its `}`, and stores it for calls if commands are repeated.
    pub(super) fn end_function(&mut self) {
        self.state.close();
        let Some(OpenFunction { name, start, first_command }) = self.repeats.functions.pop() else { return };
        if self.state.is_dead() || !self.state.spend(self.at - start) {
            return;
        }
        let function = ShellFunction {
            body: self.source.range(start..self.at - 1).to_text(),
            origin: self.origin.map(|origin| origin + start),
            commands: (first_command..self.state.script.commands.len()).into(),
        };
        // After a conditional redefinition, it is unknown which body applies.
        let is_certain = !self.state.is_conditional();
        let defined = Rc::make_mut(&mut self.state.defined);
        if defined.remove(&name).is_none() || is_certain {
            defined.insert(name, Rc::new(function));
        }
    }

    /// Reads the body of the function that `command` calls. Returns `false` if it calls none, or if the call cannot be followed.
    pub(super) fn call_function(&mut self, command: &SimpleCommand, is_forked: bool) -> bool {
        let Some((name, arguments)) = command.words.split_first() else { return false };
        let Some(function) = self.state.defined.get(name.text.as_str()).cloned() else { return false };
        let work = 100 + function.body.as_str().len();
        if self.depth >= MAX_DEPTH - 2 || !self.here_documents.is_empty() || !self.state.spend(work) {
            return false;
        }

        self.state.skip(function.commands.take());
        let variables = command.assignments.iter().map(|ShellAssignment { name, value, appends }| {
            (name.to_string(), if *appends { Text::hole(value.span) } else { value.text.clone() })
        });
        let arguments = arguments.iter().map(|word| word.text.clone()).collect();
        let first = self.state.script.commands.len();
        let origin = function.origin.filter(|_| self.origin.is_some());
        self.state.call(
            &function.body,
            origin,
            Some(arguments),
            &Vec::from_iter(variables),
            is_forked,
            self.depth,
        );
        self.state.redirect(Some(first), command.writes.clone(), command.appends, command.output, name.span);
        self.last = None;
        true
    }

    /// Applies `return`, `continue`, `break`, `exit` or `exec`, after which the rest of some scopes does not run, or may not.
    pub(super) fn leave_scopes(&mut self, command: &str, argument: Option<&str>) {
        // An `exit` with another status reports a failure, which is assumed not to happen.
        let ends_script = matches!((command, argument), ("exit", None | Some("0")) | ("exec", Some(_)));
        if ends_script && self.state.open_files > 0 && !self.state.is_in_subshell() {
            return self.state.exit();
        }
        let Some(at) = self.outermost_left_scope(command, argument) else { return };

        // The number in `break 2` is not evaluated.
        let ends_round = matches!(command, "continue" | "break");
        let is_certain = self.state.is_certain_in(at) && !(ends_round && argument.is_some());
        for scope in self.state.scopes.iter_mut().skip(at) {
            (scope.is_dead, scope.may_be_skipped) = (is_certain, !is_certain);
        }
        if !is_certain {
            if ends_round {
                self.may_end_rounds(at);
            }
            return;
        }
        if command == "return" {
            self.state.status = argument.and_then(|status| Some(status.parse::<u8>().ok()? == 0));
        }
        if command != "continue" {
            self.end_rounds(at);
        }
    }

    /// Returns the index of the outermost scope that `return`, `continue`, `break` or `exit` may leave.
    fn outermost_left_scope(&self, command: &str, argument: Option<&str>) -> Option<usize> {
        let mut kinds = self.state.scopes.iter().map(|scope| scope.kind);
        let is_loop = |kind| matches!(kind, ShellScopeKind::Round | ShellScopeKind::Loop);
        match (command, argument) {
            ("return", _) => {
                kinds.rposition(|kind| matches!(kind, ShellScopeKind::Call | ShellScopeKind::Function))
            }
            ("continue" | "break", Some(_)) => kinds.position(is_loop),
            ("continue" | "break", None) => kinds.rposition(is_loop),
            ("exit", _) if self.state.is_in_subshell() => {
                kinds.rposition(|kind| kind == ShellScopeKind::Subshell)
            }
            _ => None,
        }
    }
}
