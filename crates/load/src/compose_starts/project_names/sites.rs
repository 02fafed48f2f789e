//! Works out which of the checked Compose projects a `docker compose` command on a host applies to.
//!
//! It applies to the projects that a script copies to the command's folder. If nothing is copied there, the path on the host must end
//! like the path in the repository. The file name alone is only enough if a unit or a `git pull` shows that the folder is a checkout.

use super::scripts::{CallOnHost, RoutineCommands};
use crate::shared::prelude::*;
use crate::shared::shell::resolved::resolve_shell_path;
use crate::shared::shell::transfers::FileTransfer;
use kraftlint_model::{ClusterRef, Clusters, DeploymentRef, Platform};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::is_default_file;
use kraftlint_reading::text::{HOLE, matches_with_holes};

/// The name that replaces all file names that Compose finds by itself, such as `docker-compose.yml`, so that they compare equal.
const DEFAULT_FILE: &str = "compose.yaml";

/// A Compose project among the checked files.
struct LocalProject {
    deployment: DeploymentRef,
    /// The path of the project's first compose file, after [`normalise_default_name`].
    file: String,
    cluster: Option<ClusterRef>,
}

/// Returns the calls on hosts that apply to each project.
///
/// The map is empty if the search exceeds its budget, so that all names stay guesses.
pub(super) fn calls_by_project<'c>(
    sources: &Sources,
    model: &Model,
    clusters: &Clusters,
    commands: &'c RoutineCommands,
) -> HashMap<DeploymentRef, Vec<&'c CallOnHost>> {
    let budget = Budget::default();
    let search =
        ProjectSearch { projects: local_projects(sources, model, clusters), sources, budget: &budget };

    let mut calls: HashMap<DeploymentRef, Vec<&CallOnHost>> = HashMap::default();
    let outcome = budget.run_part(|| {
        for call in &commands.calls {
            if !budget.spend_steps(commands.transfers.len()) {
                break;
            }
            for project in search.projects_of_call(call, commands) {
                calls.entry(project.deployment).or_default().push(call);
            }
        }
    });
    if outcome.is_ok() { calls } else { HashMap::default() }
}

fn local_projects(sources: &Sources, model: &Model, clusters: &Clusters) -> Vec<LocalProject> {
    let mut cluster_by_deployment = HashMap::default();
    for (cluster_ref, cluster) in clusters.entries() {
        let processes = cluster.nodes.iter().filter_map(|node| model.node(*node)?.process);
        cluster_by_deployment.extend(processes.map(|process| (process.deployment, cluster_ref)));
    }

    let mut projects = Vec::new();
    for (deployment, project) in model.deployments.entries() {
        if let (Platform::Compose, Some(file)) = (&project.platform, project.files.first()) {
            projects.push(LocalProject {
                deployment,
                file: normalise_default_name(sources.name(*file)),
                cluster: cluster_by_deployment.get(&deployment).copied(),
            });
        }
    }
    projects
}

/// Finds local projects by path, within a budget.
struct ProjectSearch<'s> {
    projects: Vec<LocalProject>,
    sources: &'s Sources,
    budget: &'s Budget,
}

impl ProjectSearch<'_> {
    /// Returns the local projects whose first compose file is the one that `call` uses on the host.
    fn projects_of_call(&self, call: &CallOnHost, commands: &RoutineCommands) -> Vec<&LocalProject> {
        let site = &call.site;
        let host_file = match site.values("-f").next() {
            Some(file) => normalise_default_name(&resolve_shell_path(&site.working_directory, file)),
            None => path::child(&site.folder, DEFAULT_FILE),
        };

        let mut copied_projects = Vec::new();
        let mut is_copied = false;
        for transfer in &commands.transfers {
            let local_paths = possible_origins(transfer, &host_file);
            is_copied |= !local_paths.is_empty();
            copied_projects.extend(self.first_match(transfer.script, &local_paths));
        }
        if is_copied {
            return copied_projects;
        }

        // For `/opt/kafka/compose.yaml`, try `opt/kafka/compose.yaml`, then `kafka/compose.yaml`, and so on.
        let mut suffixes = Vec::new();
        for suffix in host_file.match_indices('/').filter_map(|(slash, _)| host_file.get(slash + 1..)) {
            // Outside a checkout, the file name alone would match the project of any program.
            let is_specific = suffix.contains('/') || commands.scripts_in_checkout.contains(&call.script);
            if is_specific && !suffix.contains(HOLE) {
                suffixes.push(suffix.to_owned());
            }
        }
        self.first_match(call.script, &suffixes)
    }

    /// Returns the projects at the first of `paths` that matches any. The paths are relative to the folder of `script`, or one above it.
    fn first_match(&self, script: FileId, paths: &[String]) -> Vec<&LocalProject> {
        for relative_path in paths {
            for folder in path::folders_above(self.sources.name(script)) {
                if !self.budget.spend_steps(self.projects.len()) {
                    return Vec::new();
                }
                let pattern = path::join(folder, relative_path);
                let matches = Vec::from_iter(
                    self.projects.iter().filter(|project| matches_with_holes(&pattern, &project.file)),
                );
                if !matches.is_empty() {
                    return if pattern.contains(HOLE) { narrow_to_one_cluster(matches) } else { matches };
                }
            }
        }
        Vec::new()
    }
}

/// Returns the local paths from which `transfer` may copy `host_file`.
fn possible_origins(transfer: &FileTransfer, host_file: &str) -> Vec<String> {
    let source_name = path::file_name(&transfer.from);
    let is_host_file = |target: &str| normalise_default_name(target) == host_file;

    let mut origins = Vec::new();
    if is_host_file(&transfer.to) || is_host_file(&path::child(&transfer.to, source_name)) {
        origins.push(normalise_default_name(&transfer.from));
    } else if let Some(below_target) = host_file.strip_prefix(&path::child(&transfer.to, "")) {
        // `scp -r kafka host:/opt` copies the folder itself, and `rsync -r kafka/ host:/opt` only its content.
        // A pattern such as `kafka/*` copies the entries of its parent folder.
        let is_pattern = source_name.starts_with(['*', '{']);
        let keeps_folder_name = below_target.split('/').next() == Some(source_name);
        if is_pattern || keeps_folder_name {
            origins.push(path::join(path::parent(&transfer.from), below_target));
        }
        origins.push(path::join(&transfer.from, below_target));
    }

    // In `$DIR/compose.yml`, the unknown variable may be the folder of the script.
    let relative_to_script = origins.iter().filter_map(|origin| origin.strip_prefix(HOLE)?.strip_prefix('/'));
    let relative_to_script = Vec::from_iter(relative_to_script.map(str::to_owned));
    origins.extend(relative_to_script);
    origins
}

/// Narrows down the projects that match a partly unknown path such as `$1/compose.yml`.
///
/// Keeps those of the only cluster, or else of the only cluster with several matches. If that is ambiguous, none is kept.
fn narrow_to_one_cluster(mut matches: Vec<&LocalProject>) -> Vec<&LocalProject> {
    let mut counts_by_cluster: HashMap<ClusterRef, usize> = HashMap::default();
    for project in &matches {
        // If a project without nodes matches too, the script may be meant for that one.
        let Some(cluster) = project.cluster else { return Vec::new() };
        *counts_by_cluster.entry(cluster).or_default() += 1;
    }

    if counts_by_cluster.len() > 1 {
        counts_by_cluster.retain(|_, count| *count > 1);
    }
    if counts_by_cluster.len() != 1 {
        return Vec::new();
    }
    matches.retain(|project| project.cluster.is_some_and(|cluster| counts_by_cluster.contains_key(&cluster)));
    matches
}

/// Replaces the file name in `file` with [`DEFAULT_FILE`], if it is one that Compose finds by itself.
fn normalise_default_name(file: &str) -> String {
    if is_default_file(path::file_name(file)) {
        path::child(path::parent(file), DEFAULT_FILE)
    } else {
        file.to_owned()
    }
}
