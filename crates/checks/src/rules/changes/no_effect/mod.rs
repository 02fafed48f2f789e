//! KL965: a value that Kafka only reads when it creates the cluster or a topic, or that
//! the cluster overrides.

pub(crate) mod created_topics;
mod dynamic;
mod saved;
mod scram;
mod topic_commands;

use super::advice::tools_after;
use super::together::{NodeFinding, once_per_value};
use super::values::{ChangedNumber, OldNumber};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

/// A key that only counts for new topics.
struct TopicDefault {
    key: &'static str,
    /// The topics that keep the old value.
    topics: &'static str,
    severity: Severity,
    /// How these get the new value.
    advice: fn(&KafkaTools, i64) -> Advice,
}

const TOPIC_DEFAULTS: [TopicDefault; 5] = [
    TopicDefault {
        key: "offsets.topic.replication.factor",
        topics: "__consumer_offsets",
        severity: Severity::Warning,
        advice: add_replicas,
    },
    TopicDefault {
        key: "transaction.state.log.replication.factor",
        topics: "__transaction_state",
        severity: Severity::Info,
        advice: add_replicas,
    },
    TopicDefault {
        key: "default.replication.factor",
        topics: "each existing topic",
        severity: Severity::Info,
        advice: add_replicas,
    },
    TopicDefault {
        key: "num.partitions",
        topics: "each existing topic",
        severity: Severity::Info,
        advice: add_partitions,
    },
    TopicDefault {
        key: "offsets.topic.num.partitions",
        topics: "__consumer_offsets",
        severity: Severity::Info,
        advice: |_, _| "Leave that topic as it is: with more partitions, groups lose their offsets.".into(),
    },
];

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once_per_value(cx.brokers_with_data(), |pair| min_insync_replicas(cx, pair)));
    scram::check(cx, out);
    dynamic::check(cx, out);
    saved::check(cx, out);
    created_topics::check(cx, out);
    for default in &TOPIC_DEFAULTS {
        out.extend(once_per_value(cx.brokers_with_data(), |pair| topic_default(cx, pair, default)));
    }
}

fn min_insync_replicas(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<NodeFinding<OldNumber>> {
    if !pair.old.versions.is_subset_of(VersionSet::since((4, 1, 0))) {
        return None;
    }
    let change = ChangedNumber::of(pair, "min.insync.replicas")?;
    let (was, is) = (change.was, change.is);

    let message = format!(
        "min.insync.replicas changes from {was} to {is}, but a cluster that was created with Kafka 4.1 or \
         later keeps its first value"
    );
    let alter =
        format!("--alter --entity-type brokers --entity-default --add-config min.insync.replicas={is}");
    let finding = change
        .finding(Code::KL965, message, was)
        .help("That value is stored in the cluster, and overrides the files.")
        .advise(
            tools_after(cx, pair.new).run_after("After this change,", AdminTask::command("configs", alter)),
        );
    Some(change.found(saved::weigh(finding, cx, pair, "min.insync.replicas")?))
}

fn topic_default(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    default: &TopicDefault,
) -> Option<NodeFinding<OldNumber>> {
    let TopicDefault { key, topics, severity, advice } = *default;
    let change = ChangedNumber::of(pair, key)?;
    let (was, is) = (change.was, change.is);
    if is < was {
        return None;
    }

    let message = format!("{key} changes from {was} to {is}, but {topics} keeps the old value");
    let finding = change
        .finding(Code::KL965, message, was)
        .severity(severity)
        .help("Kafka only reads it when it creates a topic.")
        .advise(advice(&tools_after(cx, pair.new), is));

    let real = cx.state().and_then(|state| state.topics.get(topics)?.least_replicated_partition());
    Some(change.found(match real {
        Some(real) if key.ends_with(".factor") && usize::try_from(is) == Ok(real.replicas.len()) => {
            finding.severity(Severity::Info).related(real.replicas_span, "it already has that many replicas")
        }
        _ => finding,
    }))
}

fn add_replicas(tools: &KafkaTools, replicas: i64) -> Advice {
    tools.run_after("Once the cluster has enough brokers,", AdminTask::SetReplicas(replicas))
}

fn add_partitions(tools: &KafkaTools, partitions: i64) -> Advice {
    tools
        .run_after("To change one,", AdminTask::SetPartitions(partitions))
        .then("Its keys then go to other partitions.")
}
