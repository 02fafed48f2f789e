//! KL309: data on a network file system.
//!
//! Kafka renames and deletes files that are still open, and locks its directories. NFS and SMB handle both differently from a disk.

use crate::base::prelude::*;
use kraftlint_model::storage::mounts::is_at_or_below;

const HELP: &str = "Kafka cannot delete or rename open files here, so the broker takes the whole directory offline. Use \
     a local disk.";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    for dir in node.data_dirs().unwrap_or_default() {
        let Some(volume) = cx.model.volume_at(node, dir.path) else { continue };
        let Some(kind) = volume.file_system else { continue };
        let Some(shown) = shown(kind.as_str().trim()) else { continue };
        out.push(
            Finding::at(Code::KL309, kind.slice(), format!("{} keeps its data on {shown}", node.title()))
                .label("a network file system")
                .related_text(volume.target, "Kafka's data is written here")
                .help(HELP)
                .key("log.dirs"),
        );
        return;
    }
}

/// Nodes on machines where a script mounts the share, at the log directory or above it.
pub(crate) fn on_machines(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut shares = Vec::new();
    for script in cx.model.scripts.for_kafka() {
        for command in script.actions.commands.iter().filter(|command| command.program() == "mount") {
            let words: Vec<&str> = command.texts().collect();
            let ["mount", options @ .., _, target] = words.as_slice() else { continue };
            let kind = options.iter().find_map(|option| shown(option));
            shares.extend(kind.map(|kind| (command.span, (*target).to_owned(), kind)));
        }
    }
    if shares.is_empty() {
        return;
    }
    for node in cx.model.nodes.iter().filter(|node| node.process.is_none()) {
        let dirs = node.data_dirs().unwrap_or_default();
        let found = shares.iter().filter(|(span, ..)| cx.concerns(span.file, node)).find_map(
            |(span, target, shown)| {
                let dir = dirs.iter().find(|d| is_at_or_below(d.path, target))?;
                let message = format!("{} keeps its data on {shown}", node.title());
                let finding =
                    Finding::new(Code::KL309, dir.value_span?, message).label("Kafka's data is written here");
                Some(finding.related(*span, "mounts the network file system").help(HELP).key("log.dirs"))
            },
        );
        if let Some(finding) = found {
            out.push(cx.about(node, finding));
        }
    }
}

/// The network file system with this type.
fn shown(kind: &str) -> Option<&'static str> {
    match kind {
        "nfs" | "nfs4" => Some("NFS"),
        "cifs" | "smb" | "smb3" => Some("SMB"),
        _ => None,
    }
}
