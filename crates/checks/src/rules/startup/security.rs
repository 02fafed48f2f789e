//! KL701, and KL505 for a listener's own settings: how brokers log in to each other.
//!
//! Source: `KafkaConfig.validateValues`, with the real class run on 3.0 … 4.4. It checks every role, controllers too.

use super::values;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.is_complete() {
        return;
    }
    let Some((listener, evidence)) = inter_broker_login(node) else { return };
    let found = own_values(node, &listener).into_iter().chain(mechanism(node, &listener, evidence));
    out.extend(found);
}

/// The listener on which the brokers log in to each other with SASL, and the setting that says so.
fn inter_broker_login(node: &Node) -> Option<(String, &Setting)> {
    let protocol_setting = node.settings.get("security.inter.broker.protocol");
    let name_setting = node.settings.get("inter.broker.listener.name");
    // The inter-broker listener is set by name or by protocol; the default is PLAINTEXT.
    let (listener, evidence) = match (name_setting, protocol_setting) {
        (Some(name), None) => (name.value.known_str()?.trim().to_uppercase(), name),
        (None, Some(protocol)) => (protocol.value.known_str()?.trim().to_uppercase(), protocol),
        _ => return None,
    };
    let protocol = match (name_setting, node.protocols()) {
        (Some(_), Some((_, map))) => map.get(&listener)?.protocol.known_str()?.to_uppercase(),
        _ => listener.clone(),
    };
    protocol.starts_with("SASL_").then_some((listener, evidence))
}

/// KL505: the settings with that listener's own prefix. To find its mechanisms, Kafka parses all of them
/// (`AbstractConfig.valuesWithPrefixOverride`).
fn own_values(node: &Node, listener: &str) -> Vec<Finding> {
    let prefix = format!("listener.name.{}.", listener.to_lowercase());
    let mut out = Vec::new();
    for setting in node.settings.iter() {
        let Some(key) = setting.key().strip_prefix(&prefix) else { continue };
        let Some(value) = setting.value.known_str() else { continue };
        let Some((refusing, why)) = values::refusing(key, value, node.versions) else { continue };
        let message = format!("the value `{}` of {} {why}", value.trim(), setting.key());
        let finding = Finding::at(Code::KL505, setting.place(), message)
            .label("invalid value")
            .help(format!(
                "Kafka checks the settings of the inter-broker listener when it starts, and refuses to start. Write a value that is \
                 valid for {key}."
            ))
            .key(setting.key())
            .key(key);
        let Some(finding) = refusal(node, refusing, RefusedBy::Config, finding) else { continue };
        out.push(values::new_words::allow_for_new_word(finding, node, key, &setting.value));
    }
    out
}

fn mechanism(node: &Node, listener: &str, evidence: &Setting) -> Option<Finding> {
    const KEY: &str = "sasl.mechanism.inter.broker.protocol";
    const ENABLED: &str = "sasl.enabled.mechanisms";
    let wanted = match node.lookup(KEY) {
        SettingLookup::Set(setting) => setting.value.known_str()?.trim(),
        SettingLookup::Default(value) => value,
        _ => return None,
    };
    let own = format!("listener.name.{}.{ENABLED}", listener.to_lowercase());
    let enabled = node.settings.get(&own).or_else(|| node.settings.get(ENABLED));
    let list: Vec<&str> = match enabled {
        Some(setting) if setting.value.slice().has_hole() => return None,
        Some(setting) => list::non_empty_elements(setting.value.slice()).map(|e| e.as_str()).collect(),
        None => vec!["GSSAPI"],
    };
    if list.contains(&wanted) {
        return None;
    }
    let message = format!(
        "brokers authenticate to each other with {wanted}, but {node} {}",
        if list.is_empty() {
            "enables no mechanism".to_owned()
        } else {
            format!("only enables {}", list.join(", "))
        }
    );
    let listed_in =
        enabled.map_or_else(|| spelled(node, ENABLED), |setting| setting.name.as_str().to_owned());
    let advice = match (enabled, list.as_slice()) {
        (Some(_), [only]) => SettingAssignments::one(node, KEY, only).advice_after(format!(
            "You can add {wanted} to {listed_in} and add its JAAS configuration. Otherwise,"
        )),
        _ => format!(
            "Set {} to an enabled mechanism (letter case matters), or add {wanted} to {listed_in} and add \
             its JAAS configuration.",
            spelled(node, KEY)
        )
        .into(),
    };
    let finding = match node.settings.get(KEY) {
        Some(setting) => Finding::at(Code::KL701, setting.value.slice().trim(), message).label("not enabled"),
        None => Finding::at(Code::KL701, evidence.value.slice().trim(), message)
            .label(format!("{KEY} is not set and defaults to {wanted}")),
    };
    let finding = finding
        .related_if(enabled.map(|setting| setting.value.slice().trim()), "the enabled mechanisms")
        .help("Kafka refuses to start.")
        .advise(advice)
        .keys([KEY, ENABLED]);
    refusal(node, VersionSet::all(), RefusedBy::Config, finding)
}
