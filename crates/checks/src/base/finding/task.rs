//! Advice to do something with a cluster that runs, and not with its files.

use kraftlint_model::Operator;

/// A task for Kafka's tools, and where to find them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ToolRun {
    pub(crate) tools: KafkaTools,
    /// The start of the sentence, such as `For each topic,`. It may be empty.
    pub(crate) lead: &'static str,
    pub(crate) task: AdminTask,
}

/// What to do with Kafka's tools. An operator does some of it through its resources instead.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum AdminTask {
    /// Any tool that asks a broker. `tool` is `features` for `kafka-features.sh`.
    Command {
        tool: &'static str,
        arguments: String,
    },
    SetTopic {
        key: &'static str,
        value: String,
    },
    SetPartitions(i64),
    /// Give existing topics this many replicas.
    SetReplicas(i64),
    /// Move replicas. `plan` says where to: `without broker 4`.
    Reassign {
        plan: String,
    },
    GrantRights {
        user: String,
    },
    /// Make the quorum forget a broker that has stopped.
    Unregister {
        id: String,
    },
    /// Make a controller that runs a voter.
    AddController,
    /// Format the directories of a node that does not run.
    Format {
        option: &'static str,
        cluster_id: Option<String>,
    },
}

impl AdminTask {
    pub(crate) fn command(tool: &'static str, arguments: impl Into<String>) -> AdminTask {
        AdminTask::Command { tool, arguments: arguments.into() }
    }
}

/// Kafka's tools as one node has them.
///
/// This does not refer to the node, because the cluster that runs may be that of an earlier revision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KafkaTools {
    pub(crate) shell: CommandLocation,
    /// With a slash at the end; empty if the tools are in `PATH`, or their folder is unknown.
    pub(crate) folder: String,
    /// `.sh`, except in Confluent's packages.
    pub(crate) suffix: &'static str,
    /// The variables of the container that a tool must not inherit.
    pub(crate) cleared: Vec<&'static str>,
    /// A listener that can be reached from the shell. Unknown parts are `HOST` and `PORT`.
    pub(crate) address: String,
    /// Its security protocol, if that is known.
    pub(crate) protocol: Option<&'static str>,
    pub(crate) operator: Option<Operator>,
}

/// Where one types a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum CommandLocation {
    Host,
    /// The container of this node.
    Container(String),
    Pod,
    /// A container beside this node, whose own image has no tools.
    Beside(String),
}

/// A step in bringing changed files into effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ApplyStep {
    /// Apply them so that old and new nodes never run together.
    AllAtOnce,
    /// Apply a change for which no node has to restart, such as another number of replicas.
    WithoutRestart,
    /// Stop the node, to work on its disk.
    StopNode,
    /// Start it again, with the change.
    StartNode,
}
