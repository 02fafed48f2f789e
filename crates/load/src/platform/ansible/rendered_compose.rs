//! Reads a Compose file that a task has rendered on a host, where some of its lines may be unknown.

use std::ops::Range;

use super::rendered::{path_in_model, unknown_lines_gap};
use super::setup::WrittenFile;
use super::written_ports;
use crate::shared::prelude::*;
use kraftlint_model::Host;
use kraftlint_reading::compose::{self, ComposeProblem, ComposeProject};
use kraftlint_reading::jinja::RenderedTemplate;
use kraftlint_reading::text::{HOLE, Holes as _};

/// Returns the project of a rendered Compose file and its active profiles, or `None` if unknown parts may have broken its syntax.
///
/// Unknown lines are left out. They make the environment of each service incomplete, and its ports too if they can add one.
pub(super) fn read_project(
    reader: &mut Reader<'_>,
    host: &Host,
    file: &WrittenFile,
    contents: &RenderedTemplate,
) -> Option<(ComposeProject, Vec<String>)> {
    let text = &contents.text;
    let unknown_lines = unknown_lines(text.as_str());
    let gap = unknown_lines
        .first()
        .and_then(|line| text.slice(line.clone()).source_places().next())
        .map(unknown_lines_gap);

    let compose_file = text.replace(&unknown_lines, "").add_as_rendered_file(&mut reader.sources);
    let folder = path::parent(&path_in_model(host, &file.path)).to_owned();
    let (mut project, profiles) = compose::read_host_project_with_profiles(
        reader.files,
        &mut reader.sources,
        reader.options.compose,
        &folder,
        &[compose_file],
        &[],
    );
    let has_syntax_error =
        project.problems.iter().any(|problem| matches!(problem, ComposeProblem::Syntax { .. }));
    if has_syntax_error && text.as_str().has_hole() {
        return None;
    }

    explain_missing_env_files(&mut project);
    project.problems.retain(|problem| is_certain_on_host(problem, gap.is_some()));
    for service in &mut project.services {
        service.environment_gap = service.environment_gap.take().or(gap.clone());
        service.ports_incomplete |= gap.is_some() && !written_ports::are_complete(reader, service, contents);
        // The build context is on the host, not in the repository.
        if let Some(build) = &mut service.build {
            build.folder = None;
        }
    }
    project.problems.extend(gap.map(ComposeProblem::UnreadInput));
    Some((project, profiles))
}

/// Returns `true` if neither the unknown state of the host nor an unknown line of the file can explain `problem`.
fn is_certain_on_host(problem: &ComposeProblem, has_unknown_lines: bool) -> bool {
    match problem {
        // The host may have files and variables that no task puts there.
        ComposeProblem::MissingReference { .. }
        | ComposeProblem::WindowsPath(_)
        | ComposeProblem::Unset { .. }
        | ComposeProblem::Required { .. } => false,
        // An unknown line may supply what is missing.
        ComposeProblem::Undeclared { .. } | ComposeProblem::Invalid { .. } => !has_unknown_lines,
        _ => true,
    }
}

/// Returns the range of each line that starts with a hole, without its line break.
fn unknown_lines(text: &str) -> Vec<Range<usize>> {
    let (mut ranges, mut start) = (Vec::new(), 0);
    for line in text.split_inclusive('\n') {
        if line.trim_start().starts_with(HOLE) {
            ranges.push(start..start + line.trim_end().len());
        }
        start += line.len();
    }
    ranges
}

/// Rewords the gap of each service whose `env_file` is missing, since that file belongs on the host and not in the repository.
fn explain_missing_env_files(project: &mut ComposeProject) {
    let mut missing_files: HashSet<Span> = HashSet::default();
    for problem in &project.problems {
        if let ComposeProblem::MissingReference { span, .. } = problem {
            missing_files.insert(*span);
        }
    }
    for service in &mut project.services {
        if let Some(gap) = &mut service.environment_gap
            && missing_files.contains(&gap.span)
        {
            *gap = InputGap::new(
                gap.span,
                GapCause::Elsewhere,
                "kraftlint found no task that writes this env file",
            );
        }
    }
}
