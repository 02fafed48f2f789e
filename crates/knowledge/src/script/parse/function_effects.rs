//! Which variables a call of a function may have changed, if the parser has not gone into it.

use kraftlint_reading::hash::HashSet;

#[derive(Default)]
pub(super) struct FunctionEffects {
    /// The function that was defined last.
    current: String,
    /// The functions that set variables other than their own.
    setters: HashSet<String>,
    /// Those variables.
    shared: HashSet<String>,
    /// Those that the current function has declared.
    locals: HashSet<String>,
    /// How often such a function was called so far.
    pub(super) count: u32,
}

impl FunctionEffects {
    pub(super) fn define(&mut self, function: &str) {
        (self.current, self.locals) = (function.to_owned(), HashSet::default());
    }

    /// Takes over what a first pass has found.
    pub(super) fn add(&mut self, found: FunctionEffects) {
        self.setters.extend(found.setters);
        self.shared.extend(found.shared);
    }

    /// Does any function set this variable for its caller?
    pub(super) fn shares(&self, name: &str) -> bool {
        self.shared.contains(name)
    }

    /// `local NAME`
    pub(super) fn declare(&mut self, name: &str) {
        self.locals.insert(name.to_owned());
    }

    /// The current function sets a variable.
    pub(super) fn set(&mut self, name: &str) {
        if !self.locals.contains(name) {
            self.shared.insert(name.to_owned());
            self.setters.insert(self.current.clone());
        }
    }

    /// A command runs, which may be a function.
    pub(super) fn run(&mut self, program: &str, is_in_function: bool) {
        if self.setters.contains(program) {
            self.count += 1;
            self.setters.extend(is_in_function.then(|| self.current.clone()));
        }
    }

    /// May a variable have changed since there were `count` calls?
    pub(super) fn may_have_set(&self, name: &str, count: u32) -> bool {
        self.count > count && self.shared.contains(name)
    }
}
