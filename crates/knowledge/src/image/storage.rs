//! Where an image keeps Kafka's data, and how it formats it.

/// The folder in which an image expects data that outlives the container.
#[derive(Debug, Clone, Copy)]
pub struct DataFolder {
    /// Its path.
    pub folder: &'static str,
    /// The uid that must be able to write to it.
    pub user: u32,
    /// What the image has at that path.
    pub kind: DataKind,
}

/// What an image has at the path for data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DataKind {
    /// A folder that it declares as a `VOLUME`.
    Volume,
    /// A plain folder.
    Folder,
    /// Nothing, so a new volume there belongs to root.
    Absent,
}

/// What an entrypoint does about `log.dirs`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogDirs {
    /// The user or `start` sets it. Otherwise it is unknown.
    AsSet,
    /// It adds no value, so Kafka's default applies.
    KafkasDefault,
    /// It always uses a folder below the one in `log_dirs_variable`.
    Overwritten,
    /// It chooses a folder when the container starts.
    ChosenAtStart,
}

/// How an entrypoint formats the data directories.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntrypointFormatting {
    /// Nothing is known.
    Unknown,
    /// It never formats a new directory beside a formatted one.
    AllOrNone,
    /// The same, and with the cluster id alone: without users or initial voters.
    Plain,
    /// It passes `--ignore-formatted`.
    SkipsFormatted,
}
