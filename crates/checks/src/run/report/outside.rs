//! Whether the start of a node depends on more than its settings.

use crate::base::prelude::*;
use knowledge::kafka::jaas;
use reading::words::ends_with_any;

/// Does the start depend on something that is not in the configuration files: the content of key stores, a plugin, a SASL login?
pub(crate) fn depends_on_more(node: &Node) -> bool {
    let listeners = [node.listeners(), node.advertised()];
    let of_quorum = node.controller_names().map(|(_, names)| names).unwrap_or_default();
    let own = listeners.iter().flatten().flat_map(|(_, listeners)| listeners.names());
    let mut used = own.chain(of_quorum.iter().map(Slice::as_str));
    let map = node.protocols();
    let needs_more = |name: &str| {
        let mapped = map.iter().flat_map(|(_, map)| map.iter()).find(|m| m.name.eq_ignore_ascii_case(name));
        let protocol = mapped.map_or(name, |m| m.protocol.as_str());
        if protocol == "PLAINTEXT" {
            return false;
        }
        match protocol.to_ascii_uppercase().as_str() {
            "SASL_PLAINTEXT" => has_plain_login(node, name) != Some(true),
            protocol => protocol.ends_with("SSL"),
        }
    };
    used.any(needs_more) || node.settings.iter().any(is_plugin)
}

/// Does the listener `name` only have PLAIN, with its whole login in the settings? `None` if that is unknown.
fn has_plain_login(node: &Node, name: &str) -> Option<bool> {
    let own = |key: &str| node.settings.get(&format!("listener.name.{}.{key}", name.to_lowercase()));
    let is_plain = |setting: Option<&Setting>| setting.is_some_and(|s| s.value.as_str().trim() == "PLAIN");
    let login = jaas::parse(own("plain.sasl.jaas.config")?.value.known()?).ok()?;
    let of_quorum = node.controller_names().map(|(_, names)| names).unwrap_or_default();
    // A node that its own controller refuses shuts down.
    let gets_in = !of_quorum.iter().any(|other| other.as_str().eq_ignore_ascii_case(name))
        || is_plain(node.settings.get("sasl.mechanism.controller.protocol"))
            && login.option(&format!("user_{}", login.option("username")?))? == login.option("password")?;
    Some(
        gets_in
            && is_plain(own("sasl.enabled.mechanisms").or(node.settings.get("sasl.enabled.mechanisms")))
            && login.module == "org.apache.kafka.common.security.plain.PlainLoginModule"
            && !node.settings.iter().any(|s| s.key().contains("sasl.") && s.key().ends_with(".class")),
    )
}

fn is_plugin(setting: &Setting) -> bool {
    let is_class = ends_with_any(setting.key(), &[".class", ".class.name", ".reporters"]);
    is_class && !list::filled(setting.value.slice()).all(|name| catalog::class(name.as_str()).is_some())
}
