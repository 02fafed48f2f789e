//! Sets and looks up variables. A variable only has a value where that value is certain.

use super::state::{ShellState, ShellVariable};
use crate::script::environment::may_be_set_by_system;
use crate::script::wrapper::is_variable_name;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::text::Text;

/// The longest value of a variable that is expanded, in bytes.
const MAX_VALUE_LENGTH: usize = 4096;

/// A known value that is assigned to a variable.
#[derive(Clone, Copy)]
pub(super) struct NewValue<'t> {
    pub(super) text: &'t Text,
    /// Whether the text contains the output of `kafka-storage random-uuid`.
    pub(super) is_random: bool,
    /// Whether the assignment exports the variable. A variable that is already exported stays so.
    pub(super) exported: bool,
}

impl ShellState<'_> {
    /// Returns the variable if its value at this point is certain.
    pub(super) fn variable(&self, name: &str) -> Option<&ShellVariable> {
        let variable = self.variables.get(name)?;
        // In `A=1; while …; do echo $A; A=2; done`, an earlier round may have changed the value.
        let is_set_by_call = || self.is_unrolling() && self.calls.is_set_by_function(name);
        let is_from_outside_loop = self.loop_depth > variable.loop_depth;
        if is_from_outside_loop && (self.set_in_loops.contains(name) || is_set_by_call()) {
            return None;
        }
        // In `A=1; f() { echo $A; }; A=2`, the value depends on when `f` is called.
        let depends_on_calls = self.function_depth > variable.function_depth
            || self.calls.may_have_set(name, variable.call_count);
        if depends_on_calls && self.assignment_counts.get(name).is_some_and(|count| *count > 1) {
            return None;
        }
        Some(variable)
    }

    /// Returns `true` if the script sets this variable anywhere.
    pub(super) fn assigns(&self, name: &str) -> bool {
        self.assignment_counts.contains_key(name)
    }

    /// Returns the positional parameters from `$1` on, if they are certain.
    pub(super) fn arguments(&self) -> Option<&[Text]> {
        // `shift` and `set --` are recorded as assignments to `@`.
        let may_differ = self.function_depth > 0 || (self.loop_depth > 0 && self.set_in_loops.contains("@"));
        self.arguments.as_deref().filter(|_| !may_differ)
    }

    /// Returns `true` if the variable is certainly not set at this point.
    pub(super) fn is_unset(&self, name: &str) -> bool {
        let may_be_set_later =
            self.loop_depth + self.function_depth > 0 && self.assignment_counts.contains_key(name);
        self.knows_all_names
            && is_variable_name(name)
            && !self.names_ever_set.contains(name)
            && !may_be_set_later
            && !self.calls.may_have_set(name, 0)
            && !may_be_set_by_system(name)
    }

    /// Returns the value that `NAME=value` or `NAME+=value` gives the variable, if it is known.
    pub(super) fn assigned_value(&self, name: &str, value: Text, appends: bool) -> Option<Text> {
        // Appending to an unset variable is an ordinary assignment.
        if !appends || (self.is_unrolling() && self.is_unset(name)) {
            return (!self.opaque_variables.contains(name)).then_some(value);
        }
        let mut whole = self.variable(name).filter(|_| self.is_unrolling())?.text.clone();
        whole.push(value.slice());
        Some(whole)
    }

    /// Applies `NAME=text`.
    pub(super) fn set_text(&mut self, name: &str, text: &Text) {
        self.assign(name, NewValue { text, is_random: false, exported: false });
    }

    /// Applies `export NAME=text`.
    pub(super) fn export_text(&mut self, name: &str, text: &Text) {
        self.assign(name, NewValue { text, is_random: false, exported: true });
    }

    pub(super) fn assign(&mut self, name: &str, value: NewValue<'_>) {
        self.set(name, Some(value));
    }

    /// Records an assignment for the open scopes, the first pass and the current function, and applies a new `IFS`.
    ///
    /// The variable becomes unknown if `value` is `None` or too long, or if a declaration such as `declare -i` may change it.
    fn set(&mut self, name: &str, value: Option<NewValue<'_>>) {
        if self.is_unreachable() {
            // If the enclosing loop is cut short, a later round may have set the variable.
            if self.is_repeated() {
                self.assigned.push(name.to_owned());
            }
            return;
        }
        if self.knows_all_names {
            self.names_ever_set.insert(name.to_owned());
        }
        if self.is_first_pass {
            *self.assignment_counts.entry(name.to_owned()).or_default() += 1;
            if self.loop_depth > 0 {
                self.set_in_loops.insert(name.to_owned());
            }
        }
        if self.function_depth > 0 {
            self.calls.record_assignment(name);
        }
        if name == "IFS" {
            self.add_separators(value.map(|value| value.text));
        }

        self.assigned.push(name.to_owned());
        let old = self.variables.remove(name);
        if let Some(NewValue { text, is_random, exported }) = value
            && !self.opaque_variables.contains(name)
            && text.as_str().len() <= MAX_VALUE_LENGTH
        {
            let exported = exported || self.exports_all || old.is_some_and(|old| old.exported);
            let variable = ShellVariable {
                text: text.clone(),
                is_random,
                exported,
                loop_depth: self.loop_depth,
                function_depth: self.function_depth,
                call_count: self.calls.call_count,
            };
            self.variables.insert(name.to_owned(), variable);
        }
    }

    /// Records that a variable is set to an unknown value.
    pub(super) fn set_unknown(&mut self, name: &str) {
        self.set(name, None);
    }

    /// Makes a variable or an array unknown.
    pub(super) fn forget(&mut self, name: &str) {
        self.set_unknown(name);
        self.arrays.remove(name);
    }

    /// Adds the characters of a new `IFS` to the possible separators, or the usual ones if its value is unknown.
    fn add_separators(&mut self, ifs: Option<&Text>) {
        self.separators.extend(ifs.map_or(",:;", Text::as_str).chars().filter(char::is_ascii).chain([' ']));
        self.separators.order();
        self.separators.dedup();
    }
}
