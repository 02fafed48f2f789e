//! Which node or service a host name refers to, depending on where it is used.
//!
//! Compose's DNS resolves service names, container names, host names and aliases on the networks that two
//! services share (docker/compose `getAliases`, moby `buildEndpointDNSNames`), even if the services belong to
//! different projects.

use std::borrow::Cow;

use super::service_names::NamedService;
use super::variants::MAX_VARIANTS;
use crate::deployments::process::Process;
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
    OwnStack,
    /// A node, addressed by a name of its container or pod.
    Node(&'m Node),
    /// A service that is not a node.
    OtherService,
    /// An address outside the project, in lower case.
    Outside(Cow<'h, str>),
    /// The name contains an unknown value, or the files do not show where it leads.
    Unknown,
}

impl Model {
    /// What `host` refers to from node `from`.
    pub fn resolve<'h>(&self, from: &Node, host: &'h str) -> ResolvedHost<'_, 'h> {
        match self.resolve_from(from.process, host) {
            ResolvedHost::Node(node) if node == from => ResolvedHost::OwnStack,
            other => other,
        }
    }

    /// What `host` refers to from service `from`, or from a program on some host.
    pub fn resolve_from<'h>(&self, from: Option<ProcessRef>, host: &'h str) -> ResolvedHost<'_, 'h> {
        // With a name such as `host.docker.internal`, the port decides which node answers.
        if host.has_hole() || host.is_empty() || address::is_docker_host(host) {
            return ResolvedHost::Unknown;
        }
        if address::is_loopback(host) {
            return ResolvedHost::OwnStack;
        }
        let host = address::to_lower_case(host);
        let Some(at) = from else { return ResolvedHost::Outside(host) };
        let Some(process) = self.process(at) else { return ResolvedHost::Outside(host) };

        if let Some(target) = extra_host_target(process, &host) {
            return self.resolve_extra_host(at.deployment, host, target);
        }
        if is_own_hostname(process, &host) {
            return self.node_of(at).map_or(ResolvedHost::OwnStack, ResolvedHost::Node);
        }
        if process.has_own_addresses()
            && let Some(resolved) = self.resolve_on_networks(at, process, &host)
        {
            return resolved;
        }
        ResolvedHost::Outside(host)
    }

    /// Resolves a `host` that `extra_hosts` maps to `target`.
    fn resolve_extra_host<'h>(
        &self,
        deployment: DeploymentRef,
        host: Cow<'h, str>,
        target: &str,
    ) -> ResolvedHost<'_, 'h> {
        let target = target.trim().to_lowercase();
        if target.has_hole() || target == "host-gateway" {
            return ResolvedHost::Unknown;
        }
        if address::is_loopback(&target) {
            return ResolvedHost::OwnStack;
        }
        if let Some(other) = self.process_with_host_name(deployment, &target) {
            return self.node_of(other).map_or(ResolvedHost::OtherService, ResolvedHost::Node);
        }
        // A peer on another machine may claim either the name or the address.
        if !self.host_names.claims.contains_key(&target) && self.host_names.claims.contains_key(&*host) {
            return ResolvedHost::Outside(host);
        }
        ResolvedHost::Outside(target.into())
    }

    /// Resolves `host` with the DNS of the networks of `process`, which `at` refers to. Returns `None` if no service has that name.
    fn resolve_on_networks(
        &self,
        at: ProcessRef,
        process: &Process,
        host: &str,
    ) -> Option<ResolvedHost<'_, 'static>> {
        let linked = linked_service(process, host);
        // A fully qualified name may end with a dot.
        let name = linked.as_deref().unwrap_or(host.strip_suffix('.').unwrap_or(host));

        if let Some(service) = self.reachable_service(at, process, name) {
            return Some(self.node_or_service(at.deployment, service.process));
        }
        if let Some(resolved) = self.resolve_on_shared_networks(at, name) {
            return Some(resolved);
        }
        self.may_be_generated(at.deployment, host).then_some(ResolvedHost::Unknown)
    }

    /// The service of the same deployment that `process`, which `at` refers to, reaches by `name`.
    fn reachable_service(&self, at: ProcessRef, process: &Process, name: &str) -> Option<&NamedService> {
        let services = self.host_names.deployments.get(at.deployment)?.with_host_name(name);
        // The name of a Kubernetes Service resolves to each of its pods, including the caller.
        if process.instance.ordinal.is_some()
            && let Some(own) = services.iter().find(|service| service.process == Some(at.process))
        {
            return Some(own);
        }
        services.iter().find(|service| {
            let Some(index) = service.process else { return true };
            let is_connected = |other| share_network(process, other, service.network.as_deref());
            index == at.process || self.process(ProcessRef { process: index, ..at }).is_some_and(is_connected)
        })
    }

    /// The node or service that runs as this process of the deployment.
    pub(super) fn node_or_service(
        &self,
        deployment: DeploymentRef,
        process: Option<usize>,
    ) -> ResolvedHost<'_, 'static> {
        let node = process.and_then(|process| self.node_of(ProcessRef { deployment, process }));
        node.map_or(ResolvedHost::OtherService, ResolvedHost::Node)
    }

    /// Whether the voter `host` only names containers of unrelated projects.
    ///
    /// A voter list that names several containers of the node's own project cannot refer to another project with one of these names.
    pub fn names_only_unrelated_containers(&self, node: &Node, host: &str) -> bool {
        if host.contains('.') {
            return false;
        }
        let Some(project) = node.project() else { return false };
        let Some((_, voters)) = node.voters() else { return false };

        let claimants = self.nodes_claiming(host);
        if claimants.is_empty() {
            return false;
        }

        let mut voters_in_project = Vec::from_iter(voters.iter().filter_map(|voter| voter.host()));
        voters_in_project.retain(|name| self.process_with_host_name(project, name).is_some());
        let repeats_voter_name = |at: ProcessRef| {
            voters_in_project.iter().any(|name| self.process_with_host_name(at.deployment, name).is_some())
        };
        voters_in_project.len() > 1
            && claimants.iter().all(|other| {
                self.node(*other).and_then(|other| other.process).is_some_and(repeats_voter_name)
            })
    }

    /// The node of the same project that is called `host`, if `from` cannot resolve that name because they share no network.
    pub fn unreachable_node_named(&self, from: ProcessRef, host: &str) -> Option<&Node> {
        let caller = self.process(from)?;
        let named_services =
            self.host_names.deployments.get(from.deployment)?.with_host_name(&address::to_lower_case(host));
        if named_services.is_empty()
            || !caller.has_own_addresses()
            || !matches!(self.resolve_from(Some(from), host), ResolvedHost::Outside(_))
        {
            return None;
        }
        let mut others = named_services
            .iter()
            .filter_map(|service| Some(ProcessRef { process: service.process?, ..from }));
        others.find_map(|at| {
            self.node_of(at)
                .filter(|node| self.has_own_container(at) || node.stack == NetworkStack::Container)
        })
    }

    /// Whether the container `from` certainly cannot resolve `host`. A name with a dot may belong to any machine.
    pub fn cannot_resolve(&self, from: ProcessRef, host: &str) -> bool {
        let are_all_names_known = !host.contains(['.', ':'])
            && self.deployments.get(from.deployment).is_some_and(|deployment| !deployment.is_fragment)
            && self.has_own_container(from)
            && !self.joins_other_deployments(from)
            && self.process(from).is_some_and(|process| extra_host_target(process, host).is_none());
        if !are_all_names_known {
            return false;
        }
        let ResolvedHost::Outside(name) = self.resolve_from(Some(from), host) else { return false };
        self.is_undefined_host(from.deployment, &name)
    }

    /// The namespace of a pod, if it is known.
    pub fn namespace(&self, at: ProcessRef) -> Option<&str> {
        self.deployments.get(at.deployment)?.namespace.as_deref()
    }

    /// The namespace that the pod `from` must add to `host`, a name of `node`, because the two are in different namespaces.
    pub fn missing_namespace(&self, from: ProcessRef, node: &Node, host: &str) -> Option<&str> {
        let (caller_namespace, node_namespace) = (self.namespace(from)?, self.namespace(node.process?)?);
        if caller_namespace == node_namespace || host.split('.').skip(1).any(|label| label == node_namespace)
        {
            return None;
        }
        Some(node_namespace)
    }

    /// Whether `host` (lower case) is neither defined in this project nor claimed by a node of another project. Other variants of the
    /// same stack are ignored.
    pub fn is_undefined_host(&self, deployment: DeploymentRef, host: &str) -> bool {
        let Some(names) = self.host_names.deployments.get(deployment) else { return false };
        let is_in_unrelated_project = |node: &Node| match node.process.map(|at| at.deployment) {
            Some(other) if other == deployment => false,
            Some(other) => {
                self.process_with_host_name(other, host).is_none()
                    || !self.is_variant(deployment, other, host)
            }
            None => true,
        };
        let mut owners = self.nodes_claiming(host).iter().take(MAX_VARIANTS).filter_map(|at| self.node(*at));
        names.with_host_name(host).is_empty()
            && !owners.any(is_in_unrelated_project)
            && !self.may_be_generated(deployment, host)
            && !names.extra_hosts.iter().any(|name| name == host || name.has_hole())
    }
}

/// The address that the `extra_hosts` of a service map `host` to.
fn extra_host_target<'p>(process: &'p Process, host: &str) -> Option<&'p str> {
    let (_, target) =
        process.instance.extra_hosts.iter().find(|(name, _)| name.as_str().eq_ignore_ascii_case(host))?;
    Some(target.as_str())
}

/// The name (lower case) of the service that an entry in `links` makes available as `host`.
fn linked_service(process: &Process, host: &str) -> Option<String> {
    for (service, alias) in &process.instance.links {
        if alias.as_ref().unwrap_or(service).as_str().eq_ignore_ascii_case(host) {
            return Some(service.as_str().to_lowercase());
        }
    }
    None
}

/// Whether `host` (lower case) is the `hostname` of a container, or the name of a StatefulSet's pod, such as `kafka-0`.
fn is_own_hostname(process: &Process, host: &str) -> bool {
    process.instance.hostname().is_some_and(|own| own.as_str().eq_ignore_ascii_case(host))
        || (!host.contains('.') && process.instance.numbered_name().is_some_and(|name| name == host))
}

/// Whether two services share a network, which must be `required` if that is given.
fn share_network(caller: &Process, target: &Process, required: Option<&str>) -> bool {
    let mut shared =
        caller.instance.networks.iter().filter(|network| target.instance.networks.contains(network));
    target.instance.is_on_flat_network()
        || shared.any(|network| required.is_none_or(|required| network == required))
}
