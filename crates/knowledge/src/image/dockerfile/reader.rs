//! Applies the instructions of a Dockerfile to an image, one after the other.

use std::sync::OnceLock;

use super::copy::{CopyContext, resolve_in_image};
use super::grammar::{Instruction, command_words, json_list};
use super::variables::DockerfileVariables;
use super::{BuiltImage, RunInstruction};
use crate::script;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// The state of a build between two instructions.
pub(super) struct InstructionReader<'b> {
    build: &'b ServiceBuild,
    is_folder: &'b dyn Fn(&str) -> bool,
    /// The `ARG`s before the first `FROM`.
    global: DockerfileVariables,
    variables: DockerfileVariables,
    built: BuiltImage,
    /// The current stage has a `CMD`.
    stage_has_command: bool,
}

impl<'b> InstructionReader<'b> {
    pub(super) fn new(
        base: Text,
        build: &'b ServiceBuild,
        is_folder: &'b dyn Fn(&str) -> bool,
        global: DockerfileVariables,
        variables: DockerfileVariables,
    ) -> InstructionReader<'b> {
        let built = BuiltImage::new(base);
        InstructionReader { build, is_folder, global, variables, built, stage_has_command: false }
    }

    /// Updates the image and the variables for `instruction`. Instructions that kraftlint does not need, such as `LABEL`, are ignored.
    pub(super) fn apply(&mut self, instruction: &Instruction) {
        let rest = instruction.arguments.slice();
        let built = &mut self.built;
        match instruction.name.as_str() {
            "FROM" => self.stage_has_command = false,
            "ARG" => {
                let declared = self.variables.apply_arg(rest, self.build, &self.global);
                built.release_mentions.extend(declared.iter().map(|(name, value)| assignment(name, value)));
            }
            "ENV" => {
                let assigned = self.variables.apply_env(rest);
                built.release_mentions.extend(assigned.iter().map(|(name, value)| assignment(name, value)));
            }
            "SHELL" => built.shell = json_list(rest),
            "ENTRYPOINT" => {
                built.entrypoint = Some(command_words(rest, built.shell.as_deref()));
                // `ENTRYPOINT` discards an inherited `CMD`.
                if !self.stage_has_command {
                    built.command = None;
                }
            }
            "CMD" => {
                built.command = Some(command_words(rest, built.shell.as_deref()));
                self.stage_has_command = true;
            }
            "HEALTHCHECK" => {
                built.health_check = Some(!rest.as_str().eq_ignore_ascii_case("none"));
                built.health_test = health_test(rest).map(script::without_preamble);
            }
            "WORKDIR" => {
                let folder = self.variables.single_word(rest);
                built.workdir = resolve_in_image(&built.workdir, folder.as_ref().map_or("", Text::as_str));
            }
            "VOLUME" => built.volumes.extend(expand_arguments(rest, &self.variables)),
            "USER" => built.user = Some(rest.trim().to_text()),
            "RUN" => self.apply_run(instruction),
            "COPY" | "ADD" => self.apply_copy(instruction),
            _ => {}
        }
    }

    /// Records a `RUN` with the user, variables and folder in effect, and its commands as possible mentions of a release.
    fn apply_run(&mut self, instruction: &Instruction) {
        let built = &mut self.built;
        built.has_run_instruction = true;
        let text = instruction.script();
        let variables = self.variables.used_in(&text);
        built.runs.push(RunInstruction {
            text,
            user: built.user.clone(),
            variables,
            workdir: built.workdir.clone(),
            script: OnceLock::new(),
            actions: OnceLock::new(),
        });
        built.release_mentions.push(script::without_prose(&instruction.arguments));
        for document in &instruction.documents {
            built.release_mentions.push(script::without_prose(&document.text));
        }
    }

    /// Records the files of a `COPY` or an `ADD`, the targets of its `--chmod`, and its URLs as possible mentions of a release.
    fn apply_copy(&mut self, instruction: &Instruction) {
        let words = expand_arguments(instruction.arguments.slice(), &self.variables);
        let mut documents = Vec::with_capacity(instruction.documents.len());
        for document in &instruction.documents {
            let text = &document.text;
            documents.push(if document.is_quoted {
                text.clone()
            } else {
                self.variables.expand_document(text)
            });
        }

        let built = &mut self.built;
        let context = CopyContext { build: self.build, is_folder: self.is_folder, workdir: &built.workdir };
        let files = context.copied_files(&words, &documents);
        if words.iter().any(|word| word.as_str().starts_with("--chmod")) {
            built.chmod_targets.extend(files.iter().map(|file| file.target.clone()));
        }
        built.files.extend(files);
        if instruction.name == "ADD" {
            built.files.extend(context.unpacked_settings(&words));
        }
        built.release_mentions.extend(words.into_iter().filter(|word| word.as_str().contains("://")));
    }

    /// Returns the image with its `ENV` variables, and with the last copied file first.
    pub(super) fn finish(self) -> BuiltImage {
        let too_long = self.global.limit_reached_at().or(self.variables.limit_reached_at());
        let mut built = BuiltImage { too_long, variables: self.variables.environment(), ..self.built };
        built.files.reverse();
        built
    }
}

/// Returns the expanded arguments of `COPY`, `ADD` or `VOLUME`, which are either a JSON list or words.
fn expand_arguments(rest: Slice<'_>, variables: &DockerfileVariables) -> Vec<Text> {
    match json_list(rest) {
        Some(words) => words.iter().map(|word| variables.expand_document(word)).collect(),
        None => variables.words(rest),
    }
}

/// Returns the text `NAME=value`.
fn assignment(name: &Text, value: &Text) -> Text {
    let mut text = Text::empty_at(name.span());
    text.push(name.slice());
    text.push_decoded("=", Span { start: name.span().end, ..name.span() });
    text.push(value.slice());
    text
}

/// Returns the command after `HEALTHCHECK [--interval=… …] CMD`, in the form of Compose's `healthcheck.test`.
fn health_test(rest: Slice<'_>) -> Option<CommandWords> {
    let (options, _) = rest.as_str().split_once("CMD")?;
    if !options.split_whitespace().all(|option| option.starts_with("--")) {
        return None;
    }
    let command = rest.range(options.len() + "CMD".len()..rest.as_str().len()).trim();
    let (form, words) = match json_list(command) {
        Some(words) => ("CMD", words),
        None => ("CMD-SHELL", vec![command.to_text()]),
    };
    let words = std::iter::once(Text::decoded(form, rest.span())).chain(words).collect();
    Some(CommandWords { words, span: rest.span() })
}
