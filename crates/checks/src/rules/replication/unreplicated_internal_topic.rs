//! KL313: a cluster of several brokers that keeps a single copy of Kafka's own topics.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::numbers::number;
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::lookups::transactions;
use crate::base::prelude::*;

const TOPICS: [(&str, &str); 2] = [
    (
        "offsets.topic.replication.factor",
        "With one replica, some consumer groups stop while a broker is down, and lose their offsets if its \
         disk fails.",
    ),
    (
        "transaction.state.log.replication.factor",
        "With one replica, transactions stop while the broker that stores their state is down.",
    ),
];

pub(crate) fn check<'m>(cx: &OneCluster<'m>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    let brokers: Vec<&Node> = cx.members().filter(|n| n.is_broker()).collect();
    let copies = |node: &&Node| u64::from(cx.model.instance_count(node).unwrap_or(1));
    let all: u64 = brokers.iter().map(copies).sum();
    // Without a profile, fewer brokers may run, and then the factor is right.
    let always: u64 = brokers
        .iter()
        .filter(|n| cx.process_of(n).is_none_or(|s| s.workload().profiles.is_empty()))
        .map(copies)
        .sum();
    let least = if cx.is_production(cx.cluster) { 2 } else { 3 };
    if all < least || (1..least).contains(&always) {
        return;
    }
    let with_one = |key: &str| -> Vec<(&Node, &Setting)> {
        brokers.iter().filter_map(|n| Some((*n, number(n, key).filter(|n| n.value == 1)?.setting?))).collect()
    };
    let found: Vec<_> = TOPICS
        .iter()
        .map(|(key, effect)| (*key, *effect, with_one(key)))
        .filter(|f| !f.2.is_empty())
        .collect();
    let Some((_, effect, nodes)) = found.first() else { return };
    let Some((first, setting)) = nodes.first() else { return };
    let keys: Vec<&str> = found.iter().map(|(key, ..)| *key).collect();
    let factor = all.min(3);
    let raised = |node: &'m Node| {
        let mut all = SettingAssignments::numbers(node, &keys, factor);
        // With two replicas, the default would demand both.
        if factor == 2 && keys.iter().any(|key| key.starts_with("transaction.")) {
            all.set("transaction.state.log.min.isr", "1");
        }
        all
    };
    let verb = if keys.len() == 1 { "is" } else { "are" };
    let message = format!("{} {verb} 1, although the cluster has {all} brokers", join_names(&keys));
    let samples: HashSet<Span> = brokers.iter().filter_map(|node| node.sample).collect();
    let by = |setting: &Setting| match setting.origin {
        SettingOrigin::Image if samples.contains(&setting.place().span()) => "set to 1",
        SettingOrigin::Image => "set to 1 by the image",
        _ => "set to 1",
    };
    let mut finding = Finding::at(Code::KL313, setting.place(), message)
        .label(by(setting))
        .help(effect.to_string())
        .advise(raised(first).advice_after("On every broker,"))
        .precaution(reassignment(cx, first, factor))
        .fix_if(SettingAssignments::fix_all(cx, &Vec::from_iter(brokers.iter().copied().map(raised))));
    let is_for_transactions = keys.iter().all(|key| key.starts_with("transaction."));
    if is_for_transactions && !cx.is_production(cx.cluster) && transactions::user(cx).is_none() {
        finding = finding.severity(Severity::Info);
    }
    for key in &keys {
        finding = finding.key(*key);
    }
    for (node, setting) in found.iter().flat_map(|(.., nodes)| nodes) {
        finding = finding.node(node).related_value(setting.place(), format!("{} on {node}", by(setting)));
    }
    out.push(finding);
}

fn reassignment(cx: &Context<'_>, broker: &Node, factor: u64) -> DataCaution {
    let lead = "If the cluster has already created its internal topics,";
    let steps = KafkaTools::of(cx, broker).run_after(lead, AdminTask::SetReplicas(factor.cast_signed()));
    DataCaution::Procedure {
        stake: "If the internal topics already exist, this change adds no replicas to them",
        page: None,
        steps,
    }
}
