//! The listener settings that Strimzi generates for a node, including those for TLS and SASL.
//!
//! Source: `KafkaBrokerConfigurationBuilder.java` of strimzi-kafka-operator.

use super::pod_settings::{PodListenerLists, PodSettings, security_protocol};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::text::HOLE;

/// The listener that Strimzi reserves for connections to the controllers.
pub(super) const CONTROL_PLANE_LISTENER: &str = "CONTROLPLANE-9090";
pub(super) const CONTROL_PLANE_PORT: u16 = 9090;

/// The listener that Strimzi reserves for connections between brokers.
pub(super) const REPLICATION_LISTENER: &str = "REPLICATION-9091";
const REPLICATION_PORT: u16 = 9091;

/// The facts that decide the listeners of one node.
pub(super) struct StrimziNodeListeners<'n> {
    /// The host that the node advertises inside Kubernetes.
    pub(super) host: &'n str,
    pub(super) is_broker: bool,
    pub(super) is_controller: bool,
    /// The Kafka releases that the node may run.
    pub(super) versions: VersionSet,
    /// The entries of `spec.kafka.listeners`, or `None` if they are not all known.
    pub(super) user_listeners: Option<&'n [YamlValue]>,
}

impl StrimziNodeListeners<'_> {
    /// Adds all listener settings of the node to `settings`.
    pub(super) fn add_to(&self, settings: &mut PodSettings) {
        let mut lists = PodListenerLists::default();
        self.add_control_plane(&mut lists, settings);
        if self.is_broker {
            self.add_replication(&mut lists, settings);
            self.add_user_listeners(&mut lists, settings);
        }

        for (key, entries) in [
            ("listeners", lists.opened),
            ("advertised.listeners", lists.advertised),
            ("listener.security.protocol.map", lists.protocols),
        ] {
            if !entries.is_empty() {
                settings.set(key, entries.join(","));
            }
        }
    }

    /// Adds the control plane listener. Only controllers open it, but brokers need its protocol and certificates to connect.
    fn add_control_plane(&self, lists: &mut PodListenerLists, settings: &mut PodSettings) {
        lists.protocols.push(format!("{CONTROL_PLANE_LISTENER}:SSL"));
        add_keystore(CONTROL_PLANE_LISTENER, settings);
        require_client_certificate(CONTROL_PLANE_LISTENER, settings);
        if !self.is_controller {
            return;
        }

        lists.opened.push(format!("{CONTROL_PLANE_LISTENER}://0.0.0.0:{CONTROL_PLANE_PORT}"));
        // Kafka only allows a controller listener to be advertised from 3.9 on.
        if self.versions.is_subset_of(VersionSet::since((3, 9, 0))) {
            lists.advertised.push(format!("{CONTROL_PLANE_LISTENER}://{}:{CONTROL_PLANE_PORT}", self.host));
        }
    }

    /// Adds the replication listener with its certificates, and makes it the inter-broker listener.
    fn add_replication(&self, lists: &mut PodListenerLists, settings: &mut PodSettings) {
        lists.opened.push(format!("{REPLICATION_LISTENER}://0.0.0.0:{REPLICATION_PORT}"));
        lists.advertised.push(format!("{REPLICATION_LISTENER}://{}:{REPLICATION_PORT}", self.host));
        lists.protocols.push(format!("{REPLICATION_LISTENER}:SSL"));
        add_keystore(REPLICATION_LISTENER, settings);
        require_client_certificate(REPLICATION_LISTENER, settings);
        settings.set("inter.broker.listener.name", REPLICATION_LISTENER);
    }

    /// Adds the listeners in `spec.kafka.listeners`, or a hole to each list if they are unknown.
    fn add_user_listeners(&self, lists: &mut PodListenerLists, settings: &mut PodSettings) {
        let Some(listeners) = self.user_listeners else {
            for entries in [&mut lists.opened, &mut lists.advertised, &mut lists.protocols] {
                entries.push(HOLE.to_string());
            }
            return;
        };

        let mut used_ports = HashSet::from_iter([CONTROL_PLANE_PORT, REPLICATION_PORT]);
        for listener in listeners {
            let Some(port) = listener.port("port") else { continue };
            // Strimzi rejects a listener on a reserved or repeated port, which KL643 reports.
            if !used_ports.insert(port) {
                continue;
            }

            let name = format!("{}-{port}", listener.str("name").to_uppercase());
            // Keys such as `advertisedHost` and `advertisedPort` replace the pod's own address.
            let overrides_address =
                listener.lookup("configuration").walk().any(|(key, _)| key.starts_with("advertised"));
            lists.opened.push(format!("{name}://0.0.0.0:{port}"));
            lists.advertised.push(if listener.str("type") == "internal" && !overrides_address {
                format!("{name}://{}:{port}", self.host)
            } else {
                format!("{name}://{HOLE}:{HOLE}")
            });
            lists
                .protocols
                .push(format!("{name}:{}", security_protocol(listener.is_true("tls"), has_sasl(listener))));
            add_security_settings(&name, listener, settings);
        }
    }
}

/// Returns `true` if an entry of `spec.kafka.listeners` authenticates clients with SASL.
fn has_sasl(listener: &YamlValue) -> bool {
    match listener.str("authentication.type") {
        // These types do not imply SASL, but `custom` can enable it with `sasl: true`.
        "" | "tls" | "custom" => listener.is_true("authentication.sasl"),
        _ => true,
    }
}

/// Adds the TLS and authentication settings for an entry of `spec.kafka.listeners`, which Kafka knows as `name`.
fn add_security_settings(name: &str, listener: &YamlValue, settings: &mut PodSettings) {
    let authentication = listener.str("authentication.type");
    if listener.is_true("tls") {
        add_keystore(name, settings);
        if authentication == "tls" {
            require_client_certificate(name, settings);
        }
    }

    if authentication == "scram-sha-512" {
        settings.set(listener_key(name, "sasl.enabled.mechanisms"), "SCRAM-SHA-512");
        settings.set_unknown(listener_key(name, "scram-sha-512.sasl.jaas.config"));
    } else if has_sasl(listener) {
        settings.set_unknown(listener_key(name, "sasl.enabled.mechanisms"));
    } else if authentication == "custom" {
        // Custom authentication without SASL may ask for client certificates.
        settings.set_unknown(listener_key(name, "ssl.client.auth"));
    }
}

/// Adds the key store of a listener. Its values are unknown, because the certificates come from Secrets that Strimzi creates.
fn add_keystore(listener_name: &str, settings: &mut PodSettings) {
    settings.set_unknown(listener_key(listener_name, "ssl.keystore.location"));
    settings.set_unknown(listener_key(listener_name, "ssl.keystore.password"));
}

fn require_client_certificate(listener_name: &str, settings: &mut PodSettings) {
    settings.set_unknown(listener_key(listener_name, "ssl.truststore.location"));
    settings.set(listener_key(listener_name, "ssl.client.auth"), "required");
}

/// Returns the form of `key` that only applies to one listener, such as `listener.name.plain-9092.ssl.client.auth`.
fn listener_key(listener_name: &str, key: &str) -> String {
    format!("listener.name.{}.{key}", listener_name.to_lowercase())
}
