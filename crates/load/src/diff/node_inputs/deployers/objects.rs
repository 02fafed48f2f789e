//! The kustomizations and the objects of Flux and Argo CD that deploy Kafka, and those that define its disks.

use std::collections::BTreeMap;

use crate::diff::node_inputs::fields::{self, is_among};
use crate::diff::node_inputs::files::InputOpener;
use crate::diff::node_inputs::unrelated::UnrelatedParts;
use crate::platform::kubernetes::kustomize::{components, entries};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};

/// These say when and how patiently something is applied, or they are for people.
const HARMLESS: [&str; 20] = [
    "allowVolumeExpansion",
    "metadata.annotations.argocd.argoproj.io/sync-wave",
    "metadata.annotations.notifications",
    "metadata.annotations.reconcile",
    "spec.*.interval",
    "spec.*.timeout",
    "spec.capacity",
    "spec.dependsOn",
    "spec.description",
    "spec.healthChecks",
    "spec.info",
    "spec.install.remediation.retries",
    "spec.interval",
    "spec.maxHistory",
    "spec.retryInterval",
    "spec.revisionHistoryLimit",
    "spec.syncPolicy.retry",
    "spec.timeout",
    "spec.upgrade.remediation.retries",
    "spec.wait",
];

/// If objects were made of a chart, the plan compares what its values do.
const VALUES: [&str; 6] = [
    "spec.source*.helm.parameters",
    "spec.source*.helm.valueFiles",
    "spec.source*.helm.values",
    "spec.source*.helm.valuesObject",
    "spec.values",
    "spec.valuesFrom",
];

/// It also compares the version of a chart from a repository.
const VERSIONS: [&str; 2] = ["spec.chart.spec.version", "spec.source*.targetRevision"];

/// The kinds that a deployer refers to by name.
const SOURCES: [&str; 6] =
    ["AppProject", "Bucket", "GitRepository", "HelmChart", "HelmRepository", "OCIRepository"];

/// With these files, a folder tells Flux or Argo CD what to do with it.
const INSTRUCTIONS: [&str; 2] = [".argocd-source.yaml", ".sourceignore"];

struct Search<'s> {
    reader: &'s Reader<'s>,
    model: &'s Model,
    objects: &'s KubernetesObjects,
    unrelated: UnrelatedParts<'s>,
    /// The places that install the charts of which objects were made, by their files.
    installers: HashMap<FileId, Vec<Span>>,
}

/// Adds each object under its folder, and the files of the deployers to `deployed`.
pub(super) fn add(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    deployed: &mut HashSet<FileId>,
    found: &mut BTreeMap<String, InputParts>,
) {
    let sources = &opener.reader.sources;
    if objects.all.is_empty() || deployed.is_empty() {
        return;
    }
    let search = Search::new(opener.reader, model, objects);
    let mut all = search.deployers(deployed);

    if let Some(first) = all.iter().find(|object| object.deployer().is_some()) {
        for folder in distinct(deployed.iter().flat_map(|file| path::folders_above(sources.name(*file)))) {
            for name in INSTRUCTIONS {
                let part = opener.part(&path::child(folder, name), first.kind.span(), TakesEffect::NoRestart);
                found.entry(folder.to_owned()).or_default().extend(part.map(|part| (name.to_owned(), part)));
            }
        }
    }

    all.extend(search.named_by(&all));
    for object in all {
        let file = sources.name(object.file());
        let parts = found.entry(path::parent(file).to_owned()).or_default();
        if is_kustomization(file) {
            parts.append(&mut search.of_kustomization(object));
        } else {
            let title = format!("{} {}", object.kind, object.name());
            parts.insert(title, InputPart::object(search.of_object(object), object.title().span()));
        }
    }
}

impl<'s> Search<'s> {
    fn new(reader: &'s Reader<'s>, model: &'s Model, objects: &'s KubernetesObjects) -> Search<'s> {
        let mut installers: HashMap<FileId, Vec<Span>> = HashMap::default();
        for installer in objects.made.iter().flat_map(|made| &made.installers) {
            let place = reader.sources.origin(installer.place);
            installers.entry(place.file).or_default().push(place);
        }
        Search { reader, model, objects, unrelated: UnrelatedParts::new(reader, model, objects), installers }
    }

    /// Whatever applies one of the `files`, and whatever applies that in turn.
    fn deployers(&self, files: &mut HashSet<FileId>) -> Vec<&'s KubernetesObject> {
        let includers = self.includers();
        let mut open =
            Vec::from_iter(self.objects.all.iter().filter(|object| self.may_install(object, files)));
        for file in distinct(files.iter().copied()) {
            open.extend(self.appliers(file, &includers));
        }

        let (mut found, mut seen) = (Vec::new(), HashSet::default());
        while let Some(object) = open.pop() {
            if !seen.insert(object.kind.span()) {
                continue;
            }
            found.push(object);
            if files.insert(object.file()) {
                open.extend(self.appliers(object.file(), &includers));
            }
        }

        // Other programs may use the same components, so nothing that includes one is followed.
        for object in found.clone() {
            let folder = path::parent(self.reader.sources.name(object.file()));
            for (_, root) in components(self.reader, self.objects, &object.root, Some(folder)).here {
                found.extend(root.place().and_then(|place| self.objects.of(place.file).first()));
            }
        }
        found
    }

    /// The kustomizations, by each file and folder that they name.
    fn includers(&self) -> HashMap<String, Vec<&'s KubernetesObject>> {
        let mut includers: HashMap<String, Vec<&KubernetesObject>> = HashMap::default();
        for object in &self.objects.all {
            let file = self.reader.sources.name(object.file());
            if is_kustomization(file) {
                for entry in entries(path::parent(file), &object.root) {
                    includers.entry(entry).or_default().push(object);
                }
            }
        }
        includers
    }

    fn appliers(
        &self,
        file: FileId,
        includers: &HashMap<String, Vec<&'s KubernetesObject>>,
    ) -> Vec<&'s KubernetesObject> {
        let name = self.reader.sources.name(file);
        let entry = if is_kustomization(name) { path::parent(name) } else { name };
        let mut all = includers.get(entry).cloned().unwrap_or_default();

        let deployers = self.model.applied.files.get(name).into_iter().flatten();
        for place in deployers.filter_map(|by| by.object) {
            all.extend(self.objects.of(place.file).iter().find(|object| object.kind.span() == place));
        }
        all
    }

    /// Does it install Kafka or its operator from elsewhere, or apply files that are not known?
    fn may_install(&self, object: &KubernetesObject, files: &HashSet<FileId>) -> bool {
        let file = self.reader.sources.name(object.file());
        if is_kustomization(file) {
            return files.contains(&object.file());
        }
        if object.deployer().is_none() {
            return false;
        }

        let is_unread = files.contains(&object.file()) && object.root.says_kafka();
        self.is_made(object)
            || is_unread
            || installs_operator(object)
            || self.model.applied.open_deployers.contains(file)
    }

    fn is_made(&self, object: &KubernetesObject) -> bool {
        let Some(whole) = object.root.place() else { return false };
        self.installers.get(&whole.file).is_some_and(|all| all.iter().any(|place| whole.contains(*place)))
    }

    /// The repositories and projects of the `deployers`, and the namespaces and disks of the nodes.
    fn named_by(&self, deployers: &[&'s KubernetesObject]) -> Vec<&'s KubernetesObject> {
        let is_claim = |object: &&KubernetesObject| {
            object.is("PersistentVolumeClaim") && self.unrelated.is_named(object.name())
        };
        let mut names = HashSet::default();
        for object in deployers.iter().copied().chain(self.objects.all.iter().filter(is_claim)) {
            names.extend(object.root.walk().map(|(_, value)| value.as_str()));
        }
        let is_named =
            |name: &str| !name.is_empty() && (names.contains(name) || self.unrelated.is_named(name));

        let counts = |object: &&KubernetesObject| match object.kind.as_str() {
            "PersistentVolume" => {
                let ties = ["metadata.name", "spec.claimRef.name", "spec.storageClassName"];
                object.root.says_kafka() || ties.iter().any(|key| is_named(object.root.str(key)))
            }
            "StorageClass" => {
                is_named(object.name())
                    || object.root.walk().any(|(key, _)| key.ends_with("is-default-class"))
            }
            kind => (kind == "Namespace" || SOURCES.contains(&kind)) && is_named(object.name()),
        };
        self.objects.all.iter().filter(counts).collect()
    }

    fn of_object(&self, object: &KubernetesObject) -> InputParts {
        let is_made = self.is_made(object);
        let has_known_version = (is_made || installs_operator(object)) && charts(object).next().is_some();
        let mut parts = fields::of(&object.root, |field| {
            let is_compared =
                (is_made && is_among(field, &VALUES)) || (has_known_version && is_among(field, &VERSIONS));
            if is_compared || is_among(field, &HARMLESS) { None } else { Some(TakesEffect::NoRestart) }
        });
        if let Some(namespace) = object.root.text("metadata.namespace") {
            parts
                .insert("metadata.namespace".to_owned(), InputPart::value(namespace, TakesEffect::NoRestart));
        }

        // It may be pruned once nothing applies it.
        let appliers = self.model.applied.files.get(self.reader.sources.name(object.file()));
        let paths = distinct(appliers.into_iter().flatten().map(|by| by.path.as_str()));
        let paths = paths.into_iter().map(|path| Text::decoded(path, object.title().span())).collect();
        parts.insert(
            "(who applies it)".to_owned(),
            InputPart::new(InputContent::Values(paths), TakesEffect::NoRestart),
        );
        parts
    }

    /// Empty if Kustomize has built it, because the plan compares the result.
    fn of_kustomization(&self, object: &KubernetesObject) -> InputParts {
        if self.objects.is_input(object.file()) {
            return InputParts::new();
        }
        let folder = path::parent(self.reader.sources.name(object.file()));

        let mut keys = object.root.entries().to_vec();
        for (key, value) in &mut keys {
            if let YamlValue::List(items, _) = value {
                items.retain(|item| !self.is_followed(folder, key.as_str(), item));
            }
        }
        fields::of(&YamlValue::Map(keys, object.kind.span()), |_| Some(TakesEffect::NoRestart))
    }

    /// Is this entry of a kustomization for other programs, or does it lead to files that were read?
    fn is_followed(&self, folder: &str, key: &str, entry: &YamlValue) -> bool {
        let target = path::join(folder, entry.as_str());
        let is_there = |name: &&str| self.reader.sources.find(&path::child(&target, name)).is_some();
        if matches!(key, "bases" | "components" | "resources") && by_name::KUSTOMIZATIONS.iter().any(is_there)
        {
            return true;
        }
        self.unrelated.is_other_entry(folder, key, entry)
    }
}

fn charts(object: &KubernetesObject) -> impl Iterator<Item = &str> {
    let values = object.root.walk().filter(|(key, _)| *key == "chart");
    values.filter_map(|(_, value)| value.scalar()).map(Text::as_str)
}

/// Uninstalling an operator may delete its kinds, and with them every cluster.
fn installs_operator(object: &KubernetesObject) -> bool {
    charts(object).any(is_operator_chart)
}

pub(super) fn is_operator_chart(name: &str) -> bool {
    name.contains("strimzi-kafka") || name.contains("confluent-for-kubernetes")
}
