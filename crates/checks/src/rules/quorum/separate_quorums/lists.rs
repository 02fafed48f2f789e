//! KL128: controllers with different lists of initial controllers. What follows depends on the majorities that they allow.

use std::cmp::Reverse;

use super::spread;
use crate::base::lookups::founders;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::storage_tool::{self, InitialController};

pub(super) const KEEP_DIRECTORIES: &str =
    "If the cluster has data, only correct the command, and keep the directories.";

/// A list, and the nodes that have it.
struct List<'m> {
    text: &'m Text,
    voters: Vec<InitialController<'m>>,
    nodes: Vec<&'m Node>,
}

/// For each node id, the id that its own list gives to its directory.
type Directories<'m> = HashMap<i32, &'m str>;

pub(super) fn differ(cx: &Context<'_>, formatted: &[(&Node, &Text)]) -> Option<Finding> {
    let lists = grouped(formatted);
    let [first, second, ..] = lists.as_slice() else { return None };
    let usual = lists.iter().min_by_key(|list| Reverse(list.nodes.len()))?;
    let mut others = lists.iter().filter(|list| list.nodes != usual.nodes);
    let directories = directories(&lists);
    let rival = others.clone().find(|list| can_both_win(usual, list, &directories));

    let odd = rival.or(others.next())?;
    let (node, other) = (*odd.nodes.first()?, *usual.nodes.first()?);
    let message = format!("{other} and {node} are formatted with different initial controllers");
    let label = match odd.entry_not_in(usual) {
        Some(entry) => format!("has {entry}"),
        None => format!("lacks {}", usual.entry_not_in(odd)?),
    };

    // Baselines know it by the first two lists, whichever is wrong.
    let mut finding =
        Finding::at(Code::KL128, odd.text.slice(), message).label(label).node(first.nodes.first()?);
    finding.identity.fingerprint_file = Some(cx.sources.origin(second.text.place()).file);

    let finding = if rival.is_some() {
        let is_certain = usual.voters.len().min(odd.voters.len()) == 1 || usual.ids().is_disjoint(&odd.ids());
        finding
            .help("Each list can elect its own leader: all nodes look healthy, but their topics and data diverge.")
            .harm(if is_certain { ClusterHarm::SplitsQuorum } else { ClusterHarm::Unclear })
    } else if lists.iter().any(|list| list.votes(&directories).len() >= list.majority()) {
        founders::outlived(finding)
            .help(
                "The list of the first leader replaces the others, so which controllers become voters is a \
                 matter of chance.",
            )
            .precaution(KEEP_DIRECTORIES)
    } else {
        finding
            .help(
                "A controller does not vote for a candidate that expects a different directory id, so no \
                 leader is elected.",
            )
            .effect(Effect::CannotJoin, None)
            .harm(ClusterHarm::NoLeader)
            .precaution(KEEP_DIRECTORIES)
    };

    let finding = finding.advise(
        "Format every controller with the same --initial-controllers list, each in an empty directory.",
    );
    Some(spread(
        finding,
        [(other, usual.text.place(), "the other list"), (node, odd.text.place(), "")].into_iter(),
    ))
}

/// Leaves out a list that has an unknown part, or that the tool refuses.
fn grouped<'m>(formatted: &[(&'m Node, &'m Text)]) -> Vec<List<'m>> {
    let mut by_entries: HashMap<Vec<&str>, List<'m>> = HashMap::default();
    for &(node, text) in formatted.iter().filter(|(_, text)| text.known_str().is_some()) {
        let Ok(voters) = storage_tool::initial_controllers(text.slice()) else { continue };
        let mut entries = Vec::from_iter(voters.iter().map(|voter| unpadded(voter.entry)));
        entries.order();
        by_entries.entry(entries).or_insert(List { text, voters, nodes: Vec::new() }).nodes.push(node);
    }

    let mut lists = Vec::from_iter(by_entries.into_values());
    lists.order_by_key(|list| list.nodes.first().map(|node| node.node_ref));
    lists
}

fn directories<'m>(lists: &[List<'m>]) -> Directories<'m> {
    let mut all = Directories::default();
    for list in lists {
        let own = HashSet::from_iter(list.nodes.iter().map(|node| node.id()));
        let entries = list.voters.iter().filter(|voter| own.contains(&voter.id));
        all.extend(entries.filter_map(|voter| Some((voter.id?, unpadded(voter.directory)))));
    }
    all
}

/// Are there enough voters for two majorities?
fn can_both_win(one: &List<'_>, other: &List<'_>, directories: &Directories<'_>) -> bool {
    let (mut own, mut theirs) = (one.votes(directories), other.votes(directories));
    // Where the lists overlap, an id without a node is a slip and not a voter that is elsewhere.
    if !own.is_disjoint(&theirs) {
        own.retain(|id| directories.contains_key(id));
        theirs.retain(|id| directories.contains_key(id));
    }
    own.len() >= one.majority()
        && theirs.len() >= other.majority()
        && own.union(&theirs).count() >= one.majority() + other.majority()
}

fn unpadded(text: Slice<'_>) -> &str {
    text.as_str().trim_end_matches('=')
}

impl List<'_> {
    fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    fn entry_not_in(&self, other: &List<'_>) -> Option<&str> {
        let theirs = HashSet::from_iter(other.voters.iter().map(|voter| unpadded(voter.entry)));
        self.voters.iter().map(|voter| unpadded(voter.entry)).find(|entry| !theirs.contains(entry))
    }

    fn ids(&self) -> HashSet<i32> {
        self.voters.iter().filter_map(|voter| voter.id).collect()
    }

    /// The voters whose directory may have the id that this list expects.
    fn votes(&self, directories: &Directories<'_>) -> HashSet<i32> {
        let fits = |voter: &InitialController<'_>| {
            voter.id.filter(|id| directories.get(id).is_none_or(|own| *own == unpadded(voter.directory)))
        };
        self.voters.iter().filter_map(fits).collect()
    }
}
