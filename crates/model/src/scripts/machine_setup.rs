//! What scripts probably do on the machine of a node, such as formatting its storage or setting up a firewall.

use std::sync::Arc;

use crate::network::firewall::rules::Firewall;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_reading::source::Span;

/// What scripts probably do for a node. The files rarely say where a script runs, so no error may rest on it.
#[derive(Debug, Default)]
pub struct MachineSetup {
    /// If no format command names the node: the only one that may be for it.
    pub format: Option<FormatCall>,
    /// Its cluster id, if a script draws another one for the next node.
    pub drawn_id: Option<DrawnId>,
    /// The same for the directory ids of its initial controllers. They are no guess if the format command names the node.
    pub drawn_directories: Option<DrawnDirectories>,
    /// The firewalls of its machine. Machines that run the same commands share them.
    pub firewalls: Option<Arc<[Firewall]>>,
}

/// A list of initial controllers that has a new id for each directory.
#[derive(Debug)]
pub struct DrawnDirectories {
    /// Where the first id is drawn.
    pub place: Span,
    /// The whole list.
    pub list: Span,
    /// The format command.
    pub command: Span,
    /// That command runs on the node itself: at its start, or in the script for each host.
    pub runs_on_node: bool,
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
