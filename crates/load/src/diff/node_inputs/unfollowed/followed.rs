//! Identifies the lines that the text search skips, because the plan compares them by their effect or they belong to a test.

use std::ops::RangeInclusive;

use super::compose::COMPOSE_FILE;
use super::data::deletes_or_moves;
use super::statements::Statement;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use crate::shared::shell::routines::RoutinePurpose;
use kraftlint_model::diff::unfollowed_lines::LineRelevance;
use kraftlint_reading::source::role_of;

/// The files and lines that kraftlint has interpreted.
pub(super) struct FollowedLines<'f> {
    reader: &'f Reader<'f>,
    /// The files that define or start a node.
    node_files: HashSet<FileId>,
    /// The 1-based numbers of the lines that set a node's data directories or a job's claims.
    storage_lines: HashMap<FileId, HashSet<usize>>,
}

impl<'f> FollowedLines<'f> {
    pub(super) fn new(
        reader: &'f Reader<'f>,
        model: &Model,
        objects: &KubernetesObjects,
    ) -> FollowedLines<'f> {
        let sources = &reader.sources;
        FollowedLines {
            reader,
            node_files: node_files(sources, model),
            storage_lines: storage_lines(sources, model, objects),
        }
    }

    /// Returns the lines to skip in the file at the path `name`.
    pub(super) fn in_file(&self, name: &str) -> FollowedInFile {
        let is_test_file = by_name::is_source_code(name) && by_name::is_test_file(path::file_name(name));
        let Some(file) = self.reader.sources.find(name) else {
            return FollowedInFile { is_test_file, ..FollowedInFile::default() };
        };
        FollowedInFile {
            is_node_file: self.node_files.contains(&file),
            storage_lines: self.storage_lines.get(&file).cloned().unwrap_or_default(),
            is_test_file,
            test_lines: self.test_lines(file, name),
        }
    }

    /// Returns the numbers of the lines in the routines of `file` that are tests, such as a `test` target.
    fn test_lines(&self, file: FileId, name: &str) -> HashSet<usize> {
        let sources = &self.reader.sources;
        let role =
            if by_name::is_read_as_script(sources.file(file)) { Some(Role::Script) } else { role_of(name) };
        let Some(role) = role else { return HashSet::default() };

        let routines = self.reader.routines(role, file);
        let tests = routines.iter().filter(|routine| routine.purpose == RoutinePurpose::Test);
        tests.flat_map(|test| line_numbers(sources, test.place)).collect()
    }
}

/// The interpreted lines and the tests of a single file. Line numbers start at 1.
#[derive(Default)]
pub(super) struct FollowedInFile {
    is_node_file: bool,
    storage_lines: HashSet<usize>,
    is_test_file: bool,
    test_lines: HashSet<usize>,
}

impl FollowedInFile {
    /// Returns `true` if `statement` can be skipped although it concerns a node for this `reason`.
    pub(super) fn covers(&self, statement: &Statement<'_>, reason: LineRelevance) -> bool {
        if self.is_test_file {
            return true;
        }
        let line = statement.first_line.number;
        let is_compared_by_effect = self.is_node_file || self.storage_lines.contains(&line);
        let is_in_test = self.test_lines.contains(&line);

        match reason {
            LineRelevance::RunsAdminTool | LineRelevance::SetsRetention | LineRelevance::ChangesFolder => {
                false
            }
            // A node's file may also define a job or another service that deletes the data.
            LineRelevance::NamesData | LineRelevance::LongValue => {
                is_compared_by_effect && !deletes_or_moves(&statement.text)
            }
            LineRelevance::CallsRemoval | LineRelevance::SetsVariable => is_in_test,
            // A file that is removed from `COMPOSE_FILE` may still be loaded as an overlay, which would hide the change.
            LineRelevance::RunsCompose => {
                is_in_test || (is_compared_by_effect && !statement.text.contains(COMPOSE_FILE))
            }
        }
    }
}

/// Returns the files that define or start a node, including the files of its Compose project, but no pipelines.
fn node_files(sources: &Sources, model: &Model) -> HashSet<FileId> {
    let mut files = HashSet::default();
    for node in &model.nodes {
        files.insert(sources.template_of(node.anchor.file));
        files.extend(node.deploy_effects.scripts.iter().map(|script| sources.template_of(script.file)));
        if let Some(project) = model.deployment_of(node.process)
            && !project.is_kubernetes()
        {
            files.extend(project.files.iter().chain(&project.env_files));
        }
    }

    // A pipeline must still be searched: one job may start a Kafka container for its tests, while another deploys.
    files.retain(|file| pipelines::checkout_root(sources.name(*file)).is_none());
    files
}

/// Returns the 1-based numbers of the lines in each file that set a node's data directories or name a job's claim.
fn storage_lines(
    sources: &Sources,
    model: &Model,
    objects: &KubernetesObjects,
) -> HashMap<FileId, HashSet<usize>> {
    let mut lines: HashMap<FileId, HashSet<usize>> = HashMap::default();
    let mut add = |span: Span| lines.entry(span.file).or_default().extend(line_numbers(sources, span));

    for node in &model.nodes {
        // This matches `log.dir`, `log.dirs` and `metadata.log.dir`.
        for setting in node.settings.iter().filter(|setting| setting.key().contains("log.dir")) {
            add(sources.origin(setting.value.span()));
        }
    }

    let jobs =
        objects.written.iter().filter(|object| matches!(object.kind.as_str(), "CronJob" | "Job" | "Pod"));
    for volume in jobs.filter_map(|job| job.pod_template()).flat_map(|pod| pod.items("spec.volumes")) {
        if let Some(span) = volume.span("persistentVolumeClaim.claimName") {
            add(span);
        }
    }
    lines
}

/// Returns the 1-based numbers of the lines that `span` touches.
fn line_numbers(sources: &Sources, span: Span) -> RangeInclusive<usize> {
    let file = sources.file(span.file);
    let first = file.line_of(span.start) + 1;
    let last = file.line_of(span.end.saturating_sub(1)) + 1;
    first..=last
}
