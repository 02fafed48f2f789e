//! KL713: tiered storage connects to a listener with SASL, but has no login of its own.
//!
//! Source: `RemoteLogManager.configureRLMM`, `TopicBasedRemoteLogMetadataManagerConfig` (3.6 … 4.4): its clients get only the address
//! and the protocol from the broker.

use crate::base::prelude::*;

const LISTENER: &str = "remote.log.metadata.manager.listener.name";
const MANAGER: &str = "remote.log.metadata.manager.class.name";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(finding(cx.node));
}

fn finding(node: &Node) -> Option<Finding> {
    let known = |key: &str| node.lookup(key).known();
    let is_on = known("remote.log.storage.system.enable").is_some_and(|v| v.eq_ignore_ascii_case("true"));
    let is_kafkas =
        known(MANAGER).is_some_and(|class| class.ends_with(".TopicBasedRemoteLogMetadataManager"));
    if !(is_on && is_kafkas && node.is_broker() && node.is_complete()) {
        return None;
    }
    let listener = node.settings.get(LISTENER)?;
    let name = listener.value.known_str()?.trim().to_uppercase();
    let protocol = node.protocol_of(&name).filter(|p| p.starts_with("SASL_"))?;
    let prefix = match node.lookup("remote.log.metadata.manager.impl.prefix") {
        SettingLookup::Set(setting) => setting.value.known_str()?.trim(),
        _ => "rlmm.config.",
    };
    // The settings of all its clients, or of the producer and the consumer.
    let set = |key: &str| {
        let of = |client: &str| node.settings.get(&format!("{prefix}remote.log.metadata.{client}.{key}"));
        of("common.client").or_else(|| of("producer").and(of("consumer")))
    };
    let (mechanism, login) = (set("sasl.mechanism"), set("sasl.jaas.config"));
    let missing = match (mechanism, login) {
        (Some(_), Some(_)) => return None,
        // A JAAS file may have the login.
        (Some(_), None) if node.jaas.is_some() || node.process.is_none() => return None,
        (Some(_), None) => "sasl.jaas.config",
        // Without a mechanism it is GSSAPI.
        (None, _) => {
            let enabled = node.enabled_mechanisms(&name)?;
            if enabled.value.known_str()?.contains("GSSAPI") {
                return None;
            }
            "sasl.mechanism"
        }
    };
    let key = format!("{prefix}remote.log.metadata.common.client.{missing}");
    let message = format!(
        "tiered storage on {node} connects to the listener {name} with {protocol}, but has no credentials \
         of its own"
    );
    let finding = Finding::at(Code::KL713, listener.place(), message)
        .label(format!("{key} is not set"))
        .help(format!(
            "The clients for the remote log metadata do not use the broker's own credentials, so tiered \
                 storage does not start. Set {prefix}remote.log.metadata.common.client.sasl.mechanism and \
                 sasl.jaas.config with the same prefix, or name a listener without SASL."
        ))
        .key(LISTENER)
        .key(key);
    Some(finding)
}
