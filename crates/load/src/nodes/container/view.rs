//! Combines a container's process with its Dockerfile and the results of its init containers, and answers questions about its image,
//! files and command.

use super::run::{ContainerPurpose, ContainerRun, is_assignment};
use crate::shared::image::build_context::BuildContext;
use crate::shared::image::container_files::AddedFiles;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::image::{self, ContainerEnvironment, Family, ImageFacts, RecognisedImage, variable};
use kraftlint_reading::container::CommandWords;

/// Whether the Kafka server variables that a container receives are meant for it. The `claims` module decides that.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum VariableClaim {
    /// The container has roles or voters, and they are meant for it.
    Own,
    /// The variables do not show which container they are meant for.
    #[default]
    Undecided,
    /// The container shares its server variables with another that is more likely to be the server.
    Borrowed,
}

/// A container as its files define it, before its command is analysed.
pub(super) struct ContainerView<'s> {
    pub(super) files: &'s dyn Files,
    pub(super) process: &'s Process,
    pub(super) claim: VariableClaim,
    /// The parsed Dockerfile, if the user builds the image and the Dockerfile is available.
    pub(super) built: Option<BuiltImage>,
    /// The file that `built` was read from.
    pub(super) dockerfile: Option<FileId>,
    pub(super) context: Option<BuildContext>,
    /// The words of the entrypoint, followed by those of the command. Empty if neither the service nor its Dockerfile sets any.
    pub(super) words: Vec<Text>,
    /// The files that init containers have written for this container.
    pub(super) init_files: Vec<Mount>,
    /// The commands of the init containers.
    pub(super) init_script: Script,
    /// The spans of the variables, commands and settings of the init containers that format a disk.
    pub(super) formatter_spans: Vec<Span>,
}

impl<'s> ContainerView<'s> {
    /// Creates the view of `process`, without the results of its init containers.
    pub(super) fn new<'r: 's>(reader: &mut Reader<'r>, process: &'s Process) -> ContainerView<'s> {
        let (built, dockerfile) =
            match process.build.as_ref().and_then(|build| dockerfiles::read(reader, build)) {
                Some((built, file)) => (Some(built), file),
                None => (None, None),
            };
        ContainerView {
            files: reader.files,
            process,
            claim: VariableClaim::Undecided,
            words: start_words(process, built.as_ref()),
            built,
            dockerfile,
            context: process.build.as_deref().and_then(BuildContext::new),
            init_files: Vec::new(),
            init_script: Script::default(),
            formatter_spans: Vec::new(),
        }
    }

    /// Returns the files that mounts, init containers and the Dockerfile add to the image.
    pub(super) fn contents(&self) -> AddedFiles<'_> {
        AddedFiles {
            files: self.files,
            mounts: &self.process.mounts,
            from_init_containers: &self.init_files,
            copies: self.built.as_ref().map_or(&[], |built| &built.files),
            context: self.context.as_ref(),
        }
    }

    /// Returns the container's mounts, including the files from init containers and from the Dockerfile's `COPY` instructions.
    pub(super) fn mounts(&self) -> impl Iterator<Item = &Mount> {
        self.contents().all()
    }

    /// Returns the mount that provides the absolute `path`.
    pub(super) fn mount_at(&self, path: &str) -> Option<Mount> {
        self.contents().mount_at(path)
    }

    /// Returns the text of the file at `path` in the container, if a mount provides it.
    pub(super) fn read_file(&self, reader: &mut Reader<'_>, path: &str) -> Option<Text> {
        self.contents().text_at(reader, path)
    }

    /// Returns the base image of the Dockerfile, or else the image that the container runs.
    pub(super) fn image_reference(&self) -> Option<&Text> {
        self.built.as_ref().map(|built| &built.base).or(self.process.image.as_ref())
    }

    /// Identifies the image. If the user's `described_images` apply to the service's own image name, that wins over the base image.
    pub(super) fn recognise_image(&self, described_images: &[(String, Family)]) -> RecognisedImage {
        let image_name = self.process.image.as_ref();
        let is_described = !described_images.is_empty()
            && image_name
                .is_some_and(|name| image::identify(name, &[]) != image::identify(name, described_images));

        let reference = if is_described { image_name } else { self.image_reference() };
        reference
            .map_or_else(RecognisedImage::unknown, |reference| image::recognise(reference, described_images))
    }

    /// Returns what kraftlint itself knows about the image, ignoring the user's descriptions.
    pub(super) fn image_facts(&self) -> &'static ImageFacts {
        self.recognise_image(&[]).facts
    }

    /// Returns `true` if the Dockerfile has a well-known public base image, so that it shows everything that the user adds.
    /// A private base image may have variables and an entrypoint of its own.
    pub(super) fn is_built_on_public_image(&self) -> bool {
        let Some(built) = &self.built else { return false };
        let base = ImageReference::parse(built.base.as_str());
        base.is_official()
            || (base.is_from_docker_hub() && matches!(base.namespace, "" | "library" | "azul" | "bellsoft"))
    }

    /// Returns `true` if the container runs an unknown program, in an image that the user builds on a base without Kafka.
    pub(super) fn runs_unknown_custom_program(&self, run: &ContainerRun) -> bool {
        run.purpose == ContainerPurpose::Unknown
            && self.built.as_ref().is_some_and(|built| !image::identify(&built.base, &[]).is_kafka())
    }

    /// Returns `true` if a `word` of a command names the image's entrypoint.
    ///
    /// Bitnami's `/run.sh` and Debezium's `docker-entrypoint.sh` are also common names for the user's own scripts.
    pub(super) fn names_entrypoint(&self, word: &str) -> bool {
        if word.ends_with("docker-entrypoint.sh") && self.image_facts().is_unknown() && self.built.is_some() {
            return false;
        }
        if word.trim() != "/run.sh" || self.mount_at("/run.sh").is_none() {
            return mentions_entrypoint(word);
        }

        // Bitnami's `entrypoint.sh` sets up a node for any command called `/run.sh`, even for the user's own.
        let runs_bitnami_entrypoint = |entrypoint: &CommandWords| {
            entrypoint.words.iter().any(|word| word.as_str().contains("/entrypoint.sh"))
        };
        self.image_facts().family == Family::Bitnami
            && self.process.entrypoint.as_ref().is_none_or(runs_bitnami_entrypoint)
    }

    /// Returns `true` if the image's own entrypoint runs, and nothing before it.
    pub(super) fn runs_only_entrypoint(&self) -> bool {
        // `entrypoint: []` and `command: []` clear what the image defines.
        let overrides = [&self.process.entrypoint, &self.process.command];
        if overrides.into_iter().flatten().any(|command| command.words.is_empty()) {
            return false;
        }

        let is_entrypoint_alone =
            |word: &str| !word.contains([' ', '\n', ';']) && self.names_entrypoint(word);
        let mut after_shell =
            self.words.iter().map(Text::as_str).skip_while(|word| script::is_shell(path::file_name(word)));
        after_shell.all(|word| is_assignment(word) || is_entrypoint_alone(word))
    }

    /// Returns the variables of the Dockerfile, apart from those that `service_variables` override.
    pub(super) fn image_variables(&self, service_variables: &[Variable]) -> impl Iterator<Item = Variable> {
        let is_overridden =
            |name: &Text| service_variables.iter().any(|variable| variable.name.as_str() == name.as_str());
        let variables = self.built.iter().flat_map(|built| &built.variables);
        variables
            .filter(move |(name, _)| !is_overridden(name))
            .map(|(name, value)| Variable::new(name.clone(), Some(value.clone())))
    }

    /// Returns the reason why the container's program may get more variables than those that are known.
    pub(super) fn variables_gap<'a>(&'a self, run: &'a ContainerRun) -> Option<&'a InputGap> {
        self.process.environment_gap.as_ref().or(run.variables_gap.as_ref())
    }
}

/// A container whose command and variables have been analysed, with its place in the deployment.
#[derive(Clone, Copy)]
pub(super) struct InspectedContainer<'c> {
    pub(super) deployment: &'c Deployment,
    pub(super) process_ref: ProcessRef,
    pub(super) container: &'c ContainerView<'c>,
    /// The variables that the entrypoint receives.
    pub(super) environment: &'c ContainerEnvironment<'c>,
    pub(super) run: &'c ContainerRun,
}

impl InspectedContainer<'_> {
    /// Returns `true` if the name of one of the variables is that of a Kafka server's setting.
    pub(super) fn has_server_variable(self) -> bool {
        self.environment.iter().any(|candidate| variable::is_server_variable(candidate.name.as_str()))
    }
}

/// Returns the words of the entrypoint and the command. As in Docker, the service's entrypoint also discards the Dockerfile's `CMD`.
fn start_words(process: &Process, built: Option<&BuiltImage>) -> Vec<Text> {
    let mut words = Vec::new();
    if process.entrypoint.is_none() && built.is_none() {
        words.extend(entrypoint_of_tool_image(process));
    }
    for part in dockerfile::start_command(process.entrypoint.as_ref(), process.command.as_ref(), built) {
        words.extend_from_slice(&part.words);
    }
    words
}

/// Returns the program that a known tool image runs if the command starts with an option: `kcat` for `edenhill/kcat` with `-L -b …`.
fn entrypoint_of_tool_image(process: &Process) -> Option<Text> {
    let option = process.command.as_ref()?.words.first().filter(|word| word.as_str().starts_with('-'))?;
    let image = ImageReference::parse(process.image.as_ref()?.as_str());
    let program = match (image.namespace, image.name) {
        ("edenhill", "kcat" | "kafkacat") => "kcat",
        ("curlimages", "curl") => "curl",
        _ => return None,
    };
    Some(Text::decoded(program, option.span()))
}
