//! What a node says about its quorum, and how others find it.
//!
//! A voter list refers to its nodes by id, by address or by a port on the same host. Each of these is a
//! [`MatchToken`]: an entry accepts some tokens, a node gives some, and if they have one in common, the entry
//! matches the node. Nodes are therefore matched by lookups instead of comparing each with each.

use std::borrow::Cow;

use super::founding_formats::FormatsByNode;
use super::migrations::{self, migrates};
use super::misspelt;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter::{self, VoterList};
use kraftlint_model::network::node_links::initial_voters;
use kraftlint_model::{DeploymentRef, NetworkStack, ResolvedHost, Table};

/// Something by which an entry finds a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum MatchToken {
    /// The id of a controller.
    Id(i32),
    /// An outside address, by its number.
    Address(u32),
    /// A node that the host name resolves to.
    Node(NodeRef),
    /// A port of a host, by its number, and the id of the node that opens it.
    Local(u32, HostNodePort, HostNodeId),
}

/// The port of a node that uses the ports of its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodePort {
    Of(u16),
    Unknown,
    /// Every node gives this, for entries without a port.
    Every,
}

/// The id of a node that uses the ports of its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodeId {
    Of(i32),
    Unknown,
    /// Every node gives this, for entries without an id.
    Every,
}

impl MatchToken {
    /// Returns `true` if a match on this token shows that nodes belong together. An id or an unknown port matches nodes anywhere.
    pub(crate) fn joins(self) -> bool {
        matches!(
            self,
            MatchToken::Address(_) | MatchToken::Node(_) | MatchToken::Local(_, HostNodePort::Of(_), _)
        )
    }
}

/// The contents of an entry, independent of its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct QuorumEntryText {
    id: Option<i32>,
    port: Option<u16>,
    /// See [`QuorumEntry::outside`].
    outside: Option<u32>,
}

/// One voter or bootstrap server, from the point of view of one node.
#[derive(Debug)]
pub(crate) struct QuorumEntry {
    pub(crate) text: QuorumEntryText,
    /// Whether the entry refers to the node that lists it.
    pub(crate) own: bool,
    /// The entry refers to any node that gives one of these tokens.
    pub(crate) accepts: Vec<MatchToken>,
    /// The number of the entry's address, if that is outside the project and its port is known.
    pub(crate) outside: Option<u32>,
}

impl QuorumEntry {
    /// Returns the accepted tokens whose nodes belong together with the entry's node; see [`MatchToken::joins`].
    pub(crate) fn joining(&self) -> impl Iterator<Item = MatchToken> {
        self.accepts.iter().copied().filter(|token| token.joins())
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
    /// The tokens by which entries find the node.
    pub(crate) gives: Vec<MatchToken>,
    /// The numbers of the hosts that the node claims.
    pub(crate) hosts: Vec<u32>,
}

/// Something that several nodes may have in common.
#[derive(Debug, PartialEq, Eq, Hash)]
enum SharedValue<'m> {
    /// A host that the nodes claim.
    Host(Cow<'m, str>),
    /// An outside address that the nodes refer to.
    Address(Cow<'m, str>, Option<u16>),
    /// `zookeeper.connect`, with the project or folder in which its names are valid.
    ZooKeeper(String),
    /// A voter list, sorted, with the project in which its names are valid.
    List(Option<DeploymentRef>, Vec<Cow<'m, str>>),
    /// A voter list with unknown parts, sorted, with its project.
    OpenList(DeploymentRef, Vec<Cow<'m, str>>),
    /// A list of voters or bootstrap servers with unknown parts, in the folder of an inventory.
    OfInventory(&'m str, &'m str),
    /// The ids of the voters, sorted.
    Ids(Vec<i32>),
    /// The number of a list of voter ids, in one project.
    IdsIn(u32, DeploymentRef),
    /// The number of a list of voter ids, in folders that only differ in one name, within a stage.
    IdsNear(u32, String, Option<&'m str>),
    /// The host whose ports the nodes use.
    Machine(&'m NetworkStack),
}

/// Interns each [`SharedValue`] as a number.
#[derive(Debug, Default)]
struct Numbers<'m>(HashMap<SharedValue<'m>, u32>);

impl<'m> Numbers<'m> {
    fn of(&mut self, value: SharedValue<'m>) -> u32 {
        let next = u32::try_from(self.0.len()).unwrap_or(u32::MAX);
        *self.0.entry(value).or_insert(next)
    }
}

/// The views of all nodes.
pub(super) fn views<'m>(model: &'m Model, formats: &'m FormatsByNode<'m>) -> Table<NodeRef, QuorumView> {
    let mut builder = ViewBuilder { model, formats, numbers: Numbers::default(), asked: HashMap::default() };
    builder.numbers.0.reserve(4 * model.nodes.len());
    let mut views: Table<_, _> = model.nodes.iter().map(|node| builder.view(node)).collect();
    for (broker, node) in migrations::left_out(model) {
        let key = builder.numbers.of(SharedValue::ZooKeeper(format!("of node {node}")));
        for at in [broker, node] {
            if let Some(view) = views.get_mut(at) {
                view.keys.push(key);
            }
        }
    }
    for (host, ports) in &builder.asked {
        builder.give_addresses(host, ports, &mut views);
    }
    views
}

struct ViewBuilder<'m> {
    model: &'m Model,
    formats: &'m FormatsByNode<'m>,
    numbers: Numbers<'m>,
    /// Outside hosts that nodes refer to: the number of the address for each port.
    asked: HashMap<Cow<'m, str>, HashMap<Option<u16>, u32>>,
}

impl<'m> ViewBuilder<'m> {
    fn view(&mut self, node: &'m Node) -> QuorumView {
        let hosts =
            same_node::listener_hosts(node).map(|host| self.numbers.of(SharedValue::Host(host))).collect();
        let mut view = QuorumView { hosts, ..QuorumView::default() };
        let in_quorum = may_join_quorum(node);
        if (!in_quorum || migrates(node))
            && let Some(zookeeper) = zookeeper_of(node)
        {
            view.keys.push(self.numbers.of(SharedValue::ZooKeeper(zookeeper)));
        }

        view.gives.push(MatchToken::Node(node.node_ref));
        if !in_quorum {
            return view;
        }
        self.add_own_tokens(node, &mut view);

        if let Some((setting, voters)) = node.voters() {
            self.add_voters(node, setting, &voters, &mut view);
        } else if let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
            self.add_bootstrap_servers(node, setting, &mut view);
        }
        self.prefer_initial_controllers(node, &mut view);

        view.keys.extend(view.entries.iter().filter_map(|entry| entry.outside));
        if let Some(host) = &node.host
            && let Some(list) = node.quorum_list()
            && list.known_str().is_none()
        {
            view.keys.push(self.numbers.of(SharedValue::OfInventory(&host.inventory, list.as_str())));
        }
        view
    }

    /// Adds the tokens for the node's id, and for the ports that it opens on its host.
    fn add_own_tokens(&mut self, node: &'m Node, view: &mut QuorumView) {
        if node.may_be_controller() {
            view.gives.extend(node.id().map(MatchToken::Id));
        }
        let Some(machine) = self.machine(node) else { return };
        let ids = [node.id().map_or(HostNodeId::Unknown, HostNodeId::Of), HostNodeId::Every];
        for port in quorum_ports(node).into_iter().chain([HostNodePort::Every]) {
            view.gives.extend(ids.map(|id| MatchToken::Local(machine, port, id)));
        }
    }

    /// Adds an entry for each of the static `voters`, and the keys that nodes with the same list share.
    fn add_voters(
        &mut self,
        node: &'m Node,
        setting: &Setting,
        voters: &VoterList<'m>,
        view: &mut QuorumView,
    ) {
        view.incomplete |= voters.may_have_more;
        let (mut texts, mut ids) = (Vec::new(), Vec::new());
        for voter in voters.iter() {
            view.entries.push(self.entry(node, voter.id, voter.host(), voter.port()));
            texts.push(address::to_lower_case(voter.entry.as_str()));
            ids.extend(voter.id);
        }
        texts.order();
        ids.order();

        let deployment = node.process.map(|at| at.deployment);
        let list = if setting.value.slice().has_hole() {
            deployment.map(|deployment| SharedValue::OpenList(deployment, texts))
        } else if view.entries.iter().all(|entry| entry.outside.is_some()) {
            Some(SharedValue::List(None, texts))
        } else if texts.len() > 1 {
            // Names in one project mean nothing in another.
            Some(SharedValue::List(deployment, texts))
        } else {
            // A list with a single loopback voter is in every example.
            None
        };
        view.keys.extend(list.map(|list| self.numbers.of(list)));

        // Every example has the voters 1, 2 and 3, so the same ids only connect nodes that are near each other.
        if ids.len() > 1 {
            let ids = self.numbers.of(SharedValue::Ids(ids));
            let in_project = deployment.map(|deployment| SharedValue::IdsIn(ids, deployment));
            let stage = path::parent(&node.name).split('/').find(|folder| by_name::is_stage(folder));
            let near = by_name::wildcard_patterns(&node.name)
                .map(|pattern| SharedValue::IdsNear(ids, pattern, stage));
            view.weak.extend(in_project.into_iter().chain(near).map(|key| self.numbers.of(key)));
        }
    }

    /// Adds an entry for each server in the `setting` `controller.quorum.bootstrap.servers`.
    fn add_bootstrap_servers(&mut self, node: &'m Node, setting: &'m Setting, view: &mut QuorumView) {
        view.incomplete |= setting.value.slice().has_hole();
        for server in voter::bootstrap_servers(setting.value.slice()) {
            let Some(server) = server.address else { continue };
            let host = server.host.known_str();
            let host = host.map(|host| misspelt::service_for(self.model, node, host).unwrap_or(host));
            view.entries.push(self.entry(node, None, host, server.port()));
        }
    }

    /// Replaces the entries with those of `--initial-controllers` if there are more of these. Bootstrap servers need not name
    /// all controllers.
    fn prefer_initial_controllers(&mut self, node: &'m Node, view: &mut QuorumView) {
        let in_scripts = self.formats.get(&node.node_ref).into_iter().flatten().copied();
        let voters =
            initial_voters::entries_in(node, node.format_calls.iter().chain(in_scripts)).unwrap_or_default();
        if voters.len() > view.entries.len() {
            view.entries =
                voters.iter().map(|voter| self.entry(node, voter.id, voter.host(), voter.port())).collect();
        }
    }

    /// The number of the host whose ports the node uses, if other nodes may use them too.
    fn machine(&mut self, node: &'m Node) -> Option<u32> {
        let is_on_host = matches!(
            node.stack,
            NetworkStack::UnknownHost | NetworkStack::HostOfProject(_) | NetworkStack::Host(_)
        );
        is_on_host.then(|| self.numbers.of(SharedValue::Machine(&node.stack)))
    }

    /// Builds the entry for one voter or bootstrap server in the list of `node`.
    fn entry(
        &mut self,
        node: &'m Node,
        id: Option<i32>,
        host: Option<&'m str>,
        port: Option<u16>,
    ) -> QuorumEntry {
        let text = QuorumEntryText { id, port, outside: None };
        let mut entry = QuorumEntry { text, own: false, accepts: Vec::new(), outside: None };
        entry.accepts.extend(id.map(MatchToken::Id));
        let Some(host) = host else { return entry };
        // A connection to 0.0.0.0 stays in the container.
        let host =
            if host == "0.0.0.0" && node.stack == NetworkStack::Container { "localhost" } else { host };
        match self.model.resolve(node, host) {
            ResolvedHost::OwnStack => {
                // The node's own name, or loopback, refers to the node itself if it opens that port for the quorum.
                let loopback = address::is_loopback(host);
                entry.own = may_have_id(node, id) && (listens(node, port) || id.is_none() && !loopback);
                entry.own &= loopback || node.may_be_controller();
                if let Some(machine) = self.machine(node)
                    && loopback
                {
                    entry.accepts.extend(local_tokens(machine, id, port));
                }
            }
            ResolvedHost::Node(other) => entry.accepts.push(MatchToken::Node(other.node_ref)),
            ResolvedHost::Outside(host) if self.model.names_only_unrelated_containers(node, &host) => {}
            ResolvedHost::Outside(host) => {
                let is_claimed = !self.model.nodes_claiming(&host).is_empty();
                if !is_claimed
                    && let Some(at) = node.process
                    && let Some(other) = self.model.unreachable_node_named(at, &host)
                {
                    entry.accepts.push(MatchToken::Node(other.node_ref));
                }

                let ports = self.asked.entry(host.clone()).or_default();
                let address =
                    *ports.entry(port).or_insert_with(|| self.numbers.of(SharedValue::Address(host, port)));
                entry.accepts.push(MatchToken::Address(address));
                entry.outside = port.map(|_| address);
                entry.text.outside = entry.outside;
            }
            ResolvedHost::OtherService | ResolvedHost::Unknown => {}
        }
        entry
    }

    /// Gives each node that claims `host` the tokens of the addresses that lead to it. `asked` has the number of the address for
    /// each port that some entry lists with this host.
    fn give_addresses(
        &self,
        host: &str,
        asked: &HashMap<Option<u16>, u32>,
        views: &mut Table<NodeRef, QuorumView>,
    ) {
        let claimed = self.model.nodes_claiming(host).iter().filter_map(|at| self.model.node(*at));
        let claimed: Vec<&Node> = claimed.filter(|node| may_join_quorum(node)).collect();
        for node in &claimed {
            let Some(view) = views.get_mut(node.node_ref) else { continue };
            let ports = quorum_ports(node);
            // If only one node claims the host, it matches even if its port is wrong; otherwise the port decides.
            if claimed.len() == 1 || ports.contains(&HostNodePort::Unknown) {
                view.gives.extend(asked.values().copied().map(MatchToken::Address));
            } else {
                let addresses = self.addresses_by_port(node, ports, asked);
                view.gives.extend(addresses.into_iter().map(MatchToken::Address));
            }
        }
    }

    /// Returns the sorted numbers of the `asked` addresses that have no port, one of the `opened` ports, or one that `node` publishes.
    fn addresses_by_port(
        &self,
        node: &Node,
        opened: Vec<HostNodePort>,
        asked: &HashMap<Option<u16>, u32>,
    ) -> Vec<u32> {
        let mut found: Vec<u32> = asked.get(&None).copied().into_iter().collect();
        let mut add = |port: u16| found.extend(asked.get(&Some(port)));
        for port in opened {
            if let HostNodePort::Of(port) = port {
                add(port);
            }
        }
        let mappings = self.model.process_of(node).into_iter().flat_map(|process| &process.instance.ports);
        for range in mappings.filter_map(|mapping| mapping.published) {
            // Walk the shorter of the two lists.
            if range.count() <= asked.len() {
                (range.start..=range.end).for_each(&mut add);
            } else {
                asked.keys().flatten().copied().filter(|port| range.covers(*port)).for_each(&mut add);
            }
        }
        found.order();
        found.dedup();
        found
    }
}

/// Returns the node's `zookeeper.connect` in lower case, preceded by the project or folder in which it is valid.
fn zookeeper_of(node: &Node) -> Option<String> {
    let servers = node.settings.get("zookeeper.connect")?.value.known_str()?.trim();
    if servers.is_empty() {
        return None;
    }
    // A name without dots is only valid in its project or on its host; elsewhere it is a different one.
    let scope = match node.process {
        _ if servers.contains('.') => String::new(),
        Some(at) => format!("in {} ", at.deployment),
        None => format!("below {} ", node.folder),
    };
    Some(scope + &servers.to_lowercase())
}

/// Returns the tokens that a loopback entry with this `id` and `port` accepts from the nodes on `machine`.
fn local_tokens(machine: u32, id: Option<i32>, port: Option<u16>) -> impl Iterator<Item = MatchToken> {
    let ports = port.map_or([HostNodePort::Every; 2], |port| [HostNodePort::Of(port), HostNodePort::Unknown]);
    let ids = id.map_or([HostNodeId::Every; 2], |id| [HostNodeId::Of(id), HostNodeId::Unknown]);
    ports.into_iter().flat_map(move |port| ids.map(|id| MatchToken::Local(machine, port, id)))
}

/// Returns the ports that a node opens, or may open, for its quorum.
fn quorum_ports(node: &Node) -> Vec<HostNodePort> {
    let Some(listeners) = quorum_listeners(node) else { return vec![HostNodePort::Unknown] };
    listeners.iter().map(|listener| listener.port().map_or(HostNodePort::Unknown, HostNodePort::Of)).collect()
}

/// Returns `true` if `node` may open `port` for the quorum. An unknown port, or unknown listeners, always match.
fn listens(node: &Node, port: Option<u16>) -> bool {
    let Some(port) = port else { return true };
    let has =
        |all: Vec<Listener<'_>>| all.iter().any(|listener| listener.port().is_none_or(|own| own == port));
    quorum_listeners(node).is_none_or(has)
}

/// Returns `false` for a ZooKeeper-mode broker, unless it is migrating.
fn may_join_quorum(node: &Node) -> bool {
    let is_set =
        |key: &str| node.settings.get(key).is_some_and(|setting| !setting.value.as_str().trim().is_empty());
    is_set("process.roles") || !is_set("zookeeper.connect") || migrates(node)
}

fn may_have_id(node: &Node, id: Option<i32>) -> bool {
    id.is_none() || node.id().is_none() || node.id() == id
}

/// The listeners that the quorum may use: all, if no setting names them. `None` if they are unknown.
fn quorum_listeners(node: &Node) -> Option<Vec<Listener<'_>>> {
    if node.controller_names().is_some() {
        return node.controller_listeners();
    }
    node.listeners().filter(|(_, list)| !list.may_have_more).map(|(_, list)| list.iter().collect())
}
