//! Networks that several projects use.

use super::{Called, Places, Resolved};
use crate::folders::by_folder;
use crate::table::{ProjectRef, ServiceRef, Table};
use crate::tables::Model;
use reading::compose::Project;
use reading::hash::HashMap;
use reading::source::path;

impl Places {
    /// Finds the networks that several projects use.
    pub(super) fn meet(&mut self, projects: &Table<ProjectRef, Project>) {
        // By name: an index. By index: how many projects use it, and the last of them.
        let mut indexes: HashMap<String, u32> = HashMap::default();
        let mut users: Vec<(usize, Option<ProjectRef>)> = Vec::new();
        for ((p, project), names) in projects.entries().zip(&mut self.projects) {
            for key in keys(project) {
                let next = u32::try_from(indexes.len()).unwrap_or(u32::MAX);
                let index = *indexes.entry(engine_name(project, key)).or_insert(next);
                users.resize(indexes.len(), (0, None));
                if let Some((count, last)) = users.get_mut(index as usize) {
                    *count += usize::from(last.replace(p) != Some(p));
                }
                names.shared.push((key.into(), index));
            }
        }
        for ((p, project), names) in projects.entries().zip(&mut self.projects) {
            names.shared.retain(|(_, index)| users.get(*index as usize).is_some_and(|(count, _)| *count > 1));
            for Called { name, service, on } in names.services.iter().filter(|_| !names.shared.is_empty()) {
                let at = ServiceRef { project: p, service: *service };
                let networks = project.services.get(*service).into_iter().flat_map(|s| &s.networks);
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
            called.sort_by(|a, b| by_folder(folder_of(projects, *a), folder_of(projects, *b)));
        }
    }
}

impl Model {
    /// What `name` refers to on networks that the service shares with other projects: the nearest service with that name.
    pub(super) fn in_other_project(&self, at: ServiceRef, name: &str) -> Option<Resolved<'_, 'static>> {
        let names = self.places.projects.get(at.project).filter(|n| !n.shared.is_empty())?;
        let folder = |service: &ServiceRef| folder_of(&self.projects, *service);
        self.service(at)?.networks.iter().find_map(|network| {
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

fn folder_of(projects: &Table<ProjectRef, Project>, at: ServiceRef) -> &str {
    projects.get(at.project).map_or("", |project| &project.folder)
}

/// The networks that services of a project use, by their keys, sorted.
fn keys(project: &Project) -> Vec<&str> {
    let services = project.services.iter().filter(|s| s.network_mode.is_none());
    let mut keys: Vec<&str> = services.flat_map(|s| &s.networks).map(|n| n.name.as_str()).collect();
    keys.sort_unstable();
    keys.dedup();
    keys
}

/// The name of a network in the container engine. If a project's own name is unknown, it is the same as that of
/// others in its folder.
fn engine_name(project: &Project, key: &str) -> String {
    project.network_name(key).unwrap_or_else(|| format!("{}/{key}", project.folder))
}
