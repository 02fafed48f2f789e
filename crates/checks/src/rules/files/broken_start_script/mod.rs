//! KL017: a start script or systemd unit that does not run Kafka as it is written.
//!
//! Source: systemd.service(5); apache/kafka `bin/kafka-run-class.sh`, which goes into the background with `-daemon`.

pub(crate) mod arguments;
pub(crate) mod not_executable;
pub(crate) mod shell_signs;

use crate::base::prelude::*;
use knowledge::script::starts_server;
use model::ScriptFile;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        for finding in background(script).into_iter().chain(without_zookeeper(cx, script)) {
            out.push(cx.about(cx.started_by(script.file), finding));
        }
    }
    for node in cx.model.nodes.iter() {
        out.extend(ends_at_once(cx, node).map(|finding| cx.about(node, finding)));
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
            let message =
                format!("Kafka ends right after its start, because -daemon does not go with Type={type_of}");
            Finding::new(Code::KL017, span, message).label("goes into the background").help(
                "systemd considers the unit finished when the script returns, and stops what is left of it. \
                 Remove -daemon.",
            )
        }
        ("forking", None)
            if !command.trim_end_matches(['"', '\'', ' ']).ends_with('&') && !command.contains(" & ") =>
        {
            let span = start.slice().span();
            let message = "systemd stops Kafka after a while, because Type=forking needs a command that goes into the background";
            Finding::new(Code::KL017, span, message).label("stays in the foreground").help(
                "systemd waits for the command to return, and ends it after 90 seconds (\"start operation timed out\"). Write Type=simple.",
            )
        }
        _ => return None,
    };
    Some(match kind {
        Some(kind) => finding.related(kind.slice().span(), "the type"),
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
    let message = format!("the unit of {} needs ZooKeeper, but the node does not use it", node.title());
    let finding = Finding::new(Code::KL017, value.slice().span(), message)
            .label("without this unit, Kafka does not start")
            .help(format!(
                "Where ZooKeeper is not installed, systemd stops with \"Unit zookeeper.service not found\". Remove it from {key}= and After=."
            ));
    Some(finding)
}

/// A container whose command starts Kafka in the background, and which therefore ends.
fn ends_at_once(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    const WAITING: [&str; 5] = ["tail", "sleep", "wait", "exec", "supervis"];
    let process = cx.model.process(node.process?)?;
    let script = node.built.as_ref().map_or_else(|| process.actions(), |built| process.start_actions(built));
    let mut rest = script.commands.iter().skip_while(|command| !starts_server(command));

    // Anywhere but in the first place, Kafka refuses it.
    let mut words = rest.next()?.own_words().skip_while(|word| !word.as_str().contains("kafka-server-start"));
    let place = words.nth(1).filter(|word| word.as_str() == "-daemon")?;
    if rest.any(|command| command.is_repeated || WAITING.iter().any(|word| command.mentions(word))) {
        return None;
    }

    let message =
        format!("the container of {node} ends at once, because -daemon starts Kafka in the background");
    let finding = Finding::at(Code::KL017, place.slice(), message)
        .label("returns immediately")
        .help("A container runs as long as its command. Remove -daemon.")
        .effect(Effect::RefusesStart, None);
    Some(finding)
}
