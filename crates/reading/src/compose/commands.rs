//! Commands such as `docker compose -f a.yml -f b.yml up`, wherever they stand: in guides, comments, PowerShell or `package.json`.
//! Such text is not interpreted; only the words of each line count.

use std::ops::Range;

use super::command_line::{CommandLine, is_program, stack_deploy_line};
use super::recognise::OVERRIDE;
use super::start::{CreatedContainers, StartEvidence};
use crate::by_name;
use crate::hash::HashSet;
use crate::source::{FileId, Files, Sources, Span, path};
use crate::text::{HOLE, Holes as _, Text};
use crate::words::{contains_any, is_listed};

/// A call of Compose, as it is written. Its paths may have holes.
#[derive(Debug, Clone, Default)]
pub struct ComposeCommand {
    /// How sure it is that it starts its files.
    pub basis: StartEvidence,
    /// The file that has it.
    pub file: String,
    /// The target or job in that file.
    pub routine: String,
    /// The word `up`, if it was parsed.
    pub place: Option<Span>,
    /// Where it may run, the likeliest first.
    pub folders: Vec<String>,
    /// `-f`, or `COMPOSE_FILE`.
    pub files: Vec<String>,
    /// `--profile`, or `COMPOSE_PROFILES`.
    pub profiles: Vec<String>,
    /// What its shell exports.
    pub variables: Vec<(Text, Text)>,
    /// The words after its verb, without options.
    pub services: Vec<String>,
    /// The values that are in a text which was not parsed, or in a file that its shell loads.
    pub assignments: Vec<PlainAssignment>,
    /// It may get a `COMPOSE_FILE` or further options from something that was not read.
    pub has_unread_source: bool,
    /// It may get variables that are not among its values.
    pub has_open_variables: bool,
    /// See [`ComposeStart::series`](super::ComposeStart::series).
    pub series: Option<Span>,
    /// See [`ComposeStart::is_remote`](super::ComposeStart::is_remote).
    pub is_remote: bool,
    /// See [`ComposeStart::hosts`](super::ComposeStart::hosts).
    pub hosts: Vec<String>,
    /// See [`ComposeStart::is_in_test`](super::ComposeStart::is_in_test).
    pub is_in_test: bool,
    /// Its shell may get the variables of a `.env` in a way that its values do not show.
    pub may_load_dotenv: bool,
    /// See [`ComposeStart::unknown_variables`](super::ComposeStart::unknown_variables).
    pub unknown_variables: Vec<String>,
    /// It is a `docker stack deploy`.
    pub is_stack: bool,
    /// See [`ComposeStart::is_in_prose`](super::ComposeStart::is_in_prose).
    pub(super) is_in_prose: bool,
    pub(super) env_files: Vec<String>,
    pub(super) project_directory: Option<String>,
    pub(super) creates: CreatedContainers,
    /// Its `files` are from `COMPOSE_FILE`.
    has_file_list: bool,
}

/// A variable with a plain value, in a file that is only opened if a project uses it.
#[derive(Debug, Clone)]
pub struct PlainAssignment {
    /// The path of the file.
    pub file: String,
    /// The name of the variable.
    pub name: String,
    /// Its value.
    pub value: String,
    /// Where the name and the value are; `None` for the first `name=value` in the file.
    pub places: Option<[Range<usize>; 2]>,
}

impl ComposeCommand {
    /// The one with these `words`, of which `line` has the options.
    pub fn new(line: &CommandLine<'_>, words: &[&str], basis: StartEvidence) -> ComposeCommand {
        let owned = |option| line.values(option).map(str::to_owned).collect();
        let (verb, arguments) = words.get(line.verb..).and_then(<[_]>::split_first).unwrap_or((&"", &[]));
        let arguments = arguments.get(..MAX_SERVICES).unwrap_or(arguments);
        ComposeCommand {
            basis: if matches!(*verb, "up" | "create" | "deploy") { basis } else { StartEvidence::Mentioned },
            files: line.files().map(str::to_owned).collect(),
            env_files: owned("--env-file"),
            profiles: owned("--profile"),
            services: services(verb, arguments),
            project_directory: line.values("--project-directory").last().map(str::to_owned),
            creates: creates(verb, arguments),
            is_stack: line.is_stack,
            ..ComposeCommand::default()
        }
    }

    /// Puts `file` in the place of `-c -`. Paths in a file from standard input start at the working directory.
    pub fn read_from_input(&mut self, file: &str) {
        let Some(position) = self.files.iter().position(|own| matches!(own.as_str(), "-" | "/dev/stdin"))
        else {
            return;
        };
        self.files.splice(position..=position, [file.to_owned()]);
        if position == 0 {
            self.project_directory = Some(".".to_owned());
        }
    }

    /// Applies a variable with which Compose chooses files or profiles. The options win.
    pub fn set(&mut self, name: &str, value: &str) {
        let list = |separators: &[char]| {
            value.split(separators).filter(|one| !one.is_empty()).map(str::to_owned).collect()
        };
        match name {
            "COMPOSE_FILE" if self.files.is_empty() => {
                (self.files, self.has_file_list) = (list(&[':', ';']), true)
            }
            "COMPOSE_ENV_FILES" if self.env_files.is_empty() => self.env_files = list(&[',']),
            "COMPOSE_PROFILES" if self.profiles.is_empty() => self.profiles = list(&[',']),
            _ => {}
        }
    }
}

/// In a guide, the rest of a paragraph may follow a command.
const MAX_SERVICES: usize = 64;

/// The options of `up`, `create` and `run` that take a value.
const WITH_VALUE: &str = "\
    --attach --entrypoint --env --exit-code-from --label --name --no-attach --publish --pull --scale --timeout \
    --user --volume --wait-timeout --workdir -e -l -p -t -u -v -w";

/// The verbs that create no container.
const WITHOUT_CONTAINERS: &str = "\
    attach build config cp down events exec images kill logs pause port ps pull push restart rm start stats \
    stop top unpause wait";

fn services(verb: &str, arguments: &[&str]) -> Vec<String> {
    let (mut services, mut words) = (Vec::new(), arguments.iter());
    while let Some(word) = words.next() {
        if is_listed(word, WITH_VALUE) {
            words.next();
        } else if !word.starts_with('-') {
            services.push((*word).to_owned());
        }
    }
    // The other words are the command for that service.
    services.truncate(if verb == "run" { 1 } else { MAX_SERVICES });
    services
}

fn creates(verb: &str, arguments: &[&str]) -> CreatedContainers {
    if !verb.is_empty() && is_listed(verb, WITHOUT_CONTAINERS) || arguments.contains(&"--dry-run") {
        return CreatedContainers::Nothing;
    }
    if arguments.contains(&"--no-deps") {
        CreatedContainers::OnlyNamed
    } else {
        CreatedContainers::WithDependencies
    }
}

/// How the projects of a repository are started.
#[derive(Debug, Default)]
pub(super) struct StartConventions {
    pub(super) commands: Vec<ComposeCommand>,
    /// Variables that are set in a script or a README.
    pub(super) given: HashSet<String>,
    /// Variables that are set in a sample env file.
    pub(super) in_samples: HashSet<String>,
    /// The files that set `COMPOSE_FILE` or make an override file, for commands that do not show it.
    pub(super) choosers: Vec<String>,
}

/// Adds to the `parsed` commands, and finds the variables of `unset` that are set somewhere. Files that run `inside` containers do
/// not set any.
pub(super) fn find(
    files: &dyn Files,
    sources: &Sources,
    parsed: &[ComposeCommand],
    unset: &HashSet<String>,
    inside: &HashSet<FileId>,
) -> StartConventions {
    let understood: HashSet<&str> = parsed.iter().map(|command| command.file.as_str()).collect();
    let with_list = parsed.iter().filter(|command| command.has_file_list);
    let followed: HashSet<&str> = with_list.map(|command| command.file.as_str()).collect();
    let mut found = StartConventions { commands: parsed.to_vec(), ..StartConventions::default() };
    let mut add = |name: &str, bytes: &[u8]| {
        if !unset.is_empty() && (may_hold_commands(path::file_name(name)) || name.contains(".github/")) {
            let is_sample = by_name::is_sample(name) && is_other_env_file(path::file_name(name));
            let names = if is_sample { &mut found.in_samples } else { &mut found.given };
            names.extend(assigned(bytes).filter(|name| unset.contains(*name)).map(str::to_owned));
        }
        let has = |word: &[u8]| memchr::memmem::find(bytes, word).is_some();
        if !has(b"compose") && !has(b"COMPOSE_FILE") && !has(b"stack deploy") && !has(b"docker stack up") {
            return;
        }
        let text = String::from_utf8_lossy(bytes);
        let sets_list = has(b"COMPOSE_FILE") && !followed.contains(name) && text.lines().any(sets_file_list);
        if sets_list || has(b".override.") && text.lines().any(makes_override_file) {
            found.choosers.push(name.to_owned());
        }
        for mut command in commands(name, &text) {
            if understood.contains(name) {
                command.basis = StartEvidence::Mentioned;
            }
            found.commands.push(command);
        }
    };
    for id in sources.ids().filter(|id| !inside.contains(id)) {
        add(sources.name(id), sources.file(id).bytes());
    }
    for name in files.listed(&may_hold_commands).iter().filter(|name| sources.find(name).is_none()) {
        if let Ok(content) = files.content(name) {
            add(name, content.bytes());
        }
    }
    found
}

/// Does this line, in any language, give `COMPOSE_FILE` a value for later commands?
fn sets_file_list(line: &str) -> bool {
    let Some((_, rest)) = line.split_once("COMPOSE_FILE") else { return false };
    let Some(value) = rest.trim_start_matches([' ', '"', '\'', ']', '?', '+']).strip_prefix([':', '='])
    else {
        return false;
    };
    let mut words = value.trim_start_matches('=').split_whitespace();
    words.next().is_some_and(|list| list.contains(".y") || list.contains(['$', '{']))
        && !words.any(is_program)
}

/// Does this line copy, link or write a file to the name that Compose reads on top of the main file?
fn makes_override_file(line: &str) -> bool {
    let mut words = line.split_whitespace().map(|word| word.trim_matches(['"', '\'', '@', '`', ';']));
    let writes =
        words.any(|word| matches!(word, "cp" | "ln" | "mv" | "scp" | "tee" | "copy" | "Copy-Item" | ">"));
    writes && words.take(4).any(|word| OVERRIDE.contains(&path::file_name(word)))
}

/// The names before a `=` that is followed by a value.
fn assigned(bytes: &[u8]) -> impl Iterator<Item = &str> {
    memchr::memchr_iter(b'=', bytes).filter_map(|at| {
        let before = bytes.get(..at)?;
        let start =
            before.iter().rposition(|b| !b.is_ascii_alphanumeric() && *b != b'_').map_or(0, |i| i + 1);
        let has_value = bytes.get(at + 1).is_some_and(|b| !b.is_ascii_whitespace());
        std::str::from_utf8(before.get(start..)?).ok().filter(|name| !name.is_empty() && has_value)
    })
}

/// True for files that usually show how to start Compose: scripts, guides and sample env files.
fn may_hold_commands(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let is_guide = name.starts_with("readme") || name.ends_with(".md");
    is_other_env_file(&name) || is_guide || by_name::has_commands(&name)
}

/// True for an env file other than `.env`, which Compose reads on its own.
fn is_other_env_file(name: &str) -> bool {
    name != ".env" && name.split(['.', '-', '_']).any(|part| matches!(part, "env" | "envrc"))
}

/// The commands in the text of a file.
fn commands(file: &str, text: &str) -> Vec<ComposeCommand> {
    let text = text.replace('\r', "").replace("\\\n", " ").replace(" `\n", " ");
    let (mut found, mut entered, mut exported) = (Vec::new(), String::new(), Vec::new());
    let mut is_in_block = false;
    for line in text.lines() {
        is_in_block ^= ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence));
        if line.starts_with("```") {
            entered.clear();
            exported.clear();
        }
        if !contains_any(line, &["compose", "-f ", "COMPOSE_FILE=", "stack deploy", "docker stack up", "cd "])
        {
            continue;
        }
        let is_in_prose = is_prose(file, line, is_in_block);
        let line = with_holes(line).replace('\\', "/").replace("FILE=\"", "FILE=").replace("FILE='", "FILE=");
        let words = line
            .split([' ', '\t', '"', '\'', '`', '[', ']', '(', ')'])
            .map(|word| word.trim_matches([',', ';']));
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()));

        let is_remote = names_other_machine(&line);
        let mut at = 0;
        while at < words.len() {
            if let Some(["cd", folder, ..]) = words.get(at..) {
                (*folder).clone_into(&mut entered);
            }
            let Some((mut command, next)) = command_at(file, &words, at) else {
                at += 1;
                continue;
            };
            // Whoever names the files means them.
            let is_in_prose = is_in_prose && command.files.is_empty();
            if command.has_file_list && at > 0 && words.get(at - 1) == Some(&"export") {
                exported.clone_from(&command.files);
            } else if command.files.is_empty() {
                command.files.clone_from(&exported);
            }
            command.folders.extend(path::folders_above(file).map(|above| path::join(above, &entered)));
            command
                .folders
                .extend(path::folders_above(file).filter(|_| !entered.is_empty()).map(str::to_owned));
            found.push(ComposeCommand { file: file.to_owned(), is_remote, is_in_prose, ..command });
            at = next;
        }
    }
    found
}

/// Whether a line is a comment, or a sentence of a guide. In a guide, a line that starts with its command is neither, even behind a
/// prompt such as `#`.
fn is_prose(file: &str, line: &str, is_in_block: bool) -> bool {
    let is_comment = line.trim_start().starts_with('#');
    if !file.ends_with(".md") && !path::file_name(file).to_ascii_lowercase().starts_with("readme") {
        return is_comment;
    }
    let text = line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t-*.$#>`".contains(c));
    let first = text.split_whitespace().next().unwrap_or_default();
    let is_command =
        first.contains('=') || matches!(first, "docker" | "docker-compose" | "sudo" | "podman" | "cd");
    let is_code = is_in_block || line.starts_with("    ");
    !is_command && (is_comment || !is_code)
}

/// Whether a text has one of the ways to run Docker on another machine.
fn names_other_machine(text: &str) -> bool {
    const WAYS: [&str; 7] =
        ["ssh ", "ssh:", "--context", "context use", " -H ", "DOCKER_CONTEXT", "DOCKER_HOST="];
    contains_any(text, &WAYS) && !text.contains("unix://")
}

/// The command that begins at this word, and the position after its options.
fn command_at(file: &str, words: &[&str], at: usize) -> Option<(ComposeCommand, usize)> {
    let (before, rest) = words.split_at_checked(at)?;
    if let Some((_, list)) = rest.first()?.split_once("COMPOSE_FILE=") {
        let mut command = ComposeCommand { basis: StartEvidence::Mentioned, ..ComposeCommand::default() };
        command.set("COMPOSE_FILE", list);
        return Some((command, at + 1));
    }

    let (line, basis) = match rest {
        ["stack", "deploy" | "up", ..] => (stack_deploy_line(rest)?, StartEvidence::Described),
        [program, ..] if is_program(program) => {
            (CommandLine::from_options(rest, 1), StartEvidence::Described)
        }
        // `FILES := -f a.yml -f b.yml`
        ["-f" | "--file" | "--env-file", ..] => {
            (CommandLine::from_options(rest, 0), StartEvidence::Mentioned)
        }
        _ => return None,
    };
    let mut command = ComposeCommand::new(&line, rest, basis);
    for (name, value) in
        before.iter().rev().skip_while(|word| **word == "docker").map_while(|word| word.split_once('='))
    {
        command.set(name, value);
        // A guide has placeholders for most other values.
        let is_meant = !file.ends_with(".md") || by_name::is_stage(value) || value.parse::<u32>().is_ok();
        if is_meant && !name.is_empty() && !value.is_empty() && !value.has_hole() {
            let (file, name, value) = (file.to_owned(), name.to_owned(), value.to_owned());
            command.assignments.push(PlainAssignment { file, name, value, places: None });
        }
    }

    let has_options = match basis {
        StartEvidence::Mentioned => command.files.len() > 1,
        _ => !command.files.is_empty() || !command.env_files.is_empty(),
    };
    (has_options || command.basis != StartEvidence::Mentioned).then_some((command, at + line.verb))
}

/// The line with a hole for each `$NAME`, `${NAME}`, `$(NAME)`, `{{ name }}` and `<name>`.
pub(super) fn with_holes(line: &str) -> String {
    const BRACKETS: [(&str, &str); 5] = [("${{", "}}"), ("{{", "}}"), ("${", "}"), ("$(", ")"), ("<", ">")];
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_';

    let (mut result, mut rest) = (String::new(), line);
    while let Some(first) = rest.chars().next() {
        let in_brackets = BRACKETS.iter().find_map(|(open, close)| {
            let inside = rest.strip_prefix(open)?.trim_start();
            inside
                .trim_start_matches(|c| is_in_name(c) || ".:-|".contains(c))
                .trim_start()
                .strip_prefix(close)
        });
        let plain = rest.strip_prefix('$').filter(|name| name.starts_with(is_in_name));
        let after = in_brackets.or(plain.map(|name| name.trim_start_matches(is_in_name)));
        result.push(if after.is_some() { HOLE } else { first });
        rest = after.or(rest.get(first.len_utf8()..)).unwrap_or_default();
    }
    result
}

/// Does a command in a script or guide start compose files with `--project-directory`?
pub fn sets_project_directory(text: &str) -> bool {
    commands("", text).iter().any(|command| command.project_directory.is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_commands() {
        let told = |text: &str| {
            let one = |w: &ComposeCommand| {
                format!("{} {}", w.files.join("+"), w.env_files.join("+")).trim().to_owned()
            };
            commands("", text).iter().map(one).collect::<Vec<_>>().join("; ").replace(HOLE, "?")
        };
        assert_eq!(told("# docker compose -f a.yml -f x/b.yml up -d mq"), "a.yml+x/b.yml");
        assert_eq!(
            told("docker-compose --env-file e \\\n  -f a.yml \\\n  --file=b.yml config -q"),
            "a.yml+b.yml e"
        );
        assert_eq!(told("COMPOSE_FILE=a.yml:b.yml"), "a.yml+b.yml");
        assert_eq!(told("docker stack deploy -c a.yml -c {{ stage }}.yml shop"), "a.yml+?.yml");
        assert_eq!(told("docker compose -f .\\a.yml `\r\n -f b.$(ENV).yml up"), "./a.yml+b.?.yml");
        assert_eq!(told("\"start\": \"docker compose -f a.yml -f b.yml up\","), "a.yml+b.yml");
        assert_eq!(told("COMPOSE_FILES := -f a.yml -f b.yml"), "a.yml+b.yml");
        assert_eq!(told("compose_args=(-f a.yml -f b.yml)"), "a.yml+b.yml");
        assert_eq!(told("we compose -- words; docker compose up -f a.yml"), "");
    }

    #[test]
    fn finds_who_sets_variables() {
        let names = |text: &str| assigned(text.as_bytes()).collect::<Vec<_>>().join(" ");
        assert_eq!(names("A=1\nexport B=x\nC=\nif [ $D == 1 ]\nE_1=${E_1:-3} make"), "A B E_1");
        assert!(["sample.env", ".env.example", "env.sh", ".envrc"].into_iter().all(may_hold_commands));
        assert!(![".env", "environment.yml"].into_iter().any(may_hold_commands));
    }
}
