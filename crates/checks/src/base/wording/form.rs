//! The forms in which people write a cluster. Advice differs for each of them.

use crate::base::context::Context;
use kraftlint_model::{Model, Node, Operator, Platform, Variant, VariantKind};

/// What the user edits to change a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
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
    Form::of(cx, node) == Form::Compose
}

impl Form {
    pub(crate) fn of(cx: &Context<'_>, node: &Node) -> Form {
        Form::in_revision(cx.model, node)
    }

    /// The same for a node of any revision.
    pub(crate) fn in_revision(model: &Model, node: &Node) -> Form {
        if let Some(member) = &node.member {
            return match member.operator {
                Operator::Strimzi => Form::Strimzi,
                Operator::Confluent => Form::ConfluentOperator,
            };
        }
        if let Some(variant) = model.variant_of(node) {
            return Form::of_variant(variant);
        }

        match model.platform(node.process) {
            Platform::Compose => Form::Compose,
            Platform::DockerRun | Platform::Dockerfile => Form::DockerRun,
            Platform::GitHubJob | Platform::GitLabJob => Form::Workflow,
            Platform::Ansible => Form::Ansible,
            Platform::Host => Form::Host,
            Platform::Kubernetes(_) => Form::Manifests,
        }
    }

    fn of_variant(variant: &Variant) -> Form {
        match variant.kind {
            VariantKind::Overlay => Form::Overlay,
            VariantKind::Chart => Form::Chart,
            VariantKind::BitnamiValues => Form::BitnamiValues,
            VariantKind::CpAnsible => Form::CpAnsible,
            _ => Form::Ansible,
        }
    }
}
