//! Collects what sets the fields of an overlay's objects: its base manifests, and the patches and generators of its kustomizations.

use std::ops::Range;

use super::overlay_copy::Kustomization;
use super::{embedded_yaml, template};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use regex::Regex;

/// The base manifests and the patches of an overlay.
pub(super) struct OverlayPatches {
    /// The patches of inner kustomizations come before those of the kustomizations that include them.
    pub(super) patches: Vec<OverlayPatch>,
    pub(super) bases: HashMap<FileId, BaseManifest>,
    /// The `newTag`, or else the `newName`, of each entry in `images`.
    pub(super) image_overrides: Vec<Text>,
}

/// A file that an overlay includes as a resource.
pub(super) struct BaseManifest {
    pub(super) documents: Vec<YamlValue>,
    /// The indices of the file among the overlay's resources. There are several if it is included more than once.
    pub(super) resource_indices: Vec<usize>,
}

/// A value that a kustomization sets in some objects, with a patch, a generator, `replicas` or `namespace`.
pub(super) struct OverlayPatch {
    pub(super) selector: PatchSelector,
    /// The keys and list indices that lead from the root of an object to the `value`.
    pub(super) path: Vec<String>,
    pub(super) value: YamlValue,
    /// The indices of the resources that the kustomization applies to.
    pub(super) resource_indices: Range<usize>,
}

/// Selects the objects that a patch applies to. The default selects all objects.
#[derive(Default)]
pub(super) struct PatchSelector {
    kind: Option<String>,
    name: Option<Regex>,
    /// Whether the patch also selects by labels, annotations or namespace, which [`PatchSelector::matches`] does not check.
    pub(super) has_unchecked_conditions: bool,
}

impl PatchSelector {
    /// As in Kustomize, `name_pattern` is a regular expression, and an empty `kind` or `name_pattern` matches any object.
    fn new(kind: &str, name_pattern: &str) -> PatchSelector {
        PatchSelector {
            kind: if kind.is_empty() { None } else { Some(kind.to_owned()) },
            name: if name_pattern.is_empty() {
                None
            } else {
                Regex::new(&format!("^(?:{name_pattern})$")).ok()
            },
            has_unchecked_conditions: false,
        }
    }

    /// Returns the selector for a patch: its `target`, or else the kind and name in its `body`.
    fn for_patch(target: &YamlValue, body: &YamlValue) -> PatchSelector {
        if matches!(target, YamlValue::Missing) {
            return PatchSelector::new(body.str("kind"), body.str("metadata.name"));
        }
        PatchSelector {
            has_unchecked_conditions: ["labelSelector", "annotationSelector", "namespace"]
                .iter()
                .any(|key| target.has(key)),
            ..PatchSelector::new(target.str("kind"), target.str("name"))
        }
    }

    /// Returns `true` if the selector accepts `kind` and at least one of the `names`.
    pub(super) fn matches(&self, kind: &str, names: &[&str]) -> bool {
        self.kind.as_ref().is_none_or(|selected| selected == kind)
            && self.name.as_ref().is_none_or(|pattern| names.iter().any(|name| pattern.is_match(name)))
    }
}

impl OverlayPatches {
    /// Reads the `resources` as bases, and what each of the `kustomizations` sets, with generators before patches and transformers.
    pub(super) fn collect(
        reader: &Reader<'_>,
        kustomizations: &[Kustomization],
        resources: &[FileId],
    ) -> OverlayPatches {
        let mut bases: HashMap<FileId, BaseManifest> = HashMap::default();
        for (index, file) in resources.iter().enumerate() {
            let base = bases.entry(*file).or_insert_with(|| BaseManifest {
                documents: YamlValue::documents(&reader.yaml(*file)),
                resource_indices: Vec::new(),
            });
            base.resource_indices.push(index);
        }

        let mut overlay = OverlayPatches { patches: Vec::new(), bases, image_overrides: Vec::new() };
        for kustomization in kustomizations {
            overlay.add_generators(reader, kustomization);
            for key in ["patchesStrategicMerge", "patches", "patchesJson6902"] {
                for entry in kustomization.root.items(key) {
                    overlay.add_patch_entry(reader, kustomization, entry);
                }
            }
            overlay.add_built_in_transformers(kustomization);
        }
        overlay
    }

    fn add_patch(
        &mut self,
        kustomization: &Kustomization,
        selector: PatchSelector,
        path: Vec<String>,
        value: YamlValue,
    ) {
        let resource_indices = kustomization.resource_indices.clone();
        self.patches.push(OverlayPatch { selector, path, value, resource_indices });
    }

    /// Adds a patch for each entry that a `configMapGenerator` puts into `data`.
    fn add_generators(&mut self, reader: &Reader<'_>, kustomization: &Kustomization) {
        for generator in kustomization.root.items("configMapGenerator") {
            // The generated name may get a prefix, a suffix and a hash.
            let name_pattern = format!(".*{}.*", regex::escape(generator.str("name")));
            for (key, value) in generated_entries(reader, kustomization, generator) {
                let span = key.span();
                let data = YamlValue::Map(vec![(key, YamlValue::Scalar(value, None))], span);
                self.add_patch(
                    kustomization,
                    PatchSelector::new("ConfigMap", &name_pattern),
                    vec!["data".to_owned()],
                    data,
                );
            }
        }
    }

    /// Adds one entry of a list of patches. The entry is a path, an inline patch, or a mapping with either.
    fn add_patch_entry(&mut self, reader: &Reader<'_>, kustomization: &Kustomization, entry: &YamlValue) {
        let Some(path_or_patch) =
            [entry, entry.lookup("path"), entry.lookup("patch")].into_iter().find_map(YamlValue::scalar)
        else {
            return;
        };
        let bodies = match find_file(reader, kustomization, path_or_patch.as_str()) {
            Some(file) => YamlValue::documents(&reader.yaml(file)),
            None => embedded_yaml::parse(path_or_patch),
        };

        // A JSON patch is a list of operations, and a strategic merge patch is a mapping.
        let target = entry.lookup("target");
        for body in bodies {
            for operation in body.list() {
                let path = parse_json_pointer(operation.str("path"));
                self.add_patch(
                    kustomization,
                    PatchSelector::for_patch(target, &body),
                    path,
                    operation.lookup("value").clone(),
                );
            }
            if !body.entries().is_empty() {
                self.add_patch(kustomization, PatchSelector::for_patch(target, &body), Vec::new(), body);
            }
        }
    }

    /// Adds the `replicas`, `namespace` and `images` of a kustomization.
    fn add_built_in_transformers(&mut self, kustomization: &Kustomization) {
        let root = &kustomization.root;
        for entry in root.items("replicas") {
            let selector = PatchSelector::new("", entry.str("name"));
            self.add_patch(
                kustomization,
                selector,
                parse_json_pointer("/spec/replicas"),
                entry.lookup("count").clone(),
            );
        }

        let namespace = root.lookup("namespace").clone();
        self.add_patch(
            kustomization,
            PatchSelector::default(),
            parse_json_pointer("/metadata/namespace"),
            namespace,
        );

        for image in root.items("images") {
            self.image_overrides.extend(image.text("newTag").or_else(|| image.text("newName")));
        }
    }
}

/// Returns the keys and values that a ConfigMap `generator` takes from its `envs`, `literals` and `files`.
fn generated_entries(
    reader: &Reader<'_>,
    kustomization: &Kustomization,
    generator: &YamlValue,
) -> Vec<(Text, Text)> {
    let read_file = |name: &str| {
        find_file(reader, kustomization, name).map(|file| template::file_text(&reader.sources, file))
    };

    let mut assignments = Vec::new();
    for env_file in generator.items("envs").iter().filter_map(|name| read_file(name.as_str())) {
        assignments.extend(env_file.slice().split(b'\n').map(|line| line.trim().to_text()));
    }
    assignments.extend(generator.texts("literals"));

    let mut entries = Vec::new();
    for assignment in assignments {
        if let Some((key, value)) = assignment.slice().split_once(b'=') {
            entries.push((key.to_text(), value.to_text()));
        }
    }
    for entry in generator.texts("files") {
        // An entry is `KEY=PATH`, or a path whose file name is the key.
        let (key, name) =
            entry.as_str().split_once('=').unwrap_or((path::file_name(entry.as_str()), entry.as_str()));
        if let Some(contents) = read_file(name) {
            entries.push((Text::decoded(key, entry.span()), contents));
        }
    }
    entries
}

fn find_file(reader: &Reader<'_>, kustomization: &Kustomization, relative_path: &str) -> Option<FileId> {
    reader.sources.find(&path::join(&kustomization.folder, relative_path))
}

/// Splits a JSON pointer (RFC 6901), such as `/spec/replicas`, into its unescaped keys.
fn parse_json_pointer(pointer: &str) -> Vec<String> {
    pointer.split('/').skip(1).map(|key| key.replace("~1", "/").replace("~0", "~")).collect()
}
