//! KL812: a connector that creates topics with more replicas than there are brokers.
//!
//! Sources: `SinkConnectorConfig`, `TopicCreationConfig` and `MirrorSourceConfig` of Kafka Connect; the licence settings of
//! Confluent's commercial connectors.

use crate::base::lookups::brokers::Brokers;
use crate::base::lookups::cluster_programs::{beside, leads_to};
use crate::base::prelude::*;

/// Topics that a connector creates in the cluster of its worker.
struct Topics {
    /// What they are, for messages.
    what: &'static str,
    /// The key with their replication factor, and its default.
    factor: (&'static str, Option<u32>),
    /// The setting that makes the connector create them.
    created_by: fn(&Connector) -> Option<&Text>,
}

const TOPICS: [Topics; 4] = [
    Topics {
        what: "its dead letter topic",
        factor: ("errors.deadletterqueue.topic.replication.factor", Some(3)),
        // Source connectors ignore it.
        created_by: |connector| {
            let name = connector.settings.get("errors.deadletterqueue.topic.name")?;
            (connector.is_sink() && !name.as_str().is_empty()).then_some(name)
        },
    },
    Topics {
        what: "its topics",
        factor: ("topic.creation.default.replication.factor", None),
        created_by: |connector| if connector.is_sink() { None } else { Some(&connector.class) },
    },
    Topics {
        what: "the mirrored topics",
        factor: ("replication.factor", Some(2)),
        created_by: |connector| {
            Some(&connector.class).filter(|class| class.as_str().ends_with(".MirrorSourceConnector"))
        },
    },
    Topics {
        what: "the topic for its licence",
        factor: ("confluent.topic.replication.factor", Some(3)),
        // A name with dots is another cluster's.
        created_by: |connector| {
            let servers = connector.settings.get("confluent.topic.bootstrap.servers")?;
            servers.known_str().is_some_and(|servers| !servers.contains('.')).then_some(servers)
        },
    },
];

pub(crate) fn check(cx: &OneCluster<'_>, brokers: &Brokers<'_>, out: &mut Sink) {
    let workers = beside(cx).filter(|worker| worker.connections().any(|link| leads_to(cx, worker, &link)));
    for worker in workers.take_while(|_| !cx.model.connectors.is_empty()) {
        for connector in
            cx.model.connectors.iter().filter(|c| c.worker.is_some() && c.worker == worker.process)
        {
            out.extend(TOPICS.iter().filter_map(|topics| finding(connector, topics, brokers.count)));
        }
    }
}

fn finding(connector: &Connector, topics: &Topics, brokers: u32) -> Option<Finding> {
    let cause = (topics.created_by)(connector)?;
    let (key, default) = topics.factor;
    let only = count(usize::try_from(brokers).ok()?, "broker");
    let (factor, place, label) = match connector.settings.get(key) {
        Some(value) => (value.number()?, value, format!("too high for {only}")),
        None if !connector.settings.is_complete => return None,
        None => {
            let default = default?;
            (default, cause, format!("the replication factor is not set: the default is {default}"))
        }
    };
    if factor <= brokers {
        return None;
    }

    let are = if brokers == 1 { "is" } else { "are" };
    let message =
        format!("this connector creates {} with {factor} replicas, but there {are} only {only}", topics.what);
    let finding = Finding::at(Code::KL812, place.slice(), message)
        .label(label)
        .help(format!(
            "Kafka refuses to create such a topic, and the connector fails. Set {key} to {brokers} here, or start more brokers."
        ))
        .key(key);
    Some(finding)
}
