//! A safety net that reports each line that sets roles or voters, but has not become part of a node.
//!
//! This phase does not trust the earlier ones: it searches the containers and the files again, and subtracts what the model has. It
//! therefore also finds a node that was dropped for a reason that nobody has thought of.

mod checked;
mod files;
mod formatters;
pub(crate) mod gitignored;
mod unfollowed;
mod written;

use std::cell::OnceCell;

use super::unread;
use crate::nodes::container::ContainerResults;
use crate::platform::kubernetes::Manifests;
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::ROLE_AND_VOTER_KEYWORDS;
use checked::{CheckedIdentities, LineInFile};
use formatters::FormattingContainers;
use kraftlint_knowledge::image;
use kraftlint_model::ProcessPhase;
use kraftlint_model::files::selection::{OverlookedReason, OverlookedSettings};
pub(crate) use unfollowed::note_windows_scripts;
use written::{IdentityEntry, WrittenIdentity};

/// Returns the places that define, override or format a node, but are neither part of a node nor reported by another finding.
pub(crate) fn find_overlooked(
    reader: &mut Reader<'_>,
    model: &Model,
    manifests: &Manifests,
    containers: &ContainerResults,
    unrecognised_files: &[String],
) -> Vec<OverlookedSettings> {
    files::open_remaining_files(reader, unrecognised_files);
    let windows_formats = unfollowed::windows_format_commands(reader, model);
    let search = OverlookedSearch {
        reader,
        model,
        reported_files: files::reported_files(model, &reader.sources),
        formatters: FormattingContainers::new(model, &containers.formatted_by_init_containers),
        node_lines: OnceCell::new(),
        node_files: OnceCell::new(),
        identities: OnceCell::new(),
    };

    let mut container_lines = HashSet::default();
    let mut overlooked = search.search_containers(&containers.without_server, &mut container_lines);
    overlooked.extend(search.search_files(manifests, &container_lines));

    let overlooked_files: HashSet<FileId> = overlooked.iter().map(|settings| settings.place.file).collect();
    let overlays = unfollowed::overlays_without_base(model);
    overlooked.extend(overlays.into_iter().filter(|overlay| !overlooked_files.contains(&overlay.place.file)));
    overlooked.extend(windows_formats);
    overlooked
}

/// A search for roles and voters that the model does not account for. Its lookups are lazy, because most runs never need them.
struct OverlookedSearch<'a> {
    reader: &'a Reader<'a>,
    model: &'a Model,
    /// The files that another finding reports as unread or broken.
    reported_files: HashSet<FileId>,
    formatters: FormattingContainers<'a>,
    /// The lines that give a node its id, roles, voters or advertised listeners.
    node_lines: OnceCell<HashSet<LineInFile>>,
    /// The files that contribute to a node.
    node_files: OnceCell<HashSet<FileId>>,
    identities: OnceCell<CheckedIdentities>,
}

impl OverlookedSearch<'_> {
    /// Returns the containers that have roles or voters but are not nodes.
    ///
    /// Adds their lines to `container_lines`, so that the search in files does not report them again.
    fn search_containers(
        &self,
        without_server: &HashSet<ProcessRef>,
        container_lines: &mut HashSet<LineInFile>,
    ) -> Vec<OverlookedSettings> {
        let mut overlooked = Vec::new();
        for (process_ref, process) in self.model.processes() {
            if self.model.node_of(process_ref).is_some() {
                continue;
            }

            let mut identity = WrittenIdentity::from_environment(process);
            let may_start_server = !without_server.contains(&process_ref);
            if may_start_server && process.phase == ProcessPhase::Main {
                identity.add_command(process);
            }
            if identity.roles_or_voters_place().is_none() {
                continue;
            }

            // A sidecar that shares all of its lines with another container is not another node.
            let has_new_line = self.record_new_lines(&identity, container_lines);
            let place = process.name.span();
            let is_template = process.workload().is_template || process.is_stray_template;
            let (file, _) = self.original_line(place);
            let is_reported = self.reported_files.contains(&file);
            if !has_new_line || is_template || is_reported || self.only_repeats_nodes(&identity) {
                continue;
            }

            let reason = match &process.image {
                _ if !may_start_server => OverlookedReason::Command,
                Some(name) if image::identify(name, &[]).is_kafka() => OverlookedReason::IgnoredByImage,
                _ => OverlookedReason::UnknownImage,
            };
            overlooked.push(OverlookedSettings {
                place,
                reason,
                process: Some(process_ref),
                voters: identity.voters(),
            });
        }
        overlooked
    }

    /// Adds the lines of `identity` that belong to no node to `lines`, and returns `true` if any of them was not there yet.
    fn record_new_lines(&self, identity: &WrittenIdentity, lines: &mut HashSet<LineInFile>) -> bool {
        let mut has_new_line = false;
        for entry in &identity.entries {
            if !self.is_part_of_node(entry) && lines.insert(self.original_line(entry.place)) {
                has_new_line = true;
            }
        }
        has_new_line
    }

    /// Returns the first line of each file that has roles or voters which belong to neither a node nor a container.
    fn search_files(
        &self,
        manifests: &Manifests,
        container_lines: &HashSet<LineInFile>,
    ) -> Vec<OverlookedSettings> {
        let OverlookedSearch { reader, model, .. } = *self;
        let consumed_files = files::consumed_files(reader, model);
        let set_aside_descriptions: HashMap<FileId, &String> =
            model.selection.set_aside.iter().map(|file| (file.place.file, &file.description)).collect();

        let mut overlooked = Vec::new();
        for file in reader.sources.ids() {
            if consumed_files.contains(&file)
                || self.reported_files.contains(&file)
                || reader.sources.file(file).rendering().is_some()
                || !reader.mentions(file, &ROLE_AND_VOTER_KEYWORDS)
                || files::is_exempt(reader, model, manifests, file)
            {
                continue;
            }

            let identity = self.unaccounted_identity(file, container_lines);
            let Some(place) = identity.roles_or_voters_place() else { continue };
            if self.describes_existing_node(file, &identity) {
                continue;
            }

            let reason = match set_aside_descriptions.get(&file) {
                Some(&description) => OverlookedReason::SetAside(description.clone()),
                None => OverlookedReason::UnknownUse,
            };
            overlooked.push(OverlookedSettings { place, reason, process: None, voters: identity.voters() });
        }
        overlooked
    }

    /// Returns the identity settings in `file`, except those of nodes, of containers, and of init containers that format a disk.
    fn unaccounted_identity(&self, file: FileId, container_lines: &HashSet<LineInFile>) -> WrittenIdentity {
        let mut identity = WrittenIdentity::from_file(file, &unread::without_prose(self.reader, file));
        identity.entries.retain(|entry| {
            !self.is_part_of_node(entry) && !container_lines.contains(&self.original_line(entry.place))
        });
        self.formatters.remove_format_settings(&mut identity);
        identity
    }

    /// Returns `true` if the unaccounted `identity` in `file` is about a node that the model already has.
    fn describes_existing_node(&self, file: FileId, identity: &WrittenIdentity) -> bool {
        let OverlookedSearch { reader, model, .. } = *self;

        // The start script of a container may have branches that no node takes.
        if reader.scripts_in_containers.contains(&file)
            && model.nodes_near(reader.sources.name(file)).next().is_some()
        {
            return true;
        }

        // In a file that already contributes to a node, an additional node would have an id of its own.
        let is_node_file = self.node_files.get_or_init(|| unread::files_of_nodes(model)).contains(&file);
        (is_node_file && !identity.identifies_node()) || self.only_repeats_nodes(identity)
    }

    /// Returns the line that `place` comes from. For a rendered file, that is the line in the user's file.
    fn original_line(&self, place: Span) -> LineInFile {
        self.reader.sources.line(self.reader.sources.origin(place))
    }

    fn is_part_of_node(&self, entry: &IdentityEntry) -> bool {
        let node_lines =
            self.node_lines.get_or_init(|| checked::identity_lines(self.model, &self.reader.sources));
        node_lines.contains(&self.original_line(entry.place))
    }

    fn only_repeats_nodes(&self, identity: &WrittenIdentity) -> bool {
        let identities =
            self.identities.get_or_init(|| CheckedIdentities::new(self.model, &self.reader.sources));
        identities.contains(identity)
    }
}
