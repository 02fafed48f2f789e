//! Size limits that were seen near a cluster, but belong to none of its producers, topics and brokers.

use std::cmp::Reverse;

use super::outcome::{LooseLimits, Missing, Sizes, Subject};
use crate::rules::prelude::*;
use model::LooseLimit;
use model::inferred::Inferred;

const FOR_PRODUCER: &str = "If it writes to this cluster, lower it or raise the limit of the brokers and topics. If not, accept this gap.";
const FOR_TOPIC: &str =
    "If producers write to this topic or broker, raise it or lower their limits. If not, accept this gap.";
const WRITE_NUMBER: &str = "Write the number there. Or compare the limits by hand, and accept this gap.";

/// For each cluster, those near its files that are least likely to fit. One that is unknown may be the worst.
pub(super) fn by_cluster(cx: &Context<'_>) -> HashMap<ClusterRef, LooseLimits> {
    let mut all: HashMap<ClusterRef, LooseLimits> = HashMap::default();
    let mut sent = cx.model.loose_limits.clone();
    sent.order_by_key(|limit| (Reverse(limit.bytes.unwrap_or(i64::MAX)), cx.sources.name(limit.place.file)));
    for (cluster, limit) in first_of_each_setup(cx, sent) {
        all.entry(cluster).or_default().sent.get_or_insert(limit);
    }

    let mut accepted = Inferred::of(cx.model).loose_caps.clone();
    accepted.order_by_key(|limit| (limit.bytes, cx.sources.name(limit.place.file)));
    for (cluster, limit) in first_of_each_setup(cx, accepted) {
        all.entry(cluster).or_default().accepted.get_or_insert(limit);
    }
    all
}

fn first_of_each_setup(cx: &Context<'_>, limits: Vec<LooseLimit>) -> Vec<(ClusterRef, LooseLimit)> {
    let (mut found, mut setups) = (Vec::new(), HashSet::default());
    for limit in limits {
        if setups.insert(cx.model.setup(cx.sources.name(limit.place.file))) {
            let clusters = cx.nodes_near(limit.place.file).filter_map(|node| cx.cluster_of(node));
            found.extend(clusters.map(|cluster| (cluster, limit)));
        }
    }
    found
}

/// They only matter if they would not fit what is known of the cluster, or each other.
pub(super) fn fit(cx: &Subject<'_>, known: fn(&Subject<'_>) -> Sizes) -> Result<(), Missing> {
    let LooseLimits { sent, accepted } = cx.loose_limits;
    if sent.is_none() && accepted.is_none() {
        return Ok(());
    }

    let known = known(cx);
    if let (Some(producer), Some(most)) = (sent, known.accepted) {
        fit_producer(producer, most?)?;
    }
    match (accepted, known.sent.max(sent.and_then(|producer| producer.bytes))) {
        (Some(topic), Some(bytes)) => fit_topic(topic, bytes),
        _ => Ok(()),
    }
}

fn fit_producer(limit: LooseLimit, accepted: i64) -> Result<(), Missing> {
    let (what, help) = match limit.bytes {
        Some(bytes) if bytes <= accepted => return Ok(()),
        Some(bytes) => {
            (format!("a producer may send {bytes} bytes, but only {accepted} are accepted"), FOR_PRODUCER)
        }
        None => {
            (format!("the limit of a producer is not known, and {accepted} bytes are accepted"), WRITE_NUMBER)
        }
    };
    Err(Missing::to_supply(what, limit.place, help))
}

fn fit_topic(limit: LooseLimit, sent: i64) -> Result<(), Missing> {
    let (what, help) = match limit.bytes {
        Some(bytes) if bytes >= sent => return Ok(()),
        Some(bytes) => {
            (format!("a topic or broker may only accept {bytes} bytes, but producers send {sent}"), FOR_TOPIC)
        }
        None => (
            format!("the limit of a topic or broker is not known, and producers send {sent} bytes"),
            WRITE_NUMBER,
        ),
    };
    Err(Missing::to_supply(what, limit.place, help))
}
