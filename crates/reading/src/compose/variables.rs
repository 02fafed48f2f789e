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
    local: NamedItems<Text>,
    /// Whether an env file could not be read, so that any other variable may be set as well.
    is_incomplete: bool,
    /// The names of variables that are set, but whose value is unknown unless an env file provides it.
    pub(super) names_with_unknown_value: HashSet<String>,
    /// Whether there is a `.env`, or a file named by `--env-file`.
    pub(super) has_env_file: bool,
}

impl ComposeVariables {
    /// Creates an empty scope inside `outer`.
    pub(super) fn inside(outer: Rc<ComposeVariables>) -> ComposeVariables {
        let has_env_file = outer.has_env_file;
        ComposeVariables { outer: Some(outer), has_env_file, ..ComposeVariables::default() }
    }

    /// Sets a variable, replacing any earlier value in this scope.
    pub(super) fn set(&mut self, name: &str, value: Text) {
        self.local.remove(name);
        self.local.get_or_insert_with(name, || value);
    }

    /// Keeps only the variables of this scope whose name `should_keep` accepts. Outer scopes are not affected.
    pub(super) fn retain(&mut self, should_keep: impl Fn(&str) -> bool) {
        self.local.retain(should_keep);
    }

    /// Records that there may be more variables.
    pub(super) fn set_incomplete(&mut self) {
        self.is_incomplete = true;
    }

    /// Returns the enclosing scope, or an empty one if this is the outermost.
    pub(super) fn outer(&self) -> Rc<ComposeVariables> {
        self.outer.as_ref().map_or_else(Rc::default, Rc::clone)
    }

    /// Returns `true` if `inner` is `outer` or is inside it.
    pub(super) fn is_inside(inner: &Rc<ComposeVariables>, outer: &Rc<ComposeVariables>) -> bool {
        ComposeVariables::scopes_outwards(inner).any(|scope| Rc::ptr_eq(scope, outer))
    }

    /// Returns the innermost scope that contains both scopes, or `first` if they are unrelated.
    pub(super) fn common_scope(
        first: &Rc<ComposeVariables>,
        second: &Rc<ComposeVariables>,
    ) -> Rc<ComposeVariables> {
        let shared =
            ComposeVariables::scopes_outwards(first).find(|scope| ComposeVariables::is_inside(second, scope));
        Rc::clone(shared.unwrap_or(first))
    }

    /// Returns `innermost` and all scopes around it, from the inside out.
    fn scopes_outwards(innermost: &Rc<ComposeVariables>) -> impl Iterator<Item = &Rc<ComposeVariables>> {
        std::iter::successors(Some(innermost), |scope| scope.outer.as_ref())
    }

    /// Looks up a variable in the outer scopes first, and then in this one.
    pub(super) fn lookup(&self, name: &str) -> VariableValue<'_> {
        let outer = self.outer.as_deref().map_or(VariableValue::Unset, |outer| outer.lookup(name));
        match (outer, self.local.get(name)) {
            (VariableValue::Unset, Some(text)) => VariableValue::Set(text),
            (VariableValue::Unset, None)
                if self.is_incomplete || self.names_with_unknown_value.contains(name) =>
            {
                VariableValue::Unknown
            }
            (outer, _) => outer,
        }
    }

    /// Returns the value of a variable, if it is set and has no unknown parts.
    pub(super) fn known_value(&self, name: &str) -> Option<&str> {
        match self.lookup(name) {
            VariableValue::Set(text) => text.known_str(),
            _ => None,
        }
    }
}
