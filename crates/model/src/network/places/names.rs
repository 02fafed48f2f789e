//! Which node or service a host name refers to, depending on where it is used.
//!
//! Compose's DNS resolves service names, container names, host names and aliases on the networks that two
//! services share (docker/compose `getAliases`, moby `buildEndpointDNSNames`), even if the services belong to
//! different projects.

use std::borrow::Cow;

use super::index::NamedService;
use super::variants::MOST_VARIANTS;
use crate::deployments::deployment::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::network::stack::NetworkStack;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::Holes as _;

/// What a host name refers to from a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ResolvedHost<'m, 'h> {
    /// The node's own network stack.
    Own,
    /// This node.
    Node(&'m Node),
    /// A service that is not a node.
    OtherService,
    /// An address outside the project, in lower case.
    Outside(Cow<'h, str>),
    /// Part of it is unknown.
    Unknown,
}

impl Model {
    /// What `host` refers to from node `from`.
    pub fn resolve<'h>(&self, from: &Node, host: &'h str) -> ResolvedHost<'_, 'h> {
        match self.resolve_from(from.process, host) {
            ResolvedHost::Node(node) if node == from => ResolvedHost::Own,
            other => other,
        }
    }

    /// What `host` refers to from service `from`, or from a program on some host.
    pub fn resolve_from<'h>(&self, from: Option<ProcessRef>, host: &'h str) -> ResolvedHost<'_, 'h> {
        // Behind Docker's host, the port decides which node answers.
        if host.has_hole() || host.is_empty() || address::is_docker_host(host) {
            return ResolvedHost::Unknown;
        }
        if address::is_loopback(host) {
            return ResolvedHost::Own;
        }
        let host = address::lower(host);
        let Some(at) = from else { return ResolvedHost::Outside(host) };
        let Some(process) = self.process(at) else { return ResolvedHost::Outside(host) };
        let extra =
            process.instance.extra_hosts.iter().find(|(name, _)| name.as_str().eq_ignore_ascii_case(&host));
        if let Some((_, to)) = extra {
            let to = to.as_str().trim().to_lowercase();
            if to.has_hole() || to == "host-gateway" {
                return ResolvedHost::Unknown;
            }
            if address::is_loopback(&to) {
                return ResolvedHost::Own;
            }
            if let Some(other) = self.process_at(at.deployment, &to) {
                return self.node_of(other).map_or(ResolvedHost::OtherService, ResolvedHost::Node);
            }
            // The name of a peer with a fixed address: any node that claims either of them.
            if !self.places.claims.contains_key(&to) && self.places.claims.contains_key(&*host) {
                return ResolvedHost::Outside(host);
            }
            return ResolvedHost::Outside(to.into());
        }
        let link = process.instance.links.iter().find(|(target, alias)| {
            let seen = alias.as_ref().unwrap_or(target);
            seen.as_str().eq_ignore_ascii_case(&host)
        });
        let linked = link.map(|(target, _)| target.as_str().to_lowercase());
        let own_host = process.instance.hostname().is_some_and(|h| h.as_str().eq_ignore_ascii_case(&host))
            || !host.contains('.') && process.instance.numbered_name().is_some_and(|own| own == host);
        if own_host {
            return self.node_of(at).map_or(ResolvedHost::Own, ResolvedHost::Node);
        }
        if process.has_own_addresses() {
            // A full name may end with a dot.
            let wanted = linked.as_deref().unwrap_or(host.strip_suffix('.').unwrap_or(&host));
            let names = self.places.deployments.get(at.deployment);
            let found = names.map(|names| names.called(wanted)).unwrap_or_default();
            let mut reachable = found.iter().filter(|c| {
                c.process.is_none_or(|other| {
                    let is_met = |other| meets(process, other, c.on.as_deref());
                    other == at.process
                        || self.process(ProcessRef { process: other, ..at }).is_some_and(is_met)
                })
            });
            // The name of a Service leads to each of its pods, so also to the one that asks.
            let is_own = |called: &&NamedService| {
                called.process == Some(at.process) && process.instance.ordinal.is_some()
            };
            if let Some(called) = found.iter().find(is_own).or_else(|| reachable.next()) {
                return self.behind(at.deployment, called.process);
            }
            if let Some(found) = self.in_other_deployment(at, wanted) {
                return found;
            }
            if self.may_be_generated(at.deployment, &host) {
                return ResolvedHost::Unknown;
            }
        }
        ResolvedHost::Outside(host)
    }

    /// The node or service that runs as this process of the deployment.
    pub(super) fn behind(
        &self,
        deployment: DeploymentRef,
        process: Option<usize>,
    ) -> ResolvedHost<'_, 'static> {
        let node = process.and_then(|process| self.node_of(ProcessRef { deployment, process }));
        node.map_or(ResolvedHost::OtherService, ResolvedHost::Node)
    }

    /// Whether the voter `host` only names containers of other setups. If a voter list names several containers of the node's own
    /// project, it cannot refer to another project that also has one of these names.
    pub fn is_of_other_setup(&self, node: &Node, host: &str) -> bool {
        if host.contains('.') {
            return false;
        }
        let Some(own) = node.process else { return false };
        let Some((_, voters)) = node.voters() else { return false };

        let claimed = self.claimed(host);
        if claimed.is_empty() {
            return false;
        }

        let mut here = Vec::from_iter(voters.iter().filter_map(|voter| voter.host()));
        here.retain(|name| self.process_at(own.deployment, name).is_some());
        let has_same_name =
            |at: ProcessRef| here.iter().any(|name| self.process_at(at.deployment, name).is_some());
        here.len() > 1
            && claimed
                .iter()
                .all(|other| self.node(*other).and_then(|other| other.process).is_some_and(has_same_name))
    }

    /// The node of the same project that is called `host`, if it is only on networks that `from` does not use. `from` then cannot
    /// resolve the name.
    pub fn out_of_reach(&self, from: ProcessRef, host: &str) -> Option<&Node> {
        let own = self.process(from)?;
        let called = self.places.deployments.get(from.deployment)?.called(&address::lower(host));
        if called.is_empty()
            || !own.has_own_addresses()
            || !matches!(self.resolve_from(Some(from), host), ResolvedHost::Outside(_))
        {
            return None;
        }
        let mut others = called.iter().filter_map(|c| Some(ProcessRef { process: c.process?, ..from }));
        others.find_map(|at| {
            self.node_of(at)
                .filter(|node| self.has_own_container(at) || node.stack == NetworkStack::Container)
        })
    }

    /// Can this container certainly not resolve `host`? A name with a dot may be that of any machine.
    pub fn is_unknown_to(&self, from: ProcessRef, host: &str) -> bool {
        !host.contains(['.', ':'])
            && self.deployments.get(from.deployment).is_some_and(|deployment| !deployment.fragment)
            && self.has_own_container(from)
            && !self.joins_other_deployments(from)
            && self.process(from).is_some_and(|s| {
                !s.instance.extra_hosts.iter().any(|(name, _)| name.as_str().eq_ignore_ascii_case(host))
            })
            && matches!(self.resolve_from(Some(from), host), ResolvedHost::Outside(name) if self.is_nobodys(from.deployment, &name))
    }

    /// The namespace of a pod, if it is known.
    pub fn namespace(&self, at: ProcessRef) -> Option<&str> {
        self.deployments.get(at.deployment)?.namespace.as_deref()
    }

    /// The namespace that the pod `from` must add to `host`, a name of `node`, because the two are in different namespaces.
    pub fn missing_namespace(&self, from: ProcessRef, node: &Node, host: &str) -> Option<&str> {
        let (own, other) = (self.namespace(from)?, self.namespace(node.process?)?);
        (own != other && !host.split('.').skip(1).any(|part| part == other)).then_some(other)
    }

    /// Whether `host` (lower case) is neither defined in this project nor claimed by a node of another project. Other variants of the
    /// same stack are ignored.
    pub fn is_nobodys(&self, deployment: DeploymentRef, host: &str) -> bool {
        let Some(names) = self.places.deployments.get(deployment) else { return false };
        let is_elsewhere = |node: &Node| match node.process.map(|at| at.deployment) {
            Some(other) if other == deployment => false,
            Some(other) => {
                self.process_at(other, host).is_none() || !self.is_variant(deployment, other, host)
            }
            None => true,
        };
        let mut owners = self.claimed(host).iter().take(MOST_VARIANTS).filter_map(|n| self.node(*n));
        names.called(host).is_empty()
            && !owners.any(is_elsewhere)
            && !self.may_be_generated(deployment, host)
            && !names.hosts.iter().any(|h| h == host || h.has_hole())
    }

    /// Does `host` have the form of a name that Docker makes up for a service of the project? Compose has `PROJECT-SERVICE-1` and
    /// `SERVICE.NETWORK`, Swarm has `STACK_SERVICE` and `tasks.SERVICE`.
    fn may_be_generated(&self, deployment: DeploymentRef, host: &str) -> bool {
        // Rules out IP addresses and most names of machines, much faster than the lookups below.
        let dots = host.bytes().filter(|b| *b == b'.').count();
        if dots > 1 && !host.contains('_') {
            return false;
        }
        let project = deployment;
        let Some((names, deployment)) =
            self.places.deployments.get(project).zip(self.deployments.get(project))
        else {
            return false;
        };
        let is_in_swarm =
            |process| self.swarm_evidence(ProcessRef { deployment: project, process }).is_some();
        let is_service = |name: &str| !names.called(name).is_empty();
        let ends_with_service = |name: &str, marks: &[char]| {
            name.match_indices(marks).any(|(i, _)| name.get(i + 1..).is_some_and(is_service))
        };
        // A command whose files are unknown may also deploy this project.
        let is_of_stack = |name: &str| {
            ends_with_service(name, &['_'])
                && (self.scripts.iter().any(|script| script.deploys_stack)
                    || (0..deployment.processes.len()).any(is_in_swarm))
        };
        let is_network = |name: &str| {
            let is_it = |key: &str| match deployment.network_name(key) {
                Some(own) if own.eq_ignore_ascii_case(name) => true,
                _ => name.strip_suffix(key).is_some_and(|start| start.ends_with('_')),
            };
            is_it("default") || deployment.networks.iter().any(|network| is_it(network.name.as_str()))
        };
        let is_numbered = || {
            host.rsplit_once(['-', '_']).is_some_and(|(front, number)| {
                number.parse::<u32>().is_ok() && ends_with_service(front, &['-', '_'])
            })
        };
        match host.split_once('.') {
            Some(("tasks", process)) => is_service(process) || is_of_stack(process),
            Some((process, network)) => is_service(process) && is_network(network) || is_numbered(),
            None => is_numbered() || is_of_stack(host),
        }
    }
}

/// Do two services share a network? If `on` is given, it must be that one.
fn meets(a: &Process, b: &Process, on: Option<&str>) -> bool {
    let mut shared = a.instance.networks.iter().filter(|n| b.instance.networks.contains(n));
    b.instance.is_on_flat_network() || shared.any(|n| on.is_none_or(|on| n == on))
}
