//! The settings files that are above the nearest one, or that are extended. Their baselines, clusters, projects and releases cover all
//! paths that they name, so they also count if the PATH is a folder with its own file.

use super::RunInput;
use super::overrides::{self, CliOverrides, OverriddenSettings};
use crate::config::{self, SettingsToml, find};
use crate::failure::CommandError;
use kraftlint_checks::settings::{ClusterGroup, SettingsFile, SettingsFolder};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{fs, path};

pub(super) fn add(input: &mut RunInput, overrides: &CliOverrides) -> Result<(), CommandError> {
    for name in names(input, overrides) {
        // A mistake in it must not stop a team that has its own file.
        let config = match config::read(&name) {
            Ok(config) => for_roots(config, &name, input),
            Err(CommandError(why)) => {
                input.notes.push(format!("{why}; that file is not used"));
                continue;
            }
        };

        let OverriddenSettings { settings, baseline_file, .. } =
            overrides::apply(config, overrides, &input.roots)?;
        input.allowed.extend(overrides::named_paths(&settings));
        if overrides::named_paths(&settings).next().is_some() {
            input.forget_walked();
        }
        let folder = SettingsFolder {
            settings,
            name_start: String::new(),
            is_outer: true,
            baseline_file,
            baseline: None,
        };
        input.settings.run.folders_mut().add(&[], folder);
    }
    Ok(())
}

/// Those that the run does not have yet.
fn names(input: &RunInput, overrides: &CliOverrides) -> Vec<String> {
    let extended = input.settings.with_nested().flat_map(|one| &one.run.surroundings.extended);
    let mut names = Vec::from_iter(extended.map(|one| one.file.name.clone()));
    let used = input.settings.with_nested().filter_map(|one| one.file.as_ref());
    let mut seen = HashSet::from_iter(used.filter_map(|file| fs::canonicalize(&file.name).ok()));
    if overrides.config.is_none() && !seen.is_empty() {
        names.extend(input.roots.iter().flat_map(|root| find::all_above(root, input.untracked.as_deref())));
    }

    names.retain(|name| fs::canonicalize(name).is_ok_and(|real| seen.insert(real)));
    names
}

/// The part of the file at `name` that counts for the roots.
fn for_roots(config: SettingsToml, name: &str, input: &RunInput) -> SettingsToml {
    let whole = |name: &str| path::join(&input.settings.path_base.working_directory, name);
    let roots = Vec::from_iter(input.roots.iter().map(|root| whole(root)));
    let is_met = |name: &String| {
        let name = whole(name);
        roots.iter().any(|root| path::is_below(&name, root) || path::is_below(root, &name))
    };

    let SettingsToml { mut clusters, mut projects, mut releases, one_cluster, baseline, file, .. } = config;
    if one_cluster {
        let folder = whole(path::parent(name));
        let inside = input.roots.iter().filter(|root| path::is_below(&whole(root), &folder));
        clusters =
            vec![ClusterGroup { name: None, paths: inside.map(|root| path::normalise(root)).collect() }];
    }
    clusters.retain(|cluster| cluster.paths.iter().any(is_met));
    projects.retain(|project| project.files.iter().chain(&project.env_files).any(is_met));
    releases.retain(|release| release.values.iter().chain([&release.chart]).any(is_met));

    let file =
        file.map(|file| SettingsFile { name: file.name, text: String::new(), unknown_rules: Vec::new() });
    SettingsToml {
        clusters,
        projects,
        releases,
        baseline,
        file,
        fail_on: Some(None),
        ..SettingsToml::default()
    }
}
