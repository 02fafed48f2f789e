//! The assertions of a test. They collect every failure, so a test does not stop at the first.

pub(crate) type Test = fn(&mut Complaints);

/// The complaints of a test, one per line, and the number of things that it has checked.
#[derive(Default)]
pub(crate) struct Complaints(pub(crate) Vec<String>, usize);

impl Complaints {
    pub(crate) fn add(&mut self, complaint: impl Into<String>) {
        self.check(false, || complaint.into());
    }

    /// Adds a complaint unless `ok`.
    pub(crate) fn check(&mut self, ok: bool, complaint: impl FnOnce() -> String) {
        self.1 += 1;
        if !ok {
            self.0.push(complaint());
        }
    }

    /// Adds a complaint for each of the `parts` that is not in `text`.
    pub(crate) fn has(&mut self, text: &str, parts: &[&str]) {
        for part in parts {
            self.check(text.contains(part), || format!("{part:?} is not in\n{text}"));
        }
    }

    /// Adds a complaint for each of the `parts` that is in `text`.
    pub(crate) fn lacks(&mut self, text: &str, parts: &[&str]) {
        for part in parts {
            self.check(!text.contains(part), || format!("{part:?} is in\n{text}"));
        }
    }

    /// Adds a complaint unless the two are equal.
    pub(crate) fn equal<T: PartialEq + std::fmt::Debug>(&mut self, what: &str, expected: &T, got: &T) {
        self.check(expected == got, || format!("{what}: expected {expected:?}, got {got:?}"));
    }

    pub(crate) fn has_checked(&self) -> bool {
        self.1 > 0
    }
}
