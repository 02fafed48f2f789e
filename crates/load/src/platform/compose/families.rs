//! Groups Compose projects into *families*, and finds the files that a family shares.
//!
//! The projects of a family start the same nodes in different ways, such as with `compose.dev.yml` or with `compose.prod.yml`.

use super::nodes;
use super::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_reading::compose::ComposeStart;
use kraftlint_reading::sort::DisjointSets;

/// Returns each family as a list of indices into `projects`. A single project only forms a family if an env file names its stage.
pub(super) fn find(projects: &[StartedProject]) -> Vec<Vec<usize>> {
    // Projects are related if they get a node from the same place in a file. Hosts and projects without starts are left out.
    let mut users_by_node = Groups::default();
    for (index, StartedProject { project, starts, host, .. }) in projects.iter().enumerate() {
        if starts.all.is_empty() || host.is_some() {
            continue;
        }
        for node in nodes::in_project(project).filter(|node| project.files.contains(&node.file)) {
            users_by_node.add(node.name.span(), (index, project.start_folder.as_ref()));
        }
    }

    let mut related = DisjointSets::new(projects.len());
    let mut members = Vec::new();
    for users in users_by_node.into_values() {
        // `host1/.env` and `host2/.env` may name the same compose files. Projects started in different folders then stay apart.
        let has_several_start_folders =
            distinct(users.iter().filter_map(|(_, start_folder)| *start_folder)).len() > 1;
        let mut first_by_start_folder = HashMap::default();
        for (index, start_folder) in users {
            let start_folder = if has_several_start_folders { start_folder } else { None };
            related.join(index, *first_by_start_folder.entry(start_folder).or_insert(index));
            members.push(index);
        }
    }

    let has_stage_name =
        |index: &usize| projects.get(*index).is_some_and(|started| started.env_stage_name.is_some());
    members.extend((0..projects.len()).filter(has_stage_name));

    let mut families = Groups::default();
    for index in distinct(members) {
        families.add(related.find(index), index);
    }
    families.into_values().filter(|family| family.len() > 1 || family.iter().any(has_stage_name)).collect()
}

/// The compose files and env files that all projects of a family have.
pub(super) struct SharedProjectFiles(Vec<FileId>);

impl SharedProjectFiles {
    pub(super) fn new<'s>(
        sources: &Sources,
        family: impl Iterator<Item = &'s StartedProject>,
    ) -> SharedProjectFiles {
        let mut file_lists = family.map(|started| input_files(sources, &started.start_with_all_files()));
        let mut shared = file_lists.next().unwrap_or_default();
        for files in file_lists {
            shared.retain(|file| files.contains(file));
        }
        SharedProjectFiles(shared)
    }

    /// Returns the compose files and env files of `start` that not all projects of the family have.
    pub(super) fn distinguishing_files(&self, sources: &Sources, start: &ComposeStart) -> Vec<FileId> {
        input_files(sources, start).into_iter().filter(|file| !self.0.contains(file)).collect()
    }
}

/// Returns the compose files of `start`, followed by those of its env files that were read.
pub(super) fn input_files(sources: &Sources, start: &ComposeStart) -> Vec<FileId> {
    start.files.iter().copied().chain(start.env_files.iter().filter_map(|name| sources.find(name))).collect()
}
