//! Which nodes get other ids or voters because theirs were wrong.
//!
//! It is only a repair if the earlier files had the fault, and this node is the one that has to give way.
//! KL975 reports repairs, and the rules that would advise the old value leave them out.

use super::cluster_ids::{DiskId, intended_id};
use super::own_disk::{has_new_ids, pairs_with_disk};
use super::quorum::static_voters;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::Code::*;
use crate::base::lookups::dynamic_quorum::bootstrap_servers;
use crate::base::lookups::founders;
use crate::base::prelude::*;

/// The findings that say that nodes are meant to be one cluster, but are not.
const FAULTS: [Code; 9] = [KL101, KL114, KL116, KL117, KL122, KL130, KL133, KL140, KL608];

/// The errors with which the format commands of a dynamic quorum leave it without a leader, and with several.
const NO_LEADER: [Code; 4] = [KL117, KL119, KL120, KL126];
const SPLIT: [Code; 2] = [KL127, KL128];

/// The repaired nodes, by their refs in the later revision.
#[derive(Default)]
pub(super) struct RepairedNodes {
    pub(super) node_ids: HashSet<NodeRef>,
    pub(super) cluster_ids: HashSet<NodeRef>,
    /// Controllers whose disks have the wrong kind of quorum, or up to Kafka 3.7 a wrong voter list.
    pub(super) stored_voters: HashSet<NodeRef>,
    /// Controllers whose format command gave their disks the wrong voters.
    pub(super) first_voters: HashSet<NodeRef>,
    /// Controllers whose wrong voters let them elect a leader of their own.
    pub(super) own_quorums: HashSet<NodeRef>,
    /// Some voter list is repaired, whether a disk has it or not.
    pub(super) has_voters: bool,
}

impl RepairedNodes {
    pub(super) fn of(cx: &OneChange<'_>) -> RepairedNodes {
        let mut repairs = RepairedNodes::default();
        repairs.add_first_voters(cx);
        if !cx.earlier().any(|old| cx.before.health.has_any(old.node_ref, &FAULTS)) {
            return repairs;
        }

        let pairs = Vec::from_iter(pairs_with_disk(cx).filter(|pair| may_be_repaired(cx, *pair)));
        let with_old_ids = Vec::from_iter(pairs.iter().copied().filter(|pair| !has_new_ids(cx, *pair)));
        repairs.add_node_ids(cx, &with_old_ids);
        repairs.add_cluster_ids(cx, &with_old_ids);
        repairs.add_voters(cx, &pairs);
        repairs.add_misnumbered_voters(cx);
        repairs.add_quorum_kinds(cx, &pairs);
        repairs
    }

    /// Is the old disk of this later node useless to it?
    pub(super) fn has_wrong_disk(&self, new: &Node) -> bool {
        [&self.node_ids, &self.cluster_ids, &self.stored_voters]
            .iter()
            .any(|nodes| nodes.contains(&new.node_ref))
    }

    fn add_node_ids(&mut self, cx: &OneChange<'_>, pairs: &[NodePair<'_>]) {
        let unchanged = cx.pairs().filter(|pair| pair.old.id() == pair.new.id());
        let kept_ids: HashSet<i32> = unchanged.filter_map(|pair| pair.old.id()).collect();

        for &NodePair { old, new } in pairs {
            let (Some(was), Some(is)) = (old.id(), new.id()) else { continue };
            if was == is || cx.health.has_any(new.node_ref, &[KL101, KL114, KL115, KL117, KL608]) {
                continue;
            }

            let had_id_of_another_voter = cx.before.health.has_any(old.node_ref, &[KL117])
                && voter_host(old, is).is_some_and(|host| Some(host) == voter_host(new, is));
            if kept_ids.contains(&was) || had_id_of_another_voter {
                self.node_ids.insert(new.node_ref);
            }
        }
    }

    fn add_cluster_ids(&mut self, cx: &OneChange<'_>, pairs: &[NodePair<'_>]) {
        let before = ClusterIds::of(cx.earlier().collect(), cx.old_cluster);
        let after = ClusterIds::of(cx.later().collect(), cx.cluster);
        let running = cx.state().and_then(|state| state.cluster_id.as_ref()?.known());

        for &NodePair { old, new } in pairs {
            let Some(DiskId::Known { stored: is, written }) = intended_id(new, cx.cluster) else { continue };
            let was_wrong = match intended_id(old, cx.old_cluster) {
                Some(DiskId::Known { stored, written: was }) => {
                    stored != is && was != written && !before.may_have_majority(&stored)
                }
                Some(DiskId::Random) => {
                    cx.before.health.has_any(old.node_ref, &[KL130, KL133])
                        && (before.all > 1 || !old.is_controller())
                }
                None => false,
            };
            if was_wrong && after.may_have_majority(&is) && running.is_none_or(|id| id == is) {
                self.cluster_ids.insert(new.node_ref);
            }
        }
    }

    fn add_voters(&mut self, cx: &OneChange<'_>, pairs: &[NodePair<'_>]) {
        let controllers =
            Vec::from_iter(cx.earlier().filter(|old| old.is_controller() && !was_refused(cx, old)));
        let lists: HashSet<Vec<i32>> = controllers.iter().filter_map(|old| old.voter_ids()).collect();
        let ids: HashSet<i32> = controllers.iter().filter_map(|old| old.id()).collect();

        for &NodePair { old, new } in pairs.iter().filter(|pair| pair.old.is_controller()) {
            let (Some(was), Some(is)) = (old.voter_ids(), new.voter_ids()) else { continue };
            let was_wrong = lists.len() > 1 || (was.len() == 1 && controllers.len() > 1);
            if was == is || !was_wrong || cx.health.has_any(new.node_ref, &[KL114, KL116]) {
                continue;
            }

            self.has_voters = true;
            if can_both_elect(&was, &is, &ids) {
                self.own_quorums.insert(new.node_ref);
            } else if stores_voters(new) {
                self.stored_voters.insert(new.node_ref);
            }
        }
    }

    /// A slip that is only a warning needs no new format: the first leader makes up for it.
    fn add_first_voters(&mut self, cx: &OneChange<'_>) {
        let is_cured = |rules: &[Code]| {
            cx.earlier().any(|old| cx.before.health.has_error(old.node_ref, rules))
                && !cx.later().any(|new| cx.health.has_error(new.node_ref, rules))
        };
        let was_split = is_cured(&SPLIT);
        if !was_split && !is_cured(&NO_LEADER) {
            return;
        }

        for NodePair { old, new } in pairs_with_disk(cx).filter(|pair| pair.old.is_controller()) {
            let (was, is) = (first_voters(old), first_voters(new));
            if was.is_some() && was != is && !cx.before.health.fails(&old.name) {
                self.first_voters.insert(new.node_ref);
                self.own_quorums.extend(was_split.then_some(new.node_ref));
            }
        }
    }

    /// The list had the right addresses, but lacked the id of a controller, as if it counted from zero.
    fn add_misnumbered_voters(&mut self, cx: &OneChange<'_>) {
        let lacks_id = cx.later().any(|new| cx.health.has_any(new.node_ref, &[KL114]));
        if lacks_id || !cx.earlier().any(|old| cx.before.health.has_any(old.node_ref, &[KL114])) {
            return;
        }

        for NodePair { old, new } in pairs_with_disk(cx).filter(|pair| pair.old.is_controller()) {
            let has_same_hosts = voter_hosts(old).is_some_and(|hosts| Some(hosts) == voter_hosts(new));
            if !has_same_hosts || old.voter_ids() == new.voter_ids() {
                continue;
            }

            self.has_voters = true;
            if stores_voters(new) && !was_refused(cx, old) {
                self.stored_voters.insert(new.node_ref);
            }
        }
    }

    /// A controller had no voter list, while most of them had one.
    fn add_quorum_kinds(&mut self, cx: &OneChange<'_>, pairs: &[NodePair<'_>]) {
        let controllers = Vec::from_iter(cx.earlier().filter(|old| old.is_controller()));
        if controllers.iter().filter(|old| static_voters(old).is_some()).count() * 2 <= controllers.len() {
            return;
        }

        for &NodePair { old, new } in pairs {
            if old.is_controller() && bootstrap_servers(old).is_some() && static_voters(new).is_some() {
                self.stored_voters.insert(new.node_ref);
            }
        }
    }
}

pub(super) fn stores_voters(node: &Node) -> bool {
    node.versions.is_subset_of(VersionSet::before((3, 8, 0)))
}

/// What its format command says about the voters of a dynamic quorum.
fn first_voters(node: &Node) -> Option<&str> {
    let format = node.likely_formats().first()?;
    let list = format.initial_controllers.as_ref().map(Text::as_str);
    list.or(format.standalone.map(|_| "itself")).or(format.no_initial_controllers.map(|_| "nobody"))
}

fn voter_hosts(node: &Node) -> Option<Vec<&str>> {
    node.voters()?.1.iter().map(|voter| voter.host()).collect()
}

/// A healthy node that comes from another cluster is not repaired, but moved.
fn may_be_repaired(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    pair.is_kraft() && cx.before.health.has_any(pair.old.node_ref, &FAULTS) && !was_refused(cx, pair.old)
}

/// With an id that does not fit its voters, a node is not even formatted.
fn was_refused(cx: &OneChange<'_>, old: &Node) -> bool {
    cx.before.health.has_any(old.node_ref, &[KL114, KL115])
}

fn voter_host(node: &Node, id: i32) -> Option<&str> {
    node.voters()?.1.get(id)?.host()
}

/// Is there a majority for each list, with no voter in both? Of the old voters, only those that `exist` count.
fn can_both_elect(old: &[i32], new: &[i32], exist: &HashSet<i32>) -> bool {
    let majority = |voters: &[i32]| voters.len() / 2 + 1;
    let only_old = old.iter().filter(|id| exist.contains(id) && new.binary_search(id).is_err()).count();
    majority(old).saturating_sub(only_old) + majority(new) <= new.len()
}

/// How many controllers have each cluster id. If none is in the files, the brokers stand in for them.
struct ClusterIds {
    known: HashMap<String, usize>,
    unknown: usize,
    all: usize,
}

impl ClusterIds {
    fn of(mut nodes: Vec<&Node>, cluster: &Cluster) -> ClusterIds {
        // A controller can only have joined the first voters if it has their id.
        if let Some(founders) = founders::known(nodes.iter().copied()) {
            nodes = founders;
        } else if nodes.iter().any(|node| node.is_controller()) {
            nodes.retain(|node| node.is_controller());
        }

        let mut ids = ClusterIds { known: HashMap::default(), unknown: 0, all: nodes.len() };
        for node in nodes {
            match intended_id(node, cluster) {
                Some(DiskId::Known { stored, .. }) => *ids.known.entry(stored).or_default() += 1,
                Some(DiskId::Random) => {}
                None => ids.unknown += 1,
            }
        }
        ids
    }

    fn may_have_majority(&self, id: &str) -> bool {
        (self.known.get(id).unwrap_or(&0) + self.unknown) * 2 > self.all
    }
}
