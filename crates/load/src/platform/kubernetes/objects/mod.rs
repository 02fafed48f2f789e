//! The list of all Kubernetes objects: those written in manifests, and those that charts and overlays generate.
//!
//! Written objects can be looked up by their file, and by the ConfigMaps that link them.

mod generated;
mod manifest;
mod object;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
pub(crate) use generated::{ChartInput, ChartInstaller, GeneratedObjects};
use kraftlint_reading::parallel;
pub(crate) use manifest::{ManifestSyntaxError, is_kustomization, read_rendered_objects};
pub(crate) use object::KubernetesObject;

/// The objects of all manifests, and the objects that were generated from other files.
#[derive(Default)]
pub(crate) struct KubernetesObjects {
    /// The objects that are written in the files, in the order of their paths.
    pub(crate) written: Vec<KubernetesObject>,
    pub(crate) generated: Vec<GeneratedObjects>,
    /// The version and values of each Bitnami chart that kraftlint emulates rather than renders, by the folder of its generated set.
    pub(crate) chart_inputs: HashMap<String, ChartInput>,
    /// The first syntax error of each manifest that has one.
    pub(crate) syntax_errors: Vec<ManifestSyntaxError>,
    /// The files that are not applied as written, such as the inputs of generated sets.
    excluded_files: HashSet<FileId>,
    /// The number of generated sets that have requested each folder.
    sets_per_folder: HashMap<String, usize>,
    /// The indices of the written objects in each file.
    by_file: HashMap<FileId, Range<usize>>,
    /// The indices of each written ConfigMap and of the workloads that mount it, by `FOLDER/CONFIG_MAP_NAME`.
    by_config_map: HashMap<String, Vec<usize>>,
}

impl KubernetesObjects {
    /// Parses the manifests and kustomizations among `candidates`, in parallel.
    ///
    /// Each file with objects is logged as unused until a later phase uses it, and its comments are added to the log.
    pub(super) fn decode(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> KubernetesObjects {
        let may_be_manifest = |(candidate, file): &&(Candidate, FileId)| {
            candidate.role == Role::Yaml
                && (is_kustomization(&candidate.path) || reader.mentions(*file, &["apiVersion"]))
        };
        let files: Vec<FileId> = candidates.iter().filter(may_be_manifest).map(|(_, file)| *file).collect();

        let sources = &reader.sources;
        let parsed = parallel::map(&files, |file| {
            let tree = manifest::parse_yaml(*file, sources.file(*file));
            let file_objects = manifest::read_objects(&tree, sources.file(*file).name());
            let first_error = manifest::syntax_errors(&tree).next();
            (file_objects, first_error, tree.comments().to_vec())
        });

        let mut objects = KubernetesObjects::default();
        for (file, (file_objects, first_error, comments)) in files.into_iter().zip(parsed) {
            objects.syntax_errors.extend(first_error);
            if !file_objects.is_empty() {
                reader.log.note(sources.name(file), false, "Kubernetes manifests without a node");
                reader.log.comments.extend(comments);
                objects
                    .by_file
                    .insert(file, objects.written.len()..objects.written.len() + file_objects.len());
                objects.written.extend(file_objects);
            }
        }
        objects.index_config_maps(sources);
        objects
    }

    fn index_config_maps(&mut self, sources: &Sources) {
        for (index, object) in self.written.iter().enumerate() {
            let folder = path::parent(sources.name(object.file()));
            for name in config_map_names(object) {
                self.by_config_map.entry(path::child(folder, name)).or_default().push(index);
            }
        }
    }

    /// Adds a generated set, and excludes its input files. If an earlier set has the same folder, a suffix such as `#2` is appended.
    pub(super) fn add_generated(&mut self, mut set: GeneratedObjects) {
        let count = self.sets_per_folder.entry(set.folder.clone()).or_default();
        *count += 1;
        if *count > 1 {
            set.folder = format!("{}#{count}", set.folder);
        }
        self.excluded_files.extend(&set.inputs);
        self.generated.push(set);
    }

    /// Marks `files` as not being applied as written.
    pub(super) fn exclude_files(&mut self, files: &HashSet<FileId>) {
        self.excluded_files.extend(files);
    }

    /// Returns `true` if `file` is not applied as written, for example because a set was generated from it.
    pub(crate) fn is_excluded(&self, file: FileId) -> bool {
        self.excluded_files.contains(&file)
    }

    /// Returns the written objects that are not in an excluded file.
    pub(crate) fn applied_as_written(&self) -> impl Iterator<Item = &KubernetesObject> + Clone {
        self.written.iter().filter(|object| !self.is_excluded(object.file()))
    }

    /// Returns the objects that are applied as written, followed by the generated ones. Each comes with its folder.
    pub(crate) fn applied<'o>(
        &'o self,
        sources: &'o Sources,
    ) -> impl Iterator<Item = (&'o str, &'o KubernetesObject)> + Clone {
        let written =
            self.applied_as_written().map(|object| (path::parent(sources.name(object.file())), object));
        let generated = self
            .generated
            .iter()
            .flat_map(|set| set.objects.iter().map(|object| (set.folder.as_str(), object)));
        written.chain(generated)
    }

    /// Returns the objects that are written in `file`.
    pub(crate) fn written_in(&self, file: FileId) -> &[KubernetesObject] {
        self.by_file.get(&file).and_then(|range| self.written.get(range.clone())).unwrap_or_default()
    }

    /// Returns the objects in `file`, and the objects in its folder that are at most two ConfigMap mounts away from them.
    ///
    /// For a file with a ConfigMap, these are the workloads that mount it, and the other ConfigMaps that they mount.
    pub(crate) fn linked_by_config_maps(&self, reader: &Reader<'_>, file: FileId) -> Vec<Cow<'_, YamlValue>> {
        let folder = path::parent(reader.sources.name(file));
        let linked_indices = |object| {
            config_map_names(object)
                .filter_map(|name| self.by_config_map.get(&path::child(folder, name)))
                .flatten()
        };

        // An object is listed under its own ConfigMaps, so the second step also yields the directly linked objects.
        let mut indices: BTreeSet<usize> = self.by_file.get(&file).cloned().unwrap_or_default().collect();
        let directly_linked = self
            .written_in(file)
            .iter()
            .flat_map(linked_indices)
            .filter_map(|index| self.written.get(*index));
        indices.extend(directly_linked.flat_map(linked_indices));
        indices.into_iter().filter_map(|index| Some(Cow::Borrowed(&self.written.get(index)?.root))).collect()
    }

    /// Returns the objects in a YAML file, or its documents if it is not a manifest.
    pub(crate) fn documents_in(&self, reader: &Reader<'_>, file: FileId) -> Vec<Cow<'_, YamlValue>> {
        match self.written_in(file) {
            [] => YamlValue::documents(&reader.yaml(file)).into_iter().map(Cow::Owned).collect(),
            objects => objects.iter().map(|object| Cow::Borrowed(&object.root)).collect(),
        }
    }
}

/// Returns the name of `object` if it is a ConfigMap, or the names of the ConfigMaps among its volumes if it is a workload.
fn config_map_names(object: &KubernetesObject) -> impl Iterator<Item = &str> {
    let volumes = object.pod_template().into_iter().flat_map(|pod| pod.items("spec.volumes"));
    volumes
        .map(|volume| volume.str("configMap.name"))
        .chain(object.is_kind("ConfigMap").then(|| object.name()))
        .filter(|name| !name.is_empty())
}
