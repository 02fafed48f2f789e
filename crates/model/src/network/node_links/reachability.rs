//! Follows one connection from its address to a listener.

use super::host_comparison::{are_distinct_interfaces, hosts_differ};
use super::members::LinkMembers;
use super::published::{self, PublishedTarget};
use super::{AddressSource, LinkAddress, LinkBarrier, LinkOutcome, UnknownRoute};
use crate::network::client_connections::{AddressTarget, WantedRole};
use crate::{HostPortTarget, Model, NetworkStack, Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_reading::container::PortMapping;
use kraftlint_reading::hash::HashSet;

/// Traces the connection that `from` makes to the `asked` address in order to reach `to`.
pub(super) struct LinkTracer<'t, 'm> {
    members: &'t LinkMembers<'m>,
    model: &'m Model,
    from: &'m Node,
    asked: &'t LinkAddress<'m>,
    port: u16,
    to: &'m Node,
}

impl<'t, 'm> LinkTracer<'t, 'm> {
    /// Returns where the connection ends that `from` makes to the `asked` address in order to reach `to`.
    pub(super) fn follow(
        members: &'t LinkMembers<'m>,
        from: &'m Node,
        asked: &'t LinkAddress<'m>,
        to: &'m Node,
    ) -> LinkOutcome<'m> {
        let Some(port) = asked.port() else { return LinkOutcome::Unknown(UnknownRoute::Address) };
        let tracer = LinkTracer { members, model: members.model, from, asked, port, to };

        let outcome = match asked.host() {
            None => tracer.follow_unknown_host(),
            // For an empty host, Kafka advertises the name of the machine or container.
            Some(host) if address::is_wildcard(host) => tracer.follow_name_of(to),
            Some(host) if address::is_loopback(host) => tracer.follow_localhost(),
            Some(host) => tracer.follow_host(host),
        };
        match outcome {
            // One machine cannot publish the same port for two voters, so a node with this file would need direct access to the
            // containers' network.
            LinkOutcome::Blocked(_)
                if to.process.is_some()
                    && members.model.may_be_unused(from)
                    && has_voters_on_one_port(to) =>
            {
                LinkOutcome::Unknown(UnknownRoute::UnusedFile)
            }
            outcome => outcome,
        }
    }

    /// Follows a known host that is neither loopback nor a wildcard.
    fn follow_host(&self, host: &str) -> LinkOutcome<'m> {
        match self.model.resolve(self.from, host) {
            ResolvedHost::Node(node)
                if node == self.to
                    && published::is_hostname_on_other_machine(self.model, self.from, node, host) =>
            {
                self.follow_through_machine(Some(host))
            }
            ResolvedHost::Node(node) => self.follow_name_of(node),
            ResolvedHost::OwnStack => self.follow_name_of(self.from),
            ResolvedHost::Outside(host) => self.follow_outside_host(&host),
            ResolvedHost::Unknown if published::is_own_machine(self.model, self.from, host) => {
                self.follow_through_machine(Some(published::DOCKER_HOST_NAME))
            }
            ResolvedHost::OtherService if self.is_behind_published_ports() => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
            ResolvedHost::Unknown if !self.is_on_same_network() => self.follow_through_machine(None),
            ResolvedHost::OtherService | ResolvedHost::Unknown => self.follow_possibly_forwarded(),
        }
    }

    /// Follows an address with an unknown host, which may be the name of either the container or its machine.
    fn follow_unknown_host(&self) -> LinkOutcome<'m> {
        match self.follow_through_machine(None) {
            LinkOutcome::Blocked(LinkBarrier::Unpublished | LinkBarrier::PublishedElsewhere(_))
                if self.is_on_same_network() =>
            {
                match self.follow_without_mapping() {
                    LinkOutcome::Reaches(..) => LinkOutcome::Unknown(UnknownRoute::Address),
                    outcome => outcome,
                }
            }
            outcome => outcome,
        }
    }

    /// Follows a loopback address, which only leads to a target on the same host.
    fn follow_localhost(&self) -> LinkOutcome<'m> {
        if self.model.may_share_host(self.from, self.to) {
            return self.follow_without_mapping();
        }
        match self.model.host_port_target(self.to, self.port) {
            HostPortTarget::Mapped(mapping, target) if self.from.stack != NetworkStack::Container => {
                self.follow_inside(Some((mapping, target)))
            }
            _ => LinkOutcome::Blocked(LinkBarrier::Localhost),
        }
    }

    /// Follows a name that Docker or Kubernetes resolves to `node`.
    fn follow_name_of(&self, node: &'m Node) -> LinkOutcome<'m> {
        if node != self.to && !self.model.may_share_host(node, self.to) {
            return LinkOutcome::Blocked(LinkBarrier::OtherNode(node));
        }
        if self.is_behind_published_ports() && self.is_on_same_network() {
            return self.follow_without_mapping();
        }
        self.follow_through_machine(None)
    }

    /// Follows a `host` that belongs to no container that the caller can see.
    fn follow_outside_host(&self, host: &str) -> LinkOutcome<'m> {
        let LinkTracer { members, model, from, to, .. } = *self;
        if from.process.is_some_and(|at| model.unreachable_node_named(at, host) == Some(to)) {
            return LinkOutcome::Blocked(LinkBarrier::NoSharedNetwork);
        }

        let arrival = if self.is_behind_published_ports() && self.is_on_same_network() {
            published::published_target(members, to, host, self.host_port_target())
        } else {
            PublishedTarget::Machine
        };
        let outcome = match arrival {
            PublishedTarget::Machine => self.follow_through_machine(Some(host)),
            PublishedTarget::Container => self.follow_possibly_forwarded(),
            PublishedTarget::Nowhere if from.stack == NetworkStack::Container => {
                return LinkOutcome::Blocked(LinkBarrier::UnknownName);
            }
            PublishedTarget::Nowhere | PublishedTarget::Unknown => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
        };

        // For a voter entry, also check whether the node with that id is on another machine than `host`.
        if self.asked.id.is_none() || self.asked.id != to.id() {
            return outcome;
        }
        if let Some(barrier) = members.owner_in_other_cluster(to, host, self.port) {
            return LinkOutcome::Blocked(barrier);
        }
        match (members.evidence_of_other_host(to, host), outcome) {
            (Some(certain @ LinkOutcome::Blocked(LinkBarrier::AtOtherVoter(..))), _) => certain,
            (
                Some(suspected),
                LinkOutcome::Reaches(..) | LinkOutcome::Unknown(UnknownRoute::Interface(_)),
            ) => suspected,
            _ => outcome,
        }
    }

    /// Follows a connection that arrives at the target's machine, at `host` if that is known.
    fn follow_through_machine(&self, host: Option<&str>) -> LinkOutcome<'m> {
        if matches!(self.to.stack, NetworkStack::SharedWith(_) | NetworkStack::Unknown) {
            return LinkOutcome::Unknown(UnknownRoute::Forwarded);
        }
        if self.is_behind_published_ports() {
            let inside = |mapping, target| self.follow_inside(Some((mapping, target)));
            return published::enter_container(
                self.model,
                self.to,
                host,
                self.port,
                self.host_port_target(),
                inside,
            );
        }
        if self.to.stack == NetworkStack::Container && host.is_some() {
            return self.follow_possibly_forwarded();
        }

        match (self.follow_without_mapping(), self.model.firewall_between(self.from, self.to, self.port)) {
            (outcome @ LinkOutcome::Blocked(_), _) | (outcome, None) => outcome,
            (_, Some(block)) if block.is_certain() => LinkOutcome::Blocked(LinkBarrier::Firewall(block)),
            (_, Some(block)) => LinkOutcome::Unknown(UnknownRoute::Firewall(block)),
        }
    }

    /// Follows a host that probably leads straight to the target. A wrong port is not certain, because a proxy may change it.
    fn follow_possibly_forwarded(&self) -> LinkOutcome<'m> {
        match self.follow_without_mapping() {
            LinkOutcome::Blocked(LinkBarrier::WrongPort { .. }) => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
            outcome => outcome,
        }
    }

    /// Follows a connection that enters the target's network stack on the port of the address, without a port mapping.
    fn follow_without_mapping(&self) -> LinkOutcome<'m> {
        self.follow_inside(None)
    }

    /// Follows a connection inside the target's network stack. `through` has the mapping and container port by which it entered, if any.
    fn follow_inside(&self, through: Option<(&'m PortMapping, u16)>) -> LinkOutcome<'m> {
        let port = through.map_or(self.port, |(_, target)| target);
        let wanted = if self.asked.source == AddressSource::Broker {
            WantedRole::Broker
        } else {
            WantedRole::Controller
        };

        let listener = match (wanted.on_port(self.to, port), wanted) {
            (AddressTarget::Broker(answer), WantedRole::Broker)
            | (AddressTarget::Controller(answer), WantedRole::Controller) => {
                return self.check_bind_address(answer.listener, through.map(|(mapping, _)| mapping));
            }
            (AddressTarget::Broker(_), _) if self.to.controller_names().is_none() => {
                return LinkOutcome::Unknown(UnknownRoute::Listeners);
            }
            (AddressTarget::Broker(answer) | AddressTarget::Controller(answer), _) => Some(answer.listener),
            (AddressTarget::NoListener(_), _) => None,
            // Only the port of a broker listener is unknown, and the caller needs a controller listener.
            (_, WantedRole::Controller) if has_fixed_controller_ports(self.to) => None,
            _ => return LinkOutcome::Unknown(UnknownRoute::Listeners),
        };
        LinkOutcome::Blocked(LinkBarrier::WrongPort { through, listener })
    }

    /// Checks that the listener is bound to an address at which the connection arrives. `mapping` is the port mapping that it used.
    fn check_bind_address(
        &self,
        listener: Listener<'m>,
        mapping: Option<&'m PortMapping>,
    ) -> LinkOutcome<'m> {
        let is_published = mapping.is_some();
        let reaches = LinkOutcome::Reaches(listener, mapping);
        let Some(bound) = listener.host().filter(|host| !address::is_wildcard(host)) else { return reaches };
        let asked = self.asked.host();

        if address::is_loopback(bound) {
            // A published port never leads to the container's loopback address.
            let is_local = match asked {
                Some(host) => self.means_loopback(host) && !is_published,
                None => self.model.may_share_host(self.from, self.to),
            };
            if is_local {
                return reaches;
            }
            return LinkOutcome::Blocked(LinkBarrier::BoundToLoopback(listener));
        }

        let Some(asked) = asked else { return reaches };
        if is_published || asked == bound || address::is_wildcard(asked) {
            return reaches;
        }
        let is_container = self.to.stack == NetworkStack::Container;
        let is_bound_elsewhere = if address::is_loopback(asked) {
            // The name of a machine often resolves to its loopback address.
            (is_container || address::is_ip(bound)) && !self.means_loopback(bound)
        } else {
            !is_container && are_distinct_interfaces(bound, asked)
        };
        if is_bound_elsewhere {
            return LinkOutcome::Blocked(LinkBarrier::BoundElsewhere(listener));
        }

        // On a machine, two different hosts may or may not be the same interface.
        let may_be_other_interface = || hosts_differ(bound, asked) || address::is_loopback(asked);
        if !is_container && may_be_other_interface() {
            return LinkOutcome::Unknown(UnknownRoute::Interface(listener));
        }
        reaches
    }

    /// Returns where the port leads on the target's machine.
    fn host_port_target(&self) -> HostPortTarget<'m> {
        published::follow_host_port(self.model, self.to, self.port, self.asked.source)
    }

    /// Whether `host` is a loopback address for the caller, either directly or through its `extra_hosts`.
    fn means_loopback(&self, host: &str) -> bool {
        address::is_loopback(published::extra_host(self.model, self.from, host).unwrap_or(host))
    }

    /// Returns `true` if the target is in a container that other machines only reach through published ports.
    fn is_behind_published_ports(&self) -> bool {
        self.to.stack == NetworkStack::Container
            && self.to.process.is_some_and(|at| self.model.maps_ports(at) != Some(false))
    }

    /// Whether the caller may reach the target's container without going through its machine.
    fn is_on_same_network(&self) -> bool {
        let LinkTracer { members, model, from, to, .. } = *self;
        if model.on_shared_network(to) {
            return true;
        }
        // A node's own entry also represents the peers whose files were not read.
        if from == to {
            return !members.has_unseen_machines;
        }
        from.project() == to.project() || published::are_one_project(model, from, to)
    }
}

/// Returns `true` if the node has controller listeners, and each has a known port other than 0.
fn has_fixed_controller_ports(node: &Node) -> bool {
    let listeners = node.controller_listeners().unwrap_or_default();
    !listeners.is_empty() && listeners.iter().all(|listener| !matches!(listener.port(), None | Some(0)))
}

/// Whether two voters in the node's list have the same port.
fn has_voters_on_one_port(node: &Node) -> bool {
    let mut ports = HashSet::default();
    node.quorum_addresses().unwrap_or_default().iter().any(|voter| !ports.insert(voter.port))
}
