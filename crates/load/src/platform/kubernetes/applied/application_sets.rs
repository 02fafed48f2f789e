//! The Applications that the generators `list` and `git.directories` of an ApplicationSet make.

use super::paths::YamlPaths;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::Glob;

/// A larger set is not followed.
const MAX_APPLICATIONS: usize = 1000;

/// The values of one Application. A tag without one stays as it is.
#[derive(Default)]
pub(super) struct ApplicationParameters(Vec<(String, String)>);

impl ApplicationParameters {
    pub(super) fn fill(&self, template: &str) -> String {
        let mut parts = template.split("{{");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (tag, rest) = part.split_once("}}").unwrap_or_default();
            match self.0.iter().find(|(key, _)| key == tag.trim().trim_start_matches('.')) {
                Some((_, value)) => filled.extend([value.as_str(), rest]),
                None => filled.extend(["{{", part]),
            }
        }
        filled
    }
}

/// Those of each Application of the set in `file`.
pub(super) fn parameters(paths: &YamlPaths<'_>, file: &str, set: &YamlValue) -> Vec<ApplicationParameters> {
    let mut all = Vec::new();
    for generator in set.items("spec.generators") {
        if generator.has("list.elements") {
            all.extend(generator.items("list.elements").iter().map(of_element));
        } else if generator.has("git.directories") {
            let folders = folders(paths, file, generator.items("git.directories"));
            all.extend(folders.iter().map(|folder| of_folder(folder)));
        } else {
            all.push(ApplicationParameters::default());
        }

        if all.len() > MAX_APPLICATIONS {
            return vec![ApplicationParameters::default()];
        }
    }
    all
}

fn of_element(element: &YamlValue) -> ApplicationParameters {
    let entries = element.entries().iter();
    ApplicationParameters(entries.map(|(key, value)| (key.to_string(), value.as_str().to_owned())).collect())
}

fn of_folder(folder: &str) -> ApplicationParameters {
    let name = path::file_name(folder);
    let normalised = name.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphanumeric() && c != '.', "-");
    let pairs = [
        ("path", folder),
        ("path.path", folder),
        ("path.basename", name),
        ("path.basenameNormalized", &normalised),
    ];
    ApplicationParameters(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).into())
}

/// The folders that match, from the top of the repository.
fn folders(paths: &YamlPaths<'_>, file: &str, entries: &[YamlValue]) -> Vec<String> {
    let (mut found, mut excluded) = (Vec::new(), HashSet::default());
    for entry in entries {
        let matching = matching(paths, file, entry.str("path")).unwrap_or_default();
        if entry.is_true("exclude") {
            excluded.extend(matching);
        } else {
            found.extend(matching);
        }
    }
    distinct(found.into_iter().filter(|folder| !excluded.contains(folder)))
}

fn matching(paths: &YamlPaths<'_>, file: &str, pattern: &str) -> Option<Vec<String>> {
    let glob = Glob::new(&path::join("/", pattern)).ok()?;
    let fixed = path::parent(pattern.split(['*', '?', '[']).next()?);
    let start = paths.in_repository(file, fixed)?;
    let depth = path::normalise(pattern).split('/').count();

    let mut found = Vec::new();
    for name in paths.below(&start) {
        let name = path::join(fixed, name.get(start.len()..)?.trim_start_matches('/'));
        let folder = Vec::from_iter(path::parent(&name).split('/').take(depth)).join("/");
        if !folder.is_empty() && glob.matches(&folder) {
            found.push(folder);
        }
    }
    Some(found)
}
