//! What Strimzi decides in a running cluster: the ids of its nodes, and their dynamic settings.
//!
//! Source: strimzi-kafka-operator `KafkaRoller.java` and `KafkaConfigurationDiff.java`.

use crate::rules::prelude::*;
use model::{Member, Operator};
use reading::state::State;

/// The id of a broker from the same pool, which advertises the name of its pod. The nodes of a pool have the
/// same settings, so their order does not matter.
pub(crate) fn id_in_pool(state: &State, node: &Node) -> Option<i32> {
    let member = member(node)?;
    let start = format!("://{}-{}-", member.object.name.known()?, member.pool);

    let mut of_pool = state.brokers.iter().filter(|(id, broker)| {
        broker.advertised().is_some_and(|listeners| listeners.contains(&format!("{start}{id}.")))
    });
    of_pool.nth(usize::try_from(member.ordinal).ok()?).map(|(id, _)| *id)
}

/// Does an operator make the dynamic value of `key` follow the files?
///
/// Before 0.48, Strimzi leaves a default for all brokers alone, and only outranks it for a key that its
/// resource has. Kafka 4.1 needs 0.48.
pub(crate) fn operator_updates(node: &Node, key: &str) -> bool {
    member(node).is_some()
        && (node.settings.get(key).is_some() || node.versions.within(VersionSet::since((4, 1, 0))))
}

fn member(node: &Node) -> Option<&Member> {
    node.member.as_deref().filter(|member| member.operator == Operator::Strimzi)
}
