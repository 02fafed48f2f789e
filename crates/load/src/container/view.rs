//! What a container is made of: its process, and the image that is built for it.

use std::borrow::Cow;

use super::run::{Program, Run, is_assignment};
use crate::shared::dockerfiles;
use crate::shared::prelude::*;
use knowledge::image::dockerfile::Built;
use knowledge::image::reference::Reference;
use knowledge::image::scripts::{mentions_entrypoint, never_runs, replaces_scripts};
use knowledge::image::{self, Environment, Family, Recognised};
use knowledge::kafka::placeholder;
use knowledge::secret::is_secret_key;
use model::storage::mounts::provider;
use reading::container::Gap;
use reading::container::Words;

/// A container before it is known what its image does.
#[derive(Debug)]
pub(super) struct Container<'s> {
    pub(super) process: &'s Process,
    /// The image's Dockerfile, if the image is built here and the file is available.
    pub(super) built: Option<Built>,
    /// The file with the Dockerfile.
    pub(super) dockerfile: Option<FileId>,
    /// Entrypoint and command, unless both are those of the image.
    pub(super) words: Vec<Text>,
    /// The files that init containers have written for it.
    pub(super) prepared: Vec<Mount>,
    /// The commands of these init containers.
    pub(super) earlier: Script,
}

impl<'s> Container<'s> {
    /// Why its program may get more variables than those that are known.
    pub(super) fn unseen_variables<'a>(&'a self, run: &'a Run) -> Option<&'a Gap> {
        self.process.environment_incomplete.as_ref().or(run.more_variables.as_ref())
    }

    pub(super) fn new(reader: &mut Reader<'_>, process: &'s Process) -> Container<'s> {
        let read = process.build.as_ref().and_then(|build| dockerfiles::read(reader, build));
        let (built, dockerfile) = read.map_or((None, None), |(built, file)| (Some(built), file));
        let of = |words: &Option<Words>| words.as_ref().map(|w| w.words.clone());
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
        Container { process, built, dockerfile, words, prepared: Vec::new(), earlier: Script::default() }
    }

    /// Files in it that come from elsewhere: a mount hides files that the Dockerfile copied.
    pub(super) fn mounts(&self) -> impl Iterator<Item = &Mount> {
        self.process.mounts.iter().chain(&self.prepared).chain(self.built.iter().flat_map(|b| &b.files))
    }

    /// What provides `path`: a mount, an init container or the Dockerfile.
    pub(super) fn mount_at(&self, path: &str) -> Option<&Mount> {
        // A relative path starts at the image's working directory, which is unknown.
        if !path.starts_with('/') {
            let end = format!("/{}", path.trim_end_matches('/'));
            if let Some(mount) = self.mounts().find(|mount| mount.path().ends_with(&end)) {
                return Some(mount);
            }
        }

        let mounted = provider(self.prepared.iter().chain(&self.process.mounts), path, |mount| &mount.target);
        let copies = self.built.iter().flat_map(|built| built.files.iter().rev());
        let copied = provider(copies, path, |copy| &copy.target);

        // Docker fills a new volume with the files of the image. Any other mount hides them.
        match mounted.map(|mount| &mount.source) {
            None => copied,
            Some(MountSource::Volume(_) | MountSource::Anonymous) => {
                copied.filter(|copy| copy.path() == path).or(mounted)
            }
            Some(_) => mounted,
        }
    }

    /// The path of a script that it starts. A relative one starts at the `WORKDIR`, if the file is there.
    pub(super) fn script_path(&self, written: &str) -> String {
        let absolute = self.built.as_ref().map(|built| path::join(&built.folder, written));
        match absolute {
            Some(absolute) if self.mounts().any(|mount| mount.path() == absolute) => absolute,
            Some(absolute) if self.mount_at(written).is_none() => absolute,
            _ => written.to_owned(),
        }
    }

    /// The image that it runs, or that its own image is based on.
    pub(super) fn reference(&self) -> Option<&Text> {
        self.built.as_ref().map(|b| &b.base).or(self.process.image.as_ref())
    }

    /// What is known about that image. If the user described an image, its own name counts.
    pub(super) fn image(&self, told: &[(String, Family)]) -> Recognised {
        let named = self.process.image.as_ref();
        let of = |reference: Option<&Text>| {
            reference.map_or_else(Recognised::unknown, |reference| Recognised::of(reference, told))
        };
        let is_told =
            !told.is_empty() && named.is_some_and(|n| image::identify(n, &[]) != image::identify(n, told));
        if is_told { of(named) } else { of(self.reference()) }
    }

    /// True if the user's own image starts something unknown.
    pub(super) fn is_foreign(&self, run: &Run) -> bool {
        let is_foreign = |b: &Built| !image::identify(&b.base, &[]).is_kafka();
        run.program == Program::Unknown && self.built.as_ref().is_some_and(is_foreign)
    }

    /// Does a word of a command name the image's entrypoint? `/run.sh` is Bitnami's, but also a common name for the user's own script.
    pub(super) fn names_entrypoint(&self, word: &str) -> bool {
        if word.trim() != "/run.sh" || self.mount_at("/run.sh").is_none() {
            return mentions_entrypoint(word);
        }
        // Bitnami's entrypoint sets up a node for any command with this name.
        let is_kept = |own: &Words| own.words.iter().any(|word| word.as_str().contains("/entrypoint.sh"));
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

    /// True if the image is the vendor's: at most, files and variables that we know were added, and no script
    /// is replaced by a mount.
    pub(super) fn is_pristine(&self) -> bool {
        let official = self.reference().is_some_and(|image| Reference::parse(image.as_str()).is_official());
        let plain = match &self.built {
            Some(built) => !built.is_changed,
            None => self.process.build.is_none(),
        };
        // Bash reads this file before each script.
        let is_it = |variable: &Variable| variable.name.as_str() == "BASH_ENV";
        let is_prepared = self.process.environment.iter().any(is_it) || self.of_image(&[]).any(|v| is_it(&v));
        official && plain && !is_prepared && !self.mounts().any(|m| self.may_run(m.target.as_str()))
    }

    /// May the start run something from a mount at `target`?
    fn may_run(&self, target: &str) -> bool {
        replaces_scripts(target) && !(self.words.is_empty() && never_runs(self.image(&[]).facts, target))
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

    /// The variable with the name of a numbered pod, unless the user sets it.
    fn hostname(&self) -> Option<(Text, Text)> {
        let (name, at) = (self.process.instance.numbered_name()?, self.process.name.span());
        let is_free = self.process.variable("HOSTNAME").is_none();
        is_free.then(|| (Text::decoded("HOSTNAME", at), Text::decoded(name, at)))
    }

    /// See [`model::Node`].
    pub(super) fn for_scripts(&self, run: &Run) -> Vec<Variable> {
        const READ: [&str; 3] = ["JMX_PORT", "KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS"];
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
            READ.contains(&name)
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
        let base = Reference::parse(built.base.as_str());
        base.is_official()
            || base.is_of_docker_hub() && matches!(base.space, "" | "library" | "azul" | "bellsoft")
    }

    /// The variables that the entrypoint receives: those of the Dockerfile that the service does not override, the service's `own`,
    /// then `export` lines before the entrypoint, and words after it.
    pub(super) fn environment<'v>(&self, own: &'v [Variable], run: &Run) -> Environment<'v> {
        let mut environment =
            Environment::new(self.of_image(own).map(Cow::Owned).chain(own.iter().map(Cow::Borrowed)));
        // Bitnami's entrypoint runs the commands in such variables.
        if let Some((name, value)) = self.hostname()
            && environment.iter().any(|variable| variable.name.as_str().ends_with("_COMMAND"))
        {
            environment.set(name, Some(value), Origin::Image);
        }
        for (name, value) in &run.script.exports {
            environment.set(name.clone(), Some(value.clone()), Origin::Override);
        }
        for name in &run.script.uncertain {
            if let Some(old) = environment.get(name.as_str()) {
                environment.set(name.clone(), Some(Text::hole(old.span())), Origin::Override);
            }
        }
        for word in &run.assigned {
            if let Some((name, value)) = word.slice().split_once(b'=') {
                environment.set(name.to_text(), Some(value.to_text()), Origin::Override);
            }
        }
        environment
    }
}

/// The program that an image runs with the options in `command`, if it is one of the tools that we know.
fn own_program(process: &Process) -> Option<Text> {
    let first = process.command.as_ref()?.words.first().filter(|word| word.as_str().starts_with('-'))?;
    let image = Reference::parse(process.image.as_ref()?.as_str());
    let program = match (image.space, image.name) {
        ("edenhill", "kcat" | "kafkacat") => "kcat",
        ("curlimages", "curl") => "curl",
        _ => return None,
    };
    Some(Text::decoded(program, first.span()))
}
