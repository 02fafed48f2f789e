//! The variables that a project's files may use: those of `--env`, then those of its `.env`, then, inside an
//! include, those of the `.env` next to the included file.
//!
//! The process environment is never read, because it says nothing about the machine that runs the cluster.
//! `project_env_files` reads the files. For a container's environment, see `environment`.

use std::rc::Rc;

use super::named::NamedItems;
use crate::hash::HashSet;
use crate::interpolate::VariableValue;
use crate::text::Text;

/// The known variables in one scope. Outer scopes override inner ones (compose-go `loader/include.go`:
/// `environment.Clone().Merge(envFromFile)`).
#[derive(Debug, Default)]
pub(super) struct ComposeVariables {
    outer: Option<Rc<ComposeVariables>>,
    own: NamedItems<Text>,
    /// An env file could not be read, so variables that are not listed may be set as well.
    incomplete: bool,
    /// The variables that are set, but whose value is unknown unless an env file has it.
    pub(super) unknown: HashSet<String>,
    /// There is a `.env`, or `--env-file` names one.
    pub(super) has_file: bool,
}

impl ComposeVariables {
    /// An empty scope inside `outer`.
    pub(super) fn inside(outer: Rc<ComposeVariables>) -> ComposeVariables {
        let has_file = outer.has_file;
        ComposeVariables { outer: Some(outer), has_file, ..ComposeVariables::default() }
    }

    /// Sets a variable; the last value counts.
    pub(super) fn set(&mut self, name: &str, value: Text) {
        self.own.remove(name);
        self.own.entry(name, || value);
    }

    /// Removes its own variables, except for some.
    pub(super) fn keep(&mut self, wanted: impl Fn(&str) -> bool) {
        self.own.retain(wanted);
    }

    /// Records that there may be more variables.
    pub(super) fn set_incomplete(&mut self) {
        self.incomplete = true;
    }

    /// The next outer scope.
    pub(super) fn outer(&self) -> Rc<ComposeVariables> {
        self.outer.as_ref().map_or_else(Rc::default, Rc::clone)
    }

    /// True if `inner` is `outer` or is inside it.
    pub(super) fn is_inside(inner: &Rc<ComposeVariables>, outer: &Rc<ComposeVariables>) -> bool {
        let mut at = Some(inner);
        while let Some(variables) = at {
            if Rc::ptr_eq(variables, outer) {
                return true;
            }
            at = variables.outer.as_ref();
        }
        false
    }

    /// The innermost scope that contains both.
    pub(super) fn common(one: &Rc<ComposeVariables>, other: &Rc<ComposeVariables>) -> Rc<ComposeVariables> {
        let mut at = Some(one);
        while let Some(variables) = at {
            if ComposeVariables::is_inside(other, variables) {
                return Rc::clone(variables);
            }
            at = variables.outer.as_ref();
        }
        Rc::clone(one)
    }

    /// What is known about `name`.
    pub(super) fn lookup(&self, name: &str) -> VariableValue<'_> {
        let outer = self.outer.as_deref().map_or(VariableValue::Unset, |o| o.lookup(name));
        match (outer, self.own.get(name)) {
            (VariableValue::Unset, Some(text)) => VariableValue::Set(text),
            (VariableValue::Unset, None) if self.incomplete || self.unknown.contains(name) => {
                VariableValue::Unknown
            }
            (outer, _) => outer,
        }
    }

    /// The value of `name`, if it is completely known.
    pub(super) fn known(&self, name: &str) -> Option<&str> {
        match self.lookup(name) {
            VariableValue::Set(text) => text.known(),
            _ => None,
        }
    }
}
