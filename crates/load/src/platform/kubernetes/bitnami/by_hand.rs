//! Values that no file installs. Their keys show that they are for this chart, and for which versions.

use super::super::installs::{ChartInstall, InstalledChart};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion, KeyReplacement};
use kraftlint_model::ChartValue;

/// A file without any of these is not parsed.
const WORDS: [&str; 8] = [
    "interbroker",
    "minId",
    "controllerOnly",
    "overrideConfiguration",
    "replicaCount",
    "sasl:",
    "controllerQuorumVoters",
    "quorumBootstrapServers",
];

/// Only charts for Kafka have these keys.
const RARE: [&str; 7] = [
    "broker.minId",
    "controller.controllerOnly",
    "controller.minId",
    "controller.quorumBootstrapServers",
    "kraft.controllerQuorumVoters",
    "listeners.interbroker",
    "sasl.interbroker",
];

/// These need another sign of Kafka.
const USUAL: [&str; 4] =
    ["broker.replicaCount", "controller.replicaCount", "listeners.client", "overrideConfiguration"];

pub(super) fn install(reader: &Reader<'_>, name: &str, file: FileId) -> Option<ChartInstall> {
    if reader.is_manifest_or_workflow(file) || !reader.mentions(file, &WORDS) {
        return None;
    }
    let values =
        YamlValue::documents(&reader.yaml(file)).into_iter().find(|one| !one.entries().is_empty())?;
    if !is_sure(&values) && (!fits_chart(name, &values) || may_be_layer(reader, name)) {
        return None;
    }

    let mut install =
        ChartInstall::new(InstalledChart::Bitnami, values.entries().first()?.0.span(), path::parent(name));
    install.is_by_hand = true;
    install.add_file(reader, file);
    Some(install)
}

/// Do the values show that a chart which is not here is this one? It may come from a mirror.
pub(super) fn is_recognised(install: &ChartInstall) -> bool {
    match &install.chart {
        InstalledChart::Local(name) => kafka_signs::names_server(name) && is_sure(&install.values),
        _ => is_sure(&install.values) || fits_chart(install.name.as_deref().unwrap_or(""), &install.values),
    }
}

fn is_sure(values: &YamlValue) -> bool {
    let has_image =
        InstalledChart::remote(&values.str("image.repository").replace("legacy", ""), "").is_some();
    let has_roles = values.has("controller.replicaCount") || values.has("listeners.client");
    (has_image && has_roles) || bitnami_chart::has_own_keys(|key| values.has(key))
}

/// They are for Kafka, and have no key that the chart lacks.
fn fits_chart(name: &str, values: &YamlValue) -> bool {
    let has_any = |keys: &[&str]| keys.iter().any(|key| values.has(key));
    let stem = path::file_name(name).split('.').next().unwrap_or(name).replace("values", "");
    let says_kafka =
        kafka_signs::names_server(&stem) || values.has("kraft") || values.has("listeners.client");
    let has_settings = values.walk().any(|(key, value)| has_setting(key) || has_setting(value.as_str()));
    if !(has_any(&RARE) || (has_any(&USUAL) && (says_kafka || has_settings))) {
        return false;
    }

    ["", "controller", "broker", "listeners", "kraft"].into_iter().all(|section| {
        let entries = if section.is_empty() { values.entries() } else { values.get(section).entries() };
        entries.iter().all(|(key, _)| is_key_of(section, key.as_str()))
    })
}

fn has_setting(text: &str) -> bool {
    contains_any(text, &["replication.factor", "message.max.bytes", "insync.replicas"])
}

fn is_key_of(section: &str, key: &str) -> bool {
    bitnami_chart::keys_below(section)
        .any(|known| known == key || kraftlint_knowledge::helm::is_typo(key, known))
}

/// `values-dev.yaml` may only have what differs from the `values.yaml` beside it.
fn may_be_layer(reader: &Reader<'_>, name: &str) -> bool {
    let base = path::child(path::parent(name), "values.yaml");
    base != name && reader.sources.find(&base).is_some_and(|file| reader.mentions(file, &WORDS))
}

/// The versions that read most of the keys. Values without roles may be for one that is too old to be known.
pub(super) fn keep_fitting(versions: &mut Vec<ChartVersion>, values: &[ChartValue]) {
    if versions.iter().any(|version| *version < ChartVersion::WITH_ROLES) {
        return;
    }
    let ignored = |version: &ChartVersion| {
        let unknown = values.iter().filter_map(|value| bitnami_chart::unknown(&value.path, *version));
        unknown.filter(|unknown| unknown.instead != KeyReplacement::Nothing).count()
    };
    let fewest = versions.iter().map(ignored).min();
    versions.retain(|version| Some(ignored(version)) == fewest);
}
