//! KL873: a connector without a setting that it needs.
//!
//! Sources: `HistorizedRelationalDatabaseConnectorConfig` and `KafkaSchemaHistory` of debezium/debezium; `SinkConnectorConfig` and
//! `MirrorConnectorConfig` of Kafka Connect.

use crate::base::prelude::*;

/// The databases whose connectors keep a history.
const WITH_HISTORY: [&str; 5] = [".mysql.", ".mariadb.", ".sqlserver.", ".oracle.", ".db2."];

/// `debezium-server` has the same settings behind a prefix.
const SERVER: &str = "debezium.source.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for connector in &cx.model.connectors {
        out.extend(without_history(&connector.class, "", |key| {
            !connector.settings.lacks_key_with_prefix(key)
        }));
        out.extend(without_topics(connector));
        out.extend(without_source(connector));
    }
    // The variables of Debezium Server may be in the container, and the rest in a file.
    let variables = cx.model.deployments.iter().flat_map(|p| &p.processes).flat_map(|s| &s.environment);
    let names_history = |name: &str| name.contains("SCHEMA_HISTORY") || name.contains("DATABASE_HISTORY");
    let mut servers = cx
        .model
        .neighbours
        .iter()
        .filter_map(|n| Some((n, n.non_blank_setting("debezium.source.connector.class")?)))
        .peekable();
    if servers.peek().is_none() || variables.map(|v| v.name.as_str()).any(names_history) {
        return;
    }
    for (neighbour, class) in servers {
        out.extend(without_history(&class.value, SERVER, |key| {
            neighbour.settings.iter().any(|s| s.key().contains(key))
        }));
    }
}

fn needs(class: &Text, key: &str) -> Finding {
    Finding::at(Code::KL873, class.slice(), format!("this connector needs {key}")).key(key.to_owned())
}

fn without_history(class: &Text, prefix: &str, has: impl Fn(&str) -> bool) -> Option<Finding> {
    let name = class.known_str()?;
    let keeps = name.starts_with("io.debezium.connector.") && contains_any(name, &WITH_HISTORY);
    // Without a class of its own, the history is in Kafka. Releases before 2.0 have the second name.
    let is_told = ["schema.history.internal", "database.history"].iter().any(|key| has(key));
    let key = format!("{prefix}schema.history.internal.kafka.bootstrap.servers");
    (keeps && !is_told).then(|| {
        needs(class, &key).label("keeps the history of the schema in Kafka").help(format!(
            "The connector stops: `A value is required`. Set {key} and \
             {prefix}schema.history.internal.kafka.topic."
        ))
    })
}

fn without_topics(connector: &Connector) -> Option<Finding> {
    if !connector.is_sink() || !connector.settings.lacks_key_with_prefix("topics") {
        return None;
    }
    let finding = needs(&connector.class, "topics").label("a sink, which reads topics").help(
        "The worker rejects it: `Must configure one of topics or topics.regex`. Set topics to a list of \
         names, or topics.regex to a pattern.",
    );
    Some(match connector.settings.member("topic") {
        Some((key, _)) => finding.related_text(key, "must be topics"),
        None => finding,
    })
}

/// The connectors of MirrorMaker 2, which a worker runs like any other.
fn without_source(connector: &Connector) -> Option<Finding> {
    const KEY: &str = "source.cluster.alias";
    let is_mirror = connector.class.as_str().starts_with("org.apache.kafka.connect.mirror.");
    if !is_mirror || !connector.settings.lacks_key_with_prefix(KEY) {
        return None;
    }
    let finding = needs(&connector.class, KEY).label("copies from one cluster to another").help(
        "The worker rejects it. Set source.cluster.alias, source.cluster.bootstrap.servers, \
         target.cluster.alias and target.cluster.bootstrap.servers.",
    );
    Some(match connector.settings.member("clusters") {
        Some((key, _)) => finding.related_text(key, "only mm2.properties has this key"),
        None => finding,
    })
}
