//! The error type of commands: why kraftlint could not produce a result.

use std::fmt;

use crate::output::plain;

/// Why a command failed, in one line without a line end.
#[derive(Debug)]
pub(crate) struct Failure(pub(crate) String);

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&plain(&self.0))
    }
}
