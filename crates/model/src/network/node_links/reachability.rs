//! Follows one connection from its address to a listener.

use super::host_comparison::{differ, exclude_each_other};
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
    pub(super) fn follow(
        members: &'t LinkMembers<'m>,
        from: &'m Node,
        asked: &'t LinkAddress<'m>,
        to: &'m Node,
    ) -> LinkOutcome<'m> {
        let Some(port) = asked.port() else { return LinkOutcome::Unknown(UnknownRoute::Address) };
        let tracer = LinkTracer { members, model: members.model, from, asked, port, to };

        let outcome = match asked.host() {
            None => tracer.with_unknown_host(),
            // For an empty host, Kafka advertises the name of the machine or container.
            Some(host) if address::is_wildcard(host) => tracer.by_name_of(to),
            Some(host) if address::is_loopback(host) => tracer.on_localhost(),
            Some(host) => tracer.with_host(host),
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

    fn with_host(&self, host: &str) -> LinkOutcome<'m> {
        match self.model.resolve(self.from, host) {
            ResolvedHost::Node(node) => self.by_name_of(node),
            ResolvedHost::Own => self.by_name_of(self.from),
            ResolvedHost::Outside(host) => self.outside(&host),
            ResolvedHost::Unknown if published::is_own_machine(self.model, self.from, host) => {
                self.through_machine(Some(published::OWN_MACHINE))
            }
            ResolvedHost::OtherService if self.is_behind_published_ports() => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
            ResolvedHost::Unknown if !self.is_on_same_network() => self.through_machine(None),
            ResolvedHost::OtherService | ResolvedHost::Unknown => self.perhaps_forwarded(),
        }
    }

    /// Follows an address with an unknown host, which may be the name of either the container or its machine.
    fn with_unknown_host(&self) -> LinkOutcome<'m> {
        match self.through_machine(None) {
            LinkOutcome::Blocked(LinkBarrier::Unpublished | LinkBarrier::PublishedElsewhere(_))
                if self.is_on_same_network() =>
            {
                match self.inside(None) {
                    LinkOutcome::Reaches(..) => LinkOutcome::Unknown(UnknownRoute::Address),
                    outcome => outcome,
                }
            }
            outcome => outcome,
        }
    }

    fn on_localhost(&self) -> LinkOutcome<'m> {
        if self.model.may_share_host(self.from, self.to) {
            return self.inside(None);
        }
        match self.model.through(self.to, self.port) {
            HostPortTarget::To(entry, target) if self.from.stack != NetworkStack::Container => {
                self.inside(Some((entry, target)))
            }
            _ => LinkOutcome::Blocked(LinkBarrier::Localhost),
        }
    }

    /// Follows a name that Docker or Kubernetes resolves to `node`.
    fn by_name_of(&self, node: &'m Node) -> LinkOutcome<'m> {
        if node != self.to && !self.model.may_share_host(node, self.to) {
            return LinkOutcome::Blocked(LinkBarrier::OtherNode(node));
        }
        if self.is_behind_published_ports() && self.is_on_same_network() {
            return self.inside(None);
        }
        self.through_machine(None)
    }

    /// Follows a `host` that belongs to no container that the caller can see.
    fn outside(&self, host: &str) -> LinkOutcome<'m> {
        let LinkTracer { members, model, from, to, .. } = *self;
        if from.process.is_some_and(|at| model.out_of_reach(at, host) == Some(to)) {
            return LinkOutcome::Blocked(LinkBarrier::NoSharedNetwork);
        }

        let arrival = match self.is_behind_published_ports() && self.is_on_same_network() {
            true => published::arrival(members, to, host, self.through()),
            false => PublishedTarget::Machine,
        };
        let outcome = match arrival {
            PublishedTarget::Machine => self.through_machine(Some(host)),
            PublishedTarget::Container => self.perhaps_forwarded(),
            PublishedTarget::Nowhere if from.stack == NetworkStack::Container => {
                return LinkOutcome::Blocked(LinkBarrier::UnknownName);
            }
            PublishedTarget::Nowhere | PublishedTarget::Unknown => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
        };

        if self.asked.id.is_none() || self.asked.id != to.id() {
            return outcome;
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
    fn through_machine(&self, host: Option<&str>) -> LinkOutcome<'m> {
        if matches!(self.to.stack, NetworkStack::Of(_) | NetworkStack::Unknown) {
            return LinkOutcome::Unknown(UnknownRoute::Forwarded);
        }
        if self.is_behind_published_ports() {
            let inside = |entry, target| self.inside(Some((entry, target)));
            return published::enter(self.model, self.to, host, self.port, self.through(), inside);
        }
        if self.to.stack == NetworkStack::Container && host.is_some() {
            return self.perhaps_forwarded();
        }

        match (self.inside(None), self.model.firewall_between(self.from, self.to, self.port)) {
            (outcome @ LinkOutcome::Blocked(_), _) | (outcome, None) => outcome,
            (_, Some(block)) if block.is_certain() => LinkOutcome::Blocked(LinkBarrier::Firewall(block)),
            (_, Some(block)) => LinkOutcome::Unknown(UnknownRoute::Firewall(block)),
        }
    }

    /// Follows a host that probably leads straight to the target. A wrong port is not certain, because a proxy may change it.
    fn perhaps_forwarded(&self) -> LinkOutcome<'m> {
        match self.inside(None) {
            LinkOutcome::Blocked(LinkBarrier::WrongPort { .. }) => {
                LinkOutcome::Unknown(UnknownRoute::Forwarded)
            }
            outcome => outcome,
        }
    }

    /// Follows a connection inside the target's network stack. `through` has the mapping and container port by which it entered, if any.
    fn inside(&self, through: Option<(&'m PortMapping, u16)>) -> LinkOutcome<'m> {
        let port = through.map_or(self.port, |(_, target)| target);
        let wanted = if self.asked.source == AddressSource::Broker {
            WantedRole::Broker
        } else {
            WantedRole::Controller
        };

        let listener = match (wanted.on_port(self.to, port), wanted) {
            (AddressTarget::Broker(answer), WantedRole::Broker)
            | (AddressTarget::Controller(answer), WantedRole::Controller) => {
                return self.at_listener(answer.listener, through.map(|(entry, _)| entry));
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

    /// Checks that the listener is bound to an address at which the connection arrives. `entry` is the port mapping that it used.
    fn at_listener(&self, listener: Listener<'m>, entry: Option<&'m PortMapping>) -> LinkOutcome<'m> {
        let is_published = entry.is_some();
        let reaches = LinkOutcome::Reaches(listener, entry);
        let Some(bound) = listener.host().filter(|host| !address::is_wildcard(host)) else { return reaches };
        let asked = self.asked.host();

        if address::is_loopback(bound) {
            let is_local = match asked {
                Some(host) => self.means_loopback(host) && !is_published,
                None => self.model.may_share_host(self.from, self.to),
            };
            return if is_local {
                reaches
            } else {
                LinkOutcome::Blocked(LinkBarrier::BoundToLoopback(listener))
            };
        }

        let Some(asked) = asked else { return reaches };
        if is_published || asked == bound || address::is_wildcard(asked) {
            return reaches;
        }
        let is_container = self.to.stack == NetworkStack::Container;
        let is_bound_elsewhere = match address::is_loopback(asked) {
            // The name of a machine often resolves to its loopback address.
            true => (is_container || address::is_ip(bound)) && !self.means_loopback(bound),
            false => !is_container && exclude_each_other(bound, asked),
        };
        if is_bound_elsewhere {
            return LinkOutcome::Blocked(LinkBarrier::BoundElsewhere(listener));
        }
        if !is_container && (differ(bound, asked) || address::is_loopback(asked)) {
            return LinkOutcome::Unknown(UnknownRoute::Interface(listener));
        }
        reaches
    }

    fn through(&self) -> HostPortTarget<'m> {
        published::through(self.model, self.to, self.port, self.asked.source)
    }

    /// Whether `host` is a loopback address for the caller, either directly or through its `extra_hosts`.
    fn means_loopback(&self, host: &str) -> bool {
        address::is_loopback(published::extra_host(self.model, self.from, host).unwrap_or(host))
    }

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

fn has_fixed_controller_ports(node: &Node) -> bool {
    let listeners = node.controller_listeners().unwrap_or_default();
    !listeners.is_empty() && listeners.iter().all(|listener| !matches!(listener.port(), None | Some(0)))
}

/// Whether two voters in the node's list have the same port.
fn has_voters_on_one_port(node: &Node) -> bool {
    let mut ports = HashSet::default();
    node.quorum_addresses().unwrap_or_default().iter().any(|voter| !ports.insert(voter.port))
}
