//! KL314: brokers that disagree about a default of the whole cluster.

use std::collections::BTreeMap;

use crate::rules::prelude::*;

/// Defaults for topics, and limits for clients, that each broker applies by itself.
const KEYS: [&str; 19] = [
    "auto.create.topics.enable",
    "compression.type",
    "default.replication.factor",
    "delete.topic.enable",
    "group.max.session.timeout.ms",
    "group.min.session.timeout.ms",
    "log.cleanup.policy",
    "log.message.timestamp.type",
    "log.retention.bytes",
    RETENTION,
    "min.insync.replicas",
    "num.partitions",
    "offsets.retention.minutes",
    "offsets.topic.num.partitions",
    "offsets.topic.replication.factor",
    "transaction.max.timeout.ms",
    "transaction.state.log.num.partitions",
    "transaction.state.log.replication.factor",
    "unclean.leader.election.enable",
];

/// Stands for all three keys that set the retention time.
const RETENTION: &str = "log.retention.ms";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers: Vec<&Node> = cx.members().filter(|n| n.is_broker()).collect();
    if brokers.len() > 1 {
        out.extend(KEYS.iter().filter_map(|key| difference(key, &brokers)));
    }
}

/// What a broker has for a key.
struct Value<'m> {
    node: &'m Node,
    text: String,
    setting: Option<&'m Setting>,
}

fn difference(key: &str, brokers: &[&Node]) -> Option<Diagnostic> {
    // If nobody sets it, all have the default of their release.
    let written = || brokers.iter().map(|n| setting(n, key).map(|s| (s.key(), s.value.as_str())));
    let first = written().next().flatten();
    if written().all(|text| text == first) {
        return None;
    }
    let mut values: BTreeMap<String, Vec<Value<'_>>> = BTreeMap::new();
    for value in brokers.iter().filter_map(|n| value(n, key)) {
        values.entry(value.text.clone()).or_default().push(value);
    }
    // The fewest are most likely the odd ones out. Of these, one that is written can be pointed at.
    let is_written = |all: &[Value<'_>]| all.iter().any(|v| v.setting.is_some());
    let odd = values.values().min_by_key(|all| (all.len(), !is_written(all)))?;
    let first = odd.iter().max_by_key(|v| v.setting.is_some())?;
    if values.len() < 2 {
        return None;
    }
    let says = values.iter().map(|(text, all)| {
        let names: Vec<&str> = all.iter().map(|v| v.node.name.as_str()).collect();
        format!("{text} on {}", join_names(&names))
    });
    let message = format!(
        "brokers of one cluster have different values of {key}: {}",
        join_names(&says.collect::<Vec<_>>())
    );
    let mut finding = match first.setting {
        Some(setting) => Diagnostic::at(Code::KL314, setting.place(), message)
            .label(format!("differs on {}", first.node.name)),
        None => Diagnostic::new(Code::KL314, first.node.anchor, message)
            .label(format!("{} does not set it", first.node.name)),
    };
    finding = finding
        .help("Which value counts depends on the broker that handles a request or leads a partition. Set the same value on every broker.")
        .key(key);
    for value in values.values().flatten() {
        let (name, text) = (&value.node.name, &value.text);
        finding = match value.setting {
            Some(setting) => finding.node(name).related_value(setting.place(), format!("{text} on {name}")),
            None => finding.node(name).related(value.node.anchor, format!("{text} on {name}, by default")),
        };
    }
    Some(finding)
}

/// The setting that counts for `key`.
fn setting<'m>(node: &'m Node, key: &str) -> Option<&'m Setting> {
    let keys: &[&str] =
        if key == RETENTION { &[RETENTION, "log.retention.minutes", "log.retention.hours"] } else { &[key] };
    keys.iter().find_map(|key| node.settings.get(key))
}

fn value<'m>(node: &'m Node, key: &str) -> Option<Value<'m>> {
    let found = setting(node, key);
    let text = match found {
        Some(setting) => setting.value.known()?.trim(),
        None if !node.is_complete() => return None,
        None if key == RETENTION => "168",
        None => node.lookup(key).known()?,
    };
    let text = if key == RETENTION {
        let unit = match found.map_or("log.retention.hours", Setting::key) {
            RETENTION => 1,
            "log.retention.minutes" => 60_000,
            _ => 3_600_000,
        };
        text.parse::<i64>().ok()?.saturating_mul(unit).max(-1).to_string()
    } else {
        text.to_lowercase()
    };
    Some(Value { node, text, setting: found })
}
