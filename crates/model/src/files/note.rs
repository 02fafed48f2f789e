//! The note that says how a file was used, or why it was not.

/// How a file was used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileNote {
    /// The file's path, for display.
    pub path: String,
    /// True if the file's contents were used.
    pub is_used: bool,
    /// What the file was read as (`compose project`, `server properties`), or why it was not used.
    pub description: String,
}
