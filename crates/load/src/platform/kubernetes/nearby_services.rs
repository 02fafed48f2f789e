//! Matches workloads with Services in a parent, child or sibling folder, as with `services/` next to `workloads/`.

use super::labels::{PodLabel, pod_labels, without_ordinal};
use super::objects::KubernetesObject;
use crate::shared::prelude::*;

const DEFAULT_KAFKA_PORT: u16 = 9092;

/// A property by which a Service can be matched with a workload.
#[derive(Clone, PartialEq, Eq, Hash)]
enum MatchKey<'m> {
    /// The name of the Service, which equals the workload's name or its `serviceName`.
    Name(&'m str),
    Label(PodLabel),
    /// The Service selects a label that no pod has, but exposes Kafka's default port. It matches any StatefulSet.
    KafkaPort,
}

/// An index of the Services that no workload in their own folder uses.
pub(super) struct NearbyServices<'m> {
    sources: &'m Sources,
    /// The Services by folder and key. Each Service is listed under its own folder and under the parent folder.
    index: HashMap<(&'m str, MatchKey<'m>), Vec<&'m KubernetesObject>>,
}

impl<'m> NearbyServices<'m> {
    pub(super) fn new(sources: &'m Sources, objects: &[&'m KubernetesObject]) -> NearbyServices<'m> {
        let folder_of = |object: &KubernetesObject| path::parent(sources.name(object.file()));
        let mut keys_with_folder = HashSet::default();
        for object in objects {
            keys_with_folder.extend(workload_keys(object).into_iter().map(|key| (folder_of(object), key)));
        }
        let keys_in_any_folder: HashSet<&MatchKey<'m>> =
            keys_with_folder.iter().map(|(_, key)| key).collect();

        let mut index: HashMap<_, Vec<&KubernetesObject>> = HashMap::default();
        for &service in objects.iter().filter(|object| object.is_kind("Service")) {
            let folder = folder_of(service);
            let name = MatchKey::Name(service.name());
            let mut keys = selector_keys(service);
            let matches_in_folder = |key: &MatchKey<'m>| keys_with_folder.contains(&(folder, key.clone()));
            // A Service without a selector is skipped too, as `all` holds for an empty list.
            if matches_in_folder(&name) || keys.iter().all(matches_in_folder) {
                continue;
            }

            let selects_unknown_label = !keys.iter().all(|key| keys_in_any_folder.contains(key));
            keys.push(name);
            if selects_unknown_label && has_default_kafka_port(service) {
                keys.push(MatchKey::KafkaPort);
            }
            for key in keys {
                for scope in folder_and_parent(folder) {
                    index.entry((scope, key.clone())).or_default().push(service);
                }
            }
        }
        NearbyServices { sources, index }
    }

    /// Returns the nearby Services for the workloads among `objects`, which are in `folder`.
    ///
    /// If two different Services have the same name, neither is returned, because it is unknown which one is applied.
    pub(super) fn for_workloads(
        &self,
        folder: &'m str,
        objects: &[&'m KubernetesObject],
    ) -> Vec<&'m KubernetesObject> {
        let mut by_name = Groups::default();
        for workload in objects {
            for service in self.matching_services(folder, workload) {
                if self.may_be_applied_with(service, workload) {
                    by_name.add(service.name(), service);
                }
            }
        }

        let mut services = Vec::new();
        for matches in by_name.into_values() {
            if let Some((first, rest)) = matches.split_first()
                && rest.iter().all(|other| std::ptr::eq(*first, *other))
            {
                services.push(*first);
            }
        }
        services
    }

    /// Returns the Services near `folder` that match `workload` by name, selector or port. A Service may occur more than once.
    fn matching_services(
        &self,
        folder: &'m str,
        workload: &'m KubernetesObject,
    ) -> Vec<&'m KubernetesObject> {
        let keys = workload_keys(workload);
        let mut services = self.services_with_any_key(folder, &keys);
        services.retain(|service| {
            keys.contains(&MatchKey::Name(service.name()))
                || selector_keys(service).iter().all(|key| keys.contains(key))
        });

        if workload.is_kind("StatefulSet") {
            services.extend(self.services_with_any_key(folder, &[MatchKey::KafkaPort]));
        }
        services
    }

    fn services_with_any_key(&self, folder: &'m str, keys: &[MatchKey<'m>]) -> Vec<&'m KubernetesObject> {
        let mut services = Vec::new();
        for scope in folder_and_parent(folder) {
            for key in keys {
                services.extend(self.index.get(&(scope, key.clone())).into_iter().flatten());
            }
        }
        services
    }

    /// Returns `false` if `service` is in another namespace than `workload`, is a sample or backup, or is for another stage or variant.
    fn may_be_applied_with(&self, service: &KubernetesObject, workload: &KubernetesObject) -> bool {
        let both_have_namespace = !service.namespace().is_empty() && !workload.namespace().is_empty();
        if both_have_namespace && service.namespace() != workload.namespace() {
            return false;
        }

        // Only the parts of the paths below their common folder can set the two apart.
        let (service_file, workload_file) =
            (self.sources.name(service.file()), self.sources.name(workload.file()));
        let common_folder = path::common_folder(path::parent(service_file), path::parent(workload_file));
        let [service_file, workload_file] =
            [service_file, workload_file].map(|file| file.strip_prefix(common_folder).unwrap_or(file));

        if by_name::is_sample_backup_or_note(service_file) {
            return false;
        }

        let workload_variant = by_name::variant_words(workload_file);
        let service_variant = by_name::variant_words(path::parent(service_file));
        let is_for_same_variant = service_variant.iter().all(|word| workload_variant.contains(word));
        // A Service whose path names no stage is for every stage.
        is_for_same_variant
            && by_name::stage_in_path(service_file)
                .is_none_or(|stage| by_name::stage_in_path(workload_file) == Some(stage))
    }
}

/// Returns `folder` and its parent. The parent of a top-level folder is the root, which is the empty path.
fn folder_and_parent(folder: &str) -> impl Iterator<Item = &str> {
    path::upwards(folder).chain([""]).take(2)
}

/// Returns the name, the `serviceName` and the pod labels of a workload, or nothing for any other object.
fn workload_keys(object: &KubernetesObject) -> Vec<MatchKey<'_>> {
    if object.pod_template().is_none() {
        return Vec::new();
    }
    let names = [object.name(), object.root.str("spec.serviceName")].map(MatchKey::Name);
    names.into_iter().chain(pod_labels(object).into_iter().map(MatchKey::Label)).collect()
}

fn selector_keys<'m>(service: &KubernetesObject) -> Vec<MatchKey<'m>> {
    service.root.string_pairs("spec.selector").iter().map(without_ordinal).map(MatchKey::Label).collect()
}

fn has_default_kafka_port(service: &KubernetesObject) -> bool {
    service.root.items("spec.ports").iter().any(|port| port.port("port") == Some(DEFAULT_KAFKA_PORT))
}
