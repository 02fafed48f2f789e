//! The TLS and SASL properties that Bitnami's scripts generate.
//!
//! From `libkafka.sh` and `kafka-env.sh` of bitnami/containers, `bitnami/kafka` (3.6 to 4.0).

use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

/// The SASL mechanisms that `kafka-env.sh` enables.
pub(super) const DEFAULT_MECHANISMS: &str = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";

/// Returns the properties that the scripts add for TLS and SASL listeners. `get` looks up a variable by its name without `KAFKA_`.
pub(super) fn security_properties<'t>(
    anchor: Span,
    get: impl Fn(&str) -> Option<&'t Text>,
) -> Vec<(String, Text)> {
    let mut builder = SecurityBuilder { get, anchor, properties: Vec::new() };
    builder.add_listeners();
    builder.properties
}

struct SecurityBuilder<F> {
    /// Looks up a variable by its name without `KAFKA_`.
    get: F,
    /// The span for values that are in no file.
    anchor: Span,
    properties: Vec<(String, Text)>,
}

impl<'t, F: Fn(&str) -> Option<&'t Text>> SecurityBuilder<F> {
    fn non_empty(&self, name: &str) -> Option<&'t Text> {
        (self.get)(name).filter(|value| !value.as_str().is_empty())
    }

    fn value_or(&self, name: &str, default: &str) -> Text {
        self.non_empty(name).cloned().unwrap_or_else(|| Text::decoded(default, self.anchor))
    }

    fn add(&mut self, key: impl Into<String>, value: Text) {
        self.properties.push((key.into(), value));
    }

    /// Adds the properties for each entry of the protocol map, and then the stores if a listener uses TLS.
    fn add_listeners(&mut self) {
        let Some(protocol_map) = self.non_empty("CFG_LISTENER_SECURITY_PROTOCOL_MAP") else { return };
        let listeners = self.non_empty("CFG_LISTENERS").map_or("", Text::as_str);
        let mut uses_tls = false;
        for entry in protocol_map.as_str().split([',', ' ', '\t', '\n']) {
            let mut parts = entry.split(':');
            let Some(listener) = parts.next().filter(|listener| !listener.is_empty()) else { continue };
            let Some(protocol) = parts.next() else { continue };
            let prefix = format!("listener.name.{}", listener.to_ascii_lowercase());
            if matches!(protocol, "SSL" | "SASL_SSL") {
                uses_tls |= listeners.contains(listener);
                self.add_client_auth(listener, &prefix);
            }
            if matches!(protocol, "SASL_PLAINTEXT" | "SASL_SSL") {
                self.add_sasl(listener, &prefix);
            }
        }
        if uses_tls {
            self.add_stores();
        }
    }

    /// Adds `ssl.client.auth` for `listener`, if a variable such as `KAFKA_TLS_INTERNAL_CLIENT_AUTH` is set.
    fn add_client_auth(&mut self, listener: &str, prefix: &str) {
        let variable = format!("TLS_{}_CLIENT_AUTH", listener.to_ascii_uppercase());
        if let Some(client_auth) = self.non_empty(&variable) {
            self.add(format!("{prefix}.ssl.client.auth"), client_auth.clone());
        }
    }

    /// Adds a JAAS configuration for each mechanism of `listener`. A controller listener has only one mechanism,
    /// which is also added as its `sasl.enabled.mechanisms`.
    fn add_sasl(&mut self, listener: &str, prefix: &str) {
        let is_inter_broker =
            self.value_or("CFG_INTER_BROKER_LISTENER_NAME", "INTERNAL").as_str() == listener;
        let is_controller = !is_inter_broker
            && self.value_or("CFG_CONTROLLER_LISTENER_NAMES", "CONTROLLER").as_str().contains(listener);
        if is_controller {
            if let Some(mechanism) = self.non_empty("CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL") {
                self.add(format!("{prefix}.sasl.enabled.mechanisms"), mechanism.clone());
                self.add_jaas_config(prefix, mechanism.as_str());
            }
            return;
        }
        let mechanisms = self.value_or("CFG_SASL_ENABLED_MECHANISMS", DEFAULT_MECHANISMS);
        for mechanism in mechanisms.as_str().split([',', ' ']).filter(|mechanism| !mechanism.is_empty()) {
            self.add_jaas_config(prefix, mechanism);
        }
    }

    /// Adds `sasl.jaas.config` with an unknown value, because the real one contains passwords.
    fn add_jaas_config(&mut self, prefix: &str, mechanism: &str) {
        let key = format!("{prefix}.{}.sasl.jaas.config", mechanism.to_ascii_lowercase());
        self.add(key, Text::hole(self.anchor));
    }

    /// Adds `ssl.client.auth`, the key store, the trust store and their passwords, as `kafka_configure_ssl` does.
    fn add_stores(&mut self) {
        let store_type = self.value_or("TLS_TYPE", "JKS");
        // The script refuses any other type.
        if store_type.known_str().is_some_and(|known| !matches!(known, "JKS" | "PEM")) {
            return;
        }
        let password = self.non_empty("CERTIFICATE_PASSWORD");
        let is_jks = store_type.as_str() == "JKS";
        self.add("ssl.client.auth", self.value_or("TLS_CLIENT_AUTH", "required"));
        self.add("ssl.keystore.type", store_type.clone());
        self.add("ssl.truststore.type", store_type);
        if let Some(password) = password {
            self.add("ssl.key.password", password.clone());
        }
        if !is_jks {
            for key in ["ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.truststore.certificates"] {
                self.add(key, Text::hole(self.anchor));
            }
            return;
        }

        self.add("ssl.keystore.location", self.store_path("kafka.keystore.jks"));
        let trust_store = self.value_or("TLS_TRUSTSTORE_FILE", "kafka.truststore.jks");
        self.add("ssl.truststore.location", self.store_path(path::file_name(trust_store.as_str())));
        if let Some(password) = password {
            self.add("ssl.keystore.password", password.clone());
            self.add("ssl.truststore.password", password.clone());
        }
    }

    fn store_path(&self, name: &str) -> Text {
        Text::decoded(format!("/opt/bitnami/kafka/config/certs/{name}"), self.anchor)
    }
}
