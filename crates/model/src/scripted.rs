//! What scripts probably do on the machine of a node.

use crate::firewall::rules::Firewall;
use knowledge::script::Format;
use reading::source::Span;

/// What scripts probably do for a node. The files rarely say where a script runs, so no error may rest on it.
#[derive(Debug, Default)]
pub struct Scripted {
    /// If no format command names the node: the only one that may be for it.
    pub format: Option<Format>,
    /// Where a script draws its cluster id, if it draws another one for the next node.
    pub drawn_id: Option<Span>,
    /// The firewalls of its machine.
    pub firewalls: Vec<Firewall>,
}
