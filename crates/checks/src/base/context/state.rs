//! What a check of a state sees: the nodes of one cluster, each with the broker that runs for it.

use std::ops::Deref;

use crate::base::context::Context;
use crate::base::platform::operators::id_in_pool;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::snapshots::cluster_state::normalised_listeners;
use kraftlint_model::{Cluster, Node, NodeRef};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::state::{BrokerState, ClusterState};

pub(crate) struct OneState<'m> {
    context: &'m Context<'m>,
    pub(crate) cluster: &'m Cluster,
    pub(crate) state: &'m ClusterState,
    pub(crate) members: Vec<RunningNode<'m>>,
    /// The nodes that a change removes.
    pub(crate) removed: Vec<&'m Node>,
    /// The id of the broker with each address; `None` if several have it.
    addresses: HashMap<String, Option<i32>>,
    /// The id with which each member runs, by its later node.
    real_ids: HashMap<NodeRef, i32>,
}

/// A node that may run with its earlier files or, if the roll-out has begun, with its later ones.
#[derive(Clone, Copy)]
pub(crate) struct RunningNode<'m> {
    /// `None` if a change adds it. Without a change, this is the same node.
    pub(crate) old: Option<&'m Node>,
    pub(crate) new: &'m Node,
}

/// What a member has in common with a broker that runs.
#[derive(Clone, Copy, PartialEq)]
enum Claim {
    AddressAndId,
    Address,
    Id,
}

impl<'m> OneState<'m> {
    /// `None` if the cluster has no state.
    pub(crate) fn new(
        context: &'m Context<'m>,
        cluster: &'m Cluster,
        change: Option<&ClusterChange<'m>>,
    ) -> Option<OneState<'m>> {
        let state = cluster.state.as_deref()?;
        let mut addresses = HashMap::default();
        for (id, broker) in &state.brokers {
            let Some(address) = broker.advertised_listeners().and_then(normalised_listeners) else {
                continue;
            };
            addresses.entry(address).and_modify(|shared| *shared = None).or_insert(Some(*id));
        }

        let (mut members, mut removed) = (Vec::new(), Vec::new());
        if change.is_none() {
            members.extend(context.nodes(cluster).map(|node| RunningNode { old: Some(node), new: node }));
        }
        for node in change.iter().flat_map(|change| &change.nodes) {
            match node.after {
                Some(new) => members.push(RunningNode { old: node.before, new }),
                None => removed.extend(node.before),
            }
        }

        let mut one =
            OneState { context, cluster, state, members, removed, addresses, real_ids: HashMap::default() };
        one.real_ids = one.match_members();
        Some(one)
    }

    /// Files may repeat an id or an address, so each broker goes to the member with the best claim to it.
    fn match_members(&self) -> HashMap<NodeRef, i32> {
        let (mut matched, mut taken) = (HashMap::default(), HashSet::default());
        for claim in [Claim::AddressAndId, Claim::Address, Claim::Id] {
            let mut claimants: HashMap<i32, Vec<NodeRef>> = HashMap::default();
            for member in self.members.iter().filter(|member| !matched.contains_key(&member.new.node_ref)) {
                if let Some(id) = self.claimed_id(*member, claim) {
                    claimants.entry(id).or_default().push(member.new.node_ref);
                }
            }

            for (id, nodes) in claimants {
                if (nodes.len() == 1 || claim == Claim::AddressAndId) && taken.insert(id) {
                    matched.extend(nodes.into_iter().map(|node| (node, id)));
                }
            }
        }
        matched
    }

    fn claimed_id(&self, member: RunningNode<'_>, claim: Claim) -> Option<i32> {
        if claim == Claim::Id {
            return self.id_of(member.old?);
        }
        let id = member.revisions().find_map(|node| self.id_at_address_of(node))?;
        (claim == Claim::Address || member.revisions().any(|node| node.id() == Some(id))).then_some(id)
    }

    /// The id in the files, or else the one that an operator has chosen.
    pub(crate) fn id_of(&self, node: &Node) -> Option<i32> {
        node.id().or_else(|| id_in_pool(self.state, node))
    }

    /// The id of the broker that advertises the same listeners.
    pub(crate) fn id_at_address_of(&self, node: &Node) -> Option<i32> {
        *self.addresses.get(&node.normalised_listeners()?)?
    }

    /// The id with which a node runs.
    pub(crate) fn real_id(&self, member: RunningNode<'_>) -> Option<i32> {
        self.real_ids.get(&member.new.node_ref).copied()
    }

    pub(crate) fn broker(&self, member: RunningNode<'_>) -> Option<&'m BrokerState> {
        self.state.brokers.get(&self.real_id(member)?)
    }
}

impl<'m> RunningNode<'m> {
    pub(crate) fn revisions(self) -> impl Iterator<Item = &'m Node> {
        self.old.into_iter().chain([self.new])
    }
}

impl<'m> Deref for OneState<'m> {
    type Target = Context<'m>;

    fn deref(&self) -> &Context<'m> {
        self.context
    }
}
