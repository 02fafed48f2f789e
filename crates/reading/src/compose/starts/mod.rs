//! The ways in which compose files are started. They come from the user, else from the commands in the repository, else from a rule.
//! A file may be in several.

mod families;
mod guess;
mod merge;
mod outline;
mod proof;
mod resolve;
mod search;
mod swarm;

use super::commands::ComposeCommand;
use super::project::ComposeService;
use super::start::{ComposeStart, ComposeStarts, CreatedContainers, StartEvidence};

/// What the caller knows about Kafka and about scripts.
pub struct StartKnowledge {
    /// The commands that were parsed. All others are searched as text.
    pub commands: Vec<ComposeCommand>,
    /// Does a service, or the part of it in one file, look like a broker or a controller?
    pub is_node: fn(&ComposeService) -> bool,
    /// What a variable of a service is for.
    pub purpose: fn(&str) -> VariablePurpose,
}

impl Default for StartKnowledge {
    fn default() -> StartKnowledge {
        StartKnowledge { commands: Vec::new(), is_node: |_| false, purpose: |_| VariablePurpose::Other }
    }
}

/// What a variable is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VariablePurpose {
    /// It makes a service a node, so overlays rarely repeat it.
    Role,
    /// It lists the controllers.
    Voters,
    /// Another one that each node needs.
    Required,
    /// It limits the size of messages, in a node or in a client.
    SizeLimit,
    /// Another one on which the nodes must agree.
    Compared,
    /// Anything else.
    Other,
}
