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
            for Called { name, process, on } in names.processes.iter().filter(|_| !names.shared.is_empty()) {
                let at = ProcessRef { deployment: p, process: *process };
                let networks = deployment.processes.get(*process).into_iter().flat_map(|s| &s.networks);
                let networks = networks.filter(|n| on.as_deref().is_none_or(|on| on == n.name));
                for index in networks.filter_map(|n| names.shared(&n.name)) {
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
            called.sort_by(|a, b| by_folder(folder_of(deployments, *a), folder_of(deployments, *b)));
        }
    }
}

impl Model {
    /// What `name` refers to on networks that the service shares with other projects: the nearest service with that name.
    pub(super) fn in_other_deployment(&self, at: ProcessRef, name: &str) -> Option<Resolved<'_, 'static>> {
        let names = self.places.deployments.get(at.deployment).filter(|n| !n.shared.is_empty())?;
        let folder = |process: &ProcessRef| folder_of(&self.deployments, *process);
        self.process(at)?.networks.iter().find_map(|network| {
            let called = self.places.networks.get(&names.shared(&network.name)?)?.get(name)?;
            path::upwards(folder(&at)).find_map(|above| {
                let first = called.partition_point(|other| by_folder(folder(other), above).is_lt());
                let mut below = called
                    .iter()
                    .skip(first)
                    .take_while(|other| path::upwards(folder(other)).any(|f| f == above));
                Some(match (below.next()?, below.next()) {
                    (only, None) => self.node_of(*only).map_or(Resolved::OtherService, Resolved::Node),
                    _ => Resolved::Unknown,
                })
            })
        })
    }
}

fn folder_of(deployments: &Table<DeploymentRef, Deployment>, at: ProcessRef) -> &str {
    deployments.get(at.deployment).map_or("", |deployment| &deployment.folder)
}

/// The networks that services of a project use, by their keys, sorted.
fn keys(deployment: &Deployment) -> Vec<&str> {
    let processes = deployment.processes.iter().filter(|s| s.network_mode.is_none());
    let mut keys: Vec<&str> = processes.flat_map(|s| &s.networks).map(|n| n.name.as_str()).collect();
    keys.sort_unstable();
    keys.dedup();
    keys
}

/// The name of a network in the container engine. If a project's own name is unknown, it is the same as that of
/// others in its folder.
fn engine_name(deployment: &Deployment, key: &str) -> String {
    deployment.network_name(key).unwrap_or_else(|| format!("{}/{key}", deployment.folder))
}
