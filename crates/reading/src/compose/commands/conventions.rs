//! Searches the scripts, guides and env files of a repository for how its Compose projects are started.

use super::command::ComposeCommand;
use super::text_search::find_commands;
use crate::by_name;
use crate::compose::command_line::is_compose_program;
use crate::compose::recognise::OVERRIDE_FILES;
use crate::compose::start::StartEvidence;
use crate::hash::HashSet;
use crate::source::{FileId, Files, Sources, path};

/// A file that contains none of these has no Compose command, so it need not be decoded.
const COMMAND_KEYWORDS: [&str; 4] = ["compose", "COMPOSE_FILE", "stack deploy", "docker stack up"];

/// The number of words after a command such as `cp` in which its destination is looked for.
const MAX_WORDS_TO_DESTINATION: usize = 4;

/// What the files of a repository show about how its projects are started.
#[derive(Debug, Default)]
pub(in crate::compose) struct StartConventions {
    pub(in crate::compose) commands: Vec<ComposeCommand>,
    /// The variables that a project lacks, but that a script, a guide or another env file sets.
    pub(in crate::compose) assigned_variables: HashSet<String>,
    /// The variables that a project lacks, but that a sample env file sets.
    pub(in crate::compose) sample_variables: HashSet<String>,
    /// The files that set `COMPOSE_FILE` or create an override file, so that a command may read more files than it names.
    pub(in crate::compose) files_selecting_compose_files: Vec<String>,
}

/// Returns the `parsed_commands` together with those that a text search finds, and records which `unset_variables` are set somewhere.
///
/// The `service_env_files` are not searched, because their variables only exist inside containers.
pub(in crate::compose) fn find_start_conventions(
    files: &dyn Files,
    sources: &Sources,
    parsed_commands: &[ComposeCommand],
    unset_variables: &HashSet<String>,
    service_env_files: &HashSet<FileId>,
) -> StartConventions {
    let mut search = ConventionSearch::new(parsed_commands, unset_variables);

    for id in sources.ids().filter(|id| !service_env_files.contains(id)) {
        search.search_file(sources.name(id), sources.file(id).bytes());
    }
    for file in files.listed(&may_hold_commands).iter().filter(|file| sources.find(file).is_none()) {
        if let Ok(content) = files.content(file) {
            search.search_file(file, content.bytes());
        }
    }
    search.conventions
}

/// Collects [`StartConventions`], one file at a time.
struct ConventionSearch<'a> {
    unset_variables: &'a HashSet<String>,
    /// The files from which at least one command was parsed.
    parsed_files: HashSet<&'a str>,
    /// The files with a parsed command that already takes its files from `COMPOSE_FILE`.
    files_with_resolved_variable: HashSet<&'a str>,
    conventions: StartConventions,
}

impl<'a> ConventionSearch<'a> {
    fn new(parsed_commands: &'a [ComposeCommand], unset_variables: &'a HashSet<String>) -> Self {
        let using_variable = parsed_commands.iter().filter(|command| command.has_files_from_variable);
        ConventionSearch {
            unset_variables,
            parsed_files: parsed_commands.iter().map(|command| command.file.as_str()).collect(),
            files_with_resolved_variable: using_variable.map(|command| command.file.as_str()).collect(),
            conventions: StartConventions {
                commands: parsed_commands.to_vec(),
                ..StartConventions::default()
            },
        }
    }

    fn search_file(&mut self, file: &str, bytes: &[u8]) {
        self.record_assigned_variables(file, bytes);
        if !COMMAND_KEYWORDS.iter().any(|keyword| contains_text(bytes, keyword)) {
            return;
        }

        let text = String::from_utf8_lossy(bytes);
        if self.selects_compose_files(file, bytes, &text) {
            self.conventions.files_selecting_compose_files.push(file.to_owned());
        }

        for mut command in find_commands(file, &text) {
            // In a file that was parsed, only the parser decides which commands run.
            if self.parsed_files.contains(file) {
                command.evidence = StartEvidence::Mentioned;
            }
            self.conventions.commands.push(command);
        }
    }

    fn record_assigned_variables(&mut self, file: &str, bytes: &[u8]) {
        if self.unset_variables.is_empty() {
            return;
        }
        let file_name = path::file_name(file);
        if !may_hold_commands(file_name) && !file.contains(".github/") {
            return;
        }

        let is_sample = by_name::is_sample(file) && is_non_default_env_file(file_name);
        let variables = if is_sample {
            &mut self.conventions.sample_variables
        } else {
            &mut self.conventions.assigned_variables
        };
        variables.extend(
            assigned_names(bytes).filter(|name| self.unset_variables.contains(*name)).map(str::to_owned),
        );
    }

    /// Returns `true` if the file creates an override file, or sets a `COMPOSE_FILE` that none of its parsed commands accounts for.
    fn selects_compose_files(&self, file: &str, bytes: &[u8], text: &str) -> bool {
        let sets_variable = contains_text(bytes, "COMPOSE_FILE")
            && !self.files_with_resolved_variable.contains(file)
            && text.lines().any(sets_compose_file_variable);
        sets_variable || (contains_text(bytes, ".override.") && text.lines().any(creates_override_file))
    }
}

fn contains_text(bytes: &[u8], text: &str) -> bool {
    memchr::memmem::find(bytes, text.as_bytes()).is_some()
}

/// Returns `true` if a line, in any language, sets `COMPOSE_FILE` for later commands.
///
/// Examples are `export COMPOSE_FILE=a.yml`, `COMPOSE_FILE ?= $(FILES)` and `env["COMPOSE_FILE"] = "a.yml"`.
fn sets_compose_file_variable(line: &str) -> bool {
    let Some((_, after_name)) = line.split_once("COMPOSE_FILE") else { return false };
    let Some(value) = after_name.trim_start_matches([' ', '"', '\'', ']', '?', '+']).strip_prefix([':', '='])
    else {
        return false;
    };

    let mut words = value.trim_start_matches('=').split_whitespace();
    let Some(file_list) = words.next() else { return false };
    let may_name_yaml_files = file_list.contains(".y") || file_list.contains(['$', '{']);

    // `COMPOSE_FILE=a.yml docker compose up` only sets the variable for that command.
    may_name_yaml_files && !words.any(is_compose_program)
}

/// Returns `true` if a line copies, links or writes to a default override file, as `cp prod.yml compose.override.yml` does.
fn creates_override_file(line: &str) -> bool {
    let mut words = line.split_whitespace().map(|word| word.trim_matches(['"', '\'', '@', '`', ';']));
    let writes_file =
        words.any(|word| matches!(word, "cp" | "ln" | "mv" | "scp" | "tee" | "copy" | "Copy-Item" | ">"));
    writes_file
        && words.take(MAX_WORDS_TO_DESTINATION).any(|word| OVERRIDE_FILES.contains(&path::file_name(word)))
}

/// Returns the name in each `NAME=value` whose value is not empty.
fn assigned_names(bytes: &[u8]) -> impl Iterator<Item = &str> {
    memchr::memchr_iter(b'=', bytes).filter_map(|equals_sign| name_assigned_at(bytes, equals_sign))
}

fn name_assigned_at(bytes: &[u8], equals_sign: usize) -> Option<&str> {
    let before = bytes.get(..equals_sign)?;
    let name = before.rsplit(|byte| !byte.is_ascii_alphanumeric() && *byte != b'_').next()?;
    let has_value = bytes.get(equals_sign + 1).is_some_and(|byte| !byte.is_ascii_whitespace());
    if name.is_empty() || !has_value {
        return None;
    }
    std::str::from_utf8(name).ok()
}

/// Returns `true` for the names of files that usually show how to start Compose: scripts, guides and sample env files.
pub(super) fn may_hold_commands(file_name: &str) -> bool {
    let file_name = file_name.to_ascii_lowercase();
    let is_guide = file_name.starts_with("readme") || file_name.ends_with(".md");
    is_non_default_env_file(&file_name) || is_guide || by_name::has_commands(&file_name)
}

/// Returns `true` for an env file such as `sample.env` or `.envrc`, but not for `.env`, which Compose reads by default.
fn is_non_default_env_file(file_name: &str) -> bool {
    file_name != ".env" && file_name.split(['.', '-', '_']).any(|part| matches!(part, "env" | "envrc"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_who_sets_variables() {
        let names = |text: &str| assigned_names(text.as_bytes()).collect::<Vec<_>>().join(" ");
        assert_eq!(names("A=1\nexport B=x\nC=\nif [ $D == 1 ]\nE_1=${E_1:-3} make"), "A B E_1");
        assert!(["sample.env", ".env.example", "env.sh", ".envrc"].into_iter().all(may_hold_commands));
        assert!(![".env", "environment.yml"].into_iter().any(may_hold_commands));
    }
}
