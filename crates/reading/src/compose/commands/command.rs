//! One Compose command, with the files, profiles and variables that it passes to Compose.

use std::ops::Range;

use crate::compose::command_line::CommandLine;
use crate::compose::start::{CreatedContainers, StartEvidence};
use crate::source::Span;
use crate::text::Text;
use crate::words::is_listed;

/// The maximum number of words that are read after the verb. In a guide, the rest of a paragraph may follow a command.
const MAX_ARGUMENTS: usize = 64;

/// The options of `up`, `create` and `run` that take a value.
const VERB_OPTIONS_WITH_VALUE: &str = "\
    --attach --entrypoint --env --exit-code-from --label --name --no-attach --publish --pull --scale --timeout \
    --user --volume --wait-timeout --workdir -e -l -p -t -u -v -w";

/// The verbs that create no container.
const VERBS_WITHOUT_CONTAINERS: &str = "\
    attach build config cp down events exec images kill logs pause port ps pull push restart rm start stats \
    stop top unpause wait";

/// A `docker compose` or `docker stack deploy` command as it is written. Its paths may have holes for unknown parts.
#[derive(Debug, Clone, Default)]
pub struct ComposeCommand {
    /// How certain it is that the command starts its files.
    pub evidence: StartEvidence,
    /// The path of the file that contains the command.
    pub file: String,
    /// The make target or CI job that contains the command.
    pub routine: String,
    /// The location of the verb, such as `up`. It is `None` for a command that was only found by a text search.
    pub verb_span: Option<Span>,
    /// The folders in which the command may run, the likeliest first.
    pub working_directories: Vec<String>,
    /// The compose files from `-f` or `COMPOSE_FILE`.
    pub files: Vec<String>,
    /// The profiles from `--profile` or `COMPOSE_PROFILES`.
    pub profiles: Vec<String>,
    /// The name and value of each variable that the shell exports to the command.
    pub variables: Vec<(Text, Text)>,
    /// The services that the command names after its verb.
    pub services: Vec<String>,
    /// The variables that are set in text that was not parsed as a script, or in a file that the shell loads.
    pub assignments: Vec<PlainAssignment>,
    /// Whether the command may get a `COMPOSE_FILE` or further options from something that was not read.
    pub has_unread_source: bool,
    /// Whether the command may get variables other than those in `variables` and `assignments`.
    pub has_open_variables: bool,
    /// The first `up` command of the same script whose containers run at the same time as those of this command.
    pub series: Option<Span>,
    /// Whether the command may start the project on a machine other than the developer's.
    pub is_remote: bool,
    /// The machines that the command names with `ssh`, `--context` or similar, the outermost first.
    pub hosts: Vec<String>,
    /// Whether the command is in a test, which discards its containers.
    pub is_in_test: bool,
    /// Whether the shell may load a `.env` in a way that `variables` and `assignments` do not show.
    pub may_load_dotenv: bool,
    /// The variables that `docker stack deploy` gets with an unknown value, for example from a CI system.
    pub unknown_variables: Vec<String>,
    /// Whether the command is `docker stack deploy`.
    pub is_stack: bool,
    /// Whether the command is only part of a sentence or a comment.
    pub(in crate::compose) is_in_prose: bool,
    /// The files from `--env-file` or `COMPOSE_ENV_FILES`.
    pub(in crate::compose) env_files: Vec<String>,
    /// The folder in which relative paths start, as set by `--project-directory`.
    pub(in crate::compose) project_directory: Option<String>,
    pub(in crate::compose) created_containers: CreatedContainers,
    /// Whether `files` came from `COMPOSE_FILE` rather than from `-f`.
    pub(super) has_files_from_variable: bool,
}

/// A variable with a literal value. Its file is only opened if a project uses the variable.
#[derive(Debug, Clone)]
pub struct PlainAssignment {
    /// The path of the file that contains the assignment.
    pub file: String,
    /// The name of the variable.
    pub name: String,
    /// The value of the variable.
    pub value: String,
    /// The byte ranges of the name and of the value. `None` means the first `name=value` in the file.
    pub name_and_value_ranges: Option<[Range<usize>; 2]>,
}

impl ComposeCommand {
    /// Creates a command from its `words` and from the `line` that was parsed from them.
    ///
    /// `evidence` only applies to the verbs that start a project. Others, such as `logs`, merely mention their files.
    pub fn new(line: &CommandLine<'_>, words: &[&str], evidence: StartEvidence) -> ComposeCommand {
        let (verb, arguments) = match words.get(line.verb_index..) {
            Some([verb, arguments @ ..]) => (*verb, arguments.get(..MAX_ARGUMENTS).unwrap_or(arguments)),
            _ => ("", [].as_slice()),
        };
        let starts_project = matches!(verb, "up" | "create" | "deploy");

        ComposeCommand {
            evidence: if starts_project { evidence } else { StartEvidence::Mentioned },
            files: line.files().map(str::to_owned).collect(),
            env_files: line.values("--env-file").map(str::to_owned).collect(),
            profiles: line.values("--profile").map(str::to_owned).collect(),
            services: named_services(verb, arguments),
            project_directory: line.values("--project-directory").last().map(str::to_owned),
            created_containers: created_containers(verb, arguments),
            is_stack: line.is_stack,
            ..ComposeCommand::default()
        }
    }

    /// Replaces the compose file that is read from standard input, as in `-c -`, with the `file` that is piped in.
    pub fn replace_stdin_with(&mut self, file: &str) {
        let Some(position) = self.files.iter().position(|path| matches!(path.as_str(), "-" | "/dev/stdin"))
        else {
            return;
        };
        self.files.splice(position..=position, [file.to_owned()]);

        // The first file decides where relative paths start. For standard input, that is the working directory.
        if position == 0 {
            self.project_directory = Some(".".to_owned());
        }
    }

    /// Applies `COMPOSE_FILE`, `COMPOSE_ENV_FILES` or `COMPOSE_PROFILES`, unless the command already has such files or profiles.
    /// Other variables are ignored.
    pub fn apply_compose_variable(&mut self, name: &str, value: &str) {
        match name {
            "COMPOSE_FILE" if self.files.is_empty() => {
                self.files = split_list(value, &[':', ';']);
                self.has_files_from_variable = true;
            }
            "COMPOSE_ENV_FILES" if self.env_files.is_empty() => self.env_files = split_list(value, &[',']),
            "COMPOSE_PROFILES" if self.profiles.is_empty() => self.profiles = split_list(value, &[',']),
            _ => {}
        }
    }
}

fn split_list(list: &str, separators: &[char]) -> Vec<String> {
    list.split(separators).filter(|item| !item.is_empty()).map(str::to_owned).collect()
}

/// Returns the services among the `arguments` of a verb, skipping options and their values.
fn named_services(verb: &str, arguments: &[&str]) -> Vec<String> {
    let mut services = Vec::new();
    let mut words = arguments.iter();
    while let Some(word) = words.next() {
        if is_listed(word, VERB_OPTIONS_WITH_VALUE) {
            words.next();
        } else if !word.starts_with('-') {
            services.push((*word).to_owned());
        }
    }

    // In `run kafka bash`, the words after the service are the command to run in it.
    if verb == "run" {
        services.truncate(1);
    }
    services
}

fn created_containers(verb: &str, arguments: &[&str]) -> CreatedContainers {
    let verb_creates_nothing = !verb.is_empty() && is_listed(verb, VERBS_WITHOUT_CONTAINERS);
    if verb_creates_nothing || arguments.contains(&"--dry-run") {
        CreatedContainers::Nothing
    } else if arguments.contains(&"--no-deps") {
        CreatedContainers::OnlyNamed
    } else {
        CreatedContainers::WithDependencies
    }
}
