//! Remembers which local folders a routine copies to a host, so that a later `docker compose` there can be traced back to the repository.

use crate::shared::shell::transfers::FileTransfer;
use kraftlint_reading::compose;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Holes as _;

/// The folders that were copied so far.
#[derive(Default)]
pub(super) struct CopiedFolders {
    source_by_destination: HashMap<String, String>,
}

impl CopiedFolders {
    /// Records the copy of a folder, or of a compose file with a default name. A name without a dot is assumed to be a folder.
    pub(super) fn record(&mut self, FileTransfer { from, to, .. }: FileTransfer) {
        let name = path::file_name(&from);
        if compose::is_default_file(name) {
            let folder = if compose::is_default_file(path::file_name(&to)) { path::parent(&to) } else { &to };
            self.source_by_destination.insert(folder.to_owned(), path::parent(&from).to_owned());
        } else if !name.contains('.') {
            // Copying `kafka` to `/opt/app` either creates `/opt/app/kafka`, or puts the content directly into `/opt/app`.
            self.source_by_destination.insert(path::child(&to, name), from.clone());
            self.source_by_destination.entry(to).or_insert(from);
        }
    }

    /// Returns the local folder that was copied to `destination`, if its whole path is known.
    pub(super) fn source_of(&self, destination: &str) -> Option<&str> {
        let source = self.source_by_destination.get(destination)?;
        if source.has_hole() { None } else { Some(source) }
    }
}
