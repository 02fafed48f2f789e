//! The scripts, units, targets and jobs that deploy a node, and the commands in them that delete its data.

use kraftlint_reading::source::Span;

/// A routine that leaves a node running or deletes its messages, with the routines that it calls.
#[derive(Debug)]
pub struct DeployRoutine {
    /// The file of the routine, and its name in that file.
    pub routine: String,
    /// Whether the routine must keep the data, unlike a load test or a new script that nothing calls.
    pub is_deployment: bool,
    /// The commands that start the node, in their order.
    pub starts: Vec<NodeStartCommand>,
    /// The commands that delete data of the node, in their order.
    pub removals: Vec<DataRemoval>,
}

/// A command that starts a node.
#[derive(Debug)]
pub struct NodeStartCommand {
    /// The command, or the word `up`.
    pub place: Span,
    /// The Compose project that the command starts; `None` if the command does not show that.
    pub project: Option<ProjectArgument>,
}

/// The name that a command gives to a Compose project.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProjectArgument {
    /// The command leaves the name to the files of the project.
    Default,
    /// `-p` or `COMPOSE_PROJECT_NAME`.
    Named {
        /// An unknown variable is replaced by its default, or else written as `${NAME}`.
        name: String,
        /// The unknown variables in the name. Those with a default end in `:-`.
        variables: Vec<String>,
    },
}

/// A command that deletes data of a node.
#[derive(Debug)]
pub struct DataRemoval {
    /// The word to point at.
    pub place: Span,
    /// The routine in which the command is written. This may be one that the deploy only calls.
    pub routine: String,
    /// Where the deploy calls a routine with a name such as `reset`, if that leads to the command.
    pub reset_call: Option<Span>,
    /// Whether the removal is uncertain: the command may be meant for other containers, and only the routine's commands suggest that it
    /// is a deploy.
    pub is_guess: bool,
    /// Whether the routine creates the topic before it deletes it. That only loses data if the topic already exists.
    pub follows_creation: bool,
    pub data: RemovedData,
    /// The position in [`DeployRoutine::starts`] of the start that shares a branch with the command. `None` if it is in no branch.
    pub branch: Option<usize>,
}

/// What a command deletes. A name may have holes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RemovedData {
    /// `docker compose down -v`.
    ProjectVolumes,
    /// `docker volume rm`, with the name of the volume.
    Volume(String),
    /// A prune of unused volumes, while no container has the node's volume.
    UnusedVolume {
        /// The name of the volume.
        name: String,
        /// Docker 23, Podman 6 and later releases keep a named volume, as with `system prune --volumes`.
        is_kept_by_new_engines: bool,
    },
    /// `rm -r`, with the data directory as Kafka sees it.
    Directory(String),
    /// `kubectl delete`, for the node's claims or their namespace.
    Claims,
    /// `kafka-topics --delete`, with the name of the topic.
    Topic(String),
    /// `kafka-delete-records`.
    Records,
    /// `kafka-configs --alter`, which only deletes messages if the topic kept more before.
    Retention(RetentionSetting),
}

/// A retention limit or a cleanup policy that a command sets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RetentionSetting {
    /// The name of the topic, or `None` for the default of the brokers.
    pub topic: Option<String>,
    /// The key as a topic has it, such as `retention.ms`.
    pub key: String,
    /// `None` if the command deletes the setting.
    pub value: Option<String>,
}
