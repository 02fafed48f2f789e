//! What it costs that a setting has no effect. All rules about ignored settings ask here: they warn if data,
//! availability, security or message sizes depend on the lost value, and give a hint otherwise.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_reading::words::is_listed;

/// A key with one of these words matters.
const WORDS_AT_STAKE: [&str; 3] = [
    // Data: where it is, how long it stays, how many copies it has, and what a client reads.
    "acks cleanup commit compaction deserializer dir dirs idempotence isolation isr partitions replicas \
     replication reset retention roll serializer storage timestamp transactional unclean",
    // Availability: who finds whom, and who may use how much.
    "advertised bootstrap connect host join listener listeners migration poll port providers quota rack \
     roles voters",
    // Security.
    "acl authorizer password policy principal reauth sasl secret security ssl token users",
];

/// Unless it also has one of these.
const WORDS_OF_TUNING: &str = "backoff buffer cache check interval jitter threads timeout window";

/// Keys that matter, although their words do not say so.
const KEYS_AT_STAKE: [&str; 18] = [
    "auto.create.topics.enable",
    "broker.id",
    "controlled.shutdown.enable",
    "delete.topic.enable",
    "delivery.timeout.ms",
    "group.id",
    "inter.broker.protocol.version",
    "log.cleaner.enable",
    "log.segment.bytes",
    "max.connections",
    "max.connections.per.ip",
    "max.message.bytes",
    "max.poll.interval.ms",
    "max.request.size",
    "message.max.bytes",
    "node.id",
    "partitioner.class",
    "retries",
];

/// Limits that only matter if more was wanted.
const LIMITS: [&str; 8] = [
    "fetch.max.bytes",
    "log.cleaner.delete.retention.ms",
    "max.partition.fetch.bytes",
    "replica.fetch.max.bytes",
    "replica.fetch.response.max.bytes",
    "reserved.broker.max.id",
    "socket.request.max.bytes",
    "transaction.max.timeout.ms",
];

pub(crate) fn severity(is_costly: bool) -> Severity {
    if is_costly { Severity::Warning } else { Severity::Info }
}

/// Can it be costly to lose a value of this key?
pub(crate) fn matters(key: &str) -> bool {
    let key = catalog::strip_listener_prefix(key).map_or(key, |(_, own)| own);
    let own = Vec::from_iter(key.split('.'));
    let has = |words: &str| words.split(' ').any(|word| own.contains(&word));

    KEYS_AT_STAKE.contains(&key)
        || LIMITS.contains(&key)
        || (WORDS_AT_STAKE.into_iter().any(has) && !has(WORDS_OF_TUNING))
}

/// The same for a path in the values of a chart. Most of them decide about disks, addresses or logins.
pub(crate) fn matters_in_chart(path: &str) -> bool {
    const HARMLESS: &str = "accessModes commonAnnotations commonLabels debug labels log4j log4j2 \
                            logPersistence metrics nodeSelector podAnnotations podLabels pullPolicy \
                            resources";
    !path.split('.').any(|key| is_listed(key, HARMLESS))
}

/// Is it one of Kafka's keys that do not matter? Nothing is known about those of other programs.
pub(crate) fn is_tuning(key: &str) -> bool {
    ConfigScope::ALL.into_iter().any(|scope| !catalog::defs(scope, key).is_empty()) && !matters(key)
}

/// Is it costly that `key` has its `actual` value, and not the `wanted` one?
pub(crate) fn is_costly(key: &str, wanted: &str, actual: Option<&str>) -> bool {
    if !matters(key) {
        return false;
    }

    // Whatever applies, a default that is written out asks for nothing special.
    let default = || ConfigScope::ALL.into_iter().find_map(|scope| catalog::defs(scope, key).last());
    let Some(actual) = actual.or_else(|| default()?.default.value()) else { return true };
    let (wanted, actual) = (wanted.trim(), actual.trim());
    if LIMITS.contains(&key) { may_exceed(wanted, actual) } else { !wanted.eq_ignore_ascii_case(actual) }
}

/// The same for a setting that does not reach this node.
pub(crate) fn is_costly_on(node: &Node, key: &str, wanted: &str) -> bool {
    !is_unused(node, key) && is_costly(key, wanted, actual(node, key).as_deref())
}

/// False if `wanted` is a number that is not above `actual`, in the same unit.
pub(crate) fn may_exceed(wanted: &str, actual: &str) -> bool {
    let unit = wanted.trim_start_matches(|c: char| c.is_ascii_digit());
    let number = |text: &str| text.strip_suffix(unit)?.parse::<u64>().ok();
    number(wanted).zip(number(actual)).is_none_or(|(wanted, actual)| wanted > actual)
}

/// False for a chart's own default, whose place is only a key near it. The owner did not ask for it, and so
/// does not miss it.
pub(crate) fn is_asked_for(setting: &Setting) -> bool {
    // Only what is written in a file can be edited.
    let is_written = setting.value.edit_at_source(0..1, "x").is_some();
    is_written || setting.name.span() != setting.value.span()
}

/// The value that applies on the node, also if it follows from another key.
pub(crate) fn actual(node: &Node, key: &str) -> Option<String> {
    match key {
        "log.retention.ms" => {
            // The smallest unit that is set wins.
            let ms = |key: &str, unit: i64| node.lookup(key).known()?.parse::<i64>().ok()?.checked_mul(unit);
            let (units, _) = synonyms::group_of(key)?;
            Some(units.iter().find_map(|(key, unit)| ms(key, *unit))?.to_string())
        }
        "inter.broker.listener.name" => Some(node.inter_broker()?.name().to_owned()),
        "broker.id" => Some(node.id()?.to_string()),
        _ => node.lookup(key).known().map(str::to_owned),
    }
}

/// Is it a key for SASL or TLS, which no listener of the node speaks?
pub(crate) fn is_unused(node: &Node, key: &str) -> bool {
    let Some((_, part)) =
        [("sasl.", "SASL"), ("ssl.", "SSL")].into_iter().find(|(start, _)| key.starts_with(start))
    else {
        return false;
    };
    let lacks_it = |name: &str| node.protocol_of(name).is_some_and(|protocol| !protocol.contains(part));
    node.listeners()
        .is_some_and(|(_, all)| !all.may_have_more && all.iter().all(|listener| lacks_it(listener.name)))
        && node.controller_names().is_none_or(|(_, names)| names.iter().all(|name| lacks_it(name.as_str())))
}
