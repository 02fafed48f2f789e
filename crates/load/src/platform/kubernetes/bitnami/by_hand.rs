//! Recognises values for Bitnami's chart by their keys.
//!
//! This is needed if no file installs the values, so that they are presumably installed by hand, or if the chart is not identified.

use super::super::installs::{ChartInstall, InstalledChart};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_knowledge::helm::is_typo;

/// A file is only parsed if it contains one of these words.
const MARKER_WORDS: [&str; 8] = [
    "interbroker",
    "minId",
    "controllerOnly",
    "overrideConfiguration",
    "replicaCount",
    "sasl:",
    "controllerQuorumVoters",
    "quorumBootstrapServers",
];

/// Keys that only charts for Kafka have.
const KAFKA_ONLY_KEYS: [&str; 7] = [
    "broker.minId",
    "controller.controllerOnly",
    "controller.minId",
    "controller.quorumBootstrapServers",
    "kraft.controllerQuorumVoters",
    "listeners.interbroker",
    "sasl.interbroker",
];

/// Keys that charts for other software may have too, so that another sign of Kafka is needed.
const AMBIGUOUS_KEYS: [&str; 4] =
    ["broker.replicaCount", "controller.replicaCount", "listeners.client", "overrideConfiguration"];

/// Returns an installation with the values in `file`, whose path is `name`, if they appear to be for Bitnami's chart.
pub(super) fn install_from_values(reader: &Reader<'_>, name: &str, file: FileId) -> Option<ChartInstall> {
    if reader.is_manifest_or_workflow(file) || !reader.mentions(file, &MARKER_WORDS) {
        return None;
    }

    let values = YamlValue::documents(&reader.yaml(file))
        .into_iter()
        .find(|document| !document.entries().is_empty())?;
    let is_recognised = is_certainly_for_chart(&values)
        || (is_probably_for_chart(name, &values) && !may_only_override_base_values(reader, name));
    if !is_recognised {
        return None;
    }

    let (first_key, _) = values.entries().first()?;
    let mut install = ChartInstall::new(InstalledChart::Bitnami, first_key.span(), path::parent(name));
    install.is_installed_manually = true;
    install.add_file(reader, file);
    Some(install)
}

/// Returns `true` if the values of `install` show that its chart, which is not among the files, is Bitnami's, perhaps from a mirror.
pub(super) fn has_bitnami_values(install: &ChartInstall) -> bool {
    if let InstalledChart::Local(chart_path) = &install.chart {
        return kafka_signs::is_server_chart_or_image(chart_path) && is_certainly_for_chart(&install.values);
    }
    is_certainly_for_chart(&install.values)
        || is_probably_for_chart(install.name.as_deref().unwrap_or(""), &install.values)
}

/// Returns `true` if `values` have Bitnami's image together with a typical key, or several keys that identify the chart.
fn is_certainly_for_chart(values: &YamlValue) -> bool {
    // `bitnamilegacy/kafka` is treated as `bitnami/kafka`.
    let repository = values.str("image.repository").replace("legacy", "");
    let has_bitnami_image = InstalledChart::from_repository(&repository, "").is_some();
    let has_typical_key = values.has("controller.replicaCount") || values.has("listeners.client");
    (has_bitnami_image && has_typical_key) || bitnami_chart::has_typical_keys(|key| values.has(key))
}

/// Returns `true` if `values` are for Kafka, and their main sections have no key that is foreign to the chart.
///
/// `name` is the path of the values file, or the name of the release.
fn is_probably_for_chart(name: &str, values: &YamlValue) -> bool {
    is_for_kafka(name, values)
        && has_only_chart_keys(values, "")
        && ["controller", "broker", "listeners", "kraft"]
            .into_iter()
            .all(|key| has_only_chart_keys(values.get(key), key))
}

/// Returns `true` if `values` have one of the [`KAFKA_ONLY_KEYS`], or one of the [`AMBIGUOUS_KEYS`] and a second sign of Kafka.
///
/// That sign is a `name` such as `kafka-values.yaml`, the key `kraft` or `listeners.client`, or a mention of a Kafka setting.
fn is_for_kafka(name: &str, values: &YamlValue) -> bool {
    let has_any = |keys: &[&str]| keys.iter().any(|key| values.has(key));
    if has_any(&KAFKA_ONLY_KEYS) {
        return true;
    }
    if !has_any(&AMBIGUOUS_KEYS) {
        return false;
    }

    let stem = path::file_name(name).split('.').next().unwrap_or(name).replace("values", "");
    kafka_signs::is_server_chart_or_image(&stem)
        || has_any(&["kraft", "listeners.client"])
        || values
            .walk()
            .any(|(key, value)| mentions_kafka_setting(key) || mentions_kafka_setting(value.as_str()))
}

fn mentions_kafka_setting(text: &str) -> bool {
    contains_any(text, &["replication.factor", "message.max.bytes", "insync.replicas"])
}

/// Returns `true` if each key of `section` is a key that the chart has below `section_path`, or a typo of one.
fn has_only_chart_keys(section: &YamlValue, section_path: &str) -> bool {
    let is_chart_key = |key: &str| {
        bitnami_chart::keys_below(section_path).any(|chart_key| chart_key == key || is_typo(key, chart_key))
    };
    section.entries().iter().all(|(key, _)| is_chart_key(key.as_str()))
}

/// Returns `true` if a file such as `values-dev.yaml` may only contain what differs from a `values.yaml` next to it.
fn may_only_override_base_values(reader: &Reader<'_>, name: &str) -> bool {
    let base = path::child(path::parent(name), "values.yaml");
    base != name && reader.sources.find(&base).is_some_and(|file| reader.mentions(file, &MARKER_WORDS))
}
