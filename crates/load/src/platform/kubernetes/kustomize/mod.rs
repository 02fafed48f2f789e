//! Finds the overlays of Kustomize, Flux and Argo CD, and works out which manifests each of them includes.
//!
//! From that, it also derives which files are only patches, and which values of a base every overlay replaces.

mod overlay;
mod patch_scope;
mod patch_target;
mod references;
mod replaced_settings;

use std::collections::{BTreeMap, BTreeSet};

use super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use super::operators::kinds;
use crate::shared::prelude::*;
pub(crate) use overlay::{HARMLESS_KEYS, KustomizeOverlay, PATCH_KEYS};
pub(crate) use patch_target::PatchTarget;
pub(crate) use references::{patch_bodies, referenced_paths, resolve_components};

/// All overlays, and the files that each one includes.
#[derive(Default)]
pub(crate) struct KustomizeOverlays {
    overlays: Vec<KustomizeOverlay>,
    /// For each manifest, the indices of the overlays that include it.
    by_file: HashMap<FileId, Vec<usize>>,
}

impl KustomizeOverlays {
    pub(super) fn find(reader: &Reader<'_>, objects: &KubernetesObjects) -> KustomizeOverlays {
        let paths = PathIndex::new(&reader.sources, objects);
        let mut overlays = KustomizeOverlays::default();
        for object in &objects.written {
            if let Some((overlay, roots)) = read_overlay(reader, objects, object) {
                overlays.add(overlay, roots, &paths);
            }
        }
        overlays.link_rendered_files(&reader.sources, objects);
        overlays
    }

    /// Adds `overlay`, and records it for every manifest that can be reached from the paths in `roots`.
    ///
    /// The folders of the kustomizations on the way become the `layers` of the overlay.
    fn add(&mut self, mut overlay: KustomizeOverlay, roots: Vec<String>, paths: &PathIndex<'_>) {
        let mut pending = roots;
        let mut visited = HashSet::default();
        while let Some(path) = pending.pop() {
            if !visited.insert(path.clone()) {
                continue;
            }

            if let Some(file) = paths.manifests.get(path.as_str()) {
                self.by_file.entry(*file).or_default().push(self.overlays.len());
            } else if let Some(references) = paths.references_by_folder.get(path.as_str()) {
                pending.extend(references.iter().cloned());
                overlay.layers.push(path);
            } else {
                // In a folder without a kustomization, Flux applies all manifests at any depth.
                let prefix = path::child(&path, "");
                let later_paths = paths.manifests.range(prefix.as_str()..).map(|(name, _)| *name);
                pending.extend(later_paths.take_while(|name| name.starts_with(&prefix)).map(str::to_owned));
            }
        }
        self.overlays.push(overlay);
    }

    /// Gives each rendered file the Flux and Argo CD overlays of its template, because these may still change what Kustomize has built.
    fn link_rendered_files(&mut self, sources: &Sources, objects: &KubernetesObjects) {
        for file in objects.generated.iter().flat_map(|set| &set.objects).map(KubernetesObject::file) {
            let Some(rendering) = sources.file(file).rendering() else { continue };
            let is_flux_or_argo =
                |index: &usize| self.overlays.get(*index).is_some_and(|overlay| overlay.folder.is_none());
            let template_overlays = self.by_file.get(&rendering.template).into_iter().flatten().copied();
            let indices = template_overlays.filter(is_flux_or_argo).collect();
            self.by_file.insert(file, indices);
        }
    }

    /// Returns the overlays that include any of `files`, in the order in which they were found.
    pub(crate) fn including_files(&self, files: impl IntoIterator<Item = FileId>) -> Vec<&KustomizeOverlay> {
        let files: HashSet<FileId> = files.into_iter().collect();
        let mut indices: Vec<usize> =
            files.iter().filter_map(|file| self.by_file.get(file)).flatten().copied().collect();
        indices.order();
        indices.dedup();
        indices.into_iter().filter_map(|index| self.overlays.get(index)).collect()
    }

    /// Returns the overlays that include the file of `object`.
    pub(super) fn including_object(&self, object: &KubernetesObject) -> Vec<&KustomizeOverlay> {
        self.including_files([object.file()])
    }

    /// Returns `true` if `object` is a patch that only looks like a manifest.
    pub(super) fn is_patch(&self, object: &KubernetesObject) -> bool {
        self.including_object(object).iter().any(|overlay| overlay.uses_as_patch(object))
    }

    /// Returns the patch files that look like an operator's cluster resource, but have no setting, id or disk for a rule to check.
    pub(super) fn patches_without_settings(&self, objects: &KubernetesObjects) -> HashSet<FileId> {
        let is_cluster_without_settings = |object: &KubernetesObject| {
            kinds::defines_nodes(object) && patch_scope::leaves_settings_unchanged(&object.root)
        };
        let patch_files = self.overlays.iter().flat_map(|overlay| &overlay.patch_files).copied();
        patch_files
            .filter(|file| {
                !objects.written_in(*file).is_empty()
                    && objects.written_in(*file).iter().all(is_cluster_without_settings)
            })
            .collect()
    }

    /// Returns the locations of the values that never take effect, because they are replaced whichever overlay is applied.
    pub(super) fn replaced_values(&self, objects: &KubernetesObjects) -> BTreeSet<Span> {
        let mut places = BTreeSet::new();
        for object in objects.applied_as_written() {
            if !self.including_object(object).iter().any(|overlay| overlay.may_edit(object)) {
                continue;
            }
            for (name, value) in replaced_settings::settings_in(object) {
                if self.is_always_replaced(object, &name) {
                    places.extend(value.scalar().map(Text::place));
                }
            }
        }
        places
    }

    /// Returns `true` if `setting` in `object` is replaced whichever overlay is applied.
    ///
    /// For example, `prod` and `dev` both replace it. Their common `base` need not, and nor does an overlay that builds on `prod`.
    fn is_always_replaced(&self, object: &KubernetesObject, setting: &str) -> bool {
        let (replacing, others): (Vec<&KustomizeOverlay>, Vec<&KustomizeOverlay>) = self
            .including_object(object)
            .into_iter()
            .partition(|overlay| overlay.replaces_setting(object, setting));
        // A patch file matches its own target, but does not replace its own values.
        if replacing.is_empty() || replacing.iter().any(|overlay| overlay.uses_as_patch(object)) {
            return false;
        }

        let replacing_folders: HashSet<&String> =
            replacing.iter().flat_map(|overlay| &overlay.folder).collect();
        let bases: HashSet<&String> = replacing.iter().flat_map(|overlay| &overlay.layers).collect();
        others.iter().all(|overlay| {
            let is_base = overlay.folder.as_ref().is_some_and(|folder| bases.contains(folder));
            is_base || overlay.layers.iter().any(|layer| replacing_folders.contains(layer))
        })
    }
}

/// The files and folders that a path in an overlay may refer to.
struct PathIndex<'a> {
    /// The files that contain objects, by path.
    manifests: BTreeMap<&'a str, FileId>,
    /// For each folder with a kustomization, the paths that the kustomization refers to.
    references_by_folder: HashMap<&'a str, Vec<String>>,
}

impl<'a> PathIndex<'a> {
    fn new(sources: &'a Sources, objects: &KubernetesObjects) -> PathIndex<'a> {
        let manifests =
            objects.written.iter().map(|object| (sources.name(object.file()), object.file())).collect();
        let mut references_by_folder = HashMap::default();
        for object in &objects.written {
            let file_path = sources.name(object.file());
            if is_kustomization(file_path) {
                let folder = path::parent(file_path);
                references_by_folder.insert(folder, referenced_paths(folder, &object.root));
            }
        }
        PathIndex { manifests, references_by_folder }
    }
}

/// Reads `object` if it is a kustomization, a Flux `Kustomization`, or an Argo CD application with Kustomize options.
///
/// Returns the overlay, and the folders that it may apply.
fn read_overlay(
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    object: &KubernetesObject,
) -> Option<(KustomizeOverlay, Vec<String>)> {
    let root = &object.root;
    let file_path = reader.sources.name(object.file());
    let folder = path::parent(file_path);
    if is_kustomization(file_path) {
        return Some((KustomizeOverlay::read(reader, objects, root, Some(folder)), vec![folder.to_owned()]));
    }

    if root.str("apiVersion").starts_with("kustomize.toolkit.fluxcd.io/") {
        let overlay = KustomizeOverlay::read(reader, objects, root.lookup("spec"), None);
        return Some((overlay, resolve_from_any_root(folder, root.str("spec.path"))));
    }

    let options = root.span("spec.source.kustomize")?;
    let mut overlay = KustomizeOverlay::read(reader, objects, root.lookup("spec.source.kustomize"), None);
    // Argo CD has option names of its own, so any of them is assumed to change containers.
    overlay.first_change = Some(options);
    overlay.may_change_any_container = true;
    Some((overlay, resolve_from_any_root(folder, root.str("spec.source.path"))))
}

/// Returns the folders that `relative_path` may mean in a Flux or Argo CD resource in `folder`.
///
/// The path starts at the repository root, which may be `folder` or any folder above it.
fn resolve_from_any_root(folder: &str, relative_path: &str) -> Vec<String> {
    path::upwards(folder).chain([""]).map(|root| path::join(root, relative_path)).collect()
}
