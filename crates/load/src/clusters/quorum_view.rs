//! Builds the [`QuorumView`] of each node: the voters or bootstrap servers that it lists, and the tokens by which other nodes find it.
//!
//! A voter list refers to its nodes by id, by address or by a port on the same host. Each of these is a
//! [`MatchToken`]: an entry accepts some tokens, a node offers some, and if they have one in common, the entry
//! matches the node. Nodes are therefore matched by lookups instead of comparing each with each.
//!
//! Hosts, addresses and lists are interned: the *number* of such a value is its index in [`Interner`].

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
    /// An address outside the node's project, by its number.
    Address(u32),
    /// A node that the host name resolves to.
    Node(NodeRef),
    /// The number of a host, a port on that host, and the id of the node that opens the port.
    Local(u32, HostNodePort, HostNodeId),
}

/// The port of a node that uses the ports of its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodePort {
    Known(u16),
    Unknown,
    /// Every node offers this, for entries without a port.
    Any,
}

/// The id of a node that uses the ports of its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HostNodeId {
    Known(i32),
    Unknown,
    /// Every node offers this, for entries without an id.
    Any,
}

impl MatchToken {
    /// Returns `true` if a match on this token shows that nodes belong together. An id or an unknown port matches nodes anywhere.
    pub(crate) fn proves_same_cluster(self) -> bool {
        matches!(
            self,
            MatchToken::Address(_) | MatchToken::Node(_) | MatchToken::Local(_, HostNodePort::Known(_), _)
        )
    }
}

/// The contents of an entry, independent of its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct QuorumEntryText {
    id: Option<i32>,
    port: Option<u16>,
    /// See [`QuorumEntry::outside_address`].
    outside_address: Option<u32>,
}

/// One voter or bootstrap server, from the point of view of one node.
#[derive(Debug)]
pub(crate) struct QuorumEntry {
    pub(crate) text: QuorumEntryText,
    /// Whether the entry refers to the node that lists it.
    pub(crate) is_self: bool,
    /// The entry refers to any node that offers one of these tokens.
    pub(crate) accepted_tokens: Vec<MatchToken>,
    /// The number of the entry's address, if that is outside the project and its port is known.
    pub(crate) outside_address: Option<u32>,
}

impl QuorumEntry {
    /// Returns the accepted tokens whose nodes belong together with the entry's node; see [`MatchToken::proves_same_cluster`].
    pub(crate) fn joining_tokens(&self) -> impl Iterator<Item = MatchToken> {
        self.accepted_tokens.iter().copied().filter(|token| token.proves_same_cluster())
    }
}

/// What one node says about its quorum.
#[derive(Debug, Default)]
pub(crate) struct QuorumView {
    /// The entries of the voter list or the bootstrap servers.
    pub(crate) entries: Vec<QuorumEntry>,
    /// The numbers of what nodes of the same cluster share: outside addresses, whole lists.
    pub(crate) keys: Vec<u32>,
    /// The numbers of weaker evidence, such as the same voter ids. They only connect nodes that form no complete cluster.
    pub(crate) weak_keys: Vec<u32>,
    /// Whether part of the list is unknown.
    pub(crate) has_unknown_entries: bool,
    /// The tokens by which entries find the node.
    pub(crate) offered_tokens: Vec<MatchToken>,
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
    /// `zookeeper.connect`, with its project or folder if it has no dot; or a made-up key that ties a broker to its migration.
    ZooKeeper(String),
    /// A voter list, sorted, with the project in which its names are valid.
    List(Option<DeploymentRef>, Vec<Cow<'m, str>>),
    /// A voter list with unknown parts, sorted, with its project.
    PartlyUnknownList(DeploymentRef, Vec<Cow<'m, str>>),
    /// A list of voters or bootstrap servers with unknown parts, in the folder of an inventory.
    InventoryList(&'m str, &'m str),
    /// The ids of the voters, sorted.
    Ids(Vec<i32>),
    /// The number of a list of voter ids, in one project.
    IdsInProject(u32, DeploymentRef),
    /// The number of a list of voter ids, in folders that only differ in one name, within a stage.
    IdsNear(u32, String, Option<&'m str>),
    /// The host whose ports the nodes use.
    Machine(&'m NetworkStack),
}

/// Interns each [`SharedValue`] as a number.
#[derive(Debug, Default)]
struct Interner<'m>(HashMap<SharedValue<'m>, u32>);

impl<'m> Interner<'m> {
    fn intern(&mut self, value: SharedValue<'m>) -> u32 {
        let next = u32::try_from(self.0.len()).unwrap_or(u32::MAX);
        *self.0.entry(value).or_insert(next)
    }
}

/// Returns the views of all nodes. `formats` has the format commands in scripts, whose `--initial-controllers` also list voters.
pub(super) fn views<'m>(model: &'m Model, formats: &'m FormatsByNode<'m>) -> Table<NodeRef, QuorumView> {
    let mut builder =
        ViewBuilder { model, formats, interner: Interner::default(), listed_addresses: HashMap::default() };
    builder.interner.0.reserve(4 * model.nodes.len());
    let mut views: Table<_, _> = model.nodes.iter().map(|node| builder.view(node)).collect();

    // A made-up key ties each ZooKeeper-mode broker to a node of the migration that it belongs to.
    for (broker, node) in migrations::unmigrated_brokers(model) {
        let key = builder.interner.intern(SharedValue::ZooKeeper(format!("of node {node}")));
        for at in [broker, node] {
            if let Some(view) = views.get_mut(at) {
                view.keys.push(key);
            }
        }
    }

    // Only now is it known which outside addresses are listed anywhere.
    for (host, ports) in &builder.listed_addresses {
        builder.offer_addresses(host, ports, &mut views);
    }
    views
}

struct ViewBuilder<'m> {
    model: &'m Model,
    formats: &'m FormatsByNode<'m>,
    interner: Interner<'m>,
    /// Outside hosts that nodes refer to: the number of the address for each port.
    listed_addresses: HashMap<Cow<'m, str>, HashMap<Option<u16>, u32>>,
}

impl<'m> ViewBuilder<'m> {
    fn view(&mut self, node: &'m Node) -> QuorumView {
        let hosts = same_node::listener_hosts(node)
            .map(|host| self.interner.intern(SharedValue::Host(host)))
            .collect();
        let mut view = QuorumView { hosts, ..QuorumView::default() };
        let in_quorum = may_join_quorum(node);
        if (!in_quorum || migrates(node))
            && let Some(zookeeper) = scoped_zookeeper(node)
        {
            view.keys.push(self.interner.intern(SharedValue::ZooKeeper(zookeeper)));
        }

        view.offered_tokens.push(MatchToken::Node(node.node_ref));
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

        view.keys.extend(view.entries.iter().filter_map(|entry| entry.outside_address));
        // If the list is unknown, the hosts of one inventory that have the same text for it still share a quorum.
        if let Some(host) = &node.host
            && let Some(list) = node.quorum_list()
            && list.known_str().is_none()
        {
            view.keys.push(self.interner.intern(SharedValue::InventoryList(&host.inventory, list.as_str())));
        }
        view
    }

    /// Adds the tokens for the node's id, and for the ports that it opens on its host.
    fn add_own_tokens(&mut self, node: &'m Node, view: &mut QuorumView) {
        if node.may_be_controller() {
            view.offered_tokens.extend(node.id().map(MatchToken::Id));
        }
        let Some(machine) = self.machine(node) else { return };
        let ids = [node.id().map_or(HostNodeId::Unknown, HostNodeId::Known), HostNodeId::Any];
        for port in quorum_ports(node).into_iter().chain([HostNodePort::Any]) {
            view.offered_tokens.extend(ids.map(|id| MatchToken::Local(machine, port, id)));
        }
    }

    /// Adds an entry for each of the static `voters`, the key that nodes with the same list share, and the weak keys that nearby nodes
    /// with the same voter ids share. Also records whether the list may have more entries.
    fn add_voters(
        &mut self,
        node: &'m Node,
        setting: &Setting,
        voters: &VoterList<'m>,
        view: &mut QuorumView,
    ) {
        view.has_unknown_entries |= voters.may_have_more;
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
            deployment.map(|deployment| SharedValue::PartlyUnknownList(deployment, texts))
        } else if view.entries.iter().all(|entry| entry.outside_address.is_some()) {
            Some(SharedValue::List(None, texts))
        } else if texts.len() > 1 {
            // Names in one project mean nothing in another.
            Some(SharedValue::List(deployment, texts))
        } else {
            // A list with a single loopback voter is in every example.
            None
        };
        view.keys.extend(list.map(|list| self.interner.intern(list)));

        // Every example has the voters 1, 2 and 3, so the same ids only connect nodes that are near each other.
        if ids.len() > 1 {
            let ids = self.interner.intern(SharedValue::Ids(ids));
            let in_project = deployment.map(|deployment| SharedValue::IdsInProject(ids, deployment));
            let stage = path::parent(&node.name).split('/').find(|folder| by_name::is_stage(folder));
            let near = by_name::wildcard_patterns(&node.name)
                .map(|pattern| SharedValue::IdsNear(ids, pattern, stage));
            view.weak_keys.extend(in_project.into_iter().chain(near).map(|key| self.interner.intern(key)));
        }
    }

    /// Adds an entry for each server in the `setting` `controller.quorum.bootstrap.servers`, with misspelt hosts corrected.
    /// Also records whether the list has unknown parts.
    fn add_bootstrap_servers(&mut self, node: &'m Node, setting: &'m Setting, view: &mut QuorumView) {
        view.has_unknown_entries |= setting.value.slice().has_hole();
        for server in voter::bootstrap_servers(setting.value.slice()) {
            let Some(server) = server.address else { continue };
            let host = server.host.known_str();
            let host = host.map(|host| misspelt::intended_service(self.model, node, host).unwrap_or(host));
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

    /// Returns the number of the host whose ports the node uses, if other nodes may use them too.
    fn machine(&mut self, node: &'m Node) -> Option<u32> {
        let is_on_host = matches!(
            node.stack,
            NetworkStack::UnknownHost | NetworkStack::HostOfProject(_) | NetworkStack::Host(_)
        );
        is_on_host.then(|| self.interner.intern(SharedValue::Machine(&node.stack)))
    }

    /// Builds the entry for one voter or bootstrap server in the list of `node`.
    fn entry(
        &mut self,
        node: &'m Node,
        id: Option<i32>,
        host: Option<&'m str>,
        port: Option<u16>,
    ) -> QuorumEntry {
        let text = QuorumEntryText { id, port, outside_address: None };
        let mut entry =
            QuorumEntry { text, is_self: false, accepted_tokens: Vec::new(), outside_address: None };
        entry.accepted_tokens.extend(id.map(MatchToken::Id));
        let Some(host) = host else { return entry };
        // A connection to 0.0.0.0 stays in the container.
        let host =
            if host == "0.0.0.0" && node.stack == NetworkStack::Container { "localhost" } else { host };
        match self.model.resolve(node, host) {
            ResolvedHost::OwnStack => {
                let is_loopback = address::is_loopback(host);
                entry.is_self = local_entry_is_self(node, entry.text, is_loopback);
                // A loopback address may also lead to another node on the same machine.
                if let Some(machine) = self.machine(node)
                    && is_loopback
                {
                    entry.accepted_tokens.extend(loopback_tokens(machine, id, port));
                }
            }
            ResolvedHost::Node(other) => entry.accepted_tokens.push(MatchToken::Node(other.node_ref)),
            ResolvedHost::Outside(host) if self.model.names_only_unrelated_containers(node, &host) => {}
            ResolvedHost::Outside(host) => self.accept_outside_address(node, host, &mut entry),
            ResolvedHost::OtherService | ResolvedHost::Unknown => {}
        }
        entry
    }

    /// Makes `entry` accept the nodes at `host`, which is outside the project of `node`, and adds the address to `listed_addresses`.
    /// If the entry has a port, this also sets its `outside_address`.
    fn accept_outside_address(&mut self, node: &'m Node, host: Cow<'m, str>, entry: &mut QuorumEntry) {
        let is_claimed = !self.model.nodes_claiming(&host).is_empty();
        // A name that no node claims may still be meant for a node that this container cannot reach.
        if !is_claimed
            && let Some(at) = node.process
            && let Some(other) = self.model.unreachable_node_named(at, &host)
        {
            entry.accepted_tokens.push(MatchToken::Node(other.node_ref));
        }

        let port = entry.text.port;
        let ports = self.listed_addresses.entry(host.clone()).or_default();
        let address =
            *ports.entry(port).or_insert_with(|| self.interner.intern(SharedValue::Address(host, port)));
        entry.accepted_tokens.push(MatchToken::Address(address));
        entry.outside_address = port.map(|_| address);
        entry.text.outside_address = entry.outside_address;
    }

    /// Gives each node that claims `host` the tokens of the addresses that lead to it. `listed_addresses` has the number of the
    /// address for each port that some entry lists with this host.
    fn offer_addresses(
        &self,
        host: &str,
        listed_addresses: &HashMap<Option<u16>, u32>,
        views: &mut Table<NodeRef, QuorumView>,
    ) {
        let claimed = self.model.nodes_claiming(host).iter().filter_map(|at| self.model.node(*at));
        let claimed: Vec<&Node> = claimed.filter(|node| may_join_quorum(node)).collect();
        for node in &claimed {
            let Some(view) = views.get_mut(node.node_ref) else { continue };
            let ports = quorum_ports(node);
            // If only one node claims the host, it matches even if its port is wrong; otherwise the port decides.
            if claimed.len() == 1 || ports.contains(&HostNodePort::Unknown) {
                view.offered_tokens.extend(listed_addresses.values().copied().map(MatchToken::Address));
            } else {
                let addresses = self.addresses_by_port(node, ports, listed_addresses);
                view.offered_tokens.extend(addresses.into_iter().map(MatchToken::Address));
            }
        }
    }

    /// Returns the sorted numbers of the `listed_addresses` that have no port, one of the `opened` ports, or one that `node` publishes.
    fn addresses_by_port(
        &self,
        node: &Node,
        opened: Vec<HostNodePort>,
        listed_addresses: &HashMap<Option<u16>, u32>,
    ) -> Vec<u32> {
        let mut found: Vec<u32> = listed_addresses.get(&None).copied().into_iter().collect();
        let mut add = |port: u16| found.extend(listed_addresses.get(&Some(port)));
        for port in opened {
            if let HostNodePort::Known(port) = port {
                add(port);
            }
        }
        let mappings = self.model.process_of(node).into_iter().flat_map(|process| &process.instance.ports);
        for range in mappings.filter_map(|mapping| mapping.published) {
            // Walk the shorter of the two lists.
            if range.count() <= listed_addresses.len() {
                (range.start..=range.end).for_each(&mut add);
            } else {
                listed_addresses
                    .keys()
                    .flatten()
                    .copied()
                    .filter(|port| range.covers(*port))
                    .for_each(&mut add);
            }
        }
        found.order();
        found.dedup();
        found
    }
}

/// Returns `true` if an entry whose host is loopback or the node's own name refers to `node` itself: the node may have the entry's id
/// and may open its port for the quorum. For its own name, the node must also be a possible controller.
fn local_entry_is_self(node: &Node, entry: QuorumEntryText, is_loopback: bool) -> bool {
    if !may_have_id(node, entry.id) {
        return false;
    }
    if is_loopback {
        return may_open_quorum_port(node, entry.port);
    }
    // A bootstrap server, which has no id, is recognised by the node's own name even if its port is wrong.
    (may_open_quorum_port(node, entry.port) || entry.id.is_none()) && node.may_be_controller()
}

/// Returns the node's `zookeeper.connect` in lower case, preceded by the project or folder in which it is valid.
fn scoped_zookeeper(node: &Node) -> Option<String> {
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
fn loopback_tokens(machine: u32, id: Option<i32>, port: Option<u16>) -> impl Iterator<Item = MatchToken> {
    let ports =
        port.map_or([HostNodePort::Any; 2], |port| [HostNodePort::Known(port), HostNodePort::Unknown]);
    let ids = id.map_or([HostNodeId::Any; 2], |id| [HostNodeId::Known(id), HostNodeId::Unknown]);
    ports.into_iter().flat_map(move |port| ids.map(|id| MatchToken::Local(machine, port, id)))
}

/// Returns the ports that a node opens, or may open, for its quorum.
fn quorum_ports(node: &Node) -> Vec<HostNodePort> {
    let Some(listeners) = quorum_listeners(node) else { return vec![HostNodePort::Unknown] };
    listeners
        .iter()
        .map(|listener| listener.port().map_or(HostNodePort::Unknown, HostNodePort::Known))
        .collect()
}

/// Returns `true` if `node` may open `port` for the quorum. An unknown port, or unknown listeners, always match.
fn may_open_quorum_port(node: &Node, port: Option<u16>) -> bool {
    let Some(port) = port else { return true };
    let has_port = |listeners: Vec<Listener<'_>>| {
        listeners.iter().any(|listener| listener.port().is_none_or(|own| own == port))
    };
    quorum_listeners(node).is_none_or(has_port)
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

/// Returns the listeners that the quorum may use: all, if no setting names them. Returns `None` if they are unknown.
fn quorum_listeners(node: &Node) -> Option<Vec<Listener<'_>>> {
    if node.controller_names().is_some() {
        return node.controller_listeners();
    }
    node.listeners().filter(|(_, list)| !list.may_have_more).map(|(_, list)| list.iter().collect())
}
