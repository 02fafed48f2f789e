//! Where finders look: the model, the files and all commands.

use crate::shared::reader::Reader;
use knowledge::script::Command;
use model::Model;

/// What a finder sees.
pub(super) struct Search<'a> {
    pub(super) reader: &'a Reader<'a>,
    pub(super) model: &'a Model,
}

impl<'a> Search<'a> {
    /// The commands of all scripts and containers.
    pub(super) fn commands(&self) -> impl Iterator<Item = &'a Command> + use<'a> {
        let processes = self.model.deployments.iter().flat_map(|deployment| &deployment.processes);
        let of_processes =
            processes.filter(|process| process.has_command()).flat_map(|process| &process.script().commands);
        self.model.scripts.iter().flat_map(|script| &script.commands).chain(of_processes)
    }
}
