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
mod container_copies;
mod contradictions;
mod copies;
mod drafts;
mod excerpts;
mod logs;
mod projects;
mod read;
mod references;
mod same_address;
mod samples;
mod servers;
mod suspicion;
mod templates;
mod unused;
mod uses;
mod variants;

use super::discover::FoundFiles;
use crate::shared::files::load_log::LoadLog;
use crate::shared::prelude::*;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::files::selection::{ContradictingCopy, SetAsideServerFile};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim};
use servers::{FileVerdict, ServerFile};

/// The verdicts on the server files, in the form that the later phases need.
#[derive(Default)]
pub(crate) struct ServerFileSelection {
    /// Why a file that looks unused is a node, or why a variant is checked separately. Each text follows the node's name.
    pub(crate) verdict_reasons: HashMap<FileId, String>,
    /// The label of each variant, such as `ssl`. Variants with the same label may run together.
    pub(crate) variant_groups: HashMap<FileId, String>,
    /// The copies that are only assumed to run.
    pub(crate) assumed_copies: HashSet<FileId>,
    /// The files that repeat a node id, and are assumed to be meant for a voter that has no file.
    pub(crate) for_missing_voters: HashSet<FileId>,
    /// The files that may be unused, each with a container of the cluster that it would join.
    pub(crate) peer_containers: HashMap<FileId, ProcessRef>,
    /// The files that may be unused, and describe a cluster of containers a second time.
    pub(crate) in_second_cluster: HashSet<FileId>,
    /// The files that have only some of the settings of their node.
    excerpts: HashSet<FileId>,
    pub(crate) set_aside: Vec<SetAsideServerFile>,
    pub(crate) contradictions: Vec<ContradictingCopy>,
    /// The property files that seem to run, and have yet to be compared with the containers.
    running_property_files: Vec<ServerFile>,
}

/// Decides cases 1 to 5 of the module's list, and removes the unused samples, copies and logs from `found`.
pub(crate) fn select_server_files(reader: &mut Reader<'_>, found: &mut FoundFiles) -> ServerFileSelection {
    let mut servers = read::read_server_files(reader, found);
    uses::record_script_uses(reader, found, &mut servers);
    let server_logs = logs::take_server_logs(reader, &mut servers);
    samples::assign_verdicts(&mut servers);
    copies::assign_verdicts(&mut servers);
    excerpts::assign_verdicts(&mut servers);
    variants::assign_verdicts(&mut servers);

    let mut removed = copies::skip_copies_without_nodes(reader, found, &servers);
    removed.extend(samples::skip_client_samples(reader, found, &servers));
    removed.extend(logs::skip_client_logs(reader, found));
    reader.log.left_out.append(&mut servers.budget_gaps);

    let mut selection = ServerFileSelection::default();
    for server in servers.all.into_iter().chain(server_logs) {
        selection.record_verdict(&mut reader.log, &server, &server.verdict);
        if server.runs() && !server.is_compose {
            selection.running_property_files.push(server);
        }
    }

    removed.extend(selection.files_set_aside());
    found.files.retain(|(_, file)| !removed.contains(file));
    selection
}

impl ServerFileSelection {
    /// Decides case 6 of the module's list. The `model` must already have the nodes that run in containers.
    pub(crate) fn compare_with_containers(&mut self, reader: &mut Reader<'_>, model: &Model) {
        let mut files = std::mem::take(&mut self.running_property_files);
        if files.is_empty() || model.nodes.is_empty() {
            return;
        }
        // A script that runs inside a container does not start a node on a host.
        for file in &mut files {
            file.used_by.retain(|script| !reader.scripts_in_containers.contains(script));
        }

        for (server, verdict) in beside_containers::decide_verdicts(reader, model, &files) {
            self.record_verdict(&mut reader.log, server, &verdict);
            if let FileVerdict::ContainerCopy { contradictions, .. } = verdict
                && !contradictions.is_empty()
            {
                // The file gets findings although it is no node, so its ignore comments must apply.
                let parsed = reader.parse_properties(server.file);
                reader.log.comments.extend(&parsed.comments);
                self.contradictions.extend(contradictions);
            }
        }
    }

    /// Records in the `model` which nodes come from files that may be unused, or that have only some of their settings.
    ///
    /// Also renames the nodes of a second cluster whose names a container has.
    pub(crate) fn add_doubts(&self, sources: &Sources, model: &mut Model) {
        self.rename_second_cluster_nodes(sources, model);
        let mut files_in_doubt = Vec::new();
        for node in model.nodes.iter_mut().filter(|node| node.process.is_none()) {
            let file = node.anchor.file;
            let is_excerpt = self.excerpts.contains(&file);
            if is_excerpt {
                let reason = "its file only has some of its settings";
                node.settings_gap
                    .get_or_insert_with(|| InputGap::new(node.anchor, GapCause::PartialFile, reason));
            }
            if is_excerpt
                || self.peer_containers.contains_key(&file)
                || self.in_second_cluster.contains(&file)
            {
                files_in_doubt.push(file);
            }
        }

        for file in files_in_doubt {
            self.add_doubts_about_file(sources, model, file);
        }
    }

    /// Records the doubt that `file` is in use and, for an excerpt that is only compared with other notes, that it is complete.
    fn add_doubts_about_file(&self, sources: &Sources, model: &mut Model, file: FileId) {
        let name = path::file_name(sources.name(file));
        let text = format!(
            "kraftlint assumes that a node uses {name}. If the file is unused, skip it with --exclude."
        );
        if self.excerpts.contains(&file) && self.in_second_cluster.contains(&file) {
            let doubt = Doubt::assumed(DoubtedClaim::ExcerptIsComplete, text.clone());
            model.doubts.add(doubt, [DoubtTarget::File(file)]);
        }
        model.doubts.add(Doubt::assumed(DoubtedClaim::InUse, text), [DoubtTarget::File(file)]);
    }

    /// Gives a node of a second cluster its full file name if its name is taken, as for `oak1.properties` next to the container `oak1`.
    fn rename_second_cluster_nodes(&self, sources: &Sources, model: &mut Model) {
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

    /// Adds `server` to the collections for its `verdict`. A file that is set aside is also noted in the `log`.
    fn record_verdict(&mut self, log: &mut LoadLog, server: &ServerFile, verdict: &FileVerdict) {
        match verdict {
            FileVerdict::Runs => {}
            FileVerdict::Needed { reason, is_assumed } => {
                self.verdict_reasons.insert(server.file, (*reason).to_owned());
                if *is_assumed {
                    self.assumed_copies.insert(server.file);
                }
            }
            FileVerdict::ForMissingVoter => {
                self.for_missing_voters.insert(server.file);
            }
            FileVerdict::Variant { main, group } => {
                self.verdict_reasons
                    .insert(server.file, format!("is a variant of {main}, and is checked separately"));
                self.variant_groups.insert(server.file, group.clone());
            }
            FileVerdict::InClusterOf(container) => {
                self.peer_containers.insert(server.file, *container);
            }
            FileVerdict::InSecondCluster => {
                self.in_second_cluster.insert(server.file);
                self.variant_groups
                    .insert(server.file, beside_containers::GROUP_WITHOUT_CONTAINERS.to_owned());
            }
            FileVerdict::Excerpt => {
                self.excerpts.insert(server.file);
            }
            FileVerdict::SetAside { description, is_guess } => {
                self.set_file_aside(log, server, description, *is_guess)
            }
            FileVerdict::ContainerCopy { description, contradictions } => {
                // A contradiction gets a warning, which makes the hint about a guess redundant.
                let is_guess = contradictions.is_empty();
                self.set_file_aside(log, server, description, is_guess);
            }
        }
    }

    fn set_file_aside(&mut self, log: &mut LoadLog, server: &ServerFile, description: &str, is_guess: bool) {
        log.note(&server.path, false, description);
        self.set_aside.push(SetAsideServerFile {
            place: server.node.anchor,
            description: description.to_owned(),
            is_guess,
        });
    }

    pub(crate) fn files_set_aside(&self) -> impl Iterator<Item = FileId> {
        self.set_aside.iter().map(|file| file.place.file)
    }

    /// Takes the files that are set aside, except for those that a later phase has used, for example because a container mounts them.
    ///
    /// The `notes` of all phases must be sorted by path.
    pub(crate) fn take_unused(&mut self, sources: &Sources, notes: &[FileNote]) -> Vec<SetAsideServerFile> {
        let is_used = |name: &str| {
            let position = notes.binary_search_by(|note| note.path.as_str().cmp(name));
            position.ok().and_then(|index| notes.get(index)).is_some_and(|note| note.is_used)
        };
        self.set_aside.retain(|file| !is_used(sources.name(file.place.file)));
        std::mem::take(&mut self.set_aside)
    }
}
