//! The Services that the chart renders: one for clients, a headless one for each role, and one for each pod with external access.

use super::super::super::installs::tree::{self, map, scalar};
use super::super::listeners::ChartListenerPurpose;
use super::super::role::ChartRole;
use super::super::texts::generated_text;
use super::builder::ChartObjectBuilder;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::POD_NAME_LABEL;

/// Returns the Service that clients use as their bootstrap server.
pub(super) fn client_service(builder: &ChartObjectBuilder<'_>) -> YamlValue {
    let values = builder.values;
    let node_port = builder.value("service.nodePorts.client");
    let mut ports =
        vec![service_port(builder, "service.ports.client", ChartListenerPurpose::Client, node_port)];
    if values.is_enabled("externalAccess.enabled") {
        let node_port = builder.value("service.nodePorts.external");
        ports.push(service_port(
            builder,
            "service.ports.external",
            ChartListenerPurpose::External,
            node_port,
        ));
    }
    ports.extend(values.written("service.extraPorts").list().iter().cloned());

    // The Service selects all pods, unless the controllers are not brokers.
    let has_dedicated_controllers = values.has_roles() && values.is_controller_only(ChartRole::Controller);
    let selected_role = has_dedicated_controllers.then_some(ChartRole::Broker);
    let body = [
        ("spec.type", builder.value("service.type")),
        ("spec.ports", builder.list(ports)),
        ("spec.selector", builder.selector(selected_role)),
    ];
    builder.object("Service", values.generated(values.full_name(), "service"), map(builder.anchor, body))
}

/// Returns the Service that gives each pod of `role` its DNS name.
pub(super) fn headless_service(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let values = builder.values;
    // From chart version 24 on, pods always get their DNS names before they are ready.
    let publishes_unready_pods =
        values.has_roles() || values.is_enabled("service.headless.publishNotReadyAddresses");
    let body = [
        ("spec.clusterIP", builder.literal("None")),
        ("spec.publishNotReadyAddresses", builder.literal(publishes_unready_pods.to_string())),
        ("spec.selector", builder.selector(Some(role))),
    ];
    let name = format!("{}-headless", values.stateful_set_name(role));
    builder.object("Service", values.generated(name, role.anchor_key()), map(builder.anchor, body))
}

/// Returns one Service for each pod of `role`, if the role has external access.
pub(super) fn external_services(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> Vec<YamlValue> {
    let pod_count = builder.values.pod_count(role);
    if pod_count == 0 || !builder.values.has_external_access(role) {
        return Vec::new();
    }
    (0..pod_count).map(|ordinal| external_service(builder, role, ordinal)).collect()
}

/// Returns the Service that exposes the external listener of the pod with this `ordinal`.
fn external_service(builder: &ChartObjectBuilder<'_>, role: ChartRole, ordinal: usize) -> YamlValue {
    let values = builder.values;
    let pod_name = format!("{}-{ordinal}", values.stateful_set_name(role));
    let mut selector = builder.selector(Some(role));
    // `map` splits its keys at each dot that is not escaped.
    let escaped_label = POD_NAME_LABEL.replace('.', "\\.");
    tree::merge(&mut selector, map(builder.anchor, [(&escaped_label, builder.literal(&pod_name))]));

    let node_ports = values.written(&role.external_service_path("nodePorts")).list();
    let node_port = node_ports.get(ordinal).cloned().unwrap_or(YamlValue::Missing);
    let port_path = role.external_service_path("ports.external");
    let port = service_port(builder, &port_path, ChartListenerPurpose::External, node_port);

    let body = [
        ("spec.type", builder.value(&role.external_service_path("type"))),
        ("spec.ports", builder.list([port])),
        ("spec.selector", selector),
    ];
    let name = values.generated(format!("{pod_name}-external"), "externalAccess");
    builder.object("Service", name, map(builder.anchor, body))
}

/// Returns an entry of `spec.ports` that forwards the port at `port_path` in the values to the `target` listener.
fn service_port(
    builder: &ChartObjectBuilder<'_>,
    port_path: &str,
    target: ChartListenerPurpose,
    node_port: YamlValue,
) -> YamlValue {
    let span = builder.values.span(port_path);
    let target_port = scalar(generated_text(target.port_name().unwrap_or_default(), span));
    map(span, [("port", builder.value(port_path)), ("targetPort", target_port), ("nodePort", node_port)])
}
