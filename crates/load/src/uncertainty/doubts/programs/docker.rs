//! Docker, Compose and Podman. `docker run` for Kafka is read as a node of its own.

use super::edits;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::BareCommand;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use kraftlint_reading::text::HOLE;

pub(super) fn docker(notes: &mut DoubtCollector<'_>, command: &Command) {
    if command.has_word("cp") {
        copy(notes, command, DoubtReach::Containers);
    }
    if command.has_word("service") && command.has_word("update") {
        edits::set_keys(notes, &DoubtReach::Containers, command, None);
        if let Some(count) = command.value("--replicas") {
            command.texts().skip(3).for_each(|service| scale(notes, command, service, count.as_str()));
        }
    }
    if command.has_word_with("scale") {
        for (service, count) in
            command.texts().filter_map(|word| word.trim_start_matches("--scale=").split_once('='))
        {
            scale(notes, command, service, count);
        }
    }

    if matches!(BareCommand::of(command).texts()[..], [_, "network", "connect", ..]) {
        reachable(notes, command.words.last().map(|word| word.text.slice()));
    } else if command.value("--link").or(command.value("--pod")).is_some() {
        reachable(notes, command.value("--name").or(command.value("--link")));
    }
}

/// `cp FILE CONTAINER:PATH`, which kubectl has, too.
pub(super) fn copy(notes: &mut DoubtCollector<'_>, command: &Command, whom: DoubtReach) {
    let Some((_, target)) = command.texts().next_back().and_then(|last| last.split_once(':')) else { return };
    let doubt = DoubtCause::Command.may_change(DoubtAspect::Files, command.span);
    notes.add(whom.clone(), doubt.subject(Some(&target.replace(HOLE, "*"))));

    if by_name::KAFKA_SAMPLES.contains(&path::file_name(target)) {
        notes.add(whom, DoubtCause::Edit.may_change(DoubtAspect::Settings, command.span));
    }
}

fn scale(notes: &mut DoubtCollector<'_>, command: &Command, service: &str, count: &str) {
    let is_parked = |node: &&Node| notes.model.replicas(node) == Some(0) && notes.is_called(node, service);
    let adds_copies = match count {
        "0" => false,
        "1" => notes.near(&DoubtReach::Containers, command.span).iter().any(is_parked),
        _ => true,
    };
    if adds_copies {
        notes.add(
            DoubtReach::Containers,
            DoubtCause::Edit.may_change(DoubtAspect::Count, command.span).workload(Some(service)),
        );
    }
}

/// The containers of a script that is no deployment.
pub(super) fn other_containers(notes: &mut DoubtCollector<'_>, script: &Script) {
    for run in script.docker_runs() {
        reachable(notes, run.name.as_ref().filter(|name| name.known().is_some()).map(Text::slice));
    }
}

/// Others may know a container by this `NAME`, or by the `NAME:ALIAS` of a link.
fn reachable(notes: &mut DoubtCollector<'_>, name: Option<Slice<'_>>) {
    let Some(name) = name else { return };
    let subject = name.known().and_then(|name| name.split(':').next());
    notes.add(
        DoubtReach::Containers,
        DoubtCause::Command.may_change(DoubtAspect::Names, name.span()).subject(subject),
    );
}
