//! KL954: a change adds a log directory to a node, but nothing formats that directory.
//!
//! Kafka does not start until each log directory has a `meta.properties`, and many format steps stop as soon as they
//! find a directory that is already formatted.

use crate::base::changes::view::{ChangedDirs, NodePair};
use crate::base::diagnostic::own_commands::WHILE_STOPPED;
use crate::base::prelude::*;
use kraftlint_knowledge::image::EntrypointFormatting;
use kraftlint_knowledge::script::FormatCall;

/// What the format step of a node does if only some of its directories are formatted.
enum FormatStep {
    /// The step may skip the formatted directories and format the others, as with `--ignore-formatted`.
    MayFormatTheRest,
    /// The step formats nothing.
    Stops,
    /// The files show no format step.
    NotInFiles,
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs_with_data().filter_map(|pair| check_node(cx, pair)));
}

/// Returns a finding about the first directory that the node gains, unless its format step may format that directory.
fn check_node(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    // KL952 reports a lost directory, and KL953 a new one for the metadata log.
    let ChangedDirs { lost, added } = cx.changed_dirs(pair);
    if !pair.is_kraft() || !lost.is_empty() || added.iter().any(|dir| dir.has_metadata) {
        return None;
    }

    let (new, dir) = (pair.new, added.first()?);
    let (severity, reason) = match format_step(new, cx.cluster) {
        FormatStep::MayFormatTheRest => return None,
        FormatStep::Stops => {
            (Severity::Warning, "its format step stops at directories that are already formatted")
        }
        FormatStep::NotInFiles => (Severity::Info, "no format step is in these files"),
    };

    let message = format!("{new} now also has the log directory {}, but {reason}", dir.path);
    let finding = Finding::new(Code::KL954, dir.value_span.unwrap_or(new.anchor), message)
        .label("has a new directory")
        .severity(severity)
        .help("Kafka does not start until each directory has a meta.properties.")
        .advise(format!(
            "{WHILE_STOPPED} format its new directory: `kraftlint explain KL954` has the command."
        ))
        .node(new)
        .key("log.dirs");
    Some(finding)
}

/// Returns what the node's format commands, or else the entrypoint of its image, do with partly formatted storage.
fn format_step(node: &Node, cluster: &Cluster) -> FormatStep {
    let commands: Vec<&FormatCall> = node.format_calls.iter().chain(&cluster.formats).collect();
    if commands.iter().copied().any(may_skip_formatted_dirs) {
        return FormatStep::MayFormatTheRest;
    }

    let formatting =
        if node.entrypoint.is_some() { node.image.facts.formatting } else { EntrypointFormatting::Unknown };
    match formatting {
        EntrypointFormatting::SkipsFormatted => FormatStep::MayFormatTheRest,
        EntrypointFormatting::Unknown if commands.is_empty() => FormatStep::NotInFiles,
        _ => FormatStep::Stops,
    }
}

/// Returns `true` if the command may run again with `--ignore-formatted`. A script that tests for `meta.properties` is
/// assumed not to run the command again.
fn may_skip_formatted_dirs(command: &FormatCall) -> bool {
    command.has_unknown_argument || (command.ignore_formatted.is_some() && !command.mentions_meta_properties)
}
