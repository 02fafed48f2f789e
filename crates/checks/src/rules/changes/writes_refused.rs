//! KL963: the brokers refuse writes that they took before.

use super::advice::{roll_out, tools_before};
use super::together::{NodeFinding, once_per_value};
use super::values::{ChangedNumber, EffectiveNumber, OldNumber};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

const MESSAGE_SIZE: &str = "message.max.bytes";
const REQUEST_SIZE: &str = "socket.request.max.bytes";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    for key in [MESSAGE_SIZE, REQUEST_SIZE] {
        out.extend(once_per_value(cx.brokers_with_data(), |pair| lower_size(cx, pair, key)));
    }
    out.extend(once_per_value(cx.brokers_with_data(), |pair| more_in_sync(cx, pair)));
}

fn lower_size(cx: &OneChange<'_>, pair: NodePair<'_>, key: &'static str) -> Option<NodeFinding<OldNumber>> {
    let change = ChangedNumber::of(pair, key)?;
    let (was, is) = (change.was, change.is);
    if is > was {
        return None;
    }
    // A request that is larger than any message only matters with many partitions.
    if key == REQUEST_SIZE && is >= EffectiveNumber::of(pair.new, MESSAGE_SIZE)?.value {
        return None;
    }

    let mut steps = vec![format!("Set max.request.size of the producers to {is} or less.").into()];
    if key == MESSAGE_SIZE {
        let keep_size = AdminTask::SetTopic { key: "max.message.bytes", value: was.to_string() };
        steps.push(tools_before(cx, pair.old).run_after("For each topic that needs larger ones,", keep_size));
    }
    steps.push(roll_out());

    let finding = change
        .finding(Code::KL963, format!("{key} is lowered from {was} to {is}"), was)
        .help("Old messages stay readable, but larger ones are rejected from then on.")
        .advise(Advice::Steps(steps));
    Some(change.found(finding))
}

fn more_in_sync(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<NodeFinding<OldNumber>> {
    // Since 3.7, a topic never needs more replicas in sync than it has.
    if !pair.new.versions.is_subset_of(VersionSet::before((3, 7, 0))) {
        return None;
    }

    let change = ChangedNumber::of(pair, "min.insync.replicas")?;
    let (was, is) = (change.was, change.is);
    let replicas = fewest_replicas(pair.old)?;
    if is < was || is <= replicas {
        return None;
    }

    let topics = "For the topics with fewer replicas, including __consumer_offsets,";
    let add_replicas = tools_before(cx, pair.old).run_after(topics, AdminTask::SetReplicas(is));

    let message = format!(
        "min.insync.replicas changes from {was} to {is}, but existing topics were created with a \
         replication factor of {replicas}"
    );
    let finding = change
        .finding(Code::KL963, message, was)
        .help("Up to Kafka 3.6, writes with acks=all and offset commits then fail.")
        .advise(Advice::Steps(vec![add_replicas, roll_out()]));
    Some(change.found(finding))
}

/// The lowest replication factor that the node gives to topics.
fn fewest_replicas(node: &Node) -> Option<i64> {
    let keys = ["default.replication.factor", "offsets.topic.replication.factor"];
    keys.into_iter().filter_map(|key| Some(EffectiveNumber::of(node, key)?.value)).min()
}
