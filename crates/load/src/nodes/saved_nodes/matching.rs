//! Which node of the model a saved node is: by the name of its folder, else by its address, else by its id.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::saved::SavedNode;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::Platform;

/// For each of the `saved` nodes, the one of `nodes` that it is. No node is given twice.
pub(super) fn find(model: &Model, nodes: &[NodeRef], saved: &[SavedNode]) -> Vec<Option<NodeRef>> {
    let index = Index::new(model, &in_saved_stages(model, nodes, saved));
    let (mut matches, mut taken) = (vec![None; saved.len()], HashSet::default());

    for way in [Index::by_name, Index::by_address, Index::by_id, Index::by_listener] {
        let mut claims = Groups::default();
        for (number, one) in
            saved.iter().enumerate().filter(|(number, _)| matches.get(*number) == Some(&None))
        {
            if let Some(node) = way(&index, one).filter(|node| !taken.contains(node)) {
                claims.add(node, number);
            }
        }
        for (node, numbers) in claims {
            if let [only] = numbers.as_slice()
                && let Some(slot) = matches.get_mut(*only)
            {
                *slot = Some(node);
                taken.insert(node);
            }
        }
    }

    let mut pools = open_pools(model, nodes, &taken);
    for (one, slot) in saved.iter().zip(&mut matches).filter(|(_, slot)| slot.is_none()) {
        *slot = pools.get_mut(pool(&one.name)).and_then(Vec::pop);
    }
    matches
}

/// Stages have nodes of the same names. Only those count that a saved folder is named after, or else the one that is most like the saved nodes.
fn in_saved_stages(model: &Model, nodes: &[NodeRef], saved: &[SavedNode]) -> Vec<NodeRef> {
    let all = || nodes.iter().filter_map(|at| model.node(*at));
    let mut values: HashSet<(&str, &str)> = HashSet::default();
    for one in saved {
        values.extend(
            one.server
                .iter()
                .flat_map(|server| server.settings.iter())
                .map(|own| (own.key(), own.value.as_str())),
        );
        values.extend(
            one.metas.iter().filter_map(|meta| Some(("cluster.id", meta.cluster_id.as_ref()?.as_str()))),
        );
    }

    let mut scores: BTreeMap<&str, (usize, bool)> = BTreeMap::new();
    for (node, stage) in all().filter_map(|node| Some((node, model.stage_of(node.process)?))) {
        let ids = node.cluster_ids.iter().filter_map(|id| {
            if let IdValue::Known(id) = &id.value { Some(("cluster.id", id.as_str())) } else { None }
        });
        let own = node.settings.iter().map(|own| (own.key(), own.value.as_str())).chain(ids);
        scores.entry(&stage.name).or_insert((0, stage.is_live())).0 +=
            own.filter(|own| values.contains(own)).count();
    }

    let mut chosen = Vec::from_iter(
        scores
            .keys()
            .copied()
            .filter(|stage| saved.iter().any(|one| one.name.split('/').any(|part| part == *stage))),
    );
    if chosen.is_empty() {
        chosen.extend(scores.iter().rev().max_by_key(|(_, score)| **score).map(|(stage, _)| *stage));
    }
    let counts =
        |node: &&Node| model.stage_of(node.process).is_none_or(|stage| chosen.contains(&stage.name.as_str()));
    all().filter(counts).map(|node| node.at).collect()
}

/// The nodes of operators that are not `taken`, by their pools. An operator may choose the numbers of the pods, but all are alike.
fn open_pools<'m>(
    model: &'m Model,
    nodes: &[NodeRef],
    taken: &HashSet<NodeRef>,
) -> HashMap<&'m str, Vec<NodeRef>> {
    let mut pools: HashMap<_, Vec<_>> = HashMap::default();
    let open = nodes.iter().rev().filter(|at| !taken.contains(at)).filter_map(|at| model.node(*at));
    for node in open.filter(|node| node.member.is_some()) {
        pools.entry(pool(&node.name)).or_default().push(node.at);
    }
    pools
}

/// The name of a pod without its number.
fn pool(pod: &str) -> &str {
    let name = path::file_name(pod);
    name.rsplit_once('-').map_or(name, |(pool, _)| pool)
}

/// Is it one running node? A template, a Dockerfile or a workload with several copies stands for any number.
pub(super) fn is_one_node(model: &Model, node: &Node) -> bool {
    if node.member.is_some() {
        return true;
    }
    if node.process.is_none() {
        return node.host.is_some() || (node.incomplete.is_none() && node.id().is_some());
    }

    let is_whole_set =
        model.pod(node).is_some_and(|pod| pod.fixed.is_some()) && model.ordinal(node).is_none();
    let is_image = matches!(model.platform(node.process), Platform::Dockerfile);
    model.copies(node) == Some(1) && !is_whole_set && !is_image && !has_made_up_name(node)
}

/// Its chart is installed under a name that the files do not show, so its pods and Services are called something else.
fn has_made_up_name(node: &Node) -> bool {
    path::file_name(&node.name).starts_with("release-name-")
}

/// The known hosts among its voters or bootstrap servers, apart from `localhost`.
pub(super) fn quorum_hosts(node: &Node) -> Vec<Cow<'_, str>> {
    if has_made_up_name(node) {
        return Vec::new();
    }
    let hosts: Vec<&str> = match (node.voters(), node.quorum_list()) {
        (Some((_, voters)), _) => voters.iter().filter_map(|voter| voter.host()).collect(),
        (None, Some(list)) => voter::bootstrap_servers(list.slice())
            .iter()
            .filter_map(|one| one.address?.host.known())
            .collect(),
        (None, None) => Vec::new(),
    };
    hosts.into_iter().filter(|host| !address::stays_on_machine(host)).map(address::lower).collect()
}

#[derive(Default)]
struct Index<'m> {
    names: HashMap<String, Vec<&'m Node>>,
    addresses: HashMap<Cow<'m, str>, Vec<&'m Node>>,
    ids: HashMap<i32, Vec<&'m Node>>,
}

impl<'m> Index<'m> {
    fn new(model: &'m Model, nodes: &[NodeRef]) -> Index<'m> {
        let mut index = Index::default();
        for node in nodes.iter().filter_map(|at| model.node(*at)).filter(|node| is_one_node(model, node)) {
            for name in names(model, node) {
                index.names.entry(name).or_default().push(node);
            }
            for host in distinct(same_node::hosts(node)) {
                index.addresses.entry(host).or_default().push(node);
            }
            if let Some(id) = node.id() {
                index.ids.entry(id).or_default().push(node);
            }
        }
        index
    }

    fn by_name(&self, saved: &SavedNode) -> Option<NodeRef> {
        self.called(&saved.name, saved).or_else(|| self.called(path::file_name(&saved.name), saved))
    }

    fn by_address(&self, saved: &SavedNode) -> Option<NodeRef> {
        let server = saved.server.as_ref()?;
        let as_voter = server.voters().zip(server.id()).and_then(|((_, voters), id)| voters.get(id)?.host());
        let mut hosts = same_node::hosts(server).chain(as_voter.map(address::lower));
        hosts.find_map(|host| {
            self.called(&host, saved).or_else(|| self.called(host.split('.').next()?, saved))
        })
    }

    /// Several nodes may share a machine, so this comes after the ids.
    fn by_listener(&self, saved: &SavedNode) -> Option<NodeRef> {
        let mut hosts = same_node::hosts(saved.server.as_ref()?);
        hosts.find_map(|host| only(self.addresses.get(host.as_ref())?, |node| may_be(node, saved)))
    }

    /// Each cluster has a node 1, so a node that only looks for controllers on its own machine needs the same list.
    fn by_id(&self, saved: &SavedNode) -> Option<NodeRef> {
        let fits = |node: &Node| {
            let Some((server, list)) = saved.server.as_ref().zip(node.quorum_list().and_then(Text::known))
            else {
                return may_be(node, saved);
            };
            share_controller(node, server) || server.quorum_list().and_then(Text::known) == Some(list)
        };
        only(self.ids.get(&saved.id()?)?, fits)
    }

    fn called(&self, name: &str, saved: &SavedNode) -> Option<NodeRef> {
        only(self.names.get(name)?, |node| may_be(node, saved))
    }
}

fn only(nodes: &[&Node], fits: impl Fn(&Node) -> bool) -> Option<NodeRef> {
    let mut fitting = nodes.iter().filter(|node| fits(node));
    let first = fitting.next()?;
    fitting.next().is_none().then_some(first.at)
}

/// Nodes that look for different controllers are in different clusters, whatever their names.
fn may_be(node: &Node, saved: &SavedNode) -> bool {
    let Some(server) = &saved.server else { return true };
    quorum_hosts(node).is_empty() || quorum_hosts(server).is_empty() || share_controller(node, server)
}

fn share_controller(node: &Node, other: &Node) -> bool {
    let theirs: HashSet<_> = quorum_hosts(other).into_iter().collect();
    quorum_hosts(node).iter().any(|host| theirs.contains(host))
}

/// Each part and each end of its name, and what its container, pod or host is called. In lower case.
fn names(model: &Model, node: &Node) -> Vec<String> {
    let ends = node.name.match_indices('/').filter_map(|(at, _)| node.name.get(at + 1..));
    let mut names = Vec::from_iter(node.name.split('/').chain(ends).chain([node.name.as_str()]));

    let endpoints = model.process_of(node).into_iter().flat_map(Process::endpoints);
    names.extend(endpoints.filter_map(|endpoint| endpoint.host.known()));
    if let Some(host) = &node.host {
        names.extend([&host.name].into_iter().chain(&host.address).map(String::as_str));
    }
    distinct(names.into_iter().map(str::to_lowercase))
}
