//! Which voter list is most likely the right one. The others are compared with this *reference*.

use std::cmp::Reverse;

use super::difference::agree;
use crate::base::lookups::voter_lists::{Listed, leads_to};
use crate::base::prelude::*;

/// How many spellings are compared with all others. One without unknown parts is enough to find a difference.
const MOST_SPELLINGS: usize = 64;

/// One text of the voter list. Nearly always, all nodes have the same.
struct Spelling<'m> {
    list: &'m Listed<'m>,
    nodes: usize,
}

/// What speaks for a list, the strongest reason first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Support {
    confirmations: usize,
    agreeing_nodes: usize,
    is_of_controller: bool,
}

/// A node whose own settings can confirm the entry with its id.
struct Witness<'m> {
    node: &'m Node,
    controller_listeners: Vec<Listener<'m>>,
}

/// The first list with the most support. `None` if all lists agree.
pub(super) fn choose<'m>(cx: &Context<'_>, lists: &[&'m Listed<'m>]) -> Option<&'m Listed<'m>> {
    let spellings = spellings(lists);
    if all_agree(&spellings) {
        return None;
    }

    let witnesses = witnesses_by_id(lists);
    let agreeing_nodes = agreeing_nodes_by_text(&spellings);
    let support = |list: &Listed<'_>| Support {
        confirmations: confirmations(cx, list, &witnesses),
        agreeing_nodes: agreeing_nodes.get(list.text()).copied().unwrap_or(0),
        is_of_controller: list.node.is_controller(),
    };

    lists.iter().copied().min_by_key(|list| Reverse(support(list)))
}

fn spellings<'m>(lists: &[&'m Listed<'m>]) -> Vec<Spelling<'m>> {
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

fn witnesses_by_id<'m>(lists: &[&Listed<'m>]) -> HashMap<Option<i32>, Witness<'m>> {
    let mut by_id = HashMap::default();
    for list in lists {
        let controller_listeners = list.node.controller_listeners().unwrap_or_default();
        by_id.entry(list.node.id()).or_insert(Witness { node: list.node, controller_listeners });
    }
    by_id
}

/// One point for each entry whose node listens on that port, and one more if it is also on that host.
fn confirmations(
    cx: &Context<'_>,
    list: &Listed<'_>,
    witnesses: &HashMap<Option<i32>, Witness<'_>>,
) -> usize {
    let mut points = 0;
    for voter in list.voters() {
        let Some(witness) = witnesses.get(&voter.id) else { continue };
        if !witness.controller_listeners.iter().any(|listener| listener.port() == voter.port()) {
            continue;
        }

        let is_on_host = match leads_to(cx.model, list.node, &voter) {
            Resolved::Own => list.node == witness.node,
            Resolved::Node(node) => node == witness.node,
            Resolved::Outside(host) => cx.model.claims(witness.node, &host),
            Resolved::OtherService | Resolved::Unknown => false,
        };
        points += if is_on_host { 2 } else { 1 };
    }
    points
}
