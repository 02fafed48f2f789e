//! KL973: real topics have no replica to spare while a broker restarts.

use std::collections::{BTreeMap, BTreeSet};

use super::advice::tools_before;
use super::rollout::partitions::{InSyncPartitions, Replica, StoppedTopics};
use crate::base::changes::view::{NodePair, has_partitions};
use crate::base::prelude::*;

/// The restarts that stop topics for one reason.
struct Restarts<'m> {
    first: NodePair<'m>,
    example: Replica<'m>,
    brokers: BTreeSet<i32>,
    stopped: StoppedTopics<'m>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    TooFewReplicas,
    OutOfSync,
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let partitions = cx.transition().partitions();
    // The plan says that everything stops with the only broker.
    if partitions.brokers().count() < 2 && cx.earlier().filter(|old| has_partitions(old)).count() < 2 {
        return;
    }

    let mut all: BTreeMap<Reason, Restarts<'_>> = BTreeMap::new();
    for (id, pair) in restarting(cx, &partitions) {
        let StoppedTopics { offline, below_minimum } = partitions.without(&[id]);
        for (topic, replica) in offline {
            record(&mut all, id, pair, replica).offline.insert(topic, replica);
        }
        for (topic, replica) in below_minimum {
            record(&mut all, id, pair, replica).below_minimum.insert(topic, replica);
        }
    }
    out.extend(all.iter().filter_map(|(reason, restarts)| finding(cx, *reason, restarts)));
}

/// An operator may choose the ids, but they do not matter if all brokers restart.
fn restarting<'m>(cx: &OneChange<'m>, partitions: &InSyncPartitions<'_>) -> Vec<(i32, NodePair<'m>)> {
    let brokers = cx.pairs().filter(|pair| has_partitions(pair.old));
    let (restart, stay): (Vec<_>, Vec<_>) =
        brokers.partition(|pair| cx.settings.run.restarts.contains(&pair.new.name));

    match restart.iter().find(|pair| pair.old.id().is_none()) {
        Some(any) if stay.is_empty() => partitions.brokers().map(|id| (id, *any)).collect(),
        _ => restart.iter().filter_map(|pair| Some((pair.old.id()?, *pair))).collect(),
    }
}

fn record<'a, 'm>(
    all: &'a mut BTreeMap<Reason, Restarts<'m>>,
    id: i32,
    first: NodePair<'m>,
    example: Replica<'m>,
) -> &'a mut StoppedTopics<'m> {
    let has_enough = example.partition.replicas.len() > example.needed;
    let reason = if has_enough { Reason::OutOfSync } else { Reason::TooFewReplicas };

    let new = Restarts { first, example, brokers: BTreeSet::new(), stopped: StoppedTopics::default() };
    let restarts = all.entry(reason).or_insert(new);
    restarts.brokers.insert(id);
    &mut restarts.stopped
}

fn finding(cx: &OneChange<'_>, reason: Reason, restarts: &Restarts<'_>) -> Option<Finding> {
    let Restarts { first, example, brokers, stopped } = restarts;
    let ids = join_names(&Vec::from_iter(brokers.iter().map(i32::to_string)));
    let when = if brokers.len() == 1 {
        format!("the restart of broker {ids}")
    } else {
        format!("the restarts of brokers {ids}")
    };

    let Replica { topic, partition, needed } = example;
    let in_sync =
        format!("{topic}-{}: {} in sync, {needed} needed", partition.number, partition.in_sync.len());
    let finding =
        Finding::new(Code::KL973, first.new.anchor, format!("during {when}, {}", stopped.describe()?))
            .label("this change restarts it")
            .related(partition.in_sync_span, in_sync)
            .node(first.new);

    let tools = tools_before(cx, first.old);
    Some(match reason {
        Reason::TooFewReplicas => with_more_replicas(cx, finding, &tools, stopped),
        Reason::OutOfSync => with_catching_up(finding, &tools, stopped),
    })
}

fn with_more_replicas(
    cx: &OneChange<'_>,
    finding: Finding,
    tools: &KafkaTools,
    stopped: &StoppedTopics<'_>,
) -> Finding {
    let replicas = stopped.offline.values().chain(stopped.below_minimum.values());
    let needed = replicas.map(|replica| replica.needed + 1).fold(3, usize::max);

    let brokers = cx.earlier().filter(|old| has_partitions(old)).count();
    let lead = if needed > brokers {
        "To avoid the outage, add brokers. Then"
    } else {
        "To avoid the outage, first"
    };
    finding
        .key("replication.factor")
        .help("These partitions cannot afford to lose a replica.")
        .advise(tools.run_after(lead, AdminTask::SetReplicas(i64::try_from(needed).unwrap_or(3))))
}

fn with_catching_up(finding: Finding, tools: &KafkaTools, stopped: &StoppedTopics<'_>) -> Finding {
    let mut behind = BTreeSet::new();
    for Replica { partition, .. } in stopped.offline.values().chain(stopped.below_minimum.values()) {
        behind.extend(partition.replicas.iter().copied().filter(|id| !partition.in_sync.contains(id)));
    }
    let behind = join_names(&Vec::from_iter(behind.iter().map(|id| format!("broker {id}"))));

    finding
        .key("min.insync.replicas")
        .help(format!(
            "The replicas on {behind} are not in sync. Wait until they are, and save the state again."
        ))
        .advise(tools.run_after(
            "If a broker is permanently gone,",
            AdminTask::Reassign { plan: "without it".to_owned() },
        ))
}
