//! KL221: a loopback address that is advertised to brokers in other containers or on other hosts.

use super::Look;
use crate::base::prelude::*;
use crate::rules::address::for_others;
use crate::rules::address::loopback_in_template::on_each_machine;

impl<'m> Look<'_, 'm> {
    /// KL221: loopback, advertised to a broker in another place.
    pub(super) fn loopback(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
    ) -> Option<Finding> {
        let entry = advertised.listener.entry;
        let host = advertised.listener.host.as_str();
        if let Some((peer, _)) = self.blocked_peer(node, between) {
            let within = node.stack == NetworkStack::Container
                && node.process.is_some()
                && node.process.map(|at| at.deployment) == peer.process.map(|at| at.deployment);
            let message = format!(
                "{} advertises {host} to the other brokers, but {} {}",
                node.title(),
                peer.title(),
                if within { "runs in another container" } else { "is not on the same host" }
            );
            let exact = self
                .known_as(node, peer)
                .and_then(|host| for_others::advice(self.cx, node, advertised, host));
            let (advice, fix) = exact.unwrap_or_else(|| {
                let advice = "Advertise an address that the other brokers can reach, and add a second listener for \
                     clients on this host.";
                (advice.into(), None)
            });
            let mut finding = Finding::at(Code::KL221, entry, message)
                .label("the other brokers connect to themselves instead")
                .severity(Severity::Error)
                .effect(Effect::DataAtRisk, None)
                .help(
                    "The brokers register, but each follower connects to itself instead of the leader, so \
                     nothing is replicated.",
                )
                .advise(advice)
                .fix_if(fix);
            let seen =
                peer.advertised_listeners().into_iter().find(|t| t.listener.name == advertised.listener.name);
            finding = match seen {
                Some(t) => {
                    finding.related_value(t.listener.entry, format!("what {} advertises", peer.title()))
                }
                None => finding.related(peer.anchor, "a broker that connects to it"),
            };
            return Some(finding);
        }

        if between { on_each_machine(self.cx, node, advertised.listener) } else { None }
    }
}
