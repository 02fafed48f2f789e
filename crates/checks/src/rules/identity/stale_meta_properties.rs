//! KL134: a formatted directory whose `meta.properties` does not match its node.
//!
//! Sources: `BrokerMetadataCheckpoint` (up to 3.6), `MetaPropertiesEnsemble` (3.7 and later), and booted clusters.

use super::cluster_ids::source;
use crate::base::lookups::format_refusals;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_model::MetaProperties;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    for (i, meta) in node.meta_properties.iter().enumerate() {
        one(cx, meta, out);
        for other in node.meta_properties.iter().take(i) {
            two(node, other, meta, out);
        }
    }

    // A format command with --ignore-formatted formats the missing directories.
    let completes = node.format_calls.iter().any(|f| f.ignore_formatted.is_some());
    if completes {
        return;
    }

    for dir in &node.unformatted_dirs {
        missing(node, dir, out);
    }
}

fn is_v0(meta: &MetaProperties) -> bool {
    meta.version.as_ref().is_none_or(|v| v.as_str().trim() == "0")
}

fn push(out: &mut Sink, node: &Node, refusing: VersionSet, finding: Finding) {
    // If a format command in the files refuses the directory, the finding is reported there.
    let refusing = refusing.without(format_refusals::notices(node));
    out.extend(refusal(node, refusing, RefusedBy::Broker, finding));
}

/// In a pasted text, the folder has no name.
fn directory(cx: &Context<'_>, meta: &MetaProperties) -> String {
    match path::parent(cx.sources.name(meta.file)) {
        folder if folder.is_empty() || cx.is_picked(meta.file) => "this directory".to_owned(),
        folder => format!("the directory {folder}"),
    }
}

fn one(cx: &OneNode<'_>, meta: &MetaProperties, out: &mut Sink) {
    let node = cx.node;
    if !node.is_kraft() {
        return;
    }

    let start = Span { file: meta.file, start: 0, end: 0 };
    let why = "The directory was formatted for another node or cluster.";
    let advice = "Point the node to its own directory, or correct the setting. If the id on the disk is the wrong one, \
                  follow `kraftlint explain KL975`.";
    // A file without any of these keys may be something else.
    let says = [&meta.version, &meta.node_id, &meta.broker_id].into_iter().any(Option::is_some);
    if meta.cluster_id.is_none() && says {
        push(
            out,
            node,
            VersionSet::all(),
            Finding::new(Code::KL134, start, "meta.properties has no cluster.id")
                .label("cluster.id is missing")
                .help("Kafka rejects a directory without a cluster id.")
                .advise("Add the line cluster.id= with the id of the cluster.")
                .key("cluster.id")
                .breaks(&[FoundingCheck::ClusterId]),
        );
    }

    let v0 = is_v0(meta);
    let stored = if v0 { meta.broker_id.as_ref().or(meta.node_id.as_ref()) } else { meta.node_id.as_ref() };
    if let (Some(stored), Some(setting)) = (stored, node.id_setting())
        && let (Some(a), Some(b)) = (stored.known_str(), setting.value.known_str())
        && a.trim() != b.trim()
    {
        push(
            out,
            node,
            VersionSet::all(),
            Finding::at(
                Code::KL134,
                stored.slice().trim(),
                format!(
                    "{} was formatted for node {}, but {node} is node {}",
                    directory(cx, meta),
                    a.trim(),
                    b.trim()
                ),
            )
            .label("written when the directory was formatted")
            .related_value(setting.value.slice().trim(), "the configured id")
            .help(why)
            .advise(advice)
            .key("node.id")
            .breaks(&[FoundingCheck::NodeIds]),
        );
        return;
    }

    // A broker migrated from ZooKeeper keeps its version 0 file, which 3.4 and later accept.
    if v0 && meta.broker_id.is_some() && node.roles().is_some() {
        let span = meta.version.as_ref().map_or(start, Text::span);
        push(
            out,
            node,
            VersionSet::before((3, 4, 0)),
            Finding::new(Code::KL134, span, "meta.properties has version 0, so it belongs to a ZooKeeper-mode broker")
                .label("KRaft nodes up to 3.3 need version 1")
                .help(
                    "If the directory holds no data, move its files aside and format it with kafka-storage format. Otherwise upgrade first: only \
                     Kafka 3.4 to 3.9 can migrate a broker from ZooKeeper.",
                )
                .key("version"),
        );
    }

    // Bitnami's scripts use the id on the disk and ignore the variable.
    if node.image.family() == kraftlint_knowledge::image::Family::Bitnami {
        return;
    }

    let configured = node.cluster_ids.iter().find(|id| id.source == IdSource::Variable);
    if let (Some(stored), Some(id)) = (&meta.cluster_id, configured)
        && let (Some(a), IdValue::Known(value)) = (stored.known_str(), &id.value)
    {
        let wanted = value.known_str().map(str::trim);
        let canonical = wanted.and_then(|w| kraftlint_knowledge::kafka::cluster_id::canonical(w).ok());
        if wanted.is_some_and(|w| w != a.trim()) && canonical.as_deref() != Some(a.trim()) {
            // The format command of the image compares the ids, not the server. `format_command` covers commands in the files.
            let finding = Finding::at(
                Code::KL134,
                stored.slice().trim(),
                format!(
                    "{} was formatted for cluster {}, but {node} is set to use {}",
                    directory(cx, meta),
                    a.trim(),
                    wanted.unwrap_or("")
                ),
            )
            .label("written when the directory was formatted")
            .related_value(value.slice().trim(), source(id))
            .help(why)
            .advise(advice)
            .key("cluster.id")
            .breaks(&[FoundingCheck::ClusterId]);
            out.extend(refusal(node, VersionSet::since((3, 7, 0)), RefusedBy::Format, finding));
        }
    }
}

fn missing(node: &Node, dir: &str, out: &mut Sink) {
    let keys = ["log.dirs", "log.dir", "metadata.log.dir"];
    let found = keys.iter().filter_map(|k| node.settings.get(k)).find_map(|s| {
        let element =
            list::non_empty_elements(s.value.slice()).find(|e| e.as_str().trim_end_matches('/') == dir)?;
        Some((s.key(), element))
    });
    let Some((key, element)) = found else { return };
    let message = format!("the log directory {dir} of {node} is not formatted, although another one is");
    let finding = Finding::at(Code::KL134, element, message)
    .label("has no meta.properties")
    .help(
        "Kafka refuses to start if one of its log directories has no meta.properties. Run the node's kafka-storage format command \
         again with --ignore-formatted added, or remove the directory from the list.",
    )
    .key(key)
    .related_if(node.meta_properties.first().and_then(|m| m.cluster_id.as_ref()).map(|id| id.slice().trim()), "a formatted directory of the same node");
    push(out, node, VersionSet::all(), finding);
}

fn two(node: &Node, a: &MetaProperties, b: &MetaProperties, out: &mut Sink) {
    if let (Some(x), Some(y)) = (&a.cluster_id, &b.cluster_id)
        && let (Some(s), Some(t)) = (x.known_str(), y.known_str())
        && s.trim() != t.trim()
    {
        push(
            out,
            node,
            VersionSet::all(),
            Finding::at(
                Code::KL134,
                y.slice().trim(),
                format!(
                    "two log directories of {node} belong to different clusters, {} and {}",
                    s.trim(),
                    t.trim()
                ),
            )
            .label("a different cluster id")
            .related_value(x.slice().trim(), "the other directory")
            .help("Kafka refuses to start unless all log directories of a node have the same cluster id.")
            .advise("Remove the directory of the other cluster from log.dirs.")
            .key("cluster.id")
            .breaks(&[FoundingCheck::ClusterId]),
        );
    }
    if let (Some(x), Some(y)) = (&a.directory_id, &b.directory_id)
        && x.known_str().is_some_and(|s| Some(s.trim()) == y.known_str().map(str::trim))
    {
        push(
            out,
            node,
            VersionSet::since((3, 7, 0)),
            Finding::at(
                Code::KL134,
                y.slice().trim(),
                format!("two log directories of {node} have the same directory.id"),
            )
            .label("the same id")
            .related_value(x.slice().trim(), "the other directory")
            .help("Kafka refuses to start, because one directory is a copy of the other.")
            .advise("Remove the copy from log.dirs, or delete its directory.id line if it has no partitions.")
            .key("directory.id"),
        );
    }
}
