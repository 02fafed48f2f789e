//! Simulates the build of an image and the start of its container, following each script that they call.
//!
//! The walk finds the commands that run, applies them to a simulated disk, and reports what a file contains afterwards.
//!
//! A script that the user copies or mounts is followed even if it has a well-known name. The exceptions are the vendor's entrypoint,
//! copies of Kafka's scripts, and helpers that only wait, such as `wait-for-it.sh`.

use super::container_files::AddedFiles;
use super::copied_folders::{ContainerPhase, CopiedFolders, CopiedSource};
use crate::shared::prelude::*;
use crate::shared::properties::edited;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{OwnProgram, ScriptFiles, ScriptLaunch, ShellOptions, SimulatedDisk};
use kraftlint_model::deployments::start_commands::{StartCommands, StartScriptCall, UnfilteredStart};

/// Everything that is known about a container before it starts.
pub(crate) struct ContainerStart<'c> {
    pub(crate) added_files: AddedFiles<'c>,
    /// The image, if the project builds it from a Dockerfile.
    pub(crate) built_image: Option<&'c BuiltImage>,
    /// The words of the entrypoint and the command.
    pub(crate) words: &'c [Text],
    /// The working directory, or an empty string if it is unknown.
    pub(crate) folder: &'c str,
    pub(crate) variables: Vec<(Text, Text)>,
    /// The user sets no variables besides `variables`.
    pub(crate) has_no_other_variables: bool,
    /// The base image is a general-purpose one, which is assumed to set neither variables for Kafka nor a working directory.
    pub(crate) has_generic_base_image: bool,
    /// Kubernetes adds variables for its Services, such as `KAFKA_PORT`.
    pub(crate) has_service_links: bool,
    pub(crate) sh_may_be_dash: bool,
    /// Tests whether a word names the entrypoint of the vendor's image.
    pub(crate) is_entrypoint: Box<dyn Fn(&str) -> bool + 'c>,
    /// The Kafka releases whose sample configuration files the image has, and the span to which their content is attributed.
    pub(crate) sample_files: Option<(VersionSet, Span)>,
}

/// What the start commands are followed for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WalkPurpose {
    /// Checking the configuration. The vendor's entrypoint and well-known helpers are skipped.
    Check,
    /// Comparing two revisions. The user's copies of the entrypoint and of helpers are followed too, since they may have changed.
    Comparison,
}

/// The simulated state of a container after its build, and possibly after some of its start commands.
pub(crate) struct ScriptWalk<'w, 'r> {
    reader: &'w mut Reader<'r>,
    start: &'w ContainerStart<'w>,
    /// The files that have been copied or mounted so far.
    added_files: AddedFiles<'w>,
    copied_folders: CopiedFolders<'w>,
    phase: ContainerPhase,
    purpose: WalkPurpose,
    /// The calls of the project's scripts so far.
    script_calls: Vec<StartScriptCall>,
    /// The words of the start command, and the text of each script that was followed for a [`WalkPurpose::Comparison`].
    texts_to_compare: Vec<Text>,
    pub(crate) disk: SimulatedDisk,
    /// The commands of all `RUN` instructions.
    pub(crate) build_commands: Vec<Command>,
    /// The user's files that commands have read.
    pub(crate) files_read: Vec<FileId>,
}

impl<'w, 'r> ScriptWalk<'w, 'r> {
    /// Simulates the build of the image, and then mounts the container's files.
    pub(crate) fn new(reader: &'w mut Reader<'r>, start: &'w ContainerStart<'w>) -> Self {
        let mut walk = ScriptWalk {
            reader,
            start,
            added_files: AddedFiles {
                mounts: &[],
                from_init_containers: &[],
                copies: &[],
                ..start.added_files
            },
            copied_folders: CopiedFolders::default(),
            phase: ContainerPhase::Build,
            purpose: WalkPurpose::Check,
            script_calls: Vec::new(),
            texts_to_compare: Vec::new(),
            disk: SimulatedDisk::new(&[]),
            build_commands: Vec::new(),
            files_read: Vec::new(),
        };
        if let Some(image) = start.built_image {
            walk.run_build(image);
        }

        walk.phase = ContainerPhase::Start;
        walk.add_files(start.added_files);
        script::begin_shell(&mut walk.disk, start.folder);
        walk
    }

    /// Simulates each `RUN` instruction with the files and variables that precede it, and adds its commands to `build_commands`.
    fn run_build(&mut self, image: &BuiltImage) {
        for run in &image.runs {
            self.add_files(self.start.added_files.visible_to_run(run.text.span()));
            let earlier =
                image.variables.iter().filter(|(name, _)| name.span().start < run.text.span().start);
            let variables = earlier.chain(&run.variables).cloned().collect();
            // `/` is only the default, and a vendor's base image may have set another working directory.
            let folder =
                if run.workdir == "/" && !self.start.has_generic_base_image { "" } else { &run.workdir };

            let script =
                self.follow_command_line(&dockerfile::run_words(run), folder, variables).without_messages();
            script::begin_shell(&mut self.disk, folder);
            self.run(&script.commands, |_, _| {});
            self.build_commands.extend(script.commands);
        }
    }

    /// Returns the commands that run when the container starts, without applying them to the disk.
    ///
    /// The recorded script calls move into the result. If revisions are compared, the start is followed a second time for that purpose.
    pub(crate) fn find_start_commands(&mut self) -> StartCommands {
        let script = self.follow_start();
        let script_calls = std::mem::take(&mut self.script_calls);
        let unfiltered = if self.reader.options.is_compared {
            self.unfiltered_start()
        } else {
            UnfilteredStart::default()
        };
        StartCommands {
            script: script.without_messages(),
            script_calls,
            unfiltered,
            init_containers: Vec::new(),
        }
    }

    /// Follows the start again, this time also into the user's copies of entrypoints and helpers. A comparison of revisions needs those.
    fn unfiltered_start(&mut self) -> UnfilteredStart {
        self.purpose = WalkPurpose::Comparison;
        self.texts_to_compare = self.start.words.to_vec();
        let script = self.follow_start();
        self.purpose = WalkPurpose::Check;
        UnfilteredStart { script, code: std::mem::take(&mut self.texts_to_compare) }
    }

    fn follow_start(&mut self) -> Script {
        self.follow_command_line(self.start.words, self.start.folder, self.start.variables.clone())
    }

    /// Applies `commands` to the disk, and calls `after_each` after each of them.
    pub(crate) fn run(&mut self, commands: &[Command], mut after_each: impl FnMut(&mut Self, &Command)) {
        for (index, command) in commands.iter().enumerate() {
            self.copied_folders.record(command, self.added_files, &mut self.disk, self.phase);
            let commands_so_far = commands.get(..=index).unwrap_or_default();
            self.with_disk(None, |disk, original| disk.run(commands_so_far, original));
            after_each(self, command);
        }
    }

    /// Returns the last known content of the file `name`, and how the file may differ from it now.
    pub(crate) fn last_known_file(
        &mut self,
        name: &str,
    ) -> (Option<script::SimulatedFile>, script::FileUncertainty) {
        let path = self.disk.resolve_path(name);
        let (file, mut uncertainty) =
            self.with_disk(Some(&path), |disk, original| script::last_known(disk, name, original));

        if let Some(gap) = file.as_ref().and_then(|file| self.copied_folders.gap_in(&file.text)) {
            uncertainty.edit = Some(gap);
        }
        (file, uncertainty)
    }

    /// Calls `action` with the disk and a function that reads the original content of a file.
    ///
    /// Apart from `requested_path`, only project files that look like settings or scripts are read, as others may hold secrets.
    /// Each file that is read is added to `files_read`. A path that the user has not added may be one of Kafka's sample files.
    fn with_disk<T>(
        &mut self,
        requested_path: Option<&str>,
        action: impl FnOnce(&mut SimulatedDisk, &mut script::OriginalFiles<'_>) -> T,
    ) -> T {
        let ScriptWalk { reader, start, added_files, copied_folders, disk, files_read, .. } = self;
        action(disk, &mut |name| {
            let (added_files, path) = match copied_folders.source_of(name, *added_files) {
                Some(CopiedSource::File { added_files, path }) => (added_files, path),
                Some(CopiedSource::Unknown(place)) => return Some(unknown_content(place)),
                None => (*added_files, added_files.absolute_path(name)),
            };
            let Some(mount) = added_files.mount_at(&path) else {
                return start
                    .sample_files
                    .and_then(|(versions, place)| edited::sample_text(name, versions, place));
            };

            let may_read = matches!(mount.source, MountSource::Content(_))
                || edited::may_be_server_config_source(name)
                || by_name::has_sh_extension(name)
                || requested_path == Some(name);
            if !may_read {
                return None;
            }
            let text = added_files.text_at(reader, &path)?;
            files_read.push(text.file());
            Some(text)
        })
    }

    /// Copies or mounts the files of `all_files` that have not been added yet, and makes the disk forget what they replace.
    fn add_files(&mut self, all_files: AddedFiles<'w>) {
        // Copies are in reverse order, so the new ones come first.
        let new_copy_count = all_files.copies.len().saturating_sub(self.added_files.copies.len());
        let copies = all_files.copies.get(..new_copy_count).unwrap_or_default();
        let new_files = AddedFiles { copies, ..all_files };

        self.disk.forget(|path| all_files.replaces(self.added_files, path));
        for mount in new_files.all() {
            // Docker fills a new volume from the finished image, so the effects of the build still apply there.
            if matches!(mount.source, MountSource::Volume(_) | MountSource::Anonymous) {
                continue;
            }
            // A glob, as in `COPY *.sh /opt/`, may add any file to its folder.
            let path = if mount.path().contains('*') { path::parent(mount.path()) } else { mount.path() };
            script::record_mount(&mut self.disk, path, mount.read_only);
        }
        self.added_files = all_files;
    }

    /// Returns the commands that the command line `words` runs in `folder`, including those of the scripts that it calls.
    ///
    /// A called script receives its arguments and the exported variables. `source` also shares the other variables and the functions.
    fn follow_command_line(
        &mut self,
        words: &[Text],
        folder: &str,
        mut variables: Vec<(Text, Text)>,
    ) -> Script {
        let Some(first_word) = words.first() else { return Script::default() };
        if !folder.is_empty() {
            // `PWD` is not written anywhere, so it gets an empty span at the start of the command line.
            let place = Span { end: first_word.span().start, ..first_word.span() };
            variables.push((Text::decoded("PWD", place), Text::decoded(path::normalise(folder), place)));
        }

        let shell = ShellOptions {
            variables: &variables,
            has_no_other_variables: self.start.has_no_other_variables && !self.is_in_build(),
            unrolls: true,
        };
        script::walk(words, shell, self)
    }

    /// Returns the text of the shell script that the user has added at `path`, before any edit.
    ///
    /// For a project file, this records the call. Except in a comparison, it also marks the file as a script that runs in a container.
    fn open_user_script(&mut self, path: &str, word: &Text, launch: ScriptLaunch) -> Option<Text> {
        let mount = self.added_files.mount_at(path)?;
        if let MountSource::Content(text) = mount.source {
            let is_other_language =
                text.as_str().starts_with("#!") && !by_name::has_shell_shebang(text.as_str().as_bytes());
            return if is_other_language { None } else { Some(text) };
        }
        // In the build, a program that is run directly is only opened if it is named like a shell script.
        if self.is_in_build() && launch == ScriptLaunch::Direct && !by_name::has_shell_script_name(path) {
            return None;
        }

        let file = self.reader.open(&mount.host_path(path)?).ok()?;
        // The extra walk for a comparison must not change what the checks see.
        if self.purpose == WalkPurpose::Check {
            self.reader.scripts_in_containers.insert(file);
        }
        self.record_call(file, path, word, launch);

        let source = self.reader.sources.file(file);
        let is_shell = launch != ScriptLaunch::Direct
            || by_name::has_sh_extension(path)
            || by_name::has_shell_shebang(source.bytes());
        is_shell.then(|| script::text_of(file, source.as_str()))
    }

    /// Records a call of the script `file`, unless it has been launched in the same way before.
    fn record_call(&mut self, file: FileId, path: &str, word: &Text, launch: ScriptLaunch) {
        if self.script_calls.iter().any(|call| call.file == file && call.launch == launch) {
            return;
        }
        let is_mounted = AddedFiles { copies: &[], ..self.added_files }.mount_at(path).is_some();
        self.script_calls.push(StartScriptCall {
            file,
            word: word.clone(),
            path: path.to_owned(),
            launch,
            is_copied: !is_mounted,
            is_in_build: self.is_in_build(),
        });
    }

    /// Returns the text of the shell script at `path` after the commands so far, or `None` if there is none or its text is uncertain.
    fn current_script(&mut self, path: &str, word: &Text, launch: ScriptLaunch) -> Option<Text> {
        let original = self.open_user_script(path, word, launch);
        let is_overwritten = self.disk.was_written(path)
            || (original.is_some() && self.copied_folders.source_of(path, self.added_files).is_some());
        if !is_overwritten {
            return original;
        }

        let (file, uncertainty) = self.last_known_file(path);
        if uncertainty.edit.is_some() {
            return None;
        }
        file.map(|file| file.text)
    }

    fn is_in_build(&self) -> bool {
        self.phase == ContainerPhase::Build
    }
}

impl ScriptFiles for ScriptWalk<'_, '_> {
    fn program(&mut self, name: &str, word: &Text, launch: ScriptLaunch) -> Option<OwnProgram> {
        let path = self.added_files.absolute_path(name);
        if self.is_entrypoint(&path) && self.purpose == WalkPurpose::Check {
            return None;
        }

        let Some(text) = self.current_script(&path, word, launch) else {
            let is_inline = matches!(self.added_files.mount_at(&path)?.source, MountSource::Content(_));
            let is_from_user = is_inline || self.added_files.project_file_at(&path).is_some();
            return is_from_user.then_some(OwnProgram::Other);
        };
        // The effect of Kafka's own scripts, such as `bin/kafka-server-start.sh`, is known without following them.
        if path.contains("/bin/") && text.as_str().contains("/kafka-run-class") {
            return None;
        }

        if self.purpose == WalkPurpose::Comparison {
            if self.texts_to_compare.iter().all(|followed| followed.span() != text.span()) {
                self.texts_to_compare.push(text.clone());
            }
        } else if is_known_helper(path::file_name(&path), text.as_str()) {
            return None;
        }
        Some(OwnProgram::Script(text))
    }

    fn may_have_file(&self, name: &str) -> bool {
        self.added_files.may_have(&self.added_files.absolute_path(name))
            && !name.contains(kraftlint_reading::text::HOLE)
    }

    /// Returns `true` if `sh` may be dash, which lacks `[[`, `==` and `source`. A Dockerfile may choose another shell for its build.
    fn sh_may_be_dash(&self) -> bool {
        let has_other_shell =
            self.is_in_build() && self.start.built_image.is_some_and(|image| !image.has_default_shell());
        self.start.sh_may_be_dash && !has_other_shell
    }

    fn has_file(&self, name: &str) -> bool {
        let path = self.added_files.absolute_path(name);
        let is_parent_folder = |mount: &Mount| mount.path() != path && path::is_below(&path, mount.path());
        // Apart from scripts, the files in a mounted folder may differ from one start to the next.
        if self.added_files.mounts.iter().any(is_parent_folder) && !by_name::has_sh_extension(&path) {
            return false;
        }
        !self.disk.was_written(&path) && self.added_files.project_file_at(&path).is_some()
    }

    fn shows_all_variables(&self) -> bool {
        self.start.has_generic_base_image && !self.start.has_service_links
    }

    fn is_entrypoint(&self, word: &str) -> bool {
        (self.start.is_entrypoint)(word)
    }
}

/// Returns the content for a file that may hold anything, because of the command at `place`.
fn unknown_content(place: Span) -> Text {
    let mut text = Text::hole(place);
    text.push_decoded("\n", place);
    text
}

/// Returns `true` for a copy of a well-known script that need not be followed, such as `wait-for-it.sh`.
fn is_known_helper(name: &str, text: &str) -> bool {
    // A script of the user's may have the name of a waiting helper, and still configure Kafka.
    let is_about_kafka =
        || contains_any(text, &[".properties", "KAFKA_", "kafka-", "sed -i"]) || mentions_entrypoint(text);
    by_name::without_sh_extension(name) == "kafka-run-class"
        || (script::only_waits(name) && !is_about_kafka())
}
