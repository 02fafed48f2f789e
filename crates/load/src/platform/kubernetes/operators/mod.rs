//! Reads the custom resources of Strimzi and Confluent for Kubernetes, and derives the nodes, topics and clients that they create.

mod confluent;
mod confluent_pods;
mod kept_ids;
pub(super) mod kinds;
mod lost_pools;
mod members;
mod pod_settings;
mod programs;
pub(crate) mod release;
mod resource;
pub(super) mod strimzi;
pub(super) mod strimzi_clients;
mod strimzi_details;
mod strimzi_ids;
mod strimzi_listeners;
mod strimzi_nodes;
mod strimzi_pods;
mod strimzi_pools;
mod strimzi_versions;
mod topics;

use super::applied::without_kustomize::NonKustomizeAppliers;
use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use members::OperatorNodeBuilder;
use resource::OperatorResource;

/// Adds the nodes, topics and clients of all operator resources to `model`. Each of the `groups` comes with its deployment.
///
/// Clusters that are too large to check pod by pod are reported in `gaps`.
pub(super) fn add_resources(
    groups: &[(DeploymentRef, &ObjectGroup<'_>)],
    other_appliers: &NonKustomizeAppliers<'_>,
    model: &mut Model,
    gaps: &mut Vec<InputGap>,
) {
    let mut builder = OperatorNodeBuilder::new(model, gaps);
    strimzi_nodes::add_clusters(
        &select_resources(groups, kinds::is_for_strimzi),
        other_appliers,
        &mut builder,
    );
    confluent::add_clusters(&select_resources(groups, kinds::is_for_confluent), &mut builder);
    programs::add_clients(&select_resources(groups, kinds::is_operator_resource), model);
}

/// Returns the objects of `groups` that satisfy `predicate` and have a name.
fn select_resources<'m>(
    groups: &[(DeploymentRef, &'m ObjectGroup<'m>)],
    predicate: fn(&KubernetesObject) -> bool,
) -> Vec<OperatorResource<'m>> {
    let mut resources = Vec::new();
    for &(deployment, group) in groups {
        let selected = group.members.iter().filter(|object| predicate(object));
        resources.extend(selected.filter_map(|object| OperatorResource::new(deployment, group, object)));
    }
    resources
}
