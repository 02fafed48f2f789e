//! Tracks which variables a call of a function may have changed, for calls that the parser does not follow.

use kraftlint_reading::hash::HashSet;

#[derive(Default)]
pub(super) struct FunctionEffects {
    /// The function that was defined last.
    current: String,
    /// The functions that set variables other than their own.
    setters: HashSet<String>,
    /// The variables that functions set without declaring them local.
    shared: HashSet<String>,
    /// The variables that the current function has declared local.
    locals: HashSet<String>,
    /// How many calls of `setters` there have been so far.
    pub(super) count: u32,
}

impl FunctionEffects {
    /// Begins the definition of a function.
    pub(super) fn define(&mut self, function: &str) {
        (self.current, self.locals) = (function.to_owned(), HashSet::default());
    }

    /// Takes over what a first pass has found.
    pub(super) fn add(&mut self, found: FunctionEffects) {
        self.setters.extend(found.setters);
        self.shared.extend(found.shared);
    }

    /// Returns `true` if any function sets this variable for its caller.
    // RENAME is_set_by_function
    pub(super) fn shares(&self, name: &str) -> bool {
        self.shared.contains(name)
    }

    /// Records `local NAME` in the current function.
    pub(super) fn declare(&mut self, name: &str) {
        self.locals.insert(name.to_owned());
    }

    /// Records that the current function sets a variable.
    pub(super) fn set(&mut self, name: &str) {
        if !self.locals.contains(name) {
            self.shared.insert(name.to_owned());
            self.setters.insert(self.current.clone());
        }
    }

    /// Records a command, which may call a function. A function that calls one of the `setters` becomes one itself.
    pub(super) fn run(&mut self, program: &str, is_in_function: bool) {
        if self.setters.contains(program) {
            self.count += 1;
            self.setters.extend(is_in_function.then(|| self.current.clone()));
        }
    }

    /// Returns `true` if a call may have changed the variable since [`Self::count`] was `count`.
    pub(super) fn may_have_set(&self, name: &str, count: u32) -> bool {
        self.count > count && self.shared.contains(name)
    }
}
