//! Follows the references in a kustomization: its resources, its components and its patches.

use std::borrow::Cow;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::yaml;

/// The components that a kustomization includes, directly or through other components.
pub(crate) struct KustomizeComponents<'o> {
    /// The folder and the kustomization of each component that is among the input files.
    pub(crate) resolved: Vec<(String, &'o YamlValue)>,
    /// Whether some component was not found, for example because it is in another repository.
    pub(super) has_unresolved: bool,
}

/// Returns the files and folders that the kustomization in `folder` refers to. Patch files are included, as they look like manifests.
pub(crate) fn referenced_paths(folder: &str, kustomization: &YamlValue) -> Vec<String> {
    const PATH_KEYS: [&str; 5] = ["resources", "bases", "components", "path", "patchesStrategicMerge"];
    let paths =
        kustomization.walk().filter(|(key, value)| value.scalar().is_some() && PATH_KEYS.contains(key));
    paths.map(|(_, value)| path::join(folder, value.as_str())).collect()
}

/// Finds the components of the kustomization in `folder`.
///
/// `folder` is `None` for a resource of Flux or Argo CD, whose components are not followed.
pub(crate) fn resolve_components<'o>(
    reader: &Reader<'_>,
    objects: &'o KubernetesObjects,
    kustomization: &YamlValue,
    folder: Option<&str>,
) -> KustomizeComponents<'o> {
    let Some(folder) = folder else {
        return KustomizeComponents { resolved: Vec::new(), has_unresolved: kustomization.has("components") };
    };

    let mut components = KustomizeComponents { resolved: Vec::new(), has_unresolved: false };
    let mut pending = component_folders(folder, kustomization);
    let mut visited = HashSet::default();
    while let Some(folder) = pending.pop() {
        let file =
            by_name::KUSTOMIZATIONS.iter().find_map(|name| reader.sources.find(&path::child(&folder, name)));
        let Some(component) = file.and_then(|file| objects.written_in(file).first()) else {
            components.has_unresolved = true;
            continue;
        };
        if visited.insert(component.file()) {
            pending.extend(component_folders(&folder, &component.root));
            components.resolved.push((folder, &component.root));
        }
    }
    components
}

fn component_folders(folder: &str, kustomization: &YamlValue) -> Vec<String> {
    kustomization.items("components").iter().map(|entry| path::join(folder, entry.as_str())).collect()
}

/// Returns the documents of `patch`, which is an entry in a list such as `patches`. They may be inline, or in a file relative to `folder`.
///
/// A patch without any document yields a single [`YamlValue::Missing`].
pub(crate) fn patch_bodies(
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    folder: &str,
    patch: &YamlValue,
) -> Vec<YamlValue> {
    // An entry of `patchesStrategicMerge` is a plain string. In the other lists, it has a `path` or an inline `patch`.
    let Some(path_or_yaml) =
        [patch, patch.lookup("path"), patch.lookup("patch")].into_iter().find_map(YamlValue::scalar)
    else {
        return vec![YamlValue::Missing];
    };

    let documents = match reader.sources.find(&path::join(folder, path_or_yaml.as_str())) {
        Some(file) => objects.documents_in(reader, file).into_iter().map(Cow::into_owned).collect(),
        None => {
            let (content, with_comments) = (FileContent::utf8(path_or_yaml.as_str()), false);
            YamlValue::documents(&yaml::parse(path_or_yaml.file(), &content, with_comments))
        }
    };
    if documents.is_empty() { vec![YamlValue::Missing] } else { documents }
}
