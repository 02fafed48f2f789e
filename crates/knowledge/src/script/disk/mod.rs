//! What is in the files that a script writes and changes, command by command.
//!
//! A file stays known as long as each command certainly runs, and its [`Effect`] on that file is understood.

use super::effect::{Effect, effects, packs};
use super::heredoc::expand;
use super::paths::{is_backup, is_pattern, is_same, is_vague, may_be_same, may_become};
use super::sed::Sed;
use super::{Command, Input, before_pipe, print};
use reading::budget::{Limit, beyond};
use reading::container::Gap;
use reading::hash::HashMap;
use reading::source::{Span, path};
use reading::text::{HOLE, Text};

/// Gives what is in the file at a path before the script runs, if that is known.
pub type Original<'o> = dyn FnMut(&str) -> Option<Text> + 'o;

/// How many bytes are handled before all files count as unknown.
pub(super) const WORK: usize = 2_000_000;

/// Commands may double a file again and again. Kafka's own sample has 7 KiB.
const LARGEST: usize = 128 << 10;
const TOO_LARGE: Limit = "it grows beyond the limit of 128 KiB";

/// Stands for a working directory that is unknown. Files in it are unknown, too.
const ANYWHERE: &str = "\u{fdd0}*";

/// The files of a machine or container.
#[derive(Debug)]
pub struct Disk {
    /// Those that were written, by path.
    files: Vec<(String, Option<File>)>,
    /// The working directory.
    folder: String,
    /// Those to which `popd` and the ends of subshells return.
    earlier: Vec<String>,
    /// The environment, for `envsubst`.
    variables: HashMap<String, Option<Text>>,
    /// The names of files that were changed where they were found. A link, `mv` or `cd` may give such a file a second path.
    changed: Vec<String>,
    /// The paths that were written, but whose names are partly unknown.
    unnamed: Vec<String>,
    /// Anything may have happened to the other files.
    is_lost: bool,
    work: usize,
    /// The first command that has made a property file too large.
    overgrown: Option<Span>,
}

/// Names the limit, if a property file on the `disk` is unknown because of its size.
pub fn overgrown(disk: &Disk) -> Option<Gap> {
    Some(beyond(TOO_LARGE, disk.overgrown?, "the file that this command writes was not checked"))
}

/// A file whose content is known.
#[derive(Debug, Clone)]
pub struct File {
    /// Its content.
    pub text: Text,
    /// It is more than a copy of one file or here-document.
    pub is_edited: bool,
}

impl Disk {
    /// For a shell with these variables.
    pub fn new(variables: &[(Text, Text)]) -> Disk {
        let variables =
            variables.iter().map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))).collect();
        Disk {
            files: Vec::new(),
            folder: String::new(),
            earlier: Vec::new(),
            variables,
            changed: Vec::new(),
            unnamed: Vec::new(),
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
        self.files.retain(|(path, _)| !replaced(path));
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
        self.files.iter().map(|(path, _)| path.clone()).collect()
    }

    /// What is in a file now.
    pub fn read(&mut self, name: &str, original: &mut Original<'_>) -> Option<File> {
        let path = Some(self.path(name)).filter(|path| !is_pattern(path))?;
        let file = match self.find(&path) {
            Some(at) => self.files.get(at)?.1.clone(),
            None if self.is_lost || self.changed.iter().any(|name| name == path::file_name(&path)) => None,
            None if self.unnamed.iter().any(|written| may_become(written, &path)) => None,
            None => original(&path).map(|text| File { text, is_edited: false }),
        }?;
        self.work = self.work.saturating_sub(file.text.as_str().len());
        (self.work > 0).then_some(file)
    }

    /// What is in a file that is about to be changed.
    fn open(&mut self, name: &str, original: &mut Original<'_>) -> Option<File> {
        let (file, own) = (self.read(name, original), path::file_name(name));
        if !self.has(name) {
            self.files
                .iter_mut()
                .filter(|(path, _)| path::file_name(path) == own)
                .for_each(|(_, file)| *file = None);
            self.changed.push(own.to_owned());
        }
        file
    }

    fn find(&self, path: &str) -> Option<usize> {
        self.files.iter().position(|(known, _)| is_same(known, path))
    }

    /// Runs the last of `commands`. Those before it may be part of its pipeline.
    pub fn run(&mut self, commands: &[Command], original: &mut Original<'_>) {
        let Some(command) = commands.last() else { return };
        self.work = self.work.saturating_sub(10 * (self.files.len() + self.unnamed.len()));
        if self.work == 0 {
            return self.lose();
        }

        // No earlier program can have changed what is only unpacked now.
        let is_kafka = |word: &&Text| {
            path::file_name(word.as_str()).starts_with("kafka") && word.as_str().ends_with(".tgz")
        };
        if command.program() == "tar" && !packs(command) && command.arguments().iter().any(is_kafka) {
            self.is_lost = false;
            self.unnamed.clear();
        }

        let (mut effects, mut printed) = (effects(command), None);
        if !command.hosts.is_empty() {
            effects.retain(|effect| matches!(effect, Effect::Print { .. }));
        }
        // A file is emptied before anything reads it.
        for effect in &effects {
            if let Effect::Print { file, appends: false } = effect {
                self.write(command, file.as_str(), None, false, original);
            }
        }

        for effect in effects {
            match effect {
                Effect::Print { file, appends } => {
                    let output = printed.get_or_insert_with(|| self.output(commands, original));
                    let output = if command.hosts.is_empty() { output.clone() } else { None };
                    self.write(command, file.as_str(), output, appends, original);
                }
                Effect::Sed(name) => {
                    let sed = Sed::new(&command.arguments());
                    let file = self.open(name.as_str(), original).and_then(|file| self.sed(&sed, &file));
                    self.write(command, name.as_str(), file, false, original);
                }
                Effect::Copy { source, file } => self.copy(command, source.as_str(), file.as_str(), original),
                Effect::Spoil(name) if self.matters(name.as_str()) => {
                    self.open(name.as_str(), original);
                    self.write(command, name.as_str(), None, false, original);
                }
                Effect::Spoil(_) => {}
                Effect::Unseen => self.lose(),
            }
        }
        if command.hosts.is_empty() {
            self.change_shell(command);
        }
    }

    /// May this be a property file, or become a part of one?
    fn matters(&self, name: &str) -> bool {
        name.contains(".prop")
            || name.ends_with(".tmpl")
            || name.ends_with(".template")
            || name.ends_with(".tpl")
            || self.has(name)
    }

    fn copy(&mut self, by: &Command, source: &str, target: &str, original: &mut Original<'_>) {
        if !self.matters(source) && !self.matters(target) {
            return;
        }
        let file = match by.program() {
            // From now on, one file has two names.
            "ln" => return self.lose(),
            "cp" | "mv" | "install" => self.read(source, original),
            _ => None,
        };
        if by.program() == "mv" {
            self.write(by, source, None, false, original);
        }
        self.write(by, target, file, false, original);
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
        self.files.iter_mut().for_each(|(_, file)| *file = None);
        self.is_lost = true;
    }

    fn write(
        &mut self,
        by: &Command,
        name: &str,
        mut new: Option<File>,
        appends: bool,
        original: &mut Original<'_>,
    ) {
        let path = self.path(name);
        // It may be any file.
        if is_vague(name) && !is_backup(name)
            || is_pattern(name)
            || name.ends_with(".properties") && is_pattern(&path)
        {
            return self.lose();
        }
        if is_vague(name) || name.ends_with(".properties") && path::file_name(name).contains(HOLE) {
            self.files
                .iter_mut()
                .filter(|(other, _)| may_become(&path, other))
                .for_each(|(_, file)| *file = None);
            return self.unnamed.push(path);
        }

        if appends {
            new = self.open(name, original).zip(new).map(|(File { mut text, .. }, new)| {
                text.push(new.text.slice());
                File { text, is_edited: true }
            });
        }
        let is_too_large =
            new.as_ref().is_some_and(|file| file.is_edited && file.text.as_str().len() > LARGEST);
        if is_too_large && name.contains(".prop") {
            self.overgrown.get_or_insert(by.span);
        }
        if by.is_conditional || is_too_large {
            new = None;
        }

        // `$PWD/server.properties` may be `server.properties`.
        let is_alias =
            |other: &str| (path.contains(HOLE) || other.contains(HOLE)) && may_be_same(other, &path);
        self.files.iter_mut().filter(|(other, _)| is_alias(other)).for_each(|(_, file)| *file = None);
        match self.find(&path).and_then(|at| self.files.get_mut(at)) {
            Some((_, file)) => *file = new,
            None => self.files.push((path, new)),
        }
    }

    /// What the last of `commands` prints.
    pub(super) fn output(&mut self, commands: &[Command], original: &mut Original<'_>) -> Option<File> {
        let command = commands.last().filter(|command| !command.delegates)?;
        let edited = |text: Text| File { text, is_edited: true };
        let words = command.arguments();
        match (command.program(), words.as_slice()) {
            ("" | ":" | "true" | "[" | "[[" | "test", _) => Some(edited(Text::at(command.span))),
            ("echo", _) => print::echo(&words, command.span).map(edited),
            ("printf", _) => print::printf(&words, command.span).map(edited),
            _ if !command.hosts.is_empty() && command.input.is_none() => None,
            ("cat", []) | ("tee", _) => self.input(commands, original),
            ("cat", [first, others @ ..]) => {
                let mut all = self.read(first.as_str(), original)?;
                for name in others {
                    all.text.push(self.read(name.as_str(), original)?.text.slice());
                    all.is_edited = true;
                }
                Some(all)
            }
            ("sed", _) => {
                let sed = Sed::new(&words);
                if sed.in_place {
                    return None;
                }
                let input = match sed.files.as_slice() {
                    [] => self.input(commands, original),
                    [name] => self.read(name.as_str(), original),
                    _ => None,
                };
                self.sed(&sed, &input?)
            }
            ("envsubst", []) => {
                let template = self.input(commands, original)?.text;
                // To `envsubst`, a backslash is an ordinary character.
                if ["\\$", "\\\\", "\\`"].iter().any(|sign| template.as_str().contains(sign)) {
                    return None;
                }

                let mut text = Text::at(template.place());
                let mut variables = self.variables.clone();
                variables.extend(
                    command
                        .assignments
                        .iter()
                        .map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))),
                );
                expand(template.slice(), &variables, &mut text);
                Some(edited(text))
            }
            _ => None,
        }
    }

    /// What the last of `commands` reads.
    fn input(&mut self, commands: &[Command], original: &mut Original<'_>) -> Option<File> {
        match commands.last()?.input.as_ref()? {
            Input::Text(text) => Some(File { text: text.clone(), is_edited: false }),
            Input::File(name) => self.read(name.as_str(), original),
            Input::Pipe => self.output(before_pipe(commands)?, original),
        }
    }

    fn sed(&mut self, sed: &Sed<'_>, file: &File) -> Option<File> {
        Some(File { text: sed.apply(&file.text, &mut self.work)?, is_edited: true })
    }
}

#[cfg(test)]
mod tests;
