//! Removes the starts that would give false or repeated findings, because nobody runs them as they were understood.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use super::families::FileFamily;
use super::merge::MergedStarts;
use super::outline::StartOutline;
use super::{StartEvidence, StartKnowledge};
use crate::compose::load::LoadedProject;
use crate::hash::{HashMap, HashSet};
use crate::source::FileId;

/// Removes the commands whose files lack declarations that a larger set of files provides.
///
/// Compose would reject such a command, so a part of it was probably not understood. The files that a `.env` lists are kept.
pub(super) fn drop_partly_understood(groups: &mut Vec<MergedStarts>, family: &FileFamily) {
    let projects =
        Vec::from_iter(family.projects().chain(groups.iter().filter_map(|group| group.loaded.as_ref())));
    let is_part_of_fuller_project = |part: &LoadedProject| {
        !part.undeclared_uses.is_empty() && projects.iter().any(|other| is_fuller_superset(other, part))
    };
    let keep = Vec::from_iter(groups.iter().map(|group| {
        group.combined.evidence == StartEvidence::Dotenv
            || !group.loaded.as_ref().is_some_and(is_part_of_fuller_project)
    }));
    retain_marked(groups, keep);
}

/// Returns `true` if `superset` has all files of `part`, and lacks fewer declarations.
fn is_fuller_superset(superset: &LoadedProject, part: &LoadedProject) -> bool {
    superset.undeclared_uses.len() < part.undeclared_uses.len()
        && part.project.files.iter().all(|file| superset.project.files.contains(file))
}

/// Removes the commands that start an included file on its own, unless the file is complete and its nodes then get other values.
pub(super) fn drop_repeated_includes(
    groups: &mut Vec<MergedStarts>,
    family: &FileFamily,
    knowledge: &StartKnowledge,
) {
    for includer in family.projects().filter(|stack| stack.included_files().next().is_some()) {
        let included: HashSet<FileId> = includer.included_files().collect();
        let includer_settings = StartOutline::new(&includer.project, knowledge).cluster_settings;
        groups.retain(|group| {
            if !group.combined.files.first().is_some_and(|file| included.contains(file)) {
                return true;
            }
            let is_complete = group.loaded.as_ref().is_some_and(|loaded| loaded.undeclared_uses.is_empty());
            is_complete
                && group
                    .outline
                    .cluster_settings
                    .iter()
                    .any(|(node, settings)| includer_settings.get(node) != Some(settings))
        });
    }
}

/// Removes the starts that cannot be meant as they stand: a guide may leave out a step, or the caller's shell may set variables.
pub(super) fn drop_unfinished(groups: &mut Vec<MergedStarts>) {
    let Some(fullest) = groups.iter().max_by_key(|group| group.outline.required_variables.len()) else {
        return;
    };
    let with_values: HashMap<&[FileId], &MergedStarts> = groups
        .iter()
        .filter(|group| group.combined.has_env_files_or_variables())
        .map(|group| (group.combined.files.as_slice(), group))
        .collect();

    let is_unfinished = |group: &MergedStarts| {
        let same_files_with_values = with_values.get(group.combined.files.as_slice());
        same_files_with_values.is_some_and(|other| lacks_variables_of(group, other))
            || is_incomplete_base(group, groups)
            || (has_weak_evidence(group) && lacks_required_settings_of(group, fullest))
    };
    let keep = Vec::from_iter(groups.iter().map(|group| !is_unfinished(group)));
    retain_marked(groups, keep);
}

/// Returns `true` if `group` has no source of variables at all, and leaves one unset that `other` does not.
fn lacks_variables_of(group: &MergedStarts, other: &MergedStarts) -> bool {
    let has_dotenv = group.loaded.as_ref().is_some_and(|loaded| !loaded.project.env_files.is_empty());
    !group.combined.has_env_files_or_variables()
        && !has_dotenv
        && !group.outline.unset_variables.is_subset(&other.outline.unset_variables)
}

/// Returns `true` for a base that is only guessed to run alone, but lacks declarations, or needs more files to form a cluster.
fn is_incomplete_base(group: &MergedStarts, groups: &[MergedStarts]) -> bool {
    let lacks_declarations = group.loaded.as_ref().is_some_and(|loaded| !loaded.undeclared_uses.is_empty());
    if is_assumed_base(group) {
        return lacks_declarations || groups.iter().any(|other| is_completed_by(group, other));
    }
    group.is_base_alone() && lacks_declarations
}

/// Returns `true` if only the files suggest that the base runs on its own, and nothing marks it as a stage.
fn is_assumed_base(group: &MergedStarts) -> bool {
    group.is_assumed() && group.has_only_evidence(&[StartEvidence::Stacked, StartEvidence::BaseAlone])
}

/// Returns `true` if `other` has all files of `group`, and gives its nodes their roles or one of their voters.
fn is_completed_by(group: &MergedStarts, other: &MergedStarts) -> bool {
    group.combined.files.iter().all(|file| other.combined.files.contains(file))
        && group.outline.is_completed_by(&other.outline)
}

fn has_weak_evidence(group: &MergedStarts) -> bool {
    group.has_only_evidence(&[StartEvidence::Described, StartEvidence::Mentioned, StartEvidence::BaseAlone])
        || is_assumed_base(group)
}

/// Returns `true` if `group` gets its required variables from files of `other`, but one of its nodes lacks one that `other` sets.
fn lacks_required_settings_of(group: &MergedStarts, other: &MergedStarts) -> bool {
    let required = &group.outline.required_variables;
    required.values().all(|file| other.combined.files.contains(file))
        && other
            .outline
            .required_variables
            .keys()
            .any(|key| group.outline.nodes.contains_key(&key.service) && !required.contains_key(key))
}

/// Keeps the groups whose entry in `keep` is `true`. A closure in `Vec::retain` could not look at the other groups.
fn retain_marked(groups: &mut Vec<MergedStarts>, keep: Vec<bool>) {
    let mut keep = keep.into_iter();
    groups.retain(|_| keep.next().unwrap_or(true));
}
