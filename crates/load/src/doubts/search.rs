//! Where finders look: the model, the files and all commands.

use crate::shared::prelude::*;
use memchr::memmem;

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

    /// The places of a name in all files, outside of their comments.
    pub(super) fn places(&self, name: &str) -> Vec<Span> {
        let (sources, finder) = (&self.reader.sources, memmem::Finder::new(name));
        let mut places = Vec::new();
        for file in sources.ids().filter(|file| finder.find(sources.file(*file).bytes()).is_some()) {
            let code = self.reader.code(file);
            places.extend(
                finder.find_iter(code.as_str().as_bytes()).map(|at| Span::new(file, at..at + name.len())),
            );
        }
        places
    }

    /// The key or name that begins at a place.
    pub(super) fn name_at(&self, file: FileId, start: u32) -> String {
        let rest = self.reader.sources.file(file).bytes().iter().skip(start as usize);
        rest.take_while(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte))
            .map(|byte| char::from(*byte))
            .collect()
    }
}
