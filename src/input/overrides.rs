//! Turns one settings file into [`Settings`], with the options of the command line on top.

use std::path::Path;
use std::sync::Arc;

use crate::config::SettingsToml;
use crate::config::releases::versions;
use crate::failure::CommandError;
use crate::paths;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::path_base::PathBase;
use kraftlint_checks::settings::{Detail, ExtendedPatterns, PatternContext, Renderer, Settings};
use kraftlint_reading::compose;
use kraftlint_reading::source::{ExcludePatterns, fs, native, path};

/// The options that say which settings files count, or that win over them.
#[derive(Default)]
pub(crate) struct CliOverrides {
    /// The only settings file.
    pub(crate) config: Option<String>,
    /// No settings file counts.
    pub(crate) isolated: bool,
    pub(crate) exclude: Vec<String>,
    pub(crate) compose: compose::Options,
    pub(crate) renderer: Option<Arc<dyn Renderer>>,
    pub(crate) kafka_version: Option<String>,
    pub(crate) one_cluster: bool,
    pub(crate) production: Option<bool>,
    /// The inner `None` is `never`.
    pub(crate) fail_on: Option<Option<Severity>>,
    pub(crate) strict: bool,
    pub(crate) require_reason: bool,
}

/// What a settings file and the command line say together.
pub(super) struct OverriddenSettings {
    /// Still without the rules that the command line chooses.
    pub(super) settings: Settings,
    pub(super) excluded: ExcludePatterns,
    pub(super) baseline_file: Option<String>,
}

pub(super) fn apply(
    config: SettingsToml,
    overrides: &CliOverrides,
    roots: &[String],
) -> Result<OverriddenSettings, CommandError> {
    let kafka_version = match &overrides.kafka_version {
        Some(text) => Some(versions("--kafka-version", text)?),
        None => config.kafka_version,
    };
    let path_base = path_base(config.file.as_ref().map(|f| f.name.as_str()), roots);
    let mut excluded = ExcludePatterns::new(&path_base.working_directory);
    excluded.add(&path_base.folder, config.exclude);
    for pattern in &overrides.exclude {
        let (folder, glob) = native::glob_from_user(pattern, &path_base.working_directory)
            .map_err(|why| CommandError(format!("--exclude: `{pattern}`: {why}")))?;
        excluded.add(folder, [glob]);
    }
    let mut settings = Settings {
        detail: Detail::Verdicts,
        kafka_version,
        one_cluster: overrides.one_cluster || config.one_cluster,
        production: overrides.production.or(config.production) == Some(true),
        development: overrides.production.or(config.production) == Some(false),
        compose: compose::Options {
            projects: config.projects,
            working_directory: path_base.working_directory.clone(),
            ..overrides.compose.clone()
        },
        clusters: config.clusters,
        renderer: overrides.renderer.clone(),
        releases: config.releases,
        images: config.images,
        dockerfiles: config.dockerfiles,
        policies: config.policies,
        severity: config.severity,
        path_ignores: config.path_ignores,
        node_ignores: config.node_ignores,
        require_reason: overrides.require_reason || config.require_reason == Some(true),
        strict: overrides.strict || config.strict == Some(true),
        fail_on: overrides.fail_on.or(config.fail_on).unwrap_or(Some(Severity::Warning)),
        file: config.file,
        path_base,
        ..Settings::default()
    };
    for base in config.extended.iter().rev() {
        settings.choose(&base.choice);
    }
    settings.choose(&config.choice);

    let mut extended = Vec::new();
    for SettingsToml { file, exclude, path_ignores, node_ignores, .. } in config.extended {
        let Some(file) = file else { continue };
        let path_base = base_of_extended(&file.name, &settings.path_base);
        excluded.add(&path_base.folder, exclude);
        extended.push(ExtendedPatterns { file, path_base, path_ignores, node_ignores });
    }
    settings.run.surroundings = PatternContext { name_root: name_root(roots), extended }.into();

    let of_projects =
        settings.compose.projects.iter_mut().flat_map(|p| p.files.iter_mut().chain(&mut p.env_files));
    let of_releases = settings.releases.iter_mut().flat_map(|r| r.values.iter_mut().chain([&mut r.chart]));
    let of_clusters = settings.clusters.iter_mut().flat_map(|c| &mut c.paths);
    let of_images = settings.dockerfiles.iter_mut().map(|(_, file)| file);
    for named in of_clusters.chain(of_projects).chain(of_releases).chain(of_images) {
        if let Some(same) = roots.iter().find_map(|root| written_like(root, named)) {
            *named = same;
        }
    }
    Ok(OverriddenSettings { settings, excluded, baseline_file: config.baseline })
}

/// The paths of its projects, clusters and images. They may be read, wherever they are.
pub(super) fn named_paths(settings: &Settings) -> impl Iterator<Item = String> {
    let of_projects = settings.compose.projects.iter().flat_map(|p| p.files.iter().chain(&p.env_files));
    let of_images = settings.dockerfiles.iter().map(|(_, file)| path::child(path::parent(file), "."));
    of_projects.chain(settings.clusters.iter().flat_map(|c| &c.paths)).cloned().chain(of_images)
}

/// The way from `root` to a path of the settings file, if only one of the two is absolute. A file must have one name.
fn written_like(root: &str, named: &str) -> Option<String> {
    if path::is_absolute(root) == path::is_absolute(named) {
        return None;
    }
    let real = |name: &str| Some(native::from_system(&fs::canonicalize(Path::new(".").join(name)).ok()?));
    Some(path::join(root, &path::relative(&real(named)?, &real(root)?)))
}

/// The folder that paths are relative to: see [`PathBase`].
fn path_base(settings_file: Option<&str>, roots: &[String]) -> PathBase {
    let Some(here) = paths::working_directory() else { return PathBase::default() };
    let folder = match settings_file {
        Some(name) => fs::canonicalize(name).ok().and_then(|f| f.parent().map(Path::to_owned)),
        None => roots.first().and_then(|root| paths::work_tree(root)),
    };
    PathBase {
        folder: native::from_system(folder.as_ref().unwrap_or(&here)),
        working_directory: native::from_system(&here),
    }
}

/// The patterns of a file above keep their meaning. Those of one elsewhere could match nothing here, so they count as our `own`.
fn base_of_extended(name: &str, own: &PathBase) -> PathBase {
    let theirs = path_base(Some(name), &[]);
    if path::is_below(&own.folder, &theirs.folder) { theirs } else { own.clone() }
}

/// The folder that has all `roots`.
fn name_root(roots: &[String]) -> Option<String> {
    let roots = Vec::from_iter(roots.iter().map(|root| path::normalise(root)));
    let common = roots.iter().map(String::as_str).reduce(path::common_folder)?;
    Some(native::from_system(&paths::folder_of(common)?))
}
