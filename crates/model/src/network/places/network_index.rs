//! An index of the host names on the networks that several deployments use.

use super::service_names::{NamedService, ServiceNames};
use crate::deployments::deployment::Deployment;
use crate::table::{DeploymentRef, Table};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::path;

/// For each network and host name, the services with that name, ordered by the folder of their project.
pub(super) type NamesByNetwork = HashMap<SharedNetwork, HashMap<Box<str>, Vec<NameOwner>>>;

/// A network that several deployments may use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum SharedNetwork {
    /// A network of a container engine, with the id that [`find_shared_networks`] gave it.
    Engine(u32),
    /// The network of Kubernetes, which has all pods.
    Flat,
}

/// A service that has a host name on a shared network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct NameOwner {
    pub(super) deployment: DeploymentRef,
    /// The index of the process in the deployment; `None` if it is unknown what the name resolves to.
    pub(super) process: Option<usize>,
}

impl NameOwner {
    /// Whether both are the same process, or copies of the same workload. `deployment` is the deployment of `self`.
    fn is_same_workload(self, other: NameOwner, deployment: &Deployment) -> bool {
        if self.deployment != other.deployment {
            return false;
        }
        let instance = |owner: NameOwner| Some(&deployment.processes.get(owner.process?)?.instance);
        self == other
            || instance(self).zip(instance(other)).is_some_and(|(own, other)| own.is_sibling_of(other))
    }
}

/// Counts the projects that use a network.
#[derive(Clone, Default)]
struct NetworkUsers {
    count: usize,
    /// The project that was counted last. A project may have several keys for one network.
    last: Option<DeploymentRef>,
}

impl NetworkUsers {
    fn add(&mut self, project: DeploymentRef) {
        if self.last != Some(project) {
            self.count += 1;
            self.last = Some(project);
        }
    }
}

/// Gives each network an id, and records the networks that several projects use in [`ServiceNames::shared_networks`].
pub(super) fn find_shared_networks(
    deployments: &Table<DeploymentRef, Deployment>,
    all_names: &mut Table<DeploymentRef, ServiceNames>,
) {
    let mut ids: HashMap<String, u32> = HashMap::default();
    let mut users_by_id: Vec<NetworkUsers> = Vec::new();
    for ((at, deployment), names) in deployments.entries().zip(&mut *all_names) {
        for key in used_network_keys(deployment) {
            let next_id = u32::try_from(ids.len()).unwrap_or(u32::MAX);
            let id = *ids.entry(engine_name(deployment, key)).or_insert(next_id);
            users_by_id.resize(ids.len(), NetworkUsers::default());
            if let Some(users) = users_by_id.get_mut(id as usize) {
                users.add(at);
            }
            names.shared_networks.push((key.into(), id));
        }
    }

    for names in all_names {
        names
            .shared_networks
            .retain(|(_, id)| users_by_id.get(*id as usize).is_some_and(|users| users.count > 1));
    }
}

/// Indexes the host names on the flat network, and on the networks that [`find_shared_networks`] has found.
pub(super) fn names_by_network(
    deployments: &Table<DeploymentRef, Deployment>,
    all_names: &Table<DeploymentRef, ServiceNames>,
) -> NamesByNetwork {
    let mut networks = NamesByNetwork::default();
    for ((at, deployment), names) in deployments.entries().zip(all_names) {
        if names.shared_networks.is_empty() && !deployment.is_kubernetes() {
            continue;
        }
        for service in &names.endpoints {
            let owner = NameOwner { deployment: at, process: service.process };
            for id in networks_with_name(deployment, names, service) {
                let network = networks.entry(id).or_default();
                match network.get_mut(&service.name) {
                    // If the pods of a workload share a name, only the first pod is recorded.
                    Some(owners)
                        if owners.last().is_some_and(|last| owner.is_same_workload(*last, deployment)) => {}
                    Some(owners) => owners.push(owner),
                    None => {
                        network.insert(service.name.clone(), vec![owner]);
                    }
                }
            }
        }
    }

    let folder = |owner: &NameOwner| folder_of(deployments, owner.deployment);
    for owners in networks.values_mut().flat_map(HashMap::values_mut) {
        owners.order_by(|a, b| path::compare_by_folder(folder(a), folder(b)));
    }
    networks
}

/// The shared networks on which the name of `service` resolves. A name without a process is treated as being on the flat network.
fn networks_with_name(
    deployment: &Deployment,
    names: &ServiceNames,
    service: &NamedService,
) -> impl Iterator<Item = SharedNetwork> {
    let process = service.process.and_then(|index| deployment.processes.get(index));
    let keys = process.into_iter().flat_map(|process| &process.instance.networks);
    let shared = keys
        .filter(|key| service.network.as_deref().is_none_or(|only| only == *key))
        .filter_map(|key| names.shared_network_id(key));
    let flat =
        process.is_none_or(|process| process.instance.is_on_flat_network()).then_some(SharedNetwork::Flat);
    shared.map(SharedNetwork::Engine).chain(flat)
}

/// Returns the folder of a deployment.
pub(super) fn folder_of(deployments: &Table<DeploymentRef, Deployment>, at: DeploymentRef) -> &str {
    deployments.get(at).map_or("", |deployment| &deployment.folder)
}

/// The keys of the networks that the services of a project use, sorted.
fn used_network_keys(deployment: &Deployment) -> Vec<&str> {
    let processes = deployment.processes.iter().filter(|process| process.has_own_addresses());
    let mut keys: Vec<&str> =
        processes.flat_map(|process| &process.instance.networks).map(String::as_str).collect();
    keys.order();
    keys.dedup();
    keys
}

/// The name of a network in the container engine. Projects in one folder whose names are unknown are assumed to have the same name.
fn engine_name(deployment: &Deployment, key: &str) -> String {
    let name = deployment.network_name(key).unwrap_or_else(|| format!("{}/{key}", deployment.folder));
    // Each machine has its own engine, but an overlay network may span them.
    let is_local_to_machine = || {
        deployment
            .networks
            .iter()
            .filter(|network| network.name.as_str() == key)
            .all(|network| network.maps_ports.is_some() && !network.is_overlay)
    };
    match &deployment.host {
        Some(host) if is_local_to_machine() => format!("{name} on {}", host.machine),
        _ => name,
    }
}
