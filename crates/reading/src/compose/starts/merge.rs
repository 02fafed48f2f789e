//! Starts that give the nodes the same files and values are one project, with the other services of all. Overlays that commands
//! start apart only join if they merely add services.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::guess::SingleComposeFile;
use super::outline::StartOutline;
use super::{ComposeStart, StartEvidence};
use crate::compose::load::LoadedProject;
use crate::hash::HashMap;
use crate::sort::StableSort as _;
use crate::source::FileId;

pub(super) type ProjectParts = HashMap<FileId, SingleComposeFile>;

/// A project, and the starts that it stands for.
pub(super) struct MergedStarts {
    /// All of their files, with the values of the first.
    pub(super) whole: ComposeStart,
    pub(super) starts: Vec<ComposeStart>,
    pub(super) outline: StartOutline,
    /// `None` once it has more files than were read.
    pub(super) loaded: Option<LoadedProject>,
}

impl MergedStarts {
    fn is_only(&self, bases: &[StartEvidence]) -> bool {
        self.starts.iter().all(|start| bases.contains(&start.basis))
    }

    fn is_proved(&self) -> bool {
        self.starts.iter().any(|start| start.basis.is_proved())
    }

    pub(super) fn is_assumed(&self) -> bool {
        self.starts.iter().any(|start| start.is_assumed)
    }

    /// Whether only its files suggest that the base runs by itself, and none of them is named after production.
    fn is_assumed_base(&self) -> bool {
        self.is_assumed() && self.is_only(&[StartEvidence::Stacked, StartEvidence::BaseAlone])
    }

    /// Is it just the base of `other`, without something that its nodes need?
    fn is_unfinished(&self, other: &MergedStarts) -> bool {
        let (own, theirs) = (&self.outline.required, &other.outline.required);
        own.values().all(|file| other.whole.files.contains(file))
            && theirs.keys().any(|key| self.outline.nodes.contains_key(&key.0) && !own.contains_key(key))
    }

    /// Whether `other` has the same files and further ones, without which its nodes are not a cluster.
    fn is_completed_by(&self, other: &MergedStarts) -> bool {
        self.whole.files.iter().all(|file| other.whole.files.contains(file))
            && self.outline.is_completed_by(&other.outline)
    }

    fn accepts(&self, other: &MergedStarts, parts: &ProjectParts) -> bool {
        let (own, theirs) = (&self.whole, &other.whole);
        if !agree(&self.outline.nodes, &other.outline.nodes)
            || !agree(&self.outline.limits, &other.outline.limits)
        {
            return false;
        }
        let is_same_place = own.folder == theirs.folder && home(own) == home(theirs);
        if !is_same_place || !theirs.files.iter().any(|file| own.files.contains(file)) {
            return false;
        }
        // Its nodes would be read with the wrong values.
        let brings_nodes = other.outline.nodes.keys().any(|node| !self.outline.nodes.contains_key(node));
        if brings_nodes && values(own) != values(theirs) {
            return false;
        }

        let (only_own, only_theirs) = (only_in(own, theirs, parts), only_in(theirs, own, parts));
        if self.is_proved()
            && other.is_proved()
            && (are_alternatives(&only_own, &only_theirs)
                || !agree(&self.outline.clients, &other.outline.clients))
        {
            return false;
        }
        if (self.is_assumed() || other.is_assumed()) && !agree(&self.outline.clients, &other.outline.clients)
        {
            return false;
        }
        let is_stage_for = |part: &&SingleComposeFile, way: &MergedStarts| {
            part.stage.is_some() && way.outline.nodes.keys().any(|node| part.services.contains(node))
        };
        let has_stage = only_own.iter().any(|part| is_stage_for(part, self))
            || only_theirs.iter().any(|part| is_stage_for(part, other));
        let both_have_nodes = !self.outline.nodes.is_empty() && !other.outline.nodes.is_empty();
        !(has_stage && both_have_nodes)
            && only_theirs.iter().all(|new| only_own.iter().all(|old| old.claims.is_disjoint(&new.claims)))
    }

    fn take_in(&mut self, mut other: MergedStarts) {
        for file in other.whole.files {
            if !self.whole.files.contains(&file) {
                self.whole.files.push(file);
                self.loaded = None;
            }
        }
        self.starts.append(&mut other.starts);
        self.outline.nodes.append(&mut other.outline.nodes);
        self.outline.limits.append(&mut other.outline.limits);
        self.outline.clients.append(&mut other.outline.clients);
    }
}

/// Are these overlays for different stages, or for the same service?
fn are_alternatives(own: &[&SingleComposeFile], theirs: &[&SingleComposeFile]) -> bool {
    let differ = |one: &SingleComposeFile, other: &SingleComposeFile| {
        one.stage.is_some() && other.stage.is_some() && one.stage != other.stage
            || !one.services.is_disjoint(&other.services)
    };
    own.iter().any(|one| theirs.iter().any(|other| differ(one, other)))
}

fn agree<K: Ord>(one: &BTreeMap<K, String>, other: &BTreeMap<K, String>) -> bool {
    other.iter().all(|(key, value)| one.get(key).is_none_or(|own| own == value))
}

fn only_in<'p>(
    one: &ComposeStart,
    other: &ComposeStart,
    parts: &'p ProjectParts,
) -> Vec<&'p SingleComposeFile> {
    one.files.iter().filter(|file| !other.files.contains(file)).filter_map(|file| parts.get(file)).collect()
}

pub(super) fn has_trial_overlay(start: &ComposeStart, parts: &ProjectParts) -> bool {
    start.files.iter().skip(1).filter_map(|file| parts.get(file)).any(|part| part.is_trial)
}

pub(super) fn home(start: &ComposeStart) -> &str {
    start.home.as_ref().unwrap_or(&start.folder)
}

/// Its env files and variables, as text.
pub(super) fn values(start: &ComposeStart) -> Vec<String> {
    let variables = start.variables.iter().map(|(name, value)| format!("{name}={value}"));
    let without_dotenv = start.skips_dotenv.then(|| "without .env".to_owned());
    let raw = start.has_raw_env_files.then(|| "raw env files".to_owned());
    start.env_files.iter().cloned().chain(variables).chain(without_dotenv).chain(raw).collect()
}

/// Removes the ways that cannot be meant as they stand: a guide may leave out a step, or the caller's shell may set variables.
pub(super) fn drop_unfinished(ways: &mut Vec<MergedStarts>) {
    let Some(fullest) = ways.iter().max_by_key(|way| way.outline.required.len()) else { return };
    let with_values = ways.iter().filter(|way| way.whole.has_values());
    let with_values: HashMap<&[FileId], &MergedStarts> =
        with_values.map(|way| (way.whole.files.as_slice(), way)).collect();

    let is_meant = |way: &MergedStarts| {
        let filled = with_values.get(way.whole.files.as_slice()).filter(|_| !way.whole.has_values());
        let has_dotenv = way.loaded.as_ref().is_some_and(|loaded| !loaded.project.env_files.is_empty());
        if !has_dotenv && filled.is_some_and(|other| !way.outline.unset.is_subset(&other.outline.unset)) {
            return false;
        }
        if (way.is_only(&[StartEvidence::BaseAlone]) || way.is_assumed_base())
            && way.loaded.as_ref().is_some_and(|loaded| !loaded.lacks.is_empty())
        {
            return false;
        }
        if way.is_assumed_base() && ways.iter().any(|other| way.is_completed_by(other)) {
            return false;
        }
        let is_unproved =
            way.is_only(&[StartEvidence::Described, StartEvidence::Mentioned, StartEvidence::BaseAlone])
                || way.is_assumed_base();
        !(is_unproved && way.is_unfinished(fullest))
    };
    let mut verdicts = Vec::from_iter(ways.iter().map(is_meant)).into_iter();
    ways.retain(|_| verdicts.next().unwrap_or(true));
}

/// The plainest way that is in use comes first.
pub(super) fn merged(mut ways: Vec<MergedStarts>, parts: &ProjectParts) -> Vec<MergedStarts> {
    ways.order_by_key(|way| {
        let MergedStarts { whole, outline, .. } = way;
        (
            way.is_only(&[StartEvidence::BaseAlone]),
            outline.nodes.is_empty(),
            Reverse(whole.files.len()),
            whole.has_values(),
        )
    });

    let mut all: Vec<MergedStarts> = Vec::new();
    for way in ways {
        // A base that may never run alone is only worth a look if its overlays could hide a founding fault.
        let is_spare = way.is_only(&[StartEvidence::BaseAlone]);
        let stands_for_it = |other: &MergedStarts| {
            let (own, theirs) = (&way.outline.founding, &other.outline.founding);
            is_spare
                && way.whole.files.first() == other.whole.files.first()
                && own.iter().all(|(node, values)| theirs.get(node) == Some(values))
        };
        match all.iter_mut().find(|other| stands_for_it(other) || other.accepts(&way, parts)) {
            Some(other) => other.take_in(way),
            None => all.push(way),
        }
    }
    all.order_by_key(|way| {
        (way.is_only(&[StartEvidence::BaseAlone]), way.whole.has_values(), way.whole.files.len())
    });
    all
}
