//! Works out how the compose files of a repository are started, and reads one project for each way to start them.
//!
//! A *start* is one set of files, env files and variables. Starts come from the user, else from the commands in the repository,
//! else from guesses based on the names and contents of the files. A file may be part of several starts.
//!
//! A *stack* is a project of files that complete each other, whether or not they are ever used together. A *family* is a set of
//! stacks that commands or overlays connect. `expand` is the entry point, and turns each family into projects.

mod alternatives;
mod conventions;
mod expand;
mod families;
mod guess;
mod loose_overlays;
mod merge;
mod outline;
mod proof;
mod prune;
mod resolve;
mod search;
mod single_file;
mod swarm;

use super::commands::ComposeCommand;
use super::project::ComposeService;
use super::start::{ComposeStart, ComposeStarts, CreatedContainers, StartEvidence};

/// The knowledge about Kafka and about scripts that the caller supplies, because this crate has neither.
pub struct StartKnowledge {
    /// The commands that the caller has parsed from scripts. Further ones are found by a text search.
    pub commands: Vec<ComposeCommand>,
    /// Returns `true` if a service, or the part of it in one file, looks like a broker or a controller.
    pub is_node: fn(&ComposeService) -> bool,
    /// Classifies an environment variable of a service by its name.
    pub variable_purpose: fn(&str) -> VariablePurpose,
}

impl StartKnowledge {
    /// Returns `true` if the service has a variable with the purpose [`VariablePurpose::Role`].
    fn has_role_variable(&self, service: &ComposeService) -> bool {
        service
            .environment
            .iter()
            .any(|variable| (self.variable_purpose)(variable.name.as_str()) == VariablePurpose::Role)
    }
}

impl Default for StartKnowledge {
    fn default() -> StartKnowledge {
        StartKnowledge {
            commands: Vec::new(),
            is_node: |_| false,
            variable_purpose: |_| VariablePurpose::Other,
        }
    }
}

/// What an environment variable of a service means to Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VariablePurpose {
    /// Makes a service a node, such as `KAFKA_PROCESS_ROLES`. Overlays rarely repeat such a variable.
    Role,
    /// Lists the controllers, such as `KAFKA_CONTROLLER_QUORUM_VOTERS`.
    Voters,
    /// Gives another setting that every node needs, such as its id or its listeners.
    Required,
    /// Limits the size of messages, in a node or in a client.
    SizeLimit,
    /// Gives another setting on which the nodes must agree, such as the cluster id.
    Compared,
    /// Has none of the other purposes.
    Other,
}
