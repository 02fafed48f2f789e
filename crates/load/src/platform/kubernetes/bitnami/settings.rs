//! The `server.properties` that the chart generates for the pods of a role, before the init container completes it.

use super::super::substitution;
use super::layered_properties::LayeredProperties;
use super::listener_settings::add_listener_settings;
use super::role::ChartRole;
use super::texts::{as_helm_prints, generated_text, join_with_commas};
use super::values::BitnamiValues;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::{ChartVersion, SETTINGS_OF_22};
use kraftlint_knowledge::image::{Family, of_family};
use kraftlint_reading::text::HOLE;

/// The first chart version whose voters have the port `service.ports.controller` instead of the container's port.
const VOTERS_USE_SERVICE_PORT: ChartVersion = ChartVersion(22, 1, 2);

/// The first chart version that derives `log.dir` from `persistence.mountPath`.
const LOG_DIR_FOLLOWS_MOUNT: ChartVersion = ChartVersion(26, 6, 1);

/// Returns the content of `server.properties` for the pods of `role`.
pub(super) fn server_properties(values: &BitnamiValues<'_>, role: ChartRole) -> Text {
    let mut properties = LayeredProperties::default();

    // `config` replaces the generated settings, and also disables `extraConfig`.
    let user_config = values.role_or_top_level(role, "config");
    let override_keys: &[&str] = if let Some(config) = user_config {
        add_user_settings(values, config, &mut properties);
        &["overrideConfiguration"]
    } else {
        add_generated_settings(values, role, &mut properties);
        &["extraConfig", "extraConfigYaml", "overrideConfiguration"]
    };
    for settings in override_keys.iter().flat_map(|key| values.top_level_and_role(role, key)) {
        add_user_settings(values, settings, &mut properties);
    }

    // In chart versions 22 and 23, variables are only applied to a file that the user has not replaced.
    if !values.has_roles() && user_config.is_none() {
        add_settings_from_variables(values, &mut properties);
    }
    properties.to_text()
}

/// Adds settings that the user has written, either as the text of a property file or as a mapping.
fn add_user_settings(values: &BitnamiValues<'_>, settings: &YamlValue, properties: &mut LayeredProperties) {
    match settings {
        // Chart version 32 parses a text as YAML, which is not simulated.
        YamlValue::Scalar(text, _) if values.has_kafka_4() => properties.add_unknown(text.span()),
        YamlValue::Scalar(text, _) => properties.add_file(&substitution::with_holes(text)),
        _ => {
            let pairs: Vec<_> = settings
                .entries()
                .iter()
                .map(|(key, value)| (key.clone(), setting_value(key, value)))
                .collect();
            properties.add_pairs(&pairs);
        }
    }
}

/// Returns the value of an entry in a mapping of settings, or a hole if it is not a scalar.
fn setting_value(key: &Text, value: &YamlValue) -> Text {
    match value.canonical_scalar() {
        Some(text) => substitution::with_holes(&text),
        None => Text::hole(value.place().unwrap_or(key.span())),
    }
}

/// Adds the settings that the chart derives from its own keys.
fn add_generated_settings(values: &BitnamiValues<'_>, role: ChartRole, properties: &mut LayeredProperties) {
    add_listener_settings(values, role, properties);

    let is_migrating = values.is_enabled("controller.zookeeperMigrationMode")
        || values.is_enabled("broker.zookeeperMigrationMode");
    if values.has_kraft() {
        // A broker that is still migrating from ZooKeeper has no roles.
        let is_migrating_broker =
            role == ChartRole::Broker && values.is_enabled("broker.zookeeperMigrationMode");
        if !is_migrating_broker {
            properties.set("process.roles", &process_roles(values, role));
        }
        add_quorum(values, properties);
    }

    // Together with KRaft, the chart only accepts ZooKeeper for a migration.
    if let Some(servers) = zookeeper_connect(values)
        && (!values.has_kraft() || is_migrating)
    {
        properties.set("zookeeper.connect", &servers);
        if role == ChartRole::Controller || values.is_enabled("broker.zookeeperMigrationMode") {
            properties.set("zookeeper.metadata.migration.enable", &generated_text("true", servers.span()));
            properties.set("inter.broker.protocol.version", &Text::hole(servers.span()));
        }
    }

    if values.has_roles() {
        properties.set("log.dir", &log_dir(values, role));
    } else {
        add_legacy_settings(values, properties);
    }
}

/// Returns the value of `process.roles`. Controllers are also brokers, unless `controller.controllerOnly` is set.
fn process_roles(values: &BitnamiValues<'_>, role: ChartRole) -> Text {
    match role {
        ChartRole::Combined => values.text("kraft.processRoles"),
        ChartRole::Broker => values.generated("broker", "broker"),
        ChartRole::Controller => {
            let roles = if values.is_controller_only(role) { "controller" } else { "controller,broker" };
            values.generated(roles, "controller.controllerOnly")
        }
    }
}

/// Adds the voters of a static quorum, or the bootstrap servers of a dynamic one.
///
/// The quorum is dynamic from chart version 32 on, unless `kraftVersion` is 0.
fn add_quorum(values: &BitnamiValues<'_>, properties: &mut LayeredProperties) {
    let is_static = !values.has_kafka_4() || values.text("kraftVersion").as_str() == "0";
    let (role, port_path) = if values.has_roles() {
        (ChartRole::Controller, "listeners.controller.containerPort")
    } else if values.version < VOTERS_USE_SERVICE_PORT {
        (ChartRole::Combined, "containerPorts.controller")
    } else {
        (ChartRole::Combined, "service.ports.controller")
    };

    let (stateful_set, domain) = (values.stateful_set_name(role), values.pod_domain(role));
    let port = values.text(port_path);
    let min_id = values.text(&role.path("minId")).number::<usize>();
    let voter = |ordinal: usize| {
        let id_prefix = match min_id {
            _ if !is_static => String::new(),
            Some(min_id) => format!("{}@", min_id.saturating_add(ordinal)),
            None => format!("{HOLE}@"),
        };
        values.generated(
            format!("{id_prefix}{stateful_set}-{ordinal}.{domain}:{port}"),
            &role.path("replicaCount"),
        )
    };

    let key = if is_static { "controller.quorum.voters" } else { "controller.quorum.bootstrap.servers" };
    let voters =
        values.explicit_voters().or_else(|| join_with_commas((0..values.pod_count(role)).map(voter)));
    if let Some(voters) = voters {
        properties.set(key, &voters);
    }
}

/// Returns the value of `zookeeper.connect`, if the release has its own ZooKeeper or names an external one.
fn zookeeper_connect(values: &BitnamiValues<'_>) -> Option<Text> {
    let mut servers = if values.is_enabled("zookeeper.enabled") {
        let host = values
            .non_empty("zookeeper.fullnameOverride")
            .map_or_else(|| values.default_full_name("zookeeper"), |name| name.to_string());
        values.generated(format!("{host}:2181"), "zookeeper.enabled")
    } else {
        let external =
            values.written("externalZookeeper.servers").walk().filter_map(|(_, server)| server.scalar());
        join_with_commas(external.filter(|server| !server.as_str().is_empty()).cloned())?
    };
    servers.push(values.text("zookeeperChrootPath").slice());
    Some(servers)
}

/// Returns the value of `log.dir`: the folder `data` in the mount of the role's volume, or a fixed path in older chart versions.
fn log_dir(values: &BitnamiValues<'_>, role: ChartRole) -> Text {
    if values.version < LOG_DIR_FOLLOWS_MOUNT {
        // The image adds this default when it starts.
        return values.generated("/bitnami/kafka/data", &role.path("persistence"));
    }
    let mount_path = values.text(&role.path("persistence.mountPath"));
    generated_text(&format!("{mount_path}/data"), mount_path.span())
}

/// Adds the settings for which chart versions 22 and 23 have keys of their own, such as `logRetentionBytes`.
fn add_legacy_settings(values: &BitnamiValues<'_>, properties: &mut LayeredProperties) {
    for (path, setting, _) in SETTINGS_OF_22 {
        let Some(value) = values.non_empty(path) else { continue };
        // The underscore in `_1073741824` keeps Helm from reading a large number as a float.
        let value = match value.as_str().strip_prefix('_') {
            Some(number) => generated_text(number, value.span()),
            None => as_helm_prints(values.written(path)).unwrap_or(value),
        };
        properties.set(setting, &value);
    }
}

/// Adds the settings from the user's environment variables. In chart versions 22 and 23, the image writes them into the file.
fn add_settings_from_variables(values: &BitnamiValues<'_>, properties: &mut LayeredProperties) {
    for entry in values.written("extraEnvVars").list() {
        let Some(name) = entry.text("name") else { continue };
        if let Some(key) = of_family(Family::Bitnami).key_for_variable(name.as_str(), VersionSet::all()) {
            properties.set(&key, &entry.text("value").unwrap_or_else(|| Text::hole(name.span())));
        }
    }
    for source in ["extraEnvVarsCM", "extraEnvVarsSecret"].iter().filter_map(|key| values.non_empty(key)) {
        properties.add_unknown(source.span());
    }
}
