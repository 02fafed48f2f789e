//! What it means if a setting of Kafka differs.

use super::{Meaning, is_in, knows_disks};
use crate::plan::node_differences::NodeDifferences;
use crate::plan::side::without_listener;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope, ConfigType};
use kraftlint_model::Node;

/// The rules from KL950 on compare these, or other rules report a bad value.
const JUDGED: &str = "\
    advertised.listeners cluster.id config.providers controller.listener.names \
    controller.quorum.bootstrap.servers controller.quorum.voters early.start.listeners \
    inter.broker.listener.name listener.security.protocol.map listeners log.cleanup.policy process.roles \
    sasl.enabled.mechanisms sasl.mechanism.controller.protocol sasl.mechanism.inter.broker.protocol \
    security.inter.broker.protocol unclean.leader.election.enable zookeeper.metadata.migration.enable";

const HARMLESS: &str = "\
    auto.create.topics.enable auto.include.jmx.reporter auto.leader.rebalance.enable broker.rack \
    compression.type controlled.shutdown.enable delete.topic.enable group.share.enable log.preallocate \
    replica.selector.class ssl.key.password";

/// Most numbers only tune. With less of one of these, Kafka refuses clients or drops records.
const LIMITS: [&str; 8] = [
    "connections.max.reauth",
    "group.max.",
    "log.cleaner.delete.retention",
    "log.cleaner.min.compaction",
    "log.local.retention",
    "log.message.timestamp",
    "max.connection",
    "transaction.max.timeout",
];

pub(super) fn meaning(pair: &NodeDifferences<'_, '_>, key: &str) -> Meaning {
    let (old, new) = (value(pair.old.node, key), value(pair.new.node, key));
    let plain = without_listener(key);
    match plain {
        "log.dir" | "log.dirs" | "metadata.log.dir" => Meaning::judged_if(knows_disks(pair)),
        // The rules see who is locked out, but not who is let in.
        "authorizer.class.name" => Meaning::judged_if(old.is_empty()),
        "ssl.client.auth" => Meaning::judged_if(old != "required"),
        "super.users" | "allow.everyone.if.no.acl.found" => {
            Meaning::judged_if(value(pair.old.node, "authorizer.class.name").is_empty())
        }
        "zookeeper.connect" => Meaning::judged_if(old.is_empty() || new.is_empty()),
        _ if is_in(JUDGED, plain) || plain.ends_with("sasl.jaas.config") => Meaning::Judged,
        _ if plain.starts_with("ssl.keystore.") || plain.starts_with("ssl.truststore.") => Meaning::Judged,
        _ if is_in(HARMLESS, plain) || plain.contains("metric") => Meaning::Harmless,
        _ if LIMITS.iter().any(|start| plain.starts_with(start)) => Meaning::harmless_if(grows(old, new)),
        _ => by_type(pair.new.node, plain),
    }
}

fn by_type(node: &Node, key: &str) -> Meaning {
    let definitions = catalog::defs(ConfigScope::Server, key);
    // KL501 and its neighbours report the keys that nothing reads.
    if !definitions.iter().any(|one| one.releases & node.versions.bits() != 0) {
        let may_be_read = catalog::is_extra(key) || node.newer_series().is_some();
        return Meaning::judged_if(!may_be_read || key.ends_with("replication.factor"));
    }
    Meaning::judged_if(definitions.iter().all(|one| {
        matches!(one.ty, ConfigType::Short | ConfigType::Int | ConfigType::Long | ConfigType::Double)
    }))
}

/// Empty if it has none.
fn value<'n>(node: &'n Node, key: &str) -> &'n str {
    match node.settings.get(key) {
        Some(setting) => setting.value.as_str().trim(),
        None => node.lookup(key).known().unwrap_or_default(),
    }
}

/// Zero and less stand for no limit.
fn grows(old: &str, new: &str) -> bool {
    matches!((old.parse::<i64>(), new.parse::<i64>()), (Ok(old), Ok(new)) if old > 0 && new > old)
}
