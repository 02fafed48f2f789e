//! The settings of the clients inside a program.

use crate::kafka::catalog::Scope;
use crate::neighbour::clients;

/// A client inside a program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// It writes.
    Producer,
    /// It reads.
    Consumer,
    /// It administers.
    Admin,
}

/// The clients that the variable `name` is for, and the key that it sets.
pub fn key(name: &str) -> Option<(&'static [Part], String)> {
    let setting = clients::of_variable(name, "")?;
    let parts: &[Part] = match setting.kinds {
        [Scope::Producer] => &[Part::Producer],
        [Scope::Consumer] => &[Part::Consumer],
        [Scope::Admin] => &[Part::Admin],
        _ => &[Part::Producer, Part::Consumer, Part::Admin],
    };
    Some((parts, setting.key))
}
