//! Finds Compose commands in any text, such as a guide, a comment, a PowerShell script or `package.json`.
//!
//! The text is not interpreted as a script. Only the words of each line are read.

use super::command::{ComposeCommand, PlainAssignment};
use super::placeholders::replace_placeholders_with_holes;
use crate::by_name;
use crate::compose::command_line::{CommandLine, is_compose_program, parse_stack_deploy};
use crate::compose::start::StartEvidence;
use crate::source::path;
use crate::text::Holes as _;
use crate::words::contains_any;

/// A line that contains none of these neither has a command nor affects a later one.
const LINE_KEYWORDS: [&str; 6] =
    ["compose", "-f ", "COMPOSE_FILE=", "stack deploy", "docker stack up", "cd "];

/// The ways to run Docker on another machine.
const REMOTE_MARKERS: [&str; 7] =
    ["ssh ", "ssh:", "--context", "context use", " -H ", "DOCKER_CONTEXT", "DOCKER_HOST="];

/// Returns the Compose commands in `text`, which is the content of `file`.
pub(super) fn find_commands(file: &str, text: &str) -> Vec<ComposeCommand> {
    let mut scanner = CommandScanner { file, ..CommandScanner::default() };
    for line in join_continued_lines(text).lines() {
        scanner.track_code_fence(line);
        if contains_any(line, &LINE_KEYWORDS) {
            scanner.scan_line(line);
        }
    }
    scanner.commands
}

/// Joins the lines that are continued with a backslash, as in a POSIX shell, or with a backtick, as in PowerShell.
pub(super) fn join_continued_lines(text: &str) -> String {
    text.replace('\r', "").replace("\\\n", " ").replace(" `\n", " ")
}

/// Returns `true` if a Compose command in a script or guide has `--project-directory`.
pub fn sets_project_directory(text: &str) -> bool {
    find_commands("", text).iter().any(|command| command.project_directory.is_some())
}

/// Collects the commands of one file, and remembers how earlier lines affect them.
#[derive(Default)]
struct CommandScanner<'f> {
    file: &'f str,
    is_in_code_block: bool,
    /// The argument of the last `cd`.
    entered_folder: Option<String>,
    /// The files in the last `export COMPOSE_FILE=…`.
    exported_files: Vec<String>,
    commands: Vec<ComposeCommand>,
}

impl CommandScanner<'_> {
    fn track_code_fence(&mut self, line: &str) {
        if ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence)) {
            self.is_in_code_block = !self.is_in_code_block;
        }
        // Each unindented code block is treated as a new shell session.
        if line.starts_with("```") {
            self.entered_folder = None;
            self.exported_files.clear();
        }
    }

    fn scan_line(&mut self, line: &str) {
        let is_prose = self.is_prose(line);
        let line = normalise_line(line);
        let words = split_words(&line);
        let is_remote = runs_on_remote_machine(&line);

        let mut index = 0;
        while index < words.len() {
            if let Some(["cd", folder, ..]) = words.get(index..) {
                (*folder).clone_into(self.entered_folder.get_or_insert_default());
            }
            let Some((mut command, next_index)) = parse_command_at(self.file, &words, index) else {
                index += 1;
                continue;
            };

            // A command that names its files is taken as an instruction, even within a sentence.
            command.is_in_prose = is_prose && command.files.is_empty();
            command.is_remote = is_remote;

            let follows_export = index > 0 && words.get(index - 1) == Some(&"export");
            if command.has_files_from_variable && follows_export {
                self.exported_files.clone_from(&command.files);
            } else if command.files.is_empty() {
                command.files.clone_from(&self.exported_files);
            }

            command.working_directories = self.possible_working_directories();
            command.file = self.file.to_owned();
            self.commands.push(command);
            index = next_index;
        }
    }

    /// Returns the folders in which a command may run, the likeliest first: the last `cd` applied to each folder above the file, and
    /// then those folders themselves.
    fn possible_working_directories(&self) -> Vec<String> {
        let entered = self.entered_folder.as_deref().unwrap_or_default();
        let mut folders =
            Vec::from_iter(path::folders_above(self.file).map(|above| path::join(above, entered)));
        if self.entered_folder.is_some() {
            folders.extend(path::folders_above(self.file).map(str::to_owned));
        }
        folders
    }

    /// Returns `true` if the line is a comment, or a sentence in a guide.
    fn is_prose(&self, line: &str) -> bool {
        let is_comment = line.trim_start().starts_with('#');
        let is_guide = self.file.ends_with(".md")
            || path::file_name(self.file).to_ascii_lowercase().starts_with("readme");
        if !is_guide {
            return is_comment;
        }
        if starts_with_command(line) {
            return false;
        }

        let is_code = self.is_in_code_block || line.starts_with("    ");
        is_comment || !is_code
    }
}

/// Returns `true` if a line of a guide starts with a command, possibly after a list marker or a prompt such as `$` or `#`.
fn starts_with_command(line: &str) -> bool {
    let text = line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t-*.$#>`".contains(c));
    let first_word = text.split_whitespace().next().unwrap_or_default();
    first_word.contains('=') || matches!(first_word, "docker" | "docker-compose" | "sudo" | "podman" | "cd")
}

/// Replaces placeholders with holes and backslashes with slashes. Also removes the opening quote in `COMPOSE_FILE="a.yml"`, so that
/// the assignment stays one word.
fn normalise_line(line: &str) -> String {
    replace_placeholders_with_holes(line)
        .replace('\\', "/")
        .replace("FILE=\"", "FILE=")
        .replace("FILE='", "FILE=")
}

/// Splits a line at blanks, quotes and brackets, so that `["docker", "compose"]` has the same words as `docker compose`.
fn split_words(line: &str) -> Vec<&str> {
    line.split([' ', '\t', '"', '\'', '`', '[', ']', '(', ')'])
        .map(|word| word.trim_matches([',', ';']))
        .filter(|word| !word.is_empty())
        .collect()
}

pub(super) fn runs_on_remote_machine(line: &str) -> bool {
    // `DOCKER_HOST=unix:///run/docker.sock` is a local socket.
    contains_any(line, &REMOTE_MARKERS) && !line.contains("unix://")
}

/// Parses the command or `COMPOSE_FILE=…` that starts at `words[index]`. Also returns the index at which the search continues.
fn parse_command_at(file: &str, words: &[&str], index: usize) -> Option<(ComposeCommand, usize)> {
    let (preceding_words, rest) = words.split_at_checked(index)?;
    if let Some((_, file_list)) = rest.first()?.split_once("COMPOSE_FILE=") {
        let mut command = ComposeCommand { evidence: StartEvidence::Mentioned, ..ComposeCommand::default() };
        command.apply_compose_variable("COMPOSE_FILE", file_list);
        return Some((command, index + 1));
    }

    let (line, evidence) = match rest {
        ["stack", "deploy" | "up", ..] => (parse_stack_deploy(rest)?, StartEvidence::Described),
        [program, ..] if is_compose_program(program) => {
            (CommandLine::from_options(rest, 1), StartEvidence::Described)
        }
        // Options may be stored without the program, as in `FILES := -f a.yml -f b.yml`.
        ["-f" | "--file" | "--env-file", ..] => {
            (CommandLine::from_options(rest, 0), StartEvidence::Mentioned)
        }
        _ => return None,
    };
    let mut command = ComposeCommand::new(&line, rest, evidence);
    apply_leading_assignments(&mut command, file, preceding_words);

    let names_files = match evidence {
        // A single `-f` may belong to any program, as in `rm -f a.yml`.
        StartEvidence::Mentioned => command.files.len() > 1,
        _ => !command.files.is_empty() || !command.env_files.is_empty(),
    };
    // `ComposeCommand::new` has lowered the evidence to `Mentioned` unless the verb starts a project, as `up` does.
    let starts_project = command.evidence != StartEvidence::Mentioned;
    if !names_files && !starts_project {
        return None;
    }
    Some((command, index + line.verb_index))
}

/// Applies the assignments directly before a command, such as `STAGE=prod` in `STAGE=prod docker compose up`.
fn apply_leading_assignments(command: &mut ComposeCommand, file: &str, preceding_words: &[&str]) {
    for word in preceding_words.iter().rev().skip_while(|word| **word == "docker") {
        let Some((name, value)) = word.split_once('=') else { break };
        command.apply_compose_variable(name, value);

        // In a guide, a value other than a stage or a number is usually a placeholder.
        let is_real_value =
            !file.ends_with(".md") || by_name::is_stage(value) || value.parse::<u32>().is_ok();
        if is_real_value && !name.is_empty() && !value.is_empty() && !value.has_hole() {
            command.assignments.push(PlainAssignment {
                file: file.to_owned(),
                name: name.to_owned(),
                value: value.to_owned(),
                name_and_value_ranges: None,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::HOLE;

    /// Lists the compose files and env files of each command in `text`, with `?` for a hole.
    fn summary(text: &str) -> String {
        let describe = |command: &ComposeCommand| {
            format!("{} {}", command.files.join("+"), command.env_files.join("+")).trim().to_owned()
        };
        find_commands("", text).iter().map(describe).collect::<Vec<_>>().join("; ").replace(HOLE, "?")
    }

    #[test]
    fn finds_commands() {
        assert_eq!(summary("# docker compose -f a.yml -f x/b.yml up -d mq"), "a.yml+x/b.yml");
        assert_eq!(
            summary("docker-compose --env-file e \\\n  -f a.yml \\\n  --file=b.yml config -q"),
            "a.yml+b.yml e"
        );
        assert_eq!(summary("COMPOSE_FILE=a.yml:b.yml"), "a.yml+b.yml");
        assert_eq!(summary("docker stack deploy -c a.yml -c {{ stage }}.yml shop"), "a.yml+?.yml");
        assert_eq!(summary("docker compose -f .\\a.yml `\r\n -f b.$(ENV).yml up"), "./a.yml+b.?.yml");
        assert_eq!(summary("\"start\": \"docker compose -f a.yml -f b.yml up\","), "a.yml+b.yml");
        assert_eq!(summary("COMPOSE_FILES := -f a.yml -f b.yml"), "a.yml+b.yml");
        assert_eq!(summary("compose_args=(-f a.yml -f b.yml)"), "a.yml+b.yml");
        assert_eq!(summary("we compose -- words; docker compose up -f a.yml"), "");
    }
}
