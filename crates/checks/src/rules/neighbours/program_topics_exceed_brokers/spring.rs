//! KL812 in the code of a Spring application.
//!
//! Source: `KafkaAdmin.initialize` of Spring for Apache Kafka, which logs the failure and goes on.

use crate::base::lookups::brokers::Brokers;
use crate::base::lookups::cluster_programs::beside;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::NeighbourConnection;

pub(crate) fn check(cx: &OneCluster<'_>, brokers: &Brokers<'_>, out: &mut Sink) {
    let mut told = HashSet::default();
    for application in beside(cx) {
        let Some(replicas) = &application.code.replication_factors else { continue };
        let mut too_high =
            replicas.iter().filter(|n| n.as_str().parse().is_ok_and(|n: u32| n > brokers.count));
        let Some(first) = too_high.next() else { continue };

        // Another profile may be for a larger cluster.
        let mut profiles =
            cx.model.neighbours.iter().filter(|n| n.process.is_none() && n.folder == application.folder);
        let is_answered = |link: NeighbourConnection<'_>| {
            cx.connections().iter().any(|c| {
                link.servers.value.span().contains(c.address.span()) && c.answering_broker().is_some()
            })
        };
        let stays = |n: &Neighbour| {
            n.connections().all(is_answered)
                && !n.settings.iter().any(|s| relaxed_name(s.key()).ends_with("adminautocreate"))
        };
        if application.connections().next().is_none() || !profiles.all(stays) {
            continue;
        }

        let only = count(usize::try_from(brokers.count).unwrap_or(usize::MAX), "broker");
        let message = format!(
            "this Spring application creates a topic with {first} replicas, but its cluster has only {only}"
        );
        let finding = Finding::at(Code::KL812, first.slice(), message)
            .label(format!("too high for {only}"))
            .related(application.anchor, "the settings of the application")
            .help(format!(
                "Spring logs \"Could not configure topics\" and starts without the topic. Write {}, or take the number from a setting.",
                brokers.count
            ))
            .key("replication.factor");
        let finding = too_high
            .take(4)
            .fold(finding, |finding, other| finding.related_text(other, "this is too high as well"));
        if told.insert(first.span()) {
            out.push(finding);
        }
    }
}
