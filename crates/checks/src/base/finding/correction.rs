//! What it would do to correct a line that does not work as it is written.

use kraftlint_model::network::client_connections::audience::ListenerAudience;

/// A rule only states this. `run/passes/harmless.rs` decides whether anything is lost.
#[derive(Debug, Clone)]
pub(crate) enum Correction {
    /// It would set these keys.
    Sets(Vec<IntendedValue>),
    /// Nothing here would notice it, for this reason: `no listener uses TLS`.
    Idle(&'static str),
    /// It would change what these listeners advertise. Today's address only works for that audience.
    Advertises { listeners: Vec<String>, works_for: ListenerAudience },
}

/// A value that a line was meant to set.
#[derive(Debug, Clone)]
pub(crate) struct IntendedValue {
    pub(crate) key: String,
    wanted: Option<String>,
    in_effect: Option<String>,
}

impl IntendedValue {
    /// Each value is `None` if it is unknown.
    pub(crate) fn new(key: &str, wanted: Option<&str>, in_effect: Option<&str>) -> IntendedValue {
        let trimmed = |value: &str| value.trim().to_owned();
        IntendedValue { key: key.to_owned(), wanted: wanted.map(trimmed), in_effect: in_effect.map(trimmed) }
    }

    /// Does the key certainly have that value anyway?
    pub(crate) fn is_in_effect(&self) -> bool {
        self.wanted.is_some() && self.wanted == self.in_effect
    }
}
