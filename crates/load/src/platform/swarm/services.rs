//! Changes the services of a stack to what Swarm makes of them.
//!
//! Source: docker/cli `cli/compose/convert/service.go`, which passes on only some of their options.

use std::sync::Arc;

use crate::shared::prelude::*;
use kraftlint_model::compose::launch::{IgnoredKey, IgnoredOption};
use kraftlint_model::compose::swarm::host_network;
use kraftlint_model::{EndpointKind, Instance, Networking};
use kraftlint_reading::compose::{ComposeProblem, MODE_WITH_NETWORKS, NAME_WITH_REPLICAS};

/// Returns the options that Swarm ignores, and that a node may depend on.
pub(super) fn ignored_options(project: &Deployment) -> Vec<IgnoredOption> {
    let mut ignored = Vec::new();
    for (process, service) in project.processes.iter().enumerate() {
        let mut add = |key, value: &Text| ignored.push(IgnoredOption { process, key, value: value.clone() });
        for endpoint in &service.instance.endpoints {
            match endpoint.kind {
                EndpointKind::Container => add(IgnoredKey::ContainerName, &endpoint.host),
                EndpointKind::Address => add(IgnoredKey::Address, &endpoint.host),
                _ => {}
            }
        }
        if let Networking::Host(mode) = service.networking()
            && host_network(&project.networks, &service.instance).is_none()
        {
            add(IgnoredKey::NetworkMode, mode);
        }
    }
    ignored
}

/// Removes the options that have no effect in Swarm, and the conflicts between them that only Compose rejects.
pub(super) fn drop_ignored_options(project: &mut Deployment) {
    for instance in instances(&mut project.processes) {
        instance.endpoints.retain(|endpoint| endpoint.kind != EndpointKind::Container);
        instance.links.clear();
        for port in &mut instance.ports {
            (port.host_ip, port.host_ip_unknown) = (None, false);
        }
        drop_network_mode(instance);
    }
    project.problems.retain(|problem| match problem {
        ComposeProblem::DuplicateContainerName { .. } => false,
        ComposeProblem::Invalid { message, .. } => {
            ![MODE_WITH_NETWORKS, NAME_WITH_REPLICAS].contains(&message.as_str())
        }
        _ => true,
    });
}

/// Removes the effect of `network_mode`, which Swarm ignores.
fn drop_network_mode(instance: &mut Instance) {
    // The addresses of such a service are meant for the host's network. KL638 reports that cause, instead of each address.
    if matches!(instance.networking, Networking::Host(_)) {
        instance.networking = Networking::Unknown;
        return;
    }
    instance.networking = Networking::Own;
    if instance.networks.is_empty() {
        instance.networks.push("default".to_owned());
    }
}

/// Puts each service that is attached to the external network `host` on the network of its machine.
pub(super) fn join_host_network(project: &mut Deployment) {
    for instance in instances(&mut project.processes) {
        if let Some(name) = host_network(&project.networks, instance) {
            instance.networking = Networking::Host(name.clone());
        }
    }
}

/// Returns the instance of each service. Compose services never share an instance, so `Arc::get_mut` skips none.
fn instances(processes: &mut [Process]) -> impl Iterator<Item = &mut Instance> {
    processes.iter_mut().filter_map(|process| Arc::get_mut(&mut process.instance))
}
