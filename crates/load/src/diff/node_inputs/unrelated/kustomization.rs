//! Decides which entries of a kustomization only concern other programs, by the names that the nodes' objects mention.

use super::spans::{blank_spans, object_contains};
use crate::platform::kubernetes::kustomize::{PATCH_KEYS, PatchTarget, patch_bodies};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{OPERATOR_KINDS, is_server_chart_or_image};
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::neighbour;
use kraftlint_model::UnreadKind;
use kraftlint_model::diff::node_inputs::InputFile;

/// The kinds that only affect a node if the object defines the node, or if the node refers to it by name.
const KINDS_LINKED_BY_NAME: [&str; 6] =
    ["ConfigMap", "DaemonSet", "Deployment", "HelmRelease", "Secret", "StatefulSet"];

/// Tells the names and kustomization entries that concern the nodes from those that do not.
pub(in crate::diff::node_inputs) struct UnrelatedParts<'u> {
    reader: &'u Reader<'u>,
    objects: &'u KubernetesObjects,
    /// The names of the objects that define nodes, or may do so.
    node_object_names: HashSet<&'u str>,
    /// Every word in the values of those objects, and of the patches that may apply to them.
    mentioned_words: HashSet<String>,
}

impl<'u> UnrelatedParts<'u> {
    pub(in crate::diff::node_inputs) fn new(
        reader: &'u Reader<'u>,
        model: &Model,
        objects: &'u KubernetesObjects,
    ) -> UnrelatedParts<'u> {
        let mut unrelated = UnrelatedParts {
            reader,
            objects,
            node_object_names: HashSet::default(),
            mentioned_words: HashSet::default(),
        };
        for object in
            possible_node_objects(model, objects).into_iter().filter(|object| !object.name().is_empty())
        {
            unrelated.node_object_names.insert(object.name());
            unrelated.add_words(&object.root);
        }
        for kustomization in objects.written.iter().filter(|object| object.is_kind("Kustomization")) {
            unrelated.add_words_of_patches(kustomization);
        }
        unrelated
    }

    /// Returns `true` if an object that may define a node, or a patch for one, mentions `name`.
    pub(in crate::diff::node_inputs) fn is_mentioned_by_node(&self, name: &str) -> bool {
        self.mentioned_words.contains(name)
    }

    /// Returns a kustomization `file` with its unrelated entries blanked out. Any other file is returned unchanged.
    pub(in crate::diff::node_inputs) fn blank_unrelated_entries(&self, file: InputFile) -> InputFile {
        if !is_kustomization(&file.name) {
            return file;
        }
        let Some(KubernetesObject { root, .. }) = file.id.and_then(|id| self.objects.written_in(id).first())
        else {
            return file;
        };
        // The names of the objects in a chart or a remote base are unknown, so any entry may concern a node.
        if root.has("helmCharts") || has_remote_base(root) {
            return file;
        }

        let folder = path::parent(&file.name);
        let mut spans = Vec::new();
        for (key, value) in root.entries() {
            let entries = value.list();
            let unrelated =
                entries.iter().filter(|entry| self.is_unrelated_entry(folder, key.as_str(), entry));
            let entry_spans = Vec::from_iter(unrelated.filter_map(YamlValue::place));
            // If no entry remains, the key goes too, so that adding the first unrelated entry makes no difference.
            if !entries.is_empty() && entry_spans.len() == entries.len() {
                spans.extend(value.place().map(|list_span| key.place().cover(list_span)));
            }
            spans.extend(entry_spans);
        }
        blank_spans(file, &spans)
    }

    /// Returns `true` if an `entry` under `key` of the kustomization in `folder` only concerns other programs, or is compared elsewhere.
    pub(in crate::diff::node_inputs) fn is_unrelated_entry(
        &self,
        folder: &str,
        key: &str,
        entry: &YamlValue,
    ) -> bool {
        match key {
            // A manifest that was read is compared without the overlay.
            "resources" => self.reader.sources.find(&path::join(folder, entry.as_str())).is_some(),
            "images" | "replicas" | "configMapGenerator" | "secretGenerator" => {
                self.is_unrelated_name(entry.str("name")) && !is_server_chart_or_image(entry.str("newName"))
            }
            _ if PATCH_KEYS.contains(&key) => {
                let bodies = patch_bodies(self.reader, self.objects, folder, entry);
                bodies.iter().all(|body| self.is_unrelated_target(&PatchTarget::from_patch(entry, body)))
            }
            _ => false,
        }
    }

    fn add_words(&mut self, root: &YamlValue) {
        for (_, value) in root.walk() {
            let words = value.as_str().split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
            self.mentioned_words.extend(words.map(str::to_owned));
        }
    }

    /// Adds the words of each patch in `kustomization` that may apply to a node.
    fn add_words_of_patches(&mut self, kustomization: &KubernetesObject) {
        let folder = path::parent(self.reader.sources.name(kustomization.file()));
        for patch in PATCH_KEYS.iter().flat_map(|key| kustomization.root.items(key)) {
            for body in patch_bodies(self.reader, self.objects, folder, patch) {
                if !self.is_unrelated_target(&PatchTarget::from_patch(patch, &body)) {
                    self.add_words(&body);
                }
            }
        }
    }

    fn is_unrelated_target(&self, target: &PatchTarget) -> bool {
        target.leaves_nodes_unchanged
            || (KINDS_LINKED_BY_NAME.contains(&target.kind.as_str()) && self.is_unrelated_name(&target.name))
    }

    /// Returns `true` if the object or image called `name` has nothing to do with any node.
    fn is_unrelated_name(&self, name: &str) -> bool {
        // `api` for the image `registry.example.com/shop/api:1.2`.
        let base_name = path::file_name(name).split([':', '@']).next().unwrap_or_default();
        if base_name.is_empty() || self.is_mentioned_by_node(base_name) || is_server_chart_or_image(base_name)
        {
            return false;
        }
        // A known program such as `kafka-ui` is unrelated, even if a node's object is called `kafka`.
        if neighbour::of_image(name).is_some() {
            return true;
        }

        // Another overlay may have added a prefix or a suffix to the name of a node's object.
        let may_be_renamed_node =
            self.node_object_names.iter().any(|node_name| base_name.contains(node_name));
        let may_be_operator = name.contains("operator") || name.contains("strimzi");
        !may_be_renamed_node && !may_be_operator
    }
}

/// Returns the operators' resources, and the objects that contain a node, a Bitnami release or unread input other than an overlay.
fn possible_node_objects<'o>(model: &Model, objects: &'o KubernetesObjects) -> Vec<&'o KubernetesObject> {
    let unread = model
        .unread_deployments
        .iter()
        .filter(|unread| unread.kind != UnreadKind::Overlay)
        .map(|unread| unread.span);
    let releases = model.bitnami_releases.iter().map(|release| release.place);
    let spans: HashSet<Span> =
        model.nodes.iter().map(|node| node.anchor).chain(unread).chain(releases).collect();

    let mut node_objects = Vec::from_iter(
        objects.written.iter().filter(|object| OPERATOR_KINDS.contains(&object.kind.as_str())),
    );
    for span in spans {
        node_objects
            .extend(objects.written_in(span.file).iter().filter(|object| object_contains(object, span)));
    }
    node_objects
}

fn has_remote_base(kustomization: &YamlValue) -> bool {
    let mut entries =
        ["resources", "bases"].into_iter().flat_map(|key| kustomization.items(key)).map(YamlValue::as_str);
    entries.any(|entry| entry.contains("://") || entry.starts_with("github.com/"))
}
