//! Decodes manifests into one list of objects. Nothing else knows their encoding, their syntax, or the lists around them.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::ChartVersion;
use kraftlint_model::kubernetes::applied::Deployer;
use kraftlint_reading::parallel;
use kraftlint_reading::source::File;
use kraftlint_reading::text::ValueEncoding;
use kraftlint_reading::yaml::{self, YamlProblem};

/// A resource of Kubernetes, or a kustomization.
pub(crate) struct KubernetesObject {
    pub(crate) kind: Text,
    /// Missing if a syntax error has left only the kind.
    pub(crate) root: YamlValue,
    /// A template or a generator fills in a part of it.
    pub(super) is_template: bool,
    /// It has a syntax error, behind which anything may follow.
    pub(super) is_broken: bool,
    /// Each key that a mapping has twice, after the place of the first one.
    pub(super) repeated: Vec<(Span, Text)>,
}

impl KubernetesObject {
    /// An object that kraftlint puts together itself. `None` without a `kind`.
    pub(super) fn of(root: YamlValue) -> Option<KubernetesObject> {
        Some(KubernetesObject::new(root.text("kind")?, root, false))
    }

    fn new(kind: Text, root: YamlValue, is_broken: bool) -> KubernetesObject {
        let is_open = |(_, value): (_, &YamlValue)| {
            matches!(value, YamlValue::Unknown(_)) || value.as_str().contains("{{")
        };
        let is_template = root.walk().any(is_open);
        KubernetesObject { kind, root, is_template, is_broken, repeated: Vec::new() }
    }

    pub(crate) fn file(&self) -> FileId {
        self.kind.file()
    }

    pub(crate) fn is(&self, kind: &str) -> bool {
        self.kind.as_str() == kind
    }

    /// Empty if it is unknown.
    pub(crate) fn name(&self) -> &str {
        self.root.str("metadata.name")
    }

    /// Its name with its place; a hole if it is unknown.
    pub(crate) fn title(&self) -> Text {
        self.root.text("metadata.name").unwrap_or_else(|| Text::hole(self.kind.span()))
    }

    /// Empty if it names none.
    pub(crate) fn namespace(&self) -> &str {
        self.root.str("metadata.namespace")
    }

    /// The controller that applies files or a chart as it says.
    pub(crate) fn deployer(&self) -> Option<Deployer> {
        let is_of = |group: &str| self.root.str("apiVersion").starts_with(group);
        match self.kind.as_str() {
            "HelmRelease" => Some(Deployer::Flux),
            "Kustomization" if is_of("kustomize.toolkit.fluxcd.io/") => Some(Deployer::Flux),
            "Application" | "ApplicationSet" if is_of("argoproj.io/") => Some(Deployer::Argo),
            _ => None,
        }
    }

    /// Takes out a namespace that was only assumed.
    pub(super) fn forget_namespace(&mut self) {
        let YamlValue::Map(entries, _) = &mut self.root else { return };
        if let Some((_, YamlValue::Map(metadata, _))) =
            entries.iter_mut().find(|(key, _)| key.as_str() == "metadata")
        {
            metadata.retain(|(key, _)| key.as_str() != "namespace");
        }
    }

    /// Is all of it written out?
    pub(super) fn is_whole(&self) -> bool {
        !self.is_template && !self.is_broken
    }

    /// The `metadata` and `spec` of its pods, if it is a workload.
    pub(crate) fn pod(&self) -> Option<&YamlValue> {
        let places =
            [self.root.at("spec.template"), self.root.at("spec.jobTemplate.spec.template"), &self.root];
        places.into_iter().find(|pod| pod.has("spec.containers"))
    }
}

/// A fault at which kubectl's parser stops.
pub(crate) struct ManifestSyntaxError {
    pub(crate) span: Span,
    pub(crate) message: String,
    /// The construct around it.
    pub(crate) inside: Option<Span>,
}

/// The objects that a chart makes of its values, or an overlay of its bases. They are applied together, and never meet another such set.
pub(crate) struct GeneratedObjects {
    /// They count as the manifests of this folder, which need not exist: `overlays/prod`, `chart/values-dev`. It names their nodes.
    pub(crate) folder: String,
    pub(crate) objects: Vec<KubernetesObject>,
    /// The files that they are made of, and that are not applied as they are.
    pub(crate) inputs: Vec<FileId>,
    /// The places of the holes whose value is random, and another one each time that the set is applied.
    pub(crate) redrawn: Vec<Span>,
    pub(crate) variant: kraftlint_model::Variant,
    pub(crate) installers: Vec<ChartInstaller>,
}

/// A resource or a command that installs a chart.
#[derive(Clone)]
pub(crate) struct ChartInstaller {
    pub(crate) place: Span,
    pub(crate) deployer: Option<Deployer>,
    pub(crate) namespace: Option<String>,
    /// The release goes to the namespace to which this file is applied.
    pub(crate) follows_its_file: bool,
}

/// The version with which a chart is installed, and its merged values.
pub(crate) struct ChartInput {
    pub(crate) version: Option<Text>,
    /// The newest version that it may get, whose defaults count.
    pub(crate) newest: ChartVersion,
    pub(crate) values: YamlValue,
}

/// The objects of all manifests, and those that were made of other files.
#[derive(Default)]
pub(crate) struct KubernetesObjects {
    /// Those that are written in the files, in the order of their paths.
    pub(crate) all: Vec<KubernetesObject>,
    pub(crate) made: Vec<GeneratedObjects>,
    /// For the folder of a set that only sketches Bitnami's chart, what the real chart gets.
    pub(crate) chart_inputs: HashMap<String, ChartInput>,
    /// The inputs of all that was made.
    inputs: HashSet<FileId>,
    /// How many sets have asked for each folder.
    folders: HashMap<String, usize>,
    /// The first of each manifest that has any.
    pub(crate) errors: Vec<ManifestSyntaxError>,
    by_file: HashMap<FileId, Range<usize>>,
    /// Each ConfigMap and the workloads that mount it, by their folder and its name.
    by_config_map: HashMap<String, Vec<usize>>,
}

impl KubernetesObjects {
    pub(super) fn decode(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> KubernetesObjects {
        let may_be_manifest = |(candidate, file): &&(Candidate, FileId)| {
            candidate.role == Role::Yaml
                && (is_kustomization(&candidate.path) || reader.mentions(*file, &["apiVersion"]))
        };
        let files: Vec<FileId> = candidates.iter().filter(may_be_manifest).map(|(_, file)| *file).collect();
        let sources = &reader.sources;
        let decoded = parallel::map(&files, |file| {
            let tree = parse(*file, sources.file(*file));
            (
                objects(&tree, sources.file(*file).name()),
                syntax_errors(&tree).next(),
                tree.comments().to_vec(),
            )
        });
        let mut found = KubernetesObjects::default();
        for (file, (objects, error, comments)) in files.into_iter().zip(decoded) {
            found.errors.extend(error);
            if !objects.is_empty() {
                reader.log.note(sources.name(file), false, "Kubernetes manifests without a node");
                reader.log.comments.extend(comments);
                found.by_file.insert(file, found.all.len()..found.all.len() + objects.len());
                found.all.extend(objects);
            }
        }
        for (at, object) in found.all.iter().enumerate() {
            let folder = path::parent(sources.name(object.file()));
            config_maps(object)
                .for_each(|name| found.by_config_map.entry(path::child(folder, name)).or_default().push(at));
        }
        found
    }

    /// Adds a set. If another one has its folder, it gets a number.
    pub(super) fn add(&mut self, mut made: GeneratedObjects) {
        let count = self.folders.entry(made.folder.clone()).or_default();
        *count += 1;
        if *count > 1 {
            made.folder = format!("{}#{count}", made.folder);
        }
        self.inputs.extend(&made.inputs);
        self.made.push(made);
    }

    /// These files are not applied as they are.
    pub(super) fn leave_out(&mut self, files: &HashSet<FileId>) {
        self.inputs.extend(files);
    }

    /// Was a set made of this file? Then the file is neither read on its own nor unread.
    pub(crate) fn is_input(&self, file: FileId) -> bool {
        self.inputs.contains(&file)
    }

    /// The objects that are applied as they are written.
    pub(crate) fn plain(&self) -> impl Iterator<Item = &KubernetesObject> + Clone {
        self.all.iter().filter(|object| !self.is_input(object.file()))
    }

    /// These, and those that were made, each with its folder.
    pub(crate) fn applied<'o>(
        &'o self,
        sources: &'o Sources,
    ) -> impl Iterator<Item = (&'o str, &'o KubernetesObject)> + Clone {
        let made = self
            .made
            .iter()
            .flat_map(|made| made.objects.iter().map(|object| (made.folder.as_str(), object)));
        self.plain().map(|object| (path::parent(sources.name(object.file())), object)).chain(made)
    }

    pub(crate) fn of(&self, file: FileId) -> &[KubernetesObject] {
        self.by_file.get(&file).and_then(|range| self.all.get(range.clone())).unwrap_or_default()
    }

    /// The objects in a manifest, the workloads beside it that mount them, and the other ConfigMaps that these mount.
    pub(crate) fn used_with(&self, reader: &Reader<'_>, file: FileId) -> Vec<Cow<'_, YamlValue>> {
        let folder = path::parent(reader.sources.name(file));
        let linked = |object| {
            config_maps(object)
                .filter_map(|name| self.by_config_map.get(&path::child(folder, name)))
                .flatten()
        };
        let mut found: BTreeSet<usize> = self.by_file.get(&file).cloned().unwrap_or_default().collect();
        let users = self.of(file).iter().flat_map(linked).filter_map(|at| self.all.get(*at));
        found.extend(users.flat_map(linked));
        found.into_iter().filter_map(|at| Some(Cow::Borrowed(&self.all.get(at)?.root))).collect()
    }

    /// The objects in a YAML file, or its documents if it is not a manifest.
    pub(crate) fn values(&self, reader: &Reader<'_>, file: FileId) -> Vec<Cow<'_, YamlValue>> {
        match self.of(file) {
            [] => YamlValue::documents(&reader.yaml(file)).into_iter().map(Cow::Owned).collect(),
            objects => objects.iter().map(|object| Cow::Borrowed(&object.root)).collect(),
        }
    }
}

/// The name of a ConfigMap, or of those that a workload mounts.
fn config_maps(object: &KubernetesObject) -> impl Iterator<Item = &str> {
    let volumes = object.pod().into_iter().flat_map(|pod| pod.items("spec.volumes"));
    volumes
        .map(|volume| volume.str("configMap.name"))
        .chain(object.is("ConfigMap").then(|| object.name()))
        .filter(|name| !name.is_empty())
}

pub(crate) fn is_kustomization(file: &str) -> bool {
    path::file_name(file).starts_with("kustomization.")
}

/// Quarkus, Dekorate and JKube complete these fragments, and convert their values to the right types.
fn is_for_generator(file: &str) -> bool {
    const TARGETS: [&str; 6] = ["common", "kind", "knative", "kubernetes", "minikube", "openshift"];
    let Some((_, below)) = file.rsplit_once("src/main/") else { return false };
    let is_target = path::file_name(below).split_once('.').is_some_and(|(stem, _)| TARGETS.contains(&stem));
    is_target || below.starts_with("jkube/") || below.starts_with("fabric8/")
}

/// The objects in a file that a tool has printed. Braces in them are meant for another program.
pub(super) fn in_file(sources: &Sources, file: FileId) -> Vec<KubernetesObject> {
    let objects = objects(&parse(file, sources.file(file)), "").into_iter();
    objects.map(|object| KubernetesObject { is_template: object.is_broken, ..object }).collect()
}

fn parse(file: FileId, source: &File) -> YamlTree {
    yaml::parse(file, source.content(), source.may_have_directive())
}

fn objects(tree: &YamlTree, name: &str) -> Vec<KubernetesObject> {
    let documents = YamlValue::documents(tree);
    if is_kustomization(name) {
        let kind = Text::decoded("Kustomization", Span::new(tree.file(), 0..0));
        return Vec::from_iter(
            documents.into_iter().next().map(|root| KubernetesObject::new(kind, root, false)),
        );
    }
    // Each error breaks the document that starts last before it.
    let broken: Vec<usize> = syntax_errors(tree)
        .map(|error| tree.documents().partition_point(|root| tree.span(*root).start <= error.span.start))
        .collect();
    let mut found = Vec::new();
    for (document, number) in
        documents.into_iter().zip(1..).filter(|(document, _)| document.has("apiVersion"))
    {
        unpack(document, None, broken.binary_search(&number).is_ok(), &mut found);
    }
    for problem in tree.problems() {
        let YamlProblem::DuplicateKey { first, second } = problem else { continue };
        let is_before = |object: &KubernetesObject| {
            object.root.place().is_some_and(|own| own.end <= tree.span(*second).start)
        };
        let at = found.partition_point(is_before);
        if let Some((object, key)) = found.get_mut(at).zip(tree.text(*second)) {
            object.repeated.push((tree.span(*first), key));
        }
    }
    if is_for_generator(name) {
        found.iter_mut().for_each(|object| object.is_template = true);
    }
    if !broken.is_empty() {
        let lost = lost_kinds(tree, &found);
        found.extend(lost.into_iter().map(|kind| KubernetesObject::new(kind, YamlValue::Missing, true)));
    }
    found
}

/// Adds an object, or the items of a list. Those of a typed list, such as `ServiceList`, need no kind of their own.
fn unpack(value: YamlValue, implied: Option<&Text>, is_broken: bool, out: &mut Vec<KubernetesObject>) {
    let Some(kind) = value.text("kind").or_else(|| implied.cloned()) else { return };
    let has_items = value.has("items");
    match (kind.as_str().strip_suffix("List"), value) {
        (Some(of_items), YamlValue::Map(entries, _)) if has_items => {
            for (_, items) in entries.into_iter().filter(|(key, _)| key.as_str() == "items") {
                let YamlValue::List(items, _) = items else { continue };
                for item in items {
                    let implied = item.place().map(|place| Text::decoded(of_items, place));
                    unpack(item, implied.as_ref(), is_broken, out);
                }
            }
        }
        (_, value) => out.push(KubernetesObject::new(kind, value, is_broken)),
    }
}

/// The kinds of the documents that did not parse that far, as in a template with `{{ if … }}` around it.
fn lost_kinds(tree: &YamlTree, found: &[KubernetesObject]) -> Vec<Text> {
    let source = tree.source();
    let all = Text::literal(source, Span::new(tree.file(), 0..source.len()), ValueEncoding::default());
    let lines = all.slice().split(b'\n').filter(|line| line.as_str().starts_with("kind:"));
    let kinds = lines.filter_map(|line| Some(line.split_once(b':')?.1.trim().to_text()));
    let is_lost = |kind: &Text| {
        found.binary_search_by_key(&kind.span().start, |known| known.kind.place().start).is_err()
    };
    kinds.filter(is_lost).collect()
}

fn syntax_errors(tree: &YamlTree) -> impl Iterator<Item = ManifestSyntaxError> {
    tree.problems().iter().filter_map(|problem| {
        let (message, inside) = match problem {
            YamlProblem::Syntax { message, inside, .. } => (message.as_str(), *inside),
            YamlProblem::UnknownAlias { .. } => {
                ("there is no anchor for this alias; text that starts with `*` needs quotes", None)
            }
            // Only Compose refuses the rest, such as an empty document.
            YamlProblem::Refused { message, is_tab: true, .. } => (message.as_str(), None),
            _ => return None,
        };
        Some(ManifestSyntaxError { span: tree.place(problem), message: message.to_owned(), inside })
    })
}
