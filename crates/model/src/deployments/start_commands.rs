//! The commands that run when a container's image is built and when the container starts, including the user's scripts that they call.

use kraftlint_knowledge::script::{Script, ScriptLaunch};
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

/// The commands that a container runs when it starts.
#[derive(Debug, Default)]
pub struct StartCommands {
    /// The commands, without those that only print a message.
    pub script: Script,
    /// The user's scripts that the commands call, in the order of their first calls.
    pub script_calls: Vec<StartScriptCall>,
    /// The unfiltered commands. Only collected to compare two revisions.
    pub unfiltered: UnfilteredStart,
    /// The unfiltered commands of each init container.
    pub init_containers: Vec<UnfilteredStart>,
}

/// The unfiltered start commands of a container. Unlike [`StartCommands::script`], they include messages, and the user's scripts that the
/// checks treat as an entrypoint or a known helper.
#[derive(Debug, Default)]
pub struct UnfilteredStart {
    pub script: Script,
    /// The words of the container's command, and the text of each script that was followed.
    pub code: Vec<Text>,
}

/// A call of a script that is mounted or copied.
#[derive(Debug)]
pub struct StartScriptCall {
    /// The script among the user's files.
    pub file: FileId,
    /// The word of the command that names the script.
    pub word: Text,
    /// The path of the script in the container.
    pub path: String,
    /// How the script is run.
    pub launch: ScriptLaunch,
    /// Whether the Dockerfile copies the script.
    pub is_copied: bool,
    /// Whether a `RUN` calls the script.
    pub is_in_build: bool,
}
