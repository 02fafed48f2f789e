//! Decides which of the files with a server's settings run.
//!
//! The first of these that applies decides. Names only break ties.
//!
//! 1. The user names the file, or a script or unit uses it (`uses`): it runs.
//! 2. It is one of Kafka's `samples`, and does not fit the edited files beside it: it is set aside.
//! 3. It is named like a copy: it runs if the cluster needs it, and is set aside otherwise (`copies`).
//! 4. It sets up the node of another file in another way: it is checked by itself (`variants`).

mod copies;
mod samples;
mod servers;
mod uses;
mod variants;

use crate::discover::Found;
use crate::shared::prelude::*;
use model::file_note::FileNote;
use model::inferred::SetAside;
use servers::{Servers, Verdict};

/// What the later stages need to know of the decisions.
#[derive(Default)]
pub(crate) struct Selected {
    /// Why a file is a node, or why it is apart from the others, if that is not plain.
    pub(crate) reasons: HashMap<FileId, String>,
    /// The variants, each with what it shares with the files that it may run with.
    pub(crate) variants: HashMap<FileId, String>,
    /// The copies that are only assumed to run.
    pub(crate) assumed: HashSet<FileId>,
    pub(crate) set_aside: Vec<SetAside>,
}

/// Removes the files that do not run from `found`.
pub(crate) fn files(reader: &mut Reader<'_>, found: &mut Found) -> Selected {
    let mut servers = Servers::read(reader, found);
    uses::mark(reader, found, &mut servers);
    samples::decide(&mut servers);
    copies::decide(&mut servers);
    variants::decide(&mut servers);

    let mut removed = copies::without_nodes(reader, found, &servers);
    let mut selected = Selected::default();
    for server in servers.all {
        match server.verdict {
            Verdict::Runs => {}
            Verdict::Needed { why, is_assumed } => {
                selected.reasons.insert(server.file, why.to_owned());
                selected.assumed.extend(is_assumed.then_some(server.file));
            }
            Verdict::Variant { of, group } => {
                selected
                    .reasons
                    .insert(server.file, format!("is a variant of {of}, and is checked apart from it"));
                selected.variants.insert(server.file, group);
            }
            Verdict::SetAside { what, is_by_folder } => {
                reader.log.note(&server.path, false, what.as_str());
                removed.insert(server.file);
                selected.set_aside.push(SetAside { place: server.node.anchor, what, is_by_folder });
            }
        }
    }

    found.files.retain(|(_, file)| !removed.contains(file));
    selected
}

impl Selected {
    /// The files that are still set aside once all stages have left their `notes`. A container may have mounted one.
    pub(crate) fn take_unused(&mut self, sources: &Sources, notes: &[FileNote]) -> Vec<SetAside> {
        let is_used = |name: &str| {
            let position = notes.binary_search_by(|note| note.path.as_str().cmp(name));
            position.ok().and_then(|at| notes.get(at)).is_some_and(|note| note.used)
        };
        self.set_aside.retain(|file| !is_used(sources.name(file.place.file)));
        std::mem::take(&mut self.set_aside)
    }
}
