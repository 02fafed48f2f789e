//! Decides from the paths that a Kustomize patch sets whether the patch can affect Kafka nodes.

use crate::shared::yaml::value::YamlValue;

/// The parts of Strimzi's `Kafka` resource that do not configure the pods of the nodes.
const NON_NODE_PATHS: [&str; 3] =
    ["/spec/entityOperator/", "/spec/kafkaExporter/", "/spec/maintenanceTimeWindows/"];

/// Further parts of an operator's resource that affect no setting, id or disk.
const NON_SETTING_PATHS: [&str; 9] = [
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

/// The fields with which a strategic merge patch names its target, rather than changing it.
const IDENTITY_PATHS: [&str; 4] = ["/apiVersion/", "/kind/", "/metadata/name/", "/metadata/namespace/"];

/// Returns `true` if `patch` only changes parts of a `Kafka` resource that do not configure nodes, such as `spec.entityOperator`.
pub(super) fn leaves_nodes_unchanged(patch: &YamlValue) -> bool {
    changes_only(patch, &NON_NODE_PATHS)
}

/// Returns `true` if `patch` changes no setting, id or disk in an operator's resource.
pub(super) fn leaves_settings_unchanged(patch: &YamlValue) -> bool {
    changes_only(patch, &[NON_NODE_PATHS.as_slice(), &NON_SETTING_PATHS].concat())
}

/// Returns `true` if `patch` changes something, and all of its changes are below one of the `allowed` paths.
///
/// A path that names the domain of an operator is never allowed.
fn changes_only(patch: &YamlValue, allowed: &[&str]) -> bool {
    let is_allowed = |path: &String| {
        // Labels and annotations such as `strimzi.io/node-pools` control the operators.
        let controls_operator = path.contains("strimzi.io") || path.contains("confluent.io");
        !controls_operator && allowed.iter().any(|prefix| path.starts_with(prefix))
    };
    let paths = changed_paths(patch);
    !paths.is_empty() && paths.iter().all(is_allowed)
}

/// Returns the paths that a strategic merge patch or a JSON patch changes, in the form `/spec/replicas/`.
fn changed_paths(patch: &YamlValue) -> Vec<String> {
    let mut paths = Vec::new();
    if let YamlValue::List(operations, _) = patch {
        for operation in operations {
            add_leaf_paths(format!("{}/", operation.str("path")), operation.lookup("value"), &mut paths);
            // `move` and `copy` also name a source path.
            paths.extend(operation.text("from").map(|from| format!("{from}/")));
        }
    } else {
        add_leaf_paths("/".to_owned(), patch, &mut paths);
        paths.retain(|path| !IDENTITY_PATHS.contains(&path.as_str()));
    }
    paths
}

/// Adds the path of each leaf in `value`, which is at `path`. A list is treated as a leaf.
fn add_leaf_paths(path: String, value: &YamlValue, paths: &mut Vec<String>) {
    for (key, child) in value.entries() {
        add_leaf_paths(format!("{path}{key}/"), child, paths);
    }
    if value.entries().is_empty() {
        paths.push(path);
    }
}
