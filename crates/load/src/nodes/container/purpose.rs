//! Classifies the start commands of a container by whether they start a Kafka server, run a client or leave the container idle.

use super::run::ContainerPurpose;
use super::view::{ContainerView, VariableClaim};
use crate::shared::prelude::*;
use kraftlint_reading::text::Holes as _;

/// Returns the purpose that takes precedence among the commands of `script`, ignoring the calls of its own functions.
pub(super) fn purpose_of_script(container: &ContainerView<'_>, script: &Script) -> ContainerPurpose {
    let mut purpose = ContainerPurpose::Idle;
    for command in script.commands.iter().filter(|command| !script.functions.contains(command.program())) {
        match purpose_of_command(container, command) {
            // An unknown program after a tool, as in `cub kafka-ready … && ./app`, is only taken for a server if the container has
            // server variables of its own.
            ContainerPurpose::Unknown
                if purpose == ContainerPurpose::Client && container.claim != VariableClaim::Own => {}
            command_purpose => purpose = purpose.max(command_purpose),
        }
    }
    purpose
}

fn purpose_of_command(container: &ContainerView<'_>, command: &Command) -> ContainerPurpose {
    // Commands that run elsewhere do not concern this container.
    if command.only_starts_commands || !command.hosts.is_empty() {
        return ContainerPurpose::Idle;
    }
    let Some(first_word) = command.words.first() else { return ContainerPurpose::Idle };
    if command.words.iter().any(|word| container.names_entrypoint(word.text.as_str())) {
        return ContainerPurpose::Entrypoint;
    }
    if script::starts_server(command) {
        return ContainerPurpose::Server;
    }

    let program_path = first_word.text.as_str();
    let file_name = path::file_name(program_path);
    let name = by_name::without_sh_extension(file_name);
    match name {
        // A shell without a script waits for a user.
        _ if script::is_shell(name) && script::called_script(command).is_none() => ContainerPurpose::Idle,
        // The remaining parts of Confluent's entrypoint do not start anything.
        _ if program_path.starts_with("/etc/confluent/docker/") => ContainerPurpose::Idle,
        _ if program_path.has_hole() => ContainerPurpose::Unknown,
        // Formatting needs no connection to a broker.
        "kafka-storage" => ContainerPurpose::Idle,
        // MirrorMaker takes its addresses from its own file, and they are usually those of another cluster.
        "connect-mirror-maker" | "kafka-mirror-maker" => ContainerPurpose::Idle,
        // Of the checks in Confluent's `cub`, only `kafka-ready` is treated as a client of the brokers.
        "cub" if !command.has_word("kafka-ready") => ContainerPurpose::Idle,
        // These scripts start or stop a service, so they are not clients like Kafka's other tools below.
        "kafka-rest-start"
        | "kafka-rest-stop"
        | "kafka-server-start"
        | "kafka-server-stop"
        | "zookeeper-server-stop" => ContainerPurpose::Unknown,
        "cub" | "kafkacat" | "kcat" | "trogdor" => ContainerPurpose::Client,
        _ if script::is_kafka_tool(name) => ContainerPurpose::Client,
        _ if script::is_utility(file_name) => ContainerPurpose::Idle,
        _ => ContainerPurpose::Unknown,
    }
}
