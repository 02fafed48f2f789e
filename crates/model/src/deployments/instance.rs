//! The running copies of a workload (containers or pods), and the names and addresses at which they can be reached.

use std::sync::Arc;

use kraftlint_reading::container::PortMapping;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What the user wrote once: a service of Compose, a StatefulSet, a `docker run`.
#[derive(Debug)]
pub struct Workload {
    /// Its name.
    pub name: Text,
    /// How many instances it has, if it says so.
    pub count: Option<Text>,
    /// It only runs if somebody chooses one of these.
    pub profiles: Vec<Text>,
    /// The place of a setting that only Swarm uses.
    pub swarm: Option<Span>,
    /// Others extend it, and it is never started itself.
    pub is_template: bool,
}

/// One running copy of a workload: a container or a pod. Its processes share `localhost`.
///
/// An instance without an `ordinal` stands for all copies, and what tells them apart is a hole.
#[derive(Debug)]
pub struct Instance {
    /// What it is a copy of.
    pub workload: Arc<Workload>,
    /// The name of its workload, which is also that of its main process.
    pub name: Text,
    /// Its number, if each copy has an instance of its own, as the pods of a StatefulSet do.
    pub ordinal: Option<u32>,
    /// Whose addresses and ports it has.
    pub networking: Networking,
    /// The keys of the networks that it is on.
    pub networks: Vec<String>,
    /// The names and addresses that lead to it.
    pub endpoints: Vec<Endpoint>,
    /// The ports that it publishes on its host, in order.
    pub ports: Vec<PortMapping>,
    /// There may be more of them.
    pub ports_incomplete: bool,
    /// The place of the key that lists them.
    pub ports_key: Option<Span>,
    /// Names that only it knows, each with its address.
    pub extra_hosts: Vec<(Text, Text)>,
    /// Other instances, each with a name under which only this one knows it.
    pub links: Vec<(Text, Option<Text>)>,
}

/// Whose addresses and ports an instance or a process has. A text is the setting that says so.
#[derive(Debug)]
pub enum Networking {
    /// Its own, on its networks.
    Own,
    /// Its own, on one network with all other instances of its platform, as in Kubernetes.
    Flat,
    /// Its own, on Docker's default bridge, which knows no names.
    Bridge(Text),
    /// It only has `localhost`.
    Isolated(Text),
    /// Those of its host.
    Host(Text),
    /// Those of the process with this name in its deployment.
    Of(String),
    /// Those of the main process of its instance.
    Sidecar,
    /// Those of the container with this name, which anybody may have started.
    Container(String),
    /// Some other kind.
    Other,
    /// The files do not say.
    Unknown,
}

/// A name or address by which others reach an instance.
#[derive(Debug, Clone)]
pub struct Endpoint {
    /// The name or address.
    pub host: Text,
    /// Where it comes from.
    pub kind: EndpointKind,
    /// The only network on which it counts; `None` for all that the instance is on.
    pub network: Option<String>,
}

/// Where the name of an endpoint comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EndpointKind {
    /// One more name that the files give the instance, on a network or with a Service.
    Alias,
    /// A fixed IP address.
    Address,
    /// The name of the workload.
    Workload,
    /// The name of the container.
    Container,
    /// The name that the instance has for itself.
    Hostname,
}

impl Workload {
    /// One that always runs.
    pub fn new(name: Text, count: Option<Text>) -> Workload {
        Workload { name, count, profiles: Vec::new(), swarm: None, is_template: false }
    }

    /// May it run at the same time as `other`? Workloads with different profiles are alternatives.
    pub fn runs_with(&self, other: &Workload) -> bool {
        let (own, others) = (&self.profiles, &other.profiles);
        own.is_empty()
            || others.is_empty()
            || own.iter().any(|p| others.iter().any(|q| p.as_str() == q.as_str()))
    }
}

impl Instance {
    /// An instance with the name of its workload, which nobody reaches yet.
    pub fn of(workload: Workload) -> Instance {
        Instance::copy_of(Arc::new(workload), None)
    }

    /// The same for one of several copies.
    pub fn copy_of(workload: Arc<Workload>, ordinal: Option<u32>) -> Instance {
        Instance {
            name: workload.name.clone(),
            ordinal,
            workload,
            networking: Networking::Own,
            networks: Vec::new(),
            endpoints: Vec::new(),
            ports: Vec::new(),
            ports_incomplete: false,
            ports_key: None,
            extra_hosts: Vec::new(),
            links: Vec::new(),
        }
    }

    /// `kafka-0`, if it has a number. This is also its host name.
    pub fn numbered_name(&self) -> Option<String> {
        Some(format!("{}-{}", self.name, self.ordinal?))
    }

    /// Are both copies of one workload?
    pub fn is_sibling_of(&self, other: &Instance) -> bool {
        Arc::ptr_eq(&self.workload, &other.workload)
    }

    /// Is it on one network with all other instances of its platform?
    pub fn is_on_flat_network(&self) -> bool {
        matches!(self.networking, Networking::Flat)
    }

    /// Its names of one kind.
    pub fn names(&self, kind: EndpointKind) -> impl Iterator<Item = &Text> {
        self.endpoints.iter().filter(move |endpoint| endpoint.kind == kind).map(|endpoint| &endpoint.host)
    }

    /// The name that it has for itself, if the files choose one.
    pub fn hostname(&self) -> Option<&Text> {
        self.names(EndpointKind::Hostname).next()
    }

    /// The name of its container, if the files choose one.
    pub fn container_name(&self) -> Option<&Text> {
        self.names(EndpointKind::Container).next()
    }

    /// Its fixed address on the network with this key.
    pub fn address_on(&self, network: &str) -> Option<&Text> {
        let is_it =
            |to: &&Endpoint| to.kind == EndpointKind::Address && to.network.as_deref() == Some(network);
        self.endpoints.iter().find(is_it).map(|endpoint| &endpoint.host)
    }

    /// The names that networks and Services add.
    pub fn aliases(&self) -> impl Iterator<Item = &Text> {
        self.names(EndpointKind::Alias)
    }
}
