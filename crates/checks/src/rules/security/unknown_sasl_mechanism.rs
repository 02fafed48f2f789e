//! KL718: a SASL mechanism that is misspelt, or is a security protocol.
//!
//! Source: `SaslServerAuthenticator`, `JaasContext`, and real nodes of 3.9.2 and 4.1.2. Kafka accepts any name, because a plugin may have
//! mechanisms of its own.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;

const MECHANISMS: [&str; 5] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    for setting in cx.node.settings.iter().filter(|s| names_mechanisms(s.key())) {
        for name in list::non_empty_elements(setting.value.slice()) {
            out.extend(name.known_str().and_then(|text| finding(cx.node, setting, name, text)));
        }
    }
}

fn names_mechanisms(key: &str) -> bool {
    matches!(key, "sasl.mechanism.inter.broker.protocol" | "sasl.mechanism.controller.protocol")
        || key.ends_with("sasl.enabled.mechanisms")
}

fn finding(node: &Node, setting: &Setting, name: Slice<'_>, text: &str) -> Option<Finding> {
    let (what, label) = if PROTOCOLS.iter().any(|p| p.eq_ignore_ascii_case(text)) {
        ("a security protocol, not a SASL mechanism".to_owned(), "not a mechanism".to_owned())
    } else {
        let meant = meant(text)?;
        (format!("not a SASL mechanism that Kafka knows; {meant} is"), format!("did you mean {meant}?"))
    };
    let message = format!("{text} in {} of {node} is {what}", setting.key());
    let finding = Finding::at(Code::KL718, name, message).label(label).key(setting.key());
    let between = node.inter_broker().and_then(|listener| node.protocol_of(listener.name()));
    if setting.key() == "sasl.mechanism.inter.broker.protocol" && matches!(between, Some("PLAINTEXT" | "SSL"))
    {
        let help =
            "It has no effect, because the brokers do not use SASL with each other. Remove the setting.";
        return Some(finding.severity(Severity::Info).help(help));
    }
    Some(finding.help(
        "No client can authenticate with it, and Kafka does not start if a mechanism has no JAAS \
         configuration. Use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, GSSAPI or OAUTHBEARER, in upper case.",
    ))
}

/// The mechanism that is spelt like this, apart from letter case, separators and one letter.
fn meant(text: &str) -> Option<&'static str> {
    let bare = |name: &str| name.replace(['-', '_', ' '], "").to_uppercase();
    let found = MECHANISMS.into_iter().find(|m| strsim::osa_distance(&bare(m), &bare(text)) <= 1)?;
    (found != text).then_some(found)
}
