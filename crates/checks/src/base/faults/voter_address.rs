//! The finding for KL117: an entry of the voter list does not lead to the controller listener of the node with that id.
//!
//! The model follows each entry and records what blocks it as a [`LinkBarrier`]. This module only words the result.

use std::borrow::Cow;

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

const CONSEQUENCE: &str = "The other nodes only contact a controller at its address in the voter list. They cannot request this \
     controller's vote, and if it becomes the leader, brokers cannot register.";
const CORRECT_ENTRY: &str =
    "On every node, change the entry to an address at which this node's controller listener is reachable.";
const ID_OR_ADDRESS: &str = "Either this node's id or one of the addresses is wrong. If the node has data, keep the id in its \
     meta.properties, and correct the addresses.";
const PUBLISH_PORT: &str =
    "Publish the port of the controller listener, and use the published port in the entry on every node.";

pub(crate) const VOTERS: &str = "controller.quorum.voters";

/// Returns one finding for `entries`, the entries that the lists of several nodes have for one voter. It points at the
/// entry in the voter's own list if there is one. Returns `None` if no entry has a [`VoterAddressFault`].
pub(crate) fn voter_address_finding(entries: &[&NodeLink<'_>]) -> Option<Finding> {
    let fault = entries.iter().find_map(|link| VoterAddressFault::from_link(link))?;
    let shown = entries.iter().find(|link| Some(link.from) == link.to).or(entries.first())?;

    let mut finding = Finding::at(Code::KL117, shown.address.entry, fault.message)
        .severity(fault.severity)
        .label(format!("where other nodes look for node {}", shown.address.id?))
        .help(CONSEQUENCE)
        .advise(fault.advice)
        .node(shown.to?)
        .keys([VOTERS, fault.wrong_part.key(), "controller.listener.names"]);
    // A wrong host makes the voter list itself wrong. Otherwise, the `breaks` on the rule's page applies.
    if fault.wrong_part == WrongPart::Host {
        finding = finding.breaks(&[FoundingCheck::Voters]);
    }
    for (value, message) in fault.evidence {
        finding = finding.related_value(value, message);
    }
    for link in entries.iter().filter(|link| link.from != shown.from) {
        finding = finding
            .related_value(link.address.entry, format!("the same entry in the list of {}", link.from))
            .node(link.from);
    }
    Some(finding)
}

/// The part of a voter's address that does not fit the node with its id.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WrongPart {
    Host,
    /// The port, or the interface that the node's listener is bound to.
    Listener,
}

impl WrongPart {
    /// Returns the key of the node's setting that disagrees with the address.
    fn key(self) -> &'static str {
        match self {
            WrongPart::Host => "node.id",
            WrongPart::Listener => "listeners",
        }
    }
}

/// The wording of what is wrong with a voter's address.
struct VoterAddressFault<'m> {
    message: String,
    /// The values that show the problem, each with the text of its label.
    evidence: Vec<(Slice<'m>, String)>,
    wrong_part: WrongPart,
    advice: Cow<'static, str>,
    severity: Severity,
}

impl<'m> VoterAddressFault<'m> {
    /// Describes what blocks `link`. Returns `None` if nothing does, if another rule reports the barrier, or if a
    /// value that the message needs is unknown.
    fn from_link(link: &NodeLink<'m>) -> Option<VoterAddressFault<'m>> {
        let barrier = link.barrier()?;
        let node = link.to?;
        let voter = ListedVoter {
            node,
            id: link.address.id?,
            host: link.address.host()?,
            port: link.address.port()?,
            listeners: node.controller_listeners().filter(|listeners| !listeners.is_empty())?,
        };
        let mut fault = VoterAddressFault {
            message: String::new(),
            evidence: Vec::new(),
            wrong_part: if barrier.is_about_host() { WrongPart::Host } else { WrongPart::Listener },
            advice: CORRECT_ENTRY.into(),
            severity: Severity::Error,
        };
        match barrier {
            LinkBarrier::OtherNode(owner) => fault.host_of_other_node(&voter, owner)?,
            LinkBarrier::OtherCluster { owner, own_address } => {
                fault.host_of_other_cluster(&voter, owner, own_address)
            }
            LinkBarrier::AtOtherVoter(other_voter, listener) => {
                fault.at_other_voter(&voter, &other_voter, &listener)?
            }
            LinkBarrier::AtOtherAddress(listener) => fault.at_other_address(&voter, &listener),
            LinkBarrier::WrongPort { through: Some((mapping, target)), listener } => {
                fault.mapped_to_wrong_port(&voter, mapping, target, listener);
            }
            LinkBarrier::WrongPort { through: None, listener } => fault.wrong_port(&voter, listener)?,
            LinkBarrier::BoundToLoopback(listener) => fault.bound_to_loopback(&voter, &listener),
            LinkBarrier::BoundElsewhere(listener) => fault.bound_elsewhere(&voter, &listener),
            _ => return None,
        }
        Some(fault)
    }

    /// Words an entry whose host belongs to another node, `owner`. Returns `None` if the id is not in a setting.
    fn host_of_other_node(&mut self, voter: &ListedVoter<'_, 'm>, owner: &Node) -> Option<()> {
        let ListedVoter { node, id, host, .. } = voter;
        self.add_evidence(voter.id_value()?, format!("node {id} is here"));
        self.message =
            format!("voter {id}@{host} points to {}, but id {id} belongs to {node}", owner.title());
        Some(())
    }

    /// Words an entry whose host belongs to `owner` in another cluster. This is a warning unless `own_address` shows
    /// that the voter is on another machine.
    fn host_of_other_cluster(
        &mut self,
        voter: &ListedVoter<'_, 'm>,
        owner: &Node,
        own_address: Option<&str>,
    ) {
        let host = voter.host;
        self.message =
            voter.message(&format!("at {host}, but that is the address of {owner}, in another cluster"));
        let change = "On every node of this cluster, change the host to the voter's own address";
        self.advice = match own_address {
            Some(address) => format!("{change}, such as {address}.").into(),
            None => {
                self.severity = Severity::Warning;
                format!("{change}, unless both nodes run on one machine.").into()
            }
        };
    }

    /// Words a node whose `listener` has the address of `other_voter`. Returns `None` if the id is not in a setting.
    fn at_other_voter(
        &mut self,
        voter: &ListedVoter<'_, 'm>,
        other_voter: &Voter<'_>,
        listener: &Listener<'m>,
    ) -> Option<()> {
        let ListedVoter { node, id, host, .. } = voter;
        self.add_evidence(listener.entry, format!("node {id} is at {}", listener.host));
        self.add_evidence(voter.id_value()?, format!("this is node {id}"));
        self.advice = ID_OR_ADDRESS.into();
        self.message = voter.message(&format!(
            "at {host}, but node {id} is {node}, which is at {}, the address of voter {}",
            listener.host, other_voter.id_text
        ));
        Some(())
    }

    /// Words a node whose `listener` has another address. This is a warning, because a machine may have both.
    fn at_other_address(&mut self, voter: &ListedVoter<'_, 'm>, listener: &Listener<'m>) {
        let ListedVoter { node, id, host, .. } = voter;
        self.add_evidence(listener.entry, format!("node {id} is at {}", listener.host));
        self.severity = Severity::Warning;
        self.advice = "Use the same address in both places, unless the machine has both.".into();
        self.message = voter.message(&format!("at {host}, but {node} is at {}", listener.host));
    }

    /// Words a published port that `mapping` leads to the container port `target`, which is not the controller's.
    fn mapped_to_wrong_port(
        &mut self,
        voter: &ListedVoter<'_, 'm>,
        mapping: &'m PortMapping,
        target: u16,
        broker_listener: Option<Listener<'m>>,
    ) {
        let ListedVoter { node, port, .. } = voter;
        self.add_evidence(mapping.text.slice(), format!("maps to container port {target}"));
        self.add_controller_listeners(voter);
        self.advice = PUBLISH_PORT.into();
        let occupant = describe_port(broker_listener, "nothing listens on that port");
        self.message =
            voter.message(&format!("on port {port}, which maps to port {target} of {node}; {occupant}"));
    }

    /// Words a port that no controller listener has. Returns `None` if the port of such a listener is unknown.
    fn wrong_port(
        &mut self,
        voter: &ListedVoter<'_, 'm>,
        broker_listener: Option<Listener<'m>>,
    ) -> Option<()> {
        let ListedVoter { node, port, listeners, .. } = voter;
        self.add_controller_listeners(voter);
        if let Some(listener) = broker_listener {
            self.add_evidence(listener.entry, "a broker listener, not the controller listener");
        }
        let ports: Option<Vec<&str>> =
            listeners.iter().map(|listener| listener.port_text.known_str()).collect();
        let occupant = describe_port(broker_listener, "the node does not listen on that port");
        self.message = voter.message(&format!(
            "on port {port}, but {occupant}; the controller listener of {node} is on port {}",
            ports?.join(", ")
        ));
        Some(())
    }

    fn bound_to_loopback(&mut self, voter: &ListedVoter<'_, 'm>, listener: &Listener<'m>) {
        let ListedVoter { node, host, port, .. } = voter;
        self.add_evidence(listener.entry, "bound to loopback");
        self.advice = bind_to_all_interfaces(listener);
        self.message = voter.message(&format!(
            "at {host}:{port}, but {node} listens only on {}, where no other node can reach it",
            listener.host
        ));
    }

    /// Words a `listener` that is bound to another address. This is a warning, because both may name one interface.
    fn bound_elsewhere(&mut self, voter: &ListedVoter<'_, 'm>, listener: &Listener<'m>) {
        let ListedVoter { node, host, port, .. } = voter;
        self.add_evidence(listener.entry, "bound to another address");
        self.severity = Severity::Warning;
        self.advice = "Use the same address in both places, or omit the host from the listener.".into();
        self.message =
            voter.message(&format!("at {host}:{port}, but {node} listens only on {}", listener.host));
    }

    fn add_evidence(&mut self, value: Slice<'m>, label: impl Into<String>) {
        self.evidence.push((value, label.into()));
    }

    fn add_controller_listeners(&mut self, voter: &ListedVoter<'_, 'm>) {
        for listener in &voter.listeners {
            self.add_evidence(listener.entry, format!("the controller listener of node {}", voter.id));
        }
    }
}

/// An entry of the voter list, with the node that has its id.
struct ListedVoter<'a, 'm> {
    node: &'m Node,
    id: i32,
    host: &'a str,
    port: u16,
    /// The controller listeners of `node`; never empty.
    listeners: Vec<Listener<'m>>,
}

impl<'m> ListedVoter<'_, 'm> {
    /// Returns the value of the setting that gives the node its id.
    fn id_value(&self) -> Option<Slice<'m>> {
        Some(self.node.id_setting()?.value.slice().trim())
    }

    /// Returns a whole message that ends with `mismatch`, such as `at kafka2, but …`.
    fn message(&self, mismatch: &str) -> String {
        format!("the voter list has node {} {mismatch}", self.id)
    }
}

/// Returns a clause that names the `broker_listener` on a port, or `if_unused` if there is none.
fn describe_port(broker_listener: Option<Listener<'_>>, if_unused: &str) -> String {
    match broker_listener {
        Some(listener) => format!("that is its broker listener {}", listener.name),
        None => if_unused.to_owned(),
    }
}

/// Returns the advice to remove the host from `listener`.
fn bind_to_all_interfaces(listener: &Listener<'_>) -> Cow<'static, str> {
    let unbound = format!("{}://:{}", listener.name, listener.port_text);
    format!("Bind the controller listener to all interfaces, as in {unbound}, or to an address that the others can reach.").into()
}
