//! What Kustomize, Flux and Argo CD may change in the manifests that they include.

use std::collections::{BTreeMap, BTreeSet};

use super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use super::operators::kinds;
use super::patch_reach::{self, OTHER_KINDS};
use super::replaced::{self, ReplacedEntries};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::names_server;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::neighbour;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::yaml;

/// The keys of a kustomization that leave the containers as they are.
pub(super) const HARMLESS: [&str; 9] = [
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

/// The keys that neither patch nor rename anything.
const GENERATING: [&str; 3] = ["configMapGenerator", "generatorOptions", "images"];

/// The other keys that name what they change.
const AIMED: [&str; 3] = ["replicas", "secretGenerator", "components"];

pub(crate) const PATCHES: [&str; 3] = ["patches", "patchesStrategicMerge", "patchesJson6902"];

/// The keys with which Flux changes what it applies.
const OF_FLUX: [&str; 9] = [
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

/// What one kustomization does.
pub(crate) struct KustomizeOverlay {
    /// Its folder; `None` for a resource of Flux or Argo CD.
    pub(crate) folder: Option<String>,
    /// The entries of its own `resources`, as they are written.
    pub(super) resources: Vec<Text>,
    pub(super) namespace: Option<String>,
    pub(super) adds_labels: bool,
    /// It may give resources the label `strimzi.io/cluster`.
    pub(super) names_cluster_label: bool,
    pub(super) adds_annotations: bool,
    /// It replaces each `${NAME}`.
    pub(super) substitutes: bool,
    /// A key that changes the names of Services, or adds unknown ones.
    pub(super) renames: Option<Span>,
    /// Its first key that may change a container.
    pub(crate) patches: Option<Span>,
    targets: Vec<PatchTarget>,
    /// The folders of all kustomizations that it applies, its own included.
    layers: Vec<String>,
    /// The files of its patches, which look like manifests.
    pub(super) patch_files: HashSet<FileId>,
    /// It may change any container.
    is_open: bool,
    /// What it changes has to do with Kafka, or is an existing ConfigMap.
    may_change_kafka: bool,
    /// The data of the ConfigMaps that it makes of `literals`, if it does not patch them.
    pub(super) generated: HashMap<String, Vec<(Text, Text)>>,
}

/// The objects that a patch or a generator is for. An empty kind or name stands for any.
pub(crate) struct PatchTarget {
    pub(crate) kind: String,
    pub(crate) name: String,
    /// Its kind or its fields show that it changes no node.
    pub(crate) spares_nodes: bool,
    /// The settings, ids and disks in an operator's resource stay as they are.
    leaves_settings: bool,
    sets_replicas: bool,
    /// The keys that it names; `None` if it may set any.
    keys: Option<HashSet<String>>,
    replaced: ReplacedEntries,
}

impl PatchTarget {
    fn new(kind: &str, name: &str, sets_replicas: bool) -> PatchTarget {
        // A regular expression may match any.
        let plain =
            |text: &str| if text.contains(['*', '|', '[', '(', '+', '^']) { "" } else { text }.to_owned();
        PatchTarget {
            kind: plain(kind),
            name: plain(name),
            spares_nodes: false,
            leaves_settings: false,
            sets_replicas,
            keys: None,
            replaced: ReplacedEntries::default(),
        }
    }

    /// That of one document of an entry in `patches`.
    pub(crate) fn of_patch(patch: &YamlValue, body: &YamlValue) -> PatchTarget {
        let sets_replicas =
            body.has("spec.replicas") || body.list().iter().any(|step| step.str("path") == "/spec/replicas");
        let mut target = match patch.at("target") {
            YamlValue::Missing => {
                PatchTarget::new(body.str("kind"), body.str("metadata.name"), sets_replicas)
            }
            target => PatchTarget::new(target.str("kind"), target.str("name"), sets_replicas),
        };

        target.spares_nodes =
            OTHER_KINDS.contains(&target.kind.as_str()) || patch_reach::is_for_other_pods(body);
        target.leaves_settings = patch_reach::leaves_settings(body);
        target.limited_to(body)
    }

    /// A client's settings speak of Kafka, too. So only the name of such a workload says if it is a node.
    fn may_be_client(&self) -> bool {
        self.kind == "Deployment" && !self.name.is_empty() && !names_server(&self.name)
    }

    /// Another overlay may have given the node a prefix or a suffix.
    fn may_be_for(&self, node: &str) -> bool {
        let is_other_program =
            self.name != node && self.may_be_client() && neighbour::of_image(&self.name).is_some();
        !self.spares_nodes && !is_other_program && self.name.contains(node)
    }

    /// The same, if it only sets what `body` names: as a key, or in the path of a JSON patch.
    fn limited_to(self, body: &YamlValue) -> PatchTarget {
        let paths = body.list().iter().flat_map(|step| step.str("path").split('/'));
        let keys = body.walk().map(|(key, _)| key).chain(paths).map(str::to_owned);
        let is_read = !body.entries().is_empty() || !body.list().is_empty();
        PatchTarget { keys: is_read.then(|| keys.collect()), replaced: ReplacedEntries::by(body), ..self }
    }

    fn fits(&self, object: &KubernetesObject) -> bool {
        ["", object.kind.as_str()].contains(&self.kind.as_str())
            && ["", object.name()].contains(&self.name.as_str())
    }
}

impl KustomizeOverlay {
    /// `keys` are those of a kustomization, which Flux has, too.
    fn new(
        reader: &Reader<'_>,
        objects: &KubernetesObjects,
        keys: &YamlValue,
        folder: Option<&str>,
    ) -> KustomizeOverlay {
        let mut overlay = KustomizeOverlay::without_components(reader, objects, keys, folder);
        let components = components(reader, objects, keys, folder);
        if components.has_others {
            overlay.targets.push(PatchTarget::new("", "", false));
            overlay.is_open = true;
        }

        for (folder, keys) in components.here {
            let part = KustomizeOverlay::without_components(reader, objects, keys, Some(&folder));
            overlay.targets.extend(part.targets);
            overlay.patch_files.extend(part.patch_files);
            overlay.renames = overlay.renames.or(part.renames);
            overlay.adds_labels |= part.adds_labels;
            overlay.names_cluster_label |= part.names_cluster_label;
            overlay.adds_annotations |= part.adds_annotations;
            overlay.is_open |= part.is_open || part.namespace.is_some();
            overlay.may_change_kafka |= part.may_change_kafka;
        }
        overlay
    }

    fn without_components(
        reader: &Reader<'_>,
        objects: &KubernetesObjects,
        keys: &YamlValue,
        folder: Option<&str>,
    ) -> KustomizeOverlay {
        let is_change =
            |key: &str| if folder.is_some() { !HARMLESS.contains(&key) } else { OF_FLUX.contains(&key) };
        let changes = || keys.entries().iter().filter(|(key, _)| is_change(key.as_str()));
        let are_all = |lists: &[&[&str]]| {
            changes().all(|(key, _)| lists.iter().any(|list| list.contains(&key.as_str())))
        };

        let mut may_change_kafka = changes().any(|(key, value)| is_for_kafka(key.as_str(), value));
        let named = |key: &str, kind: &'static str| {
            keys.items(key)
                .iter()
                .map(move |one| PatchTarget::new(kind, one.str("name"), one.has("count")).limited_to(one))
        };
        let mut targets: Vec<PatchTarget> = named("replicas", "")
            .chain(named("configMapGenerator", "ConfigMap"))
            .chain(named("secretGenerator", "Secret"))
            .collect();
        let mut patch_files = HashSet::default();
        for patch in PATCHES.into_iter().flat_map(|key| keys.items(key)) {
            for body in bodies(reader, objects, folder.unwrap_or(""), patch) {
                let target = PatchTarget::of_patch(patch, &body);
                may_change_kafka |= !target.spares_nodes
                    && !target.may_be_client()
                    && (patch.says_kafka() || body.says_kafka());
                patch_files.extend(body.place().map(|place| place.file));
                targets.push(target);
            }
        }
        targets.extend(
            ["replacements", "transformers"]
                .iter()
                .filter(|key| keys.has(key))
                .map(|_| PatchTarget::new("", "", false)),
        );

        let generators = if are_all(&[&GENERATING]) { keys.items("configMapGenerator") } else { &[] };
        KustomizeOverlay {
            folder: folder.map(str::to_owned),
            resources: keys.texts("resources"),
            namespace: keys.text("namespace").map(|name| name.as_str().to_owned()),
            adds_labels: keys.has("commonLabels")
                || keys
                    .items("labels")
                    .iter()
                    .any(|one| one.is_true("includeSelectors") || one.is_true("includeTemplates")),
            names_cluster_label: keys.walk().any(|(key, _)| key == CLUSTER_LABEL),
            adds_annotations: keys.has("commonAnnotations") || keys.has("commonMetadata"),
            substitutes: keys.has("postBuild"),
            renames: ["namePrefix", "nameSuffix", "helmCharts"].iter().find_map(|key| keys.span(key)),
            patches: changes().next().map(|(key, _)| key.place()),
            is_open: !are_all(&[&GENERATING, &AIMED, &PATCHES])
                || targets.iter().any(|target| target.name.is_empty() && !target.spares_nodes),
            targets,
            layers: Vec::new(),
            patch_files,
            may_change_kafka,
            generated: generators.iter().filter_map(generated).collect(),
        }
    }

    /// May one of its patches or generators be for this object?
    pub(super) fn may_edit(&self, object: &KubernetesObject) -> bool {
        // A patch looks like a manifest, but is never all of one.
        let is_resource = kinds::is_resource(object) && !self.patch_files.contains(&object.file());
        self.targets.iter().any(|target| target.fits(object) && !(is_resource && target.leaves_settings))
    }

    /// May one of its patches set this key of the object, at any depth?
    pub(super) fn may_set(&self, object: &KubernetesObject, key: &str) -> bool {
        let names = |target: &PatchTarget| target.keys.as_ref().is_none_or(|keys| keys.contains(key));
        self.targets.iter().any(|target| target.fits(object) && names(target))
    }

    fn replaces(&self, object: &KubernetesObject, setting: &str) -> bool {
        self.targets.iter().any(|target| target.fits(object) && target.replaced.has(setting))
    }

    pub(super) fn may_scale(&self, workload: &KubernetesObject) -> bool {
        self.targets.iter().any(|target| target.sets_replicas && target.fits(workload))
    }

    /// May it change the pods with this name, which run Kafka, or a ConfigMap that is named after them?
    pub(crate) fn may_change_node(&self, name: &str) -> bool {
        self.is_open || self.may_change_kafka || self.targets.iter().any(|target| target.may_be_for(name))
    }
}

/// Does this key of a kustomization change Kafka or an existing ConfigMap? Patches are judged one by one.
fn is_for_kafka(key: &str, value: &YamlValue) -> bool {
    if key == "images" {
        return value
            .list()
            .iter()
            .any(|one| one.says_kafka() && neighbour::of_image(one.str("name")).is_none());
    }
    let is_followed = key == "components" || PATCHES.contains(&key);
    !is_followed && (value.says_kafka() || value.list().iter().any(|one| one.has("behavior")))
}

/// The components of a kustomization, and theirs.
pub(crate) struct KustomizeComponents<'o> {
    /// Each with its folder.
    pub(crate) here: Vec<(String, &'o YamlValue)>,
    has_others: bool,
}

pub(crate) fn components<'o>(
    reader: &Reader<'_>,
    objects: &'o KubernetesObjects,
    keys: &YamlValue,
    folder: Option<&str>,
) -> KustomizeComponents<'o> {
    let listed = |folder: &str, keys: &YamlValue| {
        Vec::from_iter(keys.items("components").iter().map(|entry| path::join(folder, entry.as_str())))
    };
    let mut found =
        KustomizeComponents { here: Vec::new(), has_others: folder.is_none() && keys.has("components") };
    let mut open = folder.map(|folder| listed(folder, keys)).unwrap_or_default();

    let mut seen = HashSet::default();
    while let Some(folder) = open.pop() {
        let file =
            by_name::KUSTOMIZATIONS.iter().find_map(|name| reader.sources.find(&path::child(&folder, name)));
        match file.and_then(|file| objects.of(file).first()) {
            Some(object) if seen.insert(object.file()) => {
                open.extend(listed(&folder, &object.root));
                found.here.push((folder, &object.root));
            }
            Some(_) => {}
            None => found.has_others = true,
        }
    }
    found
}

/// The documents of a patch, which is written out or in a file. One that cannot be read is missing.
pub(crate) fn bodies(
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    folder: &str,
    patch: &YamlValue,
) -> Vec<YamlValue> {
    let text = [patch, patch.at("path"), patch.at("patch")].into_iter().find_map(YamlValue::scalar);
    let found = text.map(|text| match reader.sources.find(&path::join(folder, text.as_str())) {
        Some(file) => objects.values(reader, file).into_iter().map(|value| value.into_owned()).collect(),
        None => YamlValue::documents(&yaml::parse(text.file(), &FileContent::utf8(text.as_str()), false)),
    });
    found.filter(|all: &Vec<YamlValue>| !all.is_empty()).unwrap_or_else(|| vec![YamlValue::Missing])
}

fn generated(entry: &YamlValue) -> Option<(String, Vec<(Text, Text)>)> {
    if ["envs", "env", "files", "behavior"].iter().any(|key| entry.has(key)) {
        return None;
    }

    let pair = |literal: &Text| {
        let (key, value) = literal.slice().split_once(b'=')?;
        let text = value.as_str();
        let quotes = usize::from(
            text.len() > 1 && ['"', '\''].iter().any(|q| text.starts_with(*q) && text.ends_with(*q)),
        );
        Some((key.to_text(), value.range(quotes..text.len() - quotes).to_text()))
    };
    let data: Option<_> = entry.words("literals")?.words.iter().map(pair).collect();
    Some((entry.str("name").to_owned(), data?))
}

/// All overlays, and the files that each one includes.
#[derive(Default)]
pub(crate) struct KustomizeOverlays {
    all: Vec<KustomizeOverlay>,
    by_file: HashMap<FileId, Vec<usize>>,
}

impl KustomizeOverlays {
    pub(super) fn find(reader: &Reader<'_>, objects: &KubernetesObjects) -> KustomizeOverlays {
        let name = |object: &KubernetesObject| reader.sources.name(object.file());
        let files: BTreeMap<&str, FileId> =
            objects.all.iter().map(|object| (name(object), object.file())).collect();
        let kustomizations = objects.all.iter().filter(|object| is_kustomization(name(object)));
        let listed: HashMap<&str, Vec<String>> = kustomizations
            .map(|object| (path::parent(name(object)), entries(path::parent(name(object)), &object.root)))
            .collect();
        let mut found = KustomizeOverlays::default();
        for object in &objects.all {
            let (root, folder) = (&object.root, path::parent(name(object)));
            // Flux and Argo CD name folders from the top of the repository, which may be any folder above.
            let from_top =
                |named: &str| path::upwards(folder).chain([""]).map(|top| path::join(top, named)).collect();
            let (mut overlay, mut open): (KustomizeOverlay, Vec<String>) = if is_kustomization(name(object)) {
                (KustomizeOverlay::new(reader, objects, root, Some(folder)), vec![folder.to_owned()])
            } else if root.str("apiVersion").starts_with("kustomize.toolkit.fluxcd.io/") {
                (
                    KustomizeOverlay::new(reader, objects, root.at("spec"), None),
                    from_top(root.str("spec.path")),
                )
            } else if let Some(keys) = root.span("spec.source.kustomize") {
                let overlay = KustomizeOverlay::new(reader, objects, root.at("spec.source.kustomize"), None);
                (
                    KustomizeOverlay { patches: Some(keys), is_open: true, ..overlay },
                    from_top(root.str("spec.source.path")),
                )
            } else {
                continue;
            };
            let mut seen = HashSet::default();
            while let Some(entry) = open.pop() {
                if !seen.insert(entry.clone()) {
                    continue;
                }
                if let Some(file) = files.get(entry.as_str()) {
                    found.by_file.entry(*file).or_default().push(found.all.len());
                } else if let Some(entries) = listed.get(entry.as_str()) {
                    open.extend(entries.iter().cloned());
                    overlay.layers.push(entry);
                } else {
                    // Without a kustomization, Flux takes all that is below the folder.
                    let start = path::child(&entry, "");
                    let below = files
                        .range(start.as_str()..)
                        .map(|(name, _)| *name)
                        .take_while(|name| name.starts_with(&start));
                    open.extend(below.map(str::to_owned));
                }
            }
            found.all.push(overlay);
        }
        // Flux and Argo CD may still change what Kustomize has built.
        for file in objects.made.iter().flat_map(|made| &made.objects).map(KubernetesObject::file) {
            let Some(rendering) = reader.sources.file(file).rendering() else { continue };
            let is_outer = |at: &usize| found.all.get(*at).is_some_and(|overlay| overlay.folder.is_none());
            let outer = found
                .by_file
                .get(&rendering.template)
                .into_iter()
                .flatten()
                .copied()
                .filter(is_outer)
                .collect();
            found.by_file.insert(file, outer);
        }
        found
    }

    /// The places of the values that are replaced, whichever overlay is applied.
    pub(super) fn replaced_values(&self, objects: &KubernetesObjects) -> BTreeSet<Span> {
        let mut places = BTreeSet::new();
        for object in objects.plain() {
            if !self.of([object.file()]).iter().any(|overlay| overlay.may_edit(object)) {
                continue;
            }
            for (name, value) in replaced::settings(object) {
                if self.always_replace(object, &name) {
                    places.extend(value.scalar().map(Text::place));
                }
            }
        }
        places
    }

    /// Is this setting of the object replaced, whichever overlay is applied?
    fn always_replace(&self, object: &KubernetesObject, setting: &str) -> bool {
        let (replacing, others): (Vec<&KustomizeOverlay>, Vec<&KustomizeOverlay>) =
            self.of([object.file()]).into_iter().partition(|overlay| overlay.replaces(object, setting));
        // A patch looks like a manifest, but does not replace its own values.
        let is_patch = |overlay: &&KustomizeOverlay| overlay.patch_files.contains(&object.file());
        if replacing.is_empty() || replacing.iter().any(is_patch) {
            return false;
        }

        let folders: HashSet<&String> = replacing.iter().flat_map(|overlay| &overlay.folder).collect();
        let bases: HashSet<&String> = replacing.iter().flat_map(|overlay| &overlay.layers).collect();
        others.iter().all(|other| {
            other.folder.as_ref().is_some_and(|folder| bases.contains(folder))
                || other.layers.iter().any(|layer| folders.contains(layer))
        })
    }

    /// The patches that look like a cluster of an operator, but have nothing for a rule to check.
    pub(super) fn patches_without_settings(&self, objects: &KubernetesObjects) -> HashSet<FileId> {
        let has_none = |object: &KubernetesObject| {
            kinds::has_nodes(object) && patch_reach::leaves_settings(&object.root)
        };
        let patches = self.all.iter().flat_map(|overlay| &overlay.patch_files).copied();
        patches
            .filter(|file| !objects.of(*file).is_empty() && objects.of(*file).iter().all(has_none))
            .collect()
    }

    /// Is it a patch that only looks like a manifest?
    pub(super) fn is_patch(&self, object: &KubernetesObject) -> bool {
        self.of([object.file()]).iter().any(|overlay| overlay.patch_files.contains(&object.file()))
    }

    /// Those that include any of these files, in their order.
    pub(crate) fn of(&self, files: impl IntoIterator<Item = FileId>) -> Vec<&KustomizeOverlay> {
        let files: HashSet<FileId> = files.into_iter().collect();
        let mut found: Vec<usize> =
            files.iter().filter_map(|file| self.by_file.get(file)).flatten().copied().collect();
        found.order();
        found.dedup();
        found.into_iter().filter_map(|at| self.all.get(at)).collect()
    }
}

/// The files and folders that a kustomization names. Patches look like manifests, so they count, too.
pub(crate) fn entries(folder: &str, root: &YamlValue) -> Vec<String> {
    let is_entry = |(key, value): &(&str, &YamlValue)| {
        value.scalar().is_some()
            && ["resources", "bases", "components", "path", "patchesStrategicMerge"].contains(key)
    };
    root.walk().filter(is_entry).map(|(_, value)| path::join(folder, value.as_str())).collect()
}
