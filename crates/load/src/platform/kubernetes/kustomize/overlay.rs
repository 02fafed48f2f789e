//! Summarises what one kustomization may change in the manifests that it includes, without building it.

use super::patch_target::PatchTarget;
use super::references::{patch_bodies, resolve_components};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::platform::kubernetes::operators::kinds;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::neighbour;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;

/// The keys of a kustomization that leave containers unchanged.
pub(crate) const HARMLESS_KEYS: [&str; 9] = [
    "apiVersion",
    "kind",
    "metadata",
    "resources",
    "bases",
    "namespace",
    "labels",
    "commonLabels",
    "commonAnnotations",
];

/// The keys that generate ConfigMaps or replace images, but neither patch nor rename objects.
const NON_PATCHING_KEYS: [&str; 3] = ["configMapGenerator", "generatorOptions", "images"];

/// The keys, apart from patches, whose entries name what they change.
const TARGETED_KEYS: [&str; 3] = ["replicas", "secretGenerator", "components"];

/// The keys that list patches.
pub(crate) const PATCH_KEYS: [&str; 3] = ["patches", "patchesStrategicMerge", "patchesJson6902"];

/// The keys with which a Flux `Kustomization` changes the manifests that it applies.
const FLUX_CHANGE_KEYS: [&str; 9] = [
    "commonMetadata",
    "components",
    "images",
    "namePrefix",
    "nameSuffix",
    "patches",
    "patchesStrategicMerge",
    "postBuild",
    "targetNamespace",
];

/// The effects of a `kustomization.yaml`, or of the Kustomize options in a resource of Flux or Argo CD.
pub(crate) struct KustomizeOverlay {
    /// The folder of the kustomization; `None` for a resource of Flux or Argo CD.
    pub(crate) folder: Option<String>,
    /// The entries of `resources`, as they are written.
    pub(crate) resources: Vec<Text>,
    pub(crate) namespace: Option<String>,
    /// Whether the overlay adds labels to selectors or pod templates.
    pub(crate) adds_labels: bool,
    /// Whether the overlay may give resources the label `strimzi.io/cluster`.
    pub(crate) may_add_cluster_label: bool,
    pub(crate) adds_annotations: bool,
    /// Whether Flux replaces each `${NAME}`, because of `postBuild`.
    pub(crate) substitutes_variables: bool,
    /// The location of an entry such as `namePrefix` that renames Services or adds unknown ones.
    pub(crate) renaming_entry: Option<Span>,
    /// The location of the first entry that may change a container.
    pub(crate) first_change: Option<Span>,
    /// The data of each ConfigMap that is generated from `literals`, by name. Empty if the overlay may also patch objects.
    pub(crate) generated_config_maps: HashMap<String, Vec<(Text, Text)>>,
    /// The folders of all kustomizations that the overlay applies, including its own.
    pub(super) layers: Vec<String>,
    /// The files that contain the overlay's patches, and that may look like manifests.
    pub(super) patch_files: HashSet<FileId>,
    /// Whether the overlay has a change that cannot be narrowed down to named objects, such as a transformer.
    pub(super) may_change_any_container: bool,
    /// Whether a change mentions Kafka, or modifies an existing ConfigMap or Secret.
    may_change_kafka: bool,
    /// What each patch, generator and entry of `replicas` applies to.
    targets: Vec<PatchTarget>,
}

impl KustomizeOverlay {
    /// Reads `kustomization` and its components. `folder` is `None` for a resource of Flux or Argo CD.
    pub(super) fn read(
        reader: &Reader<'_>,
        objects: &KubernetesObjects,
        kustomization: &YamlValue,
        folder: Option<&str>,
    ) -> KustomizeOverlay {
        let mut overlay = KustomizeOverlay::read_without_components(reader, objects, kustomization, folder);
        let components = resolve_components(reader, objects, kustomization, folder);
        // A component outside the input files may change anything.
        if components.has_unresolved {
            overlay.targets.push(PatchTarget::unknown());
            overlay.may_change_any_container = true;
        }

        for (folder, component) in components.resolved {
            let component =
                KustomizeOverlay::read_without_components(reader, objects, component, Some(&folder));
            overlay.merge_component(component);
        }
        overlay
    }

    fn read_without_components(
        reader: &Reader<'_>,
        objects: &KubernetesObjects,
        kustomization: &YamlValue,
        folder: Option<&str>,
    ) -> KustomizeOverlay {
        // In a `kustomization.yaml`, any unknown key may be a change. A Flux resource also has unrelated keys, such as `interval`.
        let is_change = |key: &str| {
            if folder.is_some() { !HARMLESS_KEYS.contains(&key) } else { FLUX_CHANGE_KEYS.contains(&key) }
        };
        let changes = || kustomization.entries().iter().filter(|(key, _)| is_change(key.as_str()));
        // Any other change, such as a patch, may alter a generated ConfigMap, so its data would be unknown.
        let only_generates = changes().all(|(key, _)| NON_PATCHING_KEYS.contains(&key.as_str()));
        let generators = if only_generates { kustomization.items("configMapGenerator") } else { &[] };

        let mut overlay = KustomizeOverlay {
            folder: folder.map(str::to_owned),
            resources: kustomization.texts("resources"),
            namespace: kustomization.text("namespace").map(|name| name.as_str().to_owned()),
            adds_labels: adds_pod_labels(kustomization),
            may_add_cluster_label: kustomization.walk().any(|(key, _)| key == CLUSTER_LABEL),
            adds_annotations: kustomization.has("commonAnnotations") || kustomization.has("commonMetadata"),
            substitutes_variables: kustomization.has("postBuild"),
            renaming_entry: ["namePrefix", "nameSuffix", "helmCharts"]
                .iter()
                .find_map(|key| kustomization.span(key)),
            first_change: changes().next().map(|(key, _)| key.place()),
            generated_config_maps: generators.iter().filter_map(literal_config_map).collect(),
            layers: Vec::new(),
            patch_files: HashSet::default(),
            may_change_any_container: changes().any(|(key, _)| !has_known_effect(key.as_str())),
            may_change_kafka: changes().any(|(key, value)| entry_may_change_kafka(key.as_str(), value)),
            targets: Vec::new(),
        };
        overlay.add_targets(reader, objects, kustomization);
        overlay
    }

    /// Records what the generators, patches and transformers of `kustomization` apply to.
    ///
    /// Also records the patch files, and whether the patches may change Kafka or any container.
    fn add_targets(&mut self, reader: &Reader<'_>, objects: &KubernetesObjects, kustomization: &YamlValue) {
        // An entry of `replicas` applies to a workload of any kind.
        for (key, kind) in
            [("replicas", ""), ("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")]
        {
            self.targets.extend(
                kustomization.items(key).iter().map(|entry| PatchTarget::from_named_entry(kind, entry)),
            );
        }

        for patch in PATCH_KEYS.into_iter().flat_map(|key| kustomization.items(key)) {
            for body in patch_bodies(reader, objects, self.folder.as_deref().unwrap_or(""), patch) {
                let target = PatchTarget::from_patch(patch, &body);
                let may_be_for_node = !target.leaves_nodes_unchanged && !target.may_be_client();
                self.may_change_kafka |= may_be_for_node && (patch.mentions_kafka() || body.mentions_kafka());
                self.patch_files.extend(body.place().map(|place| place.file));
                self.targets.push(target);
            }
        }

        // These are not interpreted, so they may change anything.
        for key in ["replacements", "transformers"] {
            if kustomization.has(key) {
                self.targets.push(PatchTarget::unknown());
            }
        }

        // A target without a name may match any workload.
        self.may_change_any_container |=
            self.targets.iter().any(|target| target.name.is_empty() && !target.leaves_nodes_unchanged);
    }

    /// Adds the effects of `component` to this overlay. A component that sets a namespace is assumed to change any container.
    fn merge_component(&mut self, component: KustomizeOverlay) {
        self.targets.extend(component.targets);
        self.patch_files.extend(component.patch_files);
        self.renaming_entry = self.renaming_entry.or(component.renaming_entry);
        self.adds_labels |= component.adds_labels;
        self.may_add_cluster_label |= component.may_add_cluster_label;
        self.adds_annotations |= component.adds_annotations;
        self.may_change_any_container |= component.may_change_any_container || component.namespace.is_some();
        self.may_change_kafka |= component.may_change_kafka;
    }

    pub(crate) fn is_in_folder(&self, folder: &str) -> bool {
        self.folder.as_deref() == Some(folder)
    }

    /// Returns `true` if `object` is in a file that contains a patch of this overlay.
    pub(crate) fn uses_as_patch(&self, object: &KubernetesObject) -> bool {
        self.patch_files.contains(&object.file())
    }

    /// Returns `true` if a patch or generator may change `object`.
    ///
    /// For an operator's resource, only changes to settings, ids and disks are considered.
    pub(crate) fn may_edit(&self, object: &KubernetesObject) -> bool {
        // A patch file may look like an operator's resource, but is never a complete one.
        let is_operator_resource = kinds::is_operator_resource(object) && !self.uses_as_patch(object);
        let is_harmless = |target: &PatchTarget| is_operator_resource && target.leaves_settings_unchanged;
        !self.targets_matching(object).all(is_harmless)
    }

    /// Returns `true` if a patch may set `key` in `object`, at any depth.
    pub(crate) fn may_set_key(&self, object: &KubernetesObject, key: &str) -> bool {
        self.targets_matching(object).any(|target| target.may_set_key(key))
    }

    pub(super) fn replaces_setting(&self, object: &KubernetesObject, setting: &str) -> bool {
        self.targets_matching(object).any(|target| target.replaced_settings.contains(setting))
    }

    pub(crate) fn may_scale(&self, workload: &KubernetesObject) -> bool {
        self.targets.iter().any(|target| target.sets_replicas && target.matches(workload))
    }

    /// Returns `true` if the overlay may change the Kafka workload called `name`, or a ConfigMap that is named after it.
    pub(crate) fn may_change_node(&self, name: &str) -> bool {
        self.may_change_any_container
            || self.may_change_kafka
            || self.targets.iter().any(|target| target.may_target_node(name))
    }

    fn targets_matching(&self, object: &KubernetesObject) -> impl Iterator<Item = &PatchTarget> {
        self.targets.iter().filter(move |target| target.matches(object))
    }
}

/// Returns `true` if the value of `key` shows which objects it changes.
fn has_known_effect(key: &str) -> bool {
    NON_PATCHING_KEYS.contains(&key) || TARGETED_KEYS.contains(&key) || PATCH_KEYS.contains(&key)
}

fn adds_pod_labels(kustomization: &YamlValue) -> bool {
    let reaches_pods =
        |entry: &YamlValue| entry.is_true("includeSelectors") || entry.is_true("includeTemplates");
    kustomization.has("commonLabels") || kustomization.items("labels").iter().any(reaches_pods)
}

/// Returns `true` if a top-level entry of a kustomization mentions Kafka, or modifies an existing ConfigMap or Secret with `behavior`.
fn entry_may_change_kafka(key: &str, value: &YamlValue) -> bool {
    // Components and patches are read and checked one by one.
    if key == "components" || PATCH_KEYS.contains(&key) {
        return false;
    }
    // An image such as `kafka-ui` mentions Kafka, but is not that of a node.
    if key == "images" {
        return value
            .list()
            .iter()
            .any(|image| image.mentions_kafka() && neighbour::of_image(image.str("name")).is_none());
    }
    value.mentions_kafka() || value.list().iter().any(|generator| generator.has("behavior"))
}

/// Returns the name and data of the ConfigMap that an entry of `configMapGenerator` creates, if all its data is in `literals`.
fn literal_config_map(generator: &YamlValue) -> Option<(String, Vec<(Text, Text)>)> {
    if ["envs", "env", "files", "behavior"].iter().any(|key| generator.has(key)) {
        return None;
    }

    let mut data = Vec::new();
    for literal in &generator.command_words("literals")?.words {
        let (key, value) = literal.slice().split_once(b'=')?;
        data.push((key.to_text(), without_quotes(value).to_text()));
    }
    Some((generator.str("name").to_owned(), data))
}

/// Removes one pair of matching quotes around `value`, as Kustomize does for `KEY="value"`.
fn without_quotes(value: Slice<'_>) -> Slice<'_> {
    let text = value.as_str();
    let is_quoted =
        text.len() > 1 && ['"', '\''].iter().any(|quote| text.starts_with(*quote) && text.ends_with(*quote));
    if is_quoted { value.range(1..text.len() - 1) } else { value }
}
