//! Finds the paths that Flux resources, Argo CD resources, `kubectl` commands and manually applied kustomizations apply.

use super::super::argo;
use super::super::commands::DeployToolCall;
use super::super::objects::KubernetesObject;
use super::super::substitution::is_literal;
use super::application_sets::{self, ApplicationParameters};
use super::paths::YamlPaths;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::applied::{Deployer, ManifestApplier};
use kraftlint_reading::source::Glob;

/// Replaces `/` in globs and paths before they are matched, because in Argo CD, `*` also matches across folders.
const SLASH_SUBSTITUTE: &str = "\u{1}";

/// One path that a resource or a command applies, with the options that it is applied with.
#[derive(Default)]
pub(super) struct AppliedPath {
    /// The resource or command. Its `path` is still as written, and not yet resolved.
    pub(super) applier: ManifestApplier,
    /// The namespace that overrides the namespace of every object.
    pub(super) forced_namespace: Option<Text>,
    /// The namespace for the objects that have none.
    pub(super) default_namespace: Option<Text>,
    /// Additional Kustomize components, relative to the applied path.
    pub(super) components: Vec<Text>,
    /// Whether only the files directly in the folder are applied, as by `kubectl apply -f` without `-R`.
    skips_subfolders: bool,
    /// Argo CD's `directory.include`. If it is empty, all files are included.
    include: Vec<Glob>,
    /// Argo CD's `directory.exclude`, which takes precedence over `include`.
    exclude: Vec<Glob>,
}

impl AppliedPath {
    /// Returns `true` if the file at `relative_path` is applied when the applied path is a folder without a kustomization.
    pub(super) fn selects(&self, relative_path: &str) -> bool {
        if self.skips_subfolders && relative_path.contains('/') {
            return false;
        }
        let name = &relative_path.replace('/', SLASH_SUBSTITUTE);
        let is_included = self.include.is_empty() || self.include.iter().any(|glob| glob.matches(name));
        is_included && !self.exclude.iter().any(|glob| glob.matches(name))
    }
}

/// Returns the applier for the kustomization in `file`, which somebody is assumed to apply by hand.
pub(super) fn from_kustomization(file: &str) -> AppliedPath {
    let applier =
        ManifestApplier { title: file.to_owned(), file: file.to_owned(), ..ManifestApplier::default() };
    AppliedPath { applier, ..AppliedPath::default() }
}

/// Returns the paths that `object` in `file` applies, if it is a Flux or Argo CD resource.
pub(super) fn from_object(paths: &YamlPaths<'_>, file: &str, object: &KubernetesObject) -> Vec<AppliedPath> {
    match object.deployer() {
        None => Vec::new(),
        Some(Deployer::Flux) => Vec::from_iter(from_flux_resource(file, object)),
        Some(Deployer::Argo) if object.is_kind("Application") => {
            from_application(file, &object.root, &ApplicationParameters::default())
        }
        Some(Deployer::Argo) => from_application_set(paths, file, &object.root),
    }
}

/// Returns the path that a Flux Kustomization or HelmRelease applies, unless its source seems to be outside this repository.
fn from_flux_resource(file: &str, object: &KubernetesObject) -> Option<AppliedPath> {
    let spec = object.root.lookup("spec");
    let is_release = object.is_kind("HelmRelease");
    let (source, written_path) = if is_release {
        (spec.lookup("chart.spec.sourceRef"), spec.str("chart.spec.chart"))
    } else {
        (spec.lookup("sourceRef"), spec.str("path"))
    };
    // `path: ./` exists in every repository, so only the source name `flux-system` shows that this repository is meant.
    let is_other_repository = path::normalise(written_path).is_empty() && source.str("name") != "flux-system";
    if is_other_repository || source.str("kind") == "HelmRepository" {
        return None;
    }

    // Deleting a HelmRelease uninstalls its chart, whereas a Kustomization must opt in. A suspended resource deletes nothing.
    let has_pruning_enabled = is_release || (spec.is_true("prune") && spec.str("deletionPolicy") != "Orphan");
    let applier = ManifestApplier {
        title: format!("the {} {} in {file}", object.kind, object.name()),
        file: file.to_owned(),
        path: written_path.to_owned(),
        deployer: Some(Deployer::Flux),
        prunes: has_pruning_enabled && !spec.is_true("suspend"),
        ..ManifestApplier::default()
    };
    // `targetNamespace` overrides every object's namespace in a Kustomization, but is only the default in a HelmRelease.
    let namespace = spec.text("targetNamespace");
    let (forced_namespace, default_namespace) =
        if is_release { (None, namespace) } else { (namespace, None) };
    let components = spec.texts("components");
    Some(AppliedPath { applier, forced_namespace, default_namespace, components, ..AppliedPath::default() })
}

/// Returns the paths of all Applications that an Argo CD ApplicationSet generates.
fn from_application_set(paths: &YamlPaths<'_>, file: &str, set: &YamlValue) -> Vec<AppliedPath> {
    let mut applied_paths = Vec::new();
    for parameters in application_sets::generate_parameters(paths, file, set) {
        applied_paths.extend(from_application(file, set.lookup("spec.template"), &parameters));
    }
    // The set adds the finalizer that deletes an Application's objects, unless its policy preserves them.
    for applied_path in &mut applied_paths {
        applied_path.applier.prunes = !set.is_true("spec.syncPolicy.preserveResourcesOnDeletion");
    }
    applied_paths
}

/// Returns the path of each Git source of an Argo CD Application, with the `parameters` of its ApplicationSet filled in.
fn from_application(
    file: &str,
    application: &YamlValue,
    parameters: &ApplicationParameters,
) -> Vec<AppliedPath> {
    let fill_text = |text: Text| Text::decoded(parameters.fill(text.as_str()), text.span());
    let name = parameters.fill(application.str("metadata.name"));
    // With this finalizer, deleting the Application also deletes its objects.
    let has_finalizer =
        application.lookup("metadata.finalizers").scalars_containing("resources-finalizer").next().is_some();

    let mut applied_paths = Vec::new();
    for source in argo::sources(application) {
        // A source with `chart` comes from a Helm repository, and one without `path` may only supply values files.
        if !source.has("path") || source.has("chart") {
            continue;
        }
        // An unquoted `path: {{ path }}` is not a scalar. An empty tag marks that path as unknown.
        let written_path = parameters.fill(source.lookup("path").scalar().map_or("{{}}", Text::as_str));
        let release = match source.text("helm.releaseName") {
            Some(release) => parameters.fill(release.as_str()),
            None => name.clone(),
        };
        // A path such as `.` exists in every repository, so it does not show that these files are pruned.
        let is_repository_root = path::normalise(&written_path).is_empty();
        let applier = ManifestApplier {
            title: format!("the Application {name} in {file}"),
            file: file.to_owned(),
            deployer: Some(Deployer::Argo),
            release: is_literal(&release).then_some(release),
            prunes: has_finalizer && !is_repository_root,
            path: written_path,
            object: None,
        };
        applied_paths.push(AppliedPath {
            applier,
            forced_namespace: source.text("kustomize.namespace").map(fill_text),
            default_namespace: application.text("spec.destination.namespace").map(fill_text),
            components: source.texts("kustomize.components"),
            skips_subfolders: !source.is_true("directory.recurse"),
            include: parse_globs(source.str("directory.include")),
            exclude: parse_globs(source.str("directory.exclude")),
        });
    }
    applied_paths
}

/// Returns a glob for each alternative in an Argo CD pattern such as `{kafka,topics}.yaml`.
fn parse_globs(pattern: &str) -> Vec<Glob> {
    let pattern = &pattern.replace('/', SLASH_SUBSTITUTE);
    let (prefix, rest) = pattern.split_once('{').unwrap_or(("", pattern));
    let (choices, suffix) = rest.split_once('}').unwrap_or((rest, ""));
    choices.split(',').filter_map(|choice| Glob::new(&format!("{prefix}{choice}{suffix}")).ok()).collect()
}

/// Returns the paths that the `kubectl` and `oc` commands in a script or a pipeline apply.
pub(super) fn from_commands(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Vec<AppliedPath> {
    let scripts = reader.scripts_mentioning(candidate.role, file, &["kubectl", "oc "]);
    let commands = scripts.iter().flat_map(|script| &script.commands);
    commands.flat_map(|command| from_kubectl(&candidate.path, command)).collect()
}

/// Returns the paths after `-f` and `-k`, if `command` is `kubectl apply` or `kubectl create`.
fn from_kubectl(file: &str, command: &Command) -> Vec<AppliedPath> {
    let Some(call @ DeployToolCall { verb: "apply" | "create", .. }) = DeployToolCall::parse_kubectl(command)
    else {
        return Vec::new();
    };

    let to_applied_path = |written_path: Slice<'_>| AppliedPath {
        applier: ManifestApplier {
            title: format!("kubectl in {file}"),
            file: file.to_owned(),
            path: written_path.as_str().to_owned(),
            ..ManifestApplier::default()
        },
        default_namespace: call.option_values(&["-n", "--namespace"]).last().map(Slice::to_text),
        skips_subfolders: !command.has_word("-R") && !command.has_word("--recursive"),
        ..AppliedPath::default()
    };
    call.option_values(&["-f", "--filename", "-k", "--kustomize"]).map(to_applied_path).collect()
}
