//! KL952 for a node whose `log.dirs` contains an unknown variable, as in `${DATA}/kafka`.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::advice::TO_MOVE;
use crate::rules::changes::undo::accept_if_new_place_has;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::partly_known::normalise;

pub(super) fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old, new } = pair;
    let are_paths_known = !cx.before.model.data_dirs(old).is_empty() && !cx.model.data_dirs(new).is_empty();
    if are_paths_known || pair.changes_mode() {
        return None;
    }

    let (old_dirs, new_dirs) = (cx.before.model.dirs_with_variables(old), cx.model.dirs_with_variables(new));
    let has_same_mounts = has_same_data_mounts(cx, pair);
    let differ = |was: &DataDir<'_>, is: &DataDir<'_>| match (&was.disk, &is.disk) {
        // `${DATA}/a` may be on any mount of the container, but it is never `${DATA}/b`.
        (Disk::Unknown, Disk::Unknown) => has_same_mounts && has_other_path(was, is),
        _ => was.may_be_persistent() && was.holds_same_files(is) == Some(false),
    };
    let is_lost =
        |was: &&DataDir<'_>| was.path.contains([HOLE, '$', '{']) && new_dirs.iter().all(|is| differ(was, is));
    let from = old_dirs.iter().find(is_lost)?;
    let is_added = |is: &&DataDir<'_>| old_dirs.iter().all(|was| was.holds_same_files(is) != Some(true));
    let to = new_dirs.iter().find(is_added);

    let content = if from.has_partitions { "data" } else { "metadata log" };
    let message = match to {
        Some(to) => format!("the {content} directory of {new} changes from {from} to {to}"),
        None => format!("{from} is no longer a data directory of {new}"),
    };
    let finding = Finding::new(Code::KL952, place_to_change(from, to.or(new_dirs.first())?)?, message)
        .label(format!("was {from}"))
        .help(format!("Nothing moves the files, so the node starts without its {content}, or not at all."))
        .advise(accept_if_new_place_has("data"))
        .advise("Otherwise, undo this edit to keep the old directory.")
        .advise(TO_MOVE);
    Some(finding.node(new).key(if from.has_partitions { "log.dirs" } else { "metadata.log.dir" }))
}

/// Whether the container has a volume or a host folder, and mounts the same ones in both revisions.
fn has_same_data_mounts(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    let old_mounts = writable_mounts(&cx.before.model, old);
    !old_mounts.is_empty() && old_mounts == writable_mounts(cx.model, new)
}

/// The source and the target of each mount that can hold data.
fn writable_mounts<'m>(model: &'m Model, node: &Node) -> Vec<(&'m str, &'m str)> {
    let mounts = model.process_of(node).into_iter().flat_map(|process| &process.mounts);
    let writable = mounts.filter(|mount| !mount.read_only);
    writable.filter_map(|mount| Some((source_of(mount)?.as_str(), mount.path()))).collect()
}

fn source_of(mount: &Mount) -> Option<&Text> {
    match &mount.source {
        MountSource::Bind(source, _) | MountSource::Volume(source) | MountSource::Variable(source) => {
            Some(source)
        }
        _ => None,
    }
}

fn has_other_path(was: &DataDir<'_>, is: &DataDir<'_>) -> bool {
    was.references == is.references && normalise(was.path) != normalise(is.path)
}

/// If the path is the same, it is the mount that has changed.
fn place_to_change(from: &DataDir<'_>, to: &DataDir<'_>) -> Option<Span> {
    let source = to.mount.and_then(source_of).filter(|_| to.path == from.path);
    source.map(Text::span).or(to.value_span)
}
