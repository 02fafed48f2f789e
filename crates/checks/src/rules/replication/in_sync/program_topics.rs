//! KL311 for the topics that a program beside Kafka creates: fewer replicas than must be in sync.

use crate::base::lookups::cluster_programs::{beside, may_get_more_variables};
use crate::base::lookups::numbers::number;
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::lookups::program_replicas::factor;
use crate::base::lookups::program_values::value;
use crate::base::prelude::*;

const KEY: &str = "min.insync.replicas";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    let brokers: Vec<_> = cx.members().filter(|node| node.is_broker()).collect();
    // Later releases accept writes if all replicas are in sync (KAFKA-15583).
    let strict = VersionSet::before((3, 7, 0));
    let numbers: Option<Vec<_>> = brokers.iter().map(|node| number(node, KEY)).collect();
    let Some(least) = numbers.and_then(|all| all.into_iter().min_by_key(|number| number.value)) else {
        return;
    };
    if brokers.iter().any(|node| node.versions.and(strict).is_empty()) {
        return;
    }
    let (severity, topics) = match brokers.iter().all(|node| node.versions.is_subset_of(strict)) {
        true => (Severity::Error, "The topics"),
        false => (Severity::Info, "In Kafka 3.6 and earlier, these topics"),
    };
    for neighbour in beside(cx).filter(|n| !may_have_own_minimum(cx, n) && !has_topics_already(cx, n)) {
        let found = neighbour.program.topics.iter().find_map(|topic| {
            let (factor, setting) = factor(cx, neighbour, topic)?;
            (i64::from(factor) < least.value).then_some((factor, setting?))
        });
        let Some((factor, setting)) = found else { continue };
        let copies = count(usize::try_from(factor).unwrap_or(1), "replica");
        let message = format!(
            "{} creates topics with {copies}, but {} must be in sync",
            neighbour.title(),
            least.value
        );
        let finding = Finding::at(Code::KL311, setting.place(), message)
            .severity(severity)
            .label("too few replicas")
            .help(format!(
                "{topics} reject every write (NotEnoughReplicasException), and the service hangs at \
                 startup. Set all of its replication factors to at least {}.",
                least.value
            ))
            .key(setting.name.as_str());
        out.push(finding.related_if(least.setting, format!("{KEY} of the brokers")));
    }
}

/// `topic.creation.…` is for the topics of connectors.
fn may_have_own_minimum(cx: &OneCluster<'_>, neighbour: &Neighbour) -> bool {
    may_get_more_variables(cx, neighbour)
        || neighbour.process.is_some() && !neighbour.is_complete
        || neighbour
            .settings
            .iter()
            .any(|s| s.key().ends_with(KEY) && !s.key().starts_with("topic.creation."))
}

/// May a command create all topics of its group?
fn has_topics_already(cx: &OneCluster<'_>, neighbour: &Neighbour) -> bool {
    let own = neighbour.program.group.as_ref().map_or(&[][..], |group| group.topics);
    let created =
        || cx.cluster.topics.iter().filter_map(|topic| cx.model.topics.get(*topic)?.name.known_str());
    !own.is_empty()
        && created().next().is_some()
        && own
            .iter()
            .all(|topic| value(neighbour, *topic).is_none_or(|name| created().any(|other| other == name)))
}
