//! Decides whether a file with Kafka server settings is used, or is a sample, a backup or a variant.
//!
//! The first case that applies decides. File names only break ties. A file that is *set aside* gives no node.
//!
//! 1. The user names the file, or a script or systemd unit uses it (`uses`): it is used. The exception is a named file that has
//!    the address of a container, and contradicts it (case 6).
//! 2. The file was saved from a log (`logs`), or is one of Kafka's samples and does not fit the edited files next to it (`samples`): it
//!    is set aside.
//! 3. The file is named like a copy (`copies`): it is used if the cluster needs it, and is set aside otherwise.
//! 4. The file only has a few lines, and is not named like a property file (`excerpts`): no setting is reported as missing from it.
//! 5. The file configures the node of another file in another way (`variants`): it is checked separately.
//! 6. The file is next to containers, and nothing seems to run it (`unused`): the table in `beside_containers` says whether it is set
//!    aside, or checked with a doubt.

mod beside_containers;
mod contradictions;
mod copies;
mod drafts;
mod excerpts;
mod logs;
mod projects;
mod references;
mod samples;
mod servers;
mod templates;
mod unused;
mod uses;
mod variants;

use super::discover::FoundFiles;
use crate::shared::files::load_log::LoadLog;
use crate::shared::prelude::*;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::files::selection::{ContradictingCopy, SetAside};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim};
use servers::{FileVerdict, ServerFile, ServerFiles};

/// What the later phases need to know of the decisions.
#[derive(Default)]
pub(crate) struct ServerFileSelection {
    /// Why a file is a node, or why it is apart from the others, if that is not plain.
    pub(crate) reasons: HashMap<FileId, String>,
    /// The variants, each with what it shares with the files that it may run with.
    pub(crate) variants: HashMap<FileId, String>,
    /// The copies that are only assumed to run.
    pub(crate) assumed: HashSet<FileId>,
    /// The files that repeat an id, and are only assumed to be no variants.
    pub(crate) for_missing_voters: HashSet<FileId>,
    /// The files that may be unused, each with the container whose cluster it is in.
    pub(crate) containers: HashMap<FileId, ProcessRef>,
    /// The files that may be unused, and describe a cluster of containers a second time.
    pub(crate) in_second_cluster: HashSet<FileId>,
    excerpts: HashSet<FileId>,
    pub(crate) set_aside: Vec<SetAside>,
    pub(crate) contradictions: Vec<ContradictingCopy>,
    /// The property files that run, unless a container speaks against it.
    on_hosts: Vec<ServerFile>,
}

/// Removes the files that do not run from `found`.
pub(crate) fn files(reader: &mut Reader<'_>, found: &mut FoundFiles) -> ServerFileSelection {
    let mut servers = ServerFiles::read(reader, found);
    uses::mark(reader, found, &mut servers);
    let logs = logs::take(reader, &mut servers);
    samples::decide(&mut servers);
    copies::decide(&mut servers);
    excerpts::decide(&mut servers);
    variants::decide(&mut servers);

    let mut removed = copies::without_nodes(reader, found, &servers);
    removed.extend(samples::of_clients(reader, found, &servers));
    removed.extend(logs::of_clients(reader, found));
    reader.log.left_out.append(&mut servers.left_out);

    let mut selected = ServerFileSelection::default();
    for server in servers.all.into_iter().chain(logs) {
        selected.record(&mut reader.log, &server, &server.verdict);
        if server.runs() && !server.is_compose {
            selected.on_hosts.push(server);
        }
    }

    removed.extend(selected.files_set_aside());
    found.files.retain(|(_, file)| !removed.contains(file));
    selected
}

impl ServerFileSelection {
    /// Decides case 6 in the list at the top of this file. `phases.rs` calls it once the `model` has the nodes of all containers.
    pub(crate) fn compare_with_containers(&mut self, reader: &mut Reader<'_>, model: &Model) {
        let mut files = std::mem::take(&mut self.on_hosts);
        if files.is_empty() || model.nodes.is_empty() {
            return;
        }
        for file in &mut files {
            file.users.retain(|script| !reader.in_containers.contains(script));
        }

        for (server, verdict) in beside_containers::decide(reader, model, &files) {
            self.record(&mut reader.log, server, &verdict);
            if let FileVerdict::Copy { contradictions, .. } = verdict
                && !contradictions.is_empty()
            {
                let parsed = reader.parse(server.file);
                reader.log.comments.extend(&parsed.comments);
                self.contradictions.extend(contradictions);
            }
        }
    }

    /// Says in the `model` which of its nodes may not run, or lack settings.
    pub(crate) fn add_doubts(&self, sources: &Sources, model: &mut Model) {
        self.name_second_clusters(sources, model);
        let mut files = Vec::new();
        for node in model.nodes.iter_mut().filter(|node| node.process.is_none()) {
            let file = node.anchor.file;
            let is_excerpt = self.excerpts.contains(&file);
            if is_excerpt {
                node.incomplete.get_or_insert_with(|| {
                    InputGap::new(
                        node.anchor,
                        GapCause::PartialFile,
                        "its file only has some of its settings",
                    )
                });
            }
            if is_excerpt || self.containers.contains_key(&file) || self.in_second_cluster.contains(&file) {
                files.push(file);
            }
        }

        for file in files {
            let name = path::file_name(sources.name(file));
            let text = format!(
                "kraftlint assumes that a node uses {name}. If the file is unused, skip it with --exclude."
            );
            let doubts = &mut model.doubts;
            if self.excerpts.contains(&file) && self.in_second_cluster.contains(&file) {
                doubts.add(Doubt::assumed(DoubtedClaim::Note, text.clone()), [DoubtTarget::File(file)]);
            }
            doubts.add(Doubt::assumed(DoubtedClaim::InUse, text), [DoubtTarget::File(file)]);
        }
    }

    /// `oak1.properties` would otherwise have the name of the container `oak1`.
    fn name_second_clusters(&self, sources: &Sources, model: &mut Model) {
        if self.in_second_cluster.is_empty() {
            return;
        }
        let containers = model.nodes.iter().filter(|node| node.process.is_some());
        let taken: HashSet<String> = containers.map(|node| node.name.clone()).collect();
        for node in model.nodes.iter_mut().filter(|node| node.process.is_none()) {
            if self.in_second_cluster.contains(&node.anchor.file) && taken.contains(&node.name) {
                node.name =
                    path::child(path::parent(&node.name), path::file_name(sources.name(node.anchor.file)));
            }
        }
    }

    fn record(&mut self, log: &mut LoadLog, server: &ServerFile, verdict: &FileVerdict) {
        match verdict {
            FileVerdict::Runs => {}
            FileVerdict::Needed { why, is_assumed } => {
                self.reasons.insert(server.file, (*why).to_owned());
                self.assumed.extend(is_assumed.then_some(server.file));
            }
            FileVerdict::ForMissingVoter => {
                self.for_missing_voters.insert(server.file);
            }
            FileVerdict::Variant { of, group } => {
                self.reasons.insert(server.file, format!("is a variant of {of}, and is checked separately"));
                self.variants.insert(server.file, group.clone());
            }
            FileVerdict::InClusterOf(container) => {
                self.containers.insert(server.file, *container);
            }
            FileVerdict::InSecondCluster => {
                self.in_second_cluster.insert(server.file);
                self.variants.insert(server.file, beside_containers::WITHOUT_CONTAINERS.to_owned());
            }
            FileVerdict::Excerpt => {
                self.excerpts.insert(server.file);
            }
            FileVerdict::SetAside { what, is_guess } => self.put_aside(log, server, what, *is_guess),
            // The warning about a contradiction says all that the hint would.
            FileVerdict::Copy { what, contradictions } => {
                self.put_aside(log, server, what, contradictions.is_empty())
            }
        }
    }

    fn put_aside(&mut self, log: &mut LoadLog, server: &ServerFile, what: &str, is_guess: bool) {
        log.note(&server.path, false, what);
        self.set_aside.push(SetAside { place: server.node.anchor, what: what.to_owned(), is_guess });
    }

    pub(crate) fn files_set_aside(&self) -> impl Iterator<Item = FileId> {
        self.set_aside.iter().map(|file| file.place.file)
    }

    /// The files that are still set aside once all phases have left their `notes`. A container may have mounted one.
    pub(crate) fn take_unused(&mut self, sources: &Sources, notes: &[FileNote]) -> Vec<SetAside> {
        let is_used = |name: &str| {
            let position = notes.binary_search_by(|note| note.path.as_str().cmp(name));
            position.ok().and_then(|at| notes.get(at)).is_some_and(|note| note.used)
        };
        self.set_aside.retain(|file| !is_used(sources.name(file.place.file)));
        std::mem::take(&mut self.set_aside)
    }
}
