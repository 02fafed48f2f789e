//! KL310 for the topics that Confluent Server creates for itself.

use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::brokers::Brokers;
use crate::base::prelude::*;

/// Their factors. The default is 3 for all of them.
const FACTORS: [(&str, &str); 4] = [
    ("confluent.license.topic.replication.factor", "_confluent-command"),
    ("confluent.balancer.topic.replication.factor", "_confluent_balancer_api_state"),
    ("confluent.cluster.link.metadata.topic.replication.factor", "_confluent-link-metadata"),
    (REPORTER, "_confluent-metrics"),
];
const LICENSE: &str = "confluent.license.topic.replication.factor";
const REPORTER: &str = "confluent.metrics.reporter.topic.replicas";

pub(crate) fn check(_: &OneCluster<'_>, brokers: &Brokers<'_>, out: &mut Sink) {
    for node in &brokers.nodes {
        // Confluent's name for all such keys, in every release.
        let own = node.settings.iter().filter(|s| {
            let key = s.key();
            key.starts_with("confluent.")
                && (key.ends_with(".topic.replication.factor") || key.ends_with(".topic.replicas"))
        });
        out.extend(own.filter_map(|setting| too_high(brokers, node, setting)));
        out.extend(not_set(brokers, node));
    }
}

fn too_high(brokers: &Brokers<'_>, node: &Node, setting: &Setting) -> Option<Finding> {
    let (key, value) = (setting.key(), setting.value.known_str()?.trim());
    value.parse().ok().filter(|wanted: &u32| *wanted > brokers.count)?;
    let message = format!("{key} is {value}, but the cluster has {}", brokers.describe());
    let finding = Finding::at(Code::KL310, setting.place(), message)
        .label(format!("needs {value} brokers"))
        .severity(Severity::Warning)
        .help(format!(
            "Confluent Server cannot create this topic, and keeps logging INVALID_REPLICATION_FACTOR. Set \
             {} to {}.",
            spelled(node, key),
            brokers.count
        ));
    Some(finding.node(node).key(key))
}

fn not_set(brokers: &Brokers<'_>, node: &Node) -> Option<Finding> {
    if node.image.family() != Family::ConfluentServer || !node.is_complete() || brokers.count >= 3 {
        return None;
    }
    let is_reporting = node
        .settings
        .get("metric.reporters")
        .is_some_and(|s| s.value.as_str().contains("ConfluentMetricsReporter"));
    let is_missing = |key: &str| node.settings.get(key).is_none() && (key != REPORTER || is_reporting);
    let missing: Vec<_> = FACTORS.iter().filter(|(key, _)| is_missing(key)).collect();
    let keys: Vec<&str> = missing.iter().map(|(key, _)| *key).collect();
    let names: Vec<String> = keys.iter().map(|key| spelled(node, key)).collect();
    let topics: Vec<&str> = missing.iter().map(|(_, topic)| *topic).collect();
    let message = super::message_for_defaults(&keys, brokers);
    // Without its license topic, the broker stops after ten minutes (`confluent.license.topic.create.timeout.ms`).
    let stops = keys.first()? == &LICENSE;
    let effect = if stops {
        ". It starts, but shuts down after ten minutes if it cannot store its license"
    } else {
        ""
    };
    let mut finding = Finding::new(Code::KL310, node.anchor, message)
        .label(format!("{node} uses the default"))
        .severity(if stops { Severity::Warning } else { Severity::Info })
        .help(format!(
            "Confluent Server cannot create {} (INVALID_REPLICATION_FACTOR){effect}. Set {} to {}.",
            join_names(&topics),
            join_names(&names),
            brokers.count
        ))
        .node(node);
    for key in keys {
        finding = finding.key(key);
    }
    Some(finding)
}
