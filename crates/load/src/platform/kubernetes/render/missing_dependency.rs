//! A dependency of a Helm chart that is not among the files, and would have to be downloaded.

use super::super::dependencies::is_bitnami_kafka;
use super::values;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::value::YamlValue;

pub(super) struct MissingDependency {
    /// The entry in the parent chart's `dependencies`.
    pub(super) entry: YamlValue,
    /// The folder that the dependency would have in the copy that Helm runs in.
    pub(super) copy_folder: String,
    /// The keys that lead from the top-level values to the values of the dependency.
    pub(super) chart_keys: Vec<String>,
}

impl MissingDependency {
    /// Returns the path and the contents of a `Chart.yaml` for an empty chart that Helm gets in place of the dependency.
    pub(super) fn placeholder_chart(&self) -> (String, Vec<u8>) {
        let name = path::file_name(&self.copy_folder);
        let chart = serde_json::json!({"apiVersion": "v2", "name": name, "version": "0.0.0"});
        (path::child(&self.copy_folder, "Chart.yaml"), chart.to_string().into_bytes())
    }

    /// Returns `true` if the name or alias of the dependency suggests that it deploys Kafka nodes.
    pub(super) fn is_kafka(&self) -> bool {
        ["name", "alias"].iter().any(|key| is_server_chart_or_image(self.entry.str(key)))
    }

    /// Returns `true` for a direct dependency on Bitnami's Kafka chart, whose nodes kraftlint derives from the values alone.
    pub(super) fn is_read_without_helm(&self) -> bool {
        self.chart_keys.len() == 1 && is_bitnami_kafka(&self.entry)
    }

    /// Returns the part of the top-level `values` that belongs to the chart that declares the dependency.
    pub(super) fn parent_values<'v>(&self, values: &'v YamlValue) -> &'v YamlValue {
        match self.chart_keys.split_last() {
            Some((_, parent_keys)) => values::nested(values, parent_keys),
            None => values,
        }
    }
}
