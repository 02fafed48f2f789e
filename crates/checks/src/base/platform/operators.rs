//! What an operator decides in a running cluster: its quorum, and the ids, claims and dynamic settings of its nodes.
//!
//! Source: strimzi-kafka-operator `KafkaRoller.java` and `KafkaConfigurationDiff.java`.

use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::{Model, Node, Operator, OperatorMember};
use kraftlint_reading::state::ClusterState;

/// Does the node get an image although its files name none?
pub(crate) fn operator_chooses_image(node: &Node) -> bool {
    node.operator_member.is_some()
}

/// Does an operator write the node's voters or bootstrap servers?
pub(crate) fn operator_sets_quorum(node: &Node) -> bool {
    node.operator_member.is_some()
}

/// What people call the operator that writes them.
pub(crate) fn manager_of_quorum(node: &Node) -> Option<&'static str> {
    Some(match node.operator_member.as_ref().filter(|_| node.is_kraft())?.operator {
        Operator::Strimzi => "Strimzi",
        Operator::Confluent => "Confluent's operator",
    })
}

/// Does an operator give a new pod the claims that the old one had?
pub(crate) fn operator_keeps_claims(node: &Node) -> bool {
    node.operator_member.as_ref().is_some_and(|member| member.keeps_data)
}

/// The id of a broker from the same pool, which advertises the name of its pod. The nodes of a pool have the
/// same settings, so their order does not matter.
pub(crate) fn id_in_pool(state: &ClusterState, node: &Node) -> Option<i32> {
    let member = of_strimzi(node)?;
    let start = format!("://{}-{}-", member.object.name.known_str()?, member.pool);

    let mut of_pool = state.brokers.iter().filter(|(id, broker)| {
        broker.advertised_listeners().is_some_and(|listeners| listeners.contains(&format!("{start}{id}.")))
    });
    of_pool.nth(usize::try_from(member.ordinal).ok()?).map(|(id, _)| *id)
}

/// Does an operator make the dynamic value of `key` follow the files?
///
/// Before 0.48, Strimzi leaves a default for all brokers alone, and only outranks it for a key that its
/// resource has. Kafka 4.1 needs 0.48.
pub(crate) fn operator_updates(node: &Node, key: &str) -> bool {
    of_strimzi(node).is_some()
        && (node.settings.get(key).is_some() || node.versions.is_subset_of(VersionSet::since((4, 1, 0))))
}

/// The name and the namespace of the `Kafka` resource from which Strimzi makes the node.
pub(crate) fn names_of_resource(model: &Model, node: &Node) -> Vec<String> {
    let Some(resource) = model.strimzi_cluster(node) else { return Vec::new() };
    [resource.name.to_string()].into_iter().chain(resource.namespace.clone()).collect()
}

fn of_strimzi(node: &Node) -> Option<&OperatorMember> {
    node.operator_member.as_deref().filter(|member| member.operator == Operator::Strimzi)
}
