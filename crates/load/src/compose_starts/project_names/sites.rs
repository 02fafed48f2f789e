//! Which projects a command on a host starts: those that are copied to its folder, or that a checkout has there.
//!
//! Without a copy, the path on the host must end in the same folder as in git, unless a unit or a `git pull` shows a checkout.

use super::scripts::{CallOnHost, RoutineCommands};
use crate::shared::prelude::*;
use crate::shared::shell::resolved::path_on_host;
use crate::shared::shell::transfers::FileTransfer;
use kraftlint_model::compose::project_name::HostLaunch;
use kraftlint_model::{ClusterRef, Clusters, DeploymentRef, Platform};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::is_default_file;
use kraftlint_reading::text::{HOLE, fits};

/// It stands for all names that Compose finds by itself.
const DEFAULT_FILE: &str = "compose.yaml";

struct Project {
    at: DeploymentRef,
    file: String,
    cluster: Option<ClusterRef>,
}

struct Projects<'p> {
    all: Vec<Project>,
    sources: &'p Sources,
    budget: &'p Budget,
}

/// Empty if the search reaches its limit, so that all folders stay guesses.
pub(super) fn find<'s>(
    sources: &Sources,
    model: &Model,
    clusters: &Clusters,
    scripts: &'s RoutineCommands,
) -> HashMap<DeploymentRef, Vec<&'s CallOnHost>> {
    let budget = Budget::default();
    let projects = Projects { all: projects(sources, model, clusters), sources, budget: &budget };

    let mut sites: HashMap<DeploymentRef, Vec<&CallOnHost>> = HashMap::default();
    let search = budget.part(|| {
        for start in scripts.calls.iter().take_while(|_| budget.spend(scripts.copies.len())) {
            for project in projects.started_by(start.script, &start.site, scripts) {
                sites.entry(project.at).or_default().push(start);
            }
        }
    });
    if search.is_ok() { sites } else { HashMap::default() }
}

fn projects(sources: &Sources, model: &Model, clusters: &Clusters) -> Vec<Project> {
    let mut cluster_of = HashMap::default();
    for (at, cluster) in clusters.entries() {
        let processes = cluster.nodes.iter().filter_map(|node| model.node(*node)?.process);
        cluster_of.extend(processes.map(|process| (process.deployment, at)));
    }

    let mut all = Vec::new();
    for (at, project) in model.deployments.entries() {
        if let (Platform::Compose, Some(file)) = (&project.platform, project.files.first()) {
            all.push(Project {
                at,
                file: with_default_name(sources.name(*file)),
                cluster: cluster_of.get(&at).copied(),
            });
        }
    }
    all
}

impl Projects<'_> {
    fn started_by(&self, script: FileId, site: &HostLaunch, scripts: &RoutineCommands) -> Vec<&Project> {
        let file = match site.values("-f").next() {
            Some(file) => with_default_name(&path_on_host(&site.working_directory, file)),
            None => path::child(&site.folder, DEFAULT_FILE),
        };

        let (mut started, mut is_copied) = (Vec::new(), false);
        for copy in &scripts.copies {
            let origins = origins(copy, &file);
            is_copied |= !origins.is_empty();
            started.extend(self.first_at(copy.script, &origins));
        }
        if is_copied {
            return started;
        }

        // In a checkout, the path ends as it does here. The name of the file alone would fit any program.
        let ends = file.match_indices('/').filter_map(|(at, _)| file.get(at + 1..));
        let ends = ends.filter(|end| end.contains('/') || scripts.in_checkout.contains(&script));
        self.first_at(script, &Vec::from_iter(ends.filter(|end| !end.contains(HOLE)).map(str::to_owned)))
    }

    /// The projects at the first of `paths` that has any. People run a script from its folder, or from one above it.
    fn first_at(&self, script: FileId, paths: &[String]) -> Vec<&Project> {
        for written in paths {
            for start in path::folders_above(self.sources.name(script)) {
                if !self.budget.spend(self.all.len()) {
                    return Vec::new();
                }
                let pattern = path::join(start, written);
                let found = Vec::from_iter(self.all.iter().filter(|one| fits(&pattern, &one.file)));
                if !found.is_empty() {
                    return if pattern.contains(HOLE) { meant_among(found) } else { found };
                }
            }
        }
        Vec::new()
    }
}

/// The local paths from which `copy` may bring `file` to the host.
fn origins(copy: &FileTransfer, file: &str) -> Vec<String> {
    let (parent, name) = (path::parent(&copy.from), path::file_name(&copy.from));
    let is_itself = |target: &str| with_default_name(target) == file;

    let mut origins = Vec::new();
    if is_itself(&copy.to) || is_itself(&path::child(&copy.to, name)) {
        origins.push(with_default_name(&copy.from));
    } else if let Some(below) = file.strip_prefix(&path::child(&copy.to, "")) {
        // A folder arrives by its name, or only with its content.
        if name.starts_with(['*', '{']) || below.split('/').next() == Some(name) {
            origins.push(path::join(parent, below));
        }
        origins.push(path::join(&copy.from, below));
    }

    // An unknown start may be the folder of the script.
    let from_script = origins.iter().filter_map(|origin| origin.strip_prefix(HOLE)?.strip_prefix('/'));
    let from_script = Vec::from_iter(from_script.map(str::to_owned));
    [origins, from_script].concat()
}

/// A path such as `$1/` fits many projects. It counts for the only cluster, or for the only one with several hosts.
fn meant_among(mut found: Vec<&Project>) -> Vec<&Project> {
    let mut sizes: HashMap<Option<ClusterRef>, usize> = HashMap::default();
    found.iter().for_each(|project| *sizes.entry(project.cluster).or_default() += 1);
    // The script may be that of another program.
    if sizes.contains_key(&None) {
        return Vec::new();
    }
    if sizes.len() > 1 {
        sizes.retain(|_, projects| *projects > 1);
    }
    found.retain(|project| sizes.len() == 1 && sizes.contains_key(&project.cluster));
    found
}

fn with_default_name(file: &str) -> String {
    if is_default_file(path::file_name(file)) {
        path::child(path::parent(file), DEFAULT_FILE)
    } else {
        file.to_owned()
    }
}
