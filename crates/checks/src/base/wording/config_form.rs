//! The forms in which people write a cluster. Advice differs for each of them.

use crate::base::context::Context;
use kraftlint_model::{Model, Node, Operator, Platform, Variant, VariantKind};

/// What the user edits to change a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConfigForm {
    Compose,
    /// `docker run`, or only a Dockerfile.
    DockerRun,
    Workflow,
    /// Property files, scripts and units.
    Host,
    /// The user's own plays. The node is in a container if it has a process.
    Ansible,
    CpAnsible,
    Manifests,
    Overlay,
    Chart,
    BitnamiValues,
    /// Its resources may come from an overlay or a chart.
    Strimzi,
    ConfluentOperator,
}

/// Whether the user changes this node, and its published ports, in a compose file.
pub(crate) fn is_compose_service(cx: &Context<'_>, node: &Node) -> bool {
    ConfigForm::of(cx, node) == ConfigForm::Compose
}

impl ConfigForm {
    pub(crate) fn of(cx: &Context<'_>, node: &Node) -> ConfigForm {
        ConfigForm::in_revision(cx.model, node)
    }

    /// The same for a node of any revision.
    pub(crate) fn in_revision(model: &Model, node: &Node) -> ConfigForm {
        if let Some(member) = &node.operator_member {
            return match member.operator {
                Operator::Strimzi => ConfigForm::Strimzi,
                Operator::Confluent => ConfigForm::ConfluentOperator,
            };
        }
        if let Some(variant) = model.variant_of(node) {
            return ConfigForm::of_variant(variant);
        }

        match model.platform(node.process) {
            Platform::Compose => ConfigForm::Compose,
            Platform::DockerRun | Platform::Dockerfile => ConfigForm::DockerRun,
            Platform::GitHubJob | Platform::GitLabJob => ConfigForm::Workflow,
            Platform::Ansible => ConfigForm::Ansible,
            Platform::Host => ConfigForm::Host,
            Platform::Kubernetes(_) => ConfigForm::Manifests,
        }
    }

    fn of_variant(variant: &Variant) -> ConfigForm {
        match variant.kind {
            VariantKind::Overlay => ConfigForm::Overlay,
            VariantKind::Chart => ConfigForm::Chart,
            VariantKind::BitnamiValues => ConfigForm::BitnamiValues,
            VariantKind::CpAnsible => ConfigForm::CpAnsible,
            _ => ConfigForm::Ansible,
        }
    }
}
