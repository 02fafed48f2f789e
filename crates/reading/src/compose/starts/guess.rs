//! The rule for overlays that no command names.
//!
//! Two overlays are alternatives if their names have different stages, or if they give one setting of a node different values. The override
//! file is an alternative to each stage. Other overlays go on top of every alternative. No subsets are tried.

use std::collections::BTreeMap;

use super::outline::{self, ServiceVariable};
use super::{ComposeStart, StartEvidence, StartKnowledge, VariablePurpose};
use crate::by_name;
use crate::compose::fragments::{amends, claims};
use crate::compose::load::LoadedProject;
use crate::compose::recognise::OVERRIDE;
use crate::compose::start::stage_in;
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, path};

/// What the override file counts as.
const DEFAULT_STAGE: &str = "override";

/// One compose file, read by itself.
pub(super) struct SingleComposeFile {
    pub(super) file: FileId,
    pub(super) stage: Option<String>,
    /// As an overlay, it is for development, debugging, tests, CI or staging.
    pub(super) is_trial: bool,
    pub(super) services: HashSet<String>,
    pub(super) nodes: Vec<String>,
    /// The services with which Compose starts others.
    pub(super) dependents: Vec<String>,
    /// What only one file of a project can have.
    pub(super) claims: HashSet<String>,
    /// It has a service without an image.
    pub(super) amends: bool,
    pub(super) is_complete: bool,
    /// The variables and mounts of its services, and whether each is a size limit.
    values: Vec<(ServiceVariable, String, bool)>,
}

impl SingleComposeFile {
    /// `name` is its path below the folder that it shares with its base.
    pub(super) fn new(
        file: FileId,
        name: &str,
        alone: &LoadedProject,
        known: &StartKnowledge,
        commands: &[ComposeStart],
    ) -> SingleComposeFile {
        let services = &alone.project.services;
        let mut values = Vec::new();
        for service in services {
            for variable in &service.environment {
                let is_limit = (known.purpose)(variable.name.as_str()) == VariablePurpose::SizeLimit;
                values.push((outline::key(service, variable), outline::value(variable).to_owned(), is_limit));
            }
            for mount in &service.mounts {
                let key = (service.name.to_string(), mount.target.to_string());
                values.push((key, outline::source(mount).to_owned(), false));
            }
        }

        let by_default = OVERRIDE.contains(&path::file_name(name)).then(|| DEFAULT_STAGE.to_owned());
        let stage = stage_in(name).or(by_default);
        SingleComposeFile {
            file,
            is_trial: by_name::is_for_trials(name)
                || stage.is_none() && is_only_started_in_tests(file, commands),
            stage,
            services: services.iter().map(|service| service.name.to_string()).collect(),
            nodes: services
                .iter()
                .filter(|service| (known.is_node)(service))
                .map(|node| node.name.to_string())
                .collect(),
            dependents: services
                .iter()
                .filter(|service| !service.depends_on.is_empty() || !service.needs.is_empty())
                .map(|service| service.name.to_string())
                .collect(),
            claims: claims(alone),
            amends: amends(alone),
            is_complete: alone.lacks.is_empty(),
            values,
        }
    }

    pub(super) fn is_override(&self) -> bool {
        self.stage.as_deref() == Some(DEFAULT_STAGE)
    }

    pub(super) fn is_for_production(&self) -> bool {
        self.stage.as_deref().is_some_and(by_name::is_live)
    }
}

fn is_only_started_in_tests(file: FileId, commands: &[ComposeStart]) -> bool {
    let users = || commands.iter().filter(|start| start.files.contains(&file));
    users().any(|start| start.is_in_test) && users().all(|start| start.basis == StartEvidence::Mentioned)
}

/// The files on top of one base.
pub(super) struct ComposeOverlays<'p> {
    /// Those that go with every alternative.
    pub(super) shared: Vec<&'p SingleComposeFile>,
    /// Those that change a node of an earlier file.
    pub(super) of_nodes: HashSet<FileId>,
    /// The files of each stage, or of each host of a stage.
    stages: Vec<(Vec<&'p SingleComposeFile>, StartEvidence)>,
    /// Those that contradict each other, but no stage.
    rivals: Vec<&'p SingleComposeFile>,
}

impl<'p> ComposeOverlays<'p> {
    /// `parts` start with the base.
    pub(super) fn of(parts: &[&'p SingleComposeFile]) -> ComposeOverlays<'p> {
        let nodes: HashSet<&String> = parts.iter().flat_map(|part| &part.nodes).collect();
        let (mut defined, mut of_nodes) = (HashSet::default(), HashSet::default());
        let (mut shared, mut general) = (Vec::new(), Vec::new());
        let mut by_stage: BTreeMap<&str, Vec<&SingleComposeFile>> = BTreeMap::new();

        for (position, &part) in parts.iter().enumerate() {
            let changed = Vec::from_iter(part.services.iter().filter(|name| !defined.insert(*name)));
            if changed.iter().any(|name| nodes.contains(name)) {
                of_nodes.insert(part.file);
            }
            let is_base = position == 0 || changed.is_empty() && part.is_complete && !part.is_override();
            match &part.stage {
                Some(stage) if !is_base => by_stage.entry(stage).or_default().push(part),
                _ if is_base || changed.is_empty() => shared.push(part),
                _ => general.push(part),
            }
        }

        let of_stages = Values::of(by_stage.values().flatten().copied(), &nodes);
        let against_stages = general.extract_if(.., |part| of_stages.contradict(part));
        let mut stages = Vec::from_iter(against_stages.map(|part| (vec![part], StartEvidence::Rival)));
        let named = by_stage.keys().filter(|stage| **stage != DEFAULT_STAGE).count();
        for (stage, files) in by_stage {
            let basis = if named > 1 && stage != DEFAULT_STAGE {
                StartEvidence::StageName
            } else {
                StartEvidence::Stacked
            };
            match split(files, &nodes) {
                (rivals, rest) if rivals.is_empty() => stages.push((rest, basis)),
                (rivals, rest) => stages
                    .extend(rivals.iter().map(|one| ([&rest[..], &[*one]].concat(), StartEvidence::Rival))),
            }
        }

        let (rivals, rest) = split(general, &nodes);
        shared.extend(rest);
        ComposeOverlays { shared, of_nodes, stages, rivals }
    }

    /// The files that each alternative has beside the shared ones. There is at least one.
    pub(super) fn alternatives(&self) -> impl Iterator<Item = (Vec<&'p SingleComposeFile>, StartEvidence)> {
        let without_stage = self.stages.is_empty().then(|| (Vec::new(), StartEvidence::Stacked));
        self.stages.iter().cloned().chain(without_stage).flat_map(|(files, basis)| {
            if self.rivals.is_empty() {
                return vec![(files, basis)];
            }
            self.rivals.iter().map(|rival| ([&files[..], &[*rival]].concat(), StartEvidence::Rival)).collect()
        })
    }
}

/// Those that contradict another one, and the rest.
fn split<'p>(
    parts: Vec<&'p SingleComposeFile>,
    nodes: &HashSet<&String>,
) -> (Vec<&'p SingleComposeFile>, Vec<&'p SingleComposeFile>) {
    let values = Values::of(parts.iter().copied(), nodes);
    parts.into_iter().partition(|part| values.contradict(part))
}

/// What some overlays set. An entry is `None` if they disagree.
#[derive(Default)]
struct Values<'p> {
    settings: HashMap<&'p ServiceVariable, Option<&'p String>>,
    claims: HashMap<&'p String, Option<FileId>>,
}

impl<'p> Values<'p> {
    fn of(parts: impl Iterator<Item = &'p SingleComposeFile>, nodes: &HashSet<&String>) -> Values<'p> {
        let mut all = Values::default();
        for part in parts {
            for (key, value, _) in
                part.values.iter().filter(|(key, _, is_limit)| *is_limit || nodes.contains(&key.0))
            {
                let known = all.settings.entry(key).or_insert(Some(value));
                *known = known.filter(|known| *known == value);
            }
            for claim in &part.claims {
                all.claims.entry(claim).and_modify(|owner| *owner = None).or_insert(Some(part.file));
            }
        }
        all
    }

    fn contradict(&self, part: &SingleComposeFile) -> bool {
        part.values
            .iter()
            .any(|(key, value, _)| self.settings.get(key).is_some_and(|known| *known != Some(value)))
            || part
                .claims
                .iter()
                .any(|claim| self.claims.get(claim).is_some_and(|owner| *owner != Some(part.file)))
    }
}
