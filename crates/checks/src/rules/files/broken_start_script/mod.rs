//! KL017: a start script or systemd unit that does not run Kafka as it is written.
//!
//! Source: systemd.service(5); apache/kafka `bin/kafka-run-class.sh`, which goes into the background with `-daemon`.

pub(crate) mod arguments;
pub(crate) mod not_executable;
pub(crate) mod shell_signs;

use crate::base::prelude::*;
use kraftlint_knowledge::script::{is_in_background, starts_server};
use kraftlint_model::ScriptFile;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        for finding in background(script).into_iter().chain(without_zookeeper(cx, script)) {
            out.push(cx.about(cx.started_by(script.file), finding));
        }
    }
    for node in cx.model.nodes.iter() {
        out.extend(ends_at_once(cx, node).map(|finding| cx.about(node, finding)));
        out.extend(erases_data(node).map(|finding| cx.about(node, finding)));
    }
}

/// `-daemon` and `Type=` that do not go together.
fn background(unit: &ScriptFile) -> Option<Finding> {
    let mut deciding = ["ExecStart", "Type", "RemainAfterExit"].into_iter().flat_map(|key| unit.values(key));
    // A drop-in file may have changed them.
    if deciding.any(|value| value.file() != unit.file) {
        return None;
    }

    let start =
        unit.values("ExecStart").filter(|value| value.as_str().contains("kafka-server-start")).last()?;
    let (command, kind) = (start.as_str(), unit.values("Type").last());
    let type_of = kind.map_or("simple", Text::as_str);
    let remains =
        unit.values("RemainAfterExit").any(|value| ["yes", "true", "on", "1"].contains(&value.as_str()));

    let finding = match (type_of, command.find(" -daemon")) {
        ("simple" | "exec" | "idle", Some(_)) if remains => return None,
        ("simple" | "exec" | "notify" | "idle", Some(at)) => {
            let span = start.slice().range(at + 1..at + " -daemon".len()).span();
            let message = format!(
                "systemd stops Kafka right after starting it, because -daemon is incompatible with \
                     Type={type_of}"
            );
            Finding::new(Code::KL017, span, message).label("starts Kafka in the background").help(
                "Remove -daemon. When the start script returns, systemd considers the unit finished and \
                 stops its remaining processes.",
            )
        }
        ("forking", None)
            if !command.trim_end_matches(['"', '\'', ' ']).ends_with('&') && !command.contains(" & ") =>
        {
            let span = start.slice().span();
            let message = "systemd times out and stops Kafka, because Type=forking needs a command that runs in the \
                 background";
            Finding::new(Code::KL017, span, message).label("stays in the foreground").help(
                "Use Type=simple. With Type=forking, systemd waits for the command to return, and kills it \
                 after 90 seconds (\"start operation timed out\").",
            )
        }
        _ => return None,
    };
    Some(match kind {
        Some(kind) => finding.related(kind.slice().span(), "the type of the unit"),
        None => finding,
    })
}

/// `Requires=zookeeper.service` for a node that has no use for it.
fn without_zookeeper(cx: &Context<'_>, unit: &ScriptFile) -> Option<Finding> {
    let (key, value) = unit.settings.iter().find(|(key, value)| {
        matches!(key.as_str(), "Requires" | "BindsTo") && value.as_str().contains("zookeeper")
    })?;
    let node = cx.started_by(unit.file)?;
    let is_migrating = node.settings.get("zookeeper.connect").is_some();
    let is_here = || cx.sources.ids().any(|id| path::file_name(cx.sources.name(id)).starts_with("zookeeper"));
    if !(node.is_broker() || node.is_controller()) || is_migrating || is_here() {
        return None;
    }
    let message = format!(
        "the systemd unit of {} requires ZooKeeper, but the node does not use ZooKeeper",
        node.title()
    );
    let finding = Finding::new(Code::KL017, value.slice().span(), message)
        .label("Kafka cannot start without this unit")
        .help(format!(
            "Remove the ZooKeeper unit from {key}= and After=. On hosts without ZooKeeper, systemd \
                 fails with \"Unit zookeeper.service not found\"."
        ));
    Some(finding)
}

/// A container that empties a lasting disk before it starts Kafka.
fn erases_data(node: &Node) -> Option<Finding> {
    let erasure = node.deploy_effects.erasure_at_start.as_ref()?;
    let message = format!("{node} deletes its data in {} every time it starts", erasure.dir);
    let finding = Finding::new(Code::KL017, erasure.place, message)
        .label("empties the data directory")
        .help(
            "Remove this command: it deletes the node's messages and metadata, so anything that is not \
             replicated to another node is lost. If kafka-storage format also runs at startup, pass it \
             --ignore-formatted and the cluster.id from the node's meta.properties.",
        )
        .effect(Effect::DataAtRisk, None);
    Some(finding)
}

/// A container whose command starts Kafka in the background, and which therefore ends.
fn ends_at_once(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let commands = &cx.model.process(node.process?)?.started().script.commands;
    let mut rest = commands.iter().skip_while(|command| !starts_server(command));
    let start = rest.next().filter(|start| !start.is_conditional)?;
    if !rest.all(ends_soon) {
        return None;
    }

    // Anywhere but in the first place, Kafka refuses it.
    let mut words = start.own_words().skip_while(|word| !word.as_str().contains("kafka-server-start"));
    let (place, cause, advice) = match words.nth(1).filter(|word| word.as_str() == "-daemon") {
        Some(option) => (option.span(), "-daemon", "Remove -daemon."),
        None if is_in_background(start) => (start.span, "`&`", "Add `wait` as the last command."),
        None => return None,
    };
    let message =
        format!("the container of {node} exits immediately, because {cause} starts Kafka in the background");
    let finding = Finding::new(Code::KL017, place, message)
        .label("returns immediately")
        .help(format!("{advice} A container stops as soon as its command returns."))
        .effect(Effect::RefusesStart, None);
    Some(finding)
}

/// Any other command may keep the container running.
fn ends_soon(command: &Command) -> bool {
    let is_short = match by_name::without_sh_extension(command.program()) {
        "" | "chmod" | "chown" | "echo" | "exit" | "mkdir" | "printf" | "touch" | "true" => true,
        "kafka-acls" | "kafka-configs" | "kafka-topics" => true,
        "sleep" => command.texts().skip(1).all(|seconds| seconds.parse::<u8>().is_ok()),
        _ => command.only_starts_commands,
    };
    is_short && !command.is_repeated
}
