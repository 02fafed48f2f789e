//! KL822: a topic that a command creates for Connect or Schema Registry, but not in the shape that the program demands.

pub(crate) mod hosted;

use crate::base::lookups::cluster_programs::beside;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::neighbour::APICURIO;
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_model::Topic;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let topics = || cx.topics();
    // `kafka-configs --alter` may set it later.
    let with_policy: HashSet<&str> =
        topics().filter(|topic| policy(topic).is_some()).map(|topic| topic.name.as_str()).collect();
    for topic in topics() {
        let has_policy = with_policy.contains(topic.name.as_str());
        let found = beside(cx).find_map(|n| judge(n, topic, has_policy).or_else(|| journal(n, topic)));
        out.extend(found.map(|finding| finding.topic(&topic.name)));
    }
}

/// A worker that keeps two kinds of records in one topic.
pub(crate) fn used_twice(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let keys = neighbour.program.group.iter().flat_map(|group| group.topics);
        let set: Vec<_> = keys
            .filter_map(|(key, _)| neighbour.non_blank_setting(key))
            .filter(|s| s.value.known_str().is_some_and(|name| !placeholder::has_placeholder(name)))
            .collect();
        let mut pairs = set.iter().enumerate().flat_map(|(i, a)| set.iter().skip(i + 1).map(move |b| (a, b)));
        let Some((first, second)) = pairs.find(|(a, b)| a.value.as_str() == b.value.as_str()) else {
            continue;
        };
        let message =
            format!("{} has the same topic as {} and as {}", neighbour.title(), first.key(), second.key());
        let help = "The worker needs different numbers of partitions in them, and cannot read the records of one as those of the other. \
            Give each topic its own name.";
        let finding = Finding::at(Code::KL822, second.place(), message)
            .label("the same topic again")
            .severity(Severity::Warning);
        out.push(finding.related_value(first.place(), "its first use").help(help).key(second.name.as_str()));
    }
}

/// Apicurio keeps every change in its journal, and from 3.1.3 on checks that Kafka does as well (`KafkaSqlRegistryStorage`).
fn journal(neighbour: &Neighbour, topic: &Topic) -> Option<Finding> {
    const TOPIC: &str = "apicurio.kafkasql.topic";
    let name = neighbour.non_blank_setting(TOPIC).map_or("kafkasql-journal", |s| s.value.as_str());
    let is_new = ReleaseRange::since(&[3, 1, 3]).contains(&neighbour.release) == Some(true);
    if neighbour.program.name != APICURIO || !is_new || topic.name.known_str() != Some(name) {
        return None;
    }
    let is_wrong = |(key, value): &&(Text, Text)| match key.as_str() {
        "cleanup.policy" => value.known_str().is_some_and(|v| v.contains("compact")),
        "retention.ms" | "retention.bytes" => value.known_str().is_some_and(|v| v.trim() != "-1"),
        _ => false,
    };
    let (key, value) = topic.configs.iter().find(is_wrong)?;
    let message = format!("{} does not start with {key}={value} of its topic {name}", neighbour.title());
    let finding = Finding::at(Code::KL822, value.slice(), message)
        .severity(Severity::Error)
        .label("loses parts of the journal")
        .related(neighbour.anchor, "the application")
        .help(
            "The journal must keep all messages. Create it with --config cleanup.policy=delete --config \
                 retention.ms=-1, or let the application create it.",
        );
    Some(finding)
}

/// `KafkaConfigBackingStore`, `TopicAdmin.verifyTopicCleanupPolicyOnlyCompact`, `KafkaStore.verifySchemaTopic`.
fn judge(neighbour: &Neighbour, topic: &Topic, has_policy: bool) -> Option<Finding> {
    let name = topic.name.known_str()?;
    let keys = neighbour.program.group.iter().flat_map(|group| group.topics);
    let is_it = |(key, default): &&(&str, Option<&str>)| match neighbour.non_blank_setting(key) {
        Some(setting) => setting.value.known_str().map(str::trim) == Some(name),
        None => *default == Some(name) && neighbour.is_complete,
    };
    let (key, _) = { keys }.find(is_it)?;
    let title = neighbour.title();
    let finding = |place, message: String, label: &'static str, help: String| {
        let finding =
            Finding::at(Code::KL822, place, message).severity(Severity::Error).label(label).help(help);
        Some(match neighbour.non_blank_setting(key) {
            Some(setting) => finding.related_value(setting.place(), "the application's topic"),
            None => finding.related(neighbour.anchor, "the application"),
        })
    };
    let has_one = matches!(*key, "config.storage.topic" | "kafkastore.topic" | "topic.name");
    if let Some(partitions) =
        topic.partitions.as_ref().filter(|p| has_one && p.known_str().is_some_and(|p| p.trim() != "1"))
    {
        let message = format!("{title} needs one partition in the topic {name}, not {partitions}");
        let help = "The application exits if the topic has more partitions, because the order of its records matters. \
             Create the topic with --partitions 1, or let the application create it.";
        return finding(partitions.slice(), message, "must be 1", help.to_owned());
    }
    let policy = policy(topic);
    if policy.map_or(has_policy, |value| value.known_str().is_none_or(|value| value.trim() == "compact")) {
        return None;
    }
    let place = policy.map_or(topic.name.slice(), Text::slice);
    let message = format!("{title} needs cleanup.policy=compact for the topic {name}");
    let help = "With any other policy, Kafka eventually deletes the stored data, so the application refuses to \
        run. Create the topic with --config cleanup.policy=compact, or let the application create it.";
    finding(place, message, "without compaction", help.to_owned())
}

fn policy(topic: &Topic) -> Option<&Text> {
    topic.configs.iter().find(|(key, _)| key.as_str() == "cleanup.policy").map(|(_, value)| value)
}
