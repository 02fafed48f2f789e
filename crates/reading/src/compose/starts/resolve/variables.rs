//! Selects the shell variables of a command that affect the project that it starts.

use super::file_index::ComposeFileIndex;
use crate::by_name;
use crate::compose::commands::{self, ComposeCommand, PlainAssignment};
use crate::compose::finder::ProjectFinder;
use crate::compose::start::{ComposeStart, StartEvidence};
use crate::hash::HashSet;
use crate::sort::distinct;
use crate::source::{Sources, Span, path};
use crate::text::Text;

/// Selects the variables of one command, taking into account which values all commands of the repository set.
pub(super) struct StartVariableFilter {
    /// Each pair of a name and a value that any command sets.
    assigned: HashSet<(String, String)>,
}

impl StartVariableFilter {
    pub(super) fn new(commands: &[ComposeCommand]) -> StartVariableFilter {
        let mut assigned = HashSet::default();
        for command in commands {
            assigned
                .extend(command.variables.iter().map(|(name, value)| (name.to_string(), value.to_string())));
            assigned.extend(
                command
                    .assignments
                    .iter()
                    .map(|assignment| (assignment.name.clone(), assignment.value.clone())),
            );
        }
        StartVariableFilter { assigned }
    }

    /// Returns the names and values of the variables of `command` with which `start` should be read.
    pub(super) fn used_by(
        &self,
        command: &ComposeCommand,
        start: &ComposeStart,
        finder: &mut ProjectFinder<'_>,
        index: &ComposeFileIndex<'_>,
    ) -> Vec<(Text, Text)> {
        let mut variables = command.variables.clone();
        variables.retain(|(name, _)| affects_start(name.as_str(), start, finder));

        for assignment in &command.assignments {
            // Loading a file that Compose reads anyway changes nothing, except that make keeps the quotes in `A="x"`.
            let is_redundant =
                is_read_by_compose(&assignment.file, start) && !assignment.value.starts_with(['"', '\'']);
            if !is_redundant && affects_start(&assignment.name, start, finder) {
                variables.extend(locate_assignment(assignment, finder));
            }
        }

        // A variable that would hide env files is left unknown, so that each of them is checked as a host or a stage.
        // Only a script for one stage, with `STAGE=prod`, keeps its value.
        variables.retain(|(name, value)| {
            let is_for_stage =
                command.evidence == StartEvidence::Command && by_name::is_stage(value.as_str());
            is_for_stage || !self.hides_env_files(name.as_str(), start, finder.file_cache.sources, index)
        });
        variables
    }

    /// Returns `true` if the variable selects an env file, as in `env_file: ${HOST}.env`, and no command selects one of the candidates.
    fn hides_env_files(
        &self,
        name: &str,
        start: &ComposeStart,
        sources: &Sources,
        index: &ComposeFileIndex<'_>,
    ) -> bool {
        let contents = start.files.iter().map(|file| sources.file(*file).bytes());
        let texts = Vec::from_iter(
            contents.filter(|content| contains_identifier(content, "env_file")).map(String::from_utf8_lossy),
        );
        let words =
            texts.iter().flat_map(|text| text.split(|c: char| c.is_whitespace() || "\"'[],".contains(c)));
        let with_variable =
            words.filter(|word| word.contains('$') && contains_identifier(word.as_bytes(), name));
        let patterns = distinct(
            with_variable
                .map(|word| path::join(&start.folder, &commands::replace_placeholders_with_holes(word))),
        );

        let is_never_assigned = |value: &str| !self.assigned.contains(&(name.to_owned(), value.to_owned()));
        patterns.iter().any(|pattern| index.any_env_file_matches(pattern, is_never_assigned))
    }
}

/// Returns `true` if the files of `start` mention the variable, unless it configures Compose itself or the user has set it.
pub(super) fn affects_start(name: &str, start: &ComposeStart, finder: &ProjectFinder<'_>) -> bool {
    !name.starts_with("COMPOSE_")
        && start
            .files
            .iter()
            .any(|file| contains_identifier(finder.file_cache.sources.file(*file).bytes(), name))
        && finder.options.env.iter().all(|(set_by_user, _)| set_by_user != name)
}

/// Opens the file of an assignment, and returns its name and its value with their spans.
fn locate_assignment(assignment: &PlainAssignment, finder: &mut ProjectFinder<'_>) -> Option<(Text, Text)> {
    let PlainAssignment { name, value, .. } = assignment;
    let file = finder.file_cache.open(&assignment.file).ok()?;
    let [name_range, value_range] = match &assignment.name_and_value_ranges {
        Some(ranges) => ranges.clone(),
        None => {
            let bytes = finder.file_cache.sources.file(file).bytes();
            let start = memchr::memmem::find(bytes, format!("{name}={value}").as_bytes())?;
            let equals_sign = start + name.len();
            [start..equals_sign, equals_sign + 1..equals_sign + 1 + value.len()]
        }
    };
    Some((
        Text::decoded(name, Span::new(file, name_range)),
        Text::decoded(value, Span::new(file, value_range)),
    ))
}

/// Returns `true` if `file` is an `--env-file` of `start`, or the `.env` that Compose reads without that option.
fn is_read_by_compose(file: &str, start: &ComposeStart) -> bool {
    if !start.env_files.is_empty() {
        return start.env_files.iter().any(|env_file| env_file == file);
    }
    start.working_directory.iter().chain([&start.folder]).any(|folder| path::child(folder, ".env") == file)
}

/// Returns `true` if `text` contains `name`, other than as a part of a longer identifier.
fn contains_identifier(text: &[u8], name: &str) -> bool {
    let is_identifier_byte =
        |offset: usize| text.get(offset).is_some_and(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
    memchr::memmem::find_iter(text, name).any(|start| {
        let continues_left = start.checked_sub(1).is_some_and(is_identifier_byte);
        !continues_left && !is_identifier_byte(start + name.len())
    })
}
