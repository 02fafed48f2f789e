//! Works out which pods the Services of a group select, and under which DNS names these pods can be reached.

use std::sync::Arc;

use super::groups::ObjectGroup;
use super::labels::{PodLabel, pod_labels, without_ordinal};
use super::objects::KubernetesObject;
use super::ordinals;
use super::service_manifest::read_service;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_model::{Endpoint, EndpointKind, Instance, KubernetesService, ServicePort};

/// The Services that are visible in a group.
pub(super) struct GroupServices<'m> {
    group: &'m ObjectGroup<'m>,
    entries: Vec<GroupService<'m>>,
    /// The index of each Service, listed only under the label of its selector that the fewest Services use.
    by_rarest_label: HashMap<PodLabel, Vec<usize>>,
    /// The number of each named container port in the group; `None` if it is unknown or differs between containers.
    container_ports: HashMap<&'m str, Option<u16>>,
}

/// A Service, both as it is written and as the model stores it.
pub(super) struct GroupService<'m> {
    pub(super) object: &'m KubernetesObject,
    pub(super) service: Arc<KubernetesService>,
    /// The selector without pod ordinals, so that a Service for a single pod matches the whole workload.
    workload_selector: Vec<PodLabel>,
}

impl<'m> GroupServices<'m> {
    pub(super) fn new(group: &'m ObjectGroup<'m>) -> GroupServices<'m> {
        let mut entries = Vec::new();
        for object in group.objects_of_kind("Service") {
            let service = Arc::new(read_service(group, object));
            let workload_selector = service.selector.iter().map(without_ordinal).collect();
            entries.push(GroupService { object, service, workload_selector });
        }

        let by_rarest_label = index_by_rarest_label(&entries);
        GroupServices { group, entries, by_rarest_label, container_ports: container_ports_by_name(group) }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &GroupService<'m>> {
        self.entries.iter()
    }

    /// Returns the Services that select the pod of `workload` with this `ordinal`, or any of its pods if `ordinal` is `None`.
    pub(super) fn selecting_pod(
        &self,
        workload: &KubernetesObject,
        ordinal: Option<u32>,
    ) -> impl Iterator<Item = &GroupService<'m>> {
        self.selecting_workload(workload).filter(move |entry| {
            ordinal.is_none_or(|ordinal| {
                entry.service.selector.iter().all(|label| allows_ordinal(label, ordinal))
            })
        })
    }

    /// Returns the Services that select all pods of `workload`, or one of them.
    fn selecting_workload(&self, workload: &KubernetesObject) -> impl Iterator<Item = &GroupService<'m>> {
        let labels = pod_labels(workload);
        let selects_workload = |index: &usize| {
            self.entries
                .get(*index)
                .is_some_and(|entry| entry.workload_selector.iter().all(|label| labels.contains(label)))
        };

        let candidates = labels.iter().filter_map(|label| self.by_rarest_label.get(label)).flatten().copied();
        let mut indices: Vec<usize> = candidates.filter(selects_workload).collect();
        indices.order();
        indices.into_iter().filter_map(|index| self.entries.get(index))
    }

    /// Returns the Services whose names act as aliases of a pod, because a client reaches the pod at the port that it connects to.
    ///
    /// If `ordinal` is `None`, a Service has to select every pod of `workload`.
    fn alias_services(
        &self,
        workload: &KubernetesObject,
        ordinal: Option<u32>,
    ) -> impl Iterator<Item = &'m KubernetesObject> {
        self.selecting_pod(workload, ordinal)
            .filter(move |entry| ordinal.is_some() || !entry.service.is_for_one_pod())
            .filter(|entry| self.preserves_ports(&entry.service))
            .map(|entry| entry.object)
    }

    /// Returns `true` if `service` is headless, or is known to forward each of its ports to the same port number.
    fn preserves_ports(&self, service: &KubernetesService) -> bool {
        let target_number = |port: &ServicePort| {
            port.target_number().or_else(|| *self.container_ports.get(port.target.as_str())?)
        };
        service.is_headless
            || (service.has_all_ports
                && service.ports.iter().all(|port| target_number(port) == Some(port.port)))
    }

    /// Returns the DNS names under which other pods reach `instance` of `workload`.
    ///
    /// Source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    pub(super) fn endpoints(&self, workload: &'m KubernetesObject, instance: &Instance) -> Vec<Endpoint> {
        let mut endpoints = Vec::new();
        for service in self.alias_services(workload, instance.ordinal) {
            endpoints.extend(self.qualified_endpoints(service, service.name(), &instance.name));
        }
        for host_name in pod_host_names(workload, instance.ordinal) {
            endpoints.extend(self.qualified_endpoints(workload, &host_name, &instance.name));
        }
        endpoints
    }

    /// Returns the DNS names of the Services that remap ports, or that select no pod of the group.
    ///
    /// These names resolve, but it is unknown what answers at them.
    pub(super) fn unresolved_endpoints(&self, processes: &[Process]) -> Vec<Endpoint> {
        let workloads = self.group.members.iter().filter(|object| object.pod_template().is_some());
        let workload_aliases =
            workloads.flat_map(|workload| self.alias_services(workload, None)).map(KubernetesObject::name);
        let pod_aliases = processes.iter().flat_map(|process| process.instance.aliases()).map(Text::as_str);
        let aliases: HashSet<&str> = workload_aliases.chain(pod_aliases).collect();

        let mut endpoints = Vec::new();
        for GroupService { object, service, .. } in self.iter() {
            if !object.name().is_empty() && !aliases.contains(object.name()) {
                endpoints.extend(self.qualified_endpoints(object, object.name(), &service.name));
            }
        }
        endpoints
    }

    /// Returns `name` and its longer forms, such as `name.NAMESPACE.svc`, for each namespace that `object` may be applied to.
    ///
    /// All endpoints get the location of `anchor`.
    fn qualified_endpoints(&self, object: &'m KubernetesObject, name: &str, anchor: &Text) -> Vec<Endpoint> {
        let base_namespace = match self.group.namespace_of(object) {
            "" => "default",
            namespace => namespace,
        };
        let overlay_namespaces =
            self.group.overlays.iter().filter_map(|overlay| overlay.namespace.as_deref());
        let other_namespaces = overlay_namespaces.filter(|namespace| *namespace != base_namespace);

        let alias = |host: String| Endpoint {
            host: Text::decoded(host, anchor.span()),
            kind: EndpointKind::Alias,
            network: None,
        };
        let mut endpoints = vec![alias(name.to_owned())];
        for namespace in [base_namespace].into_iter().chain(other_namespaces) {
            endpoints.extend(
                ["", ".svc", ".svc.cluster.local"].map(|suffix| alias(format!("{name}.{namespace}{suffix}"))),
            );
        }
        endpoints
    }
}

/// Lists each Service under the least used label of its selector. A pod must have every label, so one is enough to find the Service.
fn index_by_rarest_label(entries: &[GroupService<'_>]) -> HashMap<PodLabel, Vec<usize>> {
    let mut counts: HashMap<&PodLabel, usize> = HashMap::default();
    for label in entries.iter().flat_map(|entry| &entry.workload_selector) {
        *counts.entry(label).or_default() += 1;
    }

    let mut by_label: HashMap<PodLabel, Vec<usize>> = HashMap::default();
    for (index, entry) in entries.iter().enumerate() {
        if let Some(rarest) = entry.workload_selector.iter().min_by_key(|label| counts.get(label)) {
            by_label.entry(rarest.clone()).or_default().push(index);
        }
    }
    by_label
}

fn container_ports_by_name<'m>(group: &ObjectGroup<'m>) -> HashMap<&'m str, Option<u16>> {
    let mut numbers = HashMap::default();
    let containers = group.members.iter().copied().flat_map(KubernetesObject::containers);
    for port in containers.flat_map(|container| container.items("ports")) {
        let number = port.port("containerPort");
        let recorded = numbers.entry(port.str("name")).or_insert(number);
        if *recorded != number {
            *recorded = None;
        }
    }
    numbers
}

/// Returns `false` if a label of a selector picks a single pod, by its name `kafka-1` or its index `1`, that has another `ordinal`.
fn allows_ordinal((key, value): &PodLabel, ordinal: u32) -> bool {
    if !POD_LABELS.contains(&key.as_str()) {
        return true;
    }
    value.rsplit('-').next().is_none_or(|selected| selected.parse() == Ok(ordinal))
}

/// Returns the names that pods have below their governing Service, such as `kafka-0.kafka-headless`.
///
/// If `ordinal` is `None`, the names of all pods are returned, or only that of pod 0 if the ordinals are unknown.
/// Without a `serviceName`, a pod only has such a name if it sets both `hostname` and `subdomain`.
fn pod_host_names(workload: &KubernetesObject, ordinal: Option<u32>) -> Vec<String> {
    let governing_service = workload.root.str("spec.serviceName");
    if governing_service.is_empty() {
        let explicit_name =
            |pod: &YamlValue| Some(format!("{}.{}", pod.text("spec.hostname")?, pod.text("spec.subdomain")?));
        return Vec::from_iter(workload.pod_template().and_then(explicit_name));
    }

    let ordinals = match ordinal {
        Some(ordinal) => ordinal..ordinal + 1,
        None => ordinals::declared_range(workload).unwrap_or(0..1),
    };
    ordinals.map(|ordinal| format!("{}-{ordinal}.{governing_service}", workload.name())).collect()
}
