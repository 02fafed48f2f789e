//! Builds the objects that one version of the chart renders from its values, with only the fields that the checks need.
//!
//! The objects of every version are given the layout of the newest.

mod builder;
mod container;
mod init_container;
mod provisioning;
mod services;
mod stateful_set;

use super::super::installs::tree::{map, scalar};
use super::role::ChartRole;
use super::settings;
use super::texts::generated_text;
use super::values::BitnamiValues;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use builder::ChartObjectBuilder;

/// Returns the manifests of the release.
pub(super) fn build_objects(values: &BitnamiValues<'_>) -> Vec<YamlValue> {
    let builder = &ChartObjectBuilder::new(values);
    let mut objects = vec![services::client_service(builder)];
    for role in values.roles() {
        objects.push(stateful_set::stateful_set(builder, role));
        objects.push(services::headless_service(builder, role));
        objects.extend(config_map(builder, role));
        objects.extend(config_secret(builder, role));
        objects.extend(services::external_services(builder, role));
    }
    objects.extend(network_policy(builder));
    objects.extend(provisioning::provisioning_job(builder));
    objects
}

/// Returns the span of the hole that stands for the cluster id, if the chart generates that id at random.
pub(super) fn random_cluster_id(values: &BitnamiValues<'_>) -> Option<Span> {
    let paths = ["clusterId", "kraft.clusterId", "existingKraftSecret", "kraft.existingClusterIdSecret"];
    let is_random = paths.iter().all(|path| values.non_empty(path).is_none());
    is_random.then(|| values.anchor())
}

/// Returns the ConfigMap with the role's `server.properties`, unless the user supplies one.
fn config_map(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> Option<YamlValue> {
    let values = builder.values;
    if values.role_or_top_level(role, "existingConfigmap").is_some() {
        return None;
    }

    let name = generated_text(&format!("{}-configuration", values.stateful_set_name(role)), builder.anchor);
    let file = scalar(settings::server_properties(values, role));
    Some(builder.object("ConfigMap", name, map(builder.anchor, [("data.server\\.properties", file)])))
}

/// Returns the Secret with the settings in `secretConfig`, which the init container appends to `server.properties`.
fn config_secret(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> Option<YamlValue> {
    let values = builder.values;
    let mut parts = values.top_level_and_role(role, "secretConfig").filter_map(YamlValue::scalar);
    let mut file = parts.next()?.clone();
    for part in parts {
        file.push(part.slice());
    }

    let name =
        generated_text(&format!("{}-secret-configuration", values.stateful_set_name(role)), builder.anchor);
    let body = map(builder.anchor, [("stringData.server-secret\\.properties", scalar(file))]);
    Some(builder.object("Secret", name, body))
}

/// Returns the chart's NetworkPolicy, which opens Kafka's ports in spite of the user's own policies.
///
/// The policy is simplified to allow all incoming traffic.
fn network_policy(builder: &ChartObjectBuilder<'_>) -> Option<YamlValue> {
    let values = builder.values;
    if !values.is_enabled("networkPolicy.enabled") {
        return None;
    }

    let body = [
        ("spec.podSelector.matchLabels", builder.selector(None)),
        ("spec.ingress", builder.list([map(builder.anchor, [])])),
    ];
    let name = values.generated(values.full_name(), "networkPolicy");
    Some(builder.object("NetworkPolicy", name, map(builder.anchor, body)))
}
