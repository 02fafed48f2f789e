//! KL129: the storage is formatted with another file than the one that Kafka starts with, so another directory is formatted.
//!
//! Source: `StorageTool`, which formats the directories of its own `--config`; `KafkaRaftServer.initializeLogDirs`.

use crate::base::prelude::*;

/// The log directory in the sample files `config/kraft/*.properties` of Kafka 3, and `config/server.properties` of Kafka 4.
const SAMPLES: [&str; 3] =
    ["/tmp/kraft-combined-logs", "/tmp/kraft-broker-logs", "/tmp/kraft-controller-logs"];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let (formats, starts) = (script.actions.format_calls(), script.actions.server_starts());
        let ([format], [start]) = (formats.as_slice(), starts.as_slice()) else { continue };
        let (Some(formatted), Some(started)) = (&format.config, &start.config) else { continue };
        if format.host.is_some() || start.host.is_some() || formatted.as_str() == started.as_str() {
            continue;
        }

        let folder = path::parent(cx.sources.name(script.file));
        let Some(node) = node_of(cx.model, folder, started).filter(|node| node.formatted_dirs.is_none())
        else {
            continue;
        };
        let Some(own) = node.data_dirs() else { continue };
        let others: Vec<&str> = match node_of(cx.model, folder, formatted) {
            Some(other) if other == node => continue,
            Some(other) => other.data_dirs().unwrap_or_default().into_iter().map(|d| d.path).collect(),
            None if formatted.as_str().contains("config/kraft/") => SAMPLES.to_vec(),
            None => continue,
        };
        if others.is_empty() {
            continue;
        }

        let Some(lost) = own.iter().find(|d| !others.contains(&d.path)) else {
            continue;
        };
        let message = format!(
            "the storage of {} is not formatted, because the script formats it with a different configuration file",
            node.title()
        );
        let finding = Finding::at(Code::KL129, formatted.slice(), message)
        .label(format!("does not have {} in log.dirs", lost.path))
        .related_text(started, "Kafka starts with this file")
        .help(format!("Kafka stops with \"No readable meta.properties files found\". Use {started} in both commands."))
        .key("log.dirs");
        out.push(cx.about(node, finding));
    }
}

/// The script sets `log.dirs` only after it has formatted the storage, or with `--override`.
pub(crate) fn too_early(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let (Some(before), [format]) =
        (node.formatted_dirs.as_deref().and_then(Text::known_str), node.format_calls.as_slice())
    else {
        return;
    };
    if before.contains(['$', '{', '%', '@']) {
        return;
    }

    let Some(setting) = node.settings.get("log.dirs") else { return };
    let is_formatted =
        |dir: &str| before.split(',').any(|other| path::normalise(other.trim()) == path::normalise(dir));
    let mut dirs = list::non_empty_elements(setting.value.slice());
    let Some(lost) = dirs.find(|dir| dir.known_str().is_some_and(|dir| !is_formatted(dir))) else { return };

    let message = format!(
        "the storage of {} is not formatted: the script formats {}, not {lost}",
        node.title(),
        before.trim()
    );
    let finding = Finding::at(Code::KL129, lost, message)
        .label("the format command does not see this value")
        .related(format.tool, "reads log.dirs from the file as it is at this point")
        .help(
            "Kafka stops with \"No readable meta.properties files found\". Put this value of log.dirs into \
             the file before the format command runs.",
        );
    out.push(finding.key("log.dirs"));
}

/// The node whose file a script in `folder` names.
fn node_of<'m>(model: &'m Model, folder: &str, named: &Text) -> Option<&'m Node> {
    let named = named.known_str()?;
    let is_named = |n: &&Node| {
        n.process.is_none() && n.starts.iter().any(|s| s.config.as_ref().is_some_and(|c| c.as_str() == named))
    };
    let by_path = || {
        let wanted = path::join(folder, named.trim_start_matches("./"));
        model.nodes.iter().find(|n| n.process.is_none() && n.name == wanted.trim_end_matches(".properties"))
    };
    by_path().or_else(|| model.nodes.iter().find(is_named))
}
