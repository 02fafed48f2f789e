//! Compose variables whose values are not in the files.

/// A variable as the compose files of one folder see it. An included file in another folder has a `.env` of its own.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnknownVariable {
    pub name: String,
    /// The folder of the compose file that uses the variable.
    pub folder: String,
}
