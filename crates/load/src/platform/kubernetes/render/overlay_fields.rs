//! The fields that Kustomize may be given, and which of them name files.
//!
//! They are those of `api/types` and `api/internal/builtins` in Kustomize 5.8, without plugins, generators and Helm charts.

use FieldShape::{Fields, List, Names, OrFile, Pairs, Scalar, Secret};

/// What a field may contain.
#[derive(Clone, Copy)]
pub(super) enum FieldShape {
    /// A text, a number or a boolean, which Kustomize never takes for a path.
    Scalar,
    /// Scalars under any keys, such as labels.
    Pairs,
    List(&'static FieldShape),
    /// A mapping with these keys and no others.
    Fields(&'static [(&'static [&'static str], FieldShape)]),
    /// A text that Kustomize opens, or downloads if it looks like an address.
    Names(OverlayReference),
    /// This shape, or only the path of a file.
    OrFile(&'static FieldShape),
    /// This shape; its texts and files are never shown.
    Secret(&'static FieldShape),
}

/// What a path leads to.
#[derive(Clone, Copy)]
pub(super) enum OverlayReference {
    /// A file whose content names no other file.
    File,
    /// The same as `PATH` or `KEY=PATH`.
    KeyAndFile,
    /// A manifest, or a folder with a kustomization.
    Resource,
    /// A folder whose kustomization also changes the resources before it.
    Component,
    /// A file with patches, or the patches themselves.
    Patch,
    /// A file with transformers, or the transformers themselves.
    Transformer,
}

const FILE: FieldShape = Names(OverlayReference::File);

pub(super) const KUSTOMIZATION: FieldShape = Fields(&[
    (&["apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"], Scalar),
    (&["metadata"], METADATA),
    (&["resources", "bases"], List(&Names(OverlayReference::Resource))),
    (&["components"], List(&Names(OverlayReference::Component))),
    (&["crds", "configurations"], List(&FILE)),
    (&["openapi"], Fields(&[(&["version"], Scalar), (&["path"], FILE)])),
    // Releases before 5 also take a list of paths for `patches`.
    (&["patches", "patchesJson6902"], List(&OrFile(&PATCH))),
    (&["patchesStrategicMerge"], List(&Names(OverlayReference::Patch))),
    (&["replacements"], List(&REPLACEMENT)),
    (&["transformers"], List(&Names(OverlayReference::Transformer))),
    (&["configMapGenerator"], List(&CONFIG_MAP)),
    (&["secretGenerator"], List(&SECRET)),
    (&["generatorOptions"], GENERATOR_OPTIONS),
    (&["commonLabels", "commonAnnotations"], Pairs),
    (&["labels"], List(&LABELS)),
    (&["images", "imageTags"], List(&IMAGE)),
    (&["replicas"], List(&REPLICAS)),
    (&["vars"], List(&VARIABLE)),
    (&["sortOptions"], SORT_OPTIONS),
    (&["buildMetadata"], List(&Scalar)),
]);

/// The transformers that are built in and read no file, without the `Transformer` at the end.
pub(super) const TRANSFORMERS: [&str; 8] =
    ["Annotations", "ImageTag", "Label", "Namespace", "Prefix", "PrefixSuffix", "ReplicaCount", "Suffix"];

/// The fields of all of these.
pub(super) const TRANSFORMER: FieldShape = Fields(&[
    (&["apiVersion", "kind", "prefix", "suffix", "unsetOnly", "setRoleBindingSubjects"], Scalar),
    (&["metadata"], METADATA),
    (&["labels", "annotations"], Pairs),
    (&["imageTag"], IMAGE),
    (&["replica"], REPLICAS),
    (&["fieldSpecs"], List(&FIELD_SPEC)),
]);

const METADATA: FieldShape = Fields(&[(&["name", "namespace"], Scalar), (&["labels", "annotations"], Pairs)]);

const PATCH: FieldShape =
    Fields(&[(&["path"], FILE), (&["patch"], Scalar), (&["target"], SELECTOR), (&["options"], Pairs)]);

const SELECTOR: FieldShape = Fields(&[
    (&["group", "version", "kind", "name", "namespace"], Scalar),
    (&["labelSelector", "annotationSelector"], Scalar),
]);

const REPLACEMENT: FieldShape = Fields(&[
    (&["path"], FILE),
    (&["sourceValue"], Scalar),
    (&["source"], REPLACEMENT_SOURCE),
    (&["targets"], List(&REPLACEMENT_TARGET)),
]);

const REPLACEMENT_SOURCE: FieldShape = Fields(&[
    (&["group", "version", "kind", "name", "namespace", "fieldPath"], Scalar),
    (&["options"], FIELD_OPTIONS),
]);

const REPLACEMENT_TARGET: FieldShape = Fields(&[
    (&["select"], SELECTOR),
    (&["reject"], List(&SELECTOR)),
    (&["fieldPaths"], List(&Scalar)),
    (&["options"], FIELD_OPTIONS),
]);

const FIELD_OPTIONS: FieldShape = Fields(&[(&["delimiter", "index", "encoding", "create"], Scalar)]);

const CONFIG_MAP: FieldShape = Fields(&[
    (&["name", "namespace", "behavior"], Scalar),
    (&["options"], GENERATOR_OPTIONS),
    (&["literals"], List(&Scalar)),
    (&["files"], List(&Names(OverlayReference::KeyAndFile))),
    (&["envs"], List(&FILE)),
    (&["env"], FILE),
]);

const SECRET: FieldShape = Fields(&[
    (&["name", "namespace", "behavior", "type"], Scalar),
    (&["options"], GENERATOR_OPTIONS),
    (&["literals"], Secret(&List(&Scalar))),
    (&["files"], Secret(&List(&Names(OverlayReference::KeyAndFile)))),
    (&["envs"], Secret(&List(&FILE))),
    (&["env"], Secret(&FILE)),
]);

const GENERATOR_OPTIONS: FieldShape =
    Fields(&[(&["labels", "annotations"], Pairs), (&["disableNameSuffixHash", "immutable"], Scalar)]);

const LABELS: FieldShape = Fields(&[
    (&["pairs"], Pairs),
    (&["includeSelectors", "includeTemplates", "includeVolumeClaimTemplates"], Scalar),
    (&["fields"], List(&FIELD_SPEC)),
]);

/// Its `path` leads to a field, not to a file.
const FIELD_SPEC: FieldShape = Fields(&[(&["group", "version", "kind", "path", "create"], Scalar)]);

const IMAGE: FieldShape = Fields(&[(&["name", "newName", "newTag", "tagSuffix", "digest"], Scalar)]);

const REPLICAS: FieldShape = Fields(&[(&["name", "count"], Scalar)]);

const VARIABLE: FieldShape = Fields(&[
    (&["name"], Scalar),
    (&["objref"], Fields(&[(&["apiVersion", "group", "version", "kind", "name", "namespace"], Scalar)])),
    (&["fieldref"], Fields(&[(&["fieldPath"], Scalar)])),
]);

const SORT_OPTIONS: FieldShape = Fields(&[
    (&["order"], Scalar),
    (&["legacySortOptions"], Fields(&[(&["orderFirst", "orderLast"], List(&Scalar))])),
]);

/// The name and the shape of the field that Kustomize takes `key` for. It ignores the case of letters.
pub(super) fn field(
    fields: &[(&[&'static str], FieldShape)],
    key: &str,
) -> Option<(&'static str, FieldShape)> {
    for (names, shape) in fields {
        if let Some(name) = names.iter().find(|name| name.eq_ignore_ascii_case(key)) {
            return Some((name, *shape));
        }
    }
    None
}
