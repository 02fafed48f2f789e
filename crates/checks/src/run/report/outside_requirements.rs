//! Whether the start of a node depends on more than its settings.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::jaas;

/// Something that is not in the configuration files.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OutsideRequirement {
    /// Strimzi issues those of the listeners between the nodes.
    StrimziCertificates,
    Certificates,
    Logins,
    Plugins,
}

/// What the node needs to start, besides its settings.
pub(crate) fn needs(node: &Node) -> Vec<OutsideRequirement> {
    let listeners = [node.listeners(), node.advertised()];
    let of_quorum = node.controller_names().map(|(_, names)| names).unwrap_or_default();
    let own = listeners.iter().flatten().flat_map(|(_, listeners)| listeners.names());
    let map = node.protocols();

    let mut needs = Vec::new();
    for name in own.chain(of_quorum.iter().map(Slice::as_str)) {
        let mapped = map.iter().flat_map(|(_, map)| map.iter()).find(|m| m.name.eq_ignore_ascii_case(name));
        let protocol = mapped.map_or(name, |m| m.protocol.as_str());
        if protocol == "PLAINTEXT" {
            continue;
        }

        let protocol = protocol.to_ascii_uppercase();
        if protocol.ends_with("SSL") {
            let is_by_strimzi =
                node.operator_member.is_some() && matches!(name, "CONTROLPLANE-9090" | "REPLICATION-9091");
            needs.push(if is_by_strimzi {
                OutsideRequirement::StrimziCertificates
            } else {
                OutsideRequirement::Certificates
            });
        }
        if matches!(protocol.as_str(), "SASL_PLAINTEXT" | "SASL_SSL")
            && has_plain_login(node, name) != Some(true)
        {
            needs.push(OutsideRequirement::Logins);
        }
    }
    needs.extend(node.settings.iter().any(is_plugin).then_some(OutsideRequirement::Plugins));
    needs
}

/// The setting that names what the node needs, or else the one that makes it necessary.
pub(crate) fn place(node: &Node, need: OutsideRequirement) -> Span {
    let names_it = |setting: &&Setting| match need {
        OutsideRequirement::Certificates | OutsideRequirement::StrimziCertificates => {
            setting.key().contains("ssl.keystore.")
        }
        OutsideRequirement::Logins => setting.key().ends_with("sasl.jaas.config"),
        OutsideRequirement::Plugins => is_plugin(setting),
    };
    let of_listeners =
        || node.settings.get("listener.security.protocol.map").or(node.settings.get("listeners"));
    node.settings
        .iter()
        .find(names_it)
        .or_else(of_listeners)
        .map_or(node.anchor, |setting| setting.name.span())
}

/// Does the listener `name` only have PLAIN, with its whole login in the settings? `None` if that is unknown.
fn has_plain_login(node: &Node, name: &str) -> Option<bool> {
    let own = |key: &str| node.settings.get(&format!("listener.name.{}.{key}", name.to_lowercase()));
    let is_plain = |setting: Option<&Setting>| setting.is_some_and(|s| s.value.as_str().trim() == "PLAIN");
    let login = jaas::parse(own("plain.sasl.jaas.config")?.value.known_str()?).ok()?;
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
    is_class
        && !list::non_empty_elements(setting.value.slice())
            .all(|name| catalog::class(name.as_str()).is_some())
}
