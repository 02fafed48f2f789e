//! The side effects of deploying or starting a node, such as a paused rollout or a command that deletes its data.

use std::collections::{BTreeMap, BTreeSet};

use crate::scripts::deploy_routines::DeployRoutine;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// How a node is deployed and started. Apart from `erasure_at_start`, it is only collected when two revisions are compared.
#[derive(Debug, Default)]
pub struct DeployEffects {
    /// Whether the node's operator is paused, or its playbook is told to restart nothing.
    pub is_on_hold: bool,
    /// The tag of the init image of Confluent's operator, which is the release of the operator.
    pub operator_release: Option<String>,
    /// A command or a task that deletes one of the node's data directories, each time that it runs or only the first time.
    pub erasure: Option<DataErasure>,
    /// A command of the node's container or init containers that deletes one of its data directories before Kafka starts.
    pub erasure_at_start: Option<DataErasure>,
    /// The names of the files that the start commands create with `touch` or a redirection.
    pub created_files: BTreeSet<String>,
    /// The scripts, units, targets and jobs that deploy the node, with the data that each of them deletes.
    pub deploys: Vec<DeployRoutine>,
    /// The places of the scripts and units whose commands were followed.
    pub scripts: Vec<Span>,
    /// A digest of the code in `scripts`, without comments and messages.
    pub code_digest: u64,
    /// A digest of the commands that `scripts` run, with the values of their variables.
    pub commands_digest: u64,
    /// The values of the variables that `scripts` read, by container name and variable name.
    pub read_variables: BTreeMap<(String, String), Text>,
    /// The variables of the node's container that only end up in a message.
    pub logged_variables: BTreeSet<String>,
    /// A digest of each start command whose effect is unknown.
    pub unknown_commands: BTreeSet<u64>,
    /// The digests of unknown start commands for each other service that can write to the node's data.
    pub other_services: BTreeMap<String, BTreeSet<u64>>,
}

/// The removal of a data directory.
#[derive(Debug)]
pub struct DataErasure {
    /// The command or the task.
    pub place: Span,
    /// The directory, as Kafka sees it.
    pub dir: String,
    /// The name of a file that the same script creates, if the command only runs while that file is missing.
    pub marker: Option<String>,
}
