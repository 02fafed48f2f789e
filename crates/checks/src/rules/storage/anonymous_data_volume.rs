//! KL611: a cluster node whose data is neither in a named volume nor in a claim.

use crate::base::faults::temporary_data::ClusterPurpose;
use crate::base::prelude::*;
use crate::base::wording::keep_disk::terms;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::dirs::StorageDir;

/// A node whose data goes with its container.
struct Lost<'m> {
    node: &'m Node,
    dirs: Vec<StorageDir<'m>>,
    /// Where the first of them is.
    place: &'static str,
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let lost: Vec<Lost<'_>> = cx.members().filter_map(|node| lost(cx, node)).collect();
    if lost.is_empty() {
        return;
    }
    let kept = cx.members().find(|node| keeps_all(cx, node));
    let purpose = ClusterPurpose::of(cx, cx.cluster);

    if cx.cluster.nodes.len() < 2 && !cx.model.spans_machines(cx.cluster) {
        // A single node without a volume is nearly always a throwaway, unless it is to start with its machine.
        if cx.members().all(|node| starts_with_machine(cx, node)) {
            out.extend(finding(cx, &lost, kept).map(|finding| finding.severity(Severity::Info)));
        }
    } else if kept.is_some() {
        out.extend(finding(cx, &lost, kept));
    } else if purpose != ClusterPurpose::Trial {
        out.extend(finding(cx, &lost, kept).map(|finding| purpose.grade(finding)));
    }
}

fn starts_with_machine(cx: &Context<'_>, node: &Node) -> bool {
    let restart = cx.process_of(node).and_then(|process| process.restart.as_ref()?.known_str());
    matches!(restart, Some("always" | "unless-stopped"))
}

/// The container of a node, if its mounts show what becomes of the data.
fn container<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m Process> {
    // An operator mounts the storage that its resource names, and some images choose their own directories.
    let is_managed = node.operator_member.is_some()
        || matches!(node.image.facts.log_dirs, LogDirs::ChosenAtStart | LogDirs::Overwritten);
    if is_managed || !node.is_kraft() {
        return None;
    }
    cx.process_of(node).filter(|process| !process.has_unknown_mount())
}

fn keeps_all(cx: &Context<'_>, node: &Node) -> bool {
    let (Some(process), Some(dirs)) = (container(cx, node), node.data_dirs()) else { return false };
    dirs.iter().all(|dir| matches!(node.backing_of(process, dir.path), DirectoryBacking::Named))
}

fn lost<'m>(cx: &Context<'m>, node: &'m Node) -> Option<Lost<'m>> {
    let process = container(cx, node)?;
    let dirs = node.dirs_lost_with_container(process)?;
    let place = match node.backing_of(process, dirs.first()?.path) {
        DirectoryBacking::Container => "in the container itself",
        _ => terms(cx, node).unnamed,
    };
    Some(Lost { node, dirs, place })
}

fn finding(cx: &OneCluster<'_>, lost: &[Lost<'_>], kept: Option<&Node>) -> Option<Finding> {
    let (first, others) = lost.split_first()?;
    let (dir, terms) = (first.dirs.first()?, terms(cx, first.node));

    let names = join_nodes(lost.iter().map(|one| one.node));
    let keep = if others.is_empty() { "keeps its" } else { "keep their" };
    let message = format!("{names} {keep} data {}, so {} loses it", first.place, terms.loss);
    let who = if lost.len() == cx.cluster.nodes.len() { "The whole cluster" } else { "Such a node" };
    let mut finding = Finding::new(Code::KL611, first.node.anchor, message)
        .label(format!("data in {}", dir.path))
        .related_if(dir.value_span, "the data is written here")
        .help(format!("{who} then starts empty."))
        .advise(Advice::keep_disk(first.node, &first.dirs, None))
        .precaution(terms.precaution)
        .key("log.dirs");

    if others.iter().any(|other| other.node.anchor != first.node.anchor) {
        finding = finding.advise(format!("Give each of the others {} of its own.", terms.volume));
    }
    for Lost { node, place, .. } in lost {
        finding = finding.node(node).related(node.anchor, format!("data {place} too"));
    }
    Some(
        finding
            .related_if(kept.map(|node| node.anchor), format!("by contrast, this node has {}", terms.volume)),
    )
}
