//! Sorts the files that a playbook has written on a host into property files, JAAS files, scripts, units and Compose projects.

use super::rendered::{add_rendered_file, path_in_model, server_text};
use super::setup::{HostSetup, WrittenFile};
use super::task::TaskCertainty;
use super::{rendered_compose, units};
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::Host;
use kraftlint_reading::compose::ComposeProject;
use kraftlint_reading::jinja::RenderedTemplate;

/// The rendered files and commands of one host, by kind.
#[derive(Default)]
pub(super) struct RenderedHost<'s> {
    /// The property files of brokers and controllers.
    pub(super) property_files: Vec<RenderedServerFile<'s>>,
    pub(super) jaas_files: Vec<RenderedServerFile<'s>>,
    pub(super) units: Vec<FileId>,
    pub(super) compose_projects: Vec<ComposeProject>,
    /// The scripts, the units and the command lines of tasks, all parsed as shell scripts.
    scripts: Vec<RenderedScript>,
}

/// A property file or a JAAS file for a server.
#[derive(Clone)]
pub(super) struct RenderedServerFile<'s> {
    pub(super) file: &'s WrittenFile,
    /// The rendered text, which has been added to the sources.
    pub(super) text: Text,
}

impl RenderedServerFile<'_> {
    /// Returns `true` if the `argument` of a command is the path of this file.
    pub(super) fn has_path(&self, argument: Option<&Text>) -> bool {
        argument.is_some_and(|path| path.as_str() == self.file.path)
    }

    pub(super) fn is_started_by(&self, starts: &[ServerStart]) -> bool {
        starts.iter().any(|start| self.has_path(start.config.as_ref()))
    }
}

pub(super) struct RenderedScript {
    pub(super) script: Script,
    /// The certainty of the task that writes or runs the script.
    pub(super) certainty: TaskCertainty,
}

impl<'s> RenderedHost<'s> {
    /// Adds the files of `setup` to the sources and sorts them. Records the active Compose profiles in `machines`.
    pub(super) fn read(
        reader: &mut Reader<'_>,
        host: &Host,
        setup: &'s HostSetup,
        machines: &mut TemplatedMachines,
    ) -> Self {
        let likely_files = setup.files.iter().filter(|file| file.certainty.is_likely());
        let files = likely_files.filter_map(|file| Some((file, file.contents.as_ref()?)));

        // Env files come first, because Compose files refer to them by name.
        for (file, contents) in files.clone().filter(|(file, _)| by_name::is_env_file(&file.path)) {
            let env_file = contents.text.add_as_rendered_file(&mut reader.sources);
            reader.sources.add_name(&path_in_model(host, &file.path), env_file);
        }

        let mut rendered = RenderedHost::default();
        for (file, contents) in files.filter(|(file, _)| !by_name::is_env_file(&file.path)) {
            let is_compose_file =
                kafka_signs::lines(contents.text.as_str().as_bytes()).any(|line| line.text == "services:");
            if !is_compose_file {
                rendered.add_file(reader, setup, file, contents);
            } else if let Some((project, profiles)) =
                rendered_compose::read_project(reader, host, file, contents)
            {
                machines.select_profiles(&project, profiles);
                rendered.compose_projects.push(project);
            }
        }

        for command in &setup.commands {
            let script =
                script::parse_words(add_rendered_file(reader, &command.line).slice()).without_messages();
            rendered.scripts.push(RenderedScript { script, certainty: command.certainty });
        }
        rendered
    }

    /// Adds a unit, a script, a property file or a JAAS file. Any other file is ignored.
    fn add_file(
        &mut self,
        reader: &mut Reader<'_>,
        setup: &HostSetup,
        file: &'s WrittenFile,
        contents: &RenderedTemplate,
    ) {
        let certainty = file.certainty;
        if file.path.ends_with(".service") {
            let unit = units::add_unit(reader, setup, file, &contents.text);
            self.scripts.push(RenderedScript { script: Script::clone(&reader.script(unit)), certainty });
            self.units.push(unit);
        } else if ends_with_any(&file.path, &[".container", ".sh"]) {
            let script_file = contents.text.add_as_rendered_file(&mut reader.sources);
            let script =
                script::parse_file(script_file, &file.path, contents.text.as_str()).without_messages();
            self.scripts.push(RenderedScript { script, certainty });
        } else if let Some(text) = server_text(contents) {
            self.property_files.push(RenderedServerFile { file, text: add_rendered_file(reader, &text) });
        } else if let Some(text) = units::add_jaas_file(reader, setup, file) {
            self.jaas_files.push(RenderedServerFile { file, text });
        }
    }

    pub(super) fn all_scripts(&self) -> impl Iterator<Item = &Script> {
        self.scripts.iter().map(|rendered| &rendered.script)
    }

    /// Returns the scripts of the tasks that always run, or whose conditions do not depend on the name or address of the host.
    pub(super) fn likely_scripts(&self) -> impl Iterator<Item = &RenderedScript> {
        self.scripts.iter().filter(|script| script.certainty.is_likely())
    }
}
