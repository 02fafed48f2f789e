//! What only programs for earlier releases need.

use std::borrow::Borrow;

use crate::diagnostic::{Code, Diagnostic};
use crate::settings::Pattern;

/// A `&Diagnostic`, or only the [`Code`] of its rule.
pub trait FindingOrCode {
    /// True if `pattern` names its rule.
    fn matches(&self, pattern: &Pattern) -> bool;
}

impl<D: Borrow<Diagnostic>> FindingOrCode for &D {
    fn matches(&self, pattern: &Pattern) -> bool {
        pattern.covers(D::borrow(self))
    }
}

impl FindingOrCode for &mut Diagnostic {
    fn matches(&self, pattern: &Pattern) -> bool {
        pattern.covers(self)
    }
}

impl FindingOrCode for Code {
    fn matches(&self, pattern: &Pattern) -> bool {
        pattern.codes.contains(self)
    }
}
