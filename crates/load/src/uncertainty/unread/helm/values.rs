//! Recognises the values files of Kafka charts by their keys.

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::yaml_fields::node_at_path;
use kraftlint_reading::yaml::NodeId;

/// The paths of the keys that only a chart for Kafka has (bitnami/charts `kafka`, 22 to 32).
const KAFKA_ONLY_KEYS: [&[&str]; 14] = [
    &["kraft", "enabled"],
    &["kraft", "clusterId"],
    &["listeners", "client", "protocol"],
    &["listeners", "controller", "protocol"],
    &["listeners", "interbroker"],
    &["sasl", "client", "users"],
    &["sasl", "interbroker"],
    &["auth", "interBrokerProtocol"],
    &["controller", "controllerOnly"],
    &["controller", "minId"],
    &["broker", "minId"],
    &["provisioning", "topics"],
    &["offsetsTopicReplicationFactor"],
    &["autoCreateTopicsEnable"],
];

/// The paths of the keys that Kafka charts share with other charts. They need further evidence that the chart is for Kafka.
const GENERIC_KEYS: [&[&str]; 6] = [
    &["controller", "replicaCount"],
    &["broker", "replicaCount"],
    &["replicaCount"],
    &["extraConfig"],
    &["extraConfigYaml"],
    &["overrideConfiguration"],
];

/// Returns the key which shows that `file` has values for Kafka, either at the top level or, as in an umbrella chart, one level down.
///
/// `release_folders` are the folders with a file that installs a Kafka chart.
pub(super) fn find_in_file(
    reader: &Reader<'_>,
    candidate: &Candidate,
    file: FileId,
    release_folders: &HashSet<&str>,
) -> Option<Span> {
    if candidate.role != Role::Yaml || !may_have_values(reader, file) {
        return None;
    }

    let tree = reader.yaml(file);
    let root = *tree.documents().first()?;
    if tree.get(root, "kind").is_some() {
        return None;
    }
    if let Some(key) = find_kafka_key(&tree, root, path_suggests_kafka(&candidate.path, release_folders)) {
        return Some(key);
    }

    tree.entries(root).into_iter().find_map(|entry| {
        let is_named_for_kafka = tree.str(entry.key).is_some_and(is_server_chart_or_image);
        find_kafka_key(&tree, entry.value, is_named_for_kafka)
    })
}

/// Returns `true` if `file` is not a manifest or a workflow, and mentions all parts of a known key. This needs no parse.
fn may_have_values(reader: &Reader<'_>, file: FileId) -> bool {
    let is_mentioned = |key_path: &&[&str]| key_path.iter().all(|key| reader.mentions(file, &[key]));
    !reader.is_manifest_or_workflow(file)
        && !reader.mentions(file, &["\nkind:"])
        && KAFKA_ONLY_KEYS.iter().chain(&GENERIC_KEYS).any(is_mentioned)
}

/// Returns `true` for paths such as `kafka-values.yaml` and `kafka/values.yaml`, and for a `values.yaml` next to a Kafka release.
fn path_suggests_kafka(file: &str, release_folders: &HashSet<&str>) -> bool {
    let (folder, name) = (path::parent(file), path::file_name(file));
    let stem = name.split('.').next().unwrap_or(name).replace("values", "");
    if is_server_chart_or_image(&stem) {
        return true;
    }
    name.starts_with("values") && (is_server_chart_or_image(folder) || release_folders.contains(folder))
}

/// Returns the key of `mapping` which shows that it has values for Kafka.
///
/// `is_named_for_kafka` says whether the path of the file, or the key of `mapping`, suggests Kafka.
fn find_kafka_key(tree: &YamlTree, mapping: NodeId, is_named_for_kafka: bool) -> Option<Span> {
    let is_set = |key_path: &&&[&str]| node_at_path(tree, mapping, key_path).is_some();

    let mut key_path = KAFKA_ONLY_KEYS.iter().find(is_set);
    if key_path.is_none() && generic_keys_are_for_kafka(tree, mapping, is_named_for_kafka) {
        key_path = GENERIC_KEYS.iter().find(is_set);
    }

    let outermost_key = key_path?.first()?;
    Some(tree.span(tree.get(mapping, outermost_key)?.key))
}

/// Returns `true` if `mapping` sets a Kafka image. Without an image, it must be named for Kafka or have both controllers and brokers.
fn generic_keys_are_for_kafka(tree: &YamlTree, mapping: NodeId, is_named_for_kafka: bool) -> bool {
    if let Some(image) =
        node_at_path(tree, mapping, &["image", "repository"]).and_then(|image| tree.str(image))
    {
        return is_server_chart_or_image(image);
    }
    is_named_for_kafka
        || ["controller", "broker"]
            .iter()
            .all(|role| node_at_path(tree, mapping, &[role, "replicaCount"]).is_some())
}
