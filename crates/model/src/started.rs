//! What the build and the start of a container run, with the user's scripts that they call.

use knowledge::script::{Launch, Script};
use reading::source::FileId;
use reading::text::Text;

/// That of one process.
#[derive(Debug, Default)]
pub struct Started {
    /// The commands of its start, without those that only show a message.
    pub script: Script,
    /// The scripts, in the order of their first calls.
    pub called: Vec<Called>,
}

/// A call of a script that is mounted or copied.
#[derive(Debug)]
pub struct Called {
    /// The script, where the user has it.
    pub file: FileId,
    /// Its name in the command.
    pub word: Text,
    /// Its path in the container.
    pub path: String,
    /// How it is run.
    pub launch: Launch,
    /// The Dockerfile copies it.
    pub is_copied: bool,
    /// A `RUN` calls it.
    pub is_in_build: bool,
}
