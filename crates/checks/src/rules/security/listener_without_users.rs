//! KL717: a listener whose login module has no users, or is that of another mechanism.
//!
//! Source: `PlainServerCallbackHandler`: a user is an option `user_NAME` of the module. `username` and `password` are what the node itself
//! shows to others. The class of a module registers its mechanism when Java loads it; tried on nodes of 4.1.2.

use crate::base::prelude::*;
use kraftlint_model::LoginModule;

const ENABLED: &str = "sasl.enabled.mechanisms";

const MECHANISMS: [&str; 3] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"];

/// The login module of PLAIN for SCRAM, or the other way round.
fn other_module(node: &Node, listener: &Listener<'_>, mechanism: &str) -> Option<Finding> {
    const SCRAM: &str = "org.apache.kafka.common.security.scram.ScramLoginModule";
    const PLAIN: &str = "org.apache.kafka.common.security.plain.PlainLoginModule";
    let module = node.login_module(listener.name, mechanism)?;
    let (right, wrong) = if mechanism == "PLAIN" { (PLAIN, SCRAM) } else { (SCRAM, PLAIN) };
    // Another listener may have the right class loaded. PLAIN also needs the users in its own module.
    let is_loaded =
        |s: &Setting| s.key().ends_with("sasl.jaas.config") && s.value.as_str().contains("ScramLoginModule");
    if module.entry.module != wrong || mechanism != "PLAIN" && node.settings.iter().any(is_loaded) {
        return None;
    }
    let simple = wrong.rsplit('.').next().unwrap_or(wrong);
    let message = format!(
        "no client can authenticate on the listener {} of {node} with {mechanism}: {simple} is for \
             another mechanism",
        listener.name
    );
    let finding = Finding::at(Code::KL717, module.place, message)
        .label("the module of another mechanism")
        .related_value(listener.entry, "the listener")
        .help(format!("The broker starts, but authentication always fails. Write {right}."))
        .node(node)
        .key(module.key.unwrap_or("sasl.jaas.config"));
    Some(finding)
}

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.is_broker() || !node.is_complete() {
        return;
    }

    // KL712 finds a node that cannot log in at itself.
    let own = node.inter_broker().map(|b| b.name().to_owned());
    let listeners = node.broker_listeners().unwrap_or_default();
    for listener in &listeners {
        let uses_sasl = node.protocol_of(listener.name).is_some_and(|p| p.starts_with("SASL_"));
        let found = MECHANISMS.iter().filter(|m| uses_sasl && enables(node, listener.name, m));
        out.extend(found.filter_map(|mechanism| other_module(node, listener, mechanism)).next());
    }

    for listener in listeners.iter().filter(|l| own.as_deref() != Some(l.name)) {
        let takes_plain = node.protocol_of(listener.name).is_some_and(|p| p.starts_with("SASL_"))
            && enables(node, listener.name, "PLAIN");
        if takes_plain && let Some(module) = node.module_without_users(listener.name) {
            out.push(finding(node, listener, &module));
        }
    }
}

/// Does the listener offer this mechanism?
pub(super) fn enables(node: &Node, listener: &str, mechanism: &str) -> bool {
    let own = node.lookup(&format!("listener.name.{}.{ENABLED}", listener.to_lowercase()));
    let enabled = if let SettingLookup::Set(_) = own { own } else { node.lookup(ENABLED) };
    enabled.known().is_some_and(|all| all.split(',').any(|m| m.trim() == mechanism))
}

fn finding(node: &Node, listener: &Listener<'_>, module: &LoginModule<'_>) -> Finding {
    let message = format!(
        "no client can authenticate on the listener {} of {node}: its login module has no users",
        listener.name
    );
    Finding::at(Code::KL717, module.place, message)
        .label("no user_NAME")
        .related_value(listener.entry, "the listener")
        .help(
            "username and password are only the broker's own credentials. For each user of this listener, \
             add an option such as user_alice=\"password\".",
        )
        .node(node)
        .key(module.key.unwrap_or("sasl.jaas.config"))
}
