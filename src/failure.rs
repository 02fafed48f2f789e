//! The error type of commands: why kraftlint could not produce a result.

use std::fmt;

use crate::output::plain;

/// Why a command failed, in one line without a line end.
#[derive(Debug)]
pub(crate) struct CommandError(pub(crate) String);

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&plain(&self.0))
    }
}
