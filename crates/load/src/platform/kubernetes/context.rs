//! Lookups across all folders: objects by name, pod labels, and the overlays and scripts that may change an object.

use super::kustomize::KustomizeOverlays;
use super::labels::PodLabel;
use super::objects::{KubernetesObject, KubernetesObjects};
use super::operators::release::InstalledOperators;
use super::script_actions::ScriptActions;
use super::substitution::is_literal;
use crate::platform::builds::ImageBuilds;
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;

/// Objects by kind and name.
pub(super) type ObjectsByName<'m> = HashMap<(&'m str, &'m str), Vec<&'m KubernetesObject>>;

/// The context that all groups of objects share.
pub(super) struct ManifestContext<'m> {
    pub(super) reader: &'m Reader<'m>,
    pub(super) scripts: &'m ScriptActions,
    pub(super) builds: &'m ImageBuilds,
    pub(super) overlays: &'m KustomizeOverlays,
    pub(super) strimzi: &'m InstalledOperators,
    /// The budget for the pods of all StatefulSets and operators.
    pub(super) budget: &'m Budget,
    /// The objects that are applied as written, apart from those in samples such as `secret.example.yaml`.
    written_objects: ObjectsByName<'m>,
    /// The names of the Secrets that an `ExternalSecret` may fill.
    external_secrets: HashSet<&'m str>,
    /// The labels of all pods. A value with a placeholder is `None`.
    pod_labels: HashSet<(String, Option<String>)>,
}

impl<'m> ManifestContext<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        objects: &'m KubernetesObjects,
        overlays: &'m KustomizeOverlays,
        scripts: &'m ScriptActions,
        builds: &'m ImageBuilds,
        strimzi: &'m InstalledOperators,
        budget: &'m Budget,
    ) -> ManifestContext<'m> {
        let is_sample = |object: &KubernetesObject| {
            let file_name = path::file_name(reader.sources.name(object.file()));
            contains_any(file_name, &["example.", "sample.", "template."])
        };
        let written_objects = index_by_name(objects.applied_as_written().filter(|object| !is_sample(object)));

        let applied = objects.applied(&reader.sources).map(|(_, object)| object);
        let external_secrets = applied
            .clone()
            .filter(|object| object.is_kind("ExternalSecret"))
            .flat_map(|object| [object.name(), object.root.str("spec.target.name")])
            .collect();
        let pod_labels = applied
            .filter_map(KubernetesObject::pod_template)
            .flat_map(|pod| pod.string_pairs("metadata.labels"))
            .map(|(key, value)| (key, is_literal(&value).then_some(value)))
            .collect();

        ManifestContext {
            reader,
            scripts,
            builds,
            overlays,
            strimzi,
            budget,
            written_objects,
            external_secrets,
            pod_labels,
        }
    }

    /// Returns `true` if a pod in any folder has this label, or has its key with a placeholder as the value.
    pub(super) fn any_pod_may_have_label(&self, (key, value): &PodLabel) -> bool {
        self.pod_labels.contains(&(key.clone(), Some(value.clone())))
            || self.pod_labels.contains(&(key.clone(), None))
    }

    /// Returns the object with this kind and name if exactly one is written in all folders.
    ///
    /// Returns `None` if a script creates or patches the object, or an `ExternalSecret` fills it, because the manifest may then differ
    /// from what is in the cluster.
    pub(super) fn unique_object(&self, kind: &'m str, name: &'m str) -> Option<&'m KubernetesObject> {
        let [object] = self.written_objects.get(&(kind, name))?.as_slice() else { return None };
        let is_external_secret = kind == "Secret" && self.external_secrets.contains(name);
        if is_external_secret || self.scripts.has_kubectl_call(&["create", "patch"], object) {
            return None;
        }
        Some(object)
    }

    /// Returns `true` if an overlay or `kubectl patch` may change `object`.
    pub(super) fn may_be_patched(&self, object: &KubernetesObject) -> bool {
        self.overlays.including_object(object).iter().any(|overlay| overlay.may_edit(object))
            || self.scripts.has_kubectl_call(&["patch"], object)
    }

    /// Returns `true` if an overlay or `kubectl patch` may set `key` anywhere in `object`.
    ///
    /// This is also true for an object with a syntax error, because the key may come after the error.
    pub(super) fn may_set_key(&self, object: &KubernetesObject, key: &str) -> bool {
        object.has_syntax_error
            || self.overlays.including_object(object).iter().any(|overlay| overlay.may_set_key(object, key))
            || self.scripts.has_kubectl_call(&["patch"], object)
    }

    /// Returns `true` if an overlay adds labels to the selectors or pod templates in `object`.
    pub(super) fn gets_labels(&self, object: &KubernetesObject) -> bool {
        self.overlays.including_object(object).iter().any(|overlay| overlay.adds_labels)
    }

    /// Returns `true` if Flux or `envsubst` is known to replace each `${NAME}` in `object`.
    pub(super) fn is_substituted(&self, object: &KubernetesObject) -> bool {
        self.overlays.including_object(object).iter().any(|overlay| overlay.substitutes_variables)
            || self.scripts.runs_envsubst_on(self.reader.sources.name(object.file()))
    }
}

pub(super) fn index_by_name<'m>(objects: impl Iterator<Item = &'m KubernetesObject>) -> ObjectsByName<'m> {
    let mut index = ObjectsByName::default();
    for object in objects {
        index.entry((object.kind.as_str(), object.name())).or_default().push(object);
    }
    index
}
