//! Networks that several projects use.

use super::{Called, Places, Resolved};
use crate::deployment::Deployment;
use crate::folders::by_folder;
use crate::table::{DeploymentRef, ProcessRef, Table};
use crate::tables::Model;
use reading::hash::HashMap;
use reading::source::path;

impl Places {
    /// Finds the networks that several projects use.
    pub(super) fn meet(&mut self, deployments: &Table<DeploymentRef, Deployment>) {
        // By name: an index. By index: how many projects use it, and the last of them.
        let mut indexes: HashMap<String, u32> = HashMap::default();
        let mut users: Vec<(usize, Option<DeploymentRef>)> = Vec::new();
        for ((p, deployment), names) in deployments.entries().zip(&mut self.deployments) {
            for key in keys(deployment) {
                let next = u32::try_from(indexes.len()).unwrap_or(u32::MAX);
                let index = *indexes.entry(engine_name(deployment, key)).or_insert(next);
                users.resize(indexes.len(), (0, None));
                if let Some((count, last)) = users.get_mut(index as usize) {
                    *count += usize::from(last.replace(p) != Some(p));
                }
                names.shared.push((key.into(), index));
            }
        }
        for ((p, deployment), names) in deployments.entries().zip(&mut self.deployments) {
            names.shared.retain(|(_, index)| users.get(*index as usize).is_some_and(|(count, _)| *count > 1));
            let is_open = !names.shared.is_empty() || deployment.is_kubernetes();
            for Called { name, process, on } in names.processes.iter().filter(|_| is_open) {
                let at = (p, *process);
                let instance =
                    process.and_then(|process| deployment.processes.get(process)).map(|own| &own.instance);
                let keys = instance.into_iter().flat_map(|instance| &instance.networks);
                let shared = keys
                    .filter(|key| on.as_deref().is_none_or(|on| on == *key))
                    .filter_map(|key| names.shared(key));
                let flat = instance.is_none_or(|instance| instance.is_on_flat_network()).then_some(None);
                for index in shared.map(Some).chain(flat) {
                    let network = self.networks.entry(index).or_default();
                    match network.get_mut(name) {
                        Some(called) if called.last() == Some(&at) => {}
                        Some(called) => called.push(at),
                        None => drop(network.insert(name.clone(), vec![at])),
                    }
                }
            }
        }
        for called in self.networks.values_mut().flat_map(HashMap::values_mut) {
            called.sort_by(|a, b| by_folder(folder_of(deployments, a.0), folder_of(deployments, b.0)));
        }
    }
}

impl Model {
    /// What `name` refers to on networks that the service shares with other projects: the nearest service with that name.
    pub(super) fn in_other_deployment(&self, at: ProcessRef, name: &str) -> Option<Resolved<'_, 'static>> {
        let names = self.places.deployments.get(at.deployment)?;
        let folder = |(deployment, _): &(DeploymentRef, _)| folder_of(&self.deployments, *deployment);
        let instance = &self.process(at)?.instance;
        let shared = instance.networks.iter().filter_map(|key| names.shared(key)).map(Some);
        shared.chain(instance.is_on_flat_network().then_some(None)).find_map(|network| {
            let called = self.places.networks.get(&network)?.get(name)?;
            path::upwards(folder_of(&self.deployments, at.deployment)).find_map(|above| {
                let first = called.partition_point(|other| by_folder(folder(other), above).is_lt());
                let mut below = called
                    .iter()
                    .skip(first)
                    .take_while(|other| path::upwards(folder(other)).any(|f| f == above));
                Some(match (below.next()?, below.next()) {
                    ((deployment, process), None) => self.behind(*deployment, *process),
                    _ => Resolved::Unknown,
                })
            })
        })
    }
}

fn folder_of(deployments: &Table<DeploymentRef, Deployment>, at: DeploymentRef) -> &str {
    deployments.get(at).map_or("", |deployment| &deployment.folder)
}

/// The networks that services of a project use, by their keys, sorted.
fn keys(deployment: &Deployment) -> Vec<&str> {
    let processes = deployment.processes.iter().filter(|s| s.has_own_addresses());
    let mut keys: Vec<&str> = processes.flat_map(|s| &s.instance.networks).map(String::as_str).collect();
    keys.sort_unstable();
    keys.dedup();
    keys
}

/// The name of a network in the container engine. If a project's own name is unknown, it is the same as that of
/// others in its folder.
fn engine_name(deployment: &Deployment, key: &str) -> String {
    deployment.network_name(key).unwrap_or_else(|| format!("{}/{key}", deployment.folder))
}
