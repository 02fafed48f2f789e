//! KL404: pairs of settings that Kafka compares at start, and numbers with limits that depend on other settings.
//!
//! Each row of the table is a comparison. Sources: `KafkaConfig.validateValues`, `GroupCoordinatorConfig`, `ShareGroupConfig`,
//! `LogConfig`, with the real classes run on 3.0 … 4.4.

use std::sync::LazyLock;

use super::values::unsound;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionNumbers};

/// A relation that must hold between the numbers of two keys.
#[derive(Clone)]
struct Relation {
    key: String,
    other: String,
    /// How the first must relate to the other.
    must: Must,
    since: VersionNumbers,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Must {
    /// `a <= b`
    NoMore,
    /// `a < b`
    Less,
    /// `a >= b`
    NoLess,
    /// `a >= b`, unless `a` is not positive
    NoLessIfPositive,
    /// `a < b`, unless `b` is negative
    LessIfSet,
    /// `a / b > 1 MiB`
    BufferPerThread,
}

const EVER: VersionNumbers = (3, 0, 0);

fn row(key: &str, must: Must, other: &str, since: VersionNumbers) -> Vec<Relation> {
    vec![Relation { key: key.to_owned(), other: other.to_owned(), must, since }]
}

/// The keys that limit `group.TYPE.NAME`: `group.TYPE.min.NAME` and `group.TYPE.max.NAME`.
fn limits(key: &str) -> [String; 2] {
    let (kind, name) = key.trim_start_matches("group.").split_once('.').unwrap_or_default();
    ["min", "max"].map(|end| format!("group.{kind}.{end}.{name}"))
}

fn limits_in_order(key: &str, since: VersionNumbers) -> Vec<Relation> {
    let [min, max] = limits(key);
    row(&max, Must::NoLess, &min, since)
}

fn within_limits(key: &str, since: VersionNumbers) -> Vec<Relation> {
    let [min, max] = limits(key);
    [row(key, Must::NoLess, &min, since), row(key, Must::NoMore, &max, since)].concat()
}

/// In the order of Kafka's own checks. A release that lacks one of the keys does not compare them.
static RELATIONS: LazyLock<Vec<Relation>> = LazyLock::new(|| {
    [
        row("log.cleaner.dedupe.buffer.size", Must::BufferPerThread, "log.cleaner.threads", EVER),
        row("replica.fetch.wait.max.ms", Must::NoMore, "replica.socket.timeout.ms", EVER),
        row("replica.fetch.wait.max.ms", Must::NoMore, "replica.lag.time.max.ms", EVER),
        row("offsets.commit.required.acks", Must::NoMore, "offsets.topic.replication.factor", EVER),
        row("queued.max.request.bytes", Must::NoLessIfPositive, "socket.request.max.bytes", EVER),
        row("connection.failed.authentication.delay.ms", Must::LessIfSet, "connections.max.idle.ms", EVER),
        limits_in_order("group.consumer.heartbeat.interval.ms", (3, 5, 0)),
        within_limits("group.consumer.heartbeat.interval.ms", (3, 5, 0)),
        limits_in_order("group.consumer.session.timeout.ms", (3, 5, 0)),
        within_limits("group.consumer.session.timeout.ms", (3, 5, 0)),
        row(
            "group.consumer.heartbeat.interval.ms",
            Must::Less,
            "group.consumer.session.timeout.ms",
            (4, 0, 0),
        ),
        limits_in_order("group.share.heartbeat.interval.ms", (3, 9, 0)),
        within_limits("group.share.heartbeat.interval.ms", (3, 9, 0)),
        limits_in_order("group.share.session.timeout.ms", (3, 9, 0)),
        within_limits("group.share.session.timeout.ms", (3, 9, 0)),
        row("group.share.heartbeat.interval.ms", Must::Less, "group.share.session.timeout.ms", (4, 0, 0)),
        within_limits("group.share.record.lock.duration.ms", (3, 9, 0)),
        limits_in_order("group.share.record.lock.duration.ms", (3, 9, 0)),
        row("group.share.max.share.sessions", Must::NoLess, "group.share.max.size", (4, 1, 0)),
        within_limits("group.share.delivery.count.limit", (4, 3, 0)),
        limits_in_order("group.share.delivery.count.limit", (4, 3, 0)),
        within_limits("group.share.partition.max.record.locks", (4, 3, 0)),
        limits_in_order("group.share.partition.max.record.locks", (4, 3, 0)),
        limits_in_order("group.streams.heartbeat.interval.ms", (4, 1, 0)),
        within_limits("group.streams.heartbeat.interval.ms", (4, 1, 0)),
        limits_in_order("group.streams.session.timeout.ms", (4, 1, 0)),
        within_limits("group.streams.session.timeout.ms", (4, 1, 0)),
        row("group.streams.heartbeat.interval.ms", Must::Less, "group.streams.session.timeout.ms", (4, 1, 0)),
        row(
            "group.streams.num.standby.replicas",
            Must::NoMore,
            "group.streams.max.standby.replicas",
            (4, 1, 0),
        ),
        within_limits("group.consumer.assignment.interval.ms", (4, 3, 0)),
        within_limits("group.share.assignment.interval.ms", (4, 3, 0)),
        limits_in_order("group.consumer.assignment.interval.ms", (4, 3, 0)),
        limits_in_order("group.share.assignment.interval.ms", (4, 3, 0)),
        limits_in_order("group.streams.assignment.interval.ms", (4, 3, 0)),
        within_limits("group.streams.assignment.interval.ms", (4, 3, 0)),
        row(
            "group.streams.task.offset.interval.ms",
            Must::NoLess,
            "group.streams.min.task.offset.interval.ms",
            (4, 4, 0),
        ),
        row(
            "group.streams.num.warmup.replicas",
            Must::NoMore,
            "group.streams.max.warmup.replicas",
            (4, 4, 0),
        ),
    ]
    .concat()
});

/// The positions of the relations that compare a key.
static BY_KEY: LazyLock<HashMap<&str, Vec<usize>>> = LazyLock::new(|| {
    let mut by_key: HashMap<&str, Vec<usize>> = HashMap::default();
    for (at, relation) in RELATIONS.iter().enumerate() {
        by_key.entry(&relation.key).or_default().push(at);
        by_key.entry(&relation.other).or_default().push(at);
    }
    by_key
});

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.is_complete() {
        return;
    }
    // Most nodes set none or one of these keys, so look only at relations with a key that is set.
    let keys = node.settings.iter().map(Setting::key).filter(|key| may_be_compared(key));
    let mut relations = Vec::from_iter(keys.filter_map(|key| BY_KEY.get(key)).flatten());
    relations.order();
    relations.dedup();
    for relation in relations.into_iter().filter_map(|at| RELATIONS.get(*at)) {
        out.extend(judge(node, relation));
    }
    for bound in [retention, roll, jitter, acks, connections] {
        out.extend(bound(node));
    }
}

/// Whether `key` is in the table. The prefixes rule out most keys cheaply.
fn may_be_compared(key: &str) -> bool {
    const STARTS: [&str; 7] =
        ["group.", "queued.", "connection", "log.cleaner.", "replica.", "socket.request", "offsets."];
    starts_with_any(key, &STARTS)
}

fn judge(node: &Node, relation: &Relation) -> Option<Finding> {
    let (key, other) = (relation.key.as_str(), relation.other.as_str());
    let (first, second) = (node.settings.get(key), node.settings.get(other));
    // Kafka's defaults are consistent with each other.
    if first.is_none() && second.is_none() {
        return None;
    }
    let asked = VersionSet::since(relation.since).and(node.versions);
    let asked = asked.without(unsound(node, key)).without(unsound(node, other));
    let mut refusing = VersionSet::NONE;
    let mut numbers = None;
    for release in asked.iter() {
        let (Some(a), Some(b)) = (number(first, key, release), number(second, other, release)) else {
            continue;
        };
        if !relation.must.holds(a, b) {
            refusing = refusing.or(VersionSet::from(release));
            numbers = Some((a, b));
        }
    }
    let (a, b) = numbers?;
    let message = match relation.must {
        Must::BufferPerThread => {
            format!("{key} is {a} for {b} threads, but each thread needs more than 1048576 bytes")
        }
        must => format!("{key} is {a}, but must be {} {other}, which is {b}", must.name()),
    };
    // Point at the value that is set.
    let (place, mate) = match (first, second) {
        (Some(first), mate) => (first, mate),
        (None, Some(second)) => (second, None),
        (None, None) => return None,
    };
    let finding = Finding::at(Code::KL404, place.value.slice().trim(), message)
        .label(if place.key() == key { format!("{a}") } else { format!("{b}; {key} is {a} by default") })
        .help(format!("Kafka compares {key} with {other}, and refuses to start. Change one of them."))
        .key(place.key())
        .key(if place.key() == key { other } else { key })
        .related_if(mate.map(|mate| mate.value.slice().trim()), format!("{b}"));
    refusal(node, refusing, RefusedBy::Config, finding)
}

/// `log.retention.ms`, else `.minutes`, else `.hours`: the effective one must not be 0 (`KafkaConfig.getLogRetentionTimeMillis`).
fn retention(node: &Node) -> Option<Finding> {
    const KEYS: [&str; 3] = ["log.retention.ms", "log.retention.minutes", "log.retention.hours"];
    let key = KEYS.into_iter().find(|key| node.settings.get(key).is_some())?;
    let help = "Kafka refuses to start with a retention time of 0. Set at least 1, or -1 to keep messages indefinitely.";
    let found = bound(node, key, |n| n != 0, VersionSet::all(), ["must not be 0", help])?;
    // Kafka names this one, whichever is set.
    Some(if key == "log.retention.ms" { found } else { found.key("log.retention.ms") })
}

/// `log.roll.ms` must be at least 1; `log.roll.hours` has a range of its own (`KafkaConfig.logRollTimeMillis`).
fn roll(node: &Node) -> Option<Finding> {
    let help = "Kafka refuses to start with less than 1 millisecond. Set a higher value, or remove the setting; the default is 7 days.";
    bound(node, "log.roll.ms", |n| n >= 1, VersionSet::all(), ["less than 1", help])
}

/// `log.roll.jitter.ms` must not be negative; `log.roll.jitter.hours` has a range of its own.
fn jitter(node: &Node) -> Option<Finding> {
    let help = "Kafka rolls segments up to this much earlier than log.roll.ms, and refuses to start with less than 0. Set 0 or more.";
    bound(node, "log.roll.jitter.ms", |n| n >= 0, VersionSet::all(), ["less than 0", help])
}

/// `max.connections.per.ip` may be 0 only if `max.connections.per.ip.overrides` allows some hosts more.
fn connections(node: &Node) -> Option<Finding> {
    const OVERRIDES: &str = "max.connections.per.ip.overrides";
    // Commas alone are an empty map (`CoreUtils.parseCsvMap`).
    if node
        .settings
        .get(OVERRIDES)
        .is_some_and(|s| list::non_empty_elements(s.value.slice()).next().is_some())
    {
        return None;
    }
    let help = "0 blocks every client, so Kafka refuses to start with it. Set a higher number, or list the hosts that may connect in \
                max.connections.per.ip.overrides.";
    let found = bound(
        node,
        "max.connections.per.ip",
        |n| n != 0,
        VersionSet::all(),
        ["no client may connect", help],
    )?;
    Some(found.key(OVERRIDES))
}

/// `offsets.commit.required.acks` must be at least -1 (up to 3.9).
fn acks(node: &Node) -> Option<Finding> {
    let help =
        "Kafka refuses to start. Set a number from -1 (all replicas) to offsets.topic.replication.factor.";
    let until = VersionSet::before((4, 0, 0));
    bound(node, "offsets.commit.required.acks", |n| n >= -1, until, ["less than -1", help])
}

/// A number for which Kafka has another check besides its range.
fn bound(
    node: &Node,
    key: &str,
    holds: fn(i64) -> bool,
    refusing: VersionSet,
    [label, help]: [&'static str; 2],
) -> Option<Finding> {
    let setting = node.settings.get(key)?;
    let number: i64 = setting.value.number()?;
    if holds(number) {
        return None;
    }
    let finding = Finding::at(Code::KL404, setting.value.slice().trim(), format!("{key} is {number}"))
        .label(label)
        .help(help)
        .key(key);
    refusal(node, refusing, RefusedBy::Config, finding)
}

impl Must {
    fn holds(self, a: i64, b: i64) -> bool {
        match self {
            Must::NoMore => a <= b,
            Must::Less => a < b,
            Must::NoLess => a >= b,
            Must::NoLessIfPositive => a <= 0 || a >= b,
            Must::LessIfSet => b < 0 || a < b,
            // With 0 threads, Kafka divides by zero.
            Must::BufferPerThread => a.checked_div(b).is_some_and(|each| each > 1_048_576),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Must::NoMore => "no more than",
            Must::Less | Must::LessIfSet => "less than",
            Must::NoLess | Must::NoLessIfPositive | Must::BufferPerThread => "at least",
        }
    }
}

/// The number of a key in one release: the one that is set, else the default. `None` if the release does not have the key, or the
/// value is unknown.
fn number(setting: Option<&Setting>, key: &str, release: KafkaRelease) -> Option<i64> {
    let def = catalog::def_at(ConfigScope::Server, key, release.index())?;
    match setting {
        Some(setting) => setting.value.number(),
        None => def.default.value()?.parse().ok(),
    }
}
