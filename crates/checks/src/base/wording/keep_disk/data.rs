//! The directories that are to last, and the settings that move them.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::moved_dirs::move_dirs;
use crate::base::finding::advice::KeepDisk;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_knowledge::image::DataKind;
use kraftlint_model::storage::mounts::is_at_or_below;

pub(super) const USUAL_FOLDER: &str = "/var/lib/kafka";

/// The directories to keep.
pub(super) struct KeptDirectories<'a> {
    pub(super) node: &'a Node,
    pub(super) form: ConfigForm,
    pub(super) dirs: &'a [String],
    /// The path of the volume that was meant for them.
    pub(super) meant: Option<&'a str>,
    is_over_programs: bool,
}

impl<'a> KeptDirectories<'a> {
    pub(super) fn of(cx: &Context<'a>, disk: &'a KeepDisk) -> Option<KeptDirectories<'a>> {
        let node = cx.model.node(disk.node)?;
        Some(KeptDirectories {
            node,
            form: ConfigForm::of(cx, node),
            dirs: &disk.dirs,
            meant: disk.volume.as_deref(),
            is_over_programs: disk.is_over_programs,
        })
    }

    /// Is the volume at `target` over the programs of the image?
    pub(super) fn must_leave(&self, target: &str) -> bool {
        self.is_over_programs && self.meant == Some(target)
    }

    /// Where to mount a new volume: at the folder in which the image expects data.
    pub(super) fn home(&self) -> &str {
        match (self.node.image.facts.data_folder, self.dirs) {
            (Some(data), _) => data.folder,
            // It is unknown how this image takes another path.
            (None, [only]) => only,
            (None, _) => USUAL_FOLDER,
        }
    }

    /// Does a volume that the image declares hide a part of one at `target`?
    pub(super) fn is_hidden(&self, target: &str) -> bool {
        self.node.image_volumes().any(|own| own != target && is_at_or_below(own, target))
    }

    pub(super) fn is_below(&self, folder: &str) -> bool {
        self.dirs.iter().all(|dir| is_at_or_below(dir, folder))
    }

    /// Gives each directory a folder of its own below `folder`, unless it has one.
    pub(super) fn move_below(&self, folder: &str, lead: &str) -> Advice {
        move_dirs(self.node, lead, |dir| {
            // One at the top would have the others inside.
            if dir == folder {
                return Some(format!("{folder}/logs"));
            }
            let stays = is_at_or_below(dir, folder) || !self.dirs.iter().any(|own| own == dir);
            (!stays).then(|| format!("{folder}/{}", self.short_name(dir)))
        })
    }

    /// Moves the directories into `folder`, which has no `lost+found`, if they are elsewhere.
    pub(super) fn move_to(&self, folder: &str) -> Option<Advice> {
        if self.dirs.is_empty() {
            return Some(self.point_to(folder));
        }
        if self.is_below(folder) {
            return None;
        }
        Some(match self.node.data_dirs()?.as_slice() {
            [_] => move_dirs(self.node, "", |_| Some(folder.to_owned())),
            _ => self.move_below(folder, ""),
        })
    }

    /// The directories are unknown, so a line to paste could replace a list.
    fn point_to(&self, folder: &str) -> Advice {
        let is_set = ["log.dirs", "log.dir"].iter().any(|key| self.node.settings.get(key).is_some());
        if is_set || self.node.entrypoint.as_ref().is_none_or(|entry| !entry.has_all_variables) {
            return format!("Make sure that {} points to {folder}.", self.node.log_dirs_setting()).into();
        }
        SettingAssignments::one(self.node, "log.dirs", folder).advice()
    }

    /// The mount that provides the home folder, unless it is hidden there or must leave.
    pub(super) fn at_home<'p>(&self, process: &'p Process) -> Option<&'p Mount> {
        let mount = process.mount_at(self.home())?;
        (!self.is_hidden(mount.path()) && !self.must_leave(mount.path())).then_some(mount)
    }

    /// Does the home folder have a volume or a host folder already?
    pub(super) fn is_home_kept(&self, process: &Process) -> bool {
        self.at_home(process).is_some() && process.has_named_mount(self.home())
    }

    /// If the image has no data folder, only a host folder can have the right owner.
    pub(super) fn needs_host_folder(&self, old: Option<&Mount>) -> bool {
        let is_absent = self.node.image.facts.data_folder.is_some_and(|data| data.kind == DataKind::Absent);
        is_absent && !old.is_some_and(|mount| matches!(mount.source, MountSource::Bind(..)))
    }

    /// The volume that was meant, if it has all directories and can take them to the home folder.
    pub(super) fn carrier<'p>(&self, process: &'p Process) -> Option<&'p Mount> {
        let old = process.mount_at(self.meant?)?;
        let has_all = !self.dirs.is_empty() && self.is_below(old.path()) && !self.is_hidden(old.path());
        // Kafka refuses a data directory that has the folders of its programs in it.
        let is_among_programs = self.dirs.iter().any(|dir| self.must_leave(dir));
        let can_move = !self.is_home_kept(process) && !self.needs_host_folder(Some(old));
        (has_all && !is_among_programs && can_move).then_some(old)
    }

    /// Keeps each directory at its place on a volume that is now mounted at `target`.
    pub(super) fn follow(&self, process: &Process, old: &Mount, target: &str) -> Option<Advice> {
        let is_on_old = |dir: &str| process.mount_at(dir).is_some_and(|mount| mount.path() == old.path());
        let new_path = |dir: &str| is_on_old(dir).then(|| path::join(target, old.relative_path(dir)));
        (old.path() != target).then(|| move_dirs(self.node, "", new_path))
    }

    /// A name that tells `dir` apart from the others on its new disk. Nodes on a host share that disk.
    fn short_name(&self, dir: &str) -> String {
        let is_only = self.node.process.is_some() && self.node.data_dirs().is_some_and(|all| all.len() == 1);
        if is_only {
            return "kafka".to_owned();
        }
        dir.strip_prefix("/tmp/").unwrap_or(dir).trim_start_matches('/').replace('/', "-")
    }
}
