//! Compose variables whose values are not in the files.

/// A variable without a known value. The folder is part of its identity, because an included file in another folder has its own `.env`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnknownVariable {
    pub name: String,
    /// The folder of the compose file that uses the variable.
    pub folder: String,
}
