//! The StatefulSet that the chart renders for a role, with its volumes and claims.

use super::super::super::installs::tree::{self, map, scalar};
use super::super::init::{CONFIG_MAP_VOLUME, SECRET_CONFIG_VOLUME};
use super::super::role::ChartRole;
use super::super::texts::generated_text;
use super::super::values::is_blank;
use super::builder::ChartObjectBuilder;
use super::container::kafka_container;
use super::init_container::init_container;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// How a pod gets the storage that a section such as `persistence` describes.
enum Storage {
    /// An entry of `volumeClaimTemplates`.
    ClaimTemplate(YamlValue),
    /// An entry of `volumes`: an `emptyDir` or an existing claim.
    Volume(YamlValue),
}

/// Returns the StatefulSet of `role`. With an autoscaler, its number of replicas is a hole.
pub(super) fn stateful_set(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let values = builder.values;
    let role_value = |key: &str| builder.value(&role.path(key));
    let name = values.stateful_set_name(role);

    let mut replicas = values.text(&role.path("replicaCount"));
    if values.is_enabled(&role.path("autoscaling.hpa.enabled")) {
        replicas = Text::hole(replicas.span());
    }

    let mut volumes =
        vec![config_map_volume(builder, role, &name), secret_config_volume(builder, role, &name)];
    let mut claim_templates = Vec::new();
    match storage(builder, role, "data", "persistence") {
        Storage::ClaimTemplate(template) => claim_templates.push(template),
        Storage::Volume(volume) => volumes.push(volume),
    }
    // The mount for log files is not modelled, so only its claim template is kept, as an immutable field of the StatefulSet.
    if let Storage::ClaimTemplate(template) = storage(builder, role, "logs", "logPersistence") {
        claim_templates.push(template);
    }
    volumes.extend(builder.extra_items(role, "extraVolumes"));

    let body = [
        ("spec.replicas", scalar(replicas)),
        ("spec.serviceName", builder.literal(format!("{name}-headless"))),
        ("spec.podManagementPolicy", role_value("podManagementPolicy")),
        ("spec.updateStrategy.type", role_value("updateStrategy.type")),
        ("spec.updateStrategy.rollingUpdate.partition", role_value("updateStrategy.rollingUpdate.partition")),
        ("spec.selector.matchLabels", builder.selector(Some(role))),
        ("spec.template.metadata.labels", pod_labels(builder, role)),
        ("spec.template.spec.hostNetwork", role_value("hostNetwork")),
        ("spec.template.spec.securityContext.fsGroup", builder.literal("1001")),
        ("spec.template.spec.initContainers", builder.list([init_container(builder, role)])),
        ("spec.template.spec.containers", builder.list([kafka_container(builder, role)])),
        ("spec.template.spec.volumes", builder.list(volumes)),
        ("spec.volumeClaimTemplates", builder.list(claim_templates)),
        ("spec.persistentVolumeClaimRetentionPolicy", claim_retention_policy(builder, role)),
    ];
    builder.object("StatefulSet", values.generated(&name, role.anchor_key()), map(builder.anchor, body))
}

/// Returns the selector's labels, overlaid with `commonLabels` and then with the role's `podLabels`.
fn pod_labels(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let mut labels = builder.selector(Some(role));
    for user_labels in
        [builder.values.written("commonLabels"), builder.values.written(&role.path("podLabels"))]
    {
        if !user_labels.entries().is_empty() {
            tree::merge(&mut labels, user_labels.clone());
        }
    }
    labels
}

/// Returns the volume with `server.properties`, from the user's ConfigMap or else from the chart's.
fn config_map_volume(builder: &ChartObjectBuilder<'_>, role: ChartRole, set_name: &str) -> YamlValue {
    let config_map = match builder.values.role_or_top_level(role, "existingConfigmap") {
        Some(existing) => existing.clone(),
        None => builder.literal(format!("{set_name}-configuration")),
    };
    map(builder.anchor, [("name", builder.literal(CONFIG_MAP_VOLUME)), ("configMap.name", config_map)])
}

/// Returns the volume with the secret settings, which names no Secret if there are no such settings.
fn secret_config_volume(builder: &ChartObjectBuilder<'_>, role: ChartRole, set_name: &str) -> YamlValue {
    let values = builder.values;
    let secret = if let Some(existing) = values.role_or_top_level(role, "existingSecretConfig") {
        existing.clone()
    } else if values.role_or_top_level(role, "secretConfig").is_some() {
        builder.literal(format!("{set_name}-secret-configuration"))
    } else {
        YamlValue::Missing
    };
    map(builder.anchor, [("name", builder.literal(SECRET_CONFIG_VOLUME)), ("secret.secretName", secret)])
}

/// Returns the storage called `volume_name`, as the role's `section` of the values describes it.
fn storage(builder: &ChartObjectBuilder<'_>, role: ChartRole, volume_name: &str, section: &str) -> Storage {
    let values = builder.values;
    let path = |key: &str| role.path(&format!("{section}.{key}"));
    let span = values.span(&path("enabled"));
    let name = scalar(generated_text(volume_name, span));

    if !values.is_enabled(&path("enabled")) {
        return Storage::Volume(map(span, [("name", name), ("emptyDir", YamlValue::Map(Vec::new(), span))]));
    }
    if let Some(claim) = values.non_empty(&path("existingClaim")) {
        return Storage::Volume(map(
            span,
            [("name", name), ("persistentVolumeClaim.claimName", scalar(claim))],
        ));
    }

    let class_paths = ["global.storageClass", &path("storageClass"), "global.defaultStorageClass"];
    let storage_class = class_paths.iter().find_map(|path| values.non_empty(path));
    let access_modes = match values.written(&path("accessModes")) {
        modes if is_blank(modes) => builder.list([builder.literal("ReadWriteOnce")]),
        modes => modes.clone(),
    };
    let template = [
        ("metadata.name", name),
        ("metadata.labels", values.written(&path("labels")).clone()),
        ("metadata.annotations", values.written(&path("annotations")).clone()),
        ("spec.accessModes", access_modes),
        ("spec.resources.requests.storage", builder.value(&path("size"))),
        ("spec.selector", values.written(&path("selector")).clone()),
        ("spec.storageClassName", storage_class.map_or(YamlValue::Missing, scalar)),
    ];
    Storage::ClaimTemplate(map(span, template))
}

/// Returns the role's `persistentVolumeClaimRetentionPolicy`, or a missing value unless it has `enabled: true`.
fn claim_retention_policy(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let policy = builder.values.written(&role.path("persistentVolumeClaimRetentionPolicy"));
    if policy.is_true("enabled") { policy.clone() } else { YamlValue::Missing }
}
