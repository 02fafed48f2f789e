//! What a patch cannot change.

use crate::shared::yaml::value::YamlValue;

/// The parts of Strimzi's resource `Kafka` that are for other pods.
const FOR_OTHER_PODS: [&str; 3] =
    ["/spec/entityOperator/", "/spec/kafkaExporter/", "/spec/maintenanceTimeWindows/"];

/// The parts of an operator's resource from which no setting, id or disk comes.
const WITHOUT_SETTINGS: [&str; 9] = [
    "/metadata/annotations/",
    "/metadata/labels/",
    "/spec/kafka/livenessProbe/",
    "/spec/kafka/logging/",
    "/spec/kafka/metricsConfig/",
    "/spec/kafka/readinessProbe/",
    "/spec/kafka/template/pod/",
    "/spec/kafka/template/podDisruptionBudget/",
    "/spec/template/pod/",
];

/// With these, a patch names its object.
const IDENTITY: [&str; 4] = ["/apiVersion/", "/kind/", "/metadata/name/", "/metadata/namespace/"];

/// The kinds that neither are a node nor give it anything.
pub(super) const OTHER_KINDS: [&str; 16] = [
    "Connect",
    "Connector",
    "ControlCenter",
    "CronJob",
    "Ingress",
    "KafkaBridge",
    "KafkaConnect",
    "KafkaConnector",
    "KafkaMirrorMaker2",
    "KafkaRestClass",
    "KafkaRestProxy",
    "KsqlDB",
    "PodMonitor",
    "PrometheusRule",
    "SchemaRegistry",
    "ServiceMonitor",
];

pub(super) fn is_for_other_pods(patch: &YamlValue) -> bool {
    stays_in(patch, &FOR_OTHER_PODS)
}

pub(super) fn leaves_settings(patch: &YamlValue) -> bool {
    stays_in(patch, &[FOR_OTHER_PODS.as_slice(), &WITHOUT_SETTINGS].concat())
}

fn stays_in(patch: &YamlValue, parts: &[&str]) -> bool {
    let is_inside = |path: &String| {
        // The operators take orders from labels and annotations.
        let is_order = path.contains("strimzi.io") || path.contains("confluent.io");
        !is_order && parts.iter().any(|part| path.starts_with(part))
    };
    let paths = paths(patch);
    !paths.is_empty() && paths.iter().all(is_inside)
}

/// What a strategic patch or a JSON patch sets: `/spec/replicas/`.
fn paths(patch: &YamlValue) -> Vec<String> {
    let mut paths = Vec::new();
    let YamlValue::List(steps, _) = patch else {
        add_leaves("/".to_owned(), patch, &mut paths);
        paths.retain(|path| !IDENTITY.contains(&path.as_str()));
        return paths;
    };

    for step in steps {
        add_leaves(format!("{}/", step.str("path")), step.at("value"), &mut paths);
        paths.extend(step.text("from").map(|from| format!("{from}/")));
    }
    paths
}

fn add_leaves(path: String, value: &YamlValue, paths: &mut Vec<String>) {
    for (key, below) in value.entries() {
        add_leaves(format!("{path}{key}/"), below, paths);
    }
    if value.entries().is_empty() {
        paths.push(path);
    }
}
