//! Services: which pods they lead to, and under which names.

use std::sync::Arc;

use super::groups::ObjectGroup;
use super::labels::{PodLabel, for_set, pod_labels};
use super::objects::KubernetesObject;
use super::ordinals;
use super::substitution::{self, is_plain};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_model::{Endpoint, EndpointKind, Instance, KubernetesService, ServicePort};

/// The Services of a group.
pub(super) struct GroupServices<'m> {
    group: &'m ObjectGroup<'m>,
    all: Vec<(&'m KubernetesObject, Arc<KubernetesService>)>,
    /// The labels that each one asks for.
    selectors: Vec<Vec<PodLabel>>,
    /// Each Service under the one of its labels that the fewest others have.
    by_label: HashMap<PodLabel, Vec<usize>>,
    /// The numbers of the containers' ports by name; `None` if they differ.
    ports: HashMap<&'m str, Option<u16>>,
}

impl<'m> GroupServices<'m> {
    pub(super) fn new(group: &'m ObjectGroup<'m>) -> GroupServices<'m> {
        let all: Vec<_> =
            group.of_kind("Service").map(|object| (object, Arc::new(read(group, object)))).collect();
        let selectors: Vec<Vec<PodLabel>> =
            all.iter().map(|(_, service)| service.selector.iter().map(for_set).collect()).collect();

        let mut counts: HashMap<&PodLabel, usize> = HashMap::default();
        selectors.iter().flatten().for_each(|label| *counts.entry(label).or_default() += 1);
        let mut by_label: HashMap<_, Vec<usize>> = HashMap::default();
        for (at, selector) in selectors.iter().enumerate() {
            if let Some(rarest) = selector.iter().min_by_key(|label| counts.get(label)) {
                by_label.entry(rarest.clone()).or_default().push(at);
            }
        }

        let mut ports = HashMap::default();
        let containers =
            group.own.iter().filter_map(|object| object.pod()).flat_map(|pod| pod.items("spec.containers"));
        for port in containers.flat_map(|container| container.items("ports")) {
            let number = port.port("containerPort");
            let known = ports.entry(port.str("name")).or_insert(number);
            if *known != number {
                *known = None;
            }
        }

        GroupServices { group, all, selectors, by_label, ports }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &(&'m KubernetesObject, Arc<KubernetesService>)> {
        self.all.iter()
    }

    /// Those that lead to the pods of a workload, or to one of them.
    fn of(
        &self,
        workload: &KubernetesObject,
    ) -> impl Iterator<Item = &(&'m KubernetesObject, Arc<KubernetesService>)> {
        let labels = pod_labels(workload);
        let fits = |at: &usize| {
            self.selectors.get(*at).is_some_and(|wanted| wanted.iter().all(|label| labels.contains(label)))
        };
        let mut found: Vec<usize> = labels
            .iter()
            .filter_map(|label| self.by_label.get(label))
            .flatten()
            .copied()
            .filter(fits)
            .collect();
        found.order();
        found.into_iter().filter_map(|at| self.all.get(at))
    }

    /// The Services of a workload that lead to the pod with this ordinal, or all of them if it is `None`.
    pub(super) fn of_pod(
        &self,
        workload: &KubernetesObject,
        ordinal: Option<u32>,
    ) -> impl Iterator<Item = &(&'m KubernetesObject, Arc<KubernetesService>)> {
        let fits = move |(key, value): &PodLabel| {
            if !POD_LABELS.contains(&key.as_str()) {
                return true;
            }
            let wanted = value.rsplit('-').next();
            wanted.zip(ordinal).is_none_or(|(wanted, own)| wanted.parse() == Ok(own))
        };
        self.of(workload).filter(move |(_, service)| service.selector.iter().all(fits))
    }

    /// Those of them with which a client reaches that pod, or else each pod, at the port that it asks for.
    fn straight_to(
        &self,
        workload: &KubernetesObject,
        ordinal: Option<u32>,
    ) -> impl Iterator<Item = &'m KubernetesObject> {
        let keeps = |port: &ServicePort| {
            port.number().or_else(|| *self.ports.get(port.target.as_str())?) == Some(port.port)
        };
        let is_straight = move |service: &KubernetesService| {
            (ordinal.is_some() || !service.is_for_one_pod())
                && (service.is_headless || service.has_all_ports && service.ports.iter().all(keeps))
        };
        self.of_pod(workload, ordinal)
            .filter(move |(_, service)| is_straight(service))
            .map(|(object, _)| *object)
    }

    /// The names under which others find an instance of a workload.
    ///
    /// Source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    pub(super) fn endpoints(&self, workload: &'m KubernetesObject, instance: &Instance) -> Vec<Endpoint> {
        let services =
            self.straight_to(workload, instance.ordinal).map(|service| (service, service.name().to_owned()));
        let own = host_names(workload, instance.ordinal).into_iter().map(|name| (workload, name));
        services.chain(own).flat_map(|(object, name)| self.names(object, &name, &instance.name)).collect()
    }

    /// The names of the Services that lead to other ports, or to pods that are not here. Nobody knows what answers there.
    pub(super) fn other_endpoints(&self, processes: &[Process]) -> Vec<Endpoint> {
        let workloads = self.group.own.iter().filter(|object| object.pod().is_some());
        let of_workloads =
            workloads.flat_map(|workload| self.straight_to(workload, None)).map(KubernetesObject::name);
        let of_pods = processes.iter().flat_map(|process| process.instance.aliases()).map(Text::as_str);
        let straight: HashSet<&str> = of_workloads.chain(of_pods).chain([""]).collect();
        let others = self.iter().filter(|(object, _)| !straight.contains(object.name()));
        others.flat_map(|(object, service)| self.names(object, object.name(), &service.name)).collect()
    }

    /// `name` in the namespace of `object`, and as it is written in others.
    fn names(&self, object: &'m KubernetesObject, name: &str, place: &Text) -> Vec<Endpoint> {
        let own =
            Some(self.group.namespace_of(object)).filter(|space| !space.is_empty()).unwrap_or("default");
        let others = self.group.overlays.iter().filter_map(|overlay| overlay.namespace.as_deref());
        let spaces = [own].into_iter().chain(others.filter(|space| *space != own));
        let longer = spaces
            .flat_map(|space| ["", ".svc", ".svc.cluster.local"].map(|end| format!("{name}.{space}{end}")));
        let endpoint = |host| Endpoint {
            host: Text::decoded(host, place.span()),
            kind: EndpointKind::Alias,
            network: None,
        };
        [name.to_owned()].into_iter().chain(longer).map(endpoint).collect()
    }
}

/// `kafka-0.peers`: the names that a pod has below a Service. An instance without a number has those of all pods.
fn host_names(workload: &KubernetesObject, ordinal: Option<u32>) -> Vec<String> {
    let governing = workload.root.str("spec.serviceName");
    if governing.is_empty() {
        let name =
            |pod: &YamlValue| Some(format!("{}.{}", pod.text("spec.hostname")?, pod.text("spec.subdomain")?));
        return Vec::from_iter(workload.pod().and_then(name));
    }
    let numbers = ordinal.map(|own| own..own + 1).or_else(|| ordinals::written(workload)).unwrap_or(0..1);
    numbers.map(|number| format!("{}-{number}.{governing}", workload.name())).collect()
}

fn read(group: &ObjectGroup<'_>, object: &KubernetesObject) -> KubernetesService {
    let spec = object.root.at("spec");
    let port = |port: &YamlValue| {
        let target = port.text("targetPort").or_else(|| port.text("port"))?;
        Some(ServicePort { port: port.port("port")?, target, node_port: port.text("nodePort") })
    };
    let (ports, selector) =
        (Vec::from_iter(spec.items("ports").iter().filter_map(port)), spec.labels("selector"));
    let mut overlays = group.overlays.iter().copied().chain(group.all.overlays.of([object.file()]));
    let has_final_labels = object.is_whole()
        && !selector.iter().any(|(_, value)| substitution::is_in(value))
        && !overlays.any(|overlay| overlay.patches.is_some() || overlay.adds_labels);
    KubernetesService {
        name: substitution::with_holes(&object.title()),
        is_headless: spec.str("clusterIP") == "None",
        is_public: matches!(spec.str("type"), "LoadBalancer" | "NodePort"),
        is_external: spec.str("type") == "ExternalName",
        is_ready_only: spec.str("type") != "ExternalName"
            && !spec.is_true("publishNotReadyAddresses")
            && is_plain(spec.str("publishNotReadyAddresses")),
        is_final: object.is_whole() && !group.all.is_patched(object),
        has_all_ports: ports.len() == spec.items("ports").len(),
        ports,
        stray_labels: selector
            .iter()
            .filter(|label| has_final_labels && !group.all.may_have_label(label))
            .cloned()
            .collect(),
        selector_place: spec.span("selector").unwrap_or(object.kind.span()),
        selector,
    }
}
