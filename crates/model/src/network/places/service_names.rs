//! An index of the host names and published ports of one deployment.

use std::ops::RangeInclusive;

use crate::deployments::deployment::Deployment;
use crate::deployments::instance::{Endpoint, Networking};
use crate::deployments::process::Process;
use crate::table::NodeRef;
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;

/// A host name, and the service that it resolves to.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct NamedService {
    /// The host name, in lower case.
    pub(super) name: Box<str>,
    /// The index of the process in its deployment; `None` if it is unknown what the name resolves to.
    pub(super) process: Option<usize>,
    /// The only network on which the name resolves; `None` if it resolves on all networks of the service.
    pub(super) network: Option<Box<str>>,
}

impl NamedService {
    fn new(endpoint: &Endpoint, process: Option<usize>) -> Option<NamedService> {
        let name = address::to_lower_case(endpoint.host.known_str()?).into();
        Some(NamedService { name, process, network: endpoint.network.as_deref().map(Box::from) })
    }
}

/// The names and published ports of a project's services.
#[derive(Debug, Default)]
pub(super) struct ServiceNames {
    /// For each process, the node that it runs, if any.
    pub(super) nodes: Vec<Option<NodeRef>>,
    /// For each process, its index in `Model::neighbours`, if it is a neighbour.
    pub(super) neighbours: Vec<Option<usize>>,
    /// The host names of all endpoints, sorted.
    pub(super) endpoints: Vec<NamedService>,
    /// The indexes of the processes, sorted by process name.
    pub(super) by_name: Vec<usize>,
    /// The key and the id of each network that other projects also use, sorted by key.
    pub(super) shared_networks: Vec<(Box<str>, u32)>,
    /// The services and containers whose network stack another service uses.
    pub(super) shared_stacks: HashSet<String>,
    /// Whether a service has an unknown network mode, and so may use the network stack of any other service.
    pub(super) has_unknown_network_mode: bool,
    /// The single host ports that the services publish, sorted.
    pub(super) published: Vec<u16>,
    /// The ranges of host ports that the services publish.
    pub(super) published_ranges: Vec<RangeInclusive<u16>>,
    /// Whether there may be more published ports.
    pub(super) published_incomplete: bool,
    /// The names in the `extra_hosts` of all services, in lower case.
    pub(super) extra_hosts: HashSet<String>,
}

impl ServiceNames {
    /// Indexes a deployment. The caller fills in `nodes`, `neighbours` and `shared_networks`.
    pub(super) fn new(deployment: &Deployment) -> ServiceNames {
        let count = deployment.processes.len();
        let mut names = ServiceNames {
            nodes: vec![None; count],
            neighbours: vec![None; count],
            ..ServiceNames::default()
        };
        for (index, process) in deployment.processes.iter().enumerate() {
            names.add_shared_stack(process);
            names.add_published_ports(process);
            for (host, _) in &process.instance.extra_hosts {
                names.extra_hosts.insert(host.as_str().to_lowercase());
            }
            names.add_endpoints(process.endpoints(), Some(index));
        }
        names.add_endpoints(&deployment.unresolved_endpoints, None);

        names.by_name = (0..count).collect();
        names.by_name.order_by_key(|at| deployment.processes.get(*at).map(|process| process.name.as_str()));
        names.endpoints.order();
        names.endpoints.dedup();
        names.published.order();
        names
    }

    fn add_shared_stack(&mut self, process: &Process) {
        self.shared_stacks.extend(process.network_owner().map(str::to_owned));
        match process.networking() {
            Networking::Container(name) => {
                self.shared_stacks.insert(name.clone());
            }
            Networking::Unknown => self.has_unknown_network_mode = true,
            _ => {}
        }
    }

    fn add_published_ports(&mut self, process: &Process) {
        self.published_incomplete |= process.instance.may_have_more_ports;
        for port in &process.instance.ports {
            match port.published {
                Some(range) if range.start == range.end => self.published.push(range.start),
                Some(range) => self.published_ranges.push(range.start..=range.end),
                None => self.published_incomplete |= port.published_unknown,
            }
        }
    }

    fn add_endpoints(&mut self, endpoints: &[Endpoint], process: Option<usize>) {
        self.endpoints.extend(endpoints.iter().filter_map(|endpoint| NamedService::new(endpoint, process)));
    }

    /// The services that have the host name `name` (lower case), ordered by process.
    pub(super) fn with_host_name(&self, name: &str) -> &[NamedService] {
        const MAX_LINEAR_SEARCH: usize = 16;
        // A linear search is faster for short lists, because `!=` rules out most names by their length.
        let first = if self.endpoints.len() <= MAX_LINEAR_SEARCH {
            self.endpoints.iter().take_while(|service| *service.name != *name).count()
        } else {
            self.endpoints.partition_point(|service| *service.name < *name)
        };
        let rest = self.endpoints.get(first..).unwrap_or_default();
        let count = rest.iter().take_while(|service| *service.name == *name).count();
        rest.get(..count).unwrap_or_default()
    }

    /// The id of the network with this key, if other projects also use it.
    pub(super) fn shared_network_id(&self, key: &str) -> Option<u32> {
        let at = self.shared_networks.binary_search_by(|(candidate, _)| (**candidate).cmp(key)).ok()?;
        self.shared_networks.get(at).map(|(_, id)| *id)
    }
}
