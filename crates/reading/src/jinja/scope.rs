//! The interface through which the evaluator looks up variables.

use super::stand_in::StandIn;
use super::value::JinjaValue;

/// Provides the variables of an Ansible task as they are written, with their templates not yet rendered.
pub trait JinjaScope {
    /// Returns the task's variable `name`, or the one in the `hostvars` of `host` if a host is given.
    fn variable(&self, host: Option<usize>, name: &str) -> JinjaValue;

    /// Returns a stand-in for a new random value, or `None` if this scope does not use stand-ins.
    fn draw(&self) -> Option<StandIn> {
        None
    }

    /// Returns a stand-in for a variable that no readable file sets, or `None` if this scope has none for the variable.
    fn given(&self, _host: Option<usize>, _name: &str) -> Option<StandIn> {
        None
    }
}
