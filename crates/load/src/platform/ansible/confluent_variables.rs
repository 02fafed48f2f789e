//! Collects the variables that cp-ansible reads for a node, and the files that they name, so that a plan can compare them.
//!
//! Source: the roles `variables`, `common`, `ssl`, `kerberos`, `kafka_broker` and `kafka_controller` of cp-ansible 8.3.

use std::collections::BTreeSet;

use super::marks::{DeliveryBuilder, scalars_with_paths};
use super::run::{PlaybookRun, TaskContext};
use super::variables::VariableLayer;
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::jinja::{JinjaScope as _, JinjaValue};

/// The first words in the names of cp-ansible's variables. Words that only control the run, such as `deployment`, are left out.
const FIRST_WORDS: &[&str] = &[
    "add",
    "amazon",
    "archive",
    "audit",
    "auth",
    "base",
    "bcfks",
    "binary",
    "ca",
    "ccloud",
    "certificate",
    "certs",
    "cluster",
    "common",
    "config",
    "confluent",
    "copy",
    "create",
    "custom",
    "debian",
    "default",
    "delete",
    "enable",
    "erp",
    "external",
    "fips",
    "hostname",
    "idp",
    "impersonation",
    "install",
    "installation",
    "internal",
    "jmxexporter",
    "jolokia",
    "kafka",
    "kerberos",
    "keystore",
    "kraft",
    "ldap",
    "logredactor",
    "mds",
    "metadata",
    "monitoring",
    "oauth",
    "open",
    "password",
    "plain",
    "principal",
    "proxy",
    "public",
    "rbac",
    "redhat",
    "regenerate",
    "repository",
    "sasl",
    "secrets",
    "self",
    "ssl",
    "sso",
    "systemd",
    "telemetry",
    "token",
    "ubuntu",
    "unified",
    "user",
    "usm",
    "whitelist",
];

/// The prefixes of the variables that belong to a single component.
const COMPONENT_PREFIXES: [&str; 6] =
    ["control_center", "kafka_broker", "kafka_connect", "kafka_controller", "kafka_rest", "schema_registry"];

/// The prefixes of the variables that belong to one component, but also determine how a node connects to that component.
const CONNECTION_PREFIXES: [&str; 10] = [
    "control_center_next_gen_dependency_prometheus",
    "kafka_broker_schema_validation",
    "kafka_controller_listeners",
    "kafka_controller_ssl",
    "schema_registry_auth",
    "schema_registry_ldap",
    "schema_registry_listener_port",
    "schema_registry_oauth",
    "schema_registry_ssl",
    "schema_registry_url",
];

/// A variable whose name contains one of these only controls how the playbook runs, and does not change a node.
const RUN_CONTROL_INFIXES: [&str; 4] =
    ["_deployment_strategy", "_health_check", "_pause_rolling", "_skip_restarts"];

/// A role of cp-ansible that sets up a Kafka node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConfluentRole {
    Controller,
    Broker,
}

impl ConfluentRole {
    /// Returns the value of `process.roles` for this role.
    pub(super) fn name(self) -> &'static str {
        match self {
            ConfluentRole::Controller => "controller",
            ConfluentRole::Broker => "broker",
        }
    }

    /// Returns the name of the role's inventory group, which is also the prefix of its variables.
    pub(super) const fn group(self) -> &'static str {
        match self {
            ConfluentRole::Controller => "kafka_controller",
            ConfluentRole::Broker => "kafka_broker",
        }
    }
}

/// Returns the values, files and digests of the variables that cp-ansible reads for the node with `role` on `host`.
pub(super) fn delivered_items(
    run: &PlaybookRun<'_, '_, '_>,
    host: usize,
    context: &TaskContext,
    role: ConfluentRole,
) -> Vec<DeliveredItem> {
    let mut builder = DeliveryBuilder::new(run, host, context);
    let mut items = Vec::new();

    for name in variables_for_node(run, host, role) {
        let written = run.visible_variables(host, context).variable(None, name);
        if let JinjaValue::Unknown = written {
            builder.mark_value(
                name,
                &JinjaValue::list(run.visible_variables(host, context).possible_values(name)),
            );
        } else {
            builder.mark_holes_in_value(&written);
        }
        builder.finish_item(InputSubject::ValueIn(Box::new(InputSubject::field(name))));
        if is_compared_as_settings(name, role) {
            continue;
        }

        let value = run.evaluate(host, context, |evaluator| evaluator.render_value(&written));
        for (name, scalar) in scalars_with_paths(name, &value) {
            items.extend(copied_files(run, context, &name, scalar));
            if let Some(place) = scalar.place() {
                items.push(DeliveredItem::Value { name, value: scalar.to_traced_text(place).to_text() });
            }
        }
    }

    // A vault may set any other variable of cp-ansible.
    builder.include_vaults();
    items.extend(builder.finish());
    items
}

/// Returns the names of the variables of `host` that affect its node with `role`.
fn variables_for_node<'r>(
    run: &'r PlaybookRun<'_, '_, '_>,
    host: usize,
    role: ConfluentRole,
) -> BTreeSet<&'r str> {
    let mut names = BTreeSet::new();
    for layer in run.state.hosts.get(host).into_iter().flat_map(|host| &host.inventory_vars) {
        if let VariableLayer::Known(variables) | VariableLayer::Uncertain(variables) = layer
            && run.spend(variables.size())
        {
            names.extend(
                variables.entries().map(|(name, _)| name.raw_text()).filter(|name| affects_node(name, role)),
            );
        }
    }
    names
}

/// Returns `true` if cp-ansible may use `variable` to configure a node with `role`.
fn affects_node(variable: &str, role: ConfluentRole) -> bool {
    if contains_any(variable, &RUN_CONTROL_INFIXES) {
        return false;
    }
    if starts_with_any(variable, &COMPONENT_PREFIXES) {
        return variable.starts_with(role.group()) || starts_with_any(variable, &CONNECTION_PREFIXES);
    }
    variable.split('_').next().is_some_and(|first_word| FIRST_WORDS.contains(&first_word))
}

/// Returns `true` if the value of `variable` ends up in the node's Kafka settings, where a plan compares it anyway.
fn is_compared_as_settings(variable: &str, role: ConfluentRole) -> bool {
    variable.strip_prefix(role.group()) == Some("_custom_properties")
        || variable == "kafka_controller_quorum_voters"
}

/// Returns an item for each file in the repository that `value` names, such as `certs/ca.pem`.
fn copied_files(
    run: &PlaybookRun<'_, '_, '_>,
    context: &TaskContext,
    variable: &str,
    value: &JinjaValue,
) -> Vec<DeliveredItem> {
    // A name such as `ssl_key_filepath` looks like that of a secret, so its value was hidden and must be read from the file.
    let sources = &run.repository.reader.sources;
    let hidden_place =
        value.place().filter(|place| sources.file(place.file).hidden().contains(&place.range()));
    let written = hidden_place.map_or(value.raw_text().into(), |place| sources.text(place));
    let looks_like_path = path::file_name(&written).contains('.') && !written.contains(' ');
    if !looks_like_path {
        return Vec::new();
    }

    let to_item = |source: String| DeliveredItem::Copied {
        path: path::file_name(&source).to_owned(),
        source,
        variable: Some(variable.to_owned()),
    };
    find_by_suffix(run, context, &written).into_iter().map(to_item).collect()
}

/// Returns the files that match the longest suffix of `written_path`, since it is unknown where the repository is checked out.
///
/// For `/home/ci/certs/ca.pem`, this tries `home/ci/certs/ca.pem`, then `ci/certs/ca.pem`, and so on.
fn find_by_suffix(run: &PlaybookRun<'_, '_, '_>, context: &TaskContext, written_path: &str) -> Vec<String> {
    let folders = Vec::from_iter(path::upwards(&run.playbook_folder).map(str::to_owned));
    let suffixes = std::iter::successors(Some(written_path.trim_start_matches('/')), |rest| {
        Some(rest.split_once('/')?.1)
    });
    for suffix in suffixes {
        let matches = [run.find_files(context, "files", suffix), run.repository.find_files(&folders, suffix)];
        if let Some(files) = matches.into_iter().find(|files| !files.is_empty()) {
            return files;
        }
    }
    Vec::new()
}
