//! Which programs and connections belong to a cluster.

use crate::base::lookups::links::clusters_at;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::NeighbourConnection;

/// The programs beside the brokers of a cluster.
pub(crate) fn beside<'m>(cx: &OneCluster<'m>) -> impl Iterator<Item = &'m Neighbour> + use<'m> {
    cx.neighbours()
}

/// The programs in containers whose brokers are not in the files, if `cx` has their clients.
pub(crate) fn of_absent_brokers<'m>(cx: &OneCluster<'m>) -> impl Iterator<Item = &'m Neighbour> + use<'m> {
    let (model, is_absent) = (cx.model, cx.cluster.nodes.is_empty());
    let clients =
        cx.cluster.clients.iter().filter(move |_| is_absent).filter_map(move |i| model.clients.get(*i));
    let mut seen = HashSet::default();
    clients
        .filter_map(|client| client.process)
        .filter(move |at| seen.insert(*at))
        .filter_map(move |at| model.neighbour_of(at))
}

/// The brokers that the program itself asks, if they are known.
pub(crate) fn servers(neighbour: &Neighbour) -> Option<&str> {
    neighbour.connections().find(|link| link.facts.component.is_none())?.servers.value.known_str()
}

/// Does a connection lead to this cluster?
pub(crate) fn leads_to(cx: &OneCluster<'_>, neighbour: &Neighbour, link: &NeighbourConnection<'_>) -> bool {
    clusters_at(cx.model, neighbour, link, |node| cx.cluster_of(node)).contains(&cx.at)
}

/// May a Spring application get this key from another place than its own settings: a profile, a container, a command or its code?
pub(crate) fn may_get_elsewhere(cx: &Context<'_>, application: &Neighbour, key: &str) -> bool {
    let (setup, wanted) = (cx.model.setup(cx.sources.name(application.anchor.file)), relaxed_name(key));
    let is_in_setup = |other: &Neighbour| setup.is_empty() || path::is_below(&other.folder, setup);
    let mut others = cx.model.neighbours.iter().filter(|n| n.program.name == SPRING && is_in_setup(n));
    others.any(|other| other.settings.iter().any(|s| relaxed_name(s.key()).ends_with(&wanted)))
        || cx.model.is_in_doubt(application, DoubtAspect::Settings, key)
}

/// May its container get variables that the files do not show?
pub(crate) fn may_get_more_variables(cx: &Context<'_>, neighbour: &Neighbour) -> bool {
    let process = neighbour.process.and_then(|at| cx.model.process(at));
    process.is_some_and(|process| process.environment_gap.is_some())
}
