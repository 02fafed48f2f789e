//! KL812: a program that creates topics with more replicas than there are brokers.

pub(crate) mod connectors;
pub(crate) mod spring;

use std::cmp::Reverse;

use crate::base::english::join_all;
use crate::base::lookups::brokers::Brokers;
use crate::base::lookups::cluster_programs::beside;
use crate::base::lookups::program_replicas::{factor, is_source, is_target};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{ProgramTopic, TopicCreationTime, mirror_maker};

pub(crate) fn check(cx: &OneCluster<'_>, brokers: &Brokers<'_>, out: &mut Sink) {
    // Other machines may have more brokers if only the voters are known to be here.
    let brokers = brokers.count;
    // MirrorMaker belongs to several clusters.
    let is_mirror = |n: &&Neighbour| n.program.name == mirror_maker::PROGRAM.name;
    for neighbour in beside(cx).filter(|n| !is_mirror(n)).chain(cx.mirrors()) {
        let topics = neighbour
            .program
            .topics
            .iter()
            .filter(|topic| topic.created != TopicCreationTime::CappedAtBrokerCount);
        let mut too_high: Vec<(&ProgramTopic, u32, Option<&Setting>)> = topics
            .filter_map(|topic| {
                let (factor, setting) = factor(cx, neighbour, topic)?;
                (factor > brokers).then_some((topic, factor, setting))
            })
            .collect();
        // A value that is written is the better place for the finding.
        too_high.order_by_key(|(_, factor, setting)| (setting.is_none(), Reverse(*factor)));
        // Clusters that mirror each other lack the same topics, so without their names they share one finding.
        let is_named = is_mirror(&neighbour) && !(is_source(cx, neighbour) && is_target(cx, neighbour));
        out.extend(finding(neighbour, (brokers, is_named.then_some(&cx.cluster.name)), &too_high));
    }
}

/// `cluster` is named if the program uses several.
fn finding(
    neighbour: &Neighbour,
    (brokers, cluster): (u32, Option<&String>),
    too_high: &[(&ProgramTopic, u32, Option<&Setting>)],
) -> Option<Finding> {
    let (first, factor, setting) = too_high.first()?;
    let names: Vec<String> =
        too_high.iter().map(|(topic, _, setting)| name_of(neighbour, topic, *setting)).collect();
    let only = count(usize::try_from(brokers).unwrap_or(usize::MAX), "broker");
    let message = format!(
        "{} creates topics with {factor} replicas, but there {} only {only}{}",
        neighbour.title(),
        if brokers == 1 { "is" } else { "are" },
        cluster.map_or_else(String::new, |name| format!(" in the target cluster ({})", mention(name)))
    );
    let finding = match setting {
        Some(setting) => {
            Finding::at(Code::KL812, setting.place(), message).label(format!("too high for {only}"))
        }
        None => Finding::new(Code::KL812, neighbour.anchor, message).label(format!(
            "{} not set: the default is {factor}",
            if let [only] = names.as_slice() {
                format!("{only} is")
            } else {
                "its replication factors are".to_owned()
            }
        )),
    };
    let finding =
        too_high.iter().skip(1).filter_map(|(_, _, s)| *s).fold(finding, |finding, setting| {
            finding.related_value(setting.place(), "this is too high as well")
        });
    Some(
        finding
            .help(format!(
                "Kafka cannot create these topics, so the application stops. Set {} to {brokers}, or start more \
                 brokers.",
                join_all(&names)
            ))
            .key(names.first().map_or(first.factor_key, String::as_str)),
    )
}

/// The setting for the replication factor of a topic, as the user has to write it.
pub(super) fn name_of(neighbour: &Neighbour, topic: &ProgramTopic, setting: Option<&Setting>) -> String {
    match setting {
        Some(setting) => setting.name.as_str().to_owned(),
        None if neighbour.process.is_some() => neighbour.program.variable_for_key(topic.factor_key),
        None => topic.factor_key.to_owned(),
    }
}
