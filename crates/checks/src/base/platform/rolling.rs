//! Who restarts the nodes, the user or the platform, and in which order the platform does it.

use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_model::diff::change::NodeChange;

/// The pods that are down together, step by step, once the files are applied: each workload replaces its
/// own from the last to the first, and does not wait for the others.
///
/// `None` if one node restarts at a time, because the user or an operator sees to that.
pub(crate) fn waves<'m>(model: &Model, restarts: &[NodeChange<'m>]) -> Option<Vec<Vec<NodeChange<'m>>>> {
    let nodes: Vec<&Node> = restarts.iter().filter_map(|node| node.after).collect();
    if !roll_together(model, &nodes) {
        return None;
    }

    let mut waves = Groups::default();
    let mut replaced: HashMap<String, usize> = HashMap::default();
    for node in restarts.iter().rev() {
        let count = replaced.entry(workload(model, node.after?)?).or_default();
        waves.add(*count, *node);
        *count += 1;
    }
    Some(waves.into_values().collect())
}

/// Does one command restart all of these pods? Plain manifests can be applied one by one, which is needed
/// if two workloads have the same role.
pub(crate) fn roll_together(model: &Model, nodes: &[&Node]) -> bool {
    let rolls = |node: &&Node| model.pod(node).is_some_and(|pod| !pod.waits_for_deletion);
    if !nodes.iter().all(rolls) {
        return false;
    }

    let is_shared = |has_role: fn(&Node) -> bool| {
        let with_role = nodes.iter().filter(|node| has_role(node));
        with_role.map(|node| workload(model, node)).collect::<HashSet<_>>().len() > 1
    };
    let are_manifests =
        nodes.iter().all(|node| ConfigForm::in_revision(model, node) == ConfigForm::Manifests);
    !(are_manifests && (is_shared(Node::is_controller) || is_shared(Node::serves_clients)))
}

/// `statefulset/kafka`
pub(crate) fn workload(model: &Model, node: &Node) -> Option<String> {
    let kind = model.pod(node)?.kind.to_lowercase();
    Some(format!("{kind}/{}", model.process_of(node)?.workload().name))
}

/// What Compose finds a container by: its project and its service.
pub(crate) fn compose_name<'m>(model: &'m Model, node: &Node) -> Option<(Option<&'m str>, &'m str)> {
    if ConfigForm::in_revision(model, node) != ConfigForm::Compose {
        return None;
    }
    Some((model.likeliest_project_name(node), model.process_of(node)?.name.as_str()))
}
