//! A group of objects that are applied together, and the lookups by which these objects refer to each other.

use super::context::{ManifestContext, ObjectsByName, index_by_name};
use super::kustomize::KustomizeOverlay;
use super::objects::{GeneratedObjects, KubernetesObject};
use crate::shared::prelude::*;

/// Objects of one folder that are applied together.
pub(super) struct ObjectGroup<'m> {
    pub(super) context: &'m ManifestContext<'m>,
    pub(super) folder: &'m str,
    /// The set that the objects belong to, if a chart or an overlay generated them.
    pub(super) generated: Option<&'m GeneratedObjects>,
    /// Whether any object in the folder mentions Kafka, even one in another group.
    pub(super) mentions_kafka: bool,
    /// The objects that belong to this group and to no other.
    pub(super) members: Vec<&'m KubernetesObject>,
    /// The objects that the members can refer to: the members, objects that the groups of the folder share, and nearby Services.
    pub(super) visible: Vec<&'m KubernetesObject>,
    /// The overlays that include the file of a member.
    pub(super) overlays: Vec<&'m KustomizeOverlay>,
    visible_by_name: ObjectsByName<'m>,
    /// The namespaces that the group's workloads declare.
    workload_namespaces: HashSet<&'m str>,
}

impl<'m> ObjectGroup<'m> {
    /// Creates a group of `members`.
    ///
    /// The objects in `shared` are visible too, unless they are workloads or a member has their kind and name.
    pub(super) fn new(
        context: &'m ManifestContext<'m>,
        folder: &'m str,
        members: Vec<&'m KubernetesObject>,
        shared: Vec<&'m KubernetesObject>,
    ) -> ObjectGroup<'m> {
        let members_by_name = index_by_name(members.iter().copied());
        let shared = shared.into_iter().filter(|object| {
            object.pod_template().is_none()
                && !members_by_name.contains_key(&(object.kind.as_str(), object.name()))
        });
        let visible: Vec<&KubernetesObject> = members.iter().copied().chain(shared).collect();
        let namespaces =
            members.iter().filter(|object| object.pod_template().is_some()).map(|object| object.namespace());

        ObjectGroup {
            context,
            folder,
            generated: None,
            mentions_kafka: false,
            overlays: context.overlays.including_files(members.iter().map(|object| object.file())),
            visible_by_name: index_by_name(visible.iter().copied()),
            workload_namespaces: namespaces.filter(|namespace| !namespace.is_empty()).collect(),
            members,
            visible,
        }
    }

    /// Returns the full name of the node `name` that `object` defines. It starts with the object's folder, as in `k8s/prod/kafka-0`.
    pub(super) fn node_name(&self, object: &KubernetesObject, name: &str) -> String {
        let reader = self.context.reader;
        // Generated objects are treated as if they were in a file in the folder of their set.
        let virtual_file = self.generated.map(|_| path::child(self.folder, name));
        let file = virtual_file.as_deref().unwrap_or(reader.sources.name(object.file()));
        path::join(path::parent(reader.names.below_root(file)), name)
    }

    /// Returns the visible objects of this kind.
    pub(super) fn objects_of_kind(&self, kind: &str) -> impl Iterator<Item = &'m KubernetesObject> {
        self.visible.iter().copied().filter(move |object| object.is_kind(kind))
    }

    /// Returns the first visible object with this kind and name.
    pub(super) fn get(&self, kind: &'m str, name: &'m str) -> Option<&'m KubernetesObject> {
        self.visible_by_name.get(&(kind, name))?.first().copied()
    }

    /// Like [`ObjectGroup::get`], but falls back on an object in another folder if it is the only one with this kind and name.
    pub(super) fn get_in_any_folder(&self, kind: &'m str, name: &'m str) -> Option<&'m KubernetesObject> {
        self.get(kind, name).or_else(|| self.context.unique_object(kind, name))
    }

    /// Returns the overlays of the group that may change containers.
    pub(super) fn patching_overlays(&self) -> impl Iterator<Item = &'m KustomizeOverlay> {
        self.overlays.iter().copied().filter(|overlay| overlay.first_change.is_some())
    }

    pub(super) fn has_patches(&self) -> bool {
        self.patching_overlays().next().is_some()
    }

    /// Returns the namespace that `object` declares, or else that of the kustomization in the group's folder, or else `""`.
    ///
    /// Overlays in other folders are ignored, because each is only one of the ways to apply the object.
    pub(super) fn namespace_of(&self, object: &'m KubernetesObject) -> &'m str {
        let declared = object.namespace();
        if !declared.is_empty() {
            return declared;
        }

        let overlays = self.context.overlays.including_object(object);
        let kustomization = overlays.into_iter().find(|overlay| overlay.is_in_folder(self.folder));
        kustomization.and_then(|overlay| overlay.namespace.as_deref()).unwrap_or("")
    }

    /// Returns the keys and values in `data` of a ConfigMap or `stringData` of a Secret, if they are known.
    ///
    /// The object may be in the group, be the only one with its name in another folder, or come from a `configMapGenerator`.
    pub(super) fn plain_text_data(&self, kind: &'m str, name: &'m str) -> Option<Vec<(Text, Text)>> {
        let in_other_folder =
            || self.context.unique_object(kind, name).filter(|object| self.can_use_as_written(object));
        if let Some(object) = self.get(kind, name).or_else(in_other_folder) {
            let key = if kind == "Secret" { "stringData" } else { "data" };
            if !object.root.has(key) || object.has_syntax_error {
                return None;
            }
            return Some(object.root.pairs(key));
        }

        // With several overlays, it is unknown whose generator applies.
        let mut overlays = self.patching_overlays();
        match (overlays.next(), overlays.next()) {
            (Some(overlay), None) if kind == "ConfigMap" => overlay.generated_config_maps.get(name).cloned(),
            _ => None,
        }
    }

    /// Returns `true` if an object from another folder may be in the namespace of the workloads, and no overlay of the group edits it.
    fn can_use_as_written(&self, object: &KubernetesObject) -> bool {
        let namespace = object.namespace();
        let may_share_namespace =
            namespace.is_empty() || self.workload_namespaces.iter().all(|other| *other == namespace);
        may_share_namespace && !self.patching_overlays().any(|overlay| overlay.may_edit(object))
    }
}
