//! Expands the `list` and `git.directories` generators of an Argo CD ApplicationSet into the parameters of its Applications.

use super::paths::YamlPaths;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::Glob;

/// An ApplicationSet that generates more Applications than this is not expanded.
const MAX_APPLICATIONS: usize = 1000;

/// Returns the parameters of each Application that the ApplicationSet `set` in `file` generates.
///
/// Each unsupported generator yields one Application without parameters, and so does a whole set that is too large.
/// The template tags in its path then stay unfilled, which marks that path as unknown.
pub(super) fn generate_parameters(
    paths: &YamlPaths<'_>,
    file: &str,
    set: &YamlValue,
) -> Vec<ApplicationParameters> {
    let mut applications = Vec::new();
    for generator in set.items("spec.generators") {
        if generator.has("list.elements") {
            applications.extend(
                generator.items("list.elements").iter().map(ApplicationParameters::from_list_element),
            );
        } else if generator.has("git.directories") {
            let folders = selected_folders(paths, file, generator.items("git.directories"));
            applications.extend(folders.iter().map(|folder| ApplicationParameters::from_folder(folder)));
        } else {
            applications.push(ApplicationParameters::default());
        }

        if applications.len() > MAX_APPLICATIONS {
            return vec![ApplicationParameters::default()];
        }
    }
    applications
}

/// The names and values of the parameters of one generated Application.
#[derive(Default)]
pub(super) struct ApplicationParameters(Vec<(String, String)>);

impl ApplicationParameters {
    fn from_list_element(element: &YamlValue) -> ApplicationParameters {
        let entries = element.entries().iter();
        ApplicationParameters(
            entries.map(|(key, value)| (key.to_string(), value.as_str().to_owned())).collect(),
        )
    }

    /// Returns the parameters that the `git.directories` generator derives from one selected folder.
    fn from_folder(folder: &str) -> ApplicationParameters {
        let name = path::file_name(folder);
        let normalised =
            name.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphanumeric() && c != '.', "-");
        let pairs = [
            ("path", folder),
            ("path.path", folder),
            ("path.basename", name),
            ("path.basenameNormalized", &normalised),
        ];
        ApplicationParameters(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).into())
    }

    /// Replaces each `{{name}}` or `{{ .name }}` in `template` with the value of that parameter. Other tags stay as they are.
    pub(super) fn fill(&self, template: &str) -> String {
        let mut parts = template.split("{{");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (tag, rest) = part.split_once("}}").unwrap_or_default();
            match self.0.iter().find(|(name, _)| name == tag.trim().trim_start_matches('.')) {
                Some((_, value)) => filled.extend([value.as_str(), rest]),
                None => filled.extend(["{{", part]),
            }
        }
        filled
    }
}

/// Returns the folders that the entries of `git.directories` select and do not exclude, relative to the repository root.
fn selected_folders(paths: &YamlPaths<'_>, file: &str, directories: &[YamlValue]) -> Vec<String> {
    let mut included = Vec::new();
    let mut excluded = HashSet::default();
    for entry in directories {
        let folders = folders_matching(paths, file, entry.str("path")).unwrap_or_default();
        if entry.is_true("exclude") {
            excluded.extend(folders);
        } else {
            included.extend(folders);
        }
    }
    distinct(included.into_iter().filter(|folder| !excluded.contains(folder)))
}

/// Returns the folders that match a `pattern` such as `apps/*`, once for each YAML file in them.
///
/// Returns `None` if the pattern is invalid, or if the folder before its first wildcard has no YAML files.
fn folders_matching(paths: &YamlPaths<'_>, file: &str, pattern: &str) -> Option<Vec<String>> {
    let glob = Glob::new(&path::join("/", pattern)).ok()?;
    let literal_prefix = path::parent(pattern.split(['*', '?', '[']).next()?);
    let resolved_prefix = paths.resolve_from_root(file, literal_prefix)?;
    let pattern_depth = path::normalise(pattern).split('/').count();

    let mut folders = Vec::new();
    for yaml_file in paths.files_below(&resolved_prefix) {
        let below_prefix = yaml_file.get(resolved_prefix.len()..)?.trim_start_matches('/');
        let from_root = path::join(literal_prefix, below_prefix);
        // With the pattern `apps/*`, the file `apps/kafka/base/pod.yaml` stands for the folder `apps/kafka`.
        let folder = Vec::from_iter(path::parent(&from_root).split('/').take(pattern_depth)).join("/");
        if !folder.is_empty() && glob.matches(&folder) {
            folders.push(folder);
        }
    }
    Some(folders)
}
