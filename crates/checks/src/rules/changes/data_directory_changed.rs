//! KL952: a node no longer finds a directory in which it has data.

use super::advice::{LEAVE_SHARED_DIR, NEW_CLUSTER, tools_before, while_stopped};
use super::image_family_changed;
use super::repairs::Repairs;
use super::view::{ChangedDirs, Pair};
use crate::rules::platform::wording::generated::{Part, input_of, workload_name};
use crate::rules::prelude::*;
use model::storage::disks::{DataDir, Disk};
use model::storage::mounts::is_at_or_below;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    // A directory with wrong ids must not be kept or copied.
    let repairs = Repairs::of(cx);
    let pairs = cx.pairs_with_data().filter(|pair| !repairs.has_wrong_disk(pair.new));
    out.extend(pairs.filter_map(|pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: Pair<'_>) -> Option<Finding> {
    // KL959 and KL955 report these.
    if pair.changes_mode() || image_family_changed::judge(cx, pair).is_some() {
        return None;
    }

    let ChangedDirs { lost, added } = cx.changed_dirs(pair);
    let from = lost.iter().find(|dir| dir.may_last())?;
    let dirs = cx.model.data_dirs(pair.new);
    let successor = match dirs.iter().find(|dir| dir.has_metadata) {
        Some(metadata_dir) if !from.has_partitions => Some(metadata_dir),
        _ => added.iter().find(|dir| dir.has_partitions),
    };

    let finding = match successor {
        Some(to) => moved(pair.new, from, to).advise(keep_or_move(cx, pair, from, to)),
        None => dropped(cx, pair, from, dirs.first()?),
    };
    Some(finding.node(pair.new).key(if from.has_partitions { "log.dirs" } else { "metadata.log.dir" }))
}

/// Another directory takes the place of `from`.
fn moved(new: &Node, from: &DataDir<'_>, to: &DataDir<'_>) -> Finding {
    let content = if from.has_partitions { "data" } else { "metadata log" };
    let remark = if to.lasts() { "" } else { ", where files may be lost at a restart" };
    let message = format!("the {content} directory of {new} changes from {from} to {to}{remark}");

    // If the path is the same, it is the mount that has changed.
    let finding = match to.mount.map(|mount| &mount.source) {
        Some(MountSource::Volume(name) | MountSource::Bind(name, _)) if to.path == from.path => {
            Finding::at(Code::KL952, name.slice(), message)
        }
        _ => Finding::new(Code::KL952, to.set.unwrap_or(new.anchor), message),
    };

    let outcome = if to.disk == Disk::Temporary {
        format!("The node starts without its {content}.")
    } else if contains(to, from) {
        "Kafka takes the old directory in there for a partition, and does not start.".to_owned()
    } else {
        format!("Nothing moves the files, so the node starts without its {content}, or not at all.")
    };
    finding.label(format!("was {from}")).help(outcome)
}

fn contains(outer: &DataDir<'_>, inner: &DataDir<'_>) -> bool {
    outer.disk == inner.disk && (outer.inside.is_empty() || is_at_or_below(&inner.inside, &outer.inside))
}

/// How the node gets back to the old place, or the data to the new one.
fn keep_or_move(cx: &OneChange<'_>, pair: Pair<'_>, from: &DataDir<'_>, to: &DataDir<'_>) -> Advice {
    match (&from.disk, &to.disk) {
        _ if cx.before.health.has_any(pair.old.at, &[Code::KL302]) => LEAVE_SHARED_DIR.into(),
        (_, Disk::Temporary) => keep_disk(cx, pair.new, from).into(),
        (Disk::Claim(old), Disk::Claim(new)) if old != new => {
            let keep = keep_names(cx, pair, old, new).unwrap_or_else(|| keep_disk(cx, pair.new, from));
            format!("{keep} If the cluster must move, {NEW_CLUSTER}").into()
        }
        (Disk::Volume(old), Disk::Volume(new)) if from.inside == to.inside => {
            let remark = remark_on_project(from, to);
            let keep = format!("{remark}Keep the old volume; `name: {old}` in its declaration does that.");
            let copy =
                format!("Run `docker run --rm -v {old}:/from:ro -v {new}:/to alpine cp -a /from/. /to`.");
            Advice::from(keep).then("Or copy it:").then(Advice::Steps(while_stopped(pair.new, [copy.into()])))
        }
        _ => {
            let work = if !from.has_partitions && to.has_partitions {
                format!("Move the folder __cluster_metadata-0 from {from} to {to}.")
            } else {
                format!("Move everything from {from} to {to}, with meta.properties and the same owner.")
            };
            let steps = while_stopped(pair.new, [work.into()]);
            let keep = format!("{}Keep the old directory, or move it:", remark_on_folder(from, to));
            Advice::from(keep).then(Advice::Steps(steps))
        }
    }
}

fn keep_disk(cx: &OneChange<'_>, new: &Node, dir: &DataDir<'_>) -> String {
    match input_of(cx, new, Part::Disk) {
        Some(input) => format!("Keep the old directory, and leave {input} unchanged."),
        None => format!("Keep {dir}."),
    }
}

/// The advice if a claim, written as `namespace/name`, only changes because something else is renamed.
fn keep_names(cx: &OneChange<'_>, pair: Pair<'_>, old_claim: &str, new_claim: &str) -> Option<String> {
    let mut sentences = Vec::new();

    let old_workload = cx.before.model.process_of(pair.old)?.name.as_str();
    let is_renamed = cx.process_of(pair.new)?.name.as_str() != old_workload;
    if is_renamed && old_claim.contains(&format!("-{old_workload}-")) {
        let name = workload_name(cx, pair.new);
        sentences.push(format!("The claims are named after {old_workload}, so keep {name}."));
    }

    if let (Some((was, _)), Some((is, _))) = (old_claim.split_once('/'), new_claim.split_once('/'))
        && was != is
    {
        sentences.push(format!(
            "A pod can only use the claims in its own namespace, so keep the namespace {was}."
        ));
    }

    if sentences.is_empty() { None } else { Some(sentences.join(" ")) }
}

/// The name of a volume starts with that of its project, which the files may not have.
fn remark_on_project(from: &DataDir<'_>, to: &DataDir<'_>) -> &'static str {
    if key_in_project(from).is_some() && key_in_project(from) == key_in_project(to) {
        return "A Compose project without a name has that of its folder: if that is the new name where it \
                runs, nothing changes. ";
    }
    match &from.disk {
        Disk::Volume(name) if name.contains(HOLE) => {
            "Write the name of the project in place of …; `docker volume ls` shows it. "
        }
        _ => "",
    }
}

/// The same relative path leads elsewhere if its file has moved.
fn remark_on_folder(from: &DataDir<'_>, to: &DataDir<'_>) -> String {
    match (from.mount.map(|mount| &mount.source), to.mount.map(|mount| &mount.source)) {
        (Some(MountSource::Bind(was, old)), Some(MountSource::Bind(is, new)))
            if was.as_str() == is.as_str() && old != new =>
        {
            format!(
                "{is} is relative to a file that has moved, and a checkout does not take the data along. "
            )
        }
        _ => String::new(),
    }
}

/// `data` for the volume `shop_data`; `None` if the files fix its whole name.
fn key_in_project<'m>(dir: &DataDir<'m>) -> Option<&'m str> {
    match (&dir.mount?.source, &dir.disk) {
        (MountSource::Volume(key), Disk::Volume(name)) if name.ends_with(&format!("_{key}")) => {
            Some(key.as_str())
        }
        _ => None,
    }
}

/// The node has one directory less.
fn dropped(
    cx: &OneChange<'_>,
    Pair { old, new }: Pair<'_>,
    dir: &DataDir<'_>,
    kept: &DataDir<'_>,
) -> Finding {
    let plan = format!("whose log_dirs move every partition from {} to {}", dir.path, kept.path);
    let mut steps = vec![tools_before(cx, old).run(Task::Reassign { plan })];
    if dir.has_metadata {
        let work = format!("Move the folder __cluster_metadata-0 to {}.", kept.path);
        steps.extend(while_stopped(new, [work.into()]));
    } else {
        steps.push(Advice::Apply(new.at, Apply::Rolling));
    }

    let message = format!("{dir} is no longer a data directory of {new}");
    Finding::new(Code::KL952, kept.set.unwrap_or(new.anchor), message)
        .label(format!("had {} too", dir.path))
        .help(
            "Its partitions are created again, empty, and those without another replica are lost. Empty it \
             first:",
        )
        .advise(Advice::Steps(steps))
}
