//! Whether one node can connect to another and log in there. The two may be of different revisions.

use super::networks::ContainerNetworks;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::lookups::dynamic_quorum::SERVERS;
use crate::base::prelude::*;
use crate::rules::security::node_not_authorized::{guard, user_of};
use crate::rules::security::node_without_certificate::has_no_key;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::{LoginResult, NodeCredentials, RejectedLoginPart, SaslLogin};

/// A node as it calls the controllers, or the other brokers.
pub(crate) struct CallingNode<'m> {
    model: &'m Model,
    pub(crate) call: NodeCall<'m>,
    pub(crate) login: Option<NodeCredentials<'m>>,
}

/// Why a call fails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum CallFailure {
    /// Their containers share none.
    Network,
    Host(String),
    Port(u16),
    Listener(String),
    /// The leader only accepts voters that have a listener with this name.
    VoterListener(String),
    Protocol {
        spoken: &'static str,
        expected: &'static str,
    },
    Mechanism(String),
    Certificate,
    User,
    Password,
    /// The cluster stores this password, so no restart changes it.
    ScramPassword,
    Rights,
}

impl CallFailure {
    pub(crate) fn is_about_login(&self) -> bool {
        matches!(
            self,
            CallFailure::User | CallFailure::Password | CallFailure::ScramPassword | CallFailure::Rights
        )
    }
}

impl<'m> CallingNode<'m> {
    /// `None` if the node makes no such calls, or a part is unknown.
    pub(crate) fn of(model: &'m Model, side: CalledRole, node: &'m Node) -> Option<CallingNode<'m>> {
        if side == CalledRole::Brokers && !node.serves_clients() {
            return None;
        }
        let call = NodeCall::of(side, node)?;
        Some(CallingNode { model, login: call.login(), call })
    }

    /// All that decides its calls and answers. Brokers that have the same need only be tried once.
    pub(super) fn likeness(&self) -> Vec<&str> {
        const PARTS: [&str; 5] =
            ["sasl.", "security.", "ssl.client.auth", "super.users", "controller.quorum."];
        let node = self.call.node;
        if self.call.side == CalledRole::Controllers && node.is_controller() {
            return vec![&node.name];
        }

        let mut all = vec![self.call.listener.as_str()];
        all.extend(node.advertised_listeners().iter().map(|advertised| advertised.opened_listener.name));
        all.extend(
            ContainerNetworks::of(self.model, node).into_iter().flat_map(|own| own.keys).map(String::as_str),
        );
        all.extend(node.jaas.as_ref().map(|file| file.text().as_str()));
        for setting in node.settings.iter() {
            if contains_any(setting.key(), &PARTS) {
                all.extend([setting.key(), setting.value.as_str()]);
            }
        }
        all
    }

    /// What keeps it from `server`. `None` if nothing does, as far as the files show.
    pub(super) fn obstacle(&self, server: &CallingNode<'_>) -> Option<CallFailure> {
        let arrival = match self.call.side {
            CalledRole::Brokers => self.arrival_at_broker(server.call.node)?,
            CalledRole::Controllers => self.arrival_at_controller(server)?,
        };
        match arrival {
            _ if self.is_cut_off_from(server) => Some(CallFailure::Network),
            Ok(listener) => self.obstacle_at(server, &listener).or_else(|| self.refused_as_voter(server)),
            Err(obstacle) => Some(obstacle),
        }
    }

    /// Within one revision, the rules about addresses see to that.
    fn is_cut_off_from(&self, server: &CallingNode<'_>) -> bool {
        let networks = ContainerNetworks::of(self.model, self.call.node)
            .zip(ContainerNetworks::of(server.model, server.call.node));
        if std::ptr::eq(self.model, server.model)
            || networks.is_none_or(|(own, theirs)| own.may_meet(&theirs))
        {
            return false;
        }
        let is_container =
            |host: &&str| matches!(self.model.resolve(self.call.node, host), ResolvedHost::Node(_));
        self.hosts_for(server.call.node).iter().any(is_container)
    }

    /// The hosts at which it may look for `server`.
    fn hosts_for<'h>(&'h self, server: &'h Node) -> Vec<&'h str> {
        let node = self.call.node;
        if self.call.side == CalledRole::Brokers {
            let listeners = server.advertised_listeners().into_iter();
            let called = listeners.filter(|one| one.opened_listener.name == self.call.listener);
            return called.filter_map(|one| one.listener.host()).collect();
        }

        if let Some((_, voters)) = node.voters() {
            return voters.iter().filter_map(|voter| voter.host()).collect();
        }
        let servers = node.settings.get(SERVERS).map_or("", |servers| servers.value.as_str());
        servers.split(',').map(|server| address::host_of(server.trim())).collect()
    }

    /// Brokers find each other's listener by its name.
    fn arrival_at_broker(&self, server: &Node) -> Option<Result<String, CallFailure>> {
        let name = self.call.listener.clone();
        let is_there = server.broker_listeners()?.iter().any(|listener| listener.name == name);
        Some(if is_there { Ok(name) } else { Err(CallFailure::Listener(name)) })
    }

    /// Controllers are found by host and port.
    fn arrival_at_controller(&self, server: &CallingNode<'_>) -> Option<Result<String, CallFailure>> {
        let node = server.call.node;
        if !node.is_controller() {
            return None;
        }
        if let Some(host) = self.name_unknown_to(server) {
            return Some(Err(CallFailure::Host(host.to_owned())));
        }

        let ports = self.ports_of(node);
        for listener in node.controller_listeners()? {
            let opened = listener.port()?;
            let leads_there = |port: &u16| {
                *port == opened
                    || matches!(server.model.host_port_target(node, *port), HostPortTarget::Mapped(_, to) if to == opened)
            };
            if ports.iter().any(leads_there) {
                return Some(Ok(listener.name.to_owned()));
            }
        }

        // Something that the files do not show may forward the port that the server itself names.
        if server.ports_of(node).iter().any(|port| ports.contains(port)) {
            return Some(Ok(server.call.listener.clone()));
        }
        Some(Err(CallFailure::Port(*ports.first()?)))
    }

    /// The name of a container by which it asks for `server`, if that one's revision has no such name.
    fn name_unknown_to(&self, server: &CallingNode<'_>) -> Option<&'m str> {
        let id = server.call.node.id()?;
        let (_, voters) = self.call.node.voters()?;
        let host = voters.iter().find(|voter| voter.id == Some(id))?.host()?;

        let is_container = matches!(self.model.resolve(self.call.node, host), ResolvedHost::Node(_));
        let is_unknown = matches!(server.model.resolve(server.call.node, host), ResolvedHost::Outside(_));
        (is_container && is_unknown).then_some(host)
    }

    /// The ports at which it may look for this controller.
    fn ports_of(&self, controller: &Node) -> Vec<u16> {
        let node = self.call.node;
        let mut ports = Vec::new();
        if let Some((_, voters)) = node.voters() {
            let may_be_it = |voter: &Voter<'_>| voter.id.zip(controller.id()).is_none_or(|(a, b)| a == b);
            ports.extend(voters.iter().filter(may_be_it).filter_map(|voter| voter.port()));
        } else if let Some(servers) = node.settings.get(SERVERS) {
            let servers = voter::bootstrap_servers(servers.value.slice());
            ports.extend(servers.iter().filter_map(|server| server.address?.port()));
        }

        // Where a template makes the list, the controllers have the same port.
        if ports.is_empty() && node.voter_ids().is_none() {
            ports.extend(self.own_listener().and_then(|listener| listener.port()));
        }
        ports
    }

    /// Its own listener with the name that it calls.
    pub(crate) fn own_listener(&self) -> Option<Listener<'m>> {
        let (_, listeners) = self.call.node.listeners()?;
        listeners.named(&self.call.listener)
    }

    /// What a dynamic quorum records of a voter: `CONTROLLER on port 9093`.
    pub(crate) fn endpoint(&self) -> Option<String> {
        Some(format!("{} on port {}", self.call.listener, self.own_listener()?.port()?))
    }

    fn obstacle_at(&self, server: &CallingNode<'_>, listener: &str) -> Option<CallFailure> {
        let node = server.call.node;
        let (spoken, expected) = (self.call.protocol, node.protocol_of(listener)?);
        if spoken != expected {
            return Some(CallFailure::Protocol { spoken, expected });
        }

        let needs_certificate = spoken == "SSL" && node.requires_certificate(listener).is_some();
        if needs_certificate && has_no_key(self.call.node, &self.call.listener) {
            return Some(CallFailure::Certificate);
        }
        if let Some(obstacle) = self.refused_login(server, listener) {
            return Some(obstacle);
        }

        let is_let_in = guard(node)?.lets_in(&user_of(&self.call, node)?);
        (!is_let_in).then_some(CallFailure::Rights)
    }

    /// From 4.1 on, a static voter also tells the leader its listeners, and stops if the leader refuses them.
    fn refused_as_voter(&self, leader: &CallingNode<'_>) -> Option<CallFailure> {
        let is_older =
            |peer: &CallingNode<'_>| peer.call.node.versions.is_subset_of(VersionSet::before((4, 1, 0)));
        let is_voter = self.call.side == CalledRole::Controllers && self.call.node.is_controller();
        if !is_voter || is_older(self) || is_older(leader) {
            return None;
        }

        let needed = &leader.call.listener;
        let has_it = self.call.node.controller_listeners()?.iter().any(|listener| listener.name == needed);
        (!has_it).then(|| CallFailure::VoterListener(needed.clone()))
    }

    fn refused_login(&self, server: &CallingNode<'_>, listener: &str) -> Option<CallFailure> {
        let node = server.call.node;
        let (mechanism, _) = self.call.mechanism()?;
        if mechanisms(node, listener).is_some_and(|enabled| !enabled.contains(&mechanism)) {
            return Some(CallFailure::Mechanism(mechanism.to_owned()));
        }

        let own = self.login.as_ref()?;
        let login = SaslLogin { mechanism, user: &own.user, password: own.password.as_deref() };
        match node.check_login(listener, &login) {
            LoginResult::Accepted => None,
            LoginResult::Refused(refusal) if refusal.rejected_part == RejectedLoginPart::User => {
                Some(CallFailure::User)
            }
            LoginResult::Refused(_) => Some(CallFailure::Password),
            LoginResult::Unknown if !server.has_other_password(&login)? => None,
            LoginResult::Unknown if mechanism == "PLAIN" => Some(CallFailure::Password),
            LoginResult::Unknown => Some(CallFailure::ScramPassword),
        }
    }

    /// A user has one password, so a node's own login shows which one it accepts.
    fn has_other_password(&self, login: &SaslLogin<'_>) -> Option<bool> {
        let (own, (mechanism, _)) = (self.login.as_ref()?, self.call.mechanism()?);
        let [ours, theirs] = [own.password.as_deref()?, login.password?];
        let are_known =
            [ours, theirs].iter().all(|password| !password.has_hole() && !password.contains("${"));
        Some(are_known && mechanism == login.mechanism && own.user == login.user && ours != theirs)
    }
}

/// The SASL mechanisms that a listener accepts, if they are known.
pub(crate) fn mechanisms<'m>(node: &'m Node, listener: &str) -> Option<Vec<&'m str>> {
    match node.enabled_mechanisms(listener) {
        Some(setting) => Some(setting.value.known_str()?.split(',').map(str::trim).collect()),
        None => node.is_complete().then(|| vec!["GSSAPI"]),
    }
}
