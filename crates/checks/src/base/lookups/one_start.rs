//! Variables of Compose whose values are unknown. Within one start of a project, each of them still has only one value.

use crate::base::prelude::*;
use kraftlint_model::compose::unknown_variable::UnknownVariable;

/// A value with the name of its variable in place of each hole. `None` if a hole has another cause.
pub(crate) fn with_variables(model: &Model, value: Slice<'_>) -> Option<String> {
    let mut spelt = String::new();
    for (at, character) in value.as_str().char_indices() {
        if character != HOLE {
            spelt.push(character);
            continue;
        }
        let UnknownVariable { name, folder } =
            model.compose.unknown_variables.get(&value.range(at..at + HOLE.len_utf8()).span())?;
        spelt.push_str(&format!("${{{folder}/{name}}}"));
    }
    Some(spelt)
}

/// Whether one command starts all nodes of the cluster. If each host starts its own service of the file, each has its own variables.
pub(crate) fn is_one_start(cx: &OneCluster<'_>) -> bool {
    let Some(first) = cx.members().next() else { return false };
    let Some(project) = first.process.map(|at| at.deployment) else { return false };
    let is_with_first = |node: &Node| {
        node.process.is_some_and(|at| at.deployment == project) && profiles(cx, node) == profiles(cx, first)
    };
    cx.members().all(is_with_first) && !is_started_in_parts(cx, project) && !names_several_hosts(cx)
}

fn profiles<'m>(cx: &Context<'m>, node: &Node) -> Vec<&'m str> {
    let all = cx.process_of(node).into_iter().flat_map(|process| &process.workload().profiles);
    distinct(all.map(Text::as_str))
}

/// Whether a command starts some of the nodes without the others, or services whose names are unknown.
fn is_started_in_parts(cx: &OneCluster<'_>, project: DeploymentRef) -> bool {
    let Some(starts) = cx.model.compose.stages.starts.get(&project) else { return false };
    starts.all.iter().any(|start| {
        let services = cx.members().filter_map(|node| cx.process_of(node));
        let named = services.filter(|service| start.services.contains(&service.name.to_string())).count();
        start.services.iter().any(|name| name.has_hole()) || 0 < named && named < cx.cluster.nodes.len()
    })
}

/// Whether the controllers are listed under several addresses that are not the names of containers.
fn names_several_hosts(cx: &OneCluster<'_>) -> bool {
    let mut hosts = HashSet::default();
    for link in &cx.links.listed {
        let host = link.address.address.host;
        let is_container = |name| {
            matches!(cx.model.resolve(link.from, name), ResolvedHost::OwnStack | ResolvedHost::Node(_))
        };
        if !host.known_str().is_some_and(is_container) {
            hosts.insert(with_variables(cx.model, host));
        }
    }
    hosts.len() > 1 || hosts.contains(&None)
}
