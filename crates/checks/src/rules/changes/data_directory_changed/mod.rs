//! KL952: a node no longer finds a directory in which it has data.

mod declared_volume;
mod options;
mod project_option;
mod variable_in_path;

use super::advice::TO_MOVE;
use super::image_family_changed;
use super::own_disk::unnamed_volume;
use super::repairs::RepairedNodes;
use super::together::once_per_place;
use super::undo::{EVEN_AS_UNDO, accept_if_data_is_in, accept_if_own_disk, accept_if_unused};
use crate::base::changes::view::{ChangedDirs, NodePair};
use crate::base::prelude::*;
use crate::base::wording::{old_disks, old_place};
use kraftlint_model::compose::project_name::NameSource;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::mounts::is_at_or_below;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    // A directory with wrong ids must not be kept or copied.
    let repairs = RepairedNodes::of(cx);

    let mut of_commands = Vec::new();
    for pair in cx.pairs_with_data().filter(|pair| !repairs.has_wrong_disk(pair.new)) {
        match options::judge(cx, pair).or_else(|| declared_volume::judge(cx, pair)) {
            Some(finding) => of_commands.push(finding),
            None => match judge(cx, pair) {
                Some(finding) => out.push(finding),
                None => of_commands.extend(project_option::judge(cx, pair)),
            },
        }
    }
    out.extend(once_per_place(of_commands));
    out.extend(cx.pairs().filter_map(|pair| variable_in_path::judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    // KL959 and KL955 report these.
    if pair.changes_mode() || image_family_changed::judge(cx, pair).is_some() {
        return None;
    }

    let ChangedDirs { lost, added } = cx.changed_dirs(pair);
    let dirs = cx.model.data_dirs(pair.new);
    let from =
        &lost.into_iter().find(DataDir::may_be_persistent).or_else(|| left_to_metadata(cx, pair, &dirs))?;
    let successor = match dirs.iter().find(|dir| dir.has_metadata) {
        Some(metadata_dir) if !from.has_partitions => Some(metadata_dir),
        _ => added.iter().find(|dir| dir.has_partitions),
    };

    let finding = match successor {
        Some(to) => moved(cx, pair, from, to),
        None => dropped(pair.new, from, dirs.first()?),
    };
    let mut advice = match cx.before.health.has_any(pair.old.node_ref, &[Code::KL302]) {
        true => undo_or_leave_shared(pair.new).into(),
        false => undo_or_keep(cx, pair, from, successor).then(TO_MOVE),
    };
    // Whoever moves the data stops the node first.
    if old_disks::deleted_with_replicas(&cx.before.model, pair.old).is_some() {
        advice = advice
            .then("Read it first: with whenScaled set to Delete, stopping the pods deletes their claims.");
    }
    Some(finding.advise(advice).node(pair.new).key(if from.has_partitions {
        "log.dirs"
    } else {
        "metadata.log.dir"
    }))
}

/// Moving or emptying a shared directory would take the data of the other node.
fn undo_or_leave_shared(new: &Node) -> String {
    format!(
        "Another node had the same directory. {} Otherwise leave the shared one to the node whose id is in its \
         meta.properties, and format an empty directory for the other.",
        accept_if_own_disk(new)
    )
}

/// Whether `to` goes with its container, so that it cannot have data from before a mistake.
fn starts_empty(cx: &OneChange<'_>, pair: NodePair<'_>, to: &DataDir<'_>) -> bool {
    to.disk == Disk::Temporary
        && !to.may_be_persistent()
        && unnamed_volume(cx, pair).is_none_or(|kept| kept.path != to.path)
}

fn undo_or_keep(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    from: &DataDir<'_>,
    successor: Option<&DataDir<'_>>,
) -> Advice {
    let undo = match successor {
        Some(to) if starts_empty(cx, pair, to) => return old_place::keep(cx, pair, from, ""),
        Some(to) => accept_if_data_is_in(cx, pair.old, from, to),
        None => accept_if_unused(cx, pair.old, from),
    };
    Advice::from(undo).then(old_place::keep(cx, pair, from, "Otherwise,"))
}

/// Another directory takes the place of `from`.
fn moved(
    cx: &OneChange<'_>,
    NodePair { old, new }: NodePair<'_>,
    from: &DataDir<'_>,
    to: &DataDir<'_>,
) -> Finding {
    let content = if from.has_partitions { "data" } else { "metadata log" };
    let remark = if to.is_persistent() { "" } else { ", where files may be lost at a restart" };
    let was_guessed = cx.before.model.has_guessed_name(old, from);
    let guess = if was_guessed || cx.model.has_guessed_name(new, to) { options::GUESS } else { "" };
    let message = format!("the {content} directory of {new} changes from {from} to {to}{remark}{guess}");

    // If the path is the same, it is the mount that has changed.
    let finding = match to.mount.map(|mount| &mount.source) {
        Some(MountSource::Volume(name) | MountSource::Bind(name, _) | MountSource::Variable(name))
            if to.path == from.path =>
        {
            Finding::at(Code::KL952, name.slice(), message)
        }
        _ => Finding::new(Code::KL952, to.value_span.unwrap_or(new.anchor), message),
    };

    let outcome = if starts_empty(cx, NodePair { old, new }, to) {
        format!("The node starts without its {content}, {EVEN_AS_UNDO}.")
    } else if to.disk == Disk::Temporary {
        format!("The node starts without its {content}.")
    } else if contains(to, from) {
        "Kafka treats the old directory inside it as a partition, and fails to start.".to_owned()
    } else {
        format!("Nothing moves the files, so the node starts without its {content}, or not at all.")
    };
    let label = match was_guessed {
        false => format!("was {from}"),
        true if from.path != to.path => format!("was {}", from.path),
        true => "may not have the old data".to_owned(),
    };
    let mut finding = finding.label(label).help(outcome);
    if let Some((place, old_folder)) = other_folder_on_host(cx, NodePair { old, new }) {
        finding.push_related(
            place,
            format!("Compose names the project after this folder, which was {old_folder}"),
        );
    }
    finding
}

/// Where a script now runs the project in a folder that gives it another name, and the folder that it had.
fn other_folder_on_host<'m>(
    cx: &OneChange<'m>,
    NodePair { old, new }: NodePair<'_>,
) -> Option<(Span, &'m str)> {
    let (was, is) = (cx.before.model.project_name(old)?, cx.model.project_name(new)?);
    if was.name == is.name || [was, is].iter().any(|project| project.source != NameSource::HostFolder) {
        return None;
    }
    Some((is.host_launch.as_ref()?.place, &was.host_launch.as_ref()?.folder))
}

fn contains(outer: &DataDir<'_>, inner: &DataDir<'_>) -> bool {
    outer.disk == inner.disk
        && inner.references.starts_with(&outer.references)
        && (outer.path_on_disk.is_empty() || is_at_or_below(&inner.path_on_disk, &outer.path_on_disk))
}

/// The node has one directory less for its partitions.
fn dropped(new: &Node, dir: &DataDir<'_>, kept: &DataDir<'_>) -> Finding {
    let outcome = match dir.has_metadata {
        true => "The node starts without the partitions and the metadata log in it.",
        false => "Its partitions are created again, empty, and those without another replica are lost.",
    };
    let message = format!("{dir} is no longer a data directory of {new}");
    Finding::new(Code::KL952, kept.value_span.unwrap_or(new.anchor), message)
        .label(format!("had {} too", dir.path))
        .help(outcome)
}

/// A directory with partitions that only stays for the metadata log.
fn left_to_metadata<'m>(cx: &OneChange<'m>, pair: NodePair<'m>, dirs: &[DataDir<'_>]) -> Option<DataDir<'m>> {
    if !pair.new.is_broker() {
        return None;
    }
    let own = dirs.iter().find(|dir| !dir.has_partitions)?;
    let mut earlier = cx.before.model.data_dirs(pair.old).into_iter();
    let was = earlier.find(|was| was.has_partitions && was.holds_same_files(own) == Some(true))?;
    Some(DataDir { has_metadata: false, ..was })
}
