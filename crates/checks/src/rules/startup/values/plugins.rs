//! KL505 for classes that the node itself creates when it starts: they do not exist, or are of another kind.
//!
//! Source: `KafkaConfig`, `KafkaMetricsReporter.startReporters`, `DynamicMetricsReporters`, `ReplicaManager`, and real nodes of 3.9.2 and
//! 4.1.2. `crates/knowledge/catalog/classes.tsv` has Kafka's own plugins.

use crate::base::prelude::*;
use kraftlint_knowledge::spelling;

const AUTHORIZER: &str = "authorizer.class.name";
/// Takes classes of `org.apache.kafka.common.metrics.MetricsReporter`.
const REPORTERS: &str = "metric.reporters";
/// Takes classes of `kafka.metrics.KafkaMetricsReporter`, an older interface for the metrics of the broker itself.
const OLD_REPORTERS: &str = "kafka.metrics.reporters";

/// The keys, and the kind of class that each takes.
const KEYS: [(&str, &str); 4] = [
    (AUTHORIZER, "authorizer"),
    (REPORTERS, "metrics-reporter"),
    (OLD_REPORTERS, "old-metrics-reporter"),
    ("replica.selector.class", "replica-selector"),
];

/// Reporters of others that are often set under the wrong key.
const OF_OTHERS: [(&str, &str); 8] = [
    ("com.linkedin.kafka.cruisecontrol.metricsreporter.CruiseControlMetricsReporter", "metrics-reporter"),
    ("io.confluent.metrics.reporter.ConfluentMetricsReporter", "metrics-reporter"),
    ("io.confluent.telemetry.reporter.TelemetryReporter", "metrics-reporter"),
    ("io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter", "metrics-reporter"),
    ("io.strimzi.kafka.metrics.prometheus.ServerYammerMetricsReporter", "old-metrics-reporter"),
    ("com.airbnb.kafka.KafkaStatsdMetricsReporter", "old-metrics-reporter"),
    ("com.criteo.kafka.KafkaGraphiteMetricsReporter", "old-metrics-reporter"),
    ("com.myfitnesspal.kafka.KafkaStatsdMetricsReporter", "old-metrics-reporter"),
];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.is_before_3_0() || !(node.is_broker() || node.is_controller()) {
        return;
    }
    for (key, kind) in KEYS {
        let Some(setting) = node.settings.get(key) else { continue };
        for name in list::non_empty_elements(setting.value.slice()) {
            out.extend(name.known_str().and_then(|text| look(node, setting, kind, name, text)));
        }
    }
}

fn look(node: &Node, setting: &Setting, kind: &str, name: Slice<'_>, text: &str) -> Option<Finding> {
    let key = setting.key();
    let other = KEYS.iter().find(|(_, other)| is(text, other)).map(|(key, _)| *key);
    let (why, help, right) = match other {
        Some(own) if own == key => return None,
        Some(own) => (format!("is not a class for {key}"), format!("Set it in {own} instead."), None),
        None => {
            let meant = meant(text, kind)?;
            ("is a class that Kafka does not have".to_owned(), format!("Write {meant}."), Some(meant))
        }
    };
    let finding = Finding::at(Code::KL505, name, format!("the value `{text}` of {key} {why}"))
        .label("not a valid class for this setting")
        .help(format!("Kafka cannot use this class here, so it fails to start. {help}"))
        .key(key)
        .fix_if(right.and_then(|right| Fix::replace(name, right)));
    refusal(node, VersionSet::all(), RefusedBy::Broker, finding)
}

/// Whether a class that we know is of this kind.
fn is(name: &str, kind: &str) -> bool {
    match catalog::class(name) {
        Some(class) => class.is_of_kind(kind),
        None => OF_OTHERS.contains(&(name, kind)),
    }
}

/// The plugin of Kafka that is meant, if this is nearly its name, or its name in another package of Kafka.
fn meant(text: &str, kind: &str) -> Option<&'static str> {
    let last = |name: &str| name.rsplit('.').next().unwrap_or_default().to_owned();
    let is_kafkas = text.starts_with("org.apache.kafka.") || text.starts_with("kafka.");
    // Not those that KRaft mode does not have.
    let usable = |name: &&str| {
        is(name, kind)
            && catalog::class(name).is_some_and(|c| c.releases >> (catalog::RELEASES.len() - 1) & 1 == 1)
    };
    is_kafkas
        .then(|| catalog::classes().filter(usable).find(|name| spelling::is_near(&last(name), &last(text))))
        .flatten()
}
