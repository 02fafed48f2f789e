//! Collects the clusters, projects and releases that all `kraftlint.toml` files of a run declare. Each declaration applies to the paths
//! that it names, even outside the folder of its file.

use std::cmp::Reverse;

use kraftlint_checks::settings::{ClusterGroup, Release, Settings};
use kraftlint_reading::compose::ProjectFiles;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;

/// See the module's documentation.
#[derive(Default)]
pub(crate) struct Declarations {
    pub(crate) clusters: Vec<ClusterGroup>,
    pub(crate) projects: Vec<ProjectFiles>,
    pub(crate) releases: Vec<Release>,
}

impl Declarations {
    pub(crate) fn by(top: &Settings) -> Declarations {
        // The first cluster that names a node gets it, so the nearer file comes first.
        let mut files = Vec::from_iter(top.with_nested());
        files.order_by_key(|settings| Reverse(settings.path_base.folder.matches('/').count()));

        let mut all = Declarations::default();
        let mut seen = HashSet::default();
        for settings in files {
            // Each host of a cluster may have a copy of the same file.
            let is_new = |cluster: &&ClusterGroup| !seen.contains(&sorted_paths(cluster));
            all.clusters.extend(settings.clusters.iter().filter(is_new).cloned());
            seen.extend(settings.clusters.iter().map(sorted_paths));

            let is_new = |new: &&ProjectFiles| !all.projects.iter().any(|old| is_same_project(old, new));
            let projects = Vec::from_iter(settings.compose.projects.iter().filter(is_new).cloned());
            all.projects.extend(projects);

            let is_new = |new: &&Release| !all.releases.iter().any(|old| is_same_release(old, new));
            let releases = Vec::from_iter(settings.releases.iter().filter(is_new).cloned());
            all.releases.extend(releases);
        }
        all
    }
}

fn sorted_paths(cluster: &ClusterGroup) -> Vec<String> {
    let mut paths = cluster.paths.clone();
    paths.order();
    paths
}

fn is_same_project(one: &ProjectFiles, other: &ProjectFiles) -> bool {
    one.files == other.files && one.env_files == other.env_files && one.profiles == other.profiles
}

fn is_same_release(one: &Release, other: &Release) -> bool {
    one.chart == other.chart
        && one.values == other.values
        && one.name == other.name
        && one.namespace == other.namespace
}
