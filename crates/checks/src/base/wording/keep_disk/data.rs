//! Describes the data directories that should become persistent, and builds the settings that move them.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::moved_dirs::move_dirs;
use crate::base::finding::advice::KeepDisk;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_knowledge::image::{BITNAMI_DATA_FOLDER, DataKind};
use kraftlint_model::storage::mounts::is_at_or_below;

/// The folder to suggest on a host, or if the image has no known data folder.
pub(super) const DEFAULT_DATA_FOLDER: &str = "/var/lib/kafka";

/// The data directories of a node that should become persistent.
pub(super) struct KeptDirectories<'a> {
    pub(super) node: &'a Node,
    pub(super) form: ConfigForm,
    /// The paths of the directories. Empty if they are unknown.
    pub(super) dirs: &'a [String],
    /// The mount path of the volume that the user intended for the directories, if there is one.
    pub(super) intended_mount: Option<&'a str>,
    /// Whether the intended volume is mounted over the programs of the image.
    hides_image_programs: bool,
}

impl<'a> KeptDirectories<'a> {
    /// Returns the directories of `disk`, or `None` if its node is not in the model.
    pub(super) fn new(cx: &Context<'a>, disk: &'a KeepDisk) -> Option<KeptDirectories<'a>> {
        let node = cx.model.node(disk.node)?;
        Some(KeptDirectories {
            node,
            form: ConfigForm::for_node(cx, node),
            dirs: &disk.dirs,
            intended_mount: disk.volume.as_deref(),
            hides_image_programs: disk.hides_image_programs,
        })
    }

    /// Returns `true` if the volume at `target` hides the programs of the image, so that it must be mounted elsewhere.
    pub(super) fn hides_programs_at(&self, target: &str) -> bool {
        self.hides_image_programs && self.intended_mount == Some(target)
    }

    /// Returns where to mount a new volume: the folder in which the image expects data.
    pub(super) fn data_folder(&self) -> &str {
        match (self.node.image.facts.data_folder, self.dirs) {
            (Some(data), _) => data.folder,
            // It is unknown how this image accepts another path, so the volume goes where the data already is.
            (None, [only]) => only,
            (None, _) => DEFAULT_DATA_FOLDER,
        }
    }

    /// Returns the subfolder of the intended volume in which Bitnami's image has left the data: `data` for a volume at
    /// `/bitnami/kafka`. Returns `None` if the volume is mounted elsewhere, or if the node still has that image.
    pub(super) fn subfolder_of_bitnami(&self) -> Option<&'static str> {
        let subfolder = BITNAMI_DATA_FOLDER.strip_prefix(self.intended_mount?)?.strip_prefix('/')?;
        let is_elsewhere = self.data_folder() != BITNAMI_DATA_FOLDER && !self.hides_image_programs;
        is_elsewhere.then_some(subfolder)
    }

    /// Returns `true` if the image declares a volume below `target`, which hides that part of a volume mounted at
    /// `target`.
    pub(super) fn has_image_volume_below(&self, target: &str) -> bool {
        self.node.image_volumes().any(|path| path != target && is_at_or_below(path, target))
    }

    /// Returns `true` if every directory is at or below `folder`.
    pub(super) fn are_all_below(&self, folder: &str) -> bool {
        self.dirs.iter().all(|dir| is_at_or_below(dir, folder))
    }

    /// Returns advice that gives each directory its own subfolder of `folder`, unless it has one. It starts with
    /// `lead`.
    pub(super) fn move_below(&self, folder: &str, lead: &str) -> Advice {
        move_dirs(self.node, lead, |dir| {
            // A directory at `folder` itself would contain the other directories.
            if dir == folder {
                return Some(format!("{folder}/logs"));
            }
            let stays = is_at_or_below(dir, folder) || !self.dirs.iter().any(|path| path == dir);
            (!stays).then(|| format!("{folder}/{}", self.subfolder_name(dir)))
        })
    }

    /// Returns advice that moves the directories into `folder`, or `None` if they are there already, or if the node's
    /// list of data directories is unknown.
    ///
    /// A single directory becomes `folder` itself, so `folder` must not contain a `lost+found`.
    pub(super) fn move_to(&self, folder: &str) -> Option<Advice> {
        if self.dirs.is_empty() {
            return Some(self.point_to(folder));
        }
        if self.are_all_below(folder) {
            return None;
        }
        Some(match self.node.data_dirs()?.as_slice() {
            [_] => move_dirs(self.node, "", |_| Some(folder.to_owned())),
            _ => self.move_below(folder, ""),
        })
    }

    /// Returns advice to point `log.dirs` to `folder`, for unknown directories. It only has a line to paste if the key
    /// is certain to be unset, because that line could replace a list.
    fn point_to(&self, folder: &str) -> Advice {
        let is_set = ["log.dirs", "log.dir"].iter().any(|key| self.node.settings.get(key).is_some());
        if is_set || self.node.entrypoint.as_ref().is_none_or(|entry| !entry.has_all_variables) {
            return format!("Make sure that {} points to {folder}.", self.node.log_dirs_setting()).into();
        }
        SettingAssignments::with_value(self.node, "log.dirs", folder).advice()
    }

    /// Returns the mount that provides the data folder, unless a volume of the image hides it, or it hides the image's
    /// programs.
    pub(super) fn data_folder_mount<'p>(&self, process: &'p Process) -> Option<&'p Mount> {
        let mount = process.mount_at(self.data_folder())?;
        (!self.has_image_volume_below(mount.path()) && !self.hides_programs_at(mount.path())).then_some(mount)
    }

    /// Returns `true` if the data folder already has a named volume or a host folder.
    pub(super) fn is_data_folder_persistent(&self, process: &Process) -> bool {
        self.data_folder_mount(process).is_some() && process.has_named_mount(self.data_folder())
    }

    /// Returns `true` if the user must switch from the `old` mount to a host folder. If the data folder does not exist
    /// in the image, a named volume would belong to root.
    pub(super) fn needs_host_folder(&self, old: Option<&Mount>) -> bool {
        let is_absent = self.node.image.facts.data_folder.is_some_and(|data| data.kind == DataKind::Absent);
        is_absent && !old.is_some_and(|mount| matches!(mount.source, MountSource::Bind(..)))
    }

    /// Returns the intended volume, if it holds all directories and can be mounted at the data folder instead.
    pub(super) fn movable_mount<'p>(&self, process: &'p Process) -> Option<&'p Mount> {
        let old = process.mount_at(self.intended_mount?)?;
        let has_all = !self.dirs.is_empty()
            && self.are_all_below(old.path())
            && !self.has_image_volume_below(old.path());
        // Kafka refuses a data directory that has the folders of its programs in it.
        let is_among_programs = self.dirs.iter().any(|dir| self.hides_programs_at(dir));
        let can_move = !self.is_data_folder_persistent(process) && !self.needs_host_folder(Some(old));
        (has_all && !is_among_programs && can_move).then_some(old)
    }

    /// Returns advice that keeps each directory at its place on the volume `old` when that is mounted at `target`.
    /// Returns `None` if it is mounted there already.
    pub(super) fn follow_remount(&self, process: &Process, old: &Mount, target: &str) -> Option<Advice> {
        let is_on_old = |dir: &str| process.mount_at(dir).is_some_and(|mount| mount.path() == old.path());
        let new_path = |dir: &str| is_on_old(dir).then(|| path::join(target, old.relative_path(dir)));
        (old.path() != target).then(|| move_dirs(self.node, "", new_path))
    }

    /// Returns a folder name that distinguishes `dir` from the other directories on its new disk: `a-logs` for
    /// `/tmp/a/logs`.
    ///
    /// The only directory of a container is just `kafka`. That would not do on a host, whose nodes share the disk.
    fn subfolder_name(&self, dir: &str) -> String {
        let is_only = self.node.process.is_some() && self.node.data_dirs().is_some_and(|all| all.len() == 1);
        if is_only {
            return "kafka".to_owned();
        }
        dir.strip_prefix("/tmp/").unwrap_or(dir).trim_start_matches('/').replace('/', "-")
    }
}
