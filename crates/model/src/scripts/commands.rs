//! All commands in scripts, pipelines and containers. Code that asks whether any command does something uses this list, so that a
//! pipeline is treated like a script.

pub use super::command_origin::CommandOrigin;
use super::files::ComposeUpCall;
use crate::model::Model;
use kraftlint_knowledge::script::{Command, Script};

impl Model {
    /// All scripts, steps of pipelines and commands of containers, without their messages.
    pub fn all_scripts(&self) -> impl Iterator<Item = (CommandOrigin, &Script)> {
        let written = self.commands.iter().map(|(origin, script)| (*origin, &**script));
        written.chain(self.processes().map(|(_, process)| (CommandOrigin::Container, process.actions())))
    }

    /// The commands of [`Model::all_scripts`].
    pub fn all_commands(&self) -> impl Iterator<Item = &Command> {
        self.all_scripts().flat_map(|(_, script)| &script.commands)
    }

    /// The commands in scripts and pipelines that start a known Compose project.
    pub fn compose_starts(&self) -> impl Iterator<Item = &ComposeUpCall> {
        self.scripts.iter().flat_map(|script| &script.starts).chain(&self.compose.starts_in_jobs)
    }
}
