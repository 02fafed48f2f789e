//! The nodes of the model that new, saved nodes take the place of. Beside them, they would look like duplicates or a second cluster.

use super::matching::{is_one_node, quorum_hosts};
use crate::shared::prelude::*;
use kraftlint_model::HostPortTarget;
use kraftlint_model::snapshots::nodes::FOUNDING_KEYS;

/// Those of the `nodes` that may be what the `new` ones are made of.
pub(super) fn stood_in_for<'m>(model: &'m Model, nodes: &[NodeRef], new: &[Node]) -> Vec<&'m Node> {
    let controllers: HashSet<_> = new.iter().flat_map(quorum_hosts).collect();
    let ids: HashSet<i32> = new.iter().filter_map(Node::id).collect();
    // The resources of operators refer to their nodes, so these and all before them keep their places.
    let last_fixed = model.nodes.iter().rfind(|node| node.member.is_some()).map(|node| node.at);

    let is_replaced = |node: &&Node| {
        let own = quorum_hosts(node);
        if own.iter().any(|host| controllers.contains(host)) {
            return is_partly_known(model, node) || node.id().is_some_and(|id| ids.contains(&id));
        }
        own.is_empty() && (is_partly_known(model, node) || is_draft(node))
    };
    let movable = nodes.iter().filter(|at| Some(**at) > last_fixed);
    movable.filter_map(|at| model.node(*at)).filter(is_replaced).collect()
}

fn is_partly_known(model: &Model, node: &Node) -> bool {
    let mut founding = FOUNDING_KEYS.iter().filter_map(|key| node.settings.get(key));
    node.incomplete.is_some()
        || !node.image_known
        || node.id().is_none()
        || !is_one_node(model, node)
        || founding.any(|setting| setting.value.known().is_none())
}

/// A file for a single node on `localhost` that nothing is known to start, such as the one in the image of a machine.
fn is_draft(node: &Node) -> bool {
    let is_loose = node.process.is_none() && node.host.is_none() && node.starts.is_empty();
    is_loose && node.quorum_addresses().is_some_and(|all| all.len() == 1)
}

/// One container may stand for the nodes of several hosts. Returns its place if it does not publish the port of this controller.
pub(super) fn closed_container(model: &Model, replaced: &[&Node], new: &Node) -> Option<Span> {
    let [container] = replaced else { return None };
    let port = new.controller_listeners()?.first()?.port()?;
    let is_on_each_host = is_one_node(model, container) && new.quorum_spans_hosts();
    (is_on_each_host && matches!(model.through(container, port), HostPortTarget::No))
        .then_some(container.anchor)
}

/// Removes nodes from the model, and renumbers those after them.
pub(super) fn remove(model: &mut Model, replaced: &HashSet<NodeRef>) {
    let mut moved = HashMap::default();
    for node in std::mem::take(&mut model.nodes).into_iter().filter(|node| !replaced.contains(&node.at)) {
        moved.insert(node.at, model.add(node));
    }

    model.documents.retain(|document| document.node.is_none_or(|at| moved.contains_key(&at)));
    for document in &mut model.documents {
        document.node = document.node.and_then(|at| moved.get(&at).copied());
    }

    for difference in &mut model.finished.differences {
        difference.node = moved.get(&difference.node).copied().unwrap_or(difference.node);
    }
}
