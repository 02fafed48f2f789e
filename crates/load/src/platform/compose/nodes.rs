//! Guesses which services of a compose file are Kafka nodes, and what their variables are for.
//!
//! The guess only helps to decide which overlays, stages and hosts matter. A later phase finds the real nodes.

use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::neighbour::variables::is_message_size_limit;
use kraftlint_reading::compose::{ComposeProject, ComposeService, VariablePurpose};

/// The suffixes of the variables that set a node's id. The prefix depends on the image.
pub(super) const ID_SUFFIXES: [&str; 2] = ["NODE_ID", "BROKER_ID"];

/// The suffixes of the variables that list the controllers.
pub(super) const VOTER_SUFFIXES: [&str; 2] = ["VOTERS", "QUORUM_BOOTSTRAP_SERVERS"];

/// The suffixes of the variables that set the advertised listeners.
pub(super) const ADVERTISED_SUFFIXES: [&str; 1] = ["ADVERTISED_LISTENERS"];

/// Returns the services of `project` that look like Kafka nodes.
pub(super) fn in_project(project: &ComposeProject) -> impl Iterator<Item = &ComposeService> {
    project.services.iter().filter(|service| looks_like_node(service))
}

/// Returns `true` if `service` seems to run a broker or a controller.
pub(super) fn looks_like_node(service: &ComposeService) -> bool {
    let is_server_variable = |name: &str| {
        image::variable::is_server_variable(name) || ends_with_any(name, &["PROCESS_ROLES", "VOTERS"])
    };
    if service.environment.iter().any(|variable| is_server_variable(variable.name.as_str()))
        || service.mounts.iter().any(|mount| mount.target.as_str().ends_with("server.properties"))
        || service.command_words().any(|word| word.as_str().contains("kafka-server-start"))
    {
        return true;
    }

    let has_kafka_image = service.image.as_ref().is_some_and(|name| image::identify(name, &[]).is_kafka());
    let may_build_kafka =
        service.build.is_some() && contains_any(service.name.as_str(), &["kafka", "broker", "controller"]);
    if !has_kafka_image && !may_build_kafka {
        return false;
    }

    // With a command, a Kafka image usually runs a tool such as `kafka-topics.sh`, which needs no volume.
    !service.has_command()
        || service.mounts.iter().any(|mount| matches!(mount.source, MountSource::Volume(_)))
}

/// Classifies an environment variable by its name.
pub(super) fn variable_purpose(name: &str) -> VariablePurpose {
    if ends_with_any(name, &["PROCESS_ROLES", "CONTROLLER_LISTENER_NAMES", "ZOOKEEPER_CONNECT"]) {
        VariablePurpose::Role
    } else if ends_with_any(name, &VOTER_SUFFIXES) {
        VariablePurpose::Voters
    } else if ends_with_any(name, &ID_SUFFIXES) || name.ends_with("LISTENERS") {
        VariablePurpose::Required
    } else if name.ends_with("CLUSTER_ID") || name.ends_with("INTER_BROKER_LISTENER_NAME") {
        VariablePurpose::Compared
    } else if is_message_size_limit(name) {
        VariablePurpose::SizeLimit
    } else {
        VariablePurpose::Other
    }
}

/// Returns the values that the nodes of `project` have for variables whose names end with one of `suffixes`.
pub(super) fn variable_values<'p>(
    project: &'p ComposeProject,
    suffixes: &'p [&str],
) -> impl Iterator<Item = &'p Text> {
    let variables = in_project(project).flat_map(|node| &node.environment);
    variables
        .filter(|variable| ends_with_any(variable.name.as_str(), suffixes))
        .filter_map(|variable| variable.value.as_ref())
}
