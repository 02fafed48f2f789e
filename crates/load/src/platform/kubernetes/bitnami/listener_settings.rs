//! The settings in which the chart tells Kafka about its listeners: their names, addresses and protocols.

use super::layered_properties::LayeredProperties;
use super::listener_security;
use super::listeners::{ADDRESS_PLACEHOLDER, ChartListener, ChartListenerPurpose};
use super::role::ChartRole;
use super::texts::{generated_text, join_list_items, join_with_commas};
use super::values::BitnamiValues;
use crate::shared::prelude::*;
use kraftlint_knowledge::bitnami_chart::ChartVersion;

/// The first chart version that leaves the brokers' internal listeners out of the settings of dedicated controllers.
const HIDES_BROKER_LISTENERS: ChartVersion = ChartVersion(32, 2, 7);

/// Adds all listener settings for the pods of `role`, including those for TLS and SASL.
pub(super) fn add_listener_settings(
    values: &BitnamiValues<'_>,
    role: ChartRole,
    properties: &mut LayeredProperties,
) {
    let listeners = ChartListener::read_all(values);
    if let Some(opened) = opened_listeners(values, role, &listeners) {
        properties.set("listeners", &opened);
    }

    let is_controller_only = values.is_controller_only(role);
    if !is_controller_only && let Some(advertised) = advertised_listeners(values, &listeners) {
        properties.set("advertised.listeners", &advertised);
    }

    let knows_broker_listeners = !is_controller_only || values.version < HIDES_BROKER_LISTENERS;
    let mapped =
        listeners.iter().filter(|listener| knows_broker_listeners || !is_internal_broker_listener(listener));
    if let Some(protocols) = protocol_map(values, mapped) {
        properties.set("listener.security.protocol.map", &protocols);
    }

    if knows_broker_listeners {
        let name = values.renamed_text("interBrokerListenerName", "listeners.interbroker.name");
        properties.set("inter.broker.listener.name", &name);
    }
    if values.has_kraft() {
        let names = values.renamed_text("kraft.controllerListenerNames", "listeners.controller.name");
        properties.set("controller.listener.names", &names);
    }

    listener_security::add_tls_settings(values, &listeners, properties);
    listener_security::add_sasl_settings(values, &listeners, properties);
}

/// Returns the value of `listeners`.
fn opened_listeners(
    values: &BitnamiValues<'_>,
    role: ChartRole,
    listeners: &[ChartListener],
) -> Option<Text> {
    user_override(values, "listeners", "listeners.overrideListeners").or_else(|| {
        let opened = listeners.iter().filter(|listener| listener.is_opened_by(role, values));
        join_with_commas(opened.map(|listener| listener.endpoint("")))
    })
}

/// Returns the value of `advertised.listeners`. The init container fills in the host, and appends the external listener.
fn advertised_listeners(values: &BitnamiValues<'_>, listeners: &[ChartListener]) -> Option<Text> {
    user_override(values, "advertisedListeners", "listeners.advertisedListeners").or_else(|| {
        let advertised = listeners.iter().filter(|listener| is_internal_broker_listener(listener));
        join_with_commas(advertised.map(|listener| listener.endpoint(ADDRESS_PLACEHOLDER)))
    })
}

/// Returns the value of `listener.security.protocol.map`.
fn protocol_map<'l>(
    values: &BitnamiValues<'_>,
    listeners: impl Iterator<Item = &'l ChartListener>,
) -> Option<Text> {
    user_override(values, "listenerSecurityProtocolMap", "listeners.securityProtocolMap").or_else(|| {
        join_with_commas(listeners.map(|ChartListener { name, protocol, .. }| {
            generated_text(&format!("{}:{protocol}", name.as_str().to_uppercase()), protocol.span())
        }))
    })
}

fn is_internal_broker_listener(listener: &ChartListener) -> bool {
    !matches!(listener.purpose, ChartListenerPurpose::Controller | ChartListenerPurpose::External)
}

/// Returns the value with which the user replaces a generated setting.
///
/// `old_path` is the key in chart versions 22 and 23, where the value may also be a list.
fn user_override(values: &BitnamiValues<'_>, old_path: &str, new_path: &str) -> Option<Text> {
    let scalar = values.non_empty(new_path).or_else(|| values.non_empty(old_path));
    if scalar.is_some() || values.has_roles() {
        return scalar;
    }
    join_list_items(values.written(old_path))
}
