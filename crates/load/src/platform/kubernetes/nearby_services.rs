//! Services that are not in the folder of their pods, as with `services/` beside `workloads/`.

use super::labels::{PodLabel, for_set, pod_labels};
use super::objects::KubernetesObject;
use crate::shared::prelude::*;

/// What ties a Service to a workload.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Tie<'m> {
    Name(&'m str),
    Label(PodLabel),
    /// The Service selects no pod anywhere, but has Kafka's usual port.
    Port,
}

/// The Services that no workload of their own folder uses.
pub(super) struct NearbyServices<'m> {
    sources: &'m Sources,
    /// Each under its own folder, and under the one above.
    by_tie: HashMap<(&'m str, Tie<'m>), Vec<&'m KubernetesObject>>,
}

impl<'m> NearbyServices<'m> {
    pub(super) fn new(sources: &'m Sources, objects: &[&'m KubernetesObject]) -> NearbyServices<'m> {
        let folder_of = |object: &KubernetesObject| path::parent(sources.name(object.file()));
        let mut used = HashSet::default();
        for workload in objects {
            used.extend(ties_of_workload(workload).into_iter().map(|tie| (folder_of(workload), tie)));
        }
        let anywhere: HashSet<&Tie<'m>> = used.iter().map(|(_, tie)| tie).collect();

        let mut by_tie: HashMap<_, Vec<&KubernetesObject>> = HashMap::default();
        for &service in objects.iter().filter(|object| object.is("Service")) {
            let (folder, name, selector) = (folder_of(service), Tie::Name(service.name()), selector(service));
            let is_used = |tie: &Tie<'m>| used.contains(&(folder, tie.clone()));
            if is_used(&name) || selector.iter().all(is_used) {
                continue;
            }

            let is_stray = !selector.iter().all(|tie| anywhere.contains(tie));
            let port = (is_stray && has_kafkas_port(service)).then_some(Tie::Port);
            for tie in selector.into_iter().chain([name]).chain(port) {
                for place in path::upwards(folder).chain([""]).take(2) {
                    by_tie.entry((place, tie.clone())).or_default().push(service);
                }
            }
        }
        NearbyServices { sources, by_tie }
    }

    /// Those for the workloads among `objects`. Of two with one name, it is unclear which is applied.
    pub(super) fn for_workloads(
        &self,
        folder: &'m str,
        objects: &[&'m KubernetesObject],
    ) -> Vec<&'m KubernetesObject> {
        let mut by_name = Groups::default();
        for workload in objects {
            let ties = ties_of_workload(workload);
            let mut services = self.tied_to(folder, &ties);
            services.retain(|service| {
                ties.contains(&Tie::Name(service.name()))
                    || selector(service).iter().all(|tie| ties.contains(tie))
            });
            if workload.is("StatefulSet") {
                services.extend(self.tied_to(folder, &[Tie::Port]));
            }

            for service in services {
                if self.may_be_applied_with(service, workload) {
                    by_name.add(service.name(), service);
                }
            }
        }

        let is_one = |same: &Vec<&KubernetesObject>| same.is_sorted_by(|a, b| std::ptr::eq(*a, *b));
        by_name.into_values().filter(is_one).filter_map(|same| same.first().copied()).collect()
    }

    fn tied_to(&self, folder: &'m str, ties: &[Tie<'m>]) -> Vec<&'m KubernetesObject> {
        let mut found = Vec::new();
        for place in path::upwards(folder).chain([""]).take(2) {
            for tie in ties {
                found.extend(self.by_tie.get(&(place, tie.clone())).into_iter().flatten());
            }
        }
        found
    }

    /// Not if it is in another namespace, a sample, or for another stage.
    fn may_be_applied_with(&self, service: &KubernetesObject, workload: &KubernetesObject) -> bool {
        let spaces = [service.namespace(), workload.namespace()];
        if !spaces.contains(&"") && service.namespace() != workload.namespace() {
            return false;
        }

        let (own, other) = (self.sources.name(service.file()), self.sources.name(workload.file()));
        let shared = path::common(path::parent(own), path::parent(other));
        let [own, other] = [own, other].map(|file| file.strip_prefix(shared).unwrap_or(file));
        let stages = by_name::variant(other);
        !by_name::is_spare(own)
            && by_name::variant(path::parent(own)).iter().all(|word| stages.contains(word))
            && by_name::stage(own).is_none_or(|stage| by_name::stage(other) == Some(stage))
    }
}

/// Its names, and the labels of its pods. Empty for any other object.
fn ties_of_workload(object: &KubernetesObject) -> Vec<Tie<'_>> {
    if object.pod().is_none() {
        return Vec::new();
    }
    let names = [object.name(), object.root.str("spec.serviceName")].map(Tie::Name);
    names.into_iter().chain(pod_labels(object).into_iter().map(Tie::Label)).collect()
}

fn selector<'m>(service: &KubernetesObject) -> Vec<Tie<'m>> {
    service.root.labels("spec.selector").iter().map(for_set).map(Tie::Label).collect()
}

fn has_kafkas_port(service: &KubernetesObject) -> bool {
    service.root.items("spec.ports").iter().any(|port| port.port("port") == Some(9092))
}
