//! Finds values that the Kubernetes API server rejects in Kafka's workloads, Services and claims.
//!
//! Only the fields that affect Kafka's ports, ids and disks are checked. `oracle/platforms` compares the results with a real API server.

use super::objects::KubernetesObject;
use super::services::GroupServices;
use super::substitution::is_literal;
use super::workload::WorkloadObject;
use super::{ordinals, updates, validation};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_model::kubernetes::updates::{BadValue, BadValueReason};
use kraftlint_reading::size::SizeNotation;

/// The values of `fieldRef.fieldPath` that a variable may use, apart from a single label or annotation.
const VALID_FIELD_PATHS: [&str; 10] = [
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

/// Returns the rejected values in the workloads that may run a node, and in their Services and claims.
pub(super) fn find<'m>(workloads: &[WorkloadObject<'m>], services: &GroupServices<'m>) -> Vec<BadValue> {
    let mut bad_values = Vec::new();
    let mut visited = HashSet::default();
    for workload in workloads.iter().filter(|workload| ordinals::may_be_node(workload)) {
        for object in updates::related_objects(workload, services) {
            // Other API groups reuse kinds such as `Service` with other fields.
            let is_built_in = ["v1", "apps/v1"].contains(&object.root.str("apiVersion"));
            if !object.is_complete() || !is_built_in {
                continue;
            }

            // Several workloads may share a Service or a claim, and a patch may correct any value.
            let is_first_visit = visited.insert(object.kind.span());
            if !is_first_visit || validation::is_patch_or_patched(workload.group, object) {
                continue;
            }

            let mut checker = ObjectChecker { object, bad_values: &mut bad_values };
            let spec = object.root.lookup("spec");
            match object.kind.as_str() {
                "Service" => checker.check_service(spec),
                "PersistentVolumeClaim" => checker.check_claim(spec),
                // Any other workload without a selector is skipped, as it may be a patch.
                _ if object.is_kind("Pod") || spec.has("selector") => checker.check_workload(workload),
                _ => {}
            }
        }
    }
    bad_values
}

/// Collects the rejected values of one object.
struct ObjectChecker<'a> {
    object: &'a KubernetesObject,
    bad_values: &'a mut Vec<BadValue>,
}

impl ObjectChecker<'_> {
    fn check_workload(&mut self, workload: &WorkloadObject<'_>) {
        let claim_templates = workload.object.root.items("spec.volumeClaimTemplates");
        for template in claim_templates {
            self.check_claim(template.lookup("spec"));
        }

        for container in workload.spec.items("initContainers").iter().chain(workload.spec.items("containers"))
        {
            self.check_port_names(container.items("ports"), PortOwner::Container);
            for variable in container.items("env") {
                self.check_field_path(variable.lookup("valueFrom.fieldRef.fieldPath"));
            }
        }

        self.check_mounts(workload, claim_templates);
    }

    /// Reports the mounts of the main container that name neither a volume nor a claim template.
    fn check_mounts(&mut self, workload: &WorkloadObject<'_>, claim_templates: &[YamlValue]) {
        let mut volume_names =
            Vec::from_iter(workload.spec.items("volumes").iter().map(|volume| volume.str("name")));
        volume_names.extend(claim_templates.iter().map(|template| template.str("metadata.name")));
        // A volume named `${VOLUME}` may turn out to match any mount.
        if !volume_names.iter().all(|name| is_literal(name)) {
            return;
        }

        for mount in workload.main.items("volumeMounts") {
            if !volume_names.contains(&mount.str("name")) {
                self.report(mount.lookup("name"), BadValueReason::MissingVolume);
            }
        }
    }

    /// Reports invalid port names, an unnamed port among several, and a headless Service of a type that needs a cluster IP.
    fn check_service(&mut self, spec: &YamlValue) {
        let ports = spec.items("ports");
        self.check_port_names(ports, PortOwner::Service);
        if ports.len() > 1
            && let Some(unnamed) = ports.iter().find(|port| port.str("name").is_empty())
        {
            self.report(unnamed.lookup("port"), BadValueReason::UnnamedPort);
        }

        if spec.str("clusterIP") == "None" && ["LoadBalancer", "NodePort"].contains(&spec.str("type")) {
            self.report(spec.lookup("type"), BadValueReason::Headless);
        }
    }

    fn check_port_names(&mut self, ports: &[YamlValue], owner: PortOwner) {
        let mut used_names = HashSet::default();
        for port in ports {
            let (value, name) = (port.lookup("name"), port.str("name"));
            if value.kind() != Some(KubernetesType::Text) || name.is_empty() {
                continue;
            }

            if !owner.allows_characters_of(name) {
                self.report(value, BadValueReason::InvalidPortName);
            } else if name.len() > owner.max_name_length() {
                self.report(value, BadValueReason::LongPortName(owner.max_name_length()));
            } else if !used_names.insert(name) {
                self.report(value, BadValueReason::RepeatedPortName);
            }
        }
    }

    fn check_claim(&mut self, spec: &YamlValue) {
        let size = spec.lookup("resources.requests.storage");
        // Text that does not start with a digit, such as `DISK_SIZE`, may be a placeholder that a script fills in.
        let is_quantity = size.kind() == Some(KubernetesType::Text)
            && size.as_str().starts_with(|c: char| c.is_ascii_digit());
        if is_quantity && SizeNotation::Kubernetes.parse_bytes(size.as_str()).is_none() {
            self.report(size, BadValueReason::InvalidSize);
        }
    }

    fn check_field_path(&mut self, value: &YamlValue) {
        let path = value.as_str();
        let is_label_or_annotation = path.ends_with("']")
            && (path.starts_with("metadata.labels['") || path.starts_with("metadata.annotations['"));
        if !is_label_or_annotation && !VALID_FIELD_PATHS.contains(&path) {
            self.report(value, BadValueReason::UnknownFieldPath);
        }
    }

    /// Records `value` as rejected, unless it is not a scalar or contains a placeholder.
    fn report(&mut self, value: &YamlValue, reason: BadValueReason) {
        let Some(value) = value.scalar().filter(|value| is_literal(value.as_str())) else { return };
        self.bad_values.push(BadValue {
            title: format!("{} {}", self.object.kind, self.object.name()),
            object: self.object.root.place().unwrap_or(value.span()),
            value: value.clone(),
            reason,
        });
    }
}

/// What a port belongs to. The rules for port names are stricter in a container than in a Service.
#[derive(Clone, Copy)]
enum PortOwner {
    Container,
    Service,
}

impl PortOwner {
    fn max_name_length(self) -> usize {
        match self {
            PortOwner::Container => 15,
            PortOwner::Service => 63,
        }
    }

    /// Returns `true` if `name` is a valid port name, regardless of its length.
    fn allows_characters_of(self, name: &str) -> bool {
        let is_dns_label =
            name.trim_matches('-') == name && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'));
        match self {
            PortOwner::Service => is_dns_label,
            // A container's port needs an IANA service name, which has a letter and no adjacent hyphens.
            PortOwner::Container => {
                is_dns_label && !name.contains("--") && name.contains(char::is_alphabetic)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_services_allow_numeric_port_names() {
        assert!(PortOwner::Service.allows_characters_of("9092"));
        assert!(!PortOwner::Container.allows_characters_of("9092"));
    }
}
