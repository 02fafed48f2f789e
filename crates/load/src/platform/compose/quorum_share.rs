//! Describes the part of a cluster that one Compose project runs, in order to recognise projects that are hosts of the same cluster.

use std::collections::BTreeSet;

use super::nodes::{self, ADVERTISED_SUFFIXES, ID_SUFFIXES, VOTER_SUFFIXES};
use crate::shared::prelude::*;
use kraftlint_reading::compose::ComposeProject;

/// One machine runs at most a controller and a broker, unless it runs the whole cluster.
const MIN_NODES_OF_WHOLE_CLUSTER: usize = 3;

/// The ids and addresses that the nodes of a project have in their cluster.
pub(super) struct QuorumShare {
    pub(super) node_ids: BTreeSet<String>,
    /// The entries of the nodes' voter lists, such as `1@kafka1:9093`.
    pub(super) voters: BTreeSet<String>,
    /// The hosts in `voters` that the nodes advertise.
    advertised_voter_hosts: BTreeSet<String>,
    /// Whether some of the voters seem to run in other projects.
    pub(super) is_partial: bool,
}

impl QuorumShare {
    pub(super) fn new(project: &ComposeProject) -> QuorumShare {
        let list_entries = |suffixes| {
            nodes::variable_values(project, suffixes).flat_map(|list| list.as_str().split(',')).map(str::trim)
        };

        let voters: BTreeSet<String> = list_entries(&VOTER_SUFFIXES).map(str::to_owned).collect();
        let voter_hosts: BTreeSet<String> = voters.iter().map(|voter| host_in_entry(voter)).collect();

        let local_names: HashSet<&str> =
            nodes::in_project(project).flat_map(|node| node.host_names()).collect();
        let has_remote_voter = voter_hosts
            .iter()
            .any(|host| !address::stays_on_machine(host) && !local_names.contains(host.as_str()));
        // A project with a node for each voter may be the whole cluster, even if it lists its voters by the address of the machine.
        let is_partial = has_remote_voter
            && nodes::in_project(project).count() < voter_hosts.len().max(MIN_NODES_OF_WHOLE_CLUSTER);

        let advertised_hosts = list_entries(&ADVERTISED_SUFFIXES).map(host_in_entry);
        QuorumShare {
            node_ids: list_entries(&ID_SUFFIXES).map(str::to_owned).collect(),
            voters,
            advertised_voter_hosts: advertised_hosts.filter(|host| voter_hosts.contains(host)).collect(),
            is_partial,
        }
    }

    /// Returns `true` if `other` consists of different nodes of the same cluster.
    pub(super) fn is_peer_of(&self, other: &QuorumShare) -> bool {
        let may_share_cluster =
            (self.is_partial || other.is_partial) && !self.voters.is_disjoint(&other.voters);
        if !may_share_cluster {
            return false;
        }

        // Different ids or different advertised voters show different nodes. But with the same advertised voters, the ids do not count.
        let (hosts, other_hosts) = (&self.advertised_voter_hosts, &other.advertised_voter_hosts);
        let has_same_hosts = !hosts.is_empty() && hosts == other_hosts;
        (are_nonempty_and_disjoint(&self.node_ids, &other.node_ids) && !has_same_hosts)
            || are_nonempty_and_disjoint(hosts, other_hosts)
    }
}

/// Returns the host in a voter such as `1@kafka1:9093`, or in a listener such as `PLAINTEXT://kafka1:9092`.
fn host_in_entry(entry: &str) -> String {
    address::host_of(entry.rsplit(['@', '/']).next().unwrap_or(entry)).to_owned()
}

fn are_nonempty_and_disjoint(left: &BTreeSet<String>, right: &BTreeSet<String>) -> bool {
    !left.is_empty() && !right.is_empty() && left.is_disjoint(right)
}
