//! Where the unused copy of a container's settings says something else in one of the six checks.

use super::servers::ServerFile;
use super::templates::is_named_like_example;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_model::files::selection::ContradictingCopy;
use kraftlint_model::kafka::quorum;

/// Their values are compared as they are written.
const PLAIN_KEYS: [&str; 4] =
    ["node.id", "message.max.bytes", "controller.listener.names", "inter.broker.listener.name"];

/// Empty unless the `file` has the address of the container. Only values that both write out are compared.
pub(super) fn find_contradictions(
    model: &Model,
    file: &ServerFile,
    container: &Node,
) -> Vec<ContradictingCopy> {
    let Some(process) = container.process.filter(|_| has_address_of(model, &file.node, container)) else {
        return Vec::new();
    };
    if file.suspicion.is_some() || is_named_like_example(file, &container.folder) {
        return Vec::new();
    }

    let copy = &file.node;
    let mut pairs = Vec::from_iter(PLAIN_KEYS.map(|key| (key, plain_values(copy, container, key))));
    pairs.push(("controller.quorum.voters", voter_lists(copy, container)));
    pairs.push(("cluster.id", cluster_ids(copy, container)));
    pairs.push(("listeners", controller_listeners(copy, container)));

    let contradiction = |(key, values): (_, Option<[Text; 2]>)| {
        let [of_copy, of_container] = values?;
        Some(ContradictingCopy { key, of_copy, of_container, container: process })
    };
    pairs.into_iter().filter_map(contradiction).collect()
}

/// Whether a host of `node` leads to the container. With the container's id, its name may be followed by a domain.
pub(super) fn has_address_of(model: &Model, node: &Node, container: &Node) -> bool {
    let endpoints = model.process_of(container).into_iter().flat_map(|process| &process.instance.endpoints);
    let names = Vec::from_iter(endpoints.map(|own| address::lower(own.host.as_str())));
    let is_name = |host: &str| names.iter().any(|name| name == host);
    let has_its_id = node.id().is_some() && node.id() == container.id();

    same_node::hosts(node)
        .any(|host| is_name(&host) || has_its_id && host.split('.').next().is_some_and(is_name))
        || same_node::advertised(node).any(|own| {
            !address::is_loopback(&own.0) && same_node::advertised(container).any(|other| other == own)
        })
}

fn written<'n>(node: &'n Node, key: &str) -> Option<&'n Text> {
    let setting = node.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image)?;
    setting.value.known().is_some_and(|value| !value.trim().is_empty()).then_some(&setting.value)
}

fn plain_values(copy: &Node, container: &Node, key: &str) -> Option<[Text; 2]> {
    let (own, other) = (written(copy, key)?, written(container, key)?);
    (!own.as_str().trim().eq_ignore_ascii_case(other.as_str().trim())).then(|| [own.clone(), other.clone()])
}

fn voter_lists(copy: &Node, container: &Node) -> Option<[Text; 2]> {
    let lists = plain_values(copy, container, "controller.quorum.voters")?;
    let (own, other) = (copy.quorum_addresses()?, container.quorum_addresses()?);
    // A node may call itself `localhost`.
    let is_same = |(a, b): (&quorum::ControllerAddress<'_>, &quorum::ControllerAddress<'_>)| {
        let is_local = own.len() == 1 && (address::is_loopback(&a.host) || address::is_loopback(&b.host));
        a.id == b.id && a.port == b.port && (a.host == b.host || is_local)
    };
    (own.len() != other.len() || !own.iter().zip(&other).all(is_same)).then_some(lists)
}

fn cluster_ids(copy: &Node, container: &Node) -> Option<[Text; 2]> {
    let own = written(copy, "cluster.id")?;
    let given = container.cluster_ids.iter().find(|id| id.source != IdSource::Image)?;
    let IdValue::Known(other) = &given.value else { return None };
    (own.as_str().trim() != other.as_str().trim()).then(|| [own.clone(), other.clone()])
}

/// Their entries in `listeners`, if the ports differ.
fn controller_listeners(copy: &Node, container: &Node) -> Option<[Text; 2]> {
    written(copy, "listeners").and(written(container, "listeners"))?;
    let entry = |node: &Node| {
        let listeners = node.controller_listeners()?;
        let first = listeners.first()?;
        Some((first.port()?, first.entry.to_text()))
    };
    let ((own_port, own), (other_port, other)) = (entry(copy)?, entry(container)?);
    (own_port != other_port).then_some([own, other])
}
