//! The disks behind the directories of a node. A disk outlives changes to the settings, so it identifies the node.

use std::fmt;

use super::partly_known::with_variable_names;
use kraftlint_reading::container::{Mount, MountSource};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::HOLE;

/// The storage that holds a directory. The name of a volume or claim may have holes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// A volume of the container engine, by its real name.
    Volume(String),
    /// A PersistentVolumeClaim, as `name` or `namespace/name`.
    Claim(String),
    /// The file system of the machine.
    Machine,
    /// No persistent storage: the files are lost with their container, or are in `/tmp`.
    Temporary,
    /// The checked files do not show the storage.
    Unknown,
}

impl Disk {
    /// The key of a Compose volume whose project name is unknown: the `data` of `PROJECT_data`.
    fn key_in_unknown_project(&self) -> Option<&str> {
        let Disk::Volume(name) = self else { return None };
        name.strip_prefix(HOLE)?.strip_prefix('_').filter(|key| !key.contains(HOLE))
    }

    /// Whether both may be the same claim. A claim without a namespace may be applied to any, so `data` may be `shop/data`.
    fn may_be_same_claim(&self, other: &Disk) -> bool {
        let (Disk::Claim(one), Disk::Claim(other)) = (self, other) else { return false };
        path::file_name(one) == other || path::file_name(other) == one
    }
}

/// The Compose project in whose folder the source of a mount starts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PathStart<'m> {
    /// The folder of the project.
    pub project_folder: &'m str,
    /// Whether the source starts with `${PWD}`, and not with `./`.
    pub is_working_directory: bool,
}

/// A data directory of a node, and its location on a disk.
#[derive(Debug, Clone)]
pub struct DataDir<'m> {
    /// The path as Kafka sees it.
    pub path: &'m str,
    pub disk: Disk,
    /// The path on `disk`; empty for the root of a volume.
    pub path_on_disk: String,
    /// What the holes in `disk` and `path_on_disk` refer to, such as `${DATA}`.
    pub references: Vec<String>,
    /// Where the source of `mount` starts, if that depends on the folder of a Compose project.
    pub start: Option<PathStart<'m>>,
    /// Whether a command may give the Compose project another name than the one in `disk`.
    pub may_be_in_other_project: bool,
    /// The mount that provides `path`.
    pub mount: Option<&'m Mount>,
    /// The value that sets `path`; `None` for a default.
    pub value_span: Option<Span>,
    /// Whether the directory is one of `log.dirs`.
    pub has_partitions: bool,
    /// Whether the directory holds the metadata log: it is `metadata.log.dir`, or else the first of `log.dirs`.
    pub has_metadata: bool,
}

impl DataDir<'_> {
    /// Whether the directory's files certainly survive a restart.
    pub fn is_persistent(&self) -> bool {
        !matches!(self.disk, Disk::Temporary | Disk::Unknown)
    }

    /// Whether the directory [is persistent](DataDir::is_persistent), or is in a machine's `/tmp`, which is only emptied now and then.
    pub fn may_be_persistent(&self) -> bool {
        self.is_persistent() || (self.disk == Disk::Temporary && !self.path_on_disk.is_empty())
    }

    /// Whether both directories hold the same files, if they are on one machine. `None` if that is unknown.
    pub fn holds_same_files(&self, other: &DataDir<'_>) -> Option<bool> {
        if self.may_start_in_other_folder(other) {
            return None;
        }
        let has_same_references = self.references == other.references;
        if has_same_references
            && self.may_be_persistent()
            && (&self.disk, &self.path_on_disk) == (&other.disk, &other.path_on_disk)
        {
            return Some(true);
        }

        if self.path_on_disk == other.path_on_disk && self.disk.may_be_same_claim(&other.disk) {
            return None;
        }
        if self.may_resolve_to(other) || other.may_resolve_to(self) {
            return None;
        }
        if self.disk == Disk::Unknown || other.disk == Disk::Unknown {
            return None;
        }

        // With different variables, the locations may be equal, unless their known parts rule that out.
        let certainly_differs = has_same_references
            || self.is_on_other_kind_of_disk(other)
            || self.is_elsewhere_in_any_project(other)
            || self.has_other_volume_name(other);
        certainly_differs.then_some(false)
    }

    /// Whether the directory's location depends on a variable that has no value in the files.
    pub fn has_unknown_part(&self) -> bool {
        !self.references.is_empty() || self.start.is_some_and(|start| start.is_working_directory)
    }

    /// Returns `true` if the directory is in the machine's file system, including its `/tmp`.
    fn is_on_host(&self) -> bool {
        matches!(self.disk, Disk::Machine | Disk::Temporary) && self.may_be_persistent()
    }

    /// Returns `true` if one of two host paths starts with `${PWD}`, and their project folders differ.
    ///
    /// `${PWD}` is only comparable with a path in the same project folder. If the compose file moves, the directory in which
    /// Compose runs may or may not move with it.
    fn may_start_in_other_folder(&self, other: &DataDir<'_>) -> bool {
        let starts = [self.start, other.start];
        let [own_folder, other_folder] = starts.map(|start| start.map(|start| start.project_folder));
        starts.iter().flatten().any(|start| start.is_working_directory)
            && self.is_on_host()
            && other.is_on_host()
            && own_folder != other_folder
    }

    /// Whether the kinds of storage differ. A host folder, a volume and a container's file system are distinct, whatever the variables
    /// hold.
    fn is_on_other_kind_of_disk(&self, other: &DataDir<'_>) -> bool {
        if self.may_be_persistent() != other.may_be_persistent() {
            return true;
        }
        // In `${DATA}:/data`, the variable may hold a path or the name of a volume.
        let has_variable_source = |dir: &DataDir<'_>| {
            dir.mount.is_some_and(|mount| matches!(mount.source, MountSource::Variable(_)))
        };
        self.is_on_host() != other.is_on_host() && !has_variable_source(self) && !has_variable_source(other)
    }

    /// Whether this relative path may resolve to the absolute path of `other`: `data` is `/opt/kafka/data` if Kafka starts in
    /// `/opt/kafka`.
    fn may_resolve_to(&self, other: &DataDir<'_>) -> bool {
        let suffix = self.path_on_disk.trim_start_matches("../");
        let is_suffix = suffix.is_empty()
            || other.path_on_disk.strip_suffix(suffix).is_some_and(|start| start.ends_with('/'));
        !self.path.starts_with('/') && other.path.starts_with('/') && is_suffix
    }

    /// Whether the volume names differ for any value of their variables: `data-$n` is never `data`.
    fn has_other_volume_name(&self, other: &DataDir<'_>) -> bool {
        let (Disk::Volume(ours), Disk::Volume(theirs)) = (&self.disk, &other.disk) else { return false };
        // The name may only have moved, as from `-p shop-$STAGE` to `name: shop-${STAGE}`.
        if self.may_be_in_other_project != other.may_be_in_other_project {
            return false;
        }
        match (ours.split_once(HOLE), theirs.split_once(HOLE)) {
            (Some((start, _)), None) => !theirs.starts_with(start),
            (None, Some((start, _))) => !ours.starts_with(start),
            _ => false,
        }
    }

    /// Whether the volumes, or the folders in one volume, differ for any value of the unknown project name.
    fn is_elsewhere_in_any_project(&self, other: &DataDir<'_>) -> bool {
        let (Some(ours), Some(theirs)) =
            (self.disk.key_in_unknown_project(), other.disk.key_in_unknown_project())
        else {
            return false;
        };
        ours != theirs || self.path_on_disk != other.path_on_disk
    }

    /// Describes the location in the volume or claim `name`. `kind` is `volume` or `claim`.
    fn describe_on_disk(&self, kind: &str, name: &str) -> String {
        // `references` starts with one entry for each hole in the name. The rest are for the holes in `path_on_disk`.
        let below_disk = self.references.get(name.matches(HOLE).count()..).unwrap_or_default();
        let name = with_variable_names(name, &self.references);
        match with_variable_names(&self.path_on_disk, below_disk).as_str() {
            "" => format!("the {kind} {name}"),
            folder => format!("the folder {folder} of the {kind} {name}"),
        }
    }

    /// Returns `true` if the directory may be persistent, and is either mounted or at another path on its disk than Kafka sees.
    fn has_separate_host_path(&self) -> bool {
        self.may_be_persistent() && (self.mount.is_some() || self.path_on_disk != path::normalise(self.path))
    }

    /// The part of `path` below the target of `mount`.
    pub fn below_mount(&self) -> &str {
        let target = self.mount.map_or("", Mount::path);
        self.path.strip_prefix(target).unwrap_or(self.path).trim_start_matches('/')
    }
}

/// Describes the location for a message, such as `the folder logs of the volume shop_data`.
impl fmt::Display for DataDir<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.disk {
            Disk::Volume(name) => f.write_str(&self.describe_on_disk("volume", name)),
            Disk::Claim(name) => f.write_str(&self.describe_on_disk("claim", name)),
            _ if self.has_separate_host_path() => {
                write!(f, "{} on the host", with_variable_names(&self.path_on_disk, &self.references))
            }
            Disk::Machine | Disk::Temporary | Disk::Unknown => {
                f.write_str(&with_variable_names(self.path, &self.references))
            }
        }
    }
}
