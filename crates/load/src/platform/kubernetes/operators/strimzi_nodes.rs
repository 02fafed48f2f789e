//! Adds the clusters of Strimzi to the model, by joining each `Kafka` resource with its node pools and topics.

use std::sync::Arc;

use super::super::applied::without_kustomize::NonKustomizeAppliers;
use super::kept_ids::RunningNodes;
use super::lost_pools::{find_lost_pools, unlabelled_pools_by_cluster};
use super::members::{OperatorClusterPods, OperatorNodeBuilder};
use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi::StrimziObject;
use super::strimzi_details::read_details;
use super::strimzi_pods::StrimziPodFactory;
use super::strimzi_pools::{ClusterPool, ClusterPools, assign_pools};
use super::topics;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::strimzi_details::StrimziDetails;
use kraftlint_model::{Operator, Platform, StrimziCluster};

/// Adds the clusters among `resources`, with their nodes and topics.
pub(super) fn add_clusters(
    resources: &[OperatorResource<'_>],
    other_appliers: &NonKustomizeAppliers<'_>,
    builder: &mut OperatorNodeBuilder<'_>,
) {
    let clusters = ResourcesByName::new(resources, "Kafka");
    let earlier_model =
        resources.first().and_then(|resource| Some(resource.group.context.reader.options.earlier?.model));
    let running = RunningNodes::new(earlier_model);
    let pools_by_cluster = assign_pools(resources, &clusters);
    let unlabelled_by_cluster = unlabelled_pools_by_cluster(resources, &clusters);

    let mut first_nodes = Vec::new();
    for ((kafka, mut pools), unlabelled) in
        clusters.all.iter().zip(pools_by_cluster).zip(unlabelled_by_cluster)
    {
        let mut cluster = read_cluster_with_pools(kafka, &mut pools);
        let pods = StrimziPodFactory::new(kafka, &cluster).pods(&pools, &running.ids_of(kafka), builder);
        let pods =
            OperatorClusterPods { operator: Operator::Strimzi, pods, has_all_pools: !pools.is_ambiguous };
        cluster.node = builder.add_cluster(kafka, pods);
        first_nodes.push(cluster.node);

        let omitted_pools = find_lost_pools(kafka, &pools, &unlabelled, other_appliers);
        cluster.details = StrimziDetails { omitted_pools, ..read_details(kafka, &pools) };
        record_cluster(kafka, cluster, builder.model);
    }

    for topic in resources.iter().filter(|resource| resource.object.is_kind("KafkaTopic")) {
        let cluster_index = clusters.resolve(topic, topic.cluster_label().as_str(), topic.namespace.as_ref());
        let owner = cluster_index.and_then(|index| first_nodes.get(index)).copied();
        topics::add_topic(topic, Operator::Strimzi, owner, builder.model);
    }
}

/// Reads a `Kafka` resource, and gives it its `pools`. If there are none, first adds the pool that `spec.kafka` may imply.
fn read_cluster_with_pools<'r, 'm>(
    kafka: &'r OperatorResource<'m>,
    pools: &mut ClusterPools<'r, 'm>,
) -> StrimziCluster {
    let object = StrimziObject::new(kafka.group, kafka.object);
    let mut cluster = object.read_cluster(kafka.name.clone());
    if pools.all.is_empty()
        && let Some(pool) = object.implied_pool(&cluster.name)
    {
        *pools = ClusterPools {
            all: vec![ClusterPool { resource: kafka, pool: Arc::new(pool) }],
            is_ambiguous: false,
        };
    }

    cluster.pools = pools.all.iter().map(|entry| Arc::clone(&entry.pool)).collect();
    cluster.owns_pools = !pools.is_ambiguous;
    cluster
}

/// Stores `cluster` in its deployment, and records whether its version is certain in spite of patches.
fn record_cluster(kafka: &OperatorResource<'_>, cluster: StrimziCluster, model: &mut Model) {
    if cluster.is_patched && patches_keep_version_and_mode(kafka) {
        model.applied.settled_versions.insert(cluster.name.span());
    }
    if let Some(deployment) = model.deployments.get_mut(kafka.deployment)
        && let Platform::Kubernetes(kubernetes) = &mut deployment.platform
    {
        kubernetes.strimzi.clusters.push(cluster);
    }
}

/// Returns `true` if a `Kafka` resource is not itself a patch, does not use ZooKeeper, and no patch may change that or its release.
fn patches_keep_version_and_mode(OperatorResource { group, object, .. }: &OperatorResource<'_>) -> bool {
    // A `$patch` directive may replace or delete a whole section.
    let may_change =
        ["version", "image", "zookeeper", "$patch"].iter().any(|key| group.context.may_set_key(object, key));
    !may_change && !group.context.overlays.is_patch(object) && !object.root.has("spec.zookeeper")
}
