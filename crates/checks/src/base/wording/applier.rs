//! What brings the objects of a node to Kubernetes.
//!
//! Sources: kubernetes.io/docs/reference/kubectl/generated/kubectl_apply; helm.sh/docs/helm/helm_upgrade.

use crate::base::prelude::*;
use kraftlint_model::VariantKind;
use kraftlint_model::kubernetes::deployer::Deployer;
use kraftlint_reading::source::Sources;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ApplyTool<'m> {
    Kubectl,
    /// With the folder of the kustomization, if there is only one.
    Kustomize(Option<&'m str>),
    Helm,
    /// Flux or Argo CD. It may undo what is applied by hand.
    Deployer(&'static str),
}

impl<'m> ApplyTool<'m> {
    /// An operator's resources may come from a chart, too.
    pub(super) fn of(model: &'m Model, sources: &'m Sources, node: &Node) -> ApplyTool<'m> {
        match model.deployer_of(node) {
            Some(Deployer::Flux) => return ApplyTool::Deployer("Flux"),
            Some(Deployer::Argo) => return ApplyTool::Deployer("Argo CD"),
            None => {}
        }

        let is_template = sources.name(node.anchor.file).split('/').any(|folder| folder == "templates");
        let variant = model.variant_of(node).map(|variant| (variant.kind, sources.name(variant.file)));
        match (variant, kustomizations(model, sources, node).as_slice()) {
            (Some((VariantKind::Overlay, file)), _) => ApplyTool::Kustomize(Some(path::parent(file))),
            (Some((VariantKind::Chart | VariantKind::BitnamiValues, _)), _) => ApplyTool::Helm,
            _ if is_template => ApplyTool::Helm,
            (_, []) => ApplyTool::Kubectl,
            (_, [only]) => ApplyTool::Kustomize(Some(only)),
            _ => ApplyTool::Kustomize(None),
        }
    }

    /// The start of a sentence, in lower case.
    pub(super) fn apply(self) -> String {
        match self {
            ApplyTool::Kubectl => {
                "apply this change: run `kubectl apply -f MANIFEST` with your usual options".to_owned()
            }
            ApplyTool::Kustomize(_) => "apply this change: run `kubectl apply -k FOLDER`".to_owned(),
            // A command that lacks one of the user's values would reset it.
            ApplyTool::Helm => "apply this change with your usual `helm upgrade`".to_owned(),
            ApplyTool::Deployer(name) => format!("merge this change so that {name} applies it"),
        }
    }
}

/// The folders of those through which its manifest is applied.
fn kustomizations<'m>(model: &'m Model, sources: &Sources, node: &Node) -> Vec<&'m str> {
    let has_one = |folder: &&str| {
        by_name::KUSTOMIZATIONS.iter().any(|name| sources.find(&path::child(folder, name)).is_some())
    };

    let targets = model.placement_of(node).into_iter().flat_map(|placed| &placed.targets);
    distinct(targets.map(|target| target.applier.path.as_str()).filter(has_one))
}
