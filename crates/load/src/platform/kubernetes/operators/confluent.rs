//! Adds the clusters of Confluent for Kubernetes to the model, by pairing each `Kafka` resource with its `KRaftController` and topics.

use super::confluent_pods::ConfluentPodSet;
use super::members::{OperatorClusterPods, OperatorNodeBuilder};
use super::resource::{OperatorResource, ResourcesByName};
use super::topics;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::Operator;

/// Adds the clusters among `resources`, with their nodes and topics.
pub(super) fn add_clusters(resources: &[OperatorResource<'_>], builder: &mut OperatorNodeBuilder<'_>) {
    let clusters = ResourcesByName::new(resources, "Kafka");
    let quorums = ResourcesByName::new(resources, "KRaftController");

    let mut first_nodes = Vec::new();
    let mut used_quorums = HashSet::default();
    for kafka in &clusters.all {
        let quorum_index =
            resolve_reference(&quorums, kafka, kafka.spec.lookup("dependencies.kRaftController.clusterRef"));
        used_quorums.extend(quorum_index);
        let quorum = quorum_index.and_then(|index| quorums.all.get(index)).copied();
        first_nodes.push(add_cluster(kafka, quorum, builder));
    }

    // Controllers that no `Kafka` resource refers to form a cluster whose brokers are elsewhere.
    for (_, quorum) in quorums.all.iter().enumerate().filter(|(index, _)| !used_quorums.contains(index)) {
        let controllers = ConfluentPodSet::within_budget(quorum, None, builder);
        let pods = controllers.pods(Some(&controllers));
        builder.add_cluster(
            quorum,
            OperatorClusterPods { operator: Operator::Confluent, pods, has_all_pools: false },
        );
    }

    for topic in resources.iter().filter(|resource| resource.object.is_kind("KafkaTopic")) {
        let owner = cluster_of_topic(&clusters, topic).and_then(|index| first_nodes.get(index)).copied();
        topics::add_topic(topic, Operator::Confluent, owner, builder.model);
    }
}

/// Adds the controllers of `quorum` and the brokers of `kafka` as one cluster, and returns its first node.
fn add_cluster(
    kafka: &OperatorResource<'_>,
    quorum: Option<&OperatorResource<'_>>,
    builder: &mut OperatorNodeBuilder<'_>,
) -> NodeRef {
    let controllers = quorum.map(|quorum| ConfluentPodSet::within_budget(quorum, None, builder));
    let controllers = controllers.as_ref();
    let brokers = ConfluentPodSet::within_budget(kafka, controllers, builder);

    let mut pods = controllers.map_or_else(Vec::new, |set| set.pods(controllers));
    pods.extend(brokers.pods(controllers));

    let has_all_controllers = match controllers {
        Some(controllers) => !controllers.spans_regions(),
        // A cluster with ZooKeeper needs no controllers. Any other has them outside the files.
        None => kafka.spec.has("dependencies.zookeeper"),
    };
    let has_all_pools = has_all_controllers && !brokers.spans_regions();
    builder.add_cluster(kafka, OperatorClusterPods { operator: Operator::Confluent, pods, has_all_pools })
}

/// Returns the index of the cluster that `topic` belongs to.
fn cluster_of_topic<'r, 'm>(
    clusters: &ResourcesByName<'r, 'm>,
    topic: &'r OperatorResource<'m>,
) -> Option<usize> {
    if let Some(index) = resolve_reference(clusters, topic, topic.spec.lookup("kafkaClusterRef")) {
        return Some(index);
    }

    // Without a key such as `kafkaClusterRef` or `kafkaRest`, a topic belongs to the only cluster, if they are deployed together.
    let names_cluster = topic.spec.entries().iter().any(|(key, _)| key.as_str().starts_with("kafka"));
    match clusters.all.as_slice() {
        [only] if !names_cluster && only.deployment == topic.deployment => Some(0),
        _ => None,
    }
}

/// Returns the index of the only one of `targets` that matches `reference`, a mapping with a `name` and an optional `namespace`.
fn resolve_reference<'r, 'm>(
    targets: &ResourcesByName<'r, 'm>,
    referrer: &'r OperatorResource<'m>,
    reference: &'r YamlValue,
) -> Option<usize> {
    let namespace = reference.lookup("namespace").scalar().or(referrer.namespace.as_ref());
    targets.resolve(referrer, reference.str("name"), namespace)
}
