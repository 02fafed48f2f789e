//! Tracks which variables a call of a function may have changed, for calls that the parser does not follow.

use kraftlint_reading::hash::HashSet;

/// The functions of a script that set variables for their callers, and how often they were called.
#[derive(Default)]
pub(super) struct FunctionEffects {
    /// The function that was defined last.
    current_function: String,
    /// The functions that set variables other than their own.
    setters: HashSet<String>,
    /// The variables that functions set without declaring them local.
    shared_variables: HashSet<String>,
    /// The variables that the current function has declared local.
    locals: HashSet<String>,
    /// How many calls of `setters` there have been so far.
    pub(super) call_count: u32,
}

impl FunctionEffects {
    /// Begins the definition of a function.
    pub(super) fn begin_definition(&mut self, function: &str) {
        self.current_function = function.to_owned();
        self.locals = HashSet::default();
    }

    /// Takes over what a first pass has found.
    pub(super) fn merge(&mut self, first_pass: FunctionEffects) {
        self.setters.extend(first_pass.setters);
        self.shared_variables.extend(first_pass.shared_variables);
    }

    /// Returns `true` if any function sets this variable for its caller.
    pub(super) fn is_set_by_function(&self, name: &str) -> bool {
        self.shared_variables.contains(name)
    }

    /// Records `local NAME` in the current function.
    pub(super) fn record_local(&mut self, name: &str) {
        self.locals.insert(name.to_owned());
    }

    /// Records that the current function sets a variable.
    pub(super) fn record_assignment(&mut self, name: &str) {
        if !self.locals.contains(name) {
            self.shared_variables.insert(name.to_owned());
            self.setters.insert(self.current_function.clone());
        }
    }

    /// Records a command, which may call a function. A function that calls one of the `setters` becomes one itself.
    pub(super) fn record_command(&mut self, program: &str, is_in_function: bool) {
        if self.setters.contains(program) {
            self.call_count += 1;
            if is_in_function {
                self.setters.insert(self.current_function.clone());
            }
        }
    }

    /// Returns `true` if a call may have changed the variable since [`Self::call_count`] was `count`.
    pub(super) fn may_have_set(&self, name: &str, count: u32) -> bool {
        self.call_count > count && self.shared_variables.contains(name)
    }
}
