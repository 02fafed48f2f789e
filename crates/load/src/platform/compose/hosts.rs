//! Recognises Compose projects that share a base file but are the hosts of one cluster, and not its stages.
//!
//! For example, `compose.node1.yml` and `compose.node2.yml` may give the same service different ids from one voter list.

use super::families::SharedProjectFiles;
use super::quorum_share::QuorumShare;
use super::started_project::StartedProject;
use super::{nodes, stages};
use crate::shared::prelude::*;
use kraftlint_model::Host;
use kraftlint_reading::compose::{ComposeProject, ComposeStart, StartEvidence, stage_in_name};

/// A project that may be one host of a cluster.
struct HostCandidate {
    /// The index of the project.
    index: usize,
    share: QuorumShare,
    /// The host's name: the word for the file that sets its id or address, or else `node` followed by its id.
    name: String,
    /// The words for the project's other distinguishing files and for its command, such as `prod`. May be empty.
    variant: String,
}

/// Sets the `host` of the projects in `family` that have different ids or addresses from one voter list.
///
/// `family` has the indices of the `projects` that start the same services in different ways.
pub(super) fn assign_hosts(sources: &Sources, projects: &mut [StartedProject], family: &[usize]) {
    let shared_files =
        SharedProjectFiles::new(sources, family.iter().filter_map(|index| projects.get(*index)));
    let mut candidates_by_stage = Groups::default();
    for &index in family {
        if let Some(started) = projects.get(index)
            && let Some(candidate) = host_candidate(sources, &shared_files, index, started)
        {
            let stage =
                stage_in_name(&format!("{}-{}", candidate.variant, candidate.name)).unwrap_or_default();
            candidates_by_stage.add(stage, candidate);
        }
    }

    for (stage, mut candidates) in candidates_by_stage {
        remove_base_with_placeholders(projects, &mut candidates);
        if contains_peers(&candidates) {
            name_hosts(projects, &candidates, &stage);
        }
    }
}

/// Returns `None` if the project has no voters, or if the user or an env file has already said what it is.
fn host_candidate(
    sources: &Sources,
    shared_files: &SharedProjectFiles,
    index: usize,
    started: &StartedProject,
) -> Option<HostCandidate> {
    let share = QuorumShare::new(&started.project);
    let start = started.main_start();
    if start.evidence == StartEvidence::User || started.env_stage_name.is_some() || share.voters.is_empty() {
        return None;
    }

    let word_for_file = |file: FileId| stages::distinguishing_word(sources.name(file), &start.folder);
    let mut distinguishing_files = shared_files.distinguishing_files(sources, &start);
    let name = match take_identity_file(&started.project, &mut distinguishing_files).map(word_for_file) {
        Some(word) if !word.is_empty() => word,
        _ => {
            let id = share.node_ids.first().and_then(|id| id.parse::<u32>().ok());
            format!("node{}", id.unwrap_or_default())
        }
    };

    let variant_words = distinguishing_files.into_iter().map(word_for_file).chain(stage_of_command(&start));
    Some(HostCandidate { index, share, name, variant: Vec::from_iter(variant_words).join("-") })
}

/// Removes and returns the one of `files` that sets a node's id, or else its advertised listeners.
fn take_identity_file(project: &ComposeProject, files: &mut Vec<FileId>) -> Option<FileId> {
    let ids = nodes::variable_values(project, &nodes::ID_SUFFIXES);
    let listeners = nodes::variable_values(project, &nodes::ADVERTISED_SUFFIXES);
    let mut spans = ids.chain(listeners).flat_map(|value| value.slice().spans());
    let position = spans.find_map(|span| files.iter().position(|file| *file == span.file))?;
    Some(files.remove(position))
}

/// Returns the stage in the name of the script, target or job that sets the variables of `start`: `prod` for `deploy-prod.sh`.
fn stage_of_command(start: &ComposeStart) -> Option<String> {
    if start.variables.is_empty() {
        return None;
    }
    let (file, routine) = start.routine.as_ref()?;
    stage_in_name(&format!("{} {routine}", path::file_name(file)))
}

/// Removes the *base*, the one candidate with the simplest start, unless it has a voter's id and all other candidates are its peers.
///
/// Otherwise the values in the base are only placeholders, which each real host overrides.
fn remove_base_with_placeholders(projects: &[StartedProject], candidates: &mut Vec<HostCandidate>) {
    let complexity = |candidate: &HostCandidate| {
        let start = projects.get(candidate.index)?.main_start();
        Some((start.has_env_files_or_variables(), start.files.len()))
    };
    let Some((position, base)) =
        candidates.iter().enumerate().min_by_key(|(_, candidate)| complexity(candidate))
    else {
        return;
    };
    let others = || candidates.iter().filter(|candidate| candidate.index != base.index);
    if others().any(|other| complexity(other) == complexity(base)) {
        return;
    }

    let is_voter = |id: &String| base.share.voters.iter().any(|voter| voter.starts_with(&format!("{id}@")));
    let is_real_host =
        base.share.node_ids.iter().any(is_voter) && others().all(|other| other.share.is_peer_of(&base.share));
    if !is_real_host {
        candidates.remove(position);
    }
}

/// Returns `true` if one candidate runs a part of a cluster, and another candidate runs other nodes of it.
fn contains_peers(candidates: &[HostCandidate]) -> bool {
    let has_peer = |share: &QuorumShare| candidates.iter().any(|other| share.is_peer_of(&other.share));
    candidates.iter().any(|candidate| candidate.share.is_partial && has_peer(&candidate.share))
}

/// Makes each candidate a host in `stage`.
fn name_hosts(projects: &mut [StartedProject], candidates: &[HostCandidate], stage: &str) {
    let mut taken_names = HashSet::default();
    for HostCandidate { index, name, variant, .. } in candidates {
        let Some(started) = projects.get_mut(*index) else { continue };
        let is_new_name = taken_names.insert(name.clone());
        let (stage, name) = if is_new_name {
            (stage, name.clone())
        } else if !variant.is_empty() && variant != stage {
            // The same host is also started another way, such as with `compose.debug.yml` on top.
            (variant.as_str(), name.clone())
        } else {
            (stage, stages::claim_free_name(vec![name.clone()], &mut taken_names))
        };
        started.host = Some(Host::new(&name, &path::join(&started.project.folder, stage)));
    }
}
