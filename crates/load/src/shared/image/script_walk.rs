//! The one walk through the build of an image and the start of its container, into each script that they call.
//!
//! - `COPY` leaves out what `.dockerignore` matches. A new volume starts with the copied files, as the build left them.
//! - The cluster id of `RUN kafka-storage.sh format` counts, unless a mount hides the data directory.
//! - A script gets its arguments and the exported variables. `source` also shares the other variables and the functions.
//! - On a vendor's image, its start script counts until a command may have changed it. Installing a package or adding a jar does not.
//!   Nor does the usual way to run Confluent's image before 7.4 without ZooKeeper.
//!
//! These steps make values unknown:
//!
//! | step | unknown |
//! |---|---|
//! | an unknown argument of `kafka-server-start.sh` | each setting that it may override |
//! | `export "$name=$value"` or `export $(…)`, with an unknown name | each variable that it may set |
//! | `cp`, `mv` or `rsync` of a folder that is not among your files, or `COPY --from` of any folder | the files that it may replace |
//! | `tar` or `unzip` at the start, or an archive of yours in the build | the files directly in the target folder |
//! | `[[`, `==` or `source` in `sh`, where that may be dash | what depends on it |
//!
//! A program that you copy or mount is yours, whatever it is called. Only copies of Kafka's scripts, `wait-for-it.sh` and `wait-for` count as harmless.
//! After a program that cannot be read, placeholders are not judged, nor is the id in a file that several nodes share.

use super::container_files::AddedFiles;
use super::copied_folders::{CopiedFolders, CopiedSource};
use crate::shared::prelude::*;
use crate::shared::properties::edited;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{OwnProgram, ScriptFiles, ScriptLaunch, ShellOptions, SimulatedDisk};
use kraftlint_model::deployments::start_commands::{StartCommands, StartScriptCall, WholeStart};

/// What a container starts with.
pub(crate) struct ContainerStart<'c> {
    pub(crate) contents: AddedFiles<'c>,
    pub(crate) built: Option<&'c BuiltImage>,
    /// Its entrypoint and its command.
    pub(crate) words: &'c [Text],
    /// Its working directory; empty if that is unknown.
    pub(crate) folder: &'c str,
    pub(crate) variables: Vec<(Text, Text)>,
    /// The user gives it no other variables.
    pub(crate) has_no_others: bool,
    /// Its base image has none for Kafka, either.
    pub(crate) has_plain_base: bool,
    /// Kubernetes adds variables for its Services, such as `KAFKA_PORT`.
    pub(crate) has_service_links: bool,
    pub(crate) sh_may_be_dash: bool,
    pub(crate) is_entrypoint: Box<dyn Fn(&str) -> bool + 'c>,
    /// The releases whose sample files the image has, and the place at which to show them.
    pub(crate) sample: Option<(VersionSet, Span)>,
}

/// A container after its build, and perhaps after some commands of its start.
pub(crate) struct ScriptWalk<'w, 'r> {
    reader: &'w mut Reader<'r>,
    start: &'w ContainerStart<'w>,
    /// The files that are there so far.
    contents: AddedFiles<'w>,
    copied: CopiedFolders<'w>,
    is_in_build: bool,
    called: Vec<StartScriptCall>,
    /// The scripts so far, during the walk for a [`WholeStart`].
    followed: Option<Vec<Text>>,
    pub(crate) disk: SimulatedDisk,
    /// The commands of each `RUN`.
    pub(crate) build: Vec<Command>,
    /// The user's files that commands have read.
    pub(crate) read: Vec<FileId>,
}

impl<'w, 'r> ScriptWalk<'w, 'r> {
    /// Builds the image, and mounts the container's files.
    pub(crate) fn new(reader: &'w mut Reader<'r>, start: &'w ContainerStart<'w>) -> Self {
        let contents = AddedFiles { mounts: &[], prepared: &[], copies: &[], ..start.contents };
        let disk = SimulatedDisk::new(&[]);
        let mut walk = ScriptWalk {
            reader,
            start,
            contents,
            copied: CopiedFolders::default(),
            is_in_build: true,
            called: Vec::new(),
            followed: None,
            disk,
            build: Vec::new(),
            read: Vec::new(),
        };
        for (built, run) in
            start.built.iter().flat_map(|built| built.runs.iter().map(move |run| (built, run)))
        {
            walk.add_files(start.contents.in_build(run.text.span()));
            let earlier =
                built.variables.iter().filter(|(name, _)| name.span().start < run.text.span().start);
            let variables = earlier.chain(&run.variables).cloned().collect();
            let folder = if run.folder == "/" && !start.has_plain_base { "" } else { &run.folder };

            let script = walk.commands(&dockerfile::run_words(run), folder, variables).without_messages();
            script::begin_shell(&mut walk.disk, folder);
            walk.run(&script.commands, |_, _| {});
            walk.build.extend(script.commands);
        }
        walk.is_in_build = false;
        walk.add_files(start.contents);
        script::begin_shell(&mut walk.disk, start.folder);
        walk
    }

    /// Finds the commands of the start.
    pub(crate) fn started(&mut self) -> StartCommands {
        let script = self.commands(self.start.words, self.start.folder, self.start.variables.clone());
        let called = std::mem::take(&mut self.called);
        let whole = if self.reader.options.is_compared { self.whole_start() } else { WholeStart::default() };
        StartCommands { script: script.without_messages(), called, whole, preparations: Vec::new() }
    }

    fn whole_start(&mut self) -> WholeStart {
        self.followed = Some(self.start.words.to_vec());
        let script = self.commands(self.start.words, self.start.folder, self.start.variables.clone());
        WholeStart { script, code: self.followed.take().unwrap_or_default() }
    }

    /// Applies what `commands` do to the files. `then` is called after each.
    pub(crate) fn run(&mut self, commands: &[Command], mut then: impl FnMut(&mut Self, &Command)) {
        for (at, command) in commands.iter().enumerate() {
            self.copied.add(command, self.contents, &mut self.disk, self.is_in_build);
            self.on_disk(None, |disk, original| disk.run(commands.get(..=at).unwrap_or_default(), original));
            then(self, command);
        }
    }

    /// See [`script::last_known`].
    pub(crate) fn file(&mut self, name: &str) -> (Option<script::SimulatedFile>, script::FileUncertainty) {
        let wanted = self.disk.path(name);
        let (file, mut doubt) =
            self.on_disk(Some(&wanted), |disk, original| script::last_known(disk, name, original));
        doubt.edit = file.as_ref().and_then(|file| self.copied.gap_in(&file.text)).or(doubt.edit);
        (file, doubt)
    }

    /// Apart from the `wanted` one, only files that look like settings or scripts are read. Others may hold secrets.
    fn on_disk<T>(
        &mut self,
        wanted: Option<&str>,
        work: impl FnOnce(&mut SimulatedDisk, &mut script::OriginalFiles<'_>) -> T,
    ) -> T {
        let ScriptWalk { reader, start, contents, copied, disk, read, .. } = self;
        work(disk, &mut |name| {
            let (contents, path) = match copied.source_of(name, *contents) {
                Some(CopiedSource::File(contents, path)) => (contents, path),
                Some(CopiedSource::Unknown(place)) => return Some(unknown_lines(place)),
                None => (*contents, contents.whole_path(name)),
            };
            let Some(mount) = contents.mount_at(&path) else {
                return start.sample.and_then(|(versions, place)| edited::sample(name, versions, place));
            };
            let is_inline = matches!(mount.source, MountSource::Content(_));
            if !is_inline && !edited::may_be_read(name) && !by_name::is_sh(name) && wanted != Some(name) {
                return None;
            }
            contents.text_at(reader, &path).inspect(|text| read.push(text.file()))
        })
    }

    /// Copies or mounts what `all` has beyond the files so far.
    fn add_files(&mut self, all: AddedFiles<'w>) {
        let copies = all.copies.get(..all.copies.len().saturating_sub(self.contents.copies.len()));
        let new = AddedFiles { copies: copies.unwrap_or_default(), ..all };
        self.disk.forget(|path| all.replaces(self.contents, path));
        // Docker fills a new volume from the finished image, so what the build did still counts there.
        let is_volume =
            |mount: &Mount| matches!(mount.source, MountSource::Volume(_) | MountSource::Anonymous);
        for mount in new.all().filter(|mount| !is_volume(mount)) {
            let path = if mount.path().contains('*') { path::parent(mount.path()) } else { mount.path() };
            script::place(&mut self.disk, path, mount.read_only);
        }
        self.contents = all;
    }

    fn commands(&mut self, words: &[Text], folder: &str, mut variables: Vec<(Text, Text)>) -> Script {
        let Some(place) = words.first().map(|word| Span { end: word.span().start, ..word.span() }) else {
            return Script::default();
        };
        if !folder.is_empty() {
            variables.push((Text::decoded("PWD", place), Text::decoded(path::normalise(folder), place)));
        }
        let shell = ShellOptions {
            variables: &variables,
            has_no_others: self.start.has_no_others && !self.is_in_build,
            repeats: true,
        };
        script::walk(words, shell, self)
    }

    /// The script as the user has it, if it is one for a shell.
    fn given_script(&mut self, path: &str, word: &Text, launch: ScriptLaunch) -> Option<Text> {
        let mount = self.contents.mount_at(path)?;
        if let MountSource::Content(text) = mount.source {
            return Some(text).filter(|text| {
                !text.as_str().starts_with("#!") || by_name::has_shebang(text.as_str().as_bytes())
            });
        }
        if self.is_in_build && launch == ScriptLaunch::Direct && !by_name::is_for_shell(path) {
            return None;
        }
        let file = self.reader.open(&mount.on_host(path)?).ok()?;
        // A comparison must not change what the checks see.
        self.reader.in_containers.extend(self.followed.is_none().then_some(file));
        if !self.called.iter().any(|call| call.file == file && call.launch == launch) {
            let is_copied = AddedFiles { copies: &[], ..self.contents }.mount_at(path).is_none();
            self.called.push(StartScriptCall {
                file,
                word: word.clone(),
                path: path.to_owned(),
                launch,
                is_copied,
                is_in_build: self.is_in_build,
            });
        }

        let source = self.reader.sources.file(file);
        let is_shell =
            launch != ScriptLaunch::Direct || by_name::is_sh(path) || by_name::has_shebang(source.bytes());
        is_shell.then(|| script::text_of(file, source.as_str()))
    }
}

/// The text of a file that may hold anything.
fn unknown_lines(place: Span) -> Text {
    let mut text = Text::hole(place);
    text.push_decoded("\n", place);
    text
}

/// Is it a copy of a well-known script, whose effect is known? A script of the user's may have the same name.
fn is_known_helper(name: &str, text: &str) -> bool {
    let is_about_kafka =
        || contains_any(text, &[".properties", "KAFKA_", "kafka-", "sed -i"]) || mentions_entrypoint(text);
    by_name::without_sh(name) == "kafka-run-class" || script::only_waits(name) && !is_about_kafka()
}

impl ScriptFiles for ScriptWalk<'_, '_> {
    fn program(&mut self, name: &str, word: &Text, launch: ScriptLaunch) -> Option<OwnProgram> {
        let path = self.contents.whole_path(name);
        if self.is_entrypoint(&path) && self.followed.is_none() {
            return None;
        }
        let mut text = self.given_script(&path, word, launch);
        if self.disk.has(&path) || text.is_some() && self.copied.source_of(&path, self.contents).is_some() {
            let (file, doubt) = self.file(&path);
            text = file.map(|file| file.text).filter(|_| doubt.edit.is_none());
        }

        let Some(text) = text else {
            let is_inline = matches!(self.contents.mount_at(&path)?.source, MountSource::Content(_));
            return (is_inline || self.contents.source_of(&path).is_some()).then_some(OwnProgram::Other);
        };
        // What Kafka's own scripts do is known.
        if path.contains("/bin/") && text.as_str().contains("/kafka-run-class") {
            return None;
        }

        match &mut self.followed {
            None if is_known_helper(path::file_name(&path), text.as_str()) => return None,
            Some(followed) if followed.iter().all(|known| known.span() != text.span()) => {
                followed.push(text.clone())
            }
            _ => {}
        }
        Some(OwnProgram::Script(text))
    }

    fn may_have_file(&self, name: &str) -> bool {
        self.contents.may_have(&self.contents.whole_path(name))
            && !name.contains(kraftlint_reading::text::HOLE)
    }

    fn sh_may_be_dash(&self) -> bool {
        let has_other_shell =
            self.is_in_build && self.start.built.is_some_and(|built| !built.has_default_shell());
        self.start.sh_may_be_dash && !has_other_shell
    }

    fn has_file(&self, name: &str) -> bool {
        // What a mounted folder holds may differ from one start to the next.
        let path = self.contents.whole_path(name);
        let is_in_folder = self
            .contents
            .mounts
            .iter()
            .any(|mount| mount.path() != path && path::is_below(&path, mount.path()));
        (!is_in_folder || by_name::is_sh(&path))
            && !self.disk.has(&path)
            && self.contents.source_of(&path).is_some()
    }

    fn shows_all_variables(&self) -> bool {
        self.start.has_plain_base && !self.start.has_service_links
    }

    fn is_entrypoint(&self, word: &str) -> bool {
        (self.start.is_entrypoint)(word)
    }
}
