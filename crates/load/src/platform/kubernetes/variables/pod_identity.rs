//! Finds the variables of a container that identify its pod, by name, uid or IP address.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the locations of the variables that hold the pod's uid or IP address. Their values are unknown, but differ in each pod.
pub(crate) fn per_pod_variables(container: &YamlValue) -> Vec<Span> {
    let differs_per_pod = |entry: &&YamlValue| {
        matches!(entry.str("valueFrom.fieldRef.fieldPath"), "metadata.uid" | "status.podIP")
    };
    container.items("env").iter().filter(differs_per_pod).filter_map(YamlValue::place).collect()
}

/// Returns the names of the variables that hold the pod's name: `HOSTNAME` unless it is overridden, and those from `metadata.name`.
pub(crate) fn pod_name_variables(container: &YamlValue) -> Vec<String> {
    let mut names = vec!["HOSTNAME".to_owned()];
    for entry in container.items("env") {
        names.retain(|name| name != entry.str("name"));
        if entry.str("valueFrom.fieldRef.fieldPath") == "metadata.name" {
            names.push(entry.str("name").to_owned());
        }
    }
    names
}
