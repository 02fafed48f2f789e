//! A command that starts, stops or deletes something, reduced to its effect.

use std::rc::Rc;

use super::folders::RemovedFolder;
use super::host_path::HostPath;
use super::nodes::AffectedNodes;
use crate::shared::prelude::*;
use kraftlint_model::scripts::deploy_routines::ProjectArgument;
use kraftlint_model::storage::partly_known::PartlyKnown;

/// An effect, and the word to point at.
pub(super) type LocatedEffect = (StepEffect, Span);

#[derive(Clone)]
pub(super) struct DeployStep {
    pub(super) effect: Rc<StepEffect>,
    /// The word to point at.
    pub(super) place: Span,
    /// The position in the catalog of the routine in which it is written.
    pub(super) routine: usize,
    /// The hosts of `ssh` and of Docker's options, from the outside in. They may have holes.
    pub(super) machine: Vec<String>,
    /// Digests of the [branches](script::branches_of) and the conditions of pipelines around it, the innermost last.
    pub(super) branches: Vec<u64>,
    /// It may not run. Unlike `branches`, this includes that an earlier command may fail.
    pub(super) is_conditional: bool,
    /// What it deletes is no concern of a deploy: it is in a test stage, or only runs on request.
    pub(super) is_excused: bool,
    pub(super) target: ComposeTarget,
    /// The outermost call of a routine with a name such as `reset` that leads to it.
    pub(super) reset_call: Option<Span>,
}

/// What a command says about the Compose project that it is for.
#[derive(Clone, Default)]
pub(super) struct ComposeTarget {
    /// `-p` or `COMPOSE_PROJECT_NAME`, for Compose and for a call of another routine. It may have holes.
    pub(super) project_name: Option<String>,
    /// The nodes that it may leave alone, because it names an unknown service, or files that give the project another name.
    pub(super) guessed_nodes: AffectedNodes,
    /// Its overlays are for development, tests or CI.
    pub(super) is_for_development: bool,
}

pub(super) enum StepEffect {
    Start(StartEffect),
    /// Stops the nodes, but keeps their containers.
    Stop(AffectedNodes),
    /// Removes the containers of those of these nodes that have stopped.
    RemoveStopped(AffectedNodes),
    /// Stops and removes the containers of the nodes.
    Remove(AffectedNodes),
    /// The `-v` of `docker compose down`.
    RemoveProjectVolumes(AffectedNodes),
    /// `docker volume rm`, with a name that may have holes.
    RemoveVolume(String),
    RemoveUnusedVolumes(UnusedVolumes),
    RemoveFolder(RemovedFolder),
    CreateTopic(PartlyKnown),
    DeleteTopic(PartlyKnown, AffectedNodes),
    /// A sign that the cluster is thrown away in the end, such as a trap with `down`.
    TearDownLater,
    Call(RoutineCall),
}

pub(super) struct StartEffect {
    pub(super) nodes: AffectedNodes,
    pub(super) is_compose: bool,
    pub(super) project: Option<ProjectArgument>,
    /// Only known for a command that mounts relative paths.
    pub(super) directory: Option<HostPath>,
}

#[derive(Default)]
pub(super) struct UnusedVolumes {
    /// A filter selects the volumes of this Compose project.
    pub(super) project: Option<String>,
    /// Filters select the volumes whose names contain these texts. `^` and `$` stand for the ends of a name, and `|` for "or".
    pub(super) parts_of_name: Vec<String>,
    /// See [`kraftlint_model::scripts::deploy_routines::RemovedData::UnusedVolume`].
    pub(super) is_kept_by_new_engines: bool,
}

/// Another routine that runs at this point.
#[derive(Clone)]
pub(super) struct RoutineCall {
    /// Its position in the catalog.
    pub(super) routine: usize,
    pub(super) kind: CallKind,
    /// The folder of the repository in which it runs, if the path of its script shows that.
    pub(super) folder: Option<String>,
}

#[derive(Clone)]
pub(super) enum CallKind {
    /// A command runs it. The arguments are those of a script, if all of them are known.
    Command(Option<Vec<Text>>),
    /// It runs once, however many targets need it.
    Prerequisite,
}

impl RoutineCall {
    pub(super) fn new(routine: usize, kind: CallKind) -> RoutineCall {
        RoutineCall { routine, kind, folder: None }
    }

    pub(super) fn without_arguments(routine: usize) -> RoutineCall {
        RoutineCall::new(routine, CallKind::Command(None))
    }

    pub(super) fn arguments(&self) -> Option<&[Text]> {
        match &self.kind {
            CallKind::Command(arguments) => arguments.as_deref(),
            CallKind::Prerequisite => None,
        }
    }
}

impl DeployStep {
    /// The nodes that a routine with this step may deploy.
    pub(super) fn deployed_nodes(&self) -> &[NodeRef] {
        match &*self.effect {
            StepEffect::Start(StartEffect { nodes, .. }) | StepEffect::DeleteTopic(_, nodes) => nodes,
            _ => &[],
        }
    }

    /// Does this step run whenever the `other` one does?
    pub(super) fn runs_with(&self, other: &DeployStep) -> bool {
        other.branches.starts_with(&self.branches)
    }
}

impl StepEffect {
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
                | StepEffect::DeleteTopic(..)
        )
    }
}

/// The place of a word. For `"$@"` in a function or a wrapper script, that is where the caller has written it.
pub(super) fn place_of(sources: &Sources, word: &script::ShellWord) -> Span {
    let is_passed_on = contains_any(&sources.text(word.span), &["$@", "${@", "$*"]);
    if is_passed_on { word.text.slice().span() } else { word.span }
}
