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
    pub(crate) fn entries(self, n: NodeRef) -> &'m [QuorumEntry] {
        self.views.get(n).map_or(&[], |c| &c.entries)
    }

    pub(crate) fn gives(self, n: NodeRef) -> &'m [MatchToken] {
        self.views.get(n).map_or(&[], |c| &c.gives)
    }

    pub(crate) fn id(self, n: NodeRef) -> Option<i32> {
        self.nodes.get(n).and_then(Node::id)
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
        members.into_iter().for_each(|n| tokens.extend_from_slice(all.gives(*n)));
        tokens.order();
        GivenTokens(tokens)
    }

    /// Does an entry of one of them match a node among them?
    pub(crate) fn answers(&self, entry: &QuorumEntry) -> bool {
        entry.own || entry.accepts.iter().any(|t| self.0.binary_search(t).is_ok())
    }
}

/// Some nodes, the entries that they match, and the entries that still need a node.
#[derive(Default)]
pub(crate) struct PartialCluster {
    given: HashSet<MatchToken>,
    answered: HashSet<QuorumEntryText>,
    waiting: HashMap<MatchToken, HashSet<QuorumEntryText>>,
    ids: HashSet<i32>,
}

impl PartialCluster {
    pub(crate) fn of<'n>(
        all: QuorumViews<'_>,
        members: impl IntoIterator<Item = &'n NodeRef>,
    ) -> PartialCluster {
        let mut crowd = PartialCluster::default();
        crowd.add(all, members);
        crowd
    }

    pub(crate) fn add<'n>(&mut self, all: QuorumViews<'_>, members: impl IntoIterator<Item = &'n NodeRef>) {
        for n in members {
            self.ids.extend(all.id(*n));
            for token in all.gives(*n) {
                if self.given.insert(*token) {
                    self.answered.extend(self.waiting.remove(token).into_iter().flatten());
                }
            }
            for entry in all.entries(*n) {
                if entry.own || entry.accepts.iter().any(|t| self.given.contains(t)) {
                    self.answered.insert(entry.words);
                } else {
                    for token in &entry.accepts {
                        self.waiting.entry(*token).or_default().insert(entry.words);
                    }
                }
            }
        }
    }

    /// Does one of them have this id?
    pub(crate) fn has_id(&self, id: i32) -> bool {
        self.ids.contains(&id)
    }

    /// Do the two together match more entries than each on its own?
    pub(crate) fn gains(&mut self, other: &PartialCluster) -> bool {
        let answered = &self.answered;
        let is_new = |words: &QuorumEntryText| !answered.contains(words) && !other.answered.contains(words);
        for token in &other.given {
            if let Some(waiting) = self.waiting.get_mut(token) {
                // Entries that another token has matched in the meantime can be skipped.
                waiting.retain(|words| !answered.contains(words));
                if waiting.iter().any(is_new) {
                    return true;
                }
            }
        }
        let mut found = other.waiting.iter().filter(|(token, _)| self.given.contains(*token));
        if found.any(|(_, waiting)| waiting.iter().any(is_new)) {
            return true;
        }
        let more = other.answered.iter().filter(|words| !answered.contains(*words)).count();
        more > 0 && answered.len() + more > other.answered.len()
    }
}

/// The nodes of a set, indexed by what makes two of them the same node in different configurations: they have
/// the same id and roles, and nothing shows that they have different addresses.
#[derive(Default)]
pub(crate) struct DuplicateIndex {
    /// Also by a host of the node; `None` for a node without a known host, and [`ALL`] for all nodes.
    by: HashMap<(Person, Option<u32>), Vec<NodeRef>>,
}

/// The id and, if it is known, whether the node is a broker and a controller.
type Person = (i32, Option<(bool, bool)>);

const ALL: u32 = u32::MAX;

impl DuplicateIndex {
    pub(crate) fn add<'n>(&mut self, all: QuorumViews<'_>, members: impl IntoIterator<Item = &'n NodeRef>) {
        // If there are many duplicates, a few are enough.
        const MAX_DUPLICATES: usize = 4;
        for n in members {
            let Some((person, hosts)) = person(all, *n) else { continue };
            let none = hosts.is_empty().then_some(None);
            for host in hosts.iter().copied().map(Some).chain(none).chain([Some(ALL)]) {
                let found = self.by.entry((person, host)).or_default();
                if found.len() < MAX_DUPLICATES {
                    found.push(*n);
                }
            }
        }
    }

    /// Nodes that may be the same as `n`; if there are many, only some of them.
    pub(crate) fn of(&self, all: QuorumViews<'_>, n: NodeRef) -> impl Iterator<Item = NodeRef> {
        let found = person(all, n);
        let hosts = found.map_or(&[][..], |(_, hosts)| hosts).iter().copied().map(Some);
        let rest = if hosts.len() == 0 { Some(ALL) } else { None };
        hosts.chain([rest]).filter_map(move |host| self.by.get(&(found?.0, host))).flatten().copied()
    }
}

/// The identity of a node, and the hosts that it claims.
fn person(all: QuorumViews<'_>, n: NodeRef) -> Option<(Person, &[u32])> {
    let roles = all.nodes.get(n)?.roles().map(|r| (r.broker, r.controller));
    Some(((all.id(n)?, roles), &all.views.get(n)?.hosts))
}

/// Which of some nodes use copies of another node's files, made for a voter that has no other.
pub(crate) struct CopiedNodes {
    /// The ids of neighbouring nodes: if they differ, each node has its own host.
    near: HashMap<String, HashSet<i32>>,
    ids: HashSet<i32>,
    controllers: usize,
}

impl CopiedNodes {
    pub(crate) fn among(all: QuorumViews<'_>, members: &BTreeSet<NodeRef>) -> CopiedNodes {
        let mut found = CopiedNodes { near: HashMap::default(), ids: HashSet::default(), controllers: 0 };
        for node in members.iter().filter_map(|n| all.nodes.get(*n)) {
            let Some(id) = node.id() else { continue };
            found.ids.insert(id);
            found.controllers += usize::from(node.is_meant_as_controller());

            if node.quorum_spans_hosts() {
                for pattern in by_name::patterns(&node.name) {
                    found.near.entry(pattern).or_default().insert(id);
                }
            }
        }
        found
    }

    pub(crate) fn has(&self, all: QuorumViews<'_>, a: NodeRef, b: NodeRef) -> bool {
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

        let has_host = |p: String| self.near.get(&p).is_some_and(|ids| ids.len() > 1);
        a.quorum_spans_hosts()
            && (by_name::for_two_hosts(&a.name, &b.name) || by_name::patterns(&a.name).any(has_host))
    }
}

/// Nodes of complete clusters, indexed by how nodes of incomplete clusters find them.
pub(crate) struct CompleteClusterIndex {
    /// The first node that refers to an address or has it.
    addresses: HashMap<MatchToken, NodeRef>,
    /// Controllers by host. Those before the number have a broker in their cluster.
    controllers: HashMap<MatchToken, (Vec<NodeRef>, usize)>,
}

impl CompleteClusterIndex {
    /// `nodes` in ascending order.
    pub(crate) fn new(all: QuorumViews<'_>, nodes: &[NodeRef]) -> CompleteClusterIndex {
        let mut closed =
            CompleteClusterIndex { addresses: HashMap::default(), controllers: HashMap::default() };
        for n in nodes {
            let asked = all.entries(*n).iter().filter_map(|e| e.outside).map(MatchToken::Address);
            let is_controller = all.nodes.get(*n).is_some_and(Node::is_controller);
            for token in asked.chain(all.gives(*n).iter().copied()) {
                match token {
                    MatchToken::Address(_) | MatchToken::Node(_) => {
                        closed.addresses.entry(token).or_insert(*n);
                    }
                    MatchToken::Local(..) if is_controller => {
                        closed.controllers.entry(token).or_default().0.push(*n);
                    }
                    MatchToken::Local(..) | MatchToken::Id(_) => {}
                }
            }
        }
        closed
    }

    /// The node that the entry's name leads to, that claims its outside address, or that also refers to that.
    pub(crate) fn at_address(&self, entry: &QuorumEntry) -> Option<NodeRef> {
        let is_exact = |token: &&MatchToken| entry.outside.is_some() || matches!(token, MatchToken::Node(_));
        entry.accepts.iter().filter(is_exact).filter_map(|t| self.addresses.get(t)).min().copied()
    }

    /// A controller on the host of the entry's node; preferably one whose cluster has no broker yet.
    pub(crate) fn on_machine(
        &mut self,
        entry: &QuorumEntry,
        has_broker: impl Fn(NodeRef) -> bool,
    ) -> Option<NodeRef> {
        let (mut first, mut free) = (None::<NodeRef>, None::<NodeRef>);
        let least = |a: Option<NodeRef>, b: Option<NodeRef>| a.into_iter().chain(b).min();
        // Here, the id must be known to match.
        for token in
            entry.accepts.iter().filter(|t| !matches!(t, MatchToken::Local(_, _, HostNodeId::Unknown)))
        {
            let Some((nodes, next)) = self.controllers.get_mut(token) else { continue };
            first = least(first, nodes.first().copied());
            // Clusters gain brokers but never lose them.
            while nodes.get(*next).is_some_and(|n| has_broker(*n)) {
                *next += 1;
            }
            free = least(free, nodes.get(*next).copied());
        }
        free.or(first)
    }
}
