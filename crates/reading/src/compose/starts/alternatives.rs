//! Decides which overlays of a base file are alternatives to each other, from their names and contents alone.
//!
//! Two overlays are alternatives if their names have different stages, or if they give one setting of a node different values. The override
//! file is an alternative to each stage. Other overlays go on top of every alternative. No subsets are tried.

use std::collections::BTreeMap;

use super::StartEvidence;
use super::outline::ServiceSettingKey;
use super::single_file::{OVERRIDE_STAGE, SingleComposeFile};
use crate::hash::{HashMap, HashSet};
use crate::source::FileId;

/// The files that set one way to start a base apart from the other ways.
#[derive(Clone)]
pub(super) struct OverlayChoice<'f> {
    pub(super) files: Vec<&'f SingleComposeFile>,
    pub(super) evidence: StartEvidence,
}

impl<'f> OverlayChoice<'f> {
    /// Returns the choice of `rival`, an overlay that contradicts others, on top of `files`.
    fn with_rival(files: &[&'f SingleComposeFile], rival: &'f SingleComposeFile) -> OverlayChoice<'f> {
        OverlayChoice { files: [files, &[rival]].concat(), evidence: StartEvidence::Rival }
    }
}

/// A base file and its overlays, sorted by how they can be combined.
pub(super) struct ComposeOverlays<'f> {
    /// The base, and the overlays that go with every alternative.
    pub(super) shared: Vec<&'f SingleComposeFile>,
    /// The overlays that change a node of an earlier file.
    pub(super) changing_nodes: HashSet<FileId>,
    /// A choice for each stage or each host of a stage, and for each other overlay that contradicts a stage.
    stages: Vec<OverlayChoice<'f>>,
    /// The overlays that contradict each other, but no stage.
    rivals: Vec<&'f SingleComposeFile>,
}

impl<'f> ComposeOverlays<'f> {
    /// Sorts `files`, of which the first is the base.
    pub(super) fn classify(files: &[&'f SingleComposeFile]) -> ComposeOverlays<'f> {
        let nodes: HashSet<&String> = files.iter().flat_map(|file| &file.nodes).collect();
        let mut defined_services = HashSet::default();
        let mut changing_nodes = HashSet::default();
        let (mut shared, mut without_stage) = (Vec::new(), Vec::new());
        let mut by_stage: BTreeMap<&str, Vec<&SingleComposeFile>> = BTreeMap::new();

        for (position, &file) in files.iter().enumerate() {
            let redefined =
                Vec::from_iter(file.services.iter().filter(|name| !defined_services.insert(*name)));
            if redefined.iter().any(|name| nodes.contains(name)) {
                changing_nodes.insert(file.id);
            }
            // A complete file that only adds services is treated as a part of the base, even if it is named after a stage.
            let is_base = position == 0 || (redefined.is_empty() && file.is_complete && !file.is_override());
            match &file.stage {
                Some(stage) if !is_base => by_stage.entry(stage).or_default().push(file),
                _ if is_base || redefined.is_empty() => shared.push(file),
                _ => without_stage.push(file),
            }
        }

        let stage_values = OverlayValues::collect(by_stage.values().flatten().copied(), &nodes);
        let against_stages = without_stage.extract_if(.., |file| stage_values.contradict(file));
        let mut stages = Vec::from_iter(against_stages.map(|file| OverlayChoice::with_rival(&[], file)));
        stages.extend(stage_choices(by_stage, &nodes));

        let (rivals, compatible) = partition_rivals(without_stage, &nodes);
        shared.extend(compatible);
        ComposeOverlays { shared, changing_nodes, stages, rivals }
    }

    /// Returns each combination of a stage and a rival, without the shared files. There is at least one, which may be empty.
    pub(super) fn alternatives(&self) -> impl Iterator<Item = OverlayChoice<'f>> {
        let no_stage = self
            .stages
            .is_empty()
            .then(|| OverlayChoice { files: Vec::new(), evidence: StartEvidence::Stacked });
        self.stages.iter().cloned().chain(no_stage).flat_map(|stage| {
            if self.rivals.is_empty() {
                return vec![stage];
            }
            self.rivals.iter().map(|rival| OverlayChoice::with_rival(&stage.files, rival)).collect()
        })
    }
}

/// Returns a choice for each stage. A stage whose files contradict each other, such as one file per host, gets a choice for each of them.
fn stage_choices<'f>(
    by_stage: BTreeMap<&str, Vec<&'f SingleComposeFile>>,
    nodes: &HashSet<&String>,
) -> Vec<OverlayChoice<'f>> {
    let has_several_stages = by_stage.keys().filter(|stage| **stage != OVERRIDE_STAGE).count() > 1;
    let mut choices = Vec::new();
    for (stage, files) in by_stage {
        let (rivals, compatible) = partition_rivals(files, nodes);
        if !rivals.is_empty() {
            choices.extend(rivals.iter().map(|rival| OverlayChoice::with_rival(&compatible, rival)));
            continue;
        }
        let evidence = if has_several_stages && stage != OVERRIDE_STAGE {
            StartEvidence::StageName
        } else {
            StartEvidence::Stacked
        };
        choices.push(OverlayChoice { files: compatible, evidence });
    }
    choices
}

/// Splits `files` into those that contradict another one, and the rest.
fn partition_rivals<'f>(
    files: Vec<&'f SingleComposeFile>,
    nodes: &HashSet<&String>,
) -> (Vec<&'f SingleComposeFile>, Vec<&'f SingleComposeFile>) {
    let values = OverlayValues::collect(files.iter().copied(), nodes);
    files.into_iter().partition(|file| values.contradict(file))
}

/// What several overlays say about one key.
#[derive(PartialEq)]
enum Consensus<T> {
    Agreed(T),
    Disputed,
}

/// The values that a set of overlays define.
#[derive(Default)]
struct OverlayValues<'f> {
    /// The settings of nodes, and the size limits of all services.
    settings: HashMap<&'f ServiceSettingKey, Consensus<&'f String>>,
    /// The file that makes each of the [claims](SingleComposeFile::claims).
    claimants: HashMap<&'f String, Consensus<FileId>>,
}

impl<'f> OverlayValues<'f> {
    fn collect(
        files: impl Iterator<Item = &'f SingleComposeFile>,
        nodes: &HashSet<&String>,
    ) -> OverlayValues<'f> {
        let mut values = OverlayValues::default();
        for file in files {
            for setting in file
                .settings
                .iter()
                .filter(|setting| setting.is_size_limit || nodes.contains(&setting.key.service))
            {
                let consensus =
                    values.settings.entry(&setting.key).or_insert(Consensus::Agreed(&setting.value));
                if *consensus != Consensus::Agreed(&setting.value) {
                    *consensus = Consensus::Disputed;
                }
            }
            for claim in &file.claims {
                values
                    .claimants
                    .entry(claim)
                    .and_modify(|claimant| *claimant = Consensus::Disputed)
                    .or_insert(Consensus::Agreed(file.id));
            }
        }
        values
    }

    /// Returns `true` if one of the overlays has another value for a setting of `file`, or shares a claim with it.
    fn contradict(&self, file: &SingleComposeFile) -> bool {
        let has_other_value = file.settings.iter().any(|setting| {
            self.settings.get(&setting.key).is_some_and(|value| *value != Consensus::Agreed(&setting.value))
        });
        has_other_value
            || file.claims.iter().any(|claim| {
                self.claimants.get(claim).is_some_and(|claimant| *claimant != Consensus::Agreed(file.id))
            })
    }
}
