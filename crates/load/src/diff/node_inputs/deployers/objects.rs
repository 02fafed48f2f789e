//! Finds the kustomizations and the Flux and Argo CD objects that deploy Kafka, and the objects that these or the nodes depend on.

use std::collections::BTreeMap;

use super::object_fields::{ChartExpansion, installs_operator, kustomization_parts, object_parts};
use crate::diff::node_inputs::files::InputOpener;
use crate::diff::node_inputs::unrelated::UnrelatedParts;
use crate::platform::kubernetes::kustomize::{referenced_paths, resolve_components};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};

/// The kinds that a Flux or Argo CD object refers to by name.
const SOURCE_KINDS: [&str; 6] =
    ["AppProject", "Bucket", "GitRepository", "HelmChart", "HelmRepository", "OCIRepository"];

/// The files in a folder that tell Flux or Argo CD how to apply it.
const GITOPS_CONFIG_FILES: [&str; 2] = [".argocd-source.yaml", ".sourceignore"];

/// The kustomizations that include each file or folder, by its path.
type Includers<'s> = HashMap<String, Vec<&'s KubernetesObject>>;

/// Adds the objects that deploy the `kafka_files`, and their dependencies, under their folders. If Flux or Argo CD is involved,
/// the [`GITOPS_CONFIG_FILES`] are added too.
///
/// The files of the deploying objects are added to `kafka_files`, since a command that applies them deploys Kafka too.
pub(super) fn add_deploying_objects(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    kafka_files: &mut HashSet<FileId>,
    parts_by_path: &mut BTreeMap<String, InputParts>,
) {
    if objects.written.is_empty() || kafka_files.is_empty() {
        return;
    }
    let search = DeployerSearch::new(opener.reader, model, objects);
    let deployers = search.find_deployers(kafka_files);
    if let Some(gitops_object) = deployers.iter().find(|object| object.deployer().is_some()) {
        add_gitops_config_files(opener, kafka_files, gitops_object.kind.span(), parts_by_path);
    }

    let sources = &opener.reader.sources;
    let dependencies = search.find_dependencies(&deployers);
    for object in deployers.into_iter().chain(dependencies) {
        let file = sources.name(object.file());
        let parts = parts_by_path.entry(path::parent(file).to_owned()).or_default();
        if is_kustomization(file) {
            parts.append(&mut kustomization_parts(sources, objects, &search.unrelated, object));
        } else {
            let fields = object_parts(sources, model, object, search.chart_expansion(object));
            parts.insert(
                format!("{} {}", object.kind, object.name()),
                InputPart::object(fields, object.name_text().span()),
            );
        }
    }
}

/// Adds the [`GITOPS_CONFIG_FILES`] in all folders above the `kafka_files`. `span` is the location that a plan attributes them to.
fn add_gitops_config_files(
    opener: &InputOpener<'_>,
    kafka_files: &HashSet<FileId>,
    span: Span,
    parts_by_path: &mut BTreeMap<String, InputParts>,
) {
    let sources = &opener.reader.sources;
    for folder in distinct(kafka_files.iter().flat_map(|file| path::folders_above(sources.name(*file)))) {
        for name in GITOPS_CONFIG_FILES {
            let part = opener.open_part(&path::child(folder, name), span, TakesEffect::NoRestart);
            parts_by_path
                .entry(folder.to_owned())
                .or_default()
                .extend(part.map(|part| (name.to_owned(), part)));
        }
    }
}

/// Follows includes and references from Kafka's files to the objects that deploy them.
struct DeployerSearch<'s> {
    reader: &'s Reader<'s>,
    model: &'s Model,
    objects: &'s KubernetesObjects,
    unrelated: UnrelatedParts<'s>,
    /// The locations that install a chart from which kraftlint has generated objects, by their file.
    chart_installers: HashMap<FileId, Vec<Span>>,
}

impl<'s> DeployerSearch<'s> {
    fn new(reader: &'s Reader<'s>, model: &'s Model, objects: &'s KubernetesObjects) -> DeployerSearch<'s> {
        let mut chart_installers: HashMap<FileId, Vec<Span>> = HashMap::default();
        for installer in objects.generated.iter().flat_map(|generated| &generated.installers) {
            let span = reader.sources.origin(installer.place);
            chart_installers.entry(span.file).or_default().push(span);
        }
        DeployerSearch {
            reader,
            model,
            objects,
            unrelated: UnrelatedParts::new(reader, model, objects),
            chart_installers,
        }
    }

    /// Returns the objects that may install Kafka or apply one of the `kafka_files`, directly or not, and adds their files to that set.
    ///
    /// The result also has their Kustomize components, whose files are not added.
    fn find_deployers(&self, kafka_files: &mut HashSet<FileId>) -> Vec<&'s KubernetesObject> {
        let includers = self.index_includers();
        let mut pending = Vec::from_iter(
            self.objects.written.iter().filter(|object| self.may_install_kafka(object, kafka_files)),
        );
        for file in distinct(kafka_files.iter().copied()) {
            pending.extend(self.objects_applying(file, &includers));
        }

        let mut deployers = Vec::new();
        let mut visited = HashSet::default();
        while let Some(object) = pending.pop() {
            if !visited.insert(object.kind.span()) {
                continue;
            }
            deployers.push(object);
            if kafka_files.insert(object.file()) {
                pending.extend(self.objects_applying(object.file(), &includers));
            }
        }

        // Kustomize components are added last and not followed, because the overlays of other programs may include them too.
        for object in deployers.clone() {
            let folder = path::parent(self.reader.sources.name(object.file()));
            for (_, root) in
                resolve_components(self.reader, self.objects, &object.root, Some(folder)).resolved
            {
                deployers.extend(root.place().and_then(|span| self.objects.written_in(span.file).first()));
            }
        }
        deployers
    }

    fn index_includers(&self) -> Includers<'s> {
        let mut includers = Includers::default();
        for object in &self.objects.written {
            let file = self.reader.sources.name(object.file());
            if is_kustomization(file) {
                for entry in referenced_paths(path::parent(file), &object.root) {
                    includers.entry(entry).or_default().push(object);
                }
            }
        }
        includers
    }

    /// Returns the kustomizations that include `file`, and the other objects that apply it.
    fn objects_applying(&self, file: FileId, includers: &Includers<'s>) -> Vec<&'s KubernetesObject> {
        let name = self.reader.sources.name(file);
        // A kustomization is included by its folder.
        let included_path = if is_kustomization(name) { path::parent(name) } else { name };
        let mut applying = includers.get(included_path).cloned().unwrap_or_default();

        let appliers = self.model.applied.files.get(name).into_iter().flatten();
        for kind_span in appliers.filter_map(|applier| applier.object) {
            applying.extend(
                self.objects.written_in(kind_span.file).iter().find(|object| object.kind.span() == kind_span),
            );
        }
        applying
    }

    /// Returns `true` for a kustomization among the `kafka_files`, and for a Flux or Argo CD object that installs Kafka or its
    /// operator from a chart, or that applies unknown paths.
    fn may_install_kafka(&self, object: &KubernetesObject, kafka_files: &HashSet<FileId>) -> bool {
        let file = self.reader.sources.name(object.file());
        if is_kustomization(file) {
            return kafka_files.contains(&object.file());
        }
        if object.deployer().is_none() {
            return false;
        }

        let installs_unread_kafka = kafka_files.contains(&object.file()) && object.root.mentions_kafka();
        self.chart_expansion(object) == ChartExpansion::Expanded
            || installs_unread_kafka
            // Uninstalling an operator may delete its custom resource definitions, and with them every cluster.
            || installs_operator(object)
            || self.model.applied.deployers_with_unknown_paths.contains(file)
    }

    fn chart_expansion(&self, object: &KubernetesObject) -> ChartExpansion {
        if let Some(object_span) = object.root.place()
            && let Some(installers) = self.chart_installers.get(&object_span.file)
            && installers.iter().any(|installer| object_span.contains(*installer))
        {
            return ChartExpansion::Expanded;
        }
        ChartExpansion::NotExpanded
    }

    /// Returns the repositories, projects, namespaces, volumes and storage classes that the `deployers` or the nodes depend on.
    fn find_dependencies(&self, deployers: &[&'s KubernetesObject]) -> Vec<&'s KubernetesObject> {
        let claims = self.objects.written.iter().filter(|object| object.is_kind("PersistentVolumeClaim"));
        let node_claims = claims.filter(|claim| self.unrelated.is_mentioned_by_node(claim.name()));
        let mut values = HashSet::default();
        for object in deployers.iter().copied().chain(node_claims) {
            values.extend(object.root.walk().map(|(_, value)| value.as_str()));
        }

        let is_mentioned = |name: &str| {
            !name.is_empty() && (values.contains(name) || self.unrelated.is_mentioned_by_node(name))
        };
        self.objects.written.iter().filter(|object| is_dependency(object, is_mentioned)).collect()
    }
}

/// Returns `true` if Kafka's deployment may depend on `object`. `is_mentioned` tells whether a deployer or a node mentions a name.
fn is_dependency(object: &KubernetesObject, is_mentioned: impl Fn(&str) -> bool) -> bool {
    match object.kind.as_str() {
        "PersistentVolume" => {
            let binding_fields = ["metadata.name", "spec.claimRef.name", "spec.storageClassName"];
            object.root.mentions_kafka()
                || binding_fields.iter().any(|field| is_mentioned(object.root.str(field)))
        }
        // A claim uses the default class without naming it.
        "StorageClass" => {
            is_mentioned(object.name())
                || object.root.walk().any(|(key, _)| key.ends_with("is-default-class"))
        }
        kind => (kind == "Namespace" || SOURCE_KINDS.contains(&kind)) && is_mentioned(object.name()),
    }
}
