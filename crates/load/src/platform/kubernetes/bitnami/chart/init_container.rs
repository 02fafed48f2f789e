//! The chart's init container, reduced to the inputs from which [`super::super::init`] completes `server.properties`.

use super::super::super::installs::tree::{map, scalar};
use super::super::role::ChartRole;
use super::super::texts::{generated_text, join_list_items};
use super::super::values::BitnamiValues;
use super::builder::{ChartObjectBuilder, env_entry};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the `prepare-config` container for the pods of `role`.
pub(super) fn init_container(builder: &ChartObjectBuilder<'_>, role: ChartRole) -> YamlValue {
    let values = builder.values;
    let namespace = generated_text(values.namespace().as_deref().unwrap_or("default"), builder.anchor);
    let mut variables = vec![
        env_entry("KAFKA_MIN_ID", values.text(&role.path("minId"))),
        env_entry("CLUSTER_DOMAIN", values.text("clusterDomain")),
        env_entry("MY_POD_NAMESPACE", namespace),
    ];
    if values.has_external_access(role) {
        variables
            .push(env_entry("EXTERNAL_ACCESS_ENABLED", values.generated("true", "externalAccess.enabled")));
        variables.extend(ExternalAddresses::read(values, role).into_variables());
    }

    let container = [
        ("name", builder.literal("prepare-config")),
        ("env", builder.list(variables)),
        // This is not a field of Kubernetes. Only the simulation of the init container reads it.
        ("extraInit", builder.list(extra_commands(values).into_iter().map(scalar))),
    ];
    map(builder.anchor, container)
}

/// Returns the commands that may change further settings: the user's own scripts, and the chart's command that sets the rack.
fn extra_commands(values: &BitnamiValues<'_>) -> Vec<Text> {
    let script_paths = ["extraInit", "defaultInitContainers.prepareConfig.extraInit"];
    let mut commands: Vec<Text> =
        script_paths.into_iter().filter_map(|path| values.non_empty(path)).collect();

    let rack_paths = ["brokerRackAssignment", "brokerRackAwareness.enabled"];
    if let Some(path) = rack_paths.into_iter().find(|path| values.is_enabled(path)) {
        commands.push(values.generated("kafka_server_conf_set broker.rack", path));
    }
    commands
}

/// The external addresses of a role's pods, as far as the values give them. The chart asks Kubernetes for missing parts.
#[derive(Default)]
struct ExternalAddresses {
    /// The host of all pods.
    host: Option<Text>,
    /// A comma-separated host for each pod.
    host_list: Option<Text>,
    /// The port of all pods.
    port: Option<Text>,
    /// A comma-separated port for each pod.
    port_list: Option<Text>,
    /// The text `true`, if each pod adds its ordinal to `port`.
    port_autoincrement: Option<Text>,
}

impl ExternalAddresses {
    /// Reads the addresses from `externalAccess`. Which keys apply depends on the type of the role's external Services.
    fn read(values: &BitnamiValues<'_>, role: ChartRole) -> ExternalAddresses {
        let list = |key: &str| join_list_items(values.written(&role.external_service_path(key)));
        let host = values.non_empty(&role.external_service_path("domain"));
        let port = values.non_empty(&role.external_service_path("ports.external"));
        let has_auto_discovery = values.is_enabled("externalAccess.autoDiscovery.enabled")
            || values.is_enabled("defaultInitContainers.autoDiscovery.enabled");

        match values.text(&role.external_service_path("type")).as_str() {
            // Auto-discovery finds the host of a load balancer, or the port of a NodePort Service, once the pod runs.
            "LoadBalancer" if has_auto_discovery => Self { port, ..Self::default() },
            "LoadBalancer" => {
                let host_list = list("loadBalancerNames").or_else(|| list("loadBalancerIPs"));
                Self { host_list, port, ..Self::default() }
            }
            "NodePort" if has_auto_discovery => Self { host, ..Self::default() },
            "NodePort" => {
                // `useHostIPs` takes precedence over `externalIPs`, and `nodePorts` over the port of the Service.
                let host_list = list("externalIPs")
                    .filter(|_| !values.is_enabled(&role.external_service_path("useHostIPs")));
                let port_list = list("nodePorts");
                let port = if port_list.is_some() { None } else { port };
                Self { host, host_list, port, port_list, port_autoincrement: None }
            }
            // From chart version 32 on, the pods may have a host each. Otherwise they share one, and differ in their ports.
            "ClusterIP" if values.has_kafka_4() && list("loadBalancerNames").is_some() => {
                Self { host_list: list("loadBalancerNames"), port, ..Self::default() }
            }
            "ClusterIP" => {
                let port_autoincrement = Some(values.generated("true", "externalAccess"));
                Self { host, port, port_autoincrement, ..Self::default() }
            }
            _ => Self::default(),
        }
    }

    /// Returns an entry of `env` for each part that is given.
    fn into_variables(self) -> impl Iterator<Item = YamlValue> {
        let variables = [
            ("EXTERNAL_ACCESS_HOST", self.host),
            ("EXTERNAL_ACCESS_HOSTS_LIST", self.host_list),
            ("EXTERNAL_ACCESS_PORT", self.port),
            ("EXTERNAL_ACCESS_PORTS_LIST", self.port_list),
            ("EXTERNAL_ACCESS_PORT_AUTOINCREMENT", self.port_autoincrement),
        ];
        variables.into_iter().filter_map(|(name, value)| Some(env_entry(name, value?)))
    }
}
