//! Puts the barrier before a voter into words.

use std::borrow::Cow;

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

const WHY: &str = "The other nodes only contact a controller at its address in the voter list. They cannot request this \
     controller's vote, and if it becomes the leader, brokers cannot register.";
const CORRECT_ENTRY: &str =
    "On every node, change the entry to an address at which this node's controller listener is reachable.";
const ID_OR_ADDRESS: &str = "Either this node's id or one of the addresses is wrong. If the node has data, keep the id in its \
     meta.properties, and correct the addresses.";
const PUBLISH: &str =
    "Publish the port of the controller listener, and use the published port in the entry on every node.";

/// What is wrong with an address, and the values that show it.
pub(crate) struct VoterAddressFault<'m> {
    pub(crate) message: String,
    pub(crate) evidence: Vec<(Slice<'m>, String)>,
    pub(crate) key: &'static str,
    pub(crate) advice: Cow<'static, str>,
    pub(crate) severity: Severity,
}

impl<'m> VoterAddressFault<'m> {
    /// `None` if the link has no barrier, or one that another rule reports.
    pub(crate) fn of(link: &NodeLink<'m>) -> Option<VoterAddressFault<'m>> {
        let (barrier, node, id) = (link.barrier()?, link.to?, link.address.id?);
        let (host, port) = (link.address.host()?, link.address.port()?);
        let listeners = node.controller_listeners().filter(|all| !all.is_empty())?;
        let its_id = || Some(node.id_setting()?.value.slice().trim());

        let mut fault = VoterAddressFault {
            message: String::new(),
            evidence: Vec::new(),
            key: if barrier.is_about_host() { "node.id" } else { "listeners" },
            advice: CORRECT_ENTRY.into(),
            severity: Severity::Error,
        };
        let wrong = match barrier {
            LinkBarrier::OtherNode(other) => {
                fault.show(its_id()?, format!("node {id} is here"));
                fault.message =
                    format!("voter {id}@{host} points to {}, but id {id} belongs to {node}", other.title());
                return Some(fault);
            }
            LinkBarrier::AtOtherVoter(voter, own) => {
                fault.show(own.entry, format!("node {id} is at {}", own.host));
                fault.show(its_id()?, format!("this is node {id}"));
                fault.advice = ID_OR_ADDRESS.into();
                format!(
                    "at {host}, but node {id} is {node}, which is at {}, the address of voter {}",
                    own.host, voter.id_text
                )
            }
            LinkBarrier::AtOtherAddress(own) => {
                fault.show(own.entry, format!("node {id} is at {}", own.host));
                fault.severity = Severity::Warning;
                fault.advice = "Use the same address in both places, unless the machine has both.".into();
                format!("at {host}, but {node} is at {}", own.host)
            }
            LinkBarrier::WrongPort { through: Some((entry, target)), listener } => {
                fault.show(entry.text.slice(), format!("maps to container port {target}"));
                fault.show_listeners(id, &listeners);
                fault.advice = PUBLISH.into();
                format!(
                    "on port {port}, which maps to port {target} of {node}; {}",
                    there(listener, "nothing listens on that port")
                )
            }
            LinkBarrier::WrongPort { through: None, listener } => {
                fault.show_listeners(id, &listeners);
                if let Some(other) = listener {
                    fault.show(other.entry, "a broker listener, not the controller listener");
                }
                let ports: Option<Vec<&str>> =
                    listeners.iter().map(|own| own.port_text.known_str()).collect();
                let there = there(listener, "the node does not listen on that port");
                format!(
                    "on port {port}, but {there}; the controller listener of {node} is on port {}",
                    ports?.join(", ")
                )
            }
            LinkBarrier::BoundToLoopback(own) => {
                fault.show(own.entry, "bound to loopback");
                fault.advice = unbind(&own);
                format!(
                    "at {host}:{port}, but {node} listens only on {}, where no other node can reach it",
                    own.host
                )
            }
            LinkBarrier::BoundElsewhere(own) => {
                fault.show(own.entry, "bound to another address");
                fault.severity = Severity::Warning;
                fault.advice =
                    "Use the same address in both places, or omit the host from the listener.".into();
                format!("at {host}:{port}, but {node} listens only on {}", own.host)
            }
            _ => return None,
        };
        fault.message = format!("the voter list has node {id} {wrong}");
        Some(fault)
    }

    fn show(&mut self, value: Slice<'m>, label: impl Into<String>) {
        self.evidence.push((value, label.into()));
    }

    fn show_listeners(&mut self, id: i32, listeners: &[Listener<'m>]) {
        for own in listeners {
            self.show(own.entry, format!("the controller listener of node {id}"));
        }
    }
}

/// What is at the wrong port.
fn there(listener: Option<Listener<'_>>, nothing: &str) -> String {
    match listener {
        Some(listener) => format!("that is its broker listener {}", listener.name),
        None => nothing.to_owned(),
    }
}

fn unbind(listener: &Listener<'_>) -> Cow<'static, str> {
    let unbound = format!("{}://:{}", listener.name, listener.port_text);
    format!("Bind the controller listener to all interfaces, as in {unbound}, or to an address that the others can reach.").into()
}

pub(crate) const VOTERS: &str = "controller.quorum.voters";

/// For the entries that several lists have for one voter.
pub(crate) fn finding(entries: &[&NodeLink<'_>]) -> Option<Finding> {
    let fault = entries.iter().find_map(|link| VoterAddressFault::of(link))?;
    let shown = entries.iter().find(|link| Some(link.from) == link.to).or(entries.first())?;

    let mut finding = Finding::at(Code::KL117, shown.address.entry, fault.message)
        .severity(fault.severity)
        .label(format!("where other nodes look for node {}", shown.address.id?))
        .help(WHY)
        .advise(fault.advice)
        .node(shown.to?)
        .keys([VOTERS, fault.key, "controller.listener.names"]);
    if fault.key == "node.id" {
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
