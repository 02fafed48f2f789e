//! KL205, KL220, KL224 for a node of which some listener settings are unknown: the faults that no value of those can put right.

use super::listeners as say;
use super::listeners::ListenerRefusals;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::{ListenerList, PROTOCOLS};
use kraftlint_knowledge::kafka::role::Roles;

/// The roles of a node. If they are unknown, the only ones with which Kafka accepts its listeners.
pub(super) fn roles(node: &Node) -> Option<Roles> {
    node.roles().or_else(|| {
        let is_invalid = node.settings.get("process.roles").is_some_and(|s| s.value.known_str().is_some());
        let roles = Roles {
            broker: !node.broker_listeners()?.is_empty(),
            controller: !node.controller_listeners()?.is_empty(),
        };
        (node.is_kraft() && !is_invalid && roles != Roles::default()).then_some(roles)
    })
}

pub(super) fn faults(cx: &Context<'_>, node: &Node) -> ListenerRefusals {
    let mut found = ListenerRefusals::new();
    let (opened, advertised) = (readable(node.listeners()), readable(node.advertised()));
    let mut lists = [("listeners", opened), ("advertised.listeners", advertised)].into_iter();
    if let Some((key, listener)) =
        lists.find_map(|(key, all)| Some((key, all?.iter().find(|l| lacks_protocol(node, l.name))?)))
    {
        found.push((VersionSet::all(), say::unmapped(cx, node, key, &listener)));
    }
    if !is_broker(node) {
        return found;
    }
    let offered = offered(node);
    if let Some(listener) = offered.iter().find(|l| l.host() == Some("0.0.0.0")) {
        found.push((VersionSet::all(), say::advertises_wildcard(node, listener)));
    }
    if let Some(listener) = opened.and_then(|all| offered.iter().find(|l| all.named(l.name).is_none())) {
        found.push((VersionSet::all(), say::advertises_unopened(node, listener)));
    }
    found
}

/// If its roles are unknown, it is a broker if it advertises a listener for clients.
pub(super) fn is_broker(node: &Node) -> bool {
    roles(node).map_or_else(|| !offered(node).is_empty(), |roles| roles.broker)
}

/// The advertised listeners that cannot be for controllers.
fn offered(node: &Node) -> Vec<Listener<'_>> {
    let Some(advertised) = readable(node.advertised()) else { return Vec::new() };
    advertised.iter().filter(|listener| !may_be_for_controllers(node, listener.name)).collect()
}

fn readable<'n>(list: Option<(&Setting, ListenerList<'n>)>) -> Option<ListenerList<'n>> {
    list.map(|(_, all)| all).filter(|all| all.names_known() && all.invalid_entries.is_empty())
}

fn may_be_for_controllers(node: &Node, listener: &str) -> bool {
    let is_it = |name: Slice<'_>| name.has_hole() || name.as_str().eq_ignore_ascii_case(listener);
    match node.controller_names() {
        Some((_, names)) => names.iter().any(is_it),
        None => listener == "CONTROLLER" || !lacks_only_defaults(node),
    }
}

fn lacks_protocol(node: &Node, listener: &str) -> bool {
    match node.protocols() {
        _ if listener.has_hole() => false,
        Some((_, map)) => !map.may_have_more && map.invalid_entries.is_empty() && map.get(listener).is_none(),
        None => {
            // Bitnami's older scripts have listeners of their own with these names.
            let may_have_default = PROTOCOLS.contains(&listener) || matches!(listener, "INTERNAL" | "CLIENT");
            lacks_only_defaults(node) && !may_have_default && !may_be_for_controllers(node, listener)
        }
    }
}

/// Are all unseen settings defaults of Bitnami's image? They depend on its revision, but none knows the user's own listeners.
fn lacks_only_defaults(node: &Node) -> bool {
    node.image.family() == Family::Bitnami
        && node.is_image_known
        && node.entrypoint.as_ref().is_some_and(|entry| {
            entry.has_all_variables && entry.is_unmodified && entry.mounted_config.is_none()
        })
}
