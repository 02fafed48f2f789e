//! Reads the manifest of one Service into a [`KubernetesService`].

use super::groups::ObjectGroup;
use super::labels::PodLabel;
use super::objects::KubernetesObject;
use super::substitution::{self, is_literal};
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{KubernetesService, ServicePort};

pub(super) fn read_service(group: &ObjectGroup<'_>, object: &KubernetesObject) -> KubernetesService {
    let spec = object.root.lookup("spec");
    let ports = Vec::from_iter(spec.items("ports").iter().filter_map(read_port));
    let selector = spec.string_pairs("selector");
    let is_external = spec.str("type") == "ExternalName";
    let may_publish_unready_pods =
        spec.is_true("publishNotReadyAddresses") || !is_literal(spec.str("publishNotReadyAddresses"));

    KubernetesService {
        name: substitution::with_holes(&object.name_text()),
        is_headless: spec.str("clusterIP") == "None",
        is_public: matches!(spec.str("type"), "LoadBalancer" | "NodePort"),
        is_external,
        is_ready_only: !is_external && !may_publish_unready_pods,
        is_unpatched: object.is_complete() && !group.context.may_be_patched(object),
        has_all_ports: ports.len() == spec.items("ports").len(),
        ports,
        unmatched_labels: unmatched_labels(group, object, &selector),
        selector_place: spec.span("selector").unwrap_or(object.kind.span()),
        selector,
    }
}

/// Reads an entry of `ports`, or returns `None` if its `port` is not a known number. `targetPort` defaults to `port`.
fn read_port(port: &YamlValue) -> Option<ServicePort> {
    let target = port.text("targetPort").or_else(|| port.text("port"))?;
    Some(ServicePort { port: port.port("port")?, target, node_port: port.text("nodePort") })
}

/// Returns the labels in the `selector` of `service` that no pod has. Returns none if a template or an overlay may change the labels.
fn unmatched_labels(
    group: &ObjectGroup<'_>,
    service: &KubernetesObject,
    selector: &[PodLabel],
) -> Vec<PodLabel> {
    let mut overlays = group.overlays.iter().copied().chain(group.context.overlays.including_object(service));
    let labels_may_change = !service.is_complete()
        || selector.iter().any(|(_, value)| substitution::has_placeholder(value))
        || overlays.any(|overlay| overlay.first_change.is_some() || overlay.adds_labels);
    if labels_may_change {
        return Vec::new();
    }
    selector.iter().filter(|label| !group.context.any_pod_may_have_label(label)).cloned().collect()
}
