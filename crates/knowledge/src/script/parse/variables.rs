//! Sets and looks up variables. A variable only has a value where that value is certain.

use super::state::{ShellState, ShellVariable};
use crate::script::environment::may_be_given;
use crate::script::wrapper::is_name;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::text::Text;

/// The longest value of a variable that is expanded, in bytes.
const MAX_VALUE: usize = 4096;

impl ShellState<'_> {
    /// Returns the variable if its value at this point is certain.
    pub(super) fn variable(&self, name: &str) -> Option<&ShellVariable> {
        let variable = self.variables.get(name)?;
        // In `A=1; while …; do echo $A; A=2; done`, an earlier round may have changed the value.
        if self.loops > variable.loops
            && (self.looped.contains(name) || self.repeats() && self.calls.shares(name))
        {
            return None;
        }
        // In `A=1; f() { echo $A; }; A=2`, the value depends on when `f` is called.
        let depends_on_calls =
            self.functions > variable.functions || self.calls.may_have_set(name, variable.calls);
        if depends_on_calls && self.counts.get(name).is_some_and(|count| *count > 1) {
            return None;
        }
        Some(variable)
    }

    /// Returns `true` if the script sets this variable anywhere.
    pub(super) fn assigns(&self, name: &str) -> bool {
        self.counts.contains_key(name)
    }

    /// Returns the positional parameters from `$1` on, if they are certain.
    pub(super) fn arguments(&self) -> Option<&[Text]> {
        let may_be_others = self.functions > 0 || self.loops > 0 && self.looped.contains("@");
        self.arguments.as_deref().filter(|_| !may_be_others)
    }

    /// Returns `true` if the variable is certainly not set at this point.
    pub(super) fn is_unset(&self, name: &str) -> bool {
        let may_be_set_later = self.loops + self.functions > 0 && self.counts.contains_key(name);
        self.has_no_others
            && is_name(name)
            && !self.touched.contains(name)
            && !may_be_set_later
            && !self.calls.may_have_set(name, 0)
            && !may_be_given(name)
    }

    /// Returns the value that `NAME=value` or `NAME+=value` gives the variable, if it is known.
    pub(super) fn assigned_value(&self, name: &str, value: Text, appends: bool) -> Option<Text> {
        if !appends || self.repeats() && self.is_unset(name) {
            return (!self.opaque.contains(name)).then_some(value);
        }
        let mut whole = self.variable(name).filter(|_| self.repeats())?.text.clone();
        whole.push(value.slice());
        Some(whole)
    }

    /// Sets a variable to a text, with whether it contains a random cluster id. With `None`, the value becomes unknown.
    pub(super) fn set(&mut self, name: &str, value: Option<(&Text, bool)>, exported: bool) {
        if self.is_dead() {
            // If the enclosing loop is cut short, a later round may have set the variable.
            return self.assigned.extend(self.is_repeated().then(|| name.to_owned()));
        }
        if self.has_no_others {
            self.touched.insert(name.to_owned());
        }
        if self.is_first_pass {
            *self.counts.entry(name.to_owned()).or_default() += 1;
            if self.loops > 0 {
                self.looped.insert(name.to_owned());
            }
        }
        if self.functions > 0 {
            self.calls.set(name);
        }
        if name == "IFS" {
            self.add_separators(value.map(|(text, _)| text));
        }

        self.assigned.push(name.to_owned());
        let old = self.variables.remove(name);
        if let Some((text, is_random)) = value
            && !self.opaque.contains(name)
            && text.as_str().len() <= MAX_VALUE
        {
            let exported = exported || self.exports_all || old.is_some_and(|old| old.exported);
            let variable = ShellVariable {
                text: text.clone(),
                is_random,
                exported,
                loops: self.loops,
                functions: self.functions,
                calls: self.calls.count,
            };
            self.variables.insert(name.to_owned(), variable);
        }
    }

    /// Records that a variable is set to an unknown value.
    pub(super) fn set_unknown(&mut self, name: &str) {
        self.set(name, None, false);
    }

    /// Makes a variable or an array unknown.
    pub(super) fn forget(&mut self, name: &str) {
        self.set_unknown(name);
        self.lists.remove(name);
    }

    /// Adds the characters of a new `IFS` to the possible separators, or the usual ones if its value is unknown.
    fn add_separators(&mut self, ifs: Option<&Text>) {
        self.separators.extend(ifs.map_or(",:;", Text::as_str).chars().filter(char::is_ascii).chain([' ']));
        self.separators.order();
        self.separators.dedup();
    }
}
