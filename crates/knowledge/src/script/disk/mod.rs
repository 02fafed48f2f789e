//! What is in the files that a script writes and changes, command by command.
//!
//! A file stays known as long as each command certainly runs, and its [`FileEffect`] on that file is understood.
//! After any other command it keeps its last known text, and an [`FileUncertainty`] says how it may differ.

mod uncertainty;

use super::effect::{FileEffect, effects, packs};
use super::heredoc::expand;
use super::lines::{WORK, changed};
use super::paths::{is_backup, is_pattern, is_same, is_vague};
use super::sed::{PER_PATTERN, SedCall, is_in_no_file, plain_regex};
use super::{Command, CommandInput, before_pipe, print, programs};
use kraftlint_reading::budget::{BudgetLimit, beyond};
use kraftlint_reading::by_name;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Holes as _, Slice, Text};
use kraftlint_reading::words::ends_with_any;
pub use uncertainty::FileUncertainty;
use uncertainty::{AffectedFiles, FileChange, SuspectCommand};

/// Gives what is in the file at a path before the script runs, if that is known.
pub type OriginalFiles<'o> = dyn FnMut(&str) -> Option<Text> + 'o;

/// Commands may double a file again and again. Kafka's own sample has 7 KiB.
const LARGEST: usize = 128 << 10;
const TOO_LARGE: BudgetLimit = "it grows beyond the limit of 128 KiB";

/// Stands for a working directory that is unknown. Files in it are unknown, too.
const ANYWHERE: &str = "\u{fdd0}*";

/// The files of a machine or container.
#[derive(Debug)]
pub struct SimulatedDisk {
    /// Those that were written, by path.
    files: Vec<(String, Option<SimulatedFile>, FileUncertainty)>,
    /// The working directory.
    folder: String,
    /// Those to which `popd` and the ends of subshells return.
    earlier: Vec<String>,
    /// The environment, for `envsubst`.
    variables: HashMap<String, Option<Text>>,
    /// The commands that may have changed the other files.
    suspects: Vec<SuspectCommand>,
    /// The files and folders that came later, each with the number of the first suspect that can reach it.
    placed: Vec<(String, usize)>,
    /// The same number for Kafka's own files.
    unpacked: usize,
    /// That of the files which the current command has read.
    carried: FileUncertainty,
    /// The files that it empties before it reads anything.
    emptied: Vec<Text>,
    /// The pairs of paths that lead to one file.
    links: Vec<[String; 2]>,
    /// Did the last `grep` find a line? `None` if that is unknown.
    has_found: Option<bool>,
    /// Anything may have happened to the other files.
    is_lost: bool,
    work: usize,
    /// The work that is left for uncertain changes.
    work_on_doubts: usize,
    /// The first command that has made a property file too large.
    overgrown: Option<Span>,
}

/// Names the limit, if a property file on the `disk` is unknown because of its size.
pub fn overgrown(disk: &SimulatedDisk) -> Option<InputGap> {
    Some(beyond(TOO_LARGE, disk.overgrown?, "the file that this command writes was not checked"))
}

/// The last known text of a file, and how it may differ from that now.
pub fn last_known(
    disk: &mut SimulatedDisk,
    name: &str,
    original: &mut OriginalFiles<'_>,
) -> (Option<SimulatedFile>, FileUncertainty) {
    let path = disk.path(name);
    let (file, doubt) = match disk.find(&path).and_then(|at| disk.files.get(at)) {
        _ if is_pattern(&path) => Default::default(),
        Some((_, file, doubt)) => (file.clone(), doubt.clone()),
        None if disk.is_lost => Default::default(),
        None => {
            let (text, mut doubt) = (original(&path), FileUncertainty::default());
            let placed =
                disk.placed.iter().rfind(|(place, _)| path::is_below(&path, place) || is_same(place, &path));
            for suspect in disk.suspects.iter().skip(placed.map_or(disk.unpacked, |(_, first)| *first)) {
                suspect.apply(
                    &path,
                    text.as_ref().map_or("", Text::as_str),
                    &mut doubt,
                    &mut disk.work_on_doubts,
                );
            }
            (text.map(|text| SimulatedFile { text, is_edited: false }), doubt)
        }
    };
    disk.work = disk.work.saturating_sub(file.as_ref().map_or(0, |file| file.text.as_str().len()));
    (file.filter(|_| disk.work > 0), doubt)
}

/// A file or folder is copied or mounted to `path` now, so no earlier command has changed it. Nor does a later one if it is read-only.
pub fn place(disk: &mut SimulatedDisk, path: &str, is_read_only: bool) {
    disk.placed.push((path.to_owned(), if is_read_only { usize::MAX } else { disk.suspects.len() }));
}

/// The next commands run in a new shell, in this folder. It is empty if it is unknown.
pub fn begin_shell(disk: &mut SimulatedDisk, folder: &str) {
    (disk.folder, disk.earlier) = (path::normalise(folder), Vec::new());
}

/// A file whose content is known.
#[derive(Debug, Clone)]
pub struct SimulatedFile {
    /// Its content.
    pub text: Text,
    /// It is more than a copy of one file or here-document.
    pub is_edited: bool,
}

impl SimulatedDisk {
    /// For a shell with these variables.
    pub fn new(variables: &[(Text, Text)]) -> SimulatedDisk {
        let variables =
            variables.iter().map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))).collect();
        SimulatedDisk {
            files: Vec::new(),
            folder: String::new(),
            earlier: Vec::new(),
            variables,
            suspects: Vec::new(),
            placed: Vec::new(),
            unpacked: 0,
            carried: FileUncertainty::default(),
            emptied: Vec::new(),
            links: Vec::new(),
            has_found: None,
            work_on_doubts: WORK,
            is_lost: false,
            work: WORK,
            overgrown: None,
        }
    }

    /// Goes to a working directory.
    pub fn enter(&mut self, folder: &str) {
        self.folder = self.path(folder);
    }

    /// Forgets what was written to the files that are `replaced` now.
    pub fn forget(&mut self, replaced: impl Fn(&str) -> bool) {
        self.files.retain(|(path, ..)| !replaced(path));
    }

    /// The path for a name in the working directory.
    pub fn path(&self, name: &str) -> String {
        if name.starts_with(['/', '~', HOLE]) {
            path::normalise(name)
        } else {
            path::join(&self.folder, name)
        }
    }

    /// Was something written to this file?
    pub fn has(&self, name: &str) -> bool {
        self.find(&self.path(name)).is_some()
    }

    /// The paths of the files that were written.
    pub fn written(&self) -> Vec<String> {
        self.files.iter().map(|(path, ..)| path.clone()).collect()
    }

    /// What is in a file now.
    pub fn read(&mut self, name: &str, original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        let (file, doubt) = last_known(self, name, original);
        file.filter(|_| !doubt.is_touched)
    }

    /// The text of a file that the current command reads.
    fn open(&mut self, name: &str, original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        let (file, mut doubt) = last_known(self, name, original);
        if let Some(emptied) =
            self.emptied.iter().find(|other| is_same(&self.path(other.as_str()), &self.path(name)))
        {
            doubt.add(&FileChange::Any, &changed(emptied, true), "", &mut 0);
        }
        self.carried.merge(doubt);
        file
    }

    fn find(&self, path: &str) -> Option<usize> {
        self.files.iter().position(|(known, ..)| is_same(known, path))
    }

    /// Runs the last of `commands`. Those before it may be part of its pipeline.
    pub fn run(&mut self, commands: &[Command], original: &mut OriginalFiles<'_>) {
        let Some(command) = commands.last() else { return };
        self.work = self.work.saturating_sub(10 * (self.files.len() + self.suspects.len() / 10));
        if self.work == 0 {
            return self.lose();
        }

        // No earlier program can have changed what is only unpacked now.
        let is_kafka = |word: &&Text| {
            path::file_name(word.as_str()).starts_with("kafka") && word.as_str().ends_with(".tgz")
        };
        if command.program() == "tar" && !packs(command) && command.arguments().iter().any(is_kafka) {
            (self.is_lost, self.unpacked) = (false, self.suspects.len());
        }
        if command.guard.zip(self.has_found).is_some_and(|(wanted, has_found)| wanted != has_found) {
            return;
        }
        if command.program() == "grep" {
            self.has_found = if command.is_conditional { None } else { self.grep(command, original) };
        }

        let (mut effects, mut printed) = (effects(command), None);
        if !command.hosts.is_empty() {
            effects.retain(|effect| matches!(effect, FileEffect::Print { .. }));
        }
        for effect in &effects {
            if let FileEffect::Print { file, appends: false } = effect {
                self.emptied.push(file.clone());
            }
        }

        for effect in effects {
            if printed.is_none() {
                self.carried = FileUncertainty::default();
            }
            match effect {
                FileEffect::Print { file, appends } => {
                    let output = printed.get_or_insert_with(|| self.output(commands, original));
                    let output = if command.hosts.is_empty() { output.clone() } else { None };
                    self.write(
                        command,
                        &file,
                        if appends { Write::Append(output) } else { Write::Replace(output) },
                        original,
                    );
                }
                FileEffect::Sed(name) => self.write(command, name, Write::Sed, original),
                FileEffect::Copy { source, file } => self.copy(command, source, &file, original),
                FileEffect::Spoil(name)
                    if self.matters(name.as_str()) || downloads_script(command, &name) =>
                {
                    self.write(command, &name, Write::Spoil, original)
                }
                FileEffect::Spoil(_) => {}
                FileEffect::Unseen => self.run_unread(command),
            }
        }
        self.emptied.clear();
        if command.hosts.is_empty() {
            self.change_shell(command);
        }
    }

    /// May this be a property file, or become a part of one?
    fn matters(&self, name: &str) -> bool {
        name.contains(".prop") || is_template(name) || self.has(name)
    }

    /// Does `grep -q PATTERN FILE` find a line?
    fn grep(&mut self, command: &Command, original: &mut OriginalFiles<'_>) -> Option<bool> {
        let [options @ .., pattern, name] = &*command.arguments() else { return None };
        let letters: String =
            options.iter().map(|word| word.as_str().strip_prefix('-')).collect::<Option<_>>()?;
        if letters.contains(|letter| !"Eqs".contains(letter)) || !self.matters(name.as_str()) {
            return None;
        }
        self.work = self.work.saturating_sub(PER_PATTERN);
        let regex = plain_regex(pattern.slice(), letters.contains('E'))?;
        let text = self.read(name.as_str(), original)?.text;
        if text.as_str().lines().any(|line| regex.is_match(line)) {
            return Some(true);
        }

        // It may also be in an unknown value, or in a comment of Kafka's sample file.
        let pattern = pattern.as_str();
        let is_key = pattern.starts_with('^')
            && !pattern.contains('#')
            && !pattern.trim_end_matches('=').contains('=');
        let is_known = |line: Slice<'_>| match is_key {
            true => !line.as_str().split('=').next().is_some_and(str::has_hole),
            false => !line.has_hole() && (line.as_str().len() < 2 || !is_in_no_file(line)),
        };
        text.slice().split(b'\n').all(is_known).then_some(false)
    }

    fn copy(&mut self, by: &Command, source: &Text, target: &Text, original: &mut OriginalFiles<'_>) {
        if !self.matters(source.as_str()) && !self.matters(target.as_str()) {
            return;
        }
        let file = match by.program() {
            "cp" | "mv" | "install" | "ln" => self.open(source.as_str(), original),
            _ => None,
        };
        if by.program() == "mv" {
            self.write(by, source, Write::Replace(None), original);
        }
        self.write(by, target, Write::Replace(file), original);
        // From now on, one file has two names.
        if by.program() == "ln" {
            self.run_unread(by);
            self.links.push([self.path(source.as_str()), self.path(target.as_str())]);
        }
    }

    /// Follows the working directory and the environment.
    fn change_shell(&mut self, command: &Command) {
        let (program, words) = (command.program(), command.arguments());
        if command.is_export || command.words.is_empty() {
            let is_certain = program == "export" && !command.is_conditional;
            for (name, value) in &command.assignments {
                self.variables.insert(name.as_str().to_owned(), is_certain.then(|| value.clone()));
            }
        }

        if matches!(program, "(" | "pushd") {
            self.earlier.push(self.folder.clone());
        }
        match (program, words.as_slice()) {
            ("cd" | "pushd", [folder])
                if !command.is_conditional && !folder.as_str().starts_with(['-', '+']) =>
            {
                // `cd kafka_*` leads to one folder.
                self.enter(&folder.as_str().replace('*', HOLE.encode_utf8(&mut [0; 4])));
            }
            ("cd", []) if !command.is_conditional => self.enter("~"),
            (")" | "popd", []) if program == ")" || !command.is_conditional => {
                self.folder = self.earlier.pop().unwrap_or_else(|| ANYWHERE.to_owned());
            }
            ("cd" | "pushd" | "popd", _) => ANYWHERE.clone_into(&mut self.folder),
            ("unset" | "read", names) => {
                names.iter().for_each(|name| _ = self.variables.remove(name.as_str()))
            }
            ("." | "source" | "eval" | "let", _) if !command.delegates || program == "eval" => {
                self.variables.clear()
            }
            _ => {}
        }
    }

    /// Makes all files unknown.
    pub fn lose(&mut self) {
        self.files.iter_mut().for_each(|(_, file, _)| *file = None);
        self.is_lost = true;
    }

    fn run_unread(&mut self, command: &Command) {
        let gap = changed(&Text::hole(command.words.first().map_or(command.span, |word| word.span)), false);
        self.suspect(SuspectCommand {
            reach: AffectedFiles::All,
            written: String::new(),
            change: FileChange::Unread,
            gap,
        });
    }

    fn suspect(&mut self, suspect: SuspectCommand) {
        for (path, file, doubt) in &mut self.files {
            suspect.apply(
                path,
                file.as_ref().map_or("", |file| file.text.as_str()),
                doubt,
                &mut self.work_on_doubts,
            );
        }
        self.suspects.push(suspect);
    }

    fn write(&mut self, by: &Command, target: &Text, write: Write, original: &mut OriginalFiles<'_>) {
        let (name, path) = (target.as_str(), self.path(target.as_str()));
        let gap = changed(target, !matches!(write, Write::Spoil));
        let change = match &write {
            Write::Sed => sed_of(by),
            Write::Append(Some(new)) | Write::Replace(Some(new)) if is_vague(name) => {
                FileChange::between("", &format!("{}\n", new.text.as_str()))
            }
            Write::Append(Some(new)) => FileChange::between("", new.text.as_str()),
            _ if is_vague(name) && by.program() == "{" => FileChange::Unread,
            _ => FileChange::Any,
        };
        let suspect =
            |reach, change| SuspectCommand { reach, written: path.clone(), change, gap: gap.clone() };
        if is_vague(name) && !is_backup(name)
            || is_pattern(name)
            || name.ends_with(".properties") && is_pattern(&path)
        {
            return self.suspect(suspect(AffectedFiles::All, change));
        }
        if is_vague(name) || name.ends_with(".properties") && path::file_name(name).has_hole() {
            return self.suspect(suspect(AffectedFiles::FittingName, change));
        }

        let is_found_there = !self.has(name) && !matches!(write, Write::Replace(_));
        let (file, doubt) =
            self.after(by, name, write, &suspect(AffectedFiles::All, change.clone()), original);
        if is_found_there {
            self.suspect(suspect(AffectedFiles::SameName, FileChange::Any));
        }
        for written in self.links.clone().into_iter().filter(|pair| pair.contains(&path)).flatten() {
            self.suspect(SuspectCommand { written, ..suspect(AffectedFiles::SameName, FileChange::Any) });
        }
        if path.has_hole() || self.files.iter().any(|(other, ..)| other.has_hole()) {
            self.suspect(suspect(AffectedFiles::FittingPath, change));
        }
        match self.find(&path).and_then(|at| self.files.get_mut(at)) {
            Some(stored) => (stored.1, stored.2) = (file, doubt),
            None => self.files.push((path, file, doubt)),
        }
    }

    /// What is known about a file after a write. If the result is not certain, the file keeps its text, and gets the doubt of `fallback`.
    fn after(
        &mut self,
        by: &Command,
        name: &str,
        write: Write,
        fallback: &SuspectCommand,
        original: &mut OriginalFiles<'_>,
    ) -> (Option<SimulatedFile>, FileUncertainty) {
        let runs = !by.is_conditional || by.guard.is_some() && self.has_found.is_some();
        let replaces = matches!(write, Write::Replace(Some(_)));
        let (old, mut doubt) =
            if runs && replaces { Default::default() } else { last_known(self, name, original) };
        let mut new = match write {
            Write::Replace(new) => new,
            Write::Append(more) => old.clone().zip(more).map(|(SimulatedFile { mut text, .. }, more)| {
                text.push(more.text.slice());
                SimulatedFile { text, is_edited: true }
            }),
            Write::Sed => {
                doubt.pass_through(&fallback.change, &mut self.work_on_doubts);
                old.as_ref().and_then(|old| self.sed(by, old))
            }
            Write::Spoil => None,
        };
        let is_too_large = new.take_if(|new| new.is_edited && new.text.as_str().len() > LARGEST).is_some();
        if is_too_large && name.contains(".prop") {
            self.overgrown.get_or_insert(by.span);
        }

        doubt.merge(self.carried.clone());
        let change = match (&old, &new) {
            (_, Some(_)) if runs => return (new, doubt),
            (Some(old), Some(new)) => FileChange::between(old.text.as_str(), new.text.as_str()),
            // Without this command, there is probably no such file.
            (None, Some(_)) => return (new, doubt.touched()),
            _ if is_too_large => FileChange::Any,
            _ => fallback.change.clone(),
        };
        doubt.add(
            &change,
            &fallback.gap,
            old.as_ref().map_or("", |old| old.text.as_str()),
            &mut self.work_on_doubts,
        );
        (old, doubt)
    }

    /// What the last of `commands` prints.
    pub(super) fn output(
        &mut self,
        commands: &[Command],
        original: &mut OriginalFiles<'_>,
    ) -> Option<SimulatedFile> {
        let command = commands.last().filter(|command| !command.delegates)?;
        let edited = |text: Text| SimulatedFile { text, is_edited: true };
        let words = command.arguments();
        match (command.program(), words.as_slice()) {
            _ if programs::is_silent(command) => Some(edited(Text::at(command.span))),
            ("echo", _) => print::echo(&words, command.span).map(edited),
            ("printf", _) => print::printf(&words, command.span).map(edited),
            _ if !command.hosts.is_empty() && command.input.is_none() => None,
            ("cat", []) | ("tee", _) => self.input(commands, original),
            ("cat", [first, others @ ..]) => {
                let mut all = self.open(first.as_str(), original)?;
                for name in others {
                    all.text.push(self.open(name.as_str(), original)?.text.slice());
                    all.is_edited = true;
                }
                Some(all)
            }
            ("sed", _) => {
                let sed = SedCall::new(&words);
                if sed.in_place {
                    return None;
                }
                let input = match sed.files.as_slice() {
                    [] => self.input(commands, original),
                    [name] => self.open(name.as_str(), original),
                    _ => None,
                };
                let (input, change) = (input?, sed_of(command));
                self.carried.pass_through(&change, &mut self.work_on_doubts);
                self.sed(command, &input).or_else(|| {
                    let gap = changed(self.emptied.first()?, true);
                    self.carried.add(&change, &gap, input.text.as_str(), &mut self.work_on_doubts);
                    Some(input)
                })
            }
            ("envsubst", [] | [_]) => {
                let template = self.input(commands, original)?.text;
                // To `envsubst`, a backslash is an ordinary character.
                if ["\\$", "\\\\", "\\`"].iter().any(|sign| template.as_str().contains(sign)) {
                    return None;
                }

                let mut text = Text::at(template.place());
                let mut variables = match &command.environment {
                    Some(environment) => environment.for_template(&template),
                    None => self.variables.clone(),
                };
                variables.extend(
                    command
                        .assignments
                        .iter()
                        .map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))),
                );
                // `envsubst '$A $B'` only replaces these.
                if let Some(list) = words.first() {
                    let names = Vec::from_iter(
                        list.as_str().split('$').skip(1).map(|name| name.trim_matches(['{', '}', ' ', ','])),
                    );
                    variables.retain(|name, _| names.contains(&name.as_str()));
                }
                expand(template.slice(), &variables, &mut text);
                Some(edited(text))
            }
            _ => None,
        }
    }

    /// What the last of `commands` reads.
    fn input(&mut self, commands: &[Command], original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        match commands.last()?.input.as_ref()? {
            CommandInput::Text(text) => Some(SimulatedFile { text: text.clone(), is_edited: false }),
            CommandInput::File(name) => self.open(name.as_str(), original),
            CommandInput::Pipe => self.output(before_pipe(commands)?, original),
        }
    }

    fn sed(&mut self, command: &Command, file: &SimulatedFile) -> Option<SimulatedFile> {
        Some(SimulatedFile {
            text: SedCall::new(&command.arguments()).apply(&file.text, &mut self.work)?,
            is_edited: true,
        })
    }
}

/// How a command writes a file. `None` is an unknown text.
enum Write {
    Replace(Option<SimulatedFile>),
    Append(Option<SimulatedFile>),
    Sed,
    /// It names the file, and may do anything to it.
    Spoil,
}

/// Does this name suggest a file from which a script makes its settings?
pub fn is_template(name: &str) -> bool {
    ends_with_any(name, &[".tmpl", ".template", ".tpl"])
}

fn downloads_script(command: &Command, file: &Text) -> bool {
    matches!(command.program(), "curl" | "wget")
        && by_name::is_sh(file.as_str())
        && !file.as_str().contains("://")
}

fn sed_of(command: &Command) -> FileChange {
    FileChange::Sed(command.words.iter().map(|word| word.text.clone()).collect())
}

#[cfg(test)]
mod tests;
