//! KL813 for programs that read topics: two with different settings, but both in the program's default group, so that each gets only a part of the
//! messages.
//!
//! Sources: telegraf `plugins/inputs/kafka_consumer`, opentelemetry-collector-contrib `receiver/kafkareceiver`.

use crate::base::lookups::cluster_programs::beside;
use crate::base::prelude::*;
use crate::rules::neighbours::groups::run_together;
use kraftlint_knowledge::neighbour::matched_prefix;

/// The addresses of a reader, the key of its group beside them, and the default.
const GROUPS: [(&str, &str, &str); 2] = [
    ("inputs.kafka_consumer.*.brokers", "consumer_group", "telegraf_metrics_consumers"),
    ("receivers.*.brokers", "group_id", "otel-collector"),
];

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let all: Vec<(&Neighbour, Reader)> = beside(cx).filter_map(|n| Some((n, reader(n)?))).collect();
    for (i, first @ (a, _)) in all.iter().enumerate() {
        let later = all.iter().skip(i + 1);
        let others = later.filter(|(b, _)| a.program.name == b.program.name && run_together(cx, a, b));
        out.extend(others.filter_map(|second| shared(first, second)).next());
    }
}

fn shared((a, first): &(&Neighbour, Reader), (b, second): &(&Neighbour, Reader)) -> Option<Finding> {
    let (ours, theirs) = (a.non_blank_setting(&first.brokers)?, b.non_blank_setting(&second.brokers)?);
    // One file for several containers is meant to share the work.
    if ours.value.file() == theirs.value.file() || ours.value.as_str() != theirs.value.as_str() {
        return None;
    }
    if first.topics.is_empty() || first.topics != second.topics {
        return None;
    }
    let (key, default) = (first.key, first.default);
    let message = format!("{a} and {b} read the same topics in one group, {default}");
    let finding = Finding::at(Code::KL813, theirs.name.slice(), message)
        .severity(Severity::Warning)
        .label(format!("no {key}: the default is {default}"))
        .related_value(ours.name.slice(), "the same default here")
        .help(format!(
            "Kafka gives each message to one member of a group, so each client only gets some of the \
                 messages. Give one of them a {key} of its own."
        ))
        .key(key);
    Some(finding)
}

/// What reads topics in the default group.
struct Reader {
    brokers: String,
    topics: Vec<String>,
    key: &'static str,
    default: &'static str,
}

fn reader(neighbour: &Neighbour) -> Option<Reader> {
    neighbour.settings.iter().find_map(|setting| {
        GROUPS.iter().find_map(|(servers, key, default)| {
            let base = matched_prefix(servers, setting.key())?;
            if neighbour.settings.get(&format!("{base}{key}")).is_some() {
                return None;
            }
            let own = neighbour.settings.iter().filter_map(|s| Some((s.key().strip_prefix(base)?, s)));
            let named = own.filter(|(key, _)| key.ends_with("topic") || key.ends_with("topics"));
            let mut topics: Vec<String> = named.map(|(_, s)| s.value.as_str().to_owned()).collect();
            topics.order();
            Some(Reader { brokers: setting.key().to_owned(), topics, key, default })
        })
    })
}
