//! A firewall on the machine of a controller that keeps its peers out.

use std::net::Ipv4Addr;

use crate::rules::prelude::*;
use model::firewall::{Firewall, Manager, Passage, Rule, is_inactive};
use model::scripted::Scripted;
use model::{machine, quorum};

/// Further nodes are not looked at as callers.
const MAX_CALLERS: usize = 16;

/// A rule that keeps a peer from the controller port, or may do so.
pub(crate) struct Barrier<'m> {
    pub(crate) rule: &'m Rule,
    node: &'m Node,
    firewall: &'m Firewall,
    /// The listener, or else the voter, that has the port.
    place: Slice<'m>,
    port: u16,
    caller: Option<Ipv4Addr>,
}

impl<'m> Barrier<'m> {
    pub(crate) fn before(cx: &Context<'m>, cluster: &'m Cluster, node: &'m Node) -> Option<Self> {
        let of_scripts = Scripted::of(cx.model, node.at).firewalls.as_slice();
        let firewalls = match of_scripts {
            [] => cx.model.firewalls.get(&node.host.as_ref()?.machine)?,
            _ => of_scripts,
        };
        // Docker's rules for a published port come before those of the firewall.
        if !quorum::is_meant_as_controller(node) || matches!(node.stack, Stack::Container | Stack::Unknown) {
            return None;
        }
        let (port, place) = controller_port(node)?;

        let mut barriers = Vec::new();
        for peer in cx.nodes(cluster).filter(|peer| is_remote(node, peer)).take(MAX_CALLERS) {
            let caller = address_as_voter(peer);
            for firewall in firewalls {
                let rule = firewall.rule(port, caller).filter(|rule| rule.passage != Passage::Open);
                barriers.extend(rule.map(|rule| Barrier { rule, node, firewall, place, port, caller }));
            }
        }
        barriers.into_iter().min_by_key(|barrier| !barrier.is_certain())
    }

    pub(super) fn is_certain(&self) -> bool {
        self.rule.passage != Passage::Unknown
    }

    pub(super) fn finding(&self) -> Finding {
        let &Barrier { rule, node, firewall, place, port, caller } = self;
        let for_others = firewall.rule(port, None).filter(|rule| rule.passage == Passage::Open);
        let callers =
            caller.zip(for_others).map_or_else(|| "its peers".to_owned(), |(one, _)| one.to_string());
        let message =
            format!("the firewall of {node} does not let {callers} reach the controller port {port}");
        let label = match rule.passage {
            Passage::Denied => "blocks it",
            _ if is_inactive(rule) => "needs --permanent, and a reload after it",
            _ => "blocks all that no rule allows",
        };
        let advice = if node.host.as_ref().is_some_and(|host| host.place.is_some()) {
            format!("Add this task: {}", self.task())
        } else {
            format!("If this script sets up its host, add this command: {}", self.command())
        };

        Finding::new(Code::KL240, rule.place, message)
            .severity(Severity::Warning)
            .label(label)
            .related_value(place, "the controller listener")
            .help(format!(
                "Nodes on other hosts cannot connect to this controller, and without a majority of \
                 controllers the cluster does not form. {advice}"
            ))
            .node(node)
            .key("firewall")
    }

    fn command(&self) -> String {
        let port = self.port;
        match self.firewall.manager {
            Manager::Ufw => {
                let position = if self.rule.passage == Passage::Denied { "prepend " } else { "" };
                format!("ufw {position}allow from <network of the nodes> to any port {port} proto tcp")
            }
            Manager::Firewalld => format!(
                "firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=<network of the nodes> \
                 port port={port} protocol=tcp accept' && firewall-cmd --reload"
            ),
        }
    }

    fn task(&self) -> String {
        let port = self.port;
        match self.firewall.manager {
            Manager::Ufw => {
                let position = if self.rule.passage == Passage::Denied { ", insert: 1" } else { "" };
                format!(
                    "community.general.ufw: {{rule: allow, port: \"{port}\", proto: tcp, \
                     src: <network of the nodes>{position}}}"
                )
            }
            Manager::Firewalld => format!(
                "ansible.posix.firewalld: {{rich_rule: \"rule family=ipv4 \
                 source address=<network of the nodes> port port={port} protocol=tcp accept\", \
                 state: enabled, permanent: true, immediate: true}}"
            ),
        }
    }
}

fn is_remote(node: &Node, peer: &Node) -> bool {
    match (&node.host, &peer.host) {
        (Some(own), Some(other)) => own.machine != other.machine,
        (None, None) => machine::differs(node, peer) || node.is_for_each_voter(),
        _ => false,
    }
}

fn controller_port(node: &Node) -> Option<(u16, Slice<'_>)> {
    if let Some(listeners) = node.controller_listeners() {
        let listener = listeners.first()?;
        return Some((listener.port()?, listener.entry));
    }
    let (_, voters) = node.voters()?;
    let voter = voters.get(node.id()?)?;
    Some((voter.port()?, voter.entry))
}

/// The address at which a host is managed may be in another network, so only that in the voter list counts.
fn address_as_voter(node: &Node) -> Option<Ipv4Addr> {
    let (_, voters) = node.voters()?;
    voters.get(node.id()?)?.host()?.parse().ok()
}
