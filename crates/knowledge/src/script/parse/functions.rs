//! Calls of functions, if commands are repeated: their arguments and own variables, and the commands that end one early.

use super::state::{LocalVariable, ShellFunction, ShellScope, ShellScopeKind, ShellState, SimpleCommand};
use super::{MAX_DEPTH, Parser};
use crate::script::ShellWord;
use kraftlint_reading::text::Text;
use std::mem::replace;
use std::rc::Rc;

impl ShellState<'_> {
    /// Reads the body of a function or a sourced file. `origin`: see [`Parser`]. `is_apart`: it has a shell of its own.
    pub(super) fn call(
        &mut self,
        body: &Text,
        origin: Option<usize>,
        arguments: Option<Vec<Text>>,
        variables: &[(String, Text)],
        is_apart: bool,
        depth: u32,
    ) {
        let outside = (replace(&mut self.arguments, arguments), self.locals.replace(Vec::new()));
        let first_assigned = self.assigned.len();
        self.open(if is_apart { ShellScopeKind::Subshell } else { ShellScopeKind::Group });
        for (name, value) in variables {
            self.make_local(name);
            self.set(name, Some((value, false)), true);
        }
        Parser { origin, ..Parser::new(body.slice(), self, depth + 1) }.list(ShellScopeKind::Call, None);
        self.close();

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
        (self.arguments, self.locals) = outside;
    }

    /// The variable gets its value back at the end of the call.
    pub(super) fn make_local(&mut self, name: &str) {
        let Some(locals) = &mut self.locals else { return };
        let (hidden, was_touched) = (self.variables.get(name).cloned(), self.touched.contains(name));
        locals.push(LocalVariable { name: name.to_owned(), hidden, was_touched });
    }

    /// `shift 2` and `set -- a b`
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
    /// `{` of a function. If all of its callers are in sight, only the calls count.
    pub(super) fn begins_function(&mut self, name: String) {
        self.state.calls.define(&name);
        self.state.open(ShellScopeKind::Function);
        self.state.name_branch(&name);
        self.repeats.open.push((name, self.at, self.state.script.commands.len()));
        if self.state.repeats() && self.state.files.is_some() {
            self.state.decide(Some(false));
        }
    }

    /// `}` of a function.
    pub(super) fn ends_function(&mut self) {
        self.state.close();
        let Some((name, start, first)) = self.repeats.open.pop() else { return };
        if self.state.is_dead() || !self.state.spend(self.at - start) {
            return;
        }
        let function = ShellFunction {
            body: self.source.range(start..self.at - 1).to_text(),
            origin: self.origin.map(|origin| origin + start),
            commands: (first..self.state.script.commands.len()).into(),
        };
        // Which of two definitions counts may depend on a condition.
        let is_certain = !self.state.is_conditional();
        let defined = Rc::make_mut(&mut self.state.defined);
        if defined.remove(&name).is_none() || is_certain {
            defined.insert(name, Rc::new(function));
        }
    }

    /// Reads the function that the command calls, if it is one.
    pub(super) fn calls(&mut self, command: &SimpleCommand, is_apart: bool) -> bool {
        let Some((name, arguments)) = command.words.split_first() else { return false };
        let Some(function) = self.state.defined.get(name.text.as_str()).cloned() else { return false };
        let work = 100 + function.body.as_str().len();
        if self.depth >= MAX_DEPTH - 2 || !self.here.is_empty() || !self.state.spend(work) {
            return false;
        }

        self.state.skip(function.commands.take());
        let variables = command.assignments.iter().map(|(name, value, append)| {
            (name.to_string(), if *append { Text::hole(value.span) } else { value.text.clone() })
        });
        let arguments = arguments.iter().map(|word| word.text.clone()).collect();
        let first = self.state.script.commands.len();
        let origin = function.origin.filter(|_| self.origin.is_some());
        self.state.call(
            &function.body,
            origin,
            Some(arguments),
            &Vec::from_iter(variables),
            is_apart,
            self.depth,
        );
        self.state.redirect(Some(first), command.writes.clone(), command.appends, command.output, name.span);
        self.last = None;
        true
    }

    /// After `return`, `continue`, `break`, `exit` or `exec`, the rest may not run.
    pub(super) fn leaves(&mut self, command: &str, number: Option<&str>) {
        let scopes = &self.state.scopes;
        let is_loop = |scope: &ShellScope| matches!(scope.kind, ShellScopeKind::Round | ShellScopeKind::Loop);
        let left = match (command, number) {
            ("return", _) => scopes
                .iter()
                .rposition(|scope| matches!(scope.kind, ShellScopeKind::Call | ShellScopeKind::Function)),
            ("continue" | "break", Some(_)) => scopes.iter().position(is_loop),
            ("continue" | "break", None) => scopes.iter().rposition(is_loop),
            ("exit", _) if self.state.is_in_subshell() => {
                scopes.iter().rposition(|scope| scope.kind == ShellScopeKind::Subshell)
            }
            // A failure is not what the script is for.
            ("exit", None | Some("0")) | ("exec", Some(_))
                if self.state.open_files > 0 && !self.state.is_in_subshell() =>
            {
                return self.state.exit();
            }
            _ => None,
        };
        let Some(at) = left else { return };

        let ends_round = matches!(command, "continue" | "break");
        let is_certain = self.state.is_certain_in(at) && !(ends_round && number.is_some());
        for scope in self.state.scopes.iter_mut().skip(at) {
            (scope.is_dead, scope.may_be_left) = (is_certain, !is_certain);
        }
        match command {
            _ if ends_round && !is_certain => self.may_end_rounds(at),
            "continue" => {}
            "return" if is_certain => {
                self.state.status = number.and_then(|number| Some(number.parse::<u8>().ok()? == 0))
            }
            _ => {}
        }
        if is_certain && command != "continue" {
            self.ends_rounds(at);
        }
    }
}
