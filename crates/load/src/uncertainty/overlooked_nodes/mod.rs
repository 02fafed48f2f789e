//! A safety net: reports each line that sets roles or voters, but has not become part of a node.
//!
//! This phase does not trust the others: it searches the containers and the files again, and subtracts what the model has. So it also
//! finds a node that was dropped for a reason that nobody has thought of.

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
use checked::CheckedIdentities;
use formatters::FormattingContainers;
use kraftlint_knowledge::image;
use kraftlint_model::ProcessPhase;
use kraftlint_model::files::selection::{OverlookedReason, OverlookedSettings};
pub(crate) use unfollowed::note_windows_scripts;
use written::{IdentityEntry, SIGNS, WrittenIdentity};

/// The places with roles or voters that are neither part of a node nor reported.
pub(crate) fn find_overlooked(
    reader: &mut Reader<'_>,
    model: &Model,
    manifests: &Manifests,
    containers: &ContainerResults,
) -> Vec<OverlookedSettings> {
    files::open_rest(reader);
    let windows_formats = unfollowed::formats_for_windows(reader, model);
    let reported = files::reported(model, &reader.sources);
    let formatters = FormattingContainers::new(model, &containers.formatted);
    let account =
        Account { reader, model, reported, formatters, lines: OnceCell::new(), identities: OnceCell::new() };

    let mut judged = HashSet::default();
    let mut found = account.in_containers(&containers.without_server, &mut judged);
    found.extend(account.in_files(manifests, &judged));
    let named: HashSet<FileId> = found.iter().map(|one| one.place.file).collect();
    found.extend(unfollowed::overlays(model).into_iter().filter(|one| !named.contains(&one.place.file)));
    found.extend(windows_formats);
    found
}

/// A file, and a line in it.
type Line = (FileId, usize);

struct Account<'a> {
    reader: &'a Reader<'a>,
    model: &'a Model,
    reported: HashSet<FileId>,
    formatters: FormattingContainers<'a>,
    /// Most runs leave nothing over, and never need these two.
    lines: OnceCell<HashSet<Line>>,
    identities: OnceCell<CheckedIdentities>,
}

impl Account<'_> {
    /// Adds the lines of all containers that are not nodes to `judged`.
    fn in_containers(
        &self,
        without_server: &HashSet<ProcessRef>,
        judged: &mut HashSet<Line>,
    ) -> Vec<OverlookedSettings> {
        let mut found = Vec::new();
        for (at, process) in self.model.processes().filter(|(at, _)| self.model.node_of(*at).is_none()) {
            let (mut written, place) = (WrittenIdentity::in_variables(process), process.name.span());
            let may_serve = !without_server.contains(&at);
            if may_serve && process.phase == ProcessPhase::Main {
                written.add_command(process);
            }
            if written.place().is_none() {
                continue;
            }

            // Lines count, and not containers: a sidecar that shares all of them with another one is no further node.
            let mut has_own_line = false;
            for entry in &written.0 {
                has_own_line |= !self.is_in_node(entry) && judged.insert(self.line(entry.place));
            }
            let is_template = process.workload().is_template || process.is_stray_template;
            let is_reported = self.reported.contains(&self.line(place).0);
            if !has_own_line || is_template || is_reported || self.only_repeats_nodes(&written) {
                continue;
            }

            let obstacle = match &process.image {
                _ if !may_serve => OverlookedReason::Command,
                Some(name) if image::identify(name, &[]).is_kafka() => OverlookedReason::IgnoredByImage,
                _ => OverlookedReason::UnknownImage,
            };
            found.push(OverlookedSettings { place, obstacle, process: Some(at), voters: written.voters() });
        }
        found
    }

    fn in_files(&self, manifests: &Manifests, judged: &HashSet<Line>) -> Vec<OverlookedSettings> {
        let Account { reader, model, .. } = *self;
        let followed = files::followed(reader, model);
        let of_nodes = OnceCell::new();
        let set_aside: HashMap<FileId, &String> =
            model.selection.set_aside.iter().map(|file| (file.place.file, &file.what)).collect();

        let mut found = Vec::new();
        for file in
            reader.sources.ids().filter(|file| !followed.contains(file) && !self.reported.contains(file))
        {
            let source = reader.sources.file(file);
            if source.rendering().is_some()
                || !reader.mentions(file, &SIGNS)
                || files::is_exempt(reader, model, manifests, file)
            {
                continue;
            }

            let mut written = WrittenIdentity::in_file(file, &unread::without_prose(reader, file));
            written.0.retain(|entry| !self.is_in_node(entry) && !judged.contains(&self.line(entry.place)));
            self.formatters.take_own(&mut written);
            let Some(place) = written.place() else { continue };

            // The start of a container has branches that no node takes. Elsewhere, a further node shows by its id.
            let is_of_node = of_nodes.get_or_init(|| unread::files_of_nodes(model)).contains(&file);
            let is_in_container =
                reader.in_containers.contains(&file) && model.nodes_near(source.name()).next().is_some();
            if is_in_container || is_of_node && !written.names_node() || self.only_repeats_nodes(&written) {
                continue;
            }

            let obstacle = set_aside
                .get(&file)
                .map_or(OverlookedReason::UnknownUse, |what| OverlookedReason::SetAside((*what).clone()));
            found.push(OverlookedSettings { place, obstacle, process: None, voters: written.voters() });
        }
        found
    }

    fn line(&self, place: Span) -> Line {
        self.reader.sources.line(self.reader.sources.origin(place))
    }

    fn is_in_node(&self, entry: &IdentityEntry) -> bool {
        self.lines
            .get_or_init(|| checked::lines(self.model, &self.reader.sources))
            .contains(&self.line(entry.place))
    }

    fn only_repeats_nodes(&self, written: &WrittenIdentity) -> bool {
        self.identities
            .get_or_init(|| CheckedIdentities::of(self.model, &self.reader.sources))
            .include(written)
    }
}
