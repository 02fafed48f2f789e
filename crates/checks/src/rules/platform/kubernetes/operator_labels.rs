//! The labels by which people select the pods of an operator. The pods have more.

use crate::base::prelude::*;
use kraftlint_model::Operator;

/// Empty if no operator makes the node.
pub(super) fn of(model: &Model, node: &Node) -> Vec<(String, String)> {
    let (Some(member), Some(process)) = (&node.operator_member, model.process_of(node)) else {
        return Vec::new();
    };
    let cluster = &member.object.name;

    let labels = match member.operator {
        Operator::Confluent => vec![("app", process.name.to_string())],
        Operator::Strimzi => vec![
            ("strimzi.io/cluster", cluster.to_string()),
            ("strimzi.io/name", format!("{cluster}-kafka")),
            ("strimzi.io/kind", "Kafka".to_owned()),
            ("strimzi.io/pool-name", member.pool.clone()),
            ("strimzi.io/broker-role", node.serves_clients().to_string()),
            ("strimzi.io/controller-role", node.is_controller().to_string()),
        ],
    };
    labels.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

/// Does a selector fit pods that have at least the `known` labels?
pub(super) fn fit(wanted: &[(String, String)], known: &[(String, String)]) -> Option<bool> {
    let differs = |(key, value): &(String, String)| known.iter().any(|own| own.0 == *key && own.1 != *value);
    if wanted.iter().any(differs) {
        return Some(false);
    }
    wanted.iter().all(|label| known.contains(label)).then_some(true)
}
