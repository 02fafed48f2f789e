//! What scripts probably do on the machine of a node, such as formatting its storage or setting up a firewall.

use std::sync::Arc;

use crate::network::firewall::rules::Firewall;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_reading::source::Span;

/// What scripts probably do for a node. The files rarely say where a script runs, so these facts must not cause an error.
#[derive(Debug, Default)]
pub struct MachineSetup {
    /// The only format command that may be meant for the node, if none names the node.
    pub format: Option<FormatCall>,
    /// The node's cluster id, if a script generates a different one for each node.
    pub random_id: Option<RandomClusterId>,
    /// The directory ids of the initial controllers, if a script generates different ones for each node. This is not a guess if the format
    /// command names the node.
    pub random_directories: Option<RandomDirectoryIds>,
    /// The firewalls of the node's machine. Machines that run the same commands share them.
    pub firewalls: Option<Arc<[Firewall]>>,
}

/// A list of initial controllers that has a new id for each directory.
#[derive(Debug)]
pub struct RandomDirectoryIds {
    /// Where the first id is generated.
    pub place: Span,
    /// The whole list.
    pub list: Span,
    /// The format command.
    pub command: Span,
    /// Whether the format command runs on the node itself: at its start, or in the script for each host.
    pub runs_on_node: bool,
}

/// A cluster id that is new for each node.
#[derive(Debug, Clone)]
pub struct RandomClusterId {
    /// Where the id is generated.
    pub place: Span,
    /// A word in the script's path which suggests that not every host runs it.
    pub limiting_path_word: Option<String>,
    /// Whether the format command has `--standalone`, which is meant for one node.
    pub is_standalone: bool,
}
