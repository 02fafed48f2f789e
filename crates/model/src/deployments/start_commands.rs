//! The commands that run when a container's image is built and when the container starts, including the user's scripts that they call.

use kraftlint_knowledge::script::{Script, ScriptLaunch};
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

/// The commands that a container runs when it starts.
#[derive(Debug, Default)]
pub struct StartCommands {
    /// The commands of its start, without those that only show a message.
    pub script: Script,
    /// The scripts, in the order of their first calls.
    pub called: Vec<StartScriptCall>,
    /// Only collected to compare two revisions.
    pub whole: WholeStart,
    /// The same for each of its init containers.
    pub preparations: Vec<WholeStart>,
}

/// A start with its messages, and with those of the user's scripts that checks take for an entrypoint or a known helper.
#[derive(Debug, Default)]
pub struct WholeStart {
    /// Its commands.
    pub script: Script,
    /// The words of its command, and the text of each script that was followed.
    pub code: Vec<Text>,
}

/// A call of a script that is mounted or copied.
#[derive(Debug)]
pub struct StartScriptCall {
    /// The script, where the user has it.
    pub file: FileId,
    /// Its name in the command.
    pub word: Text,
    /// Its path in the container.
    pub path: String,
    /// How it is run.
    pub launch: ScriptLaunch,
    /// The Dockerfile copies it.
    pub is_copied: bool,
    /// A `RUN` calls it.
    pub is_in_build: bool,
}
