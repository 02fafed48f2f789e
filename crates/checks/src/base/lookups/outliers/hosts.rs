//! The host that a listener was meant to have: the node's own address of the kind that its peers use.

use super::majority::{Majority, have};
use super::outlier::{
    ADVERTISED, ComparableNodes, IntendedPart, LISTENERS, Outlier, is_filed_under, may_be_one_host,
    names_no_machine, without_domain,
};
use super::seats::VoterSeats;
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::prelude::*;
use kraftlint_knowledge::spelling::is_near;

/// DNS has no longer names.
const LONGEST_HOST: usize = 253;

/// Where a node can have its own address from, the most certain first.
#[derive(Clone, Copy, PartialEq)]
enum Source {
    Service,
    ContainerName,
    Hostname,
    QuorumList,
    FileName,
    FolderName,
    /// The listener with the same name in the other of the two settings.
    Counterpart,
    /// Another listener in the same setting.
    Sibling,
}

const SOURCES: [Source; 8] = [
    Source::Service,
    Source::ContainerName,
    Source::Hostname,
    Source::QuorumList,
    Source::FileName,
    Source::FolderName,
    Source::Counterpart,
    Source::Sibling,
];

/// The listeners of all nodes that have one name in one setting.
struct Column<'a, 'm> {
    peers: &'a ComparableNodes<'a, 'm>,
    seats: &'a VoterSeats<'m>,
    key: &'static str,
    cells: Vec<(&'m Node, Listener<'m>)>,
    /// The nodes with each host.
    users: HashMap<&'m str, Vec<&'m Node>>,
}

pub(super) fn find<'m>(peers: &ComparableNodes<'_, 'm>, seats: &VoterSeats<'m>) -> Vec<Outlier<'m>> {
    let mut columns = Groups::default();
    for node in peers.iter().filter(|node| peers.has_own_lines(node)) {
        for (key, setting) in [(LISTENERS, node.listeners()), (ADVERTISED, node.advertised())] {
            for listener in setting.iter().flat_map(|(_, all)| all.iter()).filter(|own| own.host().is_some())
            {
                columns.add((key, listener.name), (node, listener));
            }
        }
    }

    let mut found = Vec::new();
    for ((key, _), cells) in columns.into_iter().filter(|(_, cells)| cells.len() > 1) {
        let mut users: HashMap<_, Vec<_>> = HashMap::default();
        for (node, listener) in &cells {
            users.entry(listener.host.as_str()).or_default().push(*node);
        }
        found.extend(Column { peers, seats, key, cells, users }.outliers());
    }
    found
}

impl<'m> Column<'_, 'm> {
    fn outliers(&self) -> Vec<Outlier<'m>> {
        let habits =
            Vec::from_iter(SOURCES.into_iter().filter_map(|source| Some((source, self.habit(source)?))));
        let common = self.common_host();

        let mut found = Vec::new();
        for &(node, listener) in self.cells.iter().filter(|(node, listener)| !self.is_own(node, listener)) {
            let meant = match &common {
                Some(common) => self.like_all(node, &listener, common),
                None => {
                    habits.iter().find_map(|(source, habit)| self.like_peers(node, &listener, *source, habit))
                }
            };
            let Some((meant, reason)) = meant.filter(|(meant, _)| meant != listener.host.as_str()) else {
                continue;
            };

            let mistake = if self.key == LISTENERS {
                OutlierMistake::ListenerHost
            } else {
                OutlierMistake::AdvertisedHost
            };
            found.push(Outlier::new(
                node,
                vec![IntendedPart::new(mistake, self.key, listener.host, meant)],
                reason,
            ));
        }
        found
    }

    /// Does the host work for the node, whatever the others have?
    fn is_own(&self, node: &Node, listener: &Listener<'m>) -> bool {
        let host = listener.host.as_str();
        if names_no_machine(host) {
            return host.is_empty() || self.key == LISTENERS && address::is_wildcard(host);
        }
        let is_written_twice = self.address(node, listener, Source::Counterpart) == Some(host);
        self.is_home(node, host)
            || self.address(node, listener, Source::QuorumList) == Some(host)
            || !self.is_shared(host) && is_written_twice
    }

    fn is_shared(&self, host: &str) -> bool {
        self.users.get(host).is_some_and(|users| users.len() > 1)
    }

    /// Most nodes bind to all interfaces, or have their own ports on one machine.
    fn common_host(&self) -> Option<Majority<'m, &'m str>> {
        let most =
            Majority::among(self.cells.iter().map(|(node, listener)| (*node, listener.host.as_str())))?;
        let there = self.cells.iter().filter(|(_, listener)| listener.host.as_str() == most.value);
        let is_valid = match address::is_wildcard(most.value) {
            true => self.key == LISTENERS,
            false => {
                let is_container =
                    most.nodes.iter().any(|node| self.peers.is_container_name(node, most.value));
                !is_container
                    && distinct(there.map(|(_, listener)| listener.port())).len() == most.nodes.len()
            }
        };
        (is_valid && most.has_several()).then_some(most)
    }

    fn like_all(
        &self,
        node: &Node,
        listener: &Listener<'m>,
        common: &Majority<'m, &str>,
    ) -> Option<(String, String)> {
        let (model, host) = (self.peers.cx.model, listener.host.as_str());
        let is_unknown = node.process.is_some_and(|at| model.cannot_resolve(at, host));
        if !names_no_machine(host) && !is_unknown {
            return None;
        }
        // Containers each have their own localhost.
        let needs_peers = self.key == LISTENERS || node.is_inter_broker_listener(listener.name);
        if address::is_loopback(common.value)
            && needs_peers
            && !model.may_share_host(node, common.nodes.first()?)
        {
            return None;
        }

        let what = if common.value.is_empty() { "no host" } else { common.value };
        Some((common.value.to_owned(), have(&common.nodes, format!("{what} here"))))
    }

    /// The nodes that take their host from `source`, and the domain that they add to it.
    fn habit(&self, source: Source) -> Option<Majority<'m, &'m str>> {
        let domain = |(node, listener): &(&'m Node, Listener<'m>)| {
            let (host, own) = (listener.host.as_str(), self.address(node, listener, source)?);
            let is_from_there = host == own || without_domain(host) == own;
            Some((*node, host.strip_prefix(own).filter(|_| is_from_there)?))
        };
        Majority::among(self.cells.iter().filter_map(domain))
    }

    fn like_peers(
        &self,
        node: &'m Node,
        listener: &Listener<'m>,
        source: Source,
        habit: &Majority<'m, &str>,
    ) -> Option<(String, String)> {
        let written = listener.host.as_str();
        let meant = format!("{}{}", self.address(node, listener, source)?, habit.value);
        if self
            .users
            .get(meant.as_str())
            .is_some_and(|users| users.iter().any(|user| self.is_home(user, &meant)))
        {
            return None;
        }

        let is_an_error = names_no_machine(written) || self.is_shared(written);
        let is_outvoted = !matches!(source, Source::Counterpart | Source::Sibling)
            && !may_be_one_host(written, &meant)
            && (habit.has_several() || is_near(written, &meant))
            && (self.is_home(node, &meant) || self.is_more_usual(&meant, written, habit));
        if meant == written || !is_an_error && !is_outvoted {
            return None;
        }

        let reason = match source {
            Source::QuorumList => format!("The {} expects {node} at {meant}", self.seats.list.name),
            Source::Counterpart | Source::Sibling => format!("{node} has {meant} in its other entries"),
            _ => have(
                &habit.nodes,
                if habit.has_several() { "their own host names here" } else { "its own host name here" },
            ),
        };
        Some((meant, reason))
    }

    /// Do the files call the node `host`, outside of its settings?
    fn is_home(&self, node: &Node, host: &str) -> bool {
        self.peers.is_container_name(node, host) || is_filed_under(node, host)
    }

    /// Lists are copied, so a slip may be in all of them. Is `meant` more like the address of a peer?
    fn is_more_usual(&self, meant: &str, written: &str, habit: &Majority<'m, &str>) -> bool {
        let Some((usual, _)) = habit.nodes.first().and_then(|peer| self.seats.address(peer)) else {
            return false;
        };
        let distance = |host: &str| {
            (host.len().max(usual.len()) <= LONGEST_HOST).then(|| strsim::osa_distance(host, usual))
        };
        distance(meant).is_some() && distance(meant) < distance(written)
    }

    fn address<'n>(&'n self, node: &'n Node, listener: &Listener<'_>, source: Source) -> Option<&'n str> {
        let process = self.peers.cx.process_of(node);
        let host = match source {
            Source::Service => process?.name.known_str()?,
            Source::ContainerName => process?.instance.container_name()?.known_str()?,
            Source::Hostname => process?.instance.hostname()?.known_str()?,
            Source::QuorumList => self.seats.address(node)?.0,
            Source::FileName => node.host.as_ref().map_or(path::file_name(&node.name), |host| &host.name),
            Source::FolderName => path::file_name(path::parent(&node.name)),
            Source::Counterpart => {
                let (_, other) = if self.key == LISTENERS { node.advertised() } else { node.listeners() }?;
                other.named(listener.name)?.host()?
            }
            Source::Sibling => {
                let (_, all) = if self.key == LISTENERS { node.listeners() } else { node.advertised() }?;
                all.iter().find(|other| other.name != listener.name)?.host()?
            }
        };
        (!names_no_machine(host)).then_some(host)
    }
}
