//! A first look at the services of a compose file. It only decides which overlays matter; `container` finds the real nodes.

use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::neighbour::variables::is_message_size_limit;
use kraftlint_reading::compose::{ComposeProject, ComposeService, VariablePurpose};

pub(super) const IDS: [&str; 2] = ["NODE_ID", "BROKER_ID"];
pub(super) const VOTERS: [&str; 2] = ["VOTERS", "QUORUM_BOOTSTRAP_SERVERS"];
pub(super) const ADVERTISED: [&str; 1] = ["ADVERTISED_LISTENERS"];

pub(super) fn of(project: &ComposeProject) -> impl Iterator<Item = &ComposeService> {
    project.services.iter().filter(|service| is_node(service))
}

pub(super) fn is_node(service: &ComposeService) -> bool {
    let is_of_server =
        |name: &str| image::variable::names_server(name) || ends_with_any(name, &["PROCESS_ROLES", "VOTERS"]);
    if service.environment.iter().any(|variable| is_of_server(variable.name.as_str()))
        || service.mounts.iter().any(|mount| mount.target.as_str().ends_with("server.properties"))
        || service.words().any(|word| word.as_str().contains("kafka-server-start"))
    {
        return true;
    }

    let has_kafka = service.image.as_ref().is_some_and(|name| image::identify(name, &[]).is_kafka())
        || service.build.is_some() && contains_any(service.name.as_str(), &["kafka", "broker", "controller"]);
    // With a command, such an image usually runs a tool, which needs no disk.
    has_kafka
        && (!service.has_command()
            || service.mounts.iter().any(|mount| matches!(mount.source, MountSource::Volume(_))))
}

pub(super) fn purpose(name: &str) -> VariablePurpose {
    match () {
        () if ends_with_any(name, &["PROCESS_ROLES", "CONTROLLER_LISTENER_NAMES", "ZOOKEEPER_CONNECT"]) => {
            VariablePurpose::Role
        }
        () if ends_with_any(name, &VOTERS) => VariablePurpose::Voters,
        () if ends_with_any(name, &IDS) || name.ends_with("LISTENERS") => VariablePurpose::Required,
        () if name.ends_with("CLUSTER_ID") || name.ends_with("INTER_BROKER_LISTENER_NAME") => {
            VariablePurpose::Compared
        }
        () if is_message_size_limit(name) => VariablePurpose::SizeLimit,
        () => VariablePurpose::Other,
    }
}

/// The values of the nodes' variables whose names have one of these `ends`.
pub(super) fn values<'p>(project: &'p ComposeProject, ends: &'p [&str]) -> impl Iterator<Item = &'p Text> {
    let variables = of(project).flat_map(|node| &node.environment);
    variables
        .filter(|variable| ends_with_any(variable.name.as_str(), ends))
        .filter_map(|variable| variable.value.as_ref())
}
