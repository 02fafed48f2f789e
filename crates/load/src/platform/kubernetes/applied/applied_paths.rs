//! The resources of Flux and Argo CD, and the calls of kubectl, that apply files.

use super::super::argo;
use super::super::commands::DeployToolCall;
use super::super::objects::KubernetesObject;
use super::super::substitution::is_plain;
use super::application_sets::{self, ApplicationParameters};
use super::paths::YamlPaths;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::applied::{Deployer, ManifestApplier};
use kraftlint_reading::source::Glob;

/// Argo CD matches a whole path as if it were one name, so `*` also stands for folders.
const SLASH: &str = "\u{1}";

/// One of them, with one of its paths as it is written.
#[derive(Default)]
pub(super) struct AppliedPath {
    pub(super) by: ManifestApplier,
    /// The namespace of all objects.
    pub(super) forced: Option<Text>,
    /// The namespace of those that name none.
    pub(super) default: Option<Text>,
    /// More kustomizations, seen from its path.
    pub(super) components: Vec<Text>,
    /// It leaves out the folders below its own.
    is_flat: bool,
    include: Vec<Glob>,
    exclude: Vec<Glob>,
}

impl AppliedPath {
    /// Does it take this file of a folder without a kustomization?
    pub(super) fn takes(&self, file: &str) -> bool {
        if self.is_flat && file.contains('/') {
            return false;
        }
        let file = &file.replace('/', SLASH);
        let is_included = self.include.is_empty() || self.include.iter().any(|glob| glob.matches(file));
        is_included && !self.exclude.iter().any(|glob| glob.matches(file))
    }
}

/// A kustomization that somebody applies.
pub(super) fn by_hand(file: &str) -> AppliedPath {
    let by = ManifestApplier { title: file.to_owned(), file: file.to_owned(), ..ManifestApplier::default() };
    AppliedPath { by, ..AppliedPath::default() }
}

pub(super) fn of_object(paths: &YamlPaths<'_>, file: &str, object: &KubernetesObject) -> Vec<AppliedPath> {
    let root = &object.root;
    match object.deployer() {
        None => Vec::new(),
        Some(Deployer::Flux) => Vec::from_iter(of_flux(file, object)),
        Some(Deployer::Argo) if object.is("Application") => {
            of_argo(file, root, &ApplicationParameters::default())
        }
        Some(Deployer::Argo) => {
            let mut all = Vec::new();
            for parameters in application_sets::parameters(paths, file, root) {
                all.extend(of_argo(file, root.at("spec.template"), &parameters));
            }
            for start in &mut all {
                start.by.prunes = !root.is_true("spec.syncPolicy.preserveResourcesOnDeletion");
            }
            all
        }
    }
}

fn of_flux(file: &str, object: &KubernetesObject) -> Option<AppliedPath> {
    let spec = object.root.at("spec");
    let is_release = object.is("HelmRelease");
    let (source, named) = match is_release {
        true => (spec.at("chart.spec.sourceRef"), spec.str("chart.spec.chart")),
        false => (spec.at("sourceRef"), spec.str("path")),
    };
    // Every repository has a top folder, so only the name of the source says that it is this one.
    let is_elsewhere = path::normalise(named).is_empty() && source.str("name") != "flux-system";
    if is_elsewhere || source.str("kind") == "HelmRepository" {
        return None;
    }

    let prunes = is_release || (spec.is_true("prune") && spec.str("deletionPolicy") != "Orphan");
    let by = ManifestApplier {
        title: format!("the {} {} in {file}", object.kind, object.name()),
        file: file.to_owned(),
        path: named.to_owned(),
        deployer: Some(Deployer::Flux),
        prunes: prunes && !spec.is_true("suspend"),
        ..ManifestApplier::default()
    };
    let target = spec.text("targetNamespace");
    let (forced, default) = if is_release { (None, target) } else { (target, None) };
    Some(AppliedPath { by, forced, default, components: spec.texts("components"), ..AppliedPath::default() })
}

fn of_argo(file: &str, root: &YamlValue, parameters: &ApplicationParameters) -> Vec<AppliedPath> {
    let filled = |text: Text| Text::decoded(parameters.fill(text.as_str()), text.span());
    let name = parameters.fill(root.str("metadata.name"));
    let has_finalizer = root.at("metadata.finalizers").texts_with("resources-finalizer").next().is_some();

    let mut all = Vec::new();
    for source in argo::sources(root) {
        if !source.has("path") || source.has("chart") {
            continue;
        }
        // A tag without quotes is not a text.
        let named = parameters.fill(source.at("path").scalar().map_or("{{}}", Text::as_str));
        let release = source.text("helm.releaseName").map(|own| parameters.fill(own.as_str()));
        let by = ManifestApplier {
            title: format!("the Application {name} in {file}"),
            file: file.to_owned(),
            deployer: Some(Deployer::Argo),
            release: release.or_else(|| Some(name.clone())).filter(|name| is_plain(name)),
            prunes: has_finalizer && !path::normalise(&named).is_empty(),
            path: named,
            object: None,
        };
        all.push(AppliedPath {
            by,
            forced: source.text("kustomize.namespace").map(filled),
            default: root.text("spec.destination.namespace").map(filled),
            components: source.texts("kustomize.components"),
            is_flat: !source.is_true("directory.recurse"),
            include: globs(source.str("directory.include")),
            exclude: globs(source.str("directory.exclude")),
        });
    }
    all
}

/// `{kafka,topics}.yaml`
fn globs(pattern: &str) -> Vec<Glob> {
    let pattern = &pattern.replace('/', SLASH);
    let (start, rest) = pattern.split_once('{').unwrap_or(("", pattern));
    let (choices, end) = rest.split_once('}').unwrap_or((rest, ""));
    choices.split(',').filter_map(|choice| Glob::new(&format!("{start}{choice}{end}")).ok()).collect()
}

/// Those of a script or a pipeline.
pub(super) fn of_commands(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Vec<AppliedPath> {
    let scripts = reader.scripts_with(candidate.role, file, &["kubectl", "oc "]);
    let commands = scripts.iter().flat_map(|script| &script.commands);
    commands.flat_map(|command| of_kubectl(&candidate.path, command)).collect()
}

fn of_kubectl(file: &str, command: &Command) -> Vec<AppliedPath> {
    let Some(call @ DeployToolCall { verb: "apply" | "create", .. }) = DeployToolCall::of_kubectl(command)
    else {
        return Vec::new();
    };

    let start = |named: Slice<'_>| AppliedPath {
        by: ManifestApplier {
            title: format!("kubectl in {file}"),
            file: file.to_owned(),
            path: named.as_str().to_owned(),
            ..ManifestApplier::default()
        },
        default: call.all(&["-n", "--namespace"]).last().map(Slice::to_text),
        is_flat: !command.has_word("-R") && !command.has_word("--recursive"),
        ..AppliedPath::default()
    };
    call.all(&["-f", "--filename", "-k", "--kustomize"]).map(start).collect()
}
