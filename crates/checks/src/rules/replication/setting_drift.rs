//! KL314: brokers that disagree about a default of the whole cluster.

use std::collections::BTreeMap;

use crate::base::prelude::*;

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

fn difference(key: &str, brokers: &[&Node]) -> Option<Finding> {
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
    let written =
        odd.iter().chain(values.values().flatten()).find_map(|v| v.setting).map_or(key, Setting::key);
    let others = values.values().filter(|all| !std::ptr::eq(*all, odd));
    let message = message(written, [odd].into_iter().chain(others).map(Vec::as_slice).collect());
    let mut finding = match first.setting {
        Some(setting) => {
            Finding::at(Code::KL314, setting.place(), message).label(format!("differs on {}", first.node))
        }
        None => Finding::new(Code::KL314, first.node.anchor, message)
            .label(format!("{} does not set it", first.node)),
    };
    finding = finding
        .help(
            "Set the same value on every broker. Otherwise the behaviour depends on which broker handles a \
             request or leads a partition.",
        )
        .key(key);
    for value in values.values().flatten() {
        let (name, text) = (value.node, shown(written, &value.text));
        finding = match value.setting {
            Some(setting) => {
                finding.node(value.node).related_value(setting.place(), format!("{text} on {name}"))
            }
            None => {
                finding.node(value.node).related(value.node.anchor, format!("{text} on {name}, by default"))
            }
        };
    }
    Some(finding)
}

/// `broker7 has num.partitions=1, but the other 11 brokers have 6`: the smallest group first.
fn message(key: &str, mut groups: Vec<&[Value<'_>]>) -> String {
    groups.order_by_key(|group| group.len());
    let last = groups.len() - 1;
    let said = groups.iter().enumerate().filter_map(|(i, group)| {
        let names = Vec::from_iter(group.iter().map(|value| value.node.to_string()));
        let who = match names.len() {
            1 => format!("{} has", join_names(&names)),
            n if i == last && n > 2 => format!("the other {n} brokers have"),
            _ => format!("{} have", join_names(&names)),
        };
        let default = if group.iter().all(|value| value.setting.is_none()) { " by default" } else { "" };
        let key_once = if i == 0 { format!("{key}=") } else { String::new() };
        Some(format!("{who} {key_once}{}{default}", shown(key, &group.first()?.text)))
    });
    let said: Vec<String> = said.collect();
    let (first, others) = said.split_at(1);
    format!("{}, but {}", first.concat(), join_names(others))
}

/// A value in the unit of `key`, if it can be written so.
fn shown(key: &str, text: &str) -> String {
    match (text.parse::<i64>(), milliseconds(key)) {
        (Ok(time), Some(unit)) if time > 0 && time % unit == 0 => (time / unit).to_string(),
        (Ok(time), Some(_)) if time > 0 => format!("{time} ms"),
        _ => text.to_owned(),
    }
}

/// The unit of a key that sets the retention time.
fn milliseconds(key: &str) -> Option<i64> {
    match key {
        RETENTION => Some(1),
        "log.retention.minutes" => Some(60_000),
        "log.retention.hours" => Some(3_600_000),
        _ => None,
    }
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
        Some(setting) => setting.value.known_str()?.trim(),
        None if !node.is_complete() => return None,
        None if key == RETENTION => "168",
        None => node.lookup(key).known()?,
    };
    let text = if key == RETENTION {
        let unit = milliseconds(found.map_or("log.retention.hours", Setting::key))?;
        text.parse::<i64>().ok()?.saturating_mul(unit).max(-1).to_string()
    } else {
        text.to_lowercase()
    };
    Some(Value { node, text, setting: found })
}
