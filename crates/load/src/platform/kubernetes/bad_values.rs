//! The values for Kafka's ports, ids and disks that Kubernetes refuses. All others are left to the API server.
//!
//! `oracle/platforms` compares these with a real one.

use super::objects::KubernetesObject;
use super::services::GroupServices;
use super::substitution::is_plain;
use super::workload::WorkloadObject;
use super::{ordinals, updates, validation};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_model::kubernetes::updates::{BadValue, BadValueReason};
use kraftlint_reading::size::SizeNotation;

const LONGEST_CONTAINER_PORT: usize = 15;
const LONGEST_SERVICE_PORT: usize = 63;

/// What a variable can have of its pod, besides a label or an annotation.
const FIELD_PATHS: [&str; 10] = [
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.host",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
];

pub(super) fn find<'m>(workloads: &[WorkloadObject<'m>], services: &GroupServices<'m>) -> Vec<BadValue> {
    let (mut all, mut seen) = (Vec::new(), HashSet::default());
    for workload in workloads.iter().filter(|workload| ordinals::may_be_node(workload)) {
        for object in updates::objects_of(workload, services) {
            let is_real = object.is_whole() && ["v1", "apps/v1"].contains(&object.root.str("apiVersion"));
            if !is_real || !seen.insert(object.kind.span()) || validation::is_patched(workload.group, object)
            {
                continue;
            }

            let (mut found, spec) = (Found { object, all: &mut all }, object.root.at("spec"));
            match object.kind.as_str() {
                "Service" => found.in_service(spec),
                "PersistentVolumeClaim" => found.in_claim(spec),
                _ if object.is("Pod") || spec.has("selector") => found.in_workload(workload),
                _ => {}
            }
        }
    }
    all
}

struct Found<'f> {
    object: &'f KubernetesObject,
    all: &'f mut Vec<BadValue>,
}

impl Found<'_> {
    fn add(&mut self, value: &YamlValue, fault: BadValueReason) {
        let Some(value) = value.scalar().filter(|value| is_plain(value.as_str())) else { return };
        self.all.push(BadValue {
            title: format!("{} {}", self.object.kind, self.object.name()),
            object: self.object.root.place().unwrap_or(value.span()),
            value: value.clone(),
            fault,
        });
    }

    fn in_workload(&mut self, workload: &WorkloadObject<'_>) {
        let templates = workload.object.root.items("spec.volumeClaimTemplates");
        for template in templates {
            self.in_claim(template.at("spec"));
        }

        for container in workload.spec.items("initContainers").iter().chain(workload.spec.items("containers"))
        {
            self.in_ports(container.items("ports"), LONGEST_CONTAINER_PORT);
            for variable in container.items("env") {
                self.in_field_path(variable.at("valueFrom.fieldRef.fieldPath"));
            }
        }

        let mut volumes = Vec::from_iter(workload.spec.items("volumes").iter().map(|one| one.str("name")));
        volumes.extend(templates.iter().map(|template| template.str("metadata.name")));
        if !volumes.iter().all(|name| is_plain(name)) {
            return;
        }
        for mount in workload.main.items("volumeMounts") {
            if !volumes.contains(&mount.str("name")) {
                self.add(mount.at("name"), BadValueReason::MissingVolume);
            }
        }
    }

    fn in_service(&mut self, spec: &YamlValue) {
        let ports = spec.items("ports");
        self.in_ports(ports, LONGEST_SERVICE_PORT);
        if ports.len() > 1
            && let Some(unnamed) = ports.iter().find(|port| port.str("name").is_empty())
        {
            self.add(unnamed.at("port"), BadValueReason::UnnamedPort);
        }

        if spec.str("clusterIP") == "None" && ["LoadBalancer", "NodePort"].contains(&spec.str("type")) {
            self.add(spec.at("type"), BadValueReason::Headless);
        }
    }

    fn in_ports(&mut self, ports: &[YamlValue], longest: usize) {
        let mut names = HashSet::default();
        for port in ports {
            let (value, name) = (port.at("name"), port.str("name"));
            if value.kind() != Some(KubernetesType::Text) || name.is_empty() {
                continue;
            }

            if !is_port_name(name, longest == LONGEST_CONTAINER_PORT) {
                self.add(value, BadValueReason::InvalidPortName);
            } else if name.len() > longest {
                self.add(value, BadValueReason::LongPortName(longest));
            } else if !names.insert(name) {
                self.add(value, BadValueReason::RepeatedPortName);
            }
        }
    }

    fn in_claim(&mut self, spec: &YamlValue) {
        let size = spec.at("resources.requests.storage");
        // Any other text may be a placeholder that a script fills in.
        let is_amount = size.kind() == Some(KubernetesType::Text)
            && size.as_str().starts_with(|c: char| c.is_ascii_digit());
        if is_amount && SizeNotation::Kubernetes.bytes(size.as_str()).is_none() {
            self.add(size, BadValueReason::InvalidSize);
        }
    }

    fn in_field_path(&mut self, value: &YamlValue) {
        let path = value.as_str();
        let is_entry = path.ends_with("']")
            && (path.starts_with("metadata.labels['") || path.starts_with("metadata.annotations['"));
        if !is_entry && !FIELD_PATHS.contains(&path) {
            self.add(value, BadValueReason::UnknownFieldPath);
        }
    }
}

fn is_port_name(name: &str, is_of_container: bool) -> bool {
    if is_of_container && (name.contains("--") || !name.contains(char::is_alphabetic)) {
        return false;
    }
    name.trim_matches('-') == name && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
}
