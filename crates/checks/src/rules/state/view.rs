//! What a check of a state sees: the nodes of one cluster, each with the broker that runs for it.

use std::ops::Deref;

use crate::rules::engine::context::Context;
use model::change::ClusterChange;
use model::state::{address_in_files, address_of};
use model::{Cluster, Node};
use reading::hash::HashMap;
use reading::state::{Broker, State};

pub(crate) struct OneState<'m> {
    context: &'m Context<'m>,
    pub(crate) cluster: &'m Cluster,
    pub(crate) state: &'m State,
    pub(crate) members: Vec<Member<'m>>,
    /// The nodes that a change removes.
    pub(crate) removed: Vec<&'m Node>,
    /// The id of the broker with each address; `None` if several have it.
    addresses: HashMap<String, Option<i32>>,
}

/// A node that may run with its earlier files or, if the roll-out has begun, with its later ones.
#[derive(Clone, Copy)]
pub(crate) struct Member<'m> {
    /// `None` if a change adds it. Without a change, this is the same node.
    pub(crate) old: Option<&'m Node>,
    pub(crate) new: &'m Node,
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
            let Some(address) = broker.advertised().and_then(address_of) else { continue };
            addresses.entry(address).and_modify(|shared| *shared = None).or_insert(Some(*id));
        }

        let mut one =
            OneState { context, cluster, state, members: Vec::new(), removed: Vec::new(), addresses };
        let Some(change) = change else {
            one.members.extend(context.nodes(cluster).map(|node| Member { old: Some(node), new: node }));
            return Some(one);
        };
        for node in &change.nodes {
            match node.after {
                Some(new) => one.members.push(Member { old: node.before, new }),
                None => one.removed.extend(node.before),
            }
        }
        Some(one)
    }

    /// The id of the broker that advertises the same listeners.
    pub(crate) fn id_at_address_of(&self, node: &Node) -> Option<i32> {
        *self.addresses.get(&address_in_files(node)?)?
    }

    /// The id with which a node runs.
    pub(crate) fn real_id(&self, member: Member<'_>) -> Option<i32> {
        member.revisions().find_map(|node| self.id_at_address_of(node)).or_else(|| member.old?.id())
    }

    pub(crate) fn broker(&self, member: Member<'_>) -> Option<&'m Broker> {
        self.state.brokers.get(&self.real_id(member)?)
    }
}

impl<'m> Member<'m> {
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
