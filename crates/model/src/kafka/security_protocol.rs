//! The security protocols of a node's listeners, and whether they require client certificates.

use super::listeners::contains_listener;
use super::node::Node;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_knowledge::kafka::setting::Setting;

impl Node {
    /// The security protocol of a listener (upper case), if it is known. Kafka maps the controller listeners to PLAINTEXT if nothing
    /// is mapped and no listener is called after a secure protocol (`KafkaConfig.effectiveListenerSecurityProtocolMap`).
    pub fn protocol_of(&self, listener: &str) -> Option<&'static str> {
        if let Some((_, map)) = self.protocols() {
            return protocol_named(map.get(listener)?.protocol.known_str()?);
        }
        if self.may_have_unknown_settings() {
            return None;
        }
        if let Some(protocol) = protocol_named(listener) {
            return Some(protocol);
        }

        let controller_names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
        let opened = self.listeners().map(|(_, listeners)| listeners).unwrap_or_default();
        if controller_names.iter().any(|name| is_secure_protocol(name.as_str()))
            || opened.names().any(is_secure_protocol)
        {
            return None;
        }
        contains_listener(controller_names, listener).then_some("PLAINTEXT")
    }

    /// The setting that makes a listener require client certificates, if any. The listener must use SSL.
    pub fn requires_certificate(&self, listener: &str) -> Option<&Setting> {
        let listener_key = format!("listener.name.{}.ssl.client.auth", listener.to_lowercase());
        let setting = self.settings.get(&listener_key).or_else(|| self.settings.get("ssl.client.auth"))?;
        (setting.value.known_str()?.trim() == "required").then_some(setting)
    }

    /// True if the node uses neither TLS nor SASL, according to its protocol map or, without a map, the names of its listeners.
    pub fn is_plaintext(&self) -> bool {
        *self.cache.is_plaintext.get_or_init(|| match self.protocols() {
            Some((_, map)) => map.iter().all(|entry| entry.protocol.as_str() == "PLAINTEXT"),
            None => {
                let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
                self.listeners().is_some_and(|(_, all)| !all.names().any(is_secure_protocol))
                    && !names.iter().any(|name| is_secure_protocol(name.as_str()))
            }
        })
    }
}

/// The security protocol called `name`, in any case.
fn protocol_named(name: &str) -> Option<&'static str> {
    PROTOCOLS.into_iter().find(|protocol| protocol.eq_ignore_ascii_case(name))
}

/// Whether `name` is a protocol with TLS or SASL, in any case.
fn is_secure_protocol(name: &str) -> bool {
    protocol_named(name).is_some_and(|protocol| protocol != "PLAINTEXT")
}
