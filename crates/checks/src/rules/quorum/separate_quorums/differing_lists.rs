//! KL128 for controllers that are formatted with different `--initial-controllers` lists.
//!
//! An entry is `id@host:port:directory-id`, and a controller only votes for a candidate that expects the right
//! directory id. So the outcome depends on how many lists can win a majority: two lists split the cluster, one list
//! replaces the others, and with none there is no leader.

use std::cmp::Reverse;

use crate::base::lookups::dynamic_quorum::QUORUM_BOOTSTRAP_SERVERS;
use crate::base::lookups::founders;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::storage_tool::{self, InitialController};

const KEEP_DIRECTORIES: &str = "If the cluster has data, only correct the command, and keep the directories.";

/// A list of initial controllers, and the nodes that are formatted with it.
struct InitialList<'m> {
    /// The list as the first of `nodes` writes it.
    text: &'m Text,
    voters: Vec<InitialController<'m>>,
    nodes: Vec<&'m Node>,
}

/// The actual directory id of each node id, which is the one in that node's own list.
type DirectoryIds<'m> = HashMap<i32, &'m str>;

/// Returns a finding if the controllers in `lists_by_node` do not all have the same entries. It points at a list that
/// differs from the most common one, preferably at one that can elect a second leader.
pub(super) fn find_difference(cx: &Context<'_>, lists_by_node: &[(&Node, &Text)]) -> Option<Finding> {
    let lists = distinct_lists(lists_by_node);
    let [first, second, ..] = lists.as_slice() else { return None };
    // Unlike `max_by_key`, this returns the first of several equally common lists.
    let common = lists.iter().min_by_key(|list| Reverse(list.nodes.len()))?;
    let mut other_lists = lists.iter().filter(|list| list.nodes != common.nodes);
    let directory_ids = actual_directory_ids(&lists);
    let rival = other_lists.clone().find(|list| can_both_win(common, list, &directory_ids));

    let deviating = rival.or(other_lists.next())?;
    let (deviating_node, common_node) = (*deviating.nodes.first()?, *common.nodes.first()?);
    let message =
        format!("{common_node} and {deviating_node} are formatted with different initial controllers");
    let label = match deviating.first_entry_not_in(common) {
        Some(entry) => format!("has {entry}"),
        None => format!("lacks {}", common.first_entry_not_in(deviating)?),
    };

    // Baselines identify the finding by the first list's node and the second list's file, whichever list is wrong.
    let mut finding =
        Finding::at(Code::KL128, deviating.text.slice(), message).label(label).node(first.nodes.first()?);
    finding.identity.fingerprint_file = Some(cx.sources.origin(second.text.place()).file);

    let finding = if rival.is_some() {
        explain_two_leaders(finding, common, deviating)
    } else if lists.iter().any(|list| list.possible_votes(&directory_ids).len() >= list.majority()) {
        explain_one_winner(finding)
    } else {
        explain_no_leader(finding)
    };
    let finding = finding
        .advise(
            "Format every controller with the same --initial-controllers list, each in an empty directory.",
        )
        .key(QUORUM_BOOTSTRAP_SERVERS)
        .node(common_node)
        .related(common.text.place(), "the other list")
        .node(deviating_node)
        .related(deviating.text.place(), "");
    Some(finding)
}

/// Sets the help text and harm for two lists that can each elect a leader.
fn explain_two_leaders(finding: Finding, list: &InitialList<'_>, rival: &InitialList<'_>) -> Finding {
    // Lists that share voters compete for them, unless one list has a single voter, which elects itself.
    let is_certain = list.voters.len().min(rival.voters.len()) == 1 || list.ids().is_disjoint(&rival.ids());
    finding
        .help(
            "Each list can elect its own leader: all nodes look healthy, but their topics and data diverge.",
        )
        .harm(if is_certain { ClusterHarm::SplitsQuorum } else { ClusterHarm::Unclear })
}

/// Lowers `finding` to a warning, and sets the help text and precaution for lists that elect exactly one leader.
fn explain_one_winner(finding: Finding) -> Finding {
    founders::downgrade_as_healed_by_election(finding)
        .breaks(&[FoundingCheck::Voters])
        .help(
            "The list of the first leader replaces the others, so which controllers become voters is a \
             matter of chance.",
        )
        .precaution(KEEP_DIRECTORIES)
}

/// Sets the help text, effect, harm and precaution for lists whose directory ids prevent any majority.
pub(super) fn explain_no_leader(finding: Finding) -> Finding {
    finding
        .help(
            "A controller does not vote for a candidate that expects a different directory id, so no \
             leader is elected.",
        )
        .effect(Effect::CannotJoin, None)
        .harm(ClusterHarm::NoLeader)
        .precaution(KEEP_DIRECTORIES)
}

/// Groups the nodes by the entries of their lists, in any order, and sorts the groups by their first node. A list is
/// left out if it has an unknown part, or if the format command would reject it.
fn distinct_lists<'m>(lists_by_node: &[(&'m Node, &'m Text)]) -> Vec<InitialList<'m>> {
    let mut by_entries: HashMap<Vec<&str>, InitialList<'m>> = HashMap::default();
    for &(node, text) in lists_by_node.iter().filter(|(_, text)| text.known_str().is_some()) {
        let Ok(voters) = storage_tool::initial_controllers(text.slice()) else { continue };
        let mut entries = Vec::from_iter(voters.iter().map(|voter| without_padding(voter.entry)));
        entries.order();
        by_entries.entry(entries).or_insert(InitialList { text, voters, nodes: Vec::new() }).nodes.push(node);
    }

    let mut lists = Vec::from_iter(by_entries.into_values());
    lists.order_by_key(|list| list.nodes.first().map(|node| node.node_ref));
    lists
}

fn actual_directory_ids<'m>(lists: &[InitialList<'m>]) -> DirectoryIds<'m> {
    let mut directory_ids = DirectoryIds::default();
    for list in lists {
        let node_ids = HashSet::from_iter(list.nodes.iter().filter_map(|node| node.id()));
        for voter in &list.voters {
            if let Some(id) = voter.id.filter(|id| node_ids.contains(id)) {
                directory_ids.insert(id, without_padding(voter.directory));
            }
        }
    }
    directory_ids
}

/// Returns `true` if there are enough voters for both lists to have a majority at the same time.
fn can_both_win(list: &InitialList<'_>, rival: &InitialList<'_>, directory_ids: &DirectoryIds<'_>) -> bool {
    let mut votes = list.possible_votes(directory_ids);
    let mut rival_votes = rival.possible_votes(directory_ids);
    // If the lists overlap, as `1,2,3` and `1,2,4` do, an id without a node is a typo and not a voter outside the
    // files.
    if !votes.is_disjoint(&rival_votes) {
        votes.retain(|id| directory_ids.contains_key(id));
        rival_votes.retain(|id| directory_ids.contains_key(id));
    }
    votes.len() >= list.majority()
        && rival_votes.len() >= rival.majority()
        && votes.union(&rival_votes).count() >= list.majority() + rival.majority()
}

/// Returns a directory id, or an entry that ends in one, without its optional Base64 padding (`==`).
fn without_padding(text: Slice<'_>) -> &str {
    text.as_str().trim_end_matches('=')
}

impl InitialList<'_> {
    /// Returns the number of votes that a leader needs.
    fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    fn first_entry_not_in(&self, other: &InitialList<'_>) -> Option<&str> {
        let other_entries = HashSet::from_iter(other.voters.iter().map(|voter| without_padding(voter.entry)));
        self.voters
            .iter()
            .map(|voter| without_padding(voter.entry))
            .find(|entry| !other_entries.contains(entry))
    }

    fn ids(&self) -> HashSet<i32> {
        self.voters.iter().filter_map(|voter| voter.id).collect()
    }

    /// Returns the ids of the voters whose actual directory id is unknown, or is the one that this list expects.
    fn possible_votes(&self, directory_ids: &DirectoryIds<'_>) -> HashSet<i32> {
        let mut votes = HashSet::default();
        for voter in &self.voters {
            let Some(id) = voter.id else { continue };
            if directory_ids.get(&id).is_none_or(|actual| *actual == without_padding(voter.directory)) {
                votes.insert(id);
            }
        }
        votes
    }
}
