//! KL308: a folder in a log directory that is no partition, so that the broker stops.
//!
//! Source: `LogManager.loadLogs` and `UnifiedLog.parseTopicPartitionName` (3.0 … 4.4), which only brokers call.

use crate::base::faults::folder_in_log_dirs::{HELP, full, is_ext, judge, use_subfolders};
use crate::base::prelude::*;
use kraftlint_model::storage::dirs::StorageDir;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.is_broker() {
        return;
    }

    let Some(dirs) = node.data_dirs() else { return };
    out.extend(judge(cx, node, &dirs).map(|finding| finding.key("log.dirs")));
}

/// A script makes a file system on a disk, and a broker uses the top of it.
pub(crate) fn on_new_disks(cx: &WholeRun<'_>, out: &mut Sink) {
    let disks = new_disks(cx);
    for node in cx.model.nodes.iter().filter(|node| !disks.is_empty() && node.is_broker()) {
        let Some(dirs) = node.data_dirs().filter(|dirs| judge(cx, node, dirs).is_none()) else { continue };
        let near: Vec<_> = disks.iter().filter(|(_, span)| cx.concerns(span.file, node)).cloned().collect();
        out.extend(whole_disk(node, &dirs, &near).map(|finding| cx.about(node, finding).key("log.dirs")));
    }
}

/// The same on a machine, where a script makes and mounts the disk.
fn whole_disk(node: &Node, dirs: &[StorageDir], disks: &[(String, Span)]) -> Option<Finding> {
    if node.process.is_some() {
        return None;
    }
    let mounted_by = |dir: &str| disks.iter().find(|(path, _)| path == dir).map(|(_, command)| *command);
    let dir = dirs.iter().find(|dir| dir.value_span.is_some() && mounted_by(dir.path).is_some())?;

    let finding = Finding::new(Code::KL308, dir.value_span?, full(node, dir.path))
        .label("the root of the disk")
        .related_if(mounted_by(dir.path), "mounts the disk here");
    Some(finding.help(HELP).advise(use_subfolders(node, |path| mounted_by(path).is_some())))
}

/// Where scripts mount disks on which they made an ext file system.
fn new_disks(cx: &WholeRun<'_>) -> Vec<(String, Span)> {
    let mut out = Vec::new();
    for script in cx.model.scripts.for_kafka() {
        let makes = |c: &Command| {
            c.program().strip_prefix("mkfs.").is_some_and(is_ext)
                || c.program() == "mkfs" && c.words.iter().any(|w| is_ext(w.text.as_str()))
        };
        if !script.actions.commands.iter().any(makes) {
            continue;
        }
        for command in &script.actions.commands {
            let words: Vec<&str> = command.texts().collect();
            if let ["mount", .., _, target] = words.as_slice() {
                out.push((target.trim_end_matches('/').to_owned(), command.span));
            }
        }
    }
    out
}
