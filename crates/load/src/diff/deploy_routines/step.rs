//! The steps of a deploy: commands that start, stop or delete something, or call another routine, reduced to their effects.

use std::rc::Rc;

use super::folders::RemovedFolder;
use super::host_path::HostPath;
use super::nodes::AffectedNodes;
use crate::shared::prelude::*;
use kraftlint_model::scripts::deploy_routines::{ProjectArgument, RemovedData};
use kraftlint_model::storage::partly_known::PartlyKnown;

/// One effect of a command, with where and under which conditions the command runs.
#[derive(Clone)]
pub(super) struct DeployStep {
    pub(super) effect: Rc<StepEffect>,
    /// The span that a finding points at.
    pub(super) place: Span,
    /// The routine in which the command is written.
    pub(super) routine: RoutineRef,
    /// The hosts that `ssh` and Docker's options name, from the outside in; empty for a local command. They may have holes.
    pub(super) hosts: Vec<String>,
    /// Digests of the [shell branches](script::branches_of) and pipeline conditions around the command, the innermost last.
    pub(super) branches: Vec<u64>,
    /// The number of `branches` up to the last one that somebody must ask for, as with an option.
    pub(super) requested_depth: usize,
    /// Whether the command may not run. Unlike `branches`, this includes the case that an earlier command fails.
    pub(super) is_conditional: bool,
    /// Whether a deletion by this step is expected, because the step is in a test stage or only runs on request.
    pub(super) is_deletion_expected: bool,
    /// Whether the step only runs after a question that names the deletion.
    pub(super) is_confirmed: bool,
    /// Whether the command has a standard input, which answers its questions, as in `yes | ./reset.sh`.
    pub(super) has_input: bool,
    pub(super) target: ComposeTarget,
    /// The outermost call of a routine with a name such as `reset` that leads to this step.
    pub(super) reset_call: Option<Span>,
}

impl DeployStep {
    /// Returns the nodes that a routine with this step may deploy.
    pub(super) fn deployed_nodes(&self) -> &[NodeRef] {
        match &*self.effect {
            StepEffect::Start(StartEffect { nodes, .. })
            | StepEffect::DeleteMessages(MessageDeletion { nodes, .. }) => nodes,
            _ => &[],
        }
    }

    /// Returns `true` if this step runs whenever `other` does, because `other` is in all of its branches.
    pub(super) fn runs_whenever(&self, other: &DeployStep) -> bool {
        other.branches.starts_with(&self.branches)
    }

    /// Returns `true` if the routine decides by itself whether this step runs together with `other`, as with `git diff --quiet`.
    pub(super) fn may_run_unasked_with(&self, other: &DeployStep) -> bool {
        self.branches.starts_with(&other.branches) && self.requested_depth <= other.branches.len()
    }
}

/// What a command reveals about the Compose project that it applies to.
#[derive(Clone, Default)]
pub(super) struct ComposeTarget {
    /// The value of `-p` or `COMPOSE_PROJECT_NAME`, for Compose and for a call of another routine. It may have holes.
    pub(super) project_name: Option<String>,
    /// The nodes that the command may not affect, because it names an unknown service, or files that give the project another name.
    pub(super) uncertain_nodes: AffectedNodes,
    /// Whether the command's overlays are for development, tests or CI.
    pub(super) is_for_development: bool,
}

/// An effect, and the span that a finding about it points at.
pub(super) type LocatedEffect = (StepEffect, Span);

/// What a step does.
pub(super) enum StepEffect {
    Start(StartEffect),
    /// Stops the nodes, but keeps their containers.
    Stop(AffectedNodes),
    /// Removes the containers of the nodes, but only if they have stopped.
    RemoveStopped(AffectedNodes),
    /// Stops and removes the containers of the nodes.
    Remove(AffectedNodes),
    /// The `-v` of `docker compose down`.
    RemoveProjectVolumes(AffectedNodes),
    /// `docker volume rm`, with a name that may have holes.
    RemoveVolume(String),
    RemoveUnusedVolumes(UnusedVolumes),
    RemoveFolder(RemovedFolder),
    RemoveClaims(ClaimRemoval),
    /// `kafka-topics --create`, or a producer, whose first message creates a missing topic.
    CreateTopic {
        name: PartlyKnown,
        is_by_producer: bool,
    },
    DeleteMessages(MessageDeletion),
    /// A sign that the cluster is thrown away in the end, such as a trap with `down`.
    TearDownLater,
    Call(RoutineCall),
}

impl StepEffect {
    /// Returns a start of `nodes` that involves no Compose project and no working directory.
    pub(super) fn start(nodes: AffectedNodes) -> StepEffect {
        StepEffect::Start(StartEffect { nodes, is_compose: false, project: None, directory: None })
    }

    pub(super) fn deletes_data(&self) -> bool {
        matches!(
            self,
            StepEffect::RemoveProjectVolumes(_)
                | StepEffect::RemoveVolume(_)
                | StepEffect::RemoveUnusedVolumes(_)
                | StepEffect::RemoveFolder(_)
                | StepEffect::RemoveClaims(_)
                | StepEffect::DeleteMessages(_)
        )
    }
}

/// A `kubectl delete` of volume claims.
pub(super) struct ClaimRemoval {
    pub(super) nodes: AffectedNodes,
    /// The values of `--context` and `--namespace`, as they are written.
    pub(super) scope: Vec<String>,
}

/// A call of one of Kafka's tools that deletes messages, or may make Kafka delete them.
pub(super) struct MessageDeletion {
    pub(super) data: RemovedData,
    /// The name of the topic, if the whole topic is deleted.
    pub(super) topic: Option<PartlyKnown>,
    /// The nodes that the tool connects to.
    pub(super) nodes: AffectedNodes,
    /// Whether the tool connects to a full host name or an IP address, and so to another machine.
    pub(super) is_remote: bool,
}

/// A start or restart of nodes.
pub(super) struct StartEffect {
    pub(super) nodes: AffectedNodes,
    pub(super) is_compose: bool,
    /// The project name that `docker compose up` is given, or `None` if the command does not show it.
    pub(super) project: Option<ProjectArgument>,
    /// The working directory. It is only recorded for commands that may use relative paths, such as Compose and `docker run`.
    pub(super) directory: Option<HostPath>,
}

/// The unused volumes that a command such as `docker volume prune` selects.
#[derive(Default)]
pub(super) struct UnusedVolumes {
    /// The Compose project to which a filter limits the selection.
    pub(super) project: Option<String>,
    /// The patterns that a volume's name must all contain. `^` and `$` stand for the ends of the name, and `|` for "or".
    pub(super) name_patterns: Vec<String>,
    /// See [`kraftlint_model::scripts::deploy_routines::RemovedData::UnusedVolume`].
    pub(super) is_kept_by_new_engines: bool,
}

/// The index of a routine in the catalog.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct RoutineRef(pub(super) usize);

/// A call of another routine.
#[derive(Clone)]
pub(super) struct RoutineCall {
    pub(super) routine: RoutineRef,
    pub(super) kind: CallKind,
    /// The folder of the repository in which the routine runs, if the path of its script shows that.
    pub(super) folder: Option<String>,
}

/// How a routine is called, which decides how often it runs.
#[derive(Clone)]
pub(super) enum CallKind {
    /// The routine runs at each call.
    Command {
        /// The arguments of a script, if all of them are known.
        arguments: Option<Vec<Text>>,
    },
    /// The routine runs once, however many targets need it.
    Prerequisite,
}

impl RoutineCall {
    pub(super) fn new(routine: RoutineRef, kind: CallKind) -> RoutineCall {
        RoutineCall { routine, kind, folder: None }
    }

    pub(super) fn without_arguments(routine: RoutineRef) -> RoutineCall {
        RoutineCall::new(routine, CallKind::Command { arguments: None })
    }

    pub(super) fn arguments(&self) -> Option<&[Text]> {
        match &self.kind {
            CallKind::Command { arguments } => arguments.as_deref(),
            CallKind::Prerequisite => None,
        }
    }
}

/// Returns the span to report for a word. For `"$@"` in a function or a wrapper script, that is the caller's argument.
/// The words of a container's command only have the spans of their texts.
pub(super) fn span_to_report(sources: &Sources, word: &script::ShellWord) -> Span {
    let is_forwarded = contains_any(&sources.text(word.span), &["$@", "${@", "$*"]);
    if is_forwarded || word.span.range().is_empty() { word.text.slice().span() } else { word.span }
}
