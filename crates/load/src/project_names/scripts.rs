//! What scripts, units and pipelines copy to hosts, and where they start Compose there.

use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Shell, assigned_name};
use model::project_name::Site;
use reading::compose::CommandLine;
use reading::text::HOLE;

const HOME: &str = "~";

/// The commands of all routines.
#[derive(Default)]
pub(super) struct Scripts {
    pub(super) starts: Vec<StartOnHost>,
    pub(super) copies: Vec<Transfer>,
    /// The files whose commands run in a copy of the repository: units, and those that update one.
    pub(super) in_checkout: HashSet<FileId>,
}

/// A `docker compose up` in a folder of a host.
pub(super) struct StartOnHost {
    pub(super) script: FileId,
    /// The word `up`.
    pub(super) place: Span,
    pub(super) site: Site,
}

/// One source of `rsync`, `scp` or `cp`.
pub(super) struct Transfer {
    pub(super) script: FileId,
    /// Seen from the folder in which the script is started.
    pub(super) from: String,
    /// The path on the host.
    pub(super) to: String,
}

/// A shell on one machine.
#[derive(Clone)]
struct Session {
    folder: String,
    project_name: Option<String>,
    /// The last command was a `cd` that may not run.
    may_have_moved: bool,
}

impl Scripts {
    pub(super) fn read(reader: &Reader<'_>, model: &Model, candidates: &[(Candidate, FileId)]) -> Scripts {
        let (mut scripts, of_projects) = (Scripts::default(), model.files_of_deployments());
        for (candidate, file) in candidates {
            if of_projects.contains(file) || !reader.mentions(*file, &["compose", "rsync", "scp"]) {
                continue;
            }
            if candidate.path.ends_with(".service")
                || reader.says(*file, &["git pull", "git fetch", "scp-action"])
            {
                scripts.in_checkout.insert(*file);
            }
            let routines = reader.routines(candidate.role, *file);
            let lasting = routines.iter().filter(|one| !one.is_task() && one.purpose != Purpose::Test);
            lasting.flat_map(|routine| &routine.shells).for_each(|shell| scripts.follow(*file, shell));
        }
        scripts
    }

    fn follow(&mut self, script: FileId, shell: &Shell) {
        let login = Session { folder: HOME.to_owned(), project_name: None, may_have_moved: false };
        let (mut own, mut remote) = (login.clone(), login.clone());
        if !shell.is_remote {
            (own.folder, own.project_name) = (shell.folder.clone(), shell.project_name.clone());
        }

        for command in shell.commands() {
            if command.hosts.is_empty() {
                remote.clone_from(&login);
                self.copies.extend(own.copies(script, command));
            }
            let session = if command.hosts.is_empty() { &mut own } else { &mut remote };
            session.follow(command);
            self.starts.extend(session.start(script, command));
        }
    }
}

impl Session {
    fn follow(&mut self, command: &Command) {
        let is_other_branch = std::mem::take(&mut self.may_have_moved);
        match (command.program(), command.texts().skip(1).last()) {
            ("cd" | "pushd", Some(folder)) if folder != "-" && !(is_other_branch && is_on_host(folder)) => {
                self.folder = resolve(&self.folder, folder);
                self.may_have_moved = command.is_conditional;
            }
            ("cd" | "pushd" | "popd", _) => self.folder = resolve(&self.folder, &HOLE.to_string()),
            _ if command.is_export => self.project_name = assigned_name(command).or(self.project_name.take()),
            _ => {}
        }
    }

    fn start(&self, script: FileId, command: &Command) -> Option<StartOnHost> {
        let words = without_wrappers(command, |word| word.ends_with("compose"));
        let line = CommandLine::of(&words)
            .filter(|line| words.get(line.verb) == Some(&"up") && !command.delegates)?;

        let name = line.values("-p").chain(line.values("--project-name")).last().map(str::to_owned);
        let name = name.or_else(|| assigned_name(command)).or_else(|| self.project_name.clone());
        let mut options = Vec::from_iter(name.map(|name| ("-p", name)));
        options.extend(line.files().map(|file| ("-f", file.to_owned())));
        for option in ["--project-directory", "--env-file"] {
            options.extend(line.values(option).map(|value| (option, value.to_owned())));
        }

        let folder = match (line.values("--project-directory").last(), line.files().next()) {
            (Some(folder), _) => resolve(&self.folder, folder),
            (None, Some(file)) => path::parent(&resolve(&self.folder, file)).to_owned(),
            (None, None) => self.folder.clone(),
        };
        let working_directory = if is_on_host(&self.folder) { self.folder.clone() } else { folder.clone() };
        let place = command.words.get(command.words.len() - words.len() + line.verb)?.span;
        is_on_host(&folder).then_some(StartOnHost {
            script,
            place,
            site: Site { folder, working_directory, options },
        })
    }

    fn copies(&self, script: FileId, command: &Command) -> Vec<Transfer> {
        let operands = operands(&without_wrappers(command, |word| matches!(word, "cp" | "rsync" | "scp")));
        let Some((target, sources)) = operands.split_last() else { return Vec::new() };
        let to = match target.split_once(':') {
            Some((_, folder)) => resolve(HOME, folder),
            None => resolve(&self.folder, target),
        };
        let transfer = |from: &&str| Transfer { script, from: resolve(&self.folder, from), to: to.clone() };
        sources.iter().filter(|_| is_on_host(&to)).map(transfer).collect()
    }
}

fn without_wrappers(command: &Command, is_program: fn(&str) -> bool) -> Vec<&str> {
    let is_wrapped =
        matches!(command.program(), "env" | "exec" | "nohup" | "sshpass" | "sudo" | "time" | "timeout");
    command.texts().skip_while(|word| is_wrapped && !is_program(word)).collect()
}

/// The sources and the target, if the command copies files.
fn operands<'w>(words: &[&'w str]) -> Vec<&'w str> {
    const WITH_VALUE: [&str; 8] = [
        "--chmod",
        "--chown",
        "--exclude",
        "--exclude-from",
        "--filter",
        "--include",
        "--rsh",
        "--rsync-path",
    ];
    let mut words = words.iter().copied();
    let letters_with_value: &[char] = match words.next().map(path::file_name) {
        Some("cp") => &[],
        Some("rsync") => &['e', 'f'],
        Some("scp") => &['F', 'J', 'P', 'S', 'c', 'i', 'l', 'o'],
        _ => return Vec::new(),
    };

    let mut operands = Vec::new();
    while let Some(word) = words.next() {
        match word.strip_prefix('-') {
            None => operands.push(word),
            Some(letters) if !letters.contains(['-', '=']) && letters.ends_with(letters_with_value) => {
                _ = words.next()
            }
            Some(_) if WITH_VALUE.contains(&word) => _ = words.next(),
            Some(_) => {}
        }
    }
    operands
}

fn is_on_host(path: &str) -> bool {
    path.starts_with(['/', '~'])
}

pub(super) fn resolve(folder: &str, written: &str) -> String {
    path::join(if is_on_host(written) { "" } else { folder }, written)
}
