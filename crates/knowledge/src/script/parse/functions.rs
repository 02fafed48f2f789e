//! Defines and calls functions if commands are repeated, and tracks the local variables and positional parameters of a call.

use super::state::{
    LocalVariable, ShellAssignment, ShellFunction, ShellScopeKind, ShellState, SimpleCommand,
};
use super::{MAX_DEPTH, Parser};
use crate::script::ShellWord;
use kraftlint_reading::text::Text;
use std::mem::replace;
use std::rc::Rc;

/// What a call costs in the work budget, besides the length of the function's body.
const COST_PER_CALL: usize = 100;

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
    pub(super) fn read_called_body(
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
        self.open_scope(if is_forked { ShellScopeKind::Subshell } else { ShellScopeKind::Group });
        for (name, value) in variables {
            self.make_local(name);
            self.export_text(name, value);
        }
        Parser { origin, ..Parser::new(body.slice(), self, depth + 1) }.read_list(ShellScopeKind::Call, None);
        self.close_scope();

        self.restore_locals(first_assigned);
        (self.arguments, self.locals) = outside;
    }

    /// Restores the variables that the call's local variables have hidden. The call's entries in `assigned` begin at `first_assigned`.
    fn restore_locals(&mut self, first_assigned: usize) {
        let mut assigned = self.assigned.split_off(first_assigned.min(self.assigned.len()));
        for LocalVariable { name, shadowed, was_ever_set } in self.locals.take().into_iter().flatten().rev() {
            assigned.retain(|other| *other != name);
            if !was_ever_set {
                self.names_ever_set.remove(&name);
            }
            self.variables.remove(&name);
            self.variables.extend(shadowed.map(|shadowed| (name, shadowed)));
        }
        self.assigned.append(&mut assigned);
    }

    /// Saves a variable, so that it is restored at the end of the current call.
    pub(super) fn make_local(&mut self, name: &str) {
        let Some(locals) = &mut self.locals else { return };
        let (shadowed, was_ever_set) =
            (self.variables.get(name).cloned(), self.names_ever_set.contains(name));
        locals.push(LocalVariable { name: name.to_owned(), shadowed, was_ever_set });
    }

    /// Applies `shift 2` or `set -- a b` to the positional parameters, and records an assignment to `@`.
    ///
    /// The parameters become unknown unless commands are repeated and the change certainly runs in the current call.
    pub(super) fn change_arguments(&mut self, words: &[ShellWord]) {
        let texts = Vec::from_iter(words.iter().map(|word| word.text.as_str()));
        let shifted_by = |count: usize| Some(self.arguments.as_ref()?.get(count..)?.to_vec());
        let new = match *texts {
            ["shift"] => shifted_by(1),
            ["shift", count] => count.parse().ok().and_then(shifted_by),
            ["set", "--", ..] => Some(words.iter().skip(2).map(|word| word.text.clone()).collect()),
            // `set a b` and `set -e -- a b` change the parameters too, but are not evaluated.
            ["set", first, ..] if texts.contains(&"--") || !first.starts_with(['-', '+']) => None,
            _ => return,
        };
        let call = self.scopes.iter().rposition(|scope| scope.kind == ShellScopeKind::Call);
        self.arguments = new.filter(|_| self.is_unrolling() && self.is_certain_in(call.unwrap_or(0)));
        self.set_unknown("@");
    }
}

impl Parser<'_, '_, '_> {
    /// Begins the body of a function at its `{`. If called scripts are followed, all calls are seen, so the definition adds no commands.
    pub(super) fn begin_function(&mut self, name: String) {
        self.state.calls.begin_definition(&name);
        self.state.open_scope(ShellScopeKind::Function);
        self.state.name_branch(&name);
        self.repetition.functions.push(OpenFunction {
            name,
            start: self.offset,
            first_command: self.state.script.commands.len(),
        });
        if self.state.is_unrolling() && self.state.files.is_some() {
            self.state.set_scope_runs(Some(false));
        }
    }

    /// Ends the body of a function at its `}`, and stores it for calls if commands are repeated.
    pub(super) fn end_function(&mut self) {
        self.state.close_scope();
        let Some(OpenFunction { name, start, first_command }) = self.repetition.functions.pop() else {
            return;
        };
        if self.state.is_unreachable() || !self.state.charge_budget(self.offset - start) {
            return;
        }
        let function = ShellFunction {
            body: self.source.range(start..self.offset - 1).to_text(),
            origin: self.origin.map(|origin| origin + start),
            commands: (first_command..self.state.script.commands.len()).into(),
        };
        // After a conditional redefinition, it is unknown which body applies.
        let is_certain = !self.state.is_conditional();
        let defined = Rc::make_mut(&mut self.state.defined_functions);
        let is_redefinition = defined.remove(&name).is_some();
        if !is_redefinition || is_certain {
            defined.insert(name, Rc::new(function));
        }
    }

    /// Reads the body of the function that `command` calls. Returns `false` if it calls none, or if the call cannot be followed.
    pub(super) fn call_function(&mut self, command: &SimpleCommand, is_forked: bool) -> bool {
        let Some((name, arguments)) = command.words.split_first() else { return false };
        let Some(function) = self.state.defined_functions.get(name.text.as_str()).cloned() else {
            return false;
        };
        let work = COST_PER_CALL + function.body.as_str().len();
        let is_too_deep = self.depth >= MAX_DEPTH - 2;
        // In `f <<EOF`, the input of the call has not been read yet.
        let awaits_document = !self.here_documents.is_empty();
        if is_too_deep || awaits_document || !self.state.charge_budget(work) {
            return false;
        }

        self.state.skip_definition(function.commands.take());
        let variables = command.assignments.iter().map(|ShellAssignment { name, value, appends }| {
            (name.to_string(), if *appends { Text::hole(value.span) } else { value.text.clone() })
        });
        let arguments = arguments.iter().map(|word| word.text.clone()).collect();
        let first = self.state.script.commands.len();
        let origin = function.origin.filter(|_| self.origin.is_some());
        self.state.read_called_body(
            &function.body,
            origin,
            Some(arguments),
            &Vec::from_iter(variables),
            is_forked,
            self.depth,
        );
        self.state.redirect(Some(first), command.writes.clone(), command.appends, command.output, name.span);
        self.last_command = None;
        true
    }
}
