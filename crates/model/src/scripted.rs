//! What scripts probably do on the machine of a node.

use std::sync::Arc;

use crate::firewall::rules::Firewall;
use knowledge::script::Format;
use reading::source::Span;

/// What scripts probably do for a node. The files rarely say where a script runs, so no error may rest on it.
#[derive(Debug, Default)]
pub struct Scripted {
    /// If no format command names the node: the only one that may be for it.
    pub format: Option<Format>,
    /// Its cluster id, if a script draws another one for the next node.
    pub drawn_id: Option<DrawnId>,
    /// The firewalls of its machine. Machines that run the same commands share them.
    pub firewalls: Option<Arc<[Firewall]>>,
}

/// A cluster id that is new for each node.
#[derive(Debug, Clone)]
pub struct DrawnId {
    /// Where it is drawn.
    pub place: Span,
    /// A word in the script's path which suggests that not every host runs it.
    pub narrowed_by: Option<String>,
    /// The command has `--standalone`, which is meant for one node.
    pub is_standalone: bool,
}
