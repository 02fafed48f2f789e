//! What a container is made of: its process, and the image that is built for it.

use std::borrow::Cow;

use super::run::{ContainerPurpose, ContainerRun, is_assignment};
use crate::shared::image::build_context::BuildContext;
use crate::shared::image::container_files::AddedFiles;
use crate::shared::image::dockerfiles;
use crate::shared::image::script_walk::ContainerStart;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{mentions_entrypoint, unsets_variable};
use kraftlint_knowledge::image::{self, ContainerEnvironment, Family, RecognisedImage};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::EndpointKind;
use kraftlint_reading::container::CommandWords;

/// Whom the variables of a server in a container are meant for. `claims` finds it out.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum VariableClaim {
    /// It has roles or voters, and they are meant for it.
    Own,
    /// Its variables do not say.
    #[default]
    Open,
    /// All that it has of a server is meant for another container.
    Borrowed,
}

/// A container before it is known what its image does.
pub(super) struct ContainerView<'s> {
    pub(super) files: &'s dyn Files,
    pub(super) process: &'s Process,
    pub(super) claim: VariableClaim,
    /// The image's Dockerfile, if the image is built here and the file is available.
    pub(super) built: Option<BuiltImage>,
    /// The file with the Dockerfile.
    pub(super) dockerfile: Option<FileId>,
    pub(super) context: Option<BuildContext>,
    /// Entrypoint and command, unless both are those of the image.
    pub(super) words: Vec<Text>,
    /// The files that init containers have written for it.
    pub(super) prepared: Vec<Mount>,
    /// The commands of these init containers.
    pub(super) earlier: Script,
    /// The places of the variables, commands and settings of those among them that format a disk.
    pub(super) for_formatting: Vec<Span>,
}

impl<'s> ContainerView<'s> {
    /// Why its program may get more variables than those that are known.
    pub(super) fn unseen_variables<'a>(&'a self, run: &'a ContainerRun) -> Option<&'a InputGap> {
        self.process.environment_incomplete.as_ref().or(run.more_variables.as_ref())
    }

    pub(super) fn new<'r: 's>(reader: &mut Reader<'r>, process: &'s Process) -> ContainerView<'s> {
        let read = process.build.as_ref().and_then(|build| dockerfiles::read(reader, build));
        let (built, dockerfile) = read.map_or((None, None), |(built, file)| (Some(built), file));
        let of = |words: &Option<CommandWords>| words.as_ref().map(|w| w.words.clone());
        let entrypoint = of(&process.entrypoint);
        let mut command = of(&process.command);
        let mut words = match (entrypoint, &built) {
            (Some(words), _) => words,
            (None, Some(built)) => {
                command = command.or_else(|| of(&built.command));
                of(&built.entrypoint).unwrap_or_default()
            }
            (None, None) => own_program(process).into_iter().collect(),
        };
        words.extend(command.unwrap_or_default());
        ContainerView {
            files: reader.files,
            process,
            claim: VariableClaim::Open,
            built,
            dockerfile,
            context: process.build.as_deref().and_then(BuildContext::new),
            words,
            prepared: Vec::new(),
            earlier: Script::default(),
            for_formatting: Vec::new(),
        }
    }

    /// Files in it that come from elsewhere: a mount hides files that the Dockerfile copied.
    pub(super) fn mounts(&self) -> impl Iterator<Item = &Mount> {
        self.contents().all()
    }

    pub(super) fn contents(&self) -> AddedFiles<'_> {
        AddedFiles {
            files: self.files,
            mounts: &self.process.mounts,
            prepared: &self.prepared,
            copies: self.built.as_ref().map_or(&[], |built| &built.files),
            context: self.context.as_ref(),
        }
    }

    /// What provides a whole `path`: a mount, an init container or the Dockerfile.
    pub(super) fn mount_at(&self, path: &str) -> Option<Mount> {
        self.contents().mount_at(path)
    }

    pub(super) fn start(&self) -> ContainerStart<'_> {
        let has_plain_base = self.is_built_on_public_image() && self.image(&[]).facts.is_unknown();
        let is_folder = |name: &str| matches!(name, "working_dir" | "workingDir" | "--workdir" | "-w");
        let own = self.process.other_options.iter().rfind(|option| is_folder(&option.name));
        // A vendor's image may have a working directory of its own.
        let of_image = self
            .built
            .as_ref()
            .map(|built| built.folder.as_str())
            .filter(|folder| has_plain_base || *folder != "/");
        let may_use_variables = self.mounts().next().is_some()
            || self.built.is_some()
            || self.words.iter().any(|word| word.as_str().contains('$'));
        ContainerStart {
            contents: self.contents(),
            built: self.built.as_ref(),
            words: &self.words,
            folder: own.map_or(of_image, |own| own.value.known()).unwrap_or_default(),
            variables: if may_use_variables { self.variables() } else { Vec::new() },
            has_no_others: may_use_variables && self.has_no_other_variables(),
            has_plain_base,
            has_service_links: matches!(self.process.networking(), kraftlint_model::Networking::Flat),
            sh_may_be_dash: self.sh_may_be_dash(has_plain_base),
            is_entrypoint: Box::new(|word| self.names_entrypoint(word)),
            sample: None,
        }
    }

    /// It is dash on Debian and Ubuntu, on which most public images are built.
    fn sh_may_be_dash(&self, has_plain_base: bool) -> bool {
        const OTHER_SYSTEMS: [&str; 9] =
            ["alma", "alpine", "amazon", "busybox", "centos", "fedora", "oracle", "rocky", "ubi"];
        let image = self.reference().map_or("", Text::as_str);
        has_plain_base && !contains_any(image, &OTHER_SYSTEMS) || image.contains("bitnami")
    }

    /// The image that it runs, or that its own image is based on.
    pub(super) fn reference(&self) -> Option<&Text> {
        self.built.as_ref().map(|b| &b.base).or(self.process.image.as_ref())
    }

    /// What is known about that image. If the user described an image, its own name counts.
    pub(super) fn image(&self, told: &[(String, Family)]) -> RecognisedImage {
        let named = self.process.image.as_ref();
        let of = |reference: Option<&Text>| {
            reference.map_or_else(RecognisedImage::unknown, |reference| image::recognise(reference, told))
        };
        let is_told =
            !told.is_empty() && named.is_some_and(|n| image::identify(n, &[]) != image::identify(n, told));
        if is_told { of(named) } else { of(self.reference()) }
    }

    /// True if the user's own image starts something unknown.
    pub(super) fn is_foreign(&self, run: &ContainerRun) -> bool {
        let is_foreign = |b: &BuiltImage| !image::identify(&b.base, &[]).is_kafka();
        run.program == ContainerPurpose::Unknown && self.built.as_ref().is_some_and(is_foreign)
    }

    /// Does a word of a command name the image's entrypoint? Bitnami's `/run.sh` and Debezium's `docker-entrypoint.sh` are also common
    /// names for the user's own script.
    pub(super) fn names_entrypoint(&self, word: &str) -> bool {
        if word.ends_with("docker-entrypoint.sh")
            && self.image(&[]).facts.is_unknown()
            && self.built.is_some()
        {
            return false;
        }
        if word.trim() != "/run.sh" || self.mount_at("/run.sh").is_none() {
            return mentions_entrypoint(word);
        }
        // Bitnami's entrypoint sets up a node for any command with this name.
        let is_kept =
            |own: &CommandWords| own.words.iter().any(|word| word.as_str().contains("/entrypoint.sh"));
        self.image(&[]).facts.family == Family::Bitnami
            && self.process.entrypoint.as_ref().is_none_or(is_kept)
    }

    /// True if the image's own entrypoint runs, and nothing before it.
    pub(super) fn is_undisturbed(&self) -> bool {
        let parts = [&self.process.entrypoint, &self.process.command];
        if parts.into_iter().flatten().any(|w| w.words.is_empty()) {
            return false;
        }
        let mut words =
            self.words.iter().map(Text::as_str).skip_while(|word| script::is_shell(path::file_name(word)));
        words.all(|word| {
            is_assignment(word) || !word.contains([' ', '\n', ';']) && self.names_entrypoint(word)
        })
    }

    /// The variables of the Dockerfile that the service's `own` do not override.
    pub(super) fn of_image(&self, own: &[Variable]) -> impl Iterator<Item = Variable> {
        let is_own = |name: &Text| own.iter().any(|v| v.name.as_str() == name.as_str());
        let built = self.built.iter().flat_map(|b| &b.variables).filter(move |(name, _)| !is_own(name));
        built.map(|(name, value)| {
            let (name, value) = (name.clone(), Some(value.clone()));
            Variable::new(name, value)
        })
    }

    /// The variables of its shell. A finding shows where a value comes from, so those that may be secrets are unknown.
    pub(super) fn variables(&self) -> Vec<(Text, Text)> {
        let own = &self.process.environment;
        let all = self.of_image(own).chain(own.iter().cloned()).map(|Variable { name, value, .. }| {
            let value = match &value {
                Some(value) if !is_secret_key(name.as_str()) => placeholder::unknown(value),
                _ => Text::hole(name.span()),
            };
            (name, value)
        });
        let files = self.prepared.iter().filter_map(|file| match &file.source {
            MountSource::Content(text) => Some((file.target.clone(), text.slice().trim().to_text())),
            _ => None,
        });
        all.chain(self.hostname()).chain(files).collect()
    }

    /// The variable with its `hostname` or the name of a numbered pod, unless the user sets it.
    fn hostname(&self) -> Option<(Text, Text)> {
        let at = self.process.name.span();
        let given =
            || self.process.endpoints().iter().find(|endpoint| endpoint.kind == EndpointKind::Hostname);
        let name = match self.process.instance.numbered_name() {
            Some(name) => Text::decoded(name, at),
            None => given()
                .filter(|_| matches!(self.process.networking(), kraftlint_model::Networking::Own))
                .map(|given| Text::decoded(given.host.as_str(), given.host.span()))?,
        };
        let is_free = self.process.variable("HOSTNAME").is_none();
        is_free.then(|| (Text::decoded("HOSTNAME", at), name))
    }

    /// See [`kraftlint_model::Node`].
    pub(super) fn for_scripts(&self, run: &ContainerRun) -> Vec<Variable> {
        const READ: [&str; 3] = ["JMX_PORT", "KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS"];
        const JAVA_OPTIONS: [&str; 4] =
            ["EXTRA_ARGS", "JAVA_TOOL_OPTIONS", "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS"];
        // These programs clear the environment.
        let passes_options = !run.adds_files && !run.started.script.may_run(&["runuser", "su", "sudo"]);
        let changes_scripts =
            |text: &Text| text.as_str().contains("kafka-run-class") || text.as_str() == "patch";
        let has_heap = |v: &Variable| {
            !READ.contains(&v.name.as_str()) && v.value.as_ref().is_some_and(|v| v.as_str().contains("-Xmx"))
        };
        let is_unclear = run.more_variables.is_some()
            || self
                .built
                .iter()
                .flat_map(|built| &built.runs)
                .flat_map(|run| run.actions().operands())
                .chain(&run.touched)
                .any(changes_scripts)
            || self.mounts().any(|mount| mount.target.as_str().contains("/bin/kafka-"))
            || self.process.environment.iter().any(has_heap)
            || self.of_image(&[]).any(|v| has_heap(&v));
        let counts = |v: &Variable| {
            let name = v.name.as_str();
            (READ.contains(&name) || passes_options && JAVA_OPTIONS.contains(&name))
                && !is_unclear
                && !run.touched.iter().any(|word| word.as_str().starts_with(name))
        };
        let own = &self.process.environment;
        self.of_image(own).filter(counts).chain(own.iter().filter(|v| counts(v)).cloned()).collect()
    }

    /// Are these all that the user gives it?
    pub(super) fn has_no_other_variables(&self) -> bool {
        self.process.environment_incomplete.is_none()
            && self.process.build.is_some() == self.built.is_some()
            && (self.is_built_on_public_image() || self.built.is_none())
    }

    /// Then its Dockerfile shows all that the user adds. A private base may have variables and an entrypoint.
    pub(super) fn is_built_on_public_image(&self) -> bool {
        let Some(built) = &self.built else { return false };
        let base = ImageReference::parse(built.base.as_str());
        base.is_official()
            || base.is_of_docker_hub() && matches!(base.space, "" | "library" | "azul" | "bellsoft")
    }

    /// The variables that the entrypoint receives: those of the Dockerfile that the service does not override, the service's `own`,
    /// then `export` lines before the entrypoint, and words after it.
    pub(super) fn environment<'v>(
        &self,
        own: &'v [Variable],
        run: &ContainerRun,
    ) -> ContainerEnvironment<'v> {
        let mut environment = ContainerEnvironment::new(
            self.of_image(own).map(Cow::Owned).chain(own.iter().map(Cow::Borrowed)),
        );
        // Bitnami's entrypoint runs the commands in such variables.
        if let Some((name, value)) = self.hostname()
            && environment.iter().any(|variable| variable.name.as_str().ends_with("_COMMAND"))
        {
            environment.set(name, Some(value), SettingOrigin::Image);
        }
        for computed in script::computed_exports(&run.started.script) {
            let names = environment.iter().map(|variable| &variable.name);
            for name in
                Vec::from_iter(names.filter(|name| script::fits(computed.as_str(), name.as_str())).cloned())
            {
                environment.set(name, Some(Text::hole(computed.span())), SettingOrigin::Override);
            }
        }
        for (name, value) in run.script.exports.iter().filter(|(name, _)| name.known().is_some()) {
            environment.set(name.clone(), Some(value.clone()), SettingOrigin::Override);
        }
        for name in &run.script.uncertain {
            if let Some(old) = environment.get(name.as_str()) {
                let is_unset = run.is_harmless && unsets_variable(&run.started.script, name.as_str());
                let value = (!is_unset).then(|| Text::hole(old.span()));
                environment.set(name.clone(), value, SettingOrigin::Override);
            }
        }
        for word in &run.assigned {
            if let Some((name, value)) = word.slice().split_once(b'=') {
                environment.set(name.to_text(), Some(value.to_text()), SettingOrigin::Override);
            }
        }
        environment
    }
}

/// The program that an image runs with the options in `command`, if it is one of the tools that we know.
fn own_program(process: &Process) -> Option<Text> {
    let first = process.command.as_ref()?.words.first().filter(|word| word.as_str().starts_with('-'))?;
    let image = ImageReference::parse(process.image.as_ref()?.as_str());
    let program = match (image.space, image.name) {
        ("edenhill", "kcat" | "kafkacat") => "kcat",
        ("curlimages", "curl") => "curl",
        _ => return None,
    };
    Some(Text::decoded(program, first.span()))
}
