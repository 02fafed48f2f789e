//! What a node says about its quorum, and how others find it.
//!
//! A voter list refers to its nodes by id, by address or by a port on the same host. Each of these is a
//! [`MatchToken`]: an entry accepts some tokens, a node gives some, and if they have one in common, the entry
//! matches the node. Nodes are therefore matched by lookups instead of comparing each with each.

use std::borrow::Cow;

use super::founding_formats::ByNode;
use super::migrations::{self, migrates};
use super::misspelt;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::network::node_links::initial_voters;
use kraftlint_model::{DeploymentRef, NetworkStack, ResolvedHost, Table};

/// Something by which an entry finds a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum MatchToken {
    /// The id of a controller.
    Id(i32),
    /// An outside address, by its number.
    Address(u32),
    /// This node.
    Node(NodeRef),
    /// A port of a host, by its number, and the id of the node that opens it.
    Local(u32, HostNodePort, HostNodeId),
}

/// The port of a node that uses the ports of its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodePort {
    /// This port.
    Of(u16),
    /// It is unknown.
    Unknown,
    /// Every node gives this, for entries without a port.
    Every,
}

/// The id of such a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodeId {
    /// This id.
    Of(i32),
    /// It is unknown.
    Unknown,
    /// Every node gives this, for entries without an id.
    Every,
}

impl MatchToken {
    /// Does it show that nodes belong together? An id or an unknown port matches nodes anywhere.
    pub(crate) fn joins(self) -> bool {
        matches!(
            self,
            MatchToken::Address(_) | MatchToken::Node(_) | MatchToken::Local(_, HostNodePort::Of(_), _)
        )
    }
}

/// The contents of an entry, independent of its node.
pub(crate) type QuorumEntryText = (Option<i32>, Option<u16>, Option<u32>);

/// One voter or bootstrap server, from the point of view of one node.
#[derive(Debug)]
pub(crate) struct QuorumEntry {
    pub(crate) words: QuorumEntryText,
    /// It refers to the node itself.
    pub(crate) own: bool,
    /// It refers to any node that gives one of these.
    pub(crate) accepts: Vec<MatchToken>,
    /// The number of its address, if that is outside and its port is known.
    pub(crate) outside: Option<u32>,
}

impl QuorumEntry {
    /// The tokens that show that the nodes with them belong together with this one.
    pub(crate) fn joining(&self) -> impl Iterator<Item = MatchToken> {
        self.accepts.iter().copied().filter(|t| t.joins())
    }
}

/// What one node says about its quorum.
#[derive(Debug, Default)]
pub(crate) struct QuorumView {
    /// The entries of the voter list or the bootstrap servers.
    pub(crate) entries: Vec<QuorumEntry>,
    /// The numbers of what nodes of the same cluster share: outside addresses, whole lists.
    pub(crate) keys: Vec<u32>,
    /// Weaker evidence, for nodes that do not form a complete cluster anywhere.
    pub(crate) weak: Vec<u32>,
    /// True if part of the list is unknown.
    pub(crate) incomplete: bool,
    /// How others find it.
    pub(crate) gives: Vec<MatchToken>,
    /// The numbers of the hosts that it claims.
    pub(crate) hosts: Vec<u32>,
}

/// Something that several nodes may have in common.
#[derive(Debug, PartialEq, Eq, Hash)]
enum Common<'m> {
    /// A host that they claim.
    Host(Cow<'m, str>),
    /// An outside address that they refer to.
    Address(Cow<'m, str>, Option<u16>),
    /// `zookeeper.connect`, with the place in which its names count.
    ZooKeeper(String),
    /// A voter list, sorted, with the project in which its names count.
    List(Option<DeploymentRef>, Vec<Cow<'m, str>>),
    /// The same with unknown parts.
    OpenList(DeploymentRef, Vec<Cow<'m, str>>),
    /// A list of voters or bootstrap servers with unknown parts, in the folder of an inventory.
    OfInventory(&'m str, &'m str),
    /// The ids of the voters, sorted.
    Ids(Vec<i32>),
    /// These ids, by their number, in one project.
    IdsIn(u32, DeploymentRef),
    /// These ids in folders that only differ in one name, within a stage.
    IdsNear(u32, String, Option<&'m str>),
    /// The host whose ports they use.
    Machine(&'m NetworkStack),
}

/// Assigns a number to each of them.
#[derive(Debug, Default)]
struct Numbers<'m>(HashMap<Common<'m>, u32>);

impl<'m> Numbers<'m> {
    fn of(&mut self, common: Common<'m>) -> u32 {
        let next = u32::try_from(self.0.len()).unwrap_or(u32::MAX);
        *self.0.entry(common).or_insert(next)
    }
}

/// The views of all nodes.
pub(super) fn views<'m>(model: &'m Model, formats: &'m ByNode<'m>) -> Table<NodeRef, QuorumView> {
    let mut viewer = Viewer { model, formats, numbers: Numbers::default(), asked: HashMap::default() };
    viewer.numbers.0.reserve(4 * model.nodes.len());
    let mut views: Table<_, _> = model.nodes.iter().map(|node| viewer.view(node)).collect();
    for (broker, node) in migrations::left_out(model) {
        let key = viewer.numbers.of(Common::ZooKeeper(format!("of node {node}")));
        for at in [broker, node] {
            views.get_mut(at).into_iter().for_each(|view| view.keys.push(key));
        }
    }
    for (host, ports) in &viewer.asked {
        viewer.answer(host, ports, &mut views);
    }
    views
}

struct Viewer<'m> {
    model: &'m Model,
    formats: &'m ByNode<'m>,
    numbers: Numbers<'m>,
    /// Outside hosts that nodes refer to: the number of the address for each port.
    asked: HashMap<Cow<'m, str>, HashMap<Option<u16>, u32>>,
}

impl<'m> Viewer<'m> {
    fn view(&mut self, node: &'m Node) -> QuorumView {
        let hosts = same_node::hosts(node).map(|h| self.numbers.of(Common::Host(h))).collect();
        let mut view = QuorumView { hosts, ..QuorumView::default() };
        let in_quorum = may_join_quorum(node);
        if let Some(setting) = node.settings.get("zookeeper.connect")
            && let Some(text) = setting.value.known().map(str::trim).filter(|t| !t.is_empty())
            && (!in_quorum || migrates(node))
        {
            // A name without dots is only valid in its project or on its host; elsewhere it is a different one.
            let scope = match node.process {
                _ if text.contains('.') => String::new(),
                Some(at) => format!("in {} ", at.deployment),
                None => format!("below {} ", node.folder),
            };
            view.keys.push(self.numbers.of(Common::ZooKeeper(scope + &text.to_lowercase())));
        }

        view.gives.push(MatchToken::Node(node.at));
        if !in_quorum {
            return view;
        }
        if node.may_be_controller() {
            view.gives.extend(node.id().map(MatchToken::Id));
        }
        if let Some(machine) = self.machine(node) {
            let ids = [node.id().map_or(HostNodeId::Unknown, HostNodeId::Of), HostNodeId::Every];
            let ports = opened(node).into_iter().chain([HostNodePort::Every]);
            view.gives.extend(ports.flat_map(|p| ids.map(|id| MatchToken::Local(machine, p, id))));
        }

        if let Some((setting, voters)) = node.voters() {
            view.incomplete |= voters.incomplete;
            let (mut spelled, mut ids) = (Vec::new(), Vec::new());
            for v in voters.iter() {
                view.entries.push(self.entry(node, v.id, v.host(), v.port()));
                spelled.push(address::lower(v.entry.as_str()));
                ids.extend(v.id);
            }
            spelled.order();
            ids.order();
            let outside = view.entries.iter().all(|e| e.outside.is_some());
            // A list with a single loopback voter is in every example, and names in one project mean nothing in
            // another.
            if !setting.value.slice().has_hole() {
                if outside || spelled.len() > 1 {
                    let deployment = if outside { None } else { node.process.map(|at| at.deployment) };
                    view.keys.push(self.numbers.of(Common::List(deployment, spelled)));
                }
            } else if let Some(at) = node.process {
                view.keys.push(self.numbers.of(Common::OpenList(at.deployment, spelled)));
            }
            // Every example has the voters 1, 2 and 3, so this only counts for neighbours.
            if ids.len() > 1 {
                let ids = self.numbers.of(Common::Ids(ids));
                let unit = node.process.map(|at| Common::IdsIn(ids, at.deployment));
                let stage = path::parent(&node.name).split('/').find(|folder| by_name::is_stage(folder));
                let near = by_name::patterns(&node.name).map(|p| Common::IdsNear(ids, p, stage));
                view.weak.extend(unit.into_iter().chain(near).map(|key| self.numbers.of(key)));
            }
        } else if let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
            view.incomplete |= setting.value.slice().has_hole();
            for server in voter::bootstrap_servers(setting.value.slice()) {
                if let Some(a) = server.address {
                    let host = a
                        .host
                        .known()
                        .map(|host| misspelt::service_for(self.model, node, host).unwrap_or(host));
                    view.entries.push(self.entry(node, None, host, a.port()));
                }
            }
        }

        // Bootstrap servers need not name all controllers.
        let in_scripts = self.formats.get(&node.at).into_iter().flatten().copied();
        let voters =
            initial_voters::entries_in(node, node.formats.iter().chain(in_scripts)).unwrap_or_default();
        if voters.len() > view.entries.len() {
            view.entries =
                voters.iter().map(|one| self.entry(node, one.id, one.host(), one.port())).collect();
        }

        view.keys.extend(view.entries.iter().filter_map(|e| e.outside));
        if let Some((host, list)) =
            node.host.as_ref().zip(node.quorum_list()).filter(|(_, list)| list.known().is_none())
        {
            view.keys.push(self.numbers.of(Common::OfInventory(&host.inventory, list.as_str())));
        }
        view
    }

    /// The number of the host whose ports the node uses, if other nodes may use them too.
    fn machine(&mut self, node: &'m Node) -> Option<u32> {
        let is_on_host = matches!(
            node.stack,
            NetworkStack::SomeHost | NetworkStack::HostOfProject(_) | NetworkStack::Host(_)
        );
        is_on_host.then(|| self.numbers.of(Common::Machine(&node.stack)))
    }

    fn entry(
        &mut self,
        node: &'m Node,
        id: Option<i32>,
        host: Option<&'m str>,
        port: Option<u16>,
    ) -> QuorumEntry {
        let mut entry =
            QuorumEntry { words: (id, port, None), own: false, accepts: Vec::new(), outside: None };
        entry.accepts.extend(id.map(MatchToken::Id));
        let Some(host) = host else { return entry };
        // A connection to 0.0.0.0 stays in the container.
        let host =
            if host == "0.0.0.0" && node.stack == NetworkStack::Container { "localhost" } else { host };
        match self.model.resolve(node, host) {
            ResolvedHost::Own => {
                // Its own name or loopback: the node itself, if it opens that port for the quorum.
                let loopback = address::is_loopback(host);
                entry.own = may_be(node, id) && (listens(node, port) || id.is_none() && !loopback);
                entry.own &= loopback || node.may_be_controller();
                if let Some(machine) = self.machine(node)
                    && loopback
                {
                    let ports = port
                        .map_or([HostNodePort::Every; 2], |p| [HostNodePort::Of(p), HostNodePort::Unknown]);
                    let ids =
                        id.map_or([HostNodeId::Every; 2], |id| [HostNodeId::Of(id), HostNodeId::Unknown]);
                    let all = ports.iter().flat_map(|p| ids.map(|id| MatchToken::Local(machine, *p, id)));
                    entry.accepts.extend(all);
                }
            }
            ResolvedHost::Node(other) => entry.accepts.push(MatchToken::Node(other.at)),
            ResolvedHost::Outside(host) if self.model.is_of_other_setup(node, &host) => {}
            ResolvedHost::Outside(host) => {
                let is_claimed = !self.model.claimed(&host).is_empty();
                if !is_claimed
                    && let Some(at) = node.process
                    && let Some(other) = self.model.out_of_reach(at, &host)
                {
                    entry.accepts.push(MatchToken::Node(other.at));
                }

                let ports = self.asked.entry(host.clone()).or_default();
                let address =
                    *ports.entry(port).or_insert_with(|| self.numbers.of(Common::Address(host, port)));
                entry.accepts.push(MatchToken::Address(address));
                entry.outside = port.map(|_| address);
                entry.words.2 = entry.outside;
            }
            ResolvedHost::OtherService | ResolvedHost::Unknown => {}
        }
        entry
    }

    /// Records by which of the requested addresses nodes that claim `host` are found.
    fn answer(&self, host: &str, asked: &HashMap<Option<u16>, u32>, views: &mut Table<NodeRef, QuorumView>) {
        let claimed = self.model.claimed(host).iter().filter_map(|n| self.model.node(*n));
        let claimed: Vec<&Node> = claimed.filter(|node| may_join_quorum(node)).collect();
        for node in &claimed {
            let Some(view) = views.get_mut(node.at) else { continue };
            let opened = opened(node);
            // If only one node claims the host, it matches even if its port is wrong; otherwise the port
            // decides.
            if claimed.len() == 1 || opened.contains(&HostNodePort::Unknown) {
                view.gives.extend(asked.values().copied().map(MatchToken::Address));
                continue;
            }
            let mut found: Vec<u32> = asked.get(&None).copied().into_iter().collect();
            let mut add = |port: u16| found.extend(asked.get(&Some(port)));
            for port in opened {
                if let HostNodePort::Of(port) = port {
                    add(port);
                }
            }
            let process = self.model.process_of(node);
            for range in process.into_iter().flat_map(|s| &s.instance.ports).filter_map(|p| p.published) {
                if range.count() <= asked.len() {
                    (range.start..=range.end).for_each(&mut add);
                } else {
                    asked.keys().flatten().copied().filter(|p| range.covers(*p)).for_each(&mut add);
                }
            }
            found.order();
            found.dedup();
            view.gives.extend(found.into_iter().map(MatchToken::Address));
        }
    }
}

/// The ports that a node opens, or may open, for its quorum.
fn opened(node: &Node) -> Vec<HostNodePort> {
    let Some(listeners) = quorum_listeners(node) else { return vec![HostNodePort::Unknown] };
    listeners.iter().map(|l| l.port().map_or(HostNodePort::Unknown, HostNodePort::Of)).collect()
}

/// Does `node` open `port` for the quorum (or for anything, if its controller listeners are unknown)?
fn listens(node: &Node, port: Option<u16>) -> bool {
    let Some(port) = port else { return true };
    let has = |all: Vec<Listener<'_>>| all.iter().any(|l| l.port().is_none_or(|p| p == port));
    quorum_listeners(node).is_none_or(has)
}

/// Can the node be part of a quorum? A ZooKeeper-mode broker cannot, unless it is migrating.
fn may_join_quorum(node: &Node) -> bool {
    let is_set = |key: &str| node.settings.get(key).is_some_and(|s| !s.value.as_str().trim().is_empty());
    is_set("process.roles") || !is_set("zookeeper.connect") || migrates(node)
}

/// Can the node be the voter with that id?
fn may_be(node: &Node, id: Option<i32>) -> bool {
    id.is_none() || node.id().is_none() || node.id() == id
}

/// The listeners that the quorum may use: all, if no setting names them. `None` if they are unknown.
fn quorum_listeners(node: &Node) -> Option<Vec<Listener<'_>>> {
    if node.controller_names().is_some() {
        return node.controller_listeners();
    }
    node.listeners().filter(|(_, l)| !l.incomplete).map(|(_, l)| l.iter().collect())
}
