//! A row of the table, and the nodes that it is worked out from.

use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds::is_left_to_operator;

pub(super) const LISTENERS: &str = "listeners";
pub(super) const ADVERTISED: &str = "advertised.listeners";

/// A value of one node that the rest of its cluster speaks against. By itself, it is never a finding.
#[derive(Clone)]
pub(crate) struct Outlier<'m> {
    pub(crate) node: &'m Node,
    /// They only work together. The first one gets the label.
    pub(crate) changes: Vec<IntendedPart<'m>>,
    /// How we know, each as the start of a sentence: `k1 and k2 have 9093`.
    pub(crate) reasons: Vec<String>,
    /// Values that are right, but mean something else because of it.
    pub(crate) affected: Vec<Slice<'m>>,
    /// It adds or removes a voter on a controller. Only the user knows whether that keeps the data.
    pub(crate) changes_voters: bool,
}

/// What a part of a setting should be.
#[derive(Clone)]
pub(crate) struct IntendedPart<'m> {
    pub(crate) mistake: OutlierMistake,
    pub(crate) key: &'static str,
    /// `None` if the line is missing.
    pub(crate) written: Option<Slice<'m>>,
    pub(crate) meant: String,
}

impl<'m> IntendedPart<'m> {
    pub(super) fn new(
        mistake: OutlierMistake,
        key: &'static str,
        written: Slice<'m>,
        meant: impl ToString,
    ) -> Self {
        IntendedPart { mistake, key, written: Some(written), meant: meant.to_string() }
    }
}

impl<'m> Outlier<'m> {
    pub(super) fn new(node: &'m Node, changes: Vec<IntendedPart<'m>>, reason: String) -> Outlier<'m> {
        Outlier { node, changes, reasons: vec![reason], affected: Vec::new(), changes_voters: false }
    }

    pub(crate) fn key(&self) -> &'static str {
        self.changes.first().map_or("", |change| change.key)
    }

    pub(crate) fn is(&self, mistake: OutlierMistake) -> bool {
        self.changes.iter().any(|change| change.mistake == mistake)
    }

    pub(super) fn add(&mut self, other: Outlier<'m>) {
        self.changes.extend(other.changes);
        self.affected.extend(other.affected);
        self.changes_voters |= other.changes_voters;
        for reason in other.reasons {
            if !self.reasons.contains(&reason) {
                self.reasons.push(reason);
            }
        }
    }
}

/// The nodes of a cluster in KRaft mode whose settings the user writes.
pub(super) struct ComparableNodes<'c, 'm> {
    pub(super) cx: &'c Context<'m>,
    pub(super) cluster: &'m Cluster,
    pub(super) earlier_ids: &'c EarlierIds,
    nodes: Vec<&'m Node>,
}

/// The ids that nodes had to themselves in an earlier revision.
pub(crate) type EarlierIds = HashMap<NodeRef, i32>;

impl<'c, 'm> ComparableNodes<'c, 'm> {
    pub(super) fn new(
        cx: &'c Context<'m>,
        cluster: &'m Cluster,
        earlier_ids: &'c EarlierIds,
    ) -> ComparableNodes<'c, 'm> {
        let nodes = cx
            .nodes(cluster)
            .filter(|node| node.needs_controllers() && !is_left_to_operator(node, "node.id"))
            .collect();
        ComparableNodes { cx, cluster, earlier_ids, nodes }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &'m Node> {
        self.nodes.iter().copied()
    }

    /// The copies of a workload compute their ids and their names.
    pub(super) fn has_own_lines(&self, node: &Node) -> bool {
        node.host.is_some() || !self.cx.model.is_numbered(node)
    }

    /// The number in the name of a node, or else in that of its file.
    pub(super) fn number(&self, node: &Node) -> Option<i64> {
        let in_file = || by_name::host_number(path::file_name(self.cx.sources.name(node.anchor.file)));
        by_name::host_number(&node.name).or_else(in_file).map(i64::from)
    }

    /// Is `host` a name of the node's container?
    pub(super) fn is_container_name(&self, node: &Node, host: &str) -> bool {
        !address::is_loopback(host) && self.cx.model.resolve(node, host) == ResolvedHost::OwnStack
    }

    /// The port inside of the node that an address leads to.
    pub(super) fn inner_port(&self, node: &Node, host: &str, port: u16) -> Option<u16> {
        if self.is_container_name(node, host) {
            return Some(port);
        }
        match self.cx.model.host_port_target(node, port) {
            HostPortTarget::Direct => Some(port),
            HostPortTarget::Mapped(_, target) => Some(target),
            HostPortTarget::Unpublished | HostPortTarget::Unknown => None,
        }
    }
}

/// Nodes for which this is equal have the same roles.
pub(super) fn roles(node: &Node) -> (bool, bool) {
    (node.is_broker(), node.is_controller())
}

/// Do its inventory, its folder or its file call the node `host`?
pub(super) fn is_filed_under(node: &Node, host: &str) -> bool {
    if let Some(own) = &node.host {
        return own.address.iter().chain([&own.name]).any(|name| name.eq_ignore_ascii_case(host));
    }
    let mut parts = node.name.split(['/', ':']);
    parts.any(|part| part.eq_ignore_ascii_case(host) || part.eq_ignore_ascii_case(without_domain(host)))
}

pub(super) fn without_domain(host: &str) -> &str {
    if address::is_ip(host) { host } else { host.split('.').next().unwrap_or(host) }
}

/// A name may stand for any IP address, and may lack its domain.
pub(crate) fn may_be_one_host(one: &str, other: &str) -> bool {
    let is_name = |host: &str| !address::is_ip(host) && host.contains(char::is_alphabetic);
    is_name(one) != is_name(other) || without_domain(one) == other || without_domain(other) == one
}

pub(super) fn names_no_machine(host: &str) -> bool {
    address::is_wildcard(host) || address::is_loopback(host)
}
