//! KL972: clients with the earlier settings lose each broker that restarts.

mod changed_line;
mod loss;
pub(super) mod passwords_shifted;
mod words;

use super::together::{NodeFinding, once_per_value};
use crate::base::changes::view::NodePair;
use crate::base::platform::data_loss_on_restart::is_meant_to_last;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_model::network::client_connections;
use loss::ListenerLoss;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let mut brokers = Vec::from_iter(cx.pairs());
    brokers.retain(|pair| {
        pair.old.serves_clients() && pair.new.serves_clients() && is_meant_to_last(&cx.before.model, pair.old)
    });

    let clients = client_connections::connections_to_cluster(&cx.before.model, cx.old_cluster);
    let is_alone = cx.old_cluster.is_complete && cx.earlier().filter(|old| old.serves_clients()).count() == 1;
    let judge = Judge { cx, clients, is_alone };

    let listeners = brokers.iter().flat_map(|pair| pair.old.advertised_listeners());
    for name in distinct(listeners.map(|listener| listener.opened_listener.name)) {
        out.extend(once_per_value(brokers.iter().copied(), |pair| judge.listener(pair, name)));
    }
}

struct Judge<'a, 'm> {
    cx: &'a OneChange<'m>,
    /// The connections in the earlier files.
    clients: Vec<ClientConnection<'m>>,
    /// There is one broker, so any restart interrupts its clients.
    is_alone: bool,
}

impl<'m> Judge<'_, 'm> {
    /// The worst that happens to the clients of an earlier listener.
    fn listener(&self, pair: NodePair<'m>, name: &str) -> Option<NodeFinding<()>> {
        let listeners = pair.old.advertised_listeners();
        let old = listeners.iter().find(|listener| listener.opened_listener.name == name)?;
        let is_for_brokers = listeners.len() > 1 && is_inter_broker(pair.old, name) && !is_for_clients(name);
        // Such clients are on the same machine, and get their new settings together with the broker.
        let is_local = self.is_alone && old.listener.host().is_some_and(|host| is_local_name(pair.old, host));

        let mut findings = Vec::new();
        for lost in loss::of(self.cx, pair, old)? {
            // KL961 reports another name for the listener between the brokers.
            if matches!(lost.loss, ListenerLoss::Name(_))
                && (self.is_alone || is_inter_broker(pair.old, name))
            {
                continue;
            }

            let client = self.client_that_needs(name, &lost.loss);
            // Brokers and clients often share a listener that is named after its protocol.
            if is_for_brokers && client.is_none() && !PROTOCOLS.contains(&name) {
                continue;
            }

            let is_sudden = !is_for_brokers && leaves_no_way(pair, name, &lost.loss);
            let severity =
                if !is_local && (client.is_some() || is_sudden) { Severity::Warning } else { Severity::Info };
            findings.push(words::finding(self.cx, name, &lost, client).severity(severity));
        }
        Some(NodeFinding {
            was: (),
            finding: findings.into_iter().max_by_key(|finding| finding.current_severity())?,
        })
    }

    /// A program of the earlier files that connects in the lost way. A command only runs for a moment.
    fn client_that_needs(&self, listener: &str, loss: &ListenerLoss<'_>) -> Option<&'m str> {
        let needs_it = |client: &&ClientConnection<'m>| {
            if client.tool.is_some()
                || client.answering_broker().is_none_or(|answer| answer.listener.name != listener)
            {
                return false;
            }
            let own = client.credentials(&self.cx.before.model, self.cx.old_cluster);
            match loss {
                ListenerLoss::Listener | ListenerLoss::Name(_) | ListenerLoss::Port { .. } => true,
                ListenerLoss::Protocol { was, .. } => own.protocol.known() == Some(was),
                ListenerLoss::Mechanism { name, .. } => own.mechanism.known() == Some(name),
                ListenerLoss::User(user) | ListenerLoss::Password(user) => own.user.known() == Some(user),
                ListenerLoss::Host(_) | ListenerLoss::Unpublished(_) | ListenerLoss::Certificate => false,
            }
        };
        Some(self.clients.iter().find(needs_it)?.caller)
    }
}

fn is_local_name(node: &Node, host: &str) -> bool {
    address::stays_on_machine(host) || (node.process.is_some() && !host.contains('.'))
}

fn is_for_clients(listener: &str) -> bool {
    contains_any(listener, &["CLIENT", "EXTERNAL", "OUTSIDE", "PUBLIC"])
}

fn is_inter_broker(node: &Node, listener: &str) -> bool {
    node.inter_broker().is_some_and(|inter| inter.name() == listener)
}

/// False if the clients may have moved on already, as in the last step of a careful change.
fn leaves_no_way(NodePair { old, new }: NodePair<'_>, listener: &str, loss: &ListenerLoss<'_>) -> bool {
    match loss {
        ListenerLoss::Listener => {
            let earlier = old.advertised_listeners();
            let mut kept = new.advertised_listeners();
            kept.retain(|one| {
                earlier.iter().any(|other| other.opened_listener.name == one.opened_listener.name)
            });
            if is_for_clients(listener) {
                kept.retain(|one| !is_inter_broker(new, one.opened_listener.name));
            }
            kept.is_empty()
        }
        ListenerLoss::Mechanism { keeps_another, .. } => !keeps_another,
        ListenerLoss::User(_) => false,
        _ => true,
    }
}
