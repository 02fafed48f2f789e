//! KL312, KL313, KL318: real topics that stop while one broker is down.

use crate::base::lookups::numbers::number;
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::prelude::*;
use kraftlint_reading::state::StateNumber;

/// Kafka's own topics, with the key for their replicas and with what needs them.
const INTERNAL: [(&str, &str, &str); 2] = [
    ("__consumer_offsets", "offsets.topic.replication.factor", "Consumer groups"),
    ("__transaction_state", "transaction.state.log.replication.factor", "Transactions"),
];

/// A topic without a spare replica.
struct Fragile<'m> {
    name: &'m str,
    replicas: i64,
    place: Span,
    minimum: Option<StateNumber>,
}

struct Brokers<'m> {
    first: &'m Node,
    count: i64,
    tools: KafkaTools,
}

pub(super) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    let Some(state) = cx.state() else { return };
    let Some(first) = cx.members().find(|node| node.serves_clients()) else { return };
    let count = cx
        .members()
        .filter(|node| node.serves_clients())
        .map(|node| cx.model.instance_count(node).unwrap_or(1));
    let brokers = Brokers { first, count: count.map(i64::from).sum(), tools: KafkaTools::of(cx, first) };

    let (mut single, mut all_needed) = (Vec::new(), Vec::new());
    for (name, topic) in &state.topics {
        let Some(partition) = topic.least_replicated_partition() else { continue };
        let replicas = i64::try_from(partition.replicas.len()).unwrap_or(i64::MAX);
        let one = Fragile { name, replicas, place: partition.replicas_span, minimum: topic.min_in_sync() };
        if replicas == 1 {
            single.push(one);
        } else if one.minimum.is_some_and(|minimum| minimum.value >= replicas) {
            all_needed.push(one);
        }
    }

    out.extend(need_all_replicas(&all_needed, &brokers));
    if brokers.count >= if cx.is_production(cx.cluster) { 2 } else { 3 } {
        out.extend(single.iter().filter_map(|topic| internal(topic, &brokers)));
        single.retain(|topic| INTERNAL.iter().all(|(name, ..)| *name != topic.name));
        out.extend(unreplicated(cx, &single, &brokers));
    }
}

/// `topic a has`, `topics a and b have`
fn have(topics: &[Fragile<'_>]) -> String {
    match Vec::from_iter(topics.iter().map(|topic| topic.name)).as_slice() {
        [only] => format!("topic {only} has"),
        names => format!("topics {} have", join_names(names)),
    }
}

fn need_all_replicas(topics: &[Fragile<'_>], brokers: &Brokers<'_>) -> Option<Finding> {
    let first = topics.first()?;
    let needed =
        topics.iter().filter_map(|topic| topic.minimum).map(|minimum| minimum.value).max()?.saturating_add(1);
    let lead = if needed > brokers.count { "Add brokers. Then" } else { "" };

    let message = format!("{} no more replicas than min.insync.replicas requires", have(topics));
    let finding = Finding::new(Code::KL312, first.place, message)
        .label(format!("{} has {} replicas", first.name, first.replicas))
        .related(first.minimum?.span, "must be in sync")
        .help("Writes with acks=all fail while one of these brokers is down.")
        .advise(brokers.tools.run_after(lead, AdminTask::SetReplicas(needed)));
    Some(
        finding
            .key("min.insync.replicas")
            .listed_topics(topics.iter().map(|topic| (topic.name, topic.place))),
    )
}

fn internal(topic: &Fragile<'_>, brokers: &Brokers<'_>) -> Option<Finding> {
    let (name, key, users) = INTERNAL.iter().find(|(name, ..)| *name == topic.name)?;
    // The files have this finding already.
    let written = number(brokers.first, key);
    if written.as_ref().is_some_and(|factor| factor.value == 1) {
        return None;
    }

    let message = format!("{name} has a single replica, although the cluster has {} brokers", brokers.count);
    let finding = Finding::new(Code::KL313, topic.place, message)
        .label("only one replica")
        .related_if(written.and_then(|factor| factor.setting), "only applies when the topic is created")
        .help(format!("{users} stop while one broker is down."))
        .advise(brokers.tools.run(AdminTask::SetReplicas(brokers.count.min(3))));
    Some(finding.key(*key))
}

fn unreplicated(cx: &OneCluster<'_>, topics: &[Fragile<'_>], brokers: &Brokers<'_>) -> Option<Finding> {
    let message =
        format!("{} a single replica, although the cluster has {} brokers", have(topics), brokers.count);
    let finding = Finding::new(Code::KL318, topics.first()?.place, message)
        .severity(if cx.is_production(cx.cluster) { Severity::Warning } else { Severity::Info })
        .label("only one replica")
        .help("A partition is offline while its broker is down, and lost with that broker's disk.")
        .advise(brokers.tools.run(AdminTask::SetReplicas(brokers.count.min(3))));
    let cause = format!("the cluster has {} brokers, but keeps only a single replica of", brokers.count);
    let finding =
        finding.listed_topics(topics.iter().map(|topic| (topic.name, topic.place))).shared_cause(cause, None);
    Some(finding.key("replication.factor"))
}
