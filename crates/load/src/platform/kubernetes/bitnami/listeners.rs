//! The listeners that the chart's values describe, and the pods that open them.

use super::role::ChartRole;
use super::texts::{generated_text, uppercase};
use super::values::BitnamiValues;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::ChartVersion;

/// The host in `advertised.listeners` that the init container replaces with the address of its pod.
pub(super) const ADDRESS_PLACEHOLDER: &str = "advertised-address-placeholder";

/// The first chart version whose pods open the `listeners.extraListeners`.
const OPENS_EXTRA_LISTENERS: ChartVersion = ChartVersion(29, 3, 14);

/// What a listener is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChartListenerPurpose {
    Client,
    Interbroker,
    Controller,
    External,
    /// An entry of `listeners.extraListeners`.
    Extra,
}

impl ChartListenerPurpose {
    /// Returns the name of the container port. The port of an extra listener is named after the listener instead.
    pub(super) fn port_name(self) -> Option<&'static str> {
        match self {
            ChartListenerPurpose::Client => Some("client"),
            ChartListenerPurpose::Interbroker => Some("interbroker"),
            ChartListenerPurpose::Controller => Some("controller"),
            ChartListenerPurpose::External => Some("external"),
            ChartListenerPurpose::Extra => None,
        }
    }
}

/// Where the values describe one of the listeners that the chart defines itself.
struct BuiltInListener {
    purpose: ChartListenerPurpose,
    /// The key below `listeners`, from chart version 24 on.
    section: &'static str,
    /// The listener's fixed name before version 24.
    legacy_name: &'static str,
    legacy_port_path: &'static str,
    legacy_protocol_path: &'static str,
}

const CLIENT: BuiltInListener = BuiltInListener {
    purpose: ChartListenerPurpose::Client,
    section: "client",
    legacy_name: "CLIENT",
    legacy_port_path: "containerPorts.client",
    legacy_protocol_path: "auth.clientProtocol",
};

const INTERBROKER: BuiltInListener = BuiltInListener {
    purpose: ChartListenerPurpose::Interbroker,
    section: "interbroker",
    legacy_name: "INTERNAL",
    legacy_port_path: "containerPorts.internal",
    legacy_protocol_path: "auth.interBrokerProtocol",
};

const EXTERNAL: BuiltInListener = BuiltInListener {
    purpose: ChartListenerPurpose::External,
    section: "external",
    legacy_name: "EXTERNAL",
    legacy_port_path: "containerPorts.external",
    legacy_protocol_path: "auth.externalClientProtocol",
};

const CONTROLLER: BuiltInListener = BuiltInListener {
    purpose: ChartListenerPurpose::Controller,
    section: "controller",
    legacy_name: "CONTROLLER",
    legacy_port_path: "containerPorts.controller",
    legacy_protocol_path: "auth.controllerProtocol",
};

/// A listener of a release.
pub(super) struct ChartListener {
    pub(super) purpose: ChartListenerPurpose,
    pub(super) name: Text,
    pub(super) port: Text,
    /// The security protocol in upper case, such as `SASL_SSL`.
    pub(super) protocol: Text,
    /// The value of `sslClientAuth`.
    pub(super) client_auth: Option<Text>,
}

impl ChartListener {
    /// Returns the listeners of the release, whichever pods open them.
    pub(super) fn read_all(values: &BitnamiValues<'_>) -> Vec<ChartListener> {
        let mut listeners =
            vec![Self::read_built_in(values, &CLIENT), Self::read_built_in(values, &INTERBROKER)];
        if values.is_enabled("externalAccess.enabled") {
            listeners.push(Self::read_built_in(values, &EXTERNAL));
        }
        if values.has_kraft() {
            listeners.push(Self::read_built_in(values, &CONTROLLER));
        }
        listeners
            .extend(values.written("listeners.extraListeners").list().iter().filter_map(Self::read_extra));
        listeners
    }

    fn read_built_in(values: &BitnamiValues<'_>, built_in: &BuiltInListener) -> ChartListener {
        if !values.has_roles() {
            return ChartListener {
                purpose: built_in.purpose,
                name: values.generated(built_in.legacy_name, built_in.legacy_port_path),
                port: values.text(built_in.legacy_port_path),
                protocol: legacy_protocol(values, built_in.legacy_protocol_path),
                client_auth: None,
            };
        }

        let path = |key: &str| format!("listeners.{}.{key}", built_in.section);
        ChartListener {
            purpose: built_in.purpose,
            name: values.text(&path("name")),
            port: values.text(&path("containerPort")),
            protocol: uppercase(&values.text(&path("protocol"))),
            client_auth: values.non_empty(&path("sslClientAuth")),
        }
    }

    /// Reads an entry of `listeners.extraListeners`. Returns `None` if it lacks a required field.
    fn read_extra(entry: &YamlValue) -> Option<ChartListener> {
        Some(ChartListener {
            purpose: ChartListenerPurpose::Extra,
            name: entry.text("name")?,
            port: entry.text("containerPort")?,
            protocol: uppercase(&entry.text("protocol")?),
            client_auth: entry.text("sslClientAuth"),
        })
    }

    /// Returns `true` if the pods of `role` open this listener.
    pub(super) fn is_opened_by(&self, role: ChartRole, values: &BitnamiValues<'_>) -> bool {
        match self.purpose {
            ChartListenerPurpose::Controller => role != ChartRole::Broker,
            ChartListenerPurpose::Extra if values.version < OPENS_EXTRA_LISTENERS => false,
            // Before version 32, even dedicated controllers open the extra listeners.
            ChartListenerPurpose::Extra if !values.has_kafka_4() => true,
            _ => !values.is_controller_only(role),
        }
    }

    /// Returns `NAME://host:port`, an entry for `listeners` or `advertised.listeners`.
    pub(super) fn endpoint(&self, host: &str) -> Text {
        let name = self.name.as_str().to_uppercase();
        let mut endpoint = generated_text(&format!("{name}://{host}:"), self.name.span());
        endpoint.push(self.port.slice());
        endpoint
    }

    pub(super) fn has_tls(&self) -> bool {
        self.protocol.as_str().contains("SSL")
    }

    pub(super) fn has_sasl(&self) -> bool {
        self.protocol.as_str().contains("SASL")
    }
}

/// Returns Kafka's name for a protocol of chart versions 22 and 23, such as `SASL_SSL` for `sasl_tls`.
///
/// If the key at `path` is empty, the protocol for clients applies.
fn legacy_protocol(values: &BitnamiValues<'_>, path: &str) -> Text {
    let written = values.non_empty(path).unwrap_or_else(|| values.text("auth.clientProtocol"));
    let protocol = match written.as_str() {
        "plaintext" => "PLAINTEXT",
        "tls" | "mtls" => "SSL",
        "sasl" => "SASL_PLAINTEXT",
        "sasl_tls" => "SASL_SSL",
        _ => return Text::hole(written.span()),
    };
    generated_text(protocol, written.span())
}
