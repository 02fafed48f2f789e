//! KL320: a retention time that was probably meant in another unit, or that Kafka does not keep to.

use crate::base::lookups::numbers::number;
use crate::base::prelude::*;

const KEY: &str = "log.retention.ms";
const SECOND: i64 = 1000;
const DAY: i64 = 86_400;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for node in cx.members().filter(|n| n.is_broker()) {
        let setting = node.settings.get(KEY);
        out.extend(setting.and_then(|s| of_node(node, s).or_else(|| between_checks(node, s))));
    }
    for topic in cx.topics() {
        let value = topic
            .configs
            .iter()
            .rev()
            .find(|(key, _)| key.as_str() == "retention.ms")
            .map(|(_, value)| value);
        let Some((ms, value)) = value.and_then(|v| Some((v.known_str()?.trim().parse::<i64>().ok()?, v)))
        else {
            continue;
        };
        // Any other short time may be deliberate: it is the usual way to empty a topic.
        if let Some(days) = days_in_seconds(ms) {
            let name = format!("retention.ms of topic {}", topic.name);
            out.push(
                finding(&name, ms, Some(days), value.slice().trim()).key("retention.ms").topic(&topic.name),
            );
        }
    }
}

fn of_node(node: &Node, setting: &Setting) -> Option<Finding> {
    let ms: i64 = setting.value.number()?;
    let days = days_in_seconds(ms);
    let is_short = (1..10 * SECOND).contains(&ms);
    (is_short || days.is_some()).then(|| finding(KEY, ms, days, setting.place()).node(node).key(KEY))
}

/// Kafka only looks for old messages now and then.
fn between_checks(node: &Node, setting: &Setting) -> Option<Finding> {
    const INTERVAL: &str = "log.retention.check.interval.ms";
    let ms: i64 = setting.value.number()?;
    let interval = number(node, INTERVAL)?.value;
    (ms > 0 && ms < interval).then(|| {
        let message = format!("{KEY} is {ms}, but Kafka only looks for old messages every {interval} ms");
        Finding::at(Code::KL320, setting.place(), message)
            .label("shorter than the time between two checks")
            .help(format!(
                "Messages are kept longer than this value suggests. Set {INTERVAL} to {ms} or less."
            ))
            .severity(Severity::Info)
            .node(node)
            .key(KEY)
    })
}

/// A whole number of days, if the time is read as seconds. Beyond three months, this meets ordinary times in milliseconds.
fn days_in_seconds(ms: i64) -> Option<i64> {
    (ms % DAY == 0).then_some(ms / DAY).filter(|days| (1..=90).contains(days))
}

fn finding(name: &str, ms: i64, days: Option<i64>, place: Slice<'_>) -> Finding {
    let time = match ms / SECOND {
        0 => "less than a second".to_owned(),
        1 => "1 second".to_owned(),
        seconds @ 2..120 => format!("{seconds} seconds"),
        seconds => format!("{} minutes", seconds / 60),
    };
    let help = match days {
        Some(days) => {
            let unit = if days == 1 { "day" } else { "days" };
            format!(
                "Kafka deletes older messages. The value is in milliseconds; for {days} {unit}, use {}.",
                days * DAY * SECOND
            )
        }
        None => {
            "Kafka deletes messages within minutes, often before a consumer has read them. Write the time in \
             milliseconds, or use log.retention.hours instead."
                .to_owned()
        }
    };
    Finding::at(Code::KL320, place, format!("{name} is {ms}, which is {time}"))
        .label("in milliseconds")
        .help(help)
        .fix_if(days.and_then(|days| Fix::replace(place, days * DAY * SECOND)))
}
