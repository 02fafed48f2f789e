//! Where a command sees the data directories of a node, and whether it deletes one.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::deploy_effects::DataErasure;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::mounts::is_at_or_below;

/// A lasting data directory, as a command sees it.
pub(super) struct VisibleDataDir<'m> {
    path: String,
    for_kafka: &'m str,
}

impl VisibleDataDir<'_> {
    /// May this absolute path or pattern mean the directory, one above it, or a file in it?
    pub(super) fn may_be_meant_by(&self, pattern: &str) -> bool {
        let start = pattern.split(['*', '?', '[', '{']).next().unwrap_or_default();
        self.path.starts_with(start) || is_at_or_below(start, &self.path)
    }
}

/// What it means for these `dirs` that `folder` is removed, or all that is in it.
pub(super) fn erased_by(folder: &str, place: Span, dirs: &[VisibleDataDir<'_>]) -> Option<DataErasure> {
    let folder = folder.trim_end_matches("/*").trim_end_matches('/');
    if !folder.starts_with('/') || folder.contains(kraftlint_reading::text::HOLE) {
        return None;
    }
    let dir = dirs.iter().find(|dir| is_at_or_below(&dir.path, folder))?;
    Some(DataErasure { place, dir: dir.for_kafka.to_owned() })
}

/// The first of these commands that certainly deletes one of the `dirs`.
pub(super) fn first_erasure(commands: &[Command], dirs: &[VisibleDataDir<'_>]) -> Option<DataErasure> {
    let mut certain = commands.iter().filter(|command| !command.is_conditional && command.hosts.is_empty());
    certain.find_map(|command| {
        harm::removed_folders(command)
            .iter()
            .find_map(|folder| erased_by(folder.as_str(), command.span, dirs))
    })
}

pub(super) fn on_machine<'m>(model: &'m Model, node: &'m Node) -> Vec<VisibleDataDir<'m>> {
    seen(&model.data_dirs(node), |dir| (dir.disk == Disk::Machine).then(|| dir.inside.clone()))
}

pub(super) fn seen<'m>(
    dirs: &[DataDir<'m>],
    path: impl Fn(&DataDir<'_>) -> Option<String>,
) -> Vec<VisibleDataDir<'m>> {
    let lasting = dirs.iter().filter(|dir| dir.lasts());
    lasting.filter_map(|dir| Some(VisibleDataDir { path: path(dir)?, for_kafka: dir.path })).collect()
}

pub(super) fn in_init_container(own: &Process, init: &Process, dir: &DataDir<'_>) -> Option<String> {
    let mount = dir.mount?;
    let (_, volume) = own.shared_volumes.iter().find(|(target, _)| target == mount.path())?;
    let in_volume = path::join(volume, dir.below_mount());

    let mut volumes =
        init.shared_volumes.iter().map(|(target, folder)| (target, folder.trim_end_matches('/')));
    let (target, folder) = volumes.find(|(_, folder)| is_at_or_below(&in_volume, folder))?;
    Some(format!("{target}{}", in_volume.strip_prefix(folder)?))
}

pub(super) fn in_other_service(other: &Process, dir: &DataDir<'_>) -> Option<String> {
    let own = &dir.mount?.source;
    let is_same = |mount: &&Mount| match (own, &mount.source) {
        (MountSource::Volume(own), MountSource::Volume(theirs)) => own.as_str() == theirs.as_str(),
        (MountSource::Bind(_, Some(own)), MountSource::Bind(_, Some(theirs))) => own == theirs,
        _ => false,
    };
    let mount = other.mounts.iter().filter(|mount| !mount.read_only).find(is_same)?;
    Some(path::join(mount.path(), dir.below_mount()))
}
