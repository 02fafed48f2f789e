//! Sets of nodes that are being joined: which entries they match, and which nodes are the same node twice.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use super::quorum_view::{HostNodeId, MatchToken, QuorumEntry, QuorumEntryText, QuorumView};
use super::side_by_side;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::Table;

/// The nodes with their views of the quorum.
#[derive(Clone, Copy)]
pub(crate) struct QuorumViews<'m> {
    pub(crate) nodes: &'m Table<NodeRef, Node>,
    pub(crate) views: &'m Table<NodeRef, QuorumView>,
    pub(crate) sources: &'m Sources,
}

impl<'m> QuorumViews<'m> {
    pub(crate) fn entries(self, at: NodeRef) -> &'m [QuorumEntry] {
        self.views.get(at).map_or(&[], |view| &view.entries)
    }

    pub(crate) fn gives(self, at: NodeRef) -> &'m [MatchToken] {
        self.views.get(at).map_or(&[], |view| &view.gives)
    }

    pub(crate) fn id(self, at: NodeRef) -> Option<i32> {
        self.nodes.get(at).and_then(Node::id)
    }

    /// Returns `true` if the `members` list voters or bootstrap servers, no list has unknown parts, and each entry matches a member.
    pub(crate) fn have_all_voters(self, members: &BTreeSet<NodeRef>) -> bool {
        let views = || members.iter().filter_map(|at| self.views.get(*at));
        if views().any(|view| view.incomplete) || views().all(|view| view.entries.is_empty()) {
            return false;
        }
        let given = GivenTokens::by(self, members);
        views().flat_map(|view| &view.entries).all(|entry| given.answers(entry))
    }
}

/// The tokens that some nodes give, sorted.
pub(crate) struct GivenTokens(Vec<MatchToken>);

impl GivenTokens {
    pub(crate) fn by<'n>(
        all: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) -> GivenTokens {
        let mut tokens = Vec::new();
        for at in members {
            tokens.extend_from_slice(all.gives(*at));
        }
        tokens.order();
        GivenTokens(tokens)
    }

    /// Returns `true` if `entry` refers to its own node, or to a node that gives one of these tokens.
    pub(crate) fn answers(&self, entry: &QuorumEntry) -> bool {
        entry.own || entry.accepts.iter().any(|token| self.0.binary_search(token).is_ok())
    }
}

/// Some nodes, the entries that they match, and the entries that still need a node.
#[derive(Default)]
pub(crate) struct PartialCluster {
    given: HashSet<MatchToken>,
    answered: HashSet<QuorumEntryText>,
    /// The entries without a node, by each token that would match them.
    waiting: HashMap<MatchToken, HashSet<QuorumEntryText>>,
    ids: HashSet<i32>,
}

impl PartialCluster {
    pub(crate) fn of<'n>(
        all: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) -> PartialCluster {
        let mut cluster = PartialCluster::default();
        cluster.add(all, members);
        cluster
    }

    pub(crate) fn add<'n>(&mut self, all: QuorumViews<'_>, members: impl IntoIterator<Item = &'n NodeRef>) {
        for at in members {
            self.ids.extend(all.id(*at));
            for token in all.gives(*at) {
                if self.given.insert(*token) {
                    self.answered.extend(self.waiting.remove(token).into_iter().flatten());
                }
            }
            for entry in all.entries(*at) {
                if entry.own || entry.accepts.iter().any(|token| self.given.contains(token)) {
                    self.answered.insert(entry.text);
                } else {
                    for token in &entry.accepts {
                        self.waiting.entry(*token).or_default().insert(entry.text);
                    }
                }
            }
        }
    }

    pub(crate) fn has_id(&self, id: i32) -> bool {
        self.ids.contains(&id)
    }

    /// Returns `true` if the two sets together match more entries than each does on its own.
    pub(crate) fn gains(&mut self, other: &PartialCluster) -> bool {
        let answered = &self.answered;
        let is_new = |text: &QuorumEntryText| !answered.contains(text) && !other.answered.contains(text);
        for token in &other.given {
            if let Some(waiting) = self.waiting.get_mut(token) {
                // Entries that another token has matched in the meantime can be skipped.
                waiting.retain(|text| !answered.contains(text));
                if waiting.iter().any(is_new) {
                    return true;
                }
            }
        }
        let mut found = other.waiting.iter().filter(|(token, _)| self.given.contains(*token));
        if found.any(|(_, waiting)| waiting.iter().any(is_new)) {
            return true;
        }
        let more = other.answered.iter().filter(|text| !answered.contains(*text)).count();
        more > 0 && answered.len() + more > other.answered.len()
    }
}

/// The nodes of a set, indexed by what makes two of them the same node in different configurations: they have
/// the same id and roles, and nothing shows that they have different addresses.
#[derive(Default)]
pub(crate) struct DuplicateIndex {
    /// By identity and host number. The host is `None` for a node without a known host. Every node is also under [`ANY_HOST`].
    nodes: HashMap<(Identity, Option<u32>), Vec<NodeRef>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Identity {
    id: i32,
    /// Whether the node is a broker and whether it is a controller, if that is known.
    roles: Option<(bool, bool)>,
}

const ANY_HOST: u32 = u32::MAX;

impl DuplicateIndex {
    pub(crate) fn add<'n>(&mut self, all: QuorumViews<'_>, members: impl IntoIterator<Item = &'n NodeRef>) {
        // If there are many duplicates, a few are enough.
        const MAX_DUPLICATES: usize = 4;
        for at in members {
            let Some((identity, hosts)) = identity(all, *at) else { continue };
            let none = hosts.is_empty().then_some(None);
            for host in hosts.iter().copied().map(Some).chain(none).chain([Some(ANY_HOST)]) {
                let found = self.nodes.entry((identity, host)).or_default();
                if found.len() < MAX_DUPLICATES {
                    found.push(*at);
                }
            }
        }
    }

    /// Returns the nodes that may be the same as the node `at`. If there are many, only some are returned.
    pub(crate) fn of(&self, all: QuorumViews<'_>, at: NodeRef) -> impl Iterator<Item = NodeRef> {
        let found = identity(all, at);
        let hosts = found.map_or(&[][..], |(_, hosts)| hosts).iter().copied().map(Some);
        let rest = if hosts.len() == 0 { Some(ANY_HOST) } else { None };
        hosts.chain([rest]).filter_map(move |host| self.nodes.get(&(found?.0, host))).flatten().copied()
    }
}

/// The identity of a node, and the hosts that it claims.
fn identity(all: QuorumViews<'_>, at: NodeRef) -> Option<(Identity, &[u32])> {
    let roles = all.nodes.get(at)?.roles().map(|roles| (roles.broker, roles.controller));
    Some((Identity { id: all.id(at)?, roles }, &all.views.get(at)?.hosts))
}

/// Recognises nodes with the same id whose files were copied from each other, to set up a voter that has no other node.
pub(crate) struct CopiedNodes {
    /// The ids of the nodes whose paths fit each [pattern](by_name::wildcard_patterns). If they differ, each node has its own host.
    ids_by_pattern: HashMap<String, HashSet<i32>>,
    ids: HashSet<i32>,
    controllers: usize,
}

impl CopiedNodes {
    pub(crate) fn among(all: QuorumViews<'_>, members: &BTreeSet<NodeRef>) -> CopiedNodes {
        let mut found =
            CopiedNodes { ids_by_pattern: HashMap::default(), ids: HashSet::default(), controllers: 0 };
        for node in members.iter().filter_map(|at| all.nodes.get(*at)) {
            let Some(id) = node.id() else { continue };
            found.ids.insert(id);
            found.controllers += usize::from(node.is_meant_as_controller());

            if node.quorum_spans_hosts() {
                for pattern in by_name::wildcard_patterns(&node.name) {
                    found.ids_by_pattern.entry(pattern).or_default().insert(id);
                }
            }
        }
        found
    }

    /// Returns `true` if `a` and `b`, which have the same id, are meant to be two nodes.
    pub(crate) fn are_copies(&self, all: QuorumViews<'_>, a: NodeRef, b: NodeRef) -> bool {
        let voters = all.entries(a).len();
        let (Some(a), Some(b)) = (all.nodes.get(a), all.nodes.get(b)) else { return false };

        let is_for_voter = match (self.controllers.cmp(&voters), self.ids.len() > 1) {
            (Ordering::Equal, true) => same_node::have_same_keys(a, b),
            (Ordering::Equal, false) | (Ordering::Less, true) => side_by_side::are_copies(a, b, all.sources),
            (Ordering::Less, false) => {
                a.quorum_spans_hosts()
                    && same_node::have_same_tuning(a, b)
                    && side_by_side::are_numbered(a, b, all.sources)
            }
            (Ordering::Greater, _) => false,
        };
        if is_for_voter {
            return true;
        }

        let has_host = |pattern: String| self.ids_by_pattern.get(&pattern).is_some_and(|ids| ids.len() > 1);
        a.quorum_spans_hosts()
            && (by_name::is_same_file_on_two_hosts(&a.name, &b.name)
                || by_name::wildcard_patterns(&a.name).any(has_host))
    }
}

/// Nodes of complete clusters, indexed by how nodes of incomplete clusters find them.
pub(crate) struct CompleteClusterIndex {
    /// The first node that refers to an address or has it.
    addresses: HashMap<MatchToken, NodeRef>,
    /// Controllers by the port that they open on a host.
    controllers: HashMap<MatchToken, LocalControllers>,
}

#[derive(Default)]
struct LocalControllers {
    nodes: Vec<NodeRef>,
    /// How many of the first `nodes` are known to have a broker in their cluster.
    with_broker: usize,
}

impl CompleteClusterIndex {
    /// Indexes `nodes`, which must be in ascending order.
    pub(crate) fn new(all: QuorumViews<'_>, nodes: &[NodeRef]) -> CompleteClusterIndex {
        let mut closed =
            CompleteClusterIndex { addresses: HashMap::default(), controllers: HashMap::default() };
        for at in nodes {
            let asked = all.entries(*at).iter().filter_map(|entry| entry.outside).map(MatchToken::Address);
            let is_controller = all.nodes.get(*at).is_some_and(Node::is_controller);
            for token in asked.chain(all.gives(*at).iter().copied()) {
                match token {
                    MatchToken::Address(_) | MatchToken::Node(_) => {
                        closed.addresses.entry(token).or_insert(*at);
                    }
                    MatchToken::Local(..) if is_controller => {
                        closed.controllers.entry(token).or_default().nodes.push(*at);
                    }
                    MatchToken::Local(..) | MatchToken::Id(_) => {}
                }
            }
        }
        closed
    }

    /// Returns the first node that the entry's name leads to, or that claims or lists the entry's outside address.
    pub(crate) fn at_address(&self, entry: &QuorumEntry) -> Option<NodeRef> {
        let is_exact = |token: &&MatchToken| entry.outside.is_some() || matches!(token, MatchToken::Node(_));
        entry.accepts.iter().filter(is_exact).filter_map(|token| self.addresses.get(token)).min().copied()
    }

    /// Returns a controller on the host of the entry's node, preferably one whose cluster has no broker yet.
    pub(crate) fn on_machine(
        &mut self,
        entry: &QuorumEntry,
        has_broker: impl Fn(NodeRef) -> bool,
    ) -> Option<NodeRef> {
        let (mut first, mut without_broker) = (None::<NodeRef>, None::<NodeRef>);
        let least = |a: Option<NodeRef>, b: Option<NodeRef>| a.into_iter().chain(b).min();
        // Here, the id must be known to match.
        for token in entry
            .accepts
            .iter()
            .filter(|token| !matches!(token, MatchToken::Local(_, _, HostNodeId::Unknown)))
        {
            let Some(LocalControllers { nodes, with_broker }) = self.controllers.get_mut(token) else {
                continue;
            };
            first = least(first, nodes.first().copied());
            // Clusters gain brokers but never lose them.
            while nodes.get(*with_broker).is_some_and(|at| has_broker(*at)) {
                *with_broker += 1;
            }
            without_broker = least(without_broker, nodes.get(*with_broker).copied());
        }
        without_broker.or(first)
    }
}
