//! Completes the stages of a cluster that has one Compose project for each host.
//!
//! If only `host1/` has a `compose.debug.yml`, its stage `debug` runs together with the other hosts as they are. So the projects of
//! those *peers* are read once more for that stage.

use super::quorum_share::QuorumShare;
use super::started_project::StartedProject;
use super::{earlier, stages};
use crate::platform::copies;
use crate::shared::prelude::*;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::StartEvidence;

/// The approximate memory for one service of a copied project, including its settings.
const BYTES_PER_SERVICE: usize = 4 * copies::BYTES_OF_NODE;

/// A stage that a project lacks, although one of its peers has it.
struct MissingStage {
    /// The index of the project that lacks the stage.
    index: usize,
    name: String,
    evidence: StartEvidence,
    kind: StageKind,
}

/// Appends a copy of each project for each stage that only its peers have, as far as the memory budget allows.
///
/// A copied project that has no stage yet becomes the unnamed stage of a new family.
pub(super) fn add_missing_stages(reader: &mut Reader<'_>, projects: &mut Vec<StartedProject>) {
    let budget = Budget::default();
    for MissingStage { index, name, evidence, kind } in find_missing_stages(projects, &budget) {
        let Some(original) = projects.get_mut(index) else { continue };
        if !budget.spend_bytes(original.project.services.len() * BYTES_PER_SERVICE) {
            continue;
        }
        if original.stage.is_none() {
            original.stage = Some(stages::ordinary_stage(
                &reader.sources,
                String::new(),
                &original.start_with_all_files(),
            ));
            original.family = index;
        }

        let mut copy = original.reread_for(reader, original.start_with_all_files());
        copy.starts.all.clear();
        copy.earlier =
            original.earlier.map(|project| earlier::sibling_stage(reader, project, &name).unwrap_or(project));
        copy.stage = original.stage.clone().map(|stage| Stage { name, evidence, kind, ..stage });
        copy.family = original.family;
        projects.push(copy);
    }
}

/// Compares all pairs of peers, and returns the stages that only one of the two has.
fn find_missing_stages(projects: &[StartedProject], budget: &Budget) -> Vec<MissingStage> {
    if projects.iter().all(|started| started.stage.is_none()) {
        return Vec::new();
    }

    let mut candidates = Vec::new();
    for (index, started) in projects.iter().enumerate() {
        if started.host.is_none() && started.starts.strongest_evidence() != StartEvidence::User {
            candidates.push(PeerCandidate { index, started, share: QuorumShare::new(&started.project) });
        }
    }

    let mut existing_stages: HashSet<_> =
        candidates.iter().map(|candidate| (candidate.family(), candidate.stage_name())).collect();
    let mut missing = Vec::new();
    for candidate in &candidates {
        if !candidate.share.is_partial || !budget.spend_steps(candidates.len()) {
            continue;
        }
        for peer in candidates.iter().filter(|other| candidate.is_peer_of(other)) {
            for (owner, receiver) in [(candidate, peer), (peer, candidate)] {
                if existing_stages.insert((receiver.family(), owner.stage_name())) {
                    missing.push(owner.stage_for(receiver));
                }
            }
        }
    }
    missing
}

/// A project that may run a part of a cluster.
struct PeerCandidate<'p> {
    /// The index of the project.
    index: usize,
    started: &'p StartedProject,
    share: QuorumShare,
}

impl PeerCandidate<'_> {
    /// Returns the id that all stages of this project share.
    fn family(&self) -> usize {
        if self.started.stage.is_some() { self.started.family } else { self.index }
    }

    /// Returns the name of the project's stage. A project without a stage counts as the stage with the empty name.
    fn stage_name(&self) -> String {
        self.started.stage.as_ref().map(|stage| stage.name.clone()).unwrap_or_default()
    }

    /// Returns `true` if `other` runs different nodes of the same cluster, and the two project folders have the same parent.
    fn is_peer_of(&self, other: &PeerCandidate<'_>) -> bool {
        path::parent(&self.started.project.folder) == path::parent(&other.started.project.folder)
            && self.share.is_peer_of(&other.share)
    }

    /// Describes this project's stage as one that `receiver` lacks.
    fn stage_for(&self, receiver: &PeerCandidate<'_>) -> MissingStage {
        MissingStage {
            index: receiver.index,
            name: self.stage_name(),
            evidence: self.started.starts.strongest_evidence(),
            kind: self.started.stage.as_ref().map(|stage| stage.kind).unwrap_or_default(),
        }
    }
}
