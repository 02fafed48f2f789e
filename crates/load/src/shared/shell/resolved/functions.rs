//! The variables in a function of a shell. They are those of its caller, and not those at the place where it is defined.

use std::rc::Rc;

use super::exports::{BYTES_OF_VARIABLE, ExportedVariables};
use super::shells::{ResolvedCommand, commands_of};
use crate::shared::shell::routines::ShellSession;
use kraftlint_knowledge::script;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;

/// The commands of a shell in the order of its text. Those in a function have the variables of all of its callers.
pub(crate) fn commands_as_called<'s>(
    shell: &'s ShellSession,
    budget: &Budget,
) -> impl Iterator<Item = ResolvedCommand<'s>> + use<'s> {
    let calls = Calls::find(shell, budget);
    let mut open: Option<Body<'_>> = None;
    commands_of(shell).map(move |mut resolved| {
        let Some(name) = script::function_of(resolved.command) else { return resolved };
        if open.as_ref().is_none_or(|body| body.name != name) {
            open = calls.body(name);
        }
        if let Some(body) = open.as_ref().filter(|_| !resolved.of_shell.is_cut_off) {
            resolved.of_shell = body.on_top_of_callers(&resolved.of_shell);
        }
        resolved
    })
}

/// What a shell shows about the calls of its functions.
#[derive(Default)]
struct Calls<'s> {
    functions: HashMap<&'s str, Function<'s>>,
    /// The variables behind the last command.
    at_end: Rc<ExportedVariables>,
}

#[derive(Default)]
struct Function<'s> {
    /// The variables in front of its text.
    at_definition: Option<Rc<ExportedVariables>>,
    /// The names of the variables that it sets.
    assigned: Vec<Span>,
    /// What the calls outside of any function give it. A value is only certain if all of them have it.
    from_outside: Option<Rc<ExportedVariables>>,
    /// The functions that call it, each with the assignments in front of that call.
    callers: Vec<(&'s str, Rc<ExportedVariables>)>,
}

/// The function whose commands are being listed.
struct Body<'s> {
    name: &'s str,
    at_definition: Rc<ExportedVariables>,
    from_callers: Rc<ExportedVariables>,
}

impl<'s> Calls<'s> {
    fn find(shell: &'s ShellSession, budget: &Budget) -> Calls<'s> {
        let mut calls = Calls::default();
        if shell.commands().any(|command| script::function_of(command).is_some()) {
            for resolved in commands_of(shell).take_while(|_| budget.spend(1)) {
                let known = calls.functions.len();
                calls.add(shell, &resolved);
                // Each function keeps the variables at its definition.
                if calls.functions.len() > known {
                    budget.keep(calls.at_end.variables.len() * BYTES_OF_VARIABLE);
                }
            }
            calls.forget_exports_of_entries();
        }
        calls
    }

    /// Of the functions that nothing calls by name, `"$@"` runs only one. So none of them gets what another exports.
    fn forget_exports_of_entries(&mut self) {
        let entries =
            self.functions.values().filter(|one| one.from_outside.is_none() && one.callers.is_empty());
        let assigned: HashSet<Span> = entries.flat_map(|one| &one.assigned).copied().collect();
        if assigned.is_empty() {
            return;
        }
        let variables = &mut Rc::make_mut(&mut self.at_end).variables;
        variables
            .values_mut()
            .for_each(|values| values.retain(|export| !assigned.contains(&export.name.span())));
        variables.retain(|_, values| !values.is_empty());
    }

    fn add(&mut self, shell: &ShellSession, resolved: &ResolvedCommand<'s>) {
        let command = resolved.command;
        let around = script::function_of(command);
        if let Some(name) = around {
            let function = self.functions.entry(name).or_default();
            function.at_definition.get_or_insert_with(|| Rc::clone(&self.at_end));
            function.assigned.extend(command.assignments.iter().map(|(name, _)| name.span()));
        }
        if script::subshells_of(command).is_empty() && command.hosts.is_empty() {
            self.at_end = Rc::clone(&resolved.of_shell);
        }
        if !shell.defines(command.program()) {
            return;
        }

        let function = self.functions.entry(command.program()).or_default();
        match around {
            Some(caller) => {
                let assigned =
                    Rc::<ExportedVariables>::default().passed_through(command, &[], &resolved.folder);
                function.callers.push((caller, assigned));
            }
            None => join(&mut function.from_outside, &resolved.exports()),
        }
    }

    fn body(&self, name: &'s str) -> Option<Body<'s>> {
        let at_definition = self.functions.get(name)?.at_definition.clone()?;
        Some(Body { name, at_definition, from_callers: self.given_to(name) })
    }

    /// What a function gets from all calls that lead to it.
    fn given_to(&self, name: &'s str) -> Rc<ExportedVariables> {
        let (mut joined, mut assigned) = (None, Vec::new());
        let (mut open, mut seen) = (vec![name], HashSet::from_iter([name]));
        while let Some(function) = open.pop().and_then(|name| self.functions.get(name)) {
            match &function.from_outside {
                Some(exports) => join(&mut joined, exports),
                // Nothing calls it by its name, so `"$@"`, a trap or a script that sources this one does.
                None if function.callers.is_empty() => join(&mut joined, &self.at_end),
                None => {}
            }
            for (caller, exports) in &function.callers {
                assigned.extend(exports.variables.values().flatten());
                open.extend(seen.insert(caller).then_some(*caller));
            }
        }

        let mut exports = joined.unwrap_or_else(|| Rc::clone(&self.at_end));
        for export in assigned {
            Rc::make_mut(&mut exports).add_possible(export);
        }
        exports
    }
}

fn join(joined: &mut Option<Rc<ExportedVariables>>, exports: &Rc<ExportedVariables>) {
    match joined {
        None => *joined = Some(Rc::clone(exports)),
        Some(known) if Rc::ptr_eq(known, exports) => {}
        Some(known) => Rc::make_mut(known).add_alternative(exports),
    }
}

impl Body<'_> {
    /// The variables of the callers, and then what the function itself has exported or loaded up to `so_far`.
    fn on_top_of_callers(&self, so_far: &Rc<ExportedVariables>) -> Rc<ExportedVariables> {
        let mut exports = Rc::clone(&self.from_callers);
        if !Rc::ptr_eq(so_far, &self.at_definition) {
            Rc::make_mut(&mut exports).add_changes(&self.at_definition, so_far);
        }
        exports
    }
}
