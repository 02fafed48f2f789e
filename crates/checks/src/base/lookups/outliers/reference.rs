//! Which voter list is most likely the right one. The others are compared with this *reference*.

use std::cmp::Reverse;

use super::difference::agree;
use super::outlier::without_domain;
use crate::base::lookups::voter_lists::{NodeWithVoters, leads_to};
use crate::base::prelude::*;

/// How many spellings are compared with all others. One without unknown parts is enough to find a difference.
const MOST_SPELLINGS: usize = 64;

/// One text of the voter list. Nearly always, all nodes have the same.
struct Spelling<'m> {
    list: &'m NodeWithVoters<'m>,
    nodes: usize,
}

/// What speaks for a list, the strongest reason first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Support {
    confirmations: usize,
    agreeing_nodes: usize,
    /// For each of its entries, the lists that have it, less those that do not.
    agreeing_entries: isize,
    is_of_controller: bool,
}

/// The first list with the most support. `None` if all lists agree.
pub(crate) fn choose<'l, 'm>(
    cx: &Context<'_>,
    lists: &[&'l NodeWithVoters<'m>],
) -> Option<&'l NodeWithVoters<'m>> {
    let spellings = spellings(lists);
    if all_agree(&spellings) {
        return None;
    }

    let witnesses = EntryEvidence::new(lists);
    let agreeing_nodes = agreeing_nodes_by_text(&spellings);
    let lead = |voter: Voter<'m>| {
        (2 * witnesses.nodes_with_entry(&voter).len()).cast_signed() - lists.len().cast_signed()
    };
    let support = |list: &NodeWithVoters<'m>| Support {
        confirmations: witnesses.confirmations(cx, list),
        agreeing_entries: list.voters().map(lead).sum(),
        agreeing_nodes: agreeing_nodes.get(list.text()).copied().unwrap_or(0),
        is_of_controller: list.node.is_controller(),
    };

    lists.iter().copied().min_by_key(|list| Reverse(support(list)))
}

fn spellings<'m>(lists: &[&'m NodeWithVoters<'m>]) -> Vec<Spelling<'m>> {
    let mut spellings: Vec<Spelling<'_>> = Vec::new();
    let mut positions: HashMap<&str, usize> = HashMap::default();
    for list in lists {
        let position = *positions.entry(list.text()).or_insert(spellings.len());
        match spellings.get_mut(position) {
            Some(spelling) => spelling.nodes += 1,
            None => spellings.push(Spelling { list, nodes: 1 }),
        }
    }
    spellings
}

/// A list with unknown parts can agree with two that differ, so the first list alone does not decide.
fn all_agree(spellings: &[Spelling<'_>]) -> bool {
    spellings.iter().take(MOST_SPELLINGS).all(|one| spellings.iter().all(|other| agree(one.list, other.list)))
}

fn agreeing_nodes_by_text<'m>(spellings: &[Spelling<'m>]) -> HashMap<&'m str, usize> {
    if spellings.len() > MOST_SPELLINGS {
        return spellings.iter().map(|spelling| (spelling.list.text(), spelling.nodes)).collect();
    }

    let mut by_text = HashMap::default();
    for spelling in spellings {
        let agreeing = spellings.iter().filter(|other| agree(other.list, spelling.list));
        by_text.insert(spelling.list.text(), agreeing.map(|other| other.nodes).sum());
    }
    by_text
}

/// What the nodes say about each entry: with their own settings, and with their lists.
#[derive(Default)]
pub(super) struct EntryEvidence<'m> {
    /// The nodes with each id, and the ports of their controller listeners.
    owners: HashMap<Option<i32>, (&'m Node, Vec<Option<u16>>)>,
    by_entry: HashMap<&'m str, Vec<&'m Node>>,
    by_id: HashMap<Option<i32>, usize>,
}

impl<'m> EntryEvidence<'m> {
    pub(super) fn new(lists: &[&NodeWithVoters<'m>]) -> EntryEvidence<'m> {
        let mut all = EntryEvidence::default();
        for list in lists {
            let ports = list.node.controller_listeners().iter().flatten().map(Listener::port).collect();
            all.owners.entry(list.node.id()).or_insert((list.node, ports));
            for voter in list.voters() {
                all.by_entry.entry(voter.entry.as_str()).or_default().push(list.node);
                *all.by_id.entry(voter.id).or_default() += 1;
            }
        }
        all
    }

    pub(super) fn owner(&self, voter: &Voter<'_>) -> Option<&'m Node> {
        self.owners.get(&voter.id).map(|(node, _)| *node)
    }

    pub(super) fn nodes_with_entry(&self, voter: &Voter<'_>) -> &[&'m Node] {
        self.by_entry.get(voter.entry.as_str()).map_or(&[], Vec::as_slice)
    }

    pub(super) fn lists_with_id(&self, voter: &Voter<'_>) -> usize {
        self.by_id.get(&voter.id).copied().unwrap_or(0)
    }

    /// Does its port lead to a controller listener of the node with that id?
    pub(super) fn has_port(&self, cx: &Context<'_>, voter: &Voter<'_>) -> bool {
        let (Some((owner, ports)), Some(port)) = (self.owners.get(&voter.id), voter.port()) else {
            return false;
        };
        let is_machine = matches!(leads_to(cx.model, owner, voter), ResolvedHost::Outside(_));
        let is_published = || {
            let mut published = cx.process_of(owner).into_iter().flat_map(|process| &process.instance.ports);
            published.any(|entry| entry.target.covers(port))
        };

        match cx.model.host_port_target(owner, port) {
            HostPortTarget::Mapped(_, target) if is_machine => ports.contains(&Some(target)),
            HostPortTarget::Unpublished if is_machine && is_published() => false,
            _ => ports.contains(&Some(port)),
        }
    }

    /// Does the host lead `from` there to the node with that id?
    pub(super) fn is_on_host(&self, cx: &Context<'_>, from: &Node, voter: &Voter<'_>) -> bool {
        let Some(owner) = self.owner(voter) else { return false };
        match leads_to(cx.model, from, voter) {
            ResolvedHost::OwnStack => from == owner,
            ResolvedHost::Node(node) => node == owner,
            ResolvedHost::Outside(host) => cx.model.claims(owner, &host),
            ResolvedHost::OtherService | ResolvedHost::Unknown => false,
        }
    }

    /// One point for each entry whose node listens on that port, and one more if it is also on that host.
    fn confirmations(&self, cx: &Context<'_>, list: &NodeWithVoters<'_>) -> usize {
        let is_there =
            |voter: &Voter<'_>| self.is_on_host(cx, list.node, voter) || self.is_full_name(cx, voter);
        let open = list.voters().filter(|voter| self.has_port(cx, voter));
        open.map(|voter| 1 + usize::from(is_there(&voter))).sum()
    }

    /// Do several lists have the name of its node with this domain?
    fn is_full_name(&self, cx: &Context<'_>, voter: &Voter<'_>) -> bool {
        let Some((owner, host)) = self.owner(voter).zip(voter.host()) else { return false };
        self.nodes_with_entry(voter).len() > 1
            && cx.model.claims(owner, &address::to_lower_case(without_domain(host)))
    }
}
