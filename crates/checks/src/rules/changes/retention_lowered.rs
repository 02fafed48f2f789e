//! KL962: the brokers keep less than they did, so they delete what they have.

use super::advice::{roll_out, tools_before};
use super::together::{NodeFinding, once_per_value};
use super::values::{ChangedNumber, OldNumber};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

const POLICY: &str = "log.cleanup.policy";
const MINUTE: i64 = 60_000;

/// A key that limits what the brokers keep. Below zero, there is no limit.
pub(crate) struct RetentionLimit {
    pub(crate) key: &'static str,
    /// The key with which a topic overrides it. Committed offsets have none.
    pub(crate) topic_key: Option<&'static str>,
    with_unit: fn(i64) -> String,
}

impl RetentionLimit {
    /// Both values in words, if the second keeps less.
    pub(crate) fn lowered(&self, was: i64, is: i64) -> Option<(String, String)> {
        let words = |value| if value < 0 { "no limit".to_owned() } else { (self.with_unit)(value) };
        (is >= 0 && (was < 0 || is < was)).then(|| (words(was), words(is)))
    }
}

pub(crate) const LIMITS: [RetentionLimit; 3] = [
    RetentionLimit { key: "log.retention.ms", topic_key: Some("retention.ms"), with_unit: duration },
    RetentionLimit { key: "log.retention.bytes", topic_key: Some("retention.bytes"), with_unit: size },
    RetentionLimit {
        key: "offsets.retention.minutes",
        topic_key: None,
        with_unit: |minutes| duration(minutes.saturating_mul(MINUTE)),
    },
];

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    for limit in &LIMITS {
        out.extend(once_per_value(cx.brokers_with_data(), |pair| lower_limit(cx, pair, limit)));
    }
    out.extend(once_per_value(cx.brokers_with_data(), |pair| stricter_policy(cx, pair)));
}

fn lower_limit(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    limit: &RetentionLimit,
) -> Option<NodeFinding<OldNumber>> {
    let change = ChangedNumber::of(pair, limit.key)?;
    let (was, is) = limit.lowered(change.was, change.is)?;

    let content = if limit.topic_key.is_some() { "messages" } else { "committed offsets" };
    let message = format!("the retention of {content} is lowered from {was} to {is}");
    let finding = change.finding(Code::KL962, message, was);

    let finding = match limit.topic_key {
        Some(key) => finding.help(kafka_deletes(&format!("what exceeds {is}"))).advise(protect_topics(
            cx,
            pair,
            key,
            change.was.max(-1).to_string(),
        )),
        None => finding.help(format!(
            "Groups that have been stopped for more than {is} permanently lose their offsets. Start them first, \
             or keep the old value."
        )),
    };
    Some(change.found(finding))
}

/// What Kafka deletes after a change of the cleanup policy. Each removes messages that the other one keeps.
pub(crate) fn lost_by_policy(was: &str, is: &str) -> Option<&'static str> {
    let gains = |policy: &str| is.contains(policy) && !was.contains(policy);
    if gains("delete") {
        return Some("what exceeds the retention");
    }
    gains("compact").then_some("all but the last message of each key")
}

fn stricter_policy<'m>(cx: &OneChange<'_>, pair: NodePair<'m>) -> Option<NodeFinding<&'m str>> {
    let NodePair { old, new } = pair;
    let (was, is) = (old.lookup(POLICY).known()?, new.lookup(POLICY).known()?);
    let lost = lost_by_policy(was, is)?;

    let message = format!("{POLICY} changes from {was} to {is}, so topics keep less data");
    let place = new.settings.get(POLICY).map_or(new.anchor, |setting| setting.value.span());
    let finding = Finding::new(Code::KL962, place, message)
        .label(format!("was {was}"))
        .help(kafka_deletes(lost))
        .advise(protect_topics(cx, pair, "cleanup.policy", was.to_owned()))
        .key(POLICY);
    Some(NodeFinding { was, finding })
}

fn kafka_deletes(lost: &str) -> String {
    format!(
        "Soon after the restart, Kafka permanently deletes {lost} in all topics that do not override this setting."
    )
}

/// Gives topics the old value as their own, before the brokers get the new one.
fn protect_topics(cx: &OneChange<'_>, pair: NodePair<'_>, key: &'static str, value: String) -> Advice {
    let tools = tools_before(cx, pair.old);
    Advice::Steps(vec![
        tools.run_after("For each topic that must keep its messages,", AdminTask::SetTopic { key, value }),
        roll_out(),
    ])
}

/// In the largest unit that divides it.
fn duration(ms: i64) -> String {
    let units = [(24 * 60 * MINUTE, "day"), (60 * MINUTE, "hour"), (MINUTE, "minute"), (1000, "second")];
    let (size, unit) = units.into_iter().find(|(size, _)| ms % size == 0).unwrap_or((1, "millisecond"));
    count(usize::try_from(ms / size).unwrap_or(usize::MAX), unit)
}
