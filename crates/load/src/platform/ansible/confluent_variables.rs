//! The variables that cp-ansible reads for a node, and the files that they name.
//!
//! Source: the roles `variables`, `common`, `ssl`, `kerberos`, `kafka_broker` and `kafka_controller` of 8.3.

use std::collections::BTreeSet;

use super::marks::{DeliveryBuilder, leaves};
use super::run::{PlaybookRun, TaskContext};
use super::variables::VariableLayer;
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::jinja::{JinjaScope as _, JinjaValue};

/// The first words of the names of its variables, without those that only steer a run, such as `deployment`.
const FIRST_WORDS: &str = "\
    add amazon archive audit auth base bcfks binary ca ccloud certificate certs cluster common config \
    confluent copy create custom debian default delete enable erp external fips hostname idp \
    impersonation install installation internal jmxexporter jolokia kafka kerberos keystore kraft ldap \
    logredactor mds metadata monitoring oauth open password plain principal proxy public rbac redhat \
    regenerate repository sasl secrets self ssl sso systemd telemetry token ubuntu unified user usm \
    whitelist";

/// Those of other components, unless they say how a node reaches these.
const OF_OTHERS: [&str; 6] =
    ["control_center", "kafka_broker", "kafka_connect", "kafka_controller", "kafka_rest", "schema_registry"];
const FOR_CONNECTIONS: [&str; 10] = [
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

/// A variable with one of these in its name only steers a run.
const FOR_RUNS: [&str; 4] = ["_deployment_strategy", "_health_check", "_pause_rolling", "_skip_restarts"];

/// `kind` is `broker` or `controller`.
pub(super) fn items(
    run: &PlaybookRun<'_, '_, '_>,
    host: usize,
    context: &TaskContext,
    kind: &str,
) -> Vec<DeliveredItem> {
    let mut names = BTreeSet::new();
    for layer in run.world.hosts.get(host).into_iter().flat_map(|host| &host.written) {
        if let VariableLayer::Known(all) | VariableLayer::Doubted(all) = layer
            && run.spend(all.size())
        {
            names.extend(all.entries().map(|(name, _)| name.source()).filter(|name| concerns(name, kind)));
        }
    }

    let (mut marker, mut items) = (DeliveryBuilder::new(run, host, context), Vec::new());
    for name in names {
        let written = run.variables(host, context).variable(None, name);
        match written {
            JinjaValue::Unknown => {
                marker.value(name, &JinjaValue::list(run.variables(host, context).candidates(name)))
            }
            _ => marker.holes_of_value(&written),
        }
        marker.name(InputSubject::ValueIn(Box::new(InputSubject::field(name))));
        // These are compared as settings.
        if name == format!("kafka_{kind}_custom_properties") || name == "kafka_controller_quorum_voters" {
            continue;
        }

        let value = run.evaluate(host, context, |evaluator| evaluator.value(&written));
        for (name, leaf) in leaves(name, &value) {
            items.extend(files(run, context, &name, leaf));
            items.extend(
                leaf.place().map(|place| DeliveredItem::Value { name, value: leaf.text(place).to_text() }),
            );
        }
    }
    marker.use_vaults();
    items.extend(marker.finish());
    items
}

fn concerns(name: &str, kind: &str) -> bool {
    let starts = |starts: &[&str]| starts.iter().any(|start| name.starts_with(start));
    if contains_any(name, &FOR_RUNS) {
        return false;
    }
    if starts(&OF_OTHERS) {
        return name.starts_with(&format!("kafka_{kind}")) || starts(&FOR_CONNECTIONS);
    }
    FIRST_WORDS.split(' ').any(|word| name.split('_').next() == Some(word))
}

/// The files that a value names. The playbook may run anywhere, so the longest end of the path counts.
fn files(
    run: &PlaybookRun<'_, '_, '_>,
    context: &TaskContext,
    variable: &str,
    value: &JinjaValue,
) -> Vec<DeliveredItem> {
    // A name such as `ssl_key_filepath` looks like that of a secret.
    let sources = &run.repository.reader.sources;
    let hidden = value.place().filter(|place| sources.file(place.file).hidden().contains(&place.range()));
    let written = hidden.map_or(value.source().into(), |place| sources.text(place));
    if !path::file_name(&written).contains('.') || written.contains(' ') {
        return Vec::new();
    }

    let folders = Vec::from_iter(path::upwards(&run.home).map(str::to_owned));
    let ends =
        std::iter::successors(Some(written.trim_start_matches('/')), |rest| Some(rest.split_once('/')?.1));
    let mut each = ends.flat_map(|end| [run.find(context, "files", end), run.repository.find(&folders, end)]);
    let found = each.find(|found| !found.is_empty()).unwrap_or_default();
    found
        .into_iter()
        .map(|source| DeliveredItem::Copied {
            path: path::file_name(&source).to_owned(),
            source,
            variable: Some(variable.to_owned()),
        })
        .collect()
}
