//! KL822: a program that creates topics with a replication factor that a hosted Kafka does not allow.

use crate::base::english::join_all;
use crate::base::lookups::cluster_programs::{of_absent_brokers, servers};
use crate::base::lookups::program_replicas::factor;
use crate::base::prelude::*;
use crate::rules::neighbours::program_topics_exceed_brokers::name_of;
use kraftlint_knowledge::kafka::hosted;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(of_absent_brokers(cx).filter_map(|neighbour| judge(cx, neighbour)));
}

fn judge(cx: &OneCluster<'_>, neighbour: &Neighbour) -> Option<Finding> {
    let service = hosted::service_at(servers(neighbour)?.split(',').next()?)?;
    let allowed = service.replication_factor?;
    let topics = neighbour.program.topics.iter();
    let mut refused: Vec<_> = topics
        .filter_map(|topic| Some((topic, factor(cx, neighbour, topic).filter(|(own, _)| *own != allowed)?)))
        .collect();
    // A value that is written is the better place for the finding.
    refused.order_by_key(|(_, (_, setting))| setting.is_none());
    let names: Vec<String> =
        refused.iter().map(|(topic, (_, setting))| name_of(neighbour, topic, *setting)).collect();
    let (_, (own, setting)) = refused.first()?;
    let message = format!(
        "{} creates topics with {}, but {} only allows {allowed}",
        neighbour.title(),
        count(usize::try_from(*own).ok()?, "replica"),
        service.name
    );
    let finding = match setting {
        Some(setting) => {
            Finding::at(Code::KL822, setting.place(), message).label(format!("must be {allowed}"))
        }
        None => Finding::new(Code::KL822, neighbour.anchor, message)
            .label(format!("no replication factor is set: the default is {own}")),
    };
    let help = format!(
        "Unless the topics exist, the application stops: `Topic replication factor must be {allowed}`. Set {} \
         to {allowed}.",
        join_all(&names)
    );
    Some(finding.help(help).severity(Severity::Warning).key(names.first()?))
}
