//! Finds doubts in commands of Docker, Compose and Podman. A `docker run` that starts Kafka is read elsewhere, as a node.

use super::edits;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::UnwrappedCommand;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use kraftlint_reading::text::HOLE;

/// Adds the doubts for a command that copies a file into a container, updates or scales a service, or connects containers.
pub(super) fn find_in_command(collector: &mut DoubtCollector<'_>, command: &Command) {
    if command.has_word("cp") {
        add_copy_doubts(collector, command, DoubtReach::Containers);
    }
    if command.has_word("service") && command.has_word("update") {
        edits::add_key_doubts(collector, &DoubtReach::Containers, command, None);
        if let Some(count) = command.value("--replicas") {
            // Any word after `docker service update` may be the name of the service.
            for service in command.texts().skip(3) {
                add_scaling_doubt(collector, command, service, count.as_str());
            }
        }
    }
    // Both `docker service scale kafka=3` and `docker compose up --scale=kafka=3`.
    if command.has_word_with("scale") {
        for (service, count) in
            command.texts().filter_map(|word| word.trim_start_matches("--scale=").split_once('='))
        {
            add_scaling_doubt(collector, command, service, count);
        }
    }

    if matches!(UnwrappedCommand::new(command).texts()[..], [_, "network", "connect", ..]) {
        // The container is the last word of `docker network connect NETWORK CONTAINER`.
        add_reachable_name(collector, command.words.last().map(|word| word.text.slice()));
    } else if command.value("--link").or(command.value("--pod")).is_some() {
        add_reachable_name(collector, command.value("--name").or(command.value("--link")));
    }
}

/// Adds the doubts for `cp FILE CONTAINER:PATH`, of Docker or kubectl.
pub(super) fn add_copy_doubts(collector: &mut DoubtCollector<'_>, command: &Command, reach: DoubtReach) {
    let Some((_, target)) = command.texts().next_back().and_then(|last| last.split_once(':')) else { return };
    let doubt = DoubtCause::Command.may_change(DoubtAspect::Files, command.span);
    collector.add(reach.clone(), doubt.with_subject(Some(&target.replace(HOLE, "*"))));

    // A target such as `server.properties` may replace the node's settings.
    if by_name::KAFKA_SAMPLES.contains(&path::file_name(target)) {
        collector.add(reach, DoubtCause::Edit.may_change(DoubtAspect::Settings, command.span));
    }
}

/// Adds a doubt if scaling `service` to `count` may add containers. Scaling to 1 only does so if the service has 0 replicas.
fn add_scaling_doubt(collector: &mut DoubtCollector<'_>, command: &Command, service: &str, count: &str) {
    let has_no_replicas =
        |node: &&Node| collector.model.replicas(node) == Some(0) && collector.has_name(node, service);
    let adds_containers = match count {
        "0" => false,
        "1" => collector.nodes_near(&DoubtReach::Containers, command.span).iter().any(has_no_replicas),
        _ => true,
    };
    if adds_containers {
        collector.add(
            DoubtReach::Containers,
            DoubtCause::Edit.may_change(DoubtAspect::Count, command.span).with_workload(Some(service)),
        );
    }
}

/// Adds the names of the containers that a script starts with `docker run`. The script must not be a deployment itself.
pub(super) fn find_container_names(collector: &mut DoubtCollector<'_>, script: &Script) {
    for run in script.docker_runs() {
        add_reachable_name(
            collector,
            run.name.as_ref().filter(|name| name.known_str().is_some()).map(Text::slice),
        );
    }
}

/// Records that other containers may reach a container as `NAME`. For the `NAME:ALIAS` of a link, the alias is ignored.
fn add_reachable_name(collector: &mut DoubtCollector<'_>, name: Option<Slice<'_>>) {
    let Some(name) = name else { return };
    let subject = name.known_str().and_then(|name| name.split(':').next());
    collector.add(
        DoubtReach::Containers,
        DoubtCause::Command.may_change(DoubtAspect::Names, name.span()).with_subject(subject),
    );
}
