//! Services: which pods they lead to, and under which names.

use std::sync::Arc;

use super::groups::Group;
use super::objects::Object;
use crate::shared::prelude::*;
use crate::shared::value::Value;
use knowledge::kubernetes::POD_NAME_LABEL;
use model::{Endpoint, EndpointKind, Service, ServicePort};
use reading::jinja;

/// Further pods of a StatefulSet are only known by their Service.
const MAX_NAMED_PODS: usize = 32;

/// Further namespaces that overlays give a folder are not looked at.
const MAX_NAMESPACES: usize = 16;

type Label = (String, String);

/// The Services of a group.
pub(super) struct Services<'m> {
    group: &'m Group<'m>,
    all: Vec<(&'m Object, Arc<Service>)>,
    /// The labels that each one asks for. The name of a pod stands for its set.
    selectors: Vec<Vec<Label>>,
    /// Each Service under the one of its labels that the fewest others have.
    by_label: HashMap<Label, Vec<usize>>,
    /// The numbers of the containers' ports by name; `None` if they differ.
    ports: HashMap<&'m str, Option<u16>>,
}

impl<'m> Services<'m> {
    pub(super) fn new(group: &'m Group<'m>) -> Services<'m> {
        let all: Vec<_> =
            group.of_kind("Service").map(|object| (object, Arc::new(read(group, object)))).collect();
        let for_set = |(key, value): &Label| {
            let set = value.rsplit_once('-').filter(|_| key == POD_NAME_LABEL);
            (key.clone(), set.map_or(value.as_str(), |(name, _)| name).to_owned())
        };
        let selectors: Vec<Vec<Label>> =
            all.iter().map(|(_, service)| service.selector.iter().map(for_set).collect()).collect();
        let mut counts: HashMap<&Label, usize> = HashMap::default();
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
            ports
                .entry(port.str("name"))
                .and_modify(|known: &mut Option<u16>| *known = known.filter(|_| *known == number))
                .or_insert(number);
        }
        Services { group, all, selectors, by_label, ports }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &(&'m Object, Arc<Service>)> {
        self.all.iter()
    }

    /// Those that lead to the pods of a workload, or to one of them.
    pub(super) fn of(&self, workload: &Object) -> impl Iterator<Item = &(&'m Object, Arc<Service>)> {
        let mut labels = workload.pod().map(|pod| pod.labels("metadata.labels")).unwrap_or_default();
        labels.extend(
            workload.is("StatefulSet").then(|| (POD_NAME_LABEL.to_owned(), workload.name().to_owned())),
        );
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
        found.sort_unstable();
        found.into_iter().filter_map(|at| self.all.get(at))
    }

    /// Those of them with which a client reaches each of these pods at the port that it asks for.
    fn straight_to(&self, workload: &Object) -> impl Iterator<Item = &'m Object> {
        let keeps = |port: &ServicePort| {
            port.number().or_else(|| *self.ports.get(port.target.as_str())?) == Some(port.port)
        };
        let is_straight = move |service: &Service| {
            !service.is_for_one_pod()
                && (service.is_headless || service.has_all_ports && service.ports.iter().all(keeps))
        };
        self.of(workload).filter(move |(_, service)| is_straight(service)).map(|(object, _)| *object)
    }

    /// The names under which others find the pods of a workload.
    pub(super) fn endpoints(&self, workload: &'m Object, name: &Text) -> Vec<Endpoint> {
        let mut found: Vec<Endpoint> = self
            .straight_to(workload)
            .flat_map(|service| self.names(service, service.name(), name))
            .collect();
        let governing = workload.root.str("spec.serviceName");
        if !governing.is_empty() {
            let count = workload.root.str("spec.replicas").parse().unwrap_or(1).min(MAX_NAMED_PODS);
            found.extend(
                (0..count).flat_map(|i| {
                    self.names(workload, &format!("{}-{i}.{governing}", workload.name()), name)
                }),
            );
        }
        found
    }

    /// The names of the Services that lead to other ports, or to pods that are not here. Nobody knows what answers there.
    pub(super) fn other_endpoints(&self) -> Vec<Endpoint> {
        let workloads = self.group.own.iter().filter(|object| object.pod().is_some());
        let straight: HashSet<_> = workloads
            .flat_map(|workload| self.straight_to(workload))
            .map(|service| service.kind.span())
            .collect();
        let others = self
            .iter()
            .filter(|(object, _)| !object.name().is_empty() && !straight.contains(&object.kind.span()));
        others.flat_map(|(object, service)| self.names(object, object.name(), &service.name)).collect()
    }

    /// `name` in the namespace of `object`, and as it is written in others.
    fn names(&self, object: &'m Object, name: &str, place: &Text) -> Vec<Endpoint> {
        let own =
            Some(self.group.namespace_of(object)).filter(|space| !space.is_empty()).unwrap_or("default");
        let others = self
            .group
            .overlays
            .iter()
            .filter_map(|overlay| overlay.namespace.as_deref())
            .take(MAX_NAMESPACES);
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

fn read(group: &Group<'_>, object: &Object) -> Service {
    let spec = object.root.at("spec");
    let port = |port: &Value| {
        let target = port.text("targetPort").or_else(|| port.text("port"))?;
        Some(ServicePort { port: port.port("port")?, target, node_port: port.text("nodePort") })
    };
    let (ports, selector) =
        (Vec::from_iter(spec.items("ports").iter().filter_map(port)), spec.labels("selector"));
    let has_final_labels = object.is_whole()
        && !group.overlays.iter().any(|overlay| overlay.patches.is_some() || overlay.adds_labels);
    Service {
        name: jinja::with_holes(&object.title()),
        is_headless: spec.str("clusterIP") == "None",
        is_public: matches!(spec.str("type"), "LoadBalancer" | "NodePort"),
        is_external: spec.str("type") == "ExternalName",
        is_ready_only: spec.str("type") != "ExternalName" && !spec.is_true("publishNotReadyAddresses"),
        is_final: object.is_whole() && !group.all.is_patched(object),
        has_all_ports: ports.len() == spec.items("ports").len(),
        ports,
        stray_labels: selector
            .iter()
            .filter(|label| has_final_labels && !group.all.labels.contains(*label))
            .cloned()
            .collect(),
        selector_place: spec.span("selector").unwrap_or(object.kind.span()),
        selector,
    }
}
