//! The allowlist of kustomization fields that are passed to Kustomize, with the shape of each field and whether it names a file.
//!
//! The fields are those of `api/types` and `api/internal/builtins` in Kustomize 5.8, without plugins, `generators` and Helm charts.

use FieldShape::{Fields, List, OrFile, Pairs, Reference, Scalar, Secret};

/// What a field may contain.
#[derive(Clone, Copy)]
pub(super) enum FieldShape {
    /// A string, a number or a boolean that Kustomize never treats as a path.
    Scalar,
    /// A mapping from arbitrary keys to scalars, such as labels.
    Pairs,
    List(&'static FieldShape),
    /// A mapping with only the listed keys.
    Fields(&'static [FieldGroup]),
    /// A path that Kustomize opens, or downloads if it looks like a URL.
    Reference(OverlayReference),
    /// Either the inner shape or the path of a file.
    OrFile(&'static FieldShape),
    /// The inner shape, whose strings and files must never appear in the output.
    Secret(&'static FieldShape),
}

/// Field names that share a shape.
pub(super) type FieldGroup = (&'static [&'static str], FieldShape);

/// What a path in a kustomization refers to.
#[derive(Clone, Copy)]
pub(super) enum OverlayReference {
    /// A file whose content names no other file.
    File,
    /// A file for a generator, written as `PATH` or `KEY=PATH`.
    KeyAndFile,
    /// A manifest, or a folder with a kustomization.
    Resource,
    /// A folder whose kustomization also applies to the resources of the kustomization that includes it.
    Component,
    /// A file with patches, or inline patches.
    Patch,
    /// A file with transformers, or inline transformers.
    Transformer,
}

const FILE: FieldShape = Reference(OverlayReference::File);

/// The shape of a `kustomization.yaml`.
pub(super) const KUSTOMIZATION: FieldShape = Fields(&[
    (&["apiVersion", "kind", "namespace", "namePrefix", "nameSuffix"], Scalar),
    (&["metadata"], METADATA),
    (&["resources", "bases"], List(&Reference(OverlayReference::Resource))),
    (&["components"], List(&Reference(OverlayReference::Component))),
    (&["crds", "configurations"], List(&FILE)),
    (&["openapi"], Fields(&[(&["version"], Scalar), (&["path"], FILE)])),
    // Kustomize before version 5 also accepts a list of paths for `patches`.
    (&["patches", "patchesJson6902"], List(&OrFile(&PATCH))),
    (&["patchesStrategicMerge"], List(&Reference(OverlayReference::Patch))),
    (&["replacements"], List(&REPLACEMENT)),
    (&["transformers"], List(&Reference(OverlayReference::Transformer))),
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

/// The kinds of the built-in transformers that read no file, without the suffix `Transformer`.
pub(super) const ALLOWED_TRANSFORMERS: [&str; 8] =
    ["Annotations", "ImageTag", "Label", "Namespace", "Prefix", "PrefixSuffix", "ReplicaCount", "Suffix"];

/// The combined fields of all [`ALLOWED_TRANSFORMERS`].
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
    (&["files"], List(&Reference(OverlayReference::KeyAndFile))),
    (&["envs"], List(&FILE)),
    (&["env"], FILE),
]);

const SECRET: FieldShape = Fields(&[
    (&["name", "namespace", "behavior", "type"], Scalar),
    (&["options"], GENERATOR_OPTIONS),
    (&["literals"], Secret(&List(&Scalar))),
    (&["files"], Secret(&List(&Reference(OverlayReference::KeyAndFile)))),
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

/// A field specification. Its `path` names a field of an object, not a file.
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

/// Returns the canonical name and the shape of the field `key`. Like Kustomize, the lookup ignores case.
pub(super) fn find_field(fields: &[FieldGroup], key: &str) -> Option<(&'static str, FieldShape)> {
    for (names, shape) in fields {
        if let Some(name) = names.iter().find(|name| name.eq_ignore_ascii_case(key)) {
            return Some((name, *shape));
        }
    }
    None
}
