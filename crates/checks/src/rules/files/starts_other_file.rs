//! KL620: a unit or a script starts Kafka with another file than the one that was prepared for the node.

use crate::base::finding::alike;
use crate::base::prelude::*;
use kraftlint_knowledge::script::ServerStart;

pub(super) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let without_playbook = cx.members().filter(|node| node.host.is_none());
    out.extend(alike::once_per_place(without_playbook.filter_map(finding)));
    out.extend(started_twice(cx));
}

/// A line was copied for the next node, and still names the file of the one before.
fn started_twice(cx: &OneCluster<'_>) -> Option<Finding> {
    let on_machines = || cx.members().filter(|node| node.process.is_none());
    let (node, first, second) = on_machines().find_map(|node| match node.starts.as_slice() {
        [first, second] if is_repeated(first, second) => Some((node, first, second)),
        _ => None,
    })?;

    let script = second.span.file;
    let mut formats = on_machines()
        .filter(|other| other.starts.is_empty())
        .flat_map(|other| other.format_calls.iter().map(move |format| (other, format)));
    let (forgotten, format) = formats.find(|(_, format)| format.span.file == script)?;
    let (started, meant) =
        (second.config.as_ref()?, format.config.as_ref().filter(|file| file.known_str().is_some())?);
    // With a stop in between, it is a restart.
    if cx.model.scripts.get(script)?.actions.may_run(&[
        "kafka-server-stop",
        "kafka-server-stop.sh",
        "kill",
        "killall",
        "pkill",
    ]) {
        return None;
    }

    let finding = Finding::at(Code::KL620, started.slice(), format!("this script starts {node} twice, and never starts {forgotten}"))
        .label(format!("the file of {node} again"))
        .related(first.span, "first started here")
        .help(format!("Kafka cannot run twice with one data directory, and {forgotten} is missing from the cluster. Write {meant} here."));
    Some(finding.severity(Severity::Warning).node(forgotten).key("ExecStart"))
}

fn is_repeated(first: &ServerStart, second: &ServerStart) -> bool {
    let is_plain = |start: &ServerStart| {
        !start.is_conditional
            && !start.has_unknown_argument
            && start.host.is_none()
            && start.overrides.is_empty()
    };
    first.span.file == second.span.file && first.span != second.span && is_plain(first) && is_plain(second)
}

fn finding(node: &Node) -> Option<Finding> {
    let paths = node.config_path_mismatch.as_ref()?;
    let (started, written) = (&paths.started, &paths.written);

    let message = format!("Kafka starts with {started}, but {node} is set up in another file: {written}");
    let finding = Finding::at(Code::KL620, started.slice(), message)
        .label("no script writes or formats this file")
        .related(written.place(), "the node's configuration")
        .help(format!(
            "Unless one file is a copy of the other, Kafka runs without the node's settings and does not join the \
             cluster. Start it with {written}."
        ));
    Some(finding.node(node).key("ExecStart"))
}
