//! Decides which nodes form a cluster.
//!
//! `--one-cluster` and each `[[cluster]]` in `kraftlint.toml` take their nodes first, and an operator's nodes are grouped by their
//! resources. The other nodes are split into sets that never mix, such as different overlays or inventories (`stages`). Within each
//! set:
//!
//! 1. A cluster is complete in the smallest scope (project or file, folder, parent folder …) in which each voter or bootstrap server
//!    has a node (`Grouper::close`).
//! 2. The remaining nodes join the nodes with which they share a voter or bootstrap server (`Grouper::join`).
//! 3. A node that a wrong voter or a repeated id has cut off joins the nodes next to it (`strays`).
//! 4. Nodes that name no quorum are grouped by the location of their files (`side_by_side`).
//!
//! Property files that may be unused are added last (`beside_containers`). Two complete clusters of several nodes each are never
//! merged: ten examples in one folder are ten clusters. Step 3 may move a single node that is complete by itself.

use std::borrow::Cow;
use std::collections::BTreeSet;

use super::members::{
    CompleteClusterIndex, CopiedNodes, DuplicateIndex, GivenTokens, PartialCluster, QuorumViews,
};
use super::quorum_view::{self, MatchToken, QuorumEntry, QuorumView};
use super::scopes::{GroupingScope, GroupingScopes};
use super::{beside_containers, copied_list, founding_formats, side_by_side, strays};
use crate::options::LoadOptions;
use crate::select::server_files::ServerFileSelection;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::kafka::list;
use kraftlint_model::{Cluster, Clusters, Table};
use kraftlint_reading::sort::DisjointSets;

const ALONE: &str = "no other node uses the same controllers";

/// The nodes that are only in their clusters by a guess.
#[derive(Default)]
pub(crate) struct GuessedMembers {
    /// Nodes that name no quorum, or only containers, and were grouped because their files are next to each other.
    pub(crate) side_by_side: Vec<NodeRef>,
    /// Groups of nodes that joined a cluster because they list the same voter. Each group would otherwise be a cluster of its own.
    pub(crate) by_voter: Vec<Vec<NodeRef>>,
}

/// Groups the nodes of `model` into clusters.
pub(crate) fn group(
    model: &Model,
    sources: &Sources,
    options: &LoadOptions<'_>,
    scripts: &[LocatedScript],
    selected: &ServerFileSelection,
    root_name: &str,
) -> (Clusters, GuessedMembers) {
    let mut clusters = Vec::new();
    let mut free: Vec<NodeRef> = model.nodes.refs().collect();
    let is_among = |at: &NodeRef, is_wanted: &dyn Fn(&FileId) -> bool| {
        model.node(*at).is_some_and(|node| node.process.is_none() && is_wanted(&node.anchor.file))
    };
    // These property files describe the containers' cluster a second time, so they stay separate whatever the user declares.
    let second = Vec::from_iter(
        free.extract_if(.., |at| is_among(at, &|file| selected.in_second_cluster.contains(file))),
    );
    if options.one_cluster {
        let all = by_stage(model, std::mem::take(&mut free));
        clusters.extend(all.map(|(_, nodes)| cluster(nodes, "--one-cluster was passed".into(), true)));
    }
    for wanted in options.clusters {
        let inside = |n: &NodeRef| {
            let files = model.nodes.get(*n).map_or(&[][..], |n| &n.files);
            files.iter().any(|f| wanted.paths.iter().any(|p| path::is_below(sources.name(*f), p)))
        };
        let (nodes, rest): (Vec<_>, Vec<_>) = free.iter().copied().partition(inside);
        free = rest;
        for (stage, nodes) in by_stage(model, nodes) {
            let mut declared = cluster(nodes, "the cluster is declared in kraftlint.toml".into(), true);
            declared.name = match &wanted.name {
                Some(name) if !stage.is_empty() => path::child(name, stage),
                name => name.clone().unwrap_or_default(),
            };
            clusters.push(declared);
        }
    }
    let member = |n: &NodeRef| model.nodes.get(*n)?.member.as_deref();
    let (operated, mut free): (Vec<NodeRef>, Vec<NodeRef>) =
        free.into_iter().partition(|n| member(n).is_some());
    // A file that may be unused must not affect how the other nodes are grouped, or what their cluster is called.
    let in_doubt = Vec::from_iter(
        free.extract_if(.., |at| is_among(at, &|file| selected.containers.contains_key(file))),
    );
    free.extend(second);
    free.order();
    let views = quorum_view::views(model, &founding_formats::find(model, sources, scripts));
    let mut grouper = Grouper::new(&model.nodes, &views, sources);
    let mut guesses = GuessedMembers::default();
    for stage in setups(model, free, sources, options).flat_map(|nodes| stages(model, nodes, selected)) {
        grouper.run(&stage);
        let mut found = grouper.finish(&stage);
        copied_list::separate(&mut found, model);
        guesses.by_voter.extend(strays::join_strays(&mut found, model, sources));
        guesses.side_by_side.extend(side_by_side::join(&mut found, model, sources));
        guesses.side_by_side.extend(beside_containers::join_brokers(&mut found, model));
        clusters.extend(found);
    }
    for cluster in &mut clusters {
        add_reasons(cluster, model, selected);
        cluster.complete = grouper.closes(&cluster.nodes.iter().copied().collect());
        if cluster.name.is_empty() {
            cluster.name = name(model, &cluster.nodes, root_name);
        }
    }
    if !in_doubt.is_empty() {
        for alone in beside_containers::add_to_containers(&mut clusters, model, in_doubt, selected) {
            let name = name(model, &[alone], root_name);
            clusters.push(Cluster { name, ..cluster(vec![alone], ALONE.into(), false) });
        }
        for cluster in &mut clusters {
            cluster.complete |= grouper.closes(&cluster.nodes.iter().copied().collect());
        }
    }
    for nodes in operated.chunk_by(|a, b| member(a).map(|own| own.first) == member(b).map(|own| own.first)) {
        clusters.extend(nodes.first().and_then(member).map(|own| Cluster {
            name: own.cluster.clone(),
            complete: own.is_whole,
            ..cluster(nodes.to_vec(), "an operator creates these nodes from the same resources".into(), false)
        }));
    }
    clusters.order_by_key(|c| c.nodes.first().copied());
    // Cluster names must be unique in a run.
    let mut seen: HashMap<String, usize> = HashMap::default();
    for cluster in &mut clusters {
        let count = seen.entry(cluster.name.clone()).or_insert(0);
        *count += 1;
        if *count > 1 {
            cluster.name = format!("{}#{count}", cluster.name);
        }
    }
    (clusters.into(), guesses)
}

/// Splits nodes that the user has declared as one cluster by their Compose stage. If there is only one stage, its name is left empty.
fn by_stage(model: &Model, nodes: Vec<NodeRef>) -> impl Iterator<Item = (&str, Vec<NodeRef>)> {
    let has_several = distinct(nodes.iter().map(|node| compose_stage(model, *node))).len() > 1;
    let mut stages = Groups::default();
    for node in nodes {
        stages.add(if has_several { compose_stage(model, node) } else { "" }, node);
    }
    stages.into_iter()
}

/// The name of the node's Compose stage, or an empty string.
fn compose_stage(model: &Model, node: NodeRef) -> &str {
    model.node(node).and_then(|node| model.stage_of(node.process)).map_or("", |stage| &stage.name)
}

/// Records why a node is in the cluster even though its file looks unused.
fn add_reasons(cluster: &mut Cluster, model: &Model, selected: &ServerFileSelection) {
    if cluster.declared {
        return;
    }

    for node in cluster.nodes.iter().filter_map(|at| model.node(*at)) {
        if let Some(reason) = selected.reasons.get(&node.anchor.file) {
            cluster.evidence.push(format!("{node} {reason}"));
        }
    }
}

/// Splits the nodes by the setup that the caller has assigned to their files. Files on a disk all have the same, empty setup.
fn setups(
    model: &Model,
    free: Vec<NodeRef>,
    sources: &Sources,
    options: &LoadOptions<'_>,
) -> impl Iterator<Item = Vec<NodeRef>> {
    let mut setups = Groups::default();
    for node in free.into_iter().filter_map(|at| model.node(at)) {
        let caveat = options.caveats.files.get(sources.name(node.anchor.file));
        setups.add(caveat.map_or("", |caveat| &caveat.setup), node.at);
    }
    setups.into_values()
}

/// Splits the nodes into sets that never share a cluster: one for each Helm release, overlay, inventory, variant or Compose stage.
///
/// Each step of a migration is also a set, if several hosts have a folder for it: `host1/step-2` and `host2/step-2`.
/// The nodes that belong to none of these come first.
fn stages(
    model: &Model,
    free: Vec<NodeRef>,
    selected: &ServerFileSelection,
) -> impl Iterator<Item = Vec<NodeRef>> {
    let nodes = &model.nodes;
    let folder =
        |n: NodeRef| path::upwards(&nodes.get(n)?.folder).find(|f| by_name::is_step(path::file_name(f)));
    let mut copies: HashMap<&str, HashSet<&str>> = HashMap::default();
    for folder in free.iter().filter_map(|n| folder(*n)) {
        copies.entry(path::file_name(folder)).or_default().insert(folder);
    }
    let divided = divided_inventories(model);
    let mut stages = Groups::default();
    for n in free {
        let host = nodes.get(n).and_then(|node| node.host.as_deref());
        let inventory = host.map(|host| {
            (without_roles(&host.inventory), divided.contains(&host.inventory).then_some(&host.groups))
        });
        let stage =
            folder(n).map(path::file_name).filter(|name| copies.get(name).is_some_and(|all| all.len() > 1));
        let maker = nodes.get(n).and_then(|node| maker(model, node));
        let variant = nodes.get(n).and_then(|node| selected.variants.get(&node.anchor.file));
        stages.add((inventory, maker, stage, variant, compose_stage(model, n)), n);
    }
    stages.into_values()
}

/// The Helm release or overlay that produced the node's pod, or its ConfigMap if nothing else is known about the node.
fn maker<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    match model.deployment_of(node.process) {
        Some(deployment) => deployment.maker(),
        None if model.variants.made.contains_key(&node.folder) => Some(&node.folder),
        None => None,
    }
}

/// The path of an inventory without the folders that name a role, because the hosts in `broker/` and in `controller/` are not
/// alternatives.
fn without_roles(inventory: &str) -> Vec<&str> {
    let is_role = |folder: &str| {
        ["broker", "controller"].contains(&folder.trim_start_matches("kafka-").trim_end_matches('s'))
    };
    inventory.split('/').filter(|folder| !folder.is_empty() && !is_role(folder)).collect()
}

/// The inventories that contain several clusters whose voters are unknown. The evidence is that controllers in different groups have
/// the same id.
fn divided_inventories(model: &Model) -> HashSet<&String> {
    let mut controllers: HashMap<&String, Vec<&Node>> = HashMap::default();
    for node in model.nodes.iter() {
        if let Some(host) = &node.host
            && node.is_controller()
            && node.quorum_list().is_none_or(|list| list.known().is_none())
        {
            controllers.entry(&host.inventory).or_default().push(node);
        }
    }
    controllers.retain(|_, nodes| repeat_id_across_groups(nodes) && !fill_one_quorum(nodes));
    controllers.into_keys().collect()
}

fn repeat_id_across_groups(nodes: &[&Node]) -> bool {
    let mut groups = HashMap::default();
    let mut ids = nodes.iter().filter_map(|node| node.host.as_deref().zip(node.id()));
    ids.any(|(host, id)| *groups.entry(id).or_insert(&host.groups) != &host.groups)
}

/// Whether each controller lists as many voters as there are controllers. A repeated id is then a mistake, not a second cluster.
fn fill_one_quorum(controllers: &[&Node]) -> bool {
    let entries = |node: &Node| Some(list::filled(node.quorum_list()?.slice()).count());
    controllers.iter().all(|node| entries(node) == Some(controllers.len()))
}

fn cluster(nodes: Vec<NodeRef>, why: String, declared: bool) -> Cluster {
    Cluster { nodes, evidence: vec![why], declared, ..Cluster::default() }
}

/// A name that the user recognises: that of the project or file for a single host, otherwise that of the folder
/// that contains all nodes.
fn name(model: &Model, nodes: &[NodeRef], root_name: &str) -> String {
    let members: Vec<&Node> = nodes.iter().filter_map(|n| model.nodes.get(*n)).collect();
    if let [only] = members.as_slice() {
        return only.name.clone();
    }
    let mut names = members.iter().map(|n| n.name.as_str());
    let first = names.next().map_or("", path::parent);
    let common = names.fold(first, path::common);
    if common.is_empty() { root_name.to_owned() } else { common.to_owned() }
}

/// Merges nodes into groups, which become the clusters. Each node starts as a group of its own.
struct Grouper<'m> {
    all: QuorumViews<'m>,
    /// The group of each node, identified by the group's first node, its *root*.
    group: Table<NodeRef, NodeRef>,
    /// The nodes of each group, by its root. Only merged groups are stored.
    members: HashMap<NodeRef, BTreeSet<NodeRef>>,
    /// The roots of the groups that are complete clusters.
    closed: HashSet<NodeRef>,
    /// The roots of the groups that have a broker.
    serving: HashSet<NodeRef>,
    /// Why the nodes of each group belong together, for display.
    evidence: HashMap<NodeRef, String>,
    /// How often groups were changed.
    changes: usize,
}

impl<'m> Grouper<'m> {
    fn new(
        nodes: &'m Table<NodeRef, Node>,
        views: &'m Table<NodeRef, QuorumView>,
        sources: &'m Sources,
    ) -> Grouper<'m> {
        let serving = nodes.iter().filter(|n| n.is_broker()).map(|n| n.at);
        Grouper {
            all: QuorumViews { nodes, views, sources },
            group: nodes.refs().collect(),
            members: HashMap::default(),
            closed: HashSet::default(),
            serving: serving.collect(),
            evidence: HashMap::default(),
            changes: 0,
        }
    }

    /// Runs both passes over the `free` nodes, each from the smallest scope to the largest.
    fn run(&mut self, free: &[NodeRef]) {
        let scopes = GroupingScopes::of(self.all, free);
        for pass in [Grouper::close, Grouper::join] {
            scopes.walk(|scope| {
                let before = self.changes;
                pass(self, scope);
                self.changes != before
            });
        }
    }

    /// Turns the groups of the `free` nodes into clusters.
    fn finish(&mut self, free: &[NodeRef]) -> Vec<Cluster> {
        let mut roots = Groups::default();
        for n in free {
            roots.add(self.root(*n), *n);
        }
        let mut out = Vec::new();
        for (root, nodes) in roots {
            let why = self.evidence.remove(&root).unwrap_or_else(|| ALONE.into());
            out.push(Cluster { complete: self.closed.contains(&root), ..cluster(nodes, why, false) });
        }
        out
    }

    fn root(&self, node: NodeRef) -> NodeRef {
        self.group.get(node).copied().unwrap_or(node)
    }

    /// All nodes in the group of `node`.
    fn of(&self, node: NodeRef) -> BTreeSet<NodeRef> {
        let root = self.root(node);
        self.members.get(&root).cloned().unwrap_or_else(|| BTreeSet::from([node]))
    }

    fn is_closed(&self, node: NodeRef) -> bool {
        self.closed.contains(&self.root(node))
    }

    /// Makes `nodes` one group, and records the reason and whether the group is complete.
    fn persist(&mut self, nodes: BTreeSet<NodeRef>, why: String, closed: bool) {
        let Some(root) = nodes.first().copied() else { return };
        self.changes += 1;
        let mut serves = false;
        for n in &nodes {
            let old = self.root(*n);
            self.members.remove(&old);
            self.closed.remove(&old);
            serves |= self.serving.contains(&old);
            if let Some(g) = self.group.get_mut(*n) {
                *g = root;
            }
        }
        if closed {
            self.closed.insert(root);
        }
        if serves {
            self.serving.insert(root);
        }
        self.evidence.insert(root, why);
        self.members.insert(root, nodes);
    }

    /// Does every voter or bootstrap server of `members` have a node among them?
    fn closes(&self, members: &BTreeSet<NodeRef>) -> bool {
        let views = || members.iter().filter_map(|n| self.all.views.get(*n));
        if views().any(|c| c.incomplete) || views().all(|c| c.entries.is_empty()) {
            return false;
        }
        let given = GivenTokens::by(self.all, members);
        views().flat_map(|c| &c.entries).all(|e| given.answers(e))
    }

    /// The connected components of `nodes`: those that share an address or a list, or refer to each other.
    fn components(&self, nodes: &[NodeRef], weak: bool) -> Vec<BTreeSet<NodeRef>> {
        if let [only] = nodes {
            return vec![BTreeSet::from([*only])];
        }
        let views = || nodes.iter().enumerate().filter_map(|(i, n)| Some((i, self.all.views.get(*n)?)));
        let mut parts = DisjointSets::new(nodes.len());
        let mut keys: HashMap<u32, usize> = HashMap::default();
        // Each address that nodes refer to, and the first node that has it.
        let mut asked: HashMap<MatchToken, Option<usize>> = HashMap::default();
        for (i, view) in views() {
            let more = if weak { view.weak.as_slice() } else { &[] };
            for key in view.keys.iter().chain(more) {
                parts.join(i, *keys.entry(*key).or_insert(i));
            }
            asked.extend(view.entries.iter().flat_map(QuorumEntry::joining).map(|t| (t, None)));
        }
        for (i, view) in views() {
            for token in &view.gives {
                if let Some(first) = asked.get_mut(token) {
                    parts.join(i, *first.get_or_insert(i));
                }
            }
        }
        for (i, view) in views() {
            for token in view.entries.iter().flat_map(QuorumEntry::joining) {
                if let Some(Some(first)) = asked.get(&token) {
                    parts.join(i, *first);
                }
            }
        }
        let sets = parts.sets().into_iter();
        sets.map(|set| set.into_iter().filter_map(|i| nodes.get(i).copied()).collect()).collect()
    }

    /// First pass: finds the clusters that are complete in this scope.
    fn close(&mut self, scope: &GroupingScope<'_>) {
        let (shut, open): (Vec<NodeRef>, Vec<NodeRef>) =
            scope.members.iter().partition(|n| self.is_closed(**n));
        if open.is_empty() {
            return;
        }
        let mut closed: Option<CompleteClusterIndex> = None;
        for part in self.components(&open, false) {
            let given = GivenTokens::by(self.all, &part);
            let mut lacks = false;
            let mut whole = Whole::new(part.clone());
            // A node in an incomplete cluster may belong to a group that seemed complete on its own, because that group was a majority.
            // The evidence is a shared address.
            for entry in part.iter().flat_map(|n| self.all.entries(*n)).filter(|e| !given.answers(e)) {
                lacks = true;
                if shut.is_empty() {
                    break;
                }
                let closed = closed.get_or_insert_with(|| CompleteClusterIndex::new(self.all, &shut));
                let has_broker = |n: NodeRef| self.serving.contains(&self.root(n));
                let alone = closed.at_address(entry).or_else(|| closed.on_machine(entry, has_broker));
                alone.into_iter().for_each(|alone| whole.take_in(self, alone));
            }
            let whole = whole.members;
            if !(lacks && whole.len() == part.len()) && self.closes(&whole) {
                let voters = self.voter_count(&whole);
                let why = match voters {
                    1 => format!("the only voter is defined in {scope}"),
                    n => format!("all {n} controllers that these nodes list are defined in {scope}"),
                };
                self.persist(whole, why, true);
            }
        }
    }

    fn voter_count(&self, members: &BTreeSet<NodeRef>) -> usize {
        members.iter().map(|n| self.all.entries(*n).len()).max().unwrap_or(0)
    }

    /// Second pass: joins nodes that share an entry, if that gives more voters a node or does not cause an id
    /// conflict.
    fn join(&mut self, scope: &GroupingScope<'_>) {
        let (shut, open): (Vec<NodeRef>, Vec<NodeRef>) =
            scope.members.iter().partition(|n| self.is_closed(**n));
        if open.is_empty() {
            return;
        }
        if !shut.is_empty() {
            let closed = CompleteClusterIndex::new(self.all, &shut);
            for part in self.components(&open, false) {
                // Not every entry has a node, but one of them may be in a cluster that was complete without
                // these.
                let mut whole = Whole::new(part.clone());
                for entry in part.iter().flat_map(|n| self.all.entries(*n)) {
                    closed.at_address(entry).into_iter().for_each(|alone| whole.take_in(self, alone));
                }
                if whole.members.len() > part.len() {
                    let why = format!(
                        "these nodes in {scope} have voters in common, although not every voter matches a node"
                    );
                    self.persist(whole.members, why, true);
                }
            }
        }
        let open: Vec<NodeRef> = scope.members.iter().copied().filter(|n| !self.is_closed(*n)).collect();
        if open.len() < 2 {
            return;
        }
        for part in self.components(&open, true) {
            let mut roots = HashSet::default();
            let firsts: Vec<NodeRef> = part.iter().copied().filter(|n| roots.insert(self.root(*n))).collect();
            let groups: Vec<BTreeSet<NodeRef>> = firsts.into_iter().map(|n| self.of(n)).collect();
            let Some((first, rest)) = groups.split_first().filter(|(_, rest)| !rest.is_empty()) else {
                continue;
            };
            let all = self.all;
            let all_single = groups.iter().all(|g| g.len() == 1);
            let mut whole = first.clone();
            let mut crowd = PartialCluster::of(all, first);
            let mut doubles = DuplicateIndex::default();
            doubles.add(all, first);
            let mut copies: Option<CopiedNodes> = None;
            let mut behind = Vec::new();
            for group in rest {
                let clash = group.iter().any(|n| all.id(*n).is_some_and(|id| crowd.has_id(id)));
                let says_where = |n: &NodeRef| all.views.get(*n).is_some_and(|c| !c.hosts.is_empty());
                let mut is_double = |n: NodeRef| {
                    says_where(&n)
                        && doubles.of(all, n).filter(says_where).any(|other| {
                            let copies = copies.get_or_insert_with(|| CopiedNodes::among(all, &part));
                            !copies.has(all, n, other)
                        })
                };
                let may_clash = clash && all_single && !group.iter().any(|n| is_double(*n));
                if !clash || may_clash || crowd.gains(&PartialCluster::of(all, group)) {
                    crowd.add(all, group);
                    doubles.add(all, group);
                    whole.extend(group);
                } else {
                    behind.push(group);
                }
            }
            // The remaining nodes keep their group.
            for group in behind {
                self.persist(group.clone(), format!("these nodes in {scope} have voters in common"), false);
            }
            if whole.len() > 1 {
                let why = format!(
                    "these nodes in {scope} have voters in common, although not every voter matches a node"
                );
                self.persist(whole, why, false);
            }
        }
    }
}

/// The nodes of incomplete clusters, and the complete groups that they absorb.
struct Whole {
    members: BTreeSet<NodeRef>,
    doubles: Option<DuplicateIndex>,
    /// Groups that do not fit, and will not fit with more members either.
    refused: HashSet<NodeRef>,
}

impl Whole {
    fn new(members: BTreeSet<NodeRef>) -> Whole {
        Whole { members, doubles: None, refused: HashSet::default() }
    }

    /// Adds the group of `other`, unless both contain the same node in different configurations: these are two
    /// examples, not one cluster.
    fn take_in(&mut self, grouper: &Grouper<'_>, other: NodeRef) {
        let root = grouper.root(other);
        if self.members.contains(&other) || self.refused.contains(&root) {
            return;
        }
        let all = grouper.all;
        let doubles = self.doubles.get_or_insert_with(|| {
            let mut doubles = DuplicateIndex::default();
            doubles.add(all, &self.members);
            doubles
        });
        let group = grouper.of(other);
        if group.iter().any(|n| doubles.of(all, *n).next().is_some()) {
            self.refused.insert(root);
        } else {
            doubles.add(all, &group);
            self.members.extend(group);
        }
    }
}

/// The servers in the list of a client or topic, which determine its cluster.
pub(crate) fn servers(value: &kraftlint_reading::text::Text) -> Vec<(Option<Cow<'_, str>>, Option<u16>)> {
    list::filled(value.slice())
        .filter_map(|e| {
            let a = address::host_port(e)?;
            Some((a.host.known().map(address::lower), a.port()))
        })
        .collect()
}
