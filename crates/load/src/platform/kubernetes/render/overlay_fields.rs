//! The fields that Kustomize may be given, and which of them name files.
//!
//! They are those of `api/types` and `api/internal/builtins` in Kustomize 5.8, without plugins, generators and Helm charts.

use Shape::{Fields, List, Names, OrFile, Pairs, Scalar, Secret};

/// What a field may contain.
#[derive(Clone, Copy)]
pub(super) enum Shape {
    /// A text, a number or a boolean, which Kustomize never takes for a path.
    Scalar,
    /// Scalars under any keys, such as labels.
    Pairs,
    List(&'static Shape),
    /// A mapping with these keys and no others.
    Fields(&'static [(&'static [&'static str], Shape)]),
    /// A text that Kustomize opens, or downloads if it looks like an address.
    Names(Reference),
    /// This shape, or only the path of a file.
    OrFile(&'static Shape),
    /// This shape; its texts and files are never shown.
    Secret(&'static Shape),
}

/// What a path leads to.
#[derive(Clone, Copy)]
pub(super) enum Reference {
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

const FILE: Shape = Names(Reference::File);

pub(super) const KUSTOMIZATION: Shape = Fields(&[
    (&["apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"], Scalar),
    (&["metadata"], METADATA),
    (&["resources", "bases"], List(&Names(Reference::Resource))),
    (&["components"], List(&Names(Reference::Component))),
    (&["crds", "configurations"], List(&FILE)),
    (&["openapi"], Fields(&[(&["version"], Scalar), (&["path"], FILE)])),
    // Releases before 5 also take a list of paths for `patches`.
    (&["patches", "patchesJson6902"], List(&OrFile(&PATCH))),
    (&["patchesStrategicMerge"], List(&Names(Reference::Patch))),
    (&["replacements"], List(&REPLACEMENT)),
    (&["transformers"], List(&Names(Reference::Transformer))),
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
pub(super) const TRANSFORMER: Shape = Fields(&[
    (&["apiVersion", "kind", "prefix", "suffix", "unsetOnly", "setRoleBindingSubjects"], Scalar),
    (&["metadata"], METADATA),
    (&["labels", "annotations"], Pairs),
    (&["imageTag"], IMAGE),
    (&["replica"], REPLICAS),
    (&["fieldSpecs"], List(&FIELD_SPEC)),
]);

const METADATA: Shape = Fields(&[(&["name", "namespace"], Scalar), (&["labels", "annotations"], Pairs)]);

const PATCH: Shape =
    Fields(&[(&["path"], FILE), (&["patch"], Scalar), (&["target"], SELECTOR), (&["options"], Pairs)]);

const SELECTOR: Shape = Fields(&[
    (&["group", "version", "kind", "name", "namespace"], Scalar),
    (&["labelSelector", "annotationSelector"], Scalar),
]);

const REPLACEMENT: Shape = Fields(&[
    (&["path"], FILE),
    (&["sourceValue"], Scalar),
    (&["source"], REPLACEMENT_SOURCE),
    (&["targets"], List(&REPLACEMENT_TARGET)),
]);

const REPLACEMENT_SOURCE: Shape = Fields(&[
    (&["group", "version", "kind", "name", "namespace", "fieldPath"], Scalar),
    (&["options"], FIELD_OPTIONS),
]);

const REPLACEMENT_TARGET: Shape = Fields(&[
    (&["select"], SELECTOR),
    (&["reject"], List(&SELECTOR)),
    (&["fieldPaths"], List(&Scalar)),
    (&["options"], FIELD_OPTIONS),
]);

const FIELD_OPTIONS: Shape = Fields(&[(&["delimiter", "index", "encoding", "create"], Scalar)]);

const CONFIG_MAP: Shape = Fields(&[
    (&["name", "namespace", "behavior"], Scalar),
    (&["options"], GENERATOR_OPTIONS),
    (&["literals"], List(&Scalar)),
    (&["files"], List(&Names(Reference::KeyAndFile))),
    (&["envs"], List(&FILE)),
    (&["env"], FILE),
]);

const SECRET: Shape = Fields(&[
    (&["name", "namespace", "behavior", "type"], Scalar),
    (&["options"], GENERATOR_OPTIONS),
    (&["literals"], Secret(&List(&Scalar))),
    (&["files"], Secret(&List(&Names(Reference::KeyAndFile)))),
    (&["envs"], Secret(&List(&FILE))),
    (&["env"], Secret(&FILE)),
]);

const GENERATOR_OPTIONS: Shape =
    Fields(&[(&["labels", "annotations"], Pairs), (&["disableNameSuffixHash", "immutable"], Scalar)]);

const LABELS: Shape = Fields(&[
    (&["pairs"], Pairs),
    (&["includeSelectors", "includeTemplates", "includeVolumeClaimTemplates"], Scalar),
    (&["fields"], List(&FIELD_SPEC)),
]);

/// Its `path` leads to a field, not to a file.
const FIELD_SPEC: Shape = Fields(&[(&["group", "version", "kind", "path", "create"], Scalar)]);

const IMAGE: Shape = Fields(&[(&["name", "newName", "newTag", "tagSuffix", "digest"], Scalar)]);

const REPLICAS: Shape = Fields(&[(&["name", "count"], Scalar)]);

const VARIABLE: Shape = Fields(&[
    (&["name"], Scalar),
    (&["objref"], Fields(&[(&["apiVersion", "group", "version", "kind", "name", "namespace"], Scalar)])),
    (&["fieldref"], Fields(&[(&["fieldPath"], Scalar)])),
]);

const SORT_OPTIONS: Shape = Fields(&[
    (&["order"], Scalar),
    (&["legacySortOptions"], Fields(&[(&["orderFirst", "orderLast"], List(&Scalar))])),
]);

/// The name and the shape of the field that Kustomize takes `key` for. It ignores the case of letters.
pub(super) fn field(fields: &[(&[&'static str], Shape)], key: &str) -> Option<(&'static str, Shape)> {
    for (names, shape) in fields {
        if let Some(name) = names.iter().find(|name| name.eq_ignore_ascii_case(key)) {
            return Some((name, *shape));
        }
    }
    None
}
