//! What only programs for earlier releases need.

use std::borrow::Borrow;

use crate::base::diagnostic::{Code, Diagnostic, Effect, RefusedBy, Severity};
use crate::base::settings::{Ignore, Pattern};
use knowledge::kafka::version::VersionSet;
use model::Node;

/// A finding that stops the releases in `refusing`: an error if the node can only run these, a warning if it
/// may run others too, and `None` if it cannot run any of them.
pub fn refusal(node: &Node, refusing: VersionSet, by: RefusedBy, finding: Diagnostic) -> Option<Diagnostic> {
    let refused_in = node.versions.and(refusing);
    if refused_in.is_empty() {
        return None;
    }
    let severity = if node.versions.within(refused_in) { Severity::Error } else { Severity::Warning };
    let (effect, refused_by) = (Effect::RefusesStart, Some(by));
    Some(Diagnostic { refused_in, severity, effect, refused_by, ..finding }.node(&node.name))
}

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

impl Ignore {
    /// True if `finding`, a `&Diagnostic` or a [`Code`], is ignored for the file or node called `name`.
    pub fn covers(&self, finding: impl FindingOrCode, name: &str) -> bool {
        self.rules.iter().any(|r| finding.matches(r)) && self.glob.matches(name)
    }
}
