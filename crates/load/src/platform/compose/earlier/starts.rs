//! Represents the Compose starts of two revisions in a comparable form, and measures how similar they are.

use std::cmp::Reverse;

use crate::platform::compose::nodes;
use crate::platform::compose::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::RecordedStart;
use kraftlint_reading::compose::{ComposeStart, StartEvidence};

/// A start in the earlier revision.
#[derive(Clone, Copy)]
pub(super) struct EarlierStart<'m> {
    pub(super) project: DeploymentRef,
    pub(super) recorded: &'m RecordedStart,
}

/// A start in the later revision, which is the one being loaded.
pub(super) struct LaterStart<'m> {
    /// The index of the start's project.
    pub(super) project_index: usize,
    pub(super) start: ComposeStart,
    pub(super) recorded: RecordedStart,
    /// The earlier starts that share a compose file with this one.
    pub(super) related: Vec<EarlierStart<'m>>,
    /// The earlier start that this one continues, once it is found.
    pub(super) predecessor: Option<EarlierStart<'m>>,
}

/// Returns the starts of a project in the form that the next revision compares its own starts with.
pub(crate) fn record_starts(sources: &Sources, started: &StartedProject) -> Vec<RecordedStart> {
    comparable_starts(started).iter().map(|start| record_start(sources, started, start)).collect()
}

/// Returns the starts of all `projects`, each with the related ones among `earlier_starts`, but still without a predecessor.
pub(super) fn collect_later_starts<'m>(
    sources: &Sources,
    projects: &[StartedProject],
    earlier_starts: &'m [(DeploymentRef, RecordedStart)],
) -> Vec<LaterStart<'m>> {
    let mut indices_by_file: HashMap<&str, Vec<usize>> = HashMap::default();
    for (index, (_, recorded)) in earlier_starts.iter().enumerate() {
        for file in &recorded.files {
            indices_by_file.entry(file).or_default().push(index);
        }
    }

    let mut later_starts = Vec::new();
    for (project_index, started) in projects.iter().enumerate() {
        for start in comparable_starts(started) {
            let recorded = record_start(sources, started, &start);
            let indices = distinct(
                recorded.files.iter().filter_map(|file| indices_by_file.get(file.as_str())).flatten(),
            );
            let related = indices
                .into_iter()
                .filter_map(|index| earlier_starts.get(*index))
                .map(|(project, recorded)| EarlierStart { project: *project, recorded })
                .collect();
            later_starts.push(LaterStart { project_index, start, recorded, related, predecessor: None });
        }
    }
    later_starts
}

/// Returns the starts by which a project is matched. Hosts, projects without nodes and projects that kraftlint has added have none.
fn comparable_starts(started: &StartedProject) -> Vec<ComposeStart> {
    // kraftlint adds a copy of a project for each stage that only other hosts have, and one for a bare `docker compose up`.
    let is_copy_for_peer =
        started.stage.as_ref().is_some_and(|stage| !stage.name.is_empty()) && started.starts.all.is_empty();
    let is_plain_start = started.starts.strongest_evidence() == StartEvidence::Plain;
    if started.host.is_some()
        || is_copy_for_peer
        || is_plain_start
        || nodes::in_project(&started.project).next().is_none()
    {
        return Vec::new();
    }

    // A start of the base alone may have other values than those that the project was read with.
    let mut starts = started.starts.all.clone();
    starts.retain(|start| start.evidence != StartEvidence::BaseAlone);
    if starts.is_empty() { vec![started.start_with_all_files()] } else { starts }
}

fn record_start(sources: &Sources, started: &StartedProject, start: &ComposeStart) -> RecordedStart {
    RecordedStart {
        evidence: start.evidence,
        // If a `.env` names the files, its folder takes the place of the command's file.
        routine: start
            .routine
            .clone()
            .or(start.working_directory.clone().map(|folder| (folder, String::new()))),
        folder: start.folder.clone(),
        files: start.files.iter().map(|file| sources.name(*file).to_owned()).collect(),
        env_files: start.env_files.clone(),
        variables: start.variables.iter().map(|(name, value)| format!("{name}={value}")).collect(),
        has_trial_overlay: start.has_trial_overlay,
        is_remote: start.is_remote,
        reads_env_file: !started.project.env_files.is_empty(),
        is_assumed: start.is_assumed && started.starts.is_assumed(),
        always_has_overlay: started.starts.always_has_overlay,
    }
}

/// Returns the first of the `candidates` that are most similar to `later`. A base without its overlays is the last choice.
pub(super) fn most_similar<'m>(
    candidates: impl DoubleEndedIterator<Item = EarlierStart<'m>>,
    later: &RecordedStart,
) -> Option<EarlierStart<'m>> {
    // `max_by_key` returns the last of equal elements.
    candidates.rev().max_by_key(|earlier| {
        (earlier.recorded.evidence != StartEvidence::BaseAlone, similarity(earlier.recorded, later))
    })
}

/// How similar one start is to another. Greater is more similar, and the fields are compared in this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StartSimilarity {
    /// The number of compose files, env files and variables that both starts have.
    shared_inputs: usize,
    /// The number of compose files of the candidate, of which fewer are better.
    file_count: Reverse<usize>,
}

/// Returns how similar `candidate` is to `target`.
pub(super) fn similarity(candidate: &RecordedStart, target: &RecordedStart) -> StartSimilarity {
    let count_shared =
        |left: &[String], right: &[String]| left.iter().filter(|item| right.contains(item)).count();
    let shared_inputs = count_shared(&candidate.files, &target.files)
        + count_shared(&candidate.env_files, &target.env_files)
        + count_shared(&candidate.variables, &target.variables);
    StartSimilarity { shared_inputs, file_count: Reverse(candidate.files.len()) }
}
