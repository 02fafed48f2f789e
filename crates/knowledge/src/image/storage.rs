//! Where an image keeps Kafka's data, and how it formats it.

/// The folder in which an image expects data that outlives the container.
#[derive(Debug, Clone, Copy)]
pub struct DataFolder {
    pub folder: &'static str,
    /// The uid that must be able to write to the folder.
    pub user: u32,
    /// What the image has at the folder's path.
    pub kind: DataKind,
}

/// What an image has at the path of its data folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DataKind {
    /// A folder that the image declares as a `VOLUME`.
    Volume,
    /// A plain folder.
    Folder,
    /// Nothing, so a new volume there belongs to root.
    Absent,
}

/// What an entrypoint does about `log.dirs`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogDirs {
    /// The value comes from the user or from the image's `start` function. Otherwise it is unknown.
    AsConfigured,
    /// The entrypoint adds no value, so Kafka's default applies.
    KafkasDefault,
    /// The entrypoint always uses a folder below the one in `log_dirs_variable`.
    Overwritten,
    /// The entrypoint chooses a folder when the container starts.
    ChosenAtStart,
}

/// How an entrypoint formats the data directories.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntrypointFormatting {
    /// Nothing is known.
    Unknown,
    /// The entrypoint never formats a new directory next to a formatted one.
    AllOrNone,
    /// Like `AllOrNone`, and the entrypoint passes only the cluster id: no users or initial voters.
    ClusterIdOnly,
    /// The entrypoint passes `--ignore-formatted`.
    SkipsFormatted,
}
