//! The list of controllers that the nodes agree on.

use super::majority::Majority;
use super::outlier::ComparableNodes;
use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkAddress, initial_voters, link_address};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AgreedEntry<'m> {
    /// A bootstrap server has none.
    pub(super) id: Option<i32>,
    pub(super) host: Option<&'m str>,
    pub(super) port: Option<u16>,
}

#[derive(Default)]
pub(super) struct QuorumList<'m> {
    /// Sorted.
    pub(super) entries: Vec<AgreedEntry<'m>>,
    /// What a sentence calls it.
    pub(super) name: &'static str,
    /// How often it is written down. A line that several nodes share counts once.
    pub(super) copies: usize,
}

impl<'m> QuorumList<'m> {
    /// The voters, or else the initial controllers, or else the bootstrap servers.
    pub(super) fn agreed(peers: &ComparableNodes<'_, 'm>, lists: &[NodeWithVoters<'m>]) -> QuorumList<'m> {
        if !lists.is_empty() {
            return QuorumList::voters(peers, lists);
        }
        QuorumList::initial_controllers(peers).unwrap_or_else(|| QuorumList::bootstrap_servers(peers))
    }

    fn voters(peers: &ComparableNodes<'_, 'm>, lists: &[NodeWithVoters<'m>]) -> QuorumList<'m> {
        let mut by_id = Groups::default();
        for list in lists {
            for voter in list.voters() {
                by_id.add(voter.id, (list.node, voter));
            }
        }

        let mut entries = Vec::new();
        for (id, votes) in by_id {
            if id.is_none() || 2 * votes.len() <= lists.len() {
                continue;
            }
            let host = Majority::among(votes.iter().map(|(node, voter)| (*node, voter.host())));
            let port = Majority::among(votes.iter().map(|(node, voter)| (*node, voter.port())));
            entries.push(AgreedEntry {
                id,
                host: host.and_then(|most| most.value),
                port: port.and_then(|most| most.value),
            });
        }
        let copies = copies(peers, lists.iter().map(|list| &list.setting.value));
        QuorumList { entries, name: "voter list", copies }
    }

    fn initial_controllers(peers: &ComparableNodes<'_, 'm>) -> Option<QuorumList<'m>> {
        let lists = Vec::from_iter(peers.iter().filter_map(|node| initial_voters::entries(node)));
        let entry = |one: &LinkAddress<'m>| AgreedEntry { id: one.id, host: one.host(), port: one.port() };
        let [entries] =
            distinct(lists.iter().map(|list| distinct(list.iter().map(entry)))).try_into().ok()?;
        let copies = copies(peers, lists.iter().filter_map(|list| Some(list.first()?.entry.text())));
        Some(QuorumList { entries, name: "list of initial controllers", copies })
    }

    /// The addresses that more than half of the nodes have.
    pub(super) fn bootstrap_servers(peers: &ComparableNodes<'_, 'm>) -> QuorumList<'m> {
        let lists = Vec::from_iter(peers.iter().filter_map(link_address::complete_quorum_list));
        let mut votes = Groups::default();
        for one in
            lists.iter().flatten().filter(|one| one.source == link_address::AddressSource::BootstrapServer)
        {
            votes.add(AgreedEntry { id: None, host: one.host(), port: one.port() }, ());
        }

        let usual = votes.into_iter().filter(|(_, votes)| 2 * votes.len() > lists.len());
        QuorumList {
            entries: distinct(usual.map(|(entry, _)| entry)),
            name: "list of bootstrap servers",
            copies: copies(peers, lists.iter().filter_map(|list| Some(&list.first()?.setting.value))),
        }
    }

    pub(super) fn has_id(&self, id: i32) -> bool {
        self.entries.binary_search_by_key(&Some(id), |entry| entry.id).is_ok()
    }
}

fn copies<'t>(peers: &ComparableNodes<'_, '_>, values: impl Iterator<Item = &'t Text>) -> usize {
    distinct(values.map(|value| peers.cx.sources.origin(value.span()))).len()
}
