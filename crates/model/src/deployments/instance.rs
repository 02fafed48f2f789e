//! The running copies of a workload (containers or pods), and the names and addresses at which they can be reached.

use std::sync::Arc;

use kraftlint_reading::container::PortMapping;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The definition of one or more instances: a Compose service, a StatefulSet or a `docker run` command.
#[derive(Debug)]
pub struct Workload {
    pub name: Text,
    /// The number of replicas, if the workload sets it.
    pub count: Option<Text>,
    /// The Compose profiles of the workload. If there are any, it only runs when one of them is enabled.
    pub profiles: Vec<Text>,
    /// The place of a setting that only Swarm uses.
    pub swarm_setting: Option<Span>,
    /// Whether other workloads extend this one, and it is never started itself.
    pub is_template: bool,
}

impl Workload {
    /// Creates a workload without profiles, which always runs.
    pub fn new(name: Text, count: Option<Text>) -> Workload {
        Workload { name, count, profiles: Vec::new(), swarm_setting: None, is_template: false }
    }

    /// Returns `true` if the two workloads may run at the same time. Workloads whose profiles have nothing in common are alternatives.
    pub fn runs_with(&self, other: &Workload) -> bool {
        let (own, others) = (&self.profiles, &other.profiles);
        own.is_empty()
            || others.is_empty()
            || own.iter().any(|p| others.iter().any(|q| p.as_str() == q.as_str()))
    }
}

/// One running copy of a workload: a container or a pod. Its processes share `localhost`.
///
/// An instance without an `ordinal` represents all replicas, and values that differ between them are unknown.
#[derive(Debug)]
pub struct Instance {
    pub workload: Arc<Workload>,
    /// The name of the workload, which is also the name of the main process.
    pub name: Text,
    /// The number of this replica, if each replica has its own instance, as the pods of a StatefulSet do.
    pub ordinal: Option<u32>,
    pub networking: Networking,
    /// The keys of the networks that the instance is attached to.
    pub networks: Vec<String>,
    /// The names and addresses that lead to the instance.
    pub endpoints: Vec<Endpoint>,
    /// The ports that the instance publishes on its host, in order.
    pub ports: Vec<PortMapping>,
    /// Whether the instance may publish more ports than `ports` lists.
    pub may_have_more_ports: bool,
    /// The location of the key that lists the ports.
    pub ports_key: Option<Span>,
    /// The host names that only this instance resolves, each with its address.
    pub extra_hosts: Vec<(Text, Text)>,
    /// The linked instances, each with an optional alias that only this instance resolves.
    pub links: Vec<(Text, Option<Text>)>,
}

impl Instance {
    /// Creates an instance that is named after its workload, and has no endpoints yet.
    pub fn from_workload(workload: Workload) -> Instance {
        Instance::replica_of(Arc::new(workload), None)
    }

    /// Like [`Instance::from_workload`], but for one of several replicas that share a workload.
    pub fn replica_of(workload: Arc<Workload>, ordinal: Option<u32>) -> Instance {
        Instance {
            name: workload.name.clone(),
            ordinal,
            workload,
            networking: Networking::Own,
            networks: Vec::new(),
            endpoints: Vec::new(),
            ports: Vec::new(),
            may_have_more_ports: false,
            ports_key: None,
            extra_hosts: Vec::new(),
            links: Vec::new(),
        }
    }

    /// The name with the ordinal, such as `kafka-0`, if the instance has one. This is also its host name.
    pub fn numbered_name(&self) -> Option<String> {
        Some(format!("{}-{}", self.name, self.ordinal?))
    }

    /// Returns `true` if both instances belong to the same workload.
    pub fn is_sibling_of(&self, other: &Instance) -> bool {
        Arc::ptr_eq(&self.workload, &other.workload)
    }

    /// Returns `true` if the instance is on one network with all other instances of its platform.
    pub fn is_on_flat_network(&self) -> bool {
        matches!(self.networking, Networking::Flat)
    }

    /// The names or addresses of the endpoints of one kind.
    pub fn names(&self, kind: EndpointKind) -> impl Iterator<Item = &Text> {
        self.endpoints.iter().filter(move |endpoint| endpoint.kind == kind).map(|endpoint| &endpoint.host)
    }

    /// The host name, if the files set one.
    pub fn hostname(&self) -> Option<&Text> {
        self.names(EndpointKind::Hostname).next()
    }

    /// The container name, if the files set one.
    pub fn container_name(&self) -> Option<&Text> {
        self.names(EndpointKind::Container).next()
    }

    /// The fixed IP address on the network with this key.
    pub fn address_on(&self, network: &str) -> Option<&Text> {
        let is_address_on_network = |endpoint: &&Endpoint| {
            endpoint.kind == EndpointKind::Address && endpoint.network.as_deref() == Some(network)
        };
        self.endpoints.iter().find(is_address_on_network).map(|endpoint| &endpoint.host)
    }

    /// The names that networks and Services add.
    pub fn aliases(&self) -> impl Iterator<Item = &Text> {
        self.names(EndpointKind::Alias)
    }
}

/// The network mode of an instance or a process. The `Text` in a variant is the setting that selects the mode.
#[derive(Debug)]
pub enum Networking {
    /// Has its own addresses, on the networks that it is attached to.
    Own,
    /// Has its own address, on one network with all other instances of the platform, as in Kubernetes.
    Flat,
    /// Has its own address on Docker's default bridge, which resolves no container names.
    Bridge(Text),
    /// Only has `localhost`.
    Isolated(Text),
    /// Shares the addresses and ports of the host.
    Host(Text),
    /// Shares the addresses and ports of the process with this name in the same deployment.
    SharedWith(String),
    /// Shares the addresses and ports of the main process of the instance.
    Sidecar,
    /// Shares the addresses and ports of the container with this name, which may have been started elsewhere.
    Container(String),
    /// Any other network mode.
    Other,
    /// The files do not determine the mode.
    Unknown,
}

/// A name or address by which others reach an instance.
#[derive(Debug, Clone)]
pub struct Endpoint {
    pub host: Text,
    pub kind: EndpointKind,
    /// The only network on which the endpoint is valid; `None` for all networks of the instance.
    pub network: Option<String>,
}

/// Where the name of an endpoint comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EndpointKind {
    /// An additional name for the instance, from a network alias or a Kubernetes Service.
    Alias,
    /// A fixed IP address.
    Address,
    /// The name of the workload.
    Workload,
    /// The name of the container.
    Container,
    /// The host name of the instance.
    Hostname,
}
