//! KL017: a start script or systemd unit that does not run Kafka as it is written.
//!
//! Source: systemd.exec(5), systemd.service(5), systemd.syntax(7); the Bash manual, `export`; apache/kafka `bin/kafka-run-class.sh`,
//! which goes into the background with `-daemon`.

use crate::diagnostic::{Code, Diagnostic, Effect};
use crate::rules::{Context, Sink, WholeRun};
use knowledge::script::unit_sets;
use model::Node;
use reading::source::{FileId, Span, path};
use reading::text::Text;

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let source = cx.sources.file(script.file);
        let Ok(text) = std::str::from_utf8(source.bytes()) else { continue };
        let mut found = lost_options(script.file, text);
        if source.name().ends_with(".service") {
            let is_replaced = script.drop_ins.iter().any(|file| {
                unit_sets(*file, cx.sources.file(*file).bytes(), &["ExecStart", "Type", "RemainAfterExit"])
            });
            found.extend(background(script.file, text).filter(|_| !is_replaced));
            found.extend(without_zookeeper(cx, script.file, text));
        }
        for mut finding in found {
            cx.started_by(script.file).into_iter().for_each(|node| cx.about(node, &mut finding));
            out.push(finding);
        }
    }
    for (node, pod) in cx.model.pods() {
        let Some(file) = &pod.plain_file else { continue };
        let message = format!(
            "{} cannot start {}, because files from a ConfigMap are not executable",
            node.name,
            file.as_str()
        );
        let mut finding = Diagnostic::at(Code::KL017, file.slice(), message)
            .label("permission denied")
            .help("Set defaultMode: 0755 for this volume. Or let a shell read the file: [\"sh\", \"…\"].");
        cx.about(node, &mut finding);
        out.push(finding);
    }
    for node in cx.model.nodes.iter() {
        out.extend(ends_at_once(cx, node).map(|mut finding| {
            cx.about(node, &mut finding);
            finding
        }));
    }
}

/// Each line that is a setting: its key, its value and where the value begins.
fn settings(text: &str) -> impl Iterator<Item = (&str, &str, usize)> {
    let mut at = 0;
    text.split_inclusive('\n').filter_map(move |line| {
        let start = at;
        at += line.len();
        let (key, value) = line.split_once('=')?;
        let is_comment = key.trim_start().starts_with(['#', ';']);
        let from = start + key.len() + 1 + (value.len() - value.trim_start().len());
        (!is_comment).then(|| (key.trim(), value.trim(), from))
    })
}

/// `Environment=KAFKA_HEAP_OPTS=-Xmx1g -Xms1g` and `export KAFKA_HEAP_OPTS=-Xmx1g -Xms1g`: the value ends at the space.
fn lost_options(file: FileId, text: &str) -> Vec<Diagnostic> {
    let found = settings(text).filter_map(|(key, value, from)| {
        let exported = key.strip_prefix("export ").map(str::trim);
        if key != "Environment" && exported.is_none() || value.contains(['"', '\'', '\\', '`', ';', '&', '|'])
        {
            return None;
        }
        let (first, rest) = value.split_once(' ')?;
        // ${NAME:--Xms1g -Xmx1g}
        if first.contains("${") && !first.contains('}') || first.contains("$(") {
            return None;
        }
        let name = exported.unwrap_or_else(|| first.split('=').next().unwrap_or(first));
        let lost = rest.split_whitespace().next().filter(|word| word.starts_with('-'))?;
        let at = from + first.len() + 1;
        let (who, whole) = match exported {
            Some(name) => ("the shell", format!("export {name}=\"{value}\"")),
            None => ("systemd", format!("Environment=\"{value}\"")),
        };
        let message = format!("{who} ignores {lost} in {name}, because the value ends at the first space");
        Some(
            Diagnostic::new(Code::KL017, Span::new(file, at..from + value.len()), message)
                .label("not part of the value")
                .help(format!("Use quotes: {whole}"))
                .key(name),
        )
    });
    found.collect()
}

/// `-daemon` and `Type=` that do not go together.
fn background(file: FileId, text: &str) -> Option<Diagnostic> {
    let starts =
        |(key, value, _): &(&str, &str, usize)| *key == "ExecStart" && value.contains("kafka-server-start");
    let (_, command, from) = settings(text).filter(starts).last()?;
    let kind = settings(text).filter(|(key, ..)| *key == "Type").last();
    let type_of = kind.map_or("simple", |(_, value, _)| value);
    let remains = settings(text)
        .any(|(key, value, _)| key == "RemainAfterExit" && ["yes", "true", "on", "1"].contains(&value));
    let finding = match (type_of, command.find(" -daemon")) {
        ("simple" | "exec" | "idle", Some(_)) if remains => return None,
        ("simple" | "exec" | "notify" | "idle", Some(at)) => {
            let span = Span::new(file, from + at + 1..from + at + " -daemon".len());
            let message =
                format!("Kafka ends right after its start, because -daemon does not go with Type={type_of}");
            Diagnostic::new(Code::KL017, span, message).label("goes into the background").help(
                "systemd takes the service for finished when the script returns, and stops what is left of it. Remove -daemon.",
            )
        }
        ("forking", None)
            if !command.trim_end_matches(['"', '\'', ' ']).ends_with('&') && !command.contains(" & ") =>
        {
            let span = Span::new(file, from..from + command.len());
            let message = "systemd stops Kafka after a while, because Type=forking needs a command that goes into the background";
            Diagnostic::new(Code::KL017, span, message).label("stays in the foreground").help(
                "systemd waits for the command to return, and ends it after 90 seconds (\"start operation timed out\"). Write Type=simple.",
            )
        }
        _ => return None,
    };
    Some(match kind {
        Some((_, value, at)) => finding.related(Span::new(file, at..at + value.len()), "the type"),
        None => finding,
    })
}

/// `Requires=zookeeper.service` for a node that has no use for it.
fn without_zookeeper(cx: &Context<'_>, file: FileId, text: &str) -> Option<Diagnostic> {
    let node = cx.started_by(file)?;
    let is_migrating = node.settings.get("zookeeper.connect").is_some();
    let is_here = || cx.sources.ids().any(|id| path::file_name(cx.sources.name(id)).starts_with("zookeeper"));
    if !(node.is_broker() || node.is_controller()) || is_migrating || is_here() {
        return None;
    }
    let (key, value, from) = settings(text)
        .find(|(key, value, _)| matches!(*key, "Requires" | "BindsTo") && value.contains("zookeeper"))?;
    let message = format!("the unit of {} needs ZooKeeper, but the node does not use it", node.title());
    Some(
        Diagnostic::new(Code::KL017, Span::new(file, from..from + value.len()), message)
            .label("without this unit, Kafka does not start")
            .help(format!(
                "Where ZooKeeper is not installed, systemd stops with \"Unit zookeeper.service not found\". Remove it from {key}= and After=."
            )),
    )
}

/// A container whose command starts Kafka in the background, and which therefore ends.
fn ends_at_once(cx: &Context<'_>, node: &Node) -> Option<Diagnostic> {
    const WAITING: [&str; 6] = ["tail", "sleep", "wait", "while", "exec", "supervis"];
    let process = cx.model.process(node.process?)?;
    let built = node.built.as_deref();
    let command = process.command.as_ref().or(built.and_then(|b| b.command.as_ref()));
    let entrypoint = process.entrypoint.as_ref().or(built.and_then(|b| b.entrypoint.as_ref()));
    let words: Vec<&Text> = [entrypoint, command].into_iter().flatten().flat_map(|w| &w.words).collect();
    let all: Vec<&str> = words.iter().map(|w| w.as_str()).collect();
    let all = all.join(" ");
    let (_, rest) = all.split_once("kafka-server-start")?;
    let (before, after) = rest.split_once(" -daemon")?;
    // Anywhere but in the first place, Kafka refuses it.
    if before.trim_end().contains(' ') {
        return None;
    }
    if WAITING.iter().any(|word| after.contains(word)) {
        return None;
    }
    let place = words.iter().find(|w| w.as_str().contains("-daemon"))?;
    let message = format!(
        "the container of {} ends at once, because -daemon starts Kafka in the background",
        node.name
    );
    Some(
        Diagnostic::at(Code::KL017, place.slice(), message)
            .label("returns immediately")
            .help("A container runs as long as its command. Remove -daemon.")
            .effect(Effect::RefusesStart, None),
    )
}
