//! KL404: pairs of settings that Kafka compares at start, and numbers with limits that depend on other settings.
//!
//! Each row of the table is a comparison. Sources: `KafkaConfig.validateValues`, `GroupCoordinatorConfig`, `ShareGroupConfig`,
//! `LogConfig`, with the real classes run on 3.0 … 4.4.

use super::values::unsound;
use crate::diagnostic::{Code, Diagnostic, RefusedBy};
use crate::rules::{OneNode, Sink, refusal};
use knowledge::kafka::catalog::{self, Scope};
use knowledge::kafka::list;
use knowledge::kafka::setting::Setting;
use knowledge::kafka::version::{Parts, Release, VersionSet};
use model::Node;

/// A relation that must hold between the numbers of two keys.
struct Relation {
    key: &'static str,
    other: &'static str,
    /// How the first must relate to the other.
    must: Must,
    since: Parts,
    /// The first release that no longer checks it.
    before: Parts,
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

const EVER: Parts = (3, 0, 0);
const END: Parts = (u32::MAX, 0, 0);

const fn row(key: &'static str, must: Must, other: &'static str, since: Parts) -> Relation {
    Relation { key, other, must, since, before: END }
}

/// In the order of Kafka's own checks.
const RELATIONS: [Relation; 49] = [
    row("log.cleaner.dedupe.buffer.size", Must::BufferPerThread, "log.cleaner.threads", EVER),
    row("replica.fetch.wait.max.ms", Must::NoMore, "replica.socket.timeout.ms", EVER),
    row("replica.fetch.wait.max.ms", Must::NoMore, "replica.lag.time.max.ms", EVER),
    Relation {
        before: (4, 0, 0),
        ..row("offsets.commit.required.acks", Must::NoMore, "offsets.topic.replication.factor", EVER)
    },
    row("queued.max.request.bytes", Must::NoLessIfPositive, "socket.request.max.bytes", EVER),
    row("connection.failed.authentication.delay.ms", Must::LessIfSet, "connections.max.idle.ms", EVER),
    row(
        "group.consumer.max.heartbeat.interval.ms",
        Must::NoLess,
        "group.consumer.min.heartbeat.interval.ms",
        (3, 5, 0),
    ),
    row(
        "group.consumer.heartbeat.interval.ms",
        Must::NoLess,
        "group.consumer.min.heartbeat.interval.ms",
        (3, 5, 0),
    ),
    row(
        "group.consumer.heartbeat.interval.ms",
        Must::NoMore,
        "group.consumer.max.heartbeat.interval.ms",
        (3, 5, 0),
    ),
    row(
        "group.consumer.max.session.timeout.ms",
        Must::NoLess,
        "group.consumer.min.session.timeout.ms",
        (3, 5, 0),
    ),
    row(
        "group.consumer.session.timeout.ms",
        Must::NoLess,
        "group.consumer.min.session.timeout.ms",
        (3, 5, 0),
    ),
    row(
        "group.consumer.session.timeout.ms",
        Must::NoMore,
        "group.consumer.max.session.timeout.ms",
        (3, 5, 0),
    ),
    row("group.consumer.heartbeat.interval.ms", Must::Less, "group.consumer.session.timeout.ms", (4, 0, 0)),
    row(
        "group.share.max.heartbeat.interval.ms",
        Must::NoLess,
        "group.share.min.heartbeat.interval.ms",
        (3, 9, 0),
    ),
    row(
        "group.share.heartbeat.interval.ms",
        Must::NoLess,
        "group.share.min.heartbeat.interval.ms",
        (3, 9, 0),
    ),
    row(
        "group.share.heartbeat.interval.ms",
        Must::NoMore,
        "group.share.max.heartbeat.interval.ms",
        (3, 9, 0),
    ),
    row("group.share.max.session.timeout.ms", Must::NoLess, "group.share.min.session.timeout.ms", (3, 9, 0)),
    row("group.share.session.timeout.ms", Must::NoLess, "group.share.min.session.timeout.ms", (3, 9, 0)),
    row("group.share.session.timeout.ms", Must::NoMore, "group.share.max.session.timeout.ms", (3, 9, 0)),
    row("group.share.heartbeat.interval.ms", Must::Less, "group.share.session.timeout.ms", (4, 0, 0)),
    row(
        "group.share.record.lock.duration.ms",
        Must::NoLess,
        "group.share.min.record.lock.duration.ms",
        (3, 9, 0),
    ),
    row(
        "group.share.record.lock.duration.ms",
        Must::NoMore,
        "group.share.max.record.lock.duration.ms",
        (3, 9, 0),
    ),
    row(
        "group.share.max.record.lock.duration.ms",
        Must::NoLess,
        "group.share.min.record.lock.duration.ms",
        (3, 9, 0),
    ),
    row("group.share.max.share.sessions", Must::NoLess, "group.share.max.size", (4, 1, 0)),
    row("group.share.delivery.count.limit", Must::NoLess, "group.share.min.delivery.count.limit", (4, 3, 0)),
    row("group.share.delivery.count.limit", Must::NoMore, "group.share.max.delivery.count.limit", (4, 3, 0)),
    row(
        "group.share.max.delivery.count.limit",
        Must::NoLess,
        "group.share.min.delivery.count.limit",
        (4, 3, 0),
    ),
    row(
        "group.share.partition.max.record.locks",
        Must::NoLess,
        "group.share.min.partition.max.record.locks",
        (4, 3, 0),
    ),
    row(
        "group.share.partition.max.record.locks",
        Must::NoMore,
        "group.share.max.partition.max.record.locks",
        (4, 3, 0),
    ),
    row(
        "group.share.max.partition.max.record.locks",
        Must::NoLess,
        "group.share.min.partition.max.record.locks",
        (4, 3, 0),
    ),
    row(
        "group.streams.max.heartbeat.interval.ms",
        Must::NoLess,
        "group.streams.min.heartbeat.interval.ms",
        (4, 1, 0),
    ),
    row(
        "group.streams.heartbeat.interval.ms",
        Must::NoLess,
        "group.streams.min.heartbeat.interval.ms",
        (4, 1, 0),
    ),
    row(
        "group.streams.heartbeat.interval.ms",
        Must::NoMore,
        "group.streams.max.heartbeat.interval.ms",
        (4, 1, 0),
    ),
    row(
        "group.streams.max.session.timeout.ms",
        Must::NoLess,
        "group.streams.min.session.timeout.ms",
        (4, 1, 0),
    ),
    row("group.streams.session.timeout.ms", Must::NoLess, "group.streams.min.session.timeout.ms", (4, 1, 0)),
    row("group.streams.session.timeout.ms", Must::NoMore, "group.streams.max.session.timeout.ms", (4, 1, 0)),
    row("group.streams.heartbeat.interval.ms", Must::Less, "group.streams.session.timeout.ms", (4, 1, 0)),
    row("group.streams.num.standby.replicas", Must::NoMore, "group.streams.max.standby.replicas", (4, 1, 0)),
    row(
        "group.consumer.assignment.interval.ms",
        Must::NoLess,
        "group.consumer.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.consumer.assignment.interval.ms",
        Must::NoMore,
        "group.consumer.max.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.share.assignment.interval.ms",
        Must::NoLess,
        "group.share.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.share.assignment.interval.ms",
        Must::NoMore,
        "group.share.max.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.consumer.max.assignment.interval.ms",
        Must::NoLess,
        "group.consumer.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.share.max.assignment.interval.ms",
        Must::NoLess,
        "group.share.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.streams.max.assignment.interval.ms",
        Must::NoLess,
        "group.streams.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.streams.assignment.interval.ms",
        Must::NoLess,
        "group.streams.min.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.streams.assignment.interval.ms",
        Must::NoMore,
        "group.streams.max.assignment.interval.ms",
        (4, 3, 0),
    ),
    row(
        "group.streams.task.offset.interval.ms",
        Must::NoLess,
        "group.streams.min.task.offset.interval.ms",
        (4, 4, 0),
    ),
    row("group.streams.num.warmup.replicas", Must::NoMore, "group.streams.max.warmup.replicas", (4, 4, 0)),
];

pub(in crate::rules) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !(node.is_complete()) {
        return;
    }
    // Most nodes set none or one of these keys, so look only at relations with a key that is set.
    let keys: Vec<&str> = node.settings.iter().map(|s| s.key()).filter(|k| is_compared(k)).collect();
    let relations = if keys.is_empty() { &[] } else { &RELATIONS[..] };
    for relation in relations.iter().filter(|r| keys.contains(&r.key) || keys.contains(&r.other)) {
        out.extend(judge(node, relation));
    }
    for bound in [retention, roll, jitter, acks, connections] {
        out.extend(bound(node));
    }
}

/// Whether `key` is in the table. The prefixes rule out most keys cheaply.
fn is_compared(key: &str) -> bool {
    const STARTS: [&str; 7] =
        ["group.", "queued.", "connection", "log.cleaner.", "replica.", "socket.request", "offsets."];
    STARTS.iter().any(|start| key.starts_with(start))
        && RELATIONS.iter().any(|r| r.key == key || r.other == key)
}

fn judge(node: &Node, relation: &Relation) -> Option<Diagnostic> {
    let (first, second) = (node.settings.get(relation.key), node.settings.get(relation.other));
    // Kafka's defaults are consistent with each other.
    if first.is_none() && second.is_none() {
        return None;
    }
    let asked = VersionSet::since(relation.since).and(VersionSet::before(relation.before)).and(node.versions);
    let asked = asked.without(unsound(node, relation.key)).without(unsound(node, relation.other));
    let mut refusing = VersionSet::NONE;
    let mut numbers = None;
    for release in asked.iter() {
        let (Some(a), Some(b)) =
            (number(first, relation.key, release), number(second, relation.other, release))
        else {
            continue;
        };
        if !relation.must.holds(a, b) {
            refusing = refusing.or(VersionSet::from_bits(1 << release.index()));
            numbers = Some((a, b));
        }
    }
    let (a, b) = numbers?;
    let (key, other) = (relation.key, relation.other);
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
    let mut finding = Diagnostic::at(Code::KL404, place.value.slice().trim(), message)
        .label(if place.key() == key { format!("{a}") } else { format!("{b}; {key} is {a} by default") })
        .help(format!("Kafka compares {key} with {other}, and refuses to start. Change one of them."))
        .key(place.key())
        .key(if place.key() == key { other } else { key });
    if let Some(mate) = mate {
        finding = finding.related_value(mate.value.slice().trim(), format!("{b}"));
    }
    refusal(node, refusing, RefusedBy::Config, finding)
}

/// `log.retention.ms`, else `.minutes`, else `.hours`: the effective one must not be 0 (`KafkaConfig.getLogRetentionTimeMillis`).
fn retention(node: &Node) -> Option<Diagnostic> {
    const KEYS: [&str; 3] = ["log.retention.ms", "log.retention.minutes", "log.retention.hours"];
    let key = KEYS.into_iter().find(|key| node.settings.get(key).is_some())?;
    let help = "Kafka refuses to start with a retention time of 0. Set at least 1, or -1 to keep messages indefinitely.";
    let found = bound(node, key, |n| n != 0, VersionSet::all(), ["must not be 0", help])?;
    // Kafka names this one, whichever is set.
    Some(if key == "log.retention.ms" { found } else { found.key("log.retention.ms") })
}

/// `log.roll.ms` must be at least 1; `log.roll.hours` has a range of its own (`KafkaConfig.logRollTimeMillis`).
fn roll(node: &Node) -> Option<Diagnostic> {
    let help = "Kafka refuses to start with less than 1 millisecond. Set a higher value, or remove the setting; the default is 7 days.";
    bound(node, "log.roll.ms", |n| n >= 1, VersionSet::all(), ["less than 1", help])
}

/// `log.roll.jitter.ms` must not be negative; `log.roll.jitter.hours` has a range of its own.
fn jitter(node: &Node) -> Option<Diagnostic> {
    let help = "Kafka rolls segments up to this much earlier than log.roll.ms, and refuses to start with less than 0. Set 0 or more.";
    bound(node, "log.roll.jitter.ms", |n| n >= 0, VersionSet::all(), ["less than 0", help])
}

/// `max.connections.per.ip` may be 0 only if `max.connections.per.ip.overrides` allows some hosts more.
fn connections(node: &Node) -> Option<Diagnostic> {
    const OVERRIDES: &str = "max.connections.per.ip.overrides";
    // Commas alone are an empty map (`CoreUtils.parseCsvMap`).
    if node.settings.get(OVERRIDES).is_some_and(|s| list::filled(s.value.slice()).next().is_some()) {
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
fn acks(node: &Node) -> Option<Diagnostic> {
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
) -> Option<Diagnostic> {
    let setting = node.settings.get(key)?;
    let number: i64 = setting.value.known()?.trim().parse().ok()?;
    if holds(number) {
        return None;
    }
    let finding = Diagnostic::at(Code::KL404, setting.value.slice().trim(), format!("{key} is {number}"))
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
fn number(setting: Option<&Setting>, key: &str, release: Release) -> Option<i64> {
    let def = catalog::def_at(Scope::Server, key, release.index())?;
    match setting {
        Some(setting) => setting.value.known()?.trim().parse().ok(),
        None => def.default.value()?.parse().ok(),
    }
}
