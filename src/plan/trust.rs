//! Whether old and new nodes trust each other's certificates. kraftlint does not open key stores.

use super::difference::PrintableValue;
use super::nodes::ComparedNodes;
use kraftlint_model::Node;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;

/// A doubt if the nodes use TLS among themselves, and their keys change together with whom they trust.
pub(super) fn doubt(nodes: &ComparedNodes<'_>) -> Option<String> {
    let with_tls = Vec::from_iter(nodes.restarts.iter().copied().filter(|node| calls_with_tls(node)));
    if with_tls.len() < 2
        || !changes(nodes, &with_tls, "ssl.keystore.")
        || !changes(nodes, &with_tls, "ssl.truststore.")
    {
        return None;
    }
    Some(
        "the key stores and the trust stores change together; if the certificate authority changes, old and new \
         nodes reject each other, so first roll out trust stores that contain both authorities"
            .to_owned(),
    )
}

fn calls_with_tls(node: &Node) -> bool {
    let has_tls =
        |listener: &str| node.protocol_of(&listener.to_uppercase()).is_some_and(|own| own.ends_with("SSL"));
    let to_controllers = node.controller_names().and_then(|(_, names)| names.iter().next());
    node.inter_broker().is_some_and(|inter| has_tls(inter.name()))
        || to_controllers.is_some_and(|name| has_tls(name.as_str()))
}

/// Does the path or the content of a store differ?
fn changes(nodes: &ComparedNodes<'_>, with_tls: &[&Node], store: &str) -> bool {
    let is_store = |key: &str| {
        key.split_once(store).is_some_and(|(_, rest)| rest == "location" || rest.starts_with("certificate"))
    };
    let settings = with_tls.iter().flat_map(|node| node.settings.iter()).filter(|one| is_store(one.key()));
    let files: HashSet<&str> = settings.map(|setting| path::file_name(setting.value.as_str())).collect();

    nodes.differences.keys().any(|difference| {
        let is_new = difference.values.as_ref().is_some_and(|values| values.old == PrintableValue::Unset);
        let is_about_store = match &difference.subject {
            InputSubject::Setting(key) => is_store(key),
            InputSubject::File(_, file) | InputSubject::Mount(file) => files.contains(path::file_name(file)),
            _ => false,
        };
        is_about_store && !is_new
    })
}
