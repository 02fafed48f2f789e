//! The container in which the chart runs Kafka.

use super::super::super::installs::tree::{map, scalar};
use super::super::init::CONFIG_FILE;
use super::super::listeners::ChartListener;
use super::super::role::ChartRole;
use super::super::texts::generated_text;
use super::super::values::{BitnamiValues, is_blank};
use super::builder::{ChartObjectBuilder, env_entry};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_knowledge::image::{Family, of_family};

const CLUSTER_ID_VARIABLE: &str = "KAFKA_KRAFT_CLUSTER_ID";

/// Returns the main container of the pods of `role`.
pub(super) fn kafka_container(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let values = builder.values;
    let container = [
        ("name", builder.literal("kafka")),
        ("image", builder.image()),
        ("command", command_override(values, role, "command")),
        ("args", command_override(values, role, "args")),
        ("env", env(builder, role)),
        ("envFrom", env_from(builder, role)),
        ("ports", ports(builder, role)),
        ("readinessProbe", readiness_probe(values, role)),
        ("livenessProbe", custom_probe(values, role, "customLivenessProbe")),
        ("startupProbe", custom_probe(values, role, "customStartupProbe")),
        ("resources.limits.memory", memory_limit(values, role)),
        ("volumeMounts", volume_mounts(builder, role)),
    ];
    map(builder.anchor, container)
}

/// Returns the user's `command` or `args`. They are only followed from chart version 24 on.
fn command_override(values: &BitnamiValues<'_>, role: ChartRole, key: &str) -> YamlValue {
    let words = values.written(&role.path(key));
    if !is_blank(words) && values.has_roles() { words.clone() } else { YamlValue::Missing }
}

/// Returns the container's `env`: the variables that the chart sets, followed by the user's `extraEnvVars`.
fn env(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let values = builder.values;
    let heap_options = values.non_empty(&role.path("heapOpts")).unwrap_or_else(|| values.text("heapOpts"));
    let mut variables = vec![env_entry("KAFKA_HEAP_OPTS", heap_options)];
    if values.has_kraft() {
        variables.push(cluster_id_variable(builder));
    }
    if ChartListener::read_all(values).iter().any(ChartListener::has_sasl) {
        add_credentials(builder, &mut variables);
    }
    if values.is_enabled("metrics.jmx.enabled") {
        let default_port = || values.generated("5555", "metrics.jmx.enabled");
        variables.push(env_entry(
            "JMX_PORT",
            values.non_empty("metrics.jmx.kafkaJmxPort").unwrap_or_else(default_port),
        ));
    }

    // For chart versions 22 and 23, the variables that stand for Kafka settings belong to the generated `server.properties`.
    let belongs_to_file = |entry: &YamlValue| {
        !values.has_roles()
            && of_family(Family::Bitnami).key_for_variable(entry.str("name"), VersionSet::all()).is_some()
    };
    variables.extend(
        builder.extra_items(role, "extraEnvVars").into_iter().filter(|entry| !belongs_to_file(entry)),
    );
    builder.list(variables)
}

/// Returns the variable with the cluster id, which comes from a Secret, comes from the values, or is random and thus a hole.
fn cluster_id_variable(builder: &ChartObjectBuilder<'_>) -> YamlValue {
    let values = builder.values;
    for (path, key_in_secret) in
        [("existingKraftSecret", "cluster-id"), ("kraft.existingClusterIdSecret", "kraft-cluster-id")]
    {
        let Some(secret) = values.non_empty(path) else { continue };
        let span = secret.span();
        let variable = [
            ("name", scalar(generated_text(CLUSTER_ID_VARIABLE, span))),
            ("valueFrom.secretKeyRef.key", scalar(generated_text(key_in_secret, span))),
            ("valueFrom.secretKeyRef.name", scalar(secret)),
        ];
        return map(span, variable);
    }

    let cluster_id = values.non_empty("clusterId").or_else(|| values.non_empty("kraft.clusterId"));
    env_entry(CLUSTER_ID_VARIABLE, cluster_id.unwrap_or_else(|| Text::hole(builder.anchor)))
}

/// Appends the variables with the SASL passwords, and with the client users if their passwords are known.
fn add_credentials(builder: &ChartObjectBuilder<'_>, variables: &mut Vec<YamlValue>) {
    let values = builder.values;
    for (name, path) in [
        ("KAFKA_CLIENT_PASSWORDS", "sasl.client.passwords"),
        ("KAFKA_CONTROLLER_PASSWORD", "sasl.controller.password"),
        ("KAFKA_INTER_BROKER_PASSWORD", "sasl.interbroker.password"),
    ] {
        variables.push(env_entry(name, values.passwords(path).unwrap_or_else(|| Text::hole(builder.anchor))));
    }
    if values.passwords("sasl.client.passwords").is_some()
        && let Some(users) = values.comma_separated("sasl.client.users")
    {
        variables.push(env_entry("KAFKA_CLIENT_USERS", users));
    }
}

/// Returns the references to the user's ConfigMaps and Secrets with variables, or a missing value if there are none.
fn env_from(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let mut sources = Vec::new();
    for (key, field) in [("extraEnvVarsCM", "configMapRef.name"), ("extraEnvVarsSecret", "secretRef.name")] {
        for name in builder.values.top_level_and_role(role, key).rev() {
            sources.push(map(builder.anchor, [(field, name.clone())]));
        }
    }
    if sources.is_empty() { YamlValue::Missing } else { builder.list(sources) }
}

/// Returns a container port for each listener that the pods of `role` open.
fn ports(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let listeners = ChartListener::read_all(builder.values);
    let opened = listeners.into_iter().filter(|listener| listener.is_opened_by(role, builder.values));
    builder.list(opened.map(|listener| {
        let name =
            listener.purpose.port_name().map_or_else(|| listener.name.as_str().to_lowercase(), str::to_owned);
        map(builder.anchor, [("name", builder.literal(name)), ("containerPort", scalar(listener.port))])
    }))
}

/// Returns the readiness probe.
///
/// The chart's default probe only matters before version 24, where a pod that waits for other pods has no DNS name until it is ready.
fn readiness_probe(values: &BitnamiValues<'_>, role: ChartRole) -> YamlValue {
    let has_default_probe = values.written("readinessProbe.enabled").as_str() != "false"
        && is_blank(values.written("customReadinessProbe"));
    if role == ChartRole::Combined && values.pod_count(role) > 1 && has_default_probe {
        let span = values.span("replicaCount");
        return map(span, [("tcpSocket.port", scalar(generated_text("client", span)))]);
    }
    custom_probe(values, role, "customReadinessProbe")
}

/// Returns the user's probe at `key` if it runs a command and has no template action for Helm to fill in.
fn custom_probe(values: &BitnamiValues<'_>, role: ChartRole, key: &str) -> YamlValue {
    let probe = values.written(&role.path(key));
    let has_literal_command = probe.has("exec.command") && probe.scalars_containing("{{").next().is_none();
    if has_literal_command { probe.clone() } else { YamlValue::Missing }
}

/// Returns the memory limit in `resources`, or that of `resourcesPreset` if `resources` is empty.
fn memory_limit(values: &BitnamiValues<'_>, role: ChartRole) -> YamlValue {
    let resources = values.written(&role.path("resources"));
    let preset = values.text(&role.path("resourcesPreset"));
    match bitnami_chart::memory_of_preset(preset.as_str()) {
        Some(limit) if resources.entries().is_empty() => scalar(generated_text(limit, preset.span())),
        _ => resources.lookup("limits.memory").clone(),
    }
}

/// Returns the mounts of the data volume and of `server.properties`, followed by the user's `extraVolumeMounts`.
fn volume_mounts(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let mount = |name: &str, path: YamlValue| {
        map(builder.anchor, [("name", builder.literal(name)), ("mountPath", path)])
    };
    let chart_mounts = [
        mount("data", builder.value(&role.path("persistence.mountPath"))),
        mount("kafka-config", builder.literal(CONFIG_FILE)),
    ];
    builder.list(chart_mounts.into_iter().chain(builder.extra_items(role, "extraVolumeMounts")))
}
