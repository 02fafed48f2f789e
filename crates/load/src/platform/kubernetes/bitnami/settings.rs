//! The `server.properties` that the chart makes for the pods of a role, before its init container has filled it in.

use super::super::substitution;
use super::layered_properties::LayeredProperties;
use super::listeners;
use super::values::{BitnamiValues, ChartRole, joined, made, printed};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::{ChartVersion, SETTINGS_OF_22};
use kraftlint_knowledge::image::{Family, of_family};

pub(super) fn file(values: &BitnamiValues<'_>, role: ChartRole) -> Text {
    let mut lines = LayeredProperties::default();
    let whole = values.either(role, "config");
    match whole {
        Some(config) => add(values, config, &mut lines),
        None => write(values, role, &mut lines),
    }
    let added: &[&str] = match whole {
        Some(_) => &["overrideConfiguration"],
        None => &["extraConfig", "extraConfigYaml", "overrideConfiguration"],
    };
    added
        .iter()
        .flat_map(|key| values.both(role, key))
        .for_each(|settings| add(values, settings, &mut lines));
    if !values.has_roles() && whole.is_none() {
        write_variables(values, &mut lines);
    }
    lines.text()
}

/// Adds the settings of a text or a mapping.
fn add(values: &BitnamiValues<'_>, settings: &YamlValue, lines: &mut LayeredProperties) {
    let pair = |(key, value): &(Text, YamlValue)| {
        (
            key.clone(),
            value
                .parsed()
                .map(|text| substitution::with_holes(&text))
                .unwrap_or_else(|| Text::hole(value.place().unwrap_or(key.span()))),
        )
    };
    match settings {
        // Version 32 reads a text as YAML.
        YamlValue::Scalar(text, _) if values.has_kafka_4() => lines.add_unknown(text.span()),
        YamlValue::Scalar(text, _) => lines.add(&substitution::with_holes(text)),
        _ => lines.add_pairs(&Vec::from_iter(settings.entries().iter().map(pair))),
    }
}

fn write(values: &BitnamiValues<'_>, role: ChartRole, lines: &mut LayeredProperties) {
    listeners::write(values, role, lines);
    let is_migrating =
        ["controller", "broker"].iter().any(|role| values.is_on(&format!("{role}.zookeeperMigrationMode")));
    if values.has_kraft() {
        let roles = match role {
            ChartRole::Any => values.text("kraft.processRoles"),
            ChartRole::Broker => values.made("broker", "broker"),
            _ if values.is_controller_only(role) => values.made("controller", "controller.controllerOnly"),
            _ => values.made("controller,broker", "controller.controllerOnly"),
        };
        if role != ChartRole::Broker || !values.is_on("broker.zookeeperMigrationMode") {
            lines.set("process.roles", &roles);
        }
        write_quorum(values, lines);
    }

    // Beside KRaft, the chart only accepts ZooKeeper for a migration.
    if let Some(servers) = zookeeper(values)
        && (!values.has_kraft() || is_migrating)
    {
        lines.set("zookeeper.connect", &servers);
        if role == ChartRole::Controller || values.is_on("broker.zookeeperMigrationMode") {
            lines.set("zookeeper.metadata.migration.enable", &made("true", servers.span()));
            lines.set("inter.broker.protocol.version", &Text::hole(servers.span()));
        }
    }

    if !values.has_roles() {
        for (key, setting, _) in SETTINGS_OF_22 {
            // An underscore keeps Helm from reading a large number as a float.
            let value = values.filled(key).map(|value| match value.as_str().strip_prefix('_') {
                Some(number) => made(number, value.span()),
                None => printed(values.written(key)).unwrap_or(value),
            });
            value.iter().for_each(|value| lines.set(setting, value));
        }
    } else if values.version >= ChartVersion(26, 6, 1) {
        let folder = values.text(&role.key("persistence.mountPath"));
        lines.set("log.dir", &made(&format!("{folder}/data"), folder.span()));
    } else {
        // The image adds it when it starts.
        lines.set("log.dir", &values.made("/bitnami/kafka/data", &role.key("persistence")));
    }
}

fn write_quorum(values: &BitnamiValues<'_>, lines: &mut LayeredProperties) {
    let is_static = !values.has_kafka_4() || values.text("kraftVersion").as_str() == "0";
    let (role, port) = match values.has_roles() {
        true => (ChartRole::Controller, "listeners.controller.containerPort"),
        false if values.version < ChartVersion(22, 1, 2) => (ChartRole::Any, "containerPorts.controller"),
        false => (ChartRole::Any, "service.ports.controller"),
    };
    let (name, domain, port) = (values.set_name(role), values.domain(role), values.text(port));
    let first = values.text(&role.key("minId"));
    let voter = |number: usize| {
        let id = match first.number::<usize>() {
            _ if !is_static => String::new(),
            Some(first) => format!("{}@", first.saturating_add(number)),
            None => format!("{}@", kraftlint_reading::text::HOLE),
        };
        values.made(format!("{id}{name}-{number}.{domain}:{port}"), &role.key("replicaCount"))
    };
    let key = if is_static { "controller.quorum.voters" } else { "controller.quorum.bootstrap.servers" };
    let list = values.voters().or_else(|| joined((0..values.pods(role)).map(voter)));
    list.iter().for_each(|list| lines.set(key, list));
}

fn zookeeper(values: &BitnamiValues<'_>) -> Option<Text> {
    let root = values.text("zookeeperChrootPath");
    let external = values.written("externalZookeeper.servers");
    let mut servers = match values.is_on("zookeeper.enabled") {
        true => {
            let name = values
                .filled("zookeeper.fullnameOverride")
                .map_or_else(|| values.name_for("zookeeper"), |name| name.to_string());
            values.made(format!("{name}:2181"), "zookeeper.enabled")
        }
        false => joined(
            external
                .walk()
                .filter_map(|(_, server)| server.scalar().cloned())
                .filter(|server| !server.as_str().is_empty()),
        )?,
    };
    servers.push(root.slice());
    Some(servers)
}

/// Versions 22 and 23 leave the file to the image, which also writes the user's own variables into it.
fn write_variables(values: &BitnamiValues<'_>, lines: &mut LayeredProperties) {
    for entry in values.written("extraEnvVars").list() {
        let Some(name) = entry.text("name") else { continue };
        if let Some(key) = of_family(Family::Bitnami).property(name.as_str(), VersionSet::all()) {
            lines.set(&key, &entry.text("value").unwrap_or_else(|| Text::hole(name.span())));
        }
    }
    for source in ["extraEnvVarsCM", "extraEnvVarsSecret"].iter().filter_map(|key| values.filled(key)) {
        lines.add_unknown(source.span());
    }
}
