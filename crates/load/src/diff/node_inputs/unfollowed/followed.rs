//! The lines that need no search: the plan compares them by what they do, or they belong to a test.

use std::ops::RangeInclusive;

use super::compose::FILE_LIST;
use super::data::removes;
use super::statements::Statement;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use crate::shared::shell::routines::RoutinePurpose;
use kraftlint_model::diff::unfollowed_lines::LineRelevance;
use kraftlint_reading::source::role_of;

pub(super) struct FollowedLines<'f> {
    reader: &'f Reader<'f>,
    /// The files that define or start a node.
    files: HashSet<FileId>,
    /// The lines in other files that give a node its directories, or a job its claims.
    lines: HashMap<FileId, HashSet<usize>>,
}

/// The same for one file, by the numbers of its lines.
#[derive(Default)]
pub(super) struct InFile {
    defines_node: bool,
    lines: HashSet<usize>,
    is_test: bool,
    tests: HashSet<usize>,
}

impl<'f> FollowedLines<'f> {
    pub(super) fn new(
        reader: &'f Reader<'f>,
        model: &Model,
        objects: &KubernetesObjects,
    ) -> FollowedLines<'f> {
        let sources = &reader.sources;
        let mut found = FollowedLines { reader, files: HashSet::default(), lines: HashMap::default() };

        for node in &model.nodes {
            found.files.insert(sources.template_of(node.anchor.file));
            let scripts = &node.handling.scripts;
            found.files.extend(scripts.iter().map(|script| sources.template_of(script.file)));

            if let Some(project) = model.deployment_of(node.process).filter(|one| !one.is_kubernetes()) {
                found.files.extend(project.files.iter().chain(&project.env_files));
            }
            for setting in node.settings.iter().filter(|setting| setting.key().contains("log.dir")) {
                let place = sources.origin(setting.value.span());
                found.lines.entry(place.file).or_default().extend(line_numbers(sources, place));
            }
        }

        let jobs = objects.all.iter().filter(|one| matches!(one.kind.as_str(), "CronJob" | "Job" | "Pod"));
        for volume in jobs.filter_map(|job| job.pod()).flat_map(|pod| pod.items("spec.volumes")) {
            let Some(place) = volume.span("persistentVolumeClaim.claimName") else { continue };
            found.lines.entry(place.file).or_default().extend(line_numbers(sources, place));
        }

        // One job may start a Kafka for its tests, while another deploys.
        found.files.retain(|file| pipelines::top(sources.name(*file)).is_none());
        found
    }

    pub(super) fn in_file(&self, name: &str) -> InFile {
        let sources = &self.reader.sources;
        let is_test = by_name::is_source(name) && by_name::is_test(path::file_name(name));
        let mut found = InFile { is_test, ..InFile::default() };
        let Some(file) = sources.find(name) else { return found };

        found.defines_node = self.files.contains(&file);
        found.lines = self.lines.get(&file).cloned().unwrap_or_default();

        let role = if by_name::is_script(sources.file(file)) { Some(Role::Script) } else { role_of(name) };
        let Some(role) = role else { return found };
        for routine in
            self.reader.routines(role, file).iter().filter(|one| one.purpose == RoutinePurpose::Test)
        {
            found.tests.extend(line_numbers(sources, routine.place));
        }
        found
    }
}

impl InFile {
    pub(super) fn has(&self, statement: &Statement<'_>, reason: LineRelevance) -> bool {
        let line = &statement.number;
        let is_compared = self.defines_node || self.lines.contains(line);
        match reason {
            // The file of a node may also have a job or another service.
            LineRelevance::NamesData | LineRelevance::LongValue => {
                self.is_test || (is_compared && !removes(&statement.text))
            }
            _ if self.is_test || self.tests.contains(line) => true,
            LineRelevance::CallsRemoval | LineRelevance::SetsVariable => false,
            // A file that leaves the list may still be read with the others, as their overlay.
            LineRelevance::RunsCompose => is_compared && !statement.text.contains(FILE_LIST),
        }
    }
}

fn line_numbers(sources: &Sources, place: Span) -> RangeInclusive<usize> {
    let file = sources.file(place.file);
    file.line_of(place.start) + 1..=file.line_of(place.end.saturating_sub(1)) + 1
}
