//! The reasons why a file cannot be read.

use std::{fmt, io};

use super::SIZE_LIMIT;

/// Why a file could not be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadError {
    /// There is no such file.
    Missing,
    /// The path is a directory.
    Directory,
    /// The path is a pipe, a socket or a device, which are never opened.
    NotRegular,
    /// The path leads outside the roots of this run, possibly through a link.
    Outside,
    /// The file has this many bytes, which is more than [`SIZE_LIMIT`].
    TooLarge(u64),
    /// The user has no permission to read the file.
    Denied,
    /// Any other error, with its message.
    Other(String),
}

impl ReadError {
    /// Converts an error of the operating system.
    pub(super) fn from_io(error: io::Error) -> ReadError {
        match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::NotADirectory => ReadError::Missing,
            io::ErrorKind::PermissionDenied => ReadError::Denied,
            io::ErrorKind::IsADirectory => ReadError::Directory,
            _ => ReadError::Other(error.to_string()),
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReadError::Missing => f.write_str("it does not exist"),
            ReadError::Directory => f.write_str("it is a directory"),
            ReadError::NotRegular => f.write_str("it is not a regular file"),
            ReadError::Outside => f.write_str("it is outside the folder being checked"),
            ReadError::TooLarge(size) => {
                write!(f, "it has {size} bytes; kraftlint reads at most {SIZE_LIMIT}")
            }
            ReadError::Denied => f.write_str("permission denied"),
            ReadError::Other(text) => f.write_str(text),
        }
    }
}
