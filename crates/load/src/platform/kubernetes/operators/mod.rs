//! Operators, which make nodes of their resources.

mod confluent;
mod kept_ids;
pub(super) mod kinds;
mod lost_pools;
mod members;
mod programs;
pub(crate) mod release;
mod resource;
pub(super) mod strimzi;
pub(super) mod strimzi_clients;
mod strimzi_details;
mod strimzi_nodes;
mod strimzi_pools;
mod topics;

use super::applied::without_kustomize::OtherAppliers;
use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use members::OperatorPodBuilder;
use resource::OperatorResource;

/// Adds the nodes, topics and clients of all resources. Each group comes with its deployment.
pub(super) fn add(
    groups: &[(DeploymentRef, &ObjectGroup<'_>)],
    others: &OtherAppliers<'_>,
    model: &mut Model,
    left_out: &mut Vec<InputGap>,
) {
    let of = |is_its: fn(&KubernetesObject) -> bool| -> Vec<OperatorResource<'_>> {
        let own =
            groups.iter().flat_map(|(at, group)| group.own.iter().map(move |object| (*at, *group, *object)));
        own.filter(|(.., object)| is_its(object))
            .filter_map(|(at, group, object)| OperatorResource::new(at, group, object))
            .collect()
    };
    let mut members = OperatorPodBuilder::new(model, left_out);
    strimzi_nodes::add(&of(kinds::is_for_strimzi), others, &mut members);
    confluent::add(&of(kinds::is_for_confluent), &mut members);
    programs::add(&of(kinds::is_resource), model);
}
