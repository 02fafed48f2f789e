//! Collects the variables of one start, from the inside out, and keeps those that Compose uses.

use super::uses::Uses;
use crate::shared::compose_calls::Handover;
use crate::shared::prelude::*;
use crate::shared::resolved::exports::Load;
use model::start_environment::{StartEnvironment, StartVariable, VariableSource};
use reading::source::is_makefile;

/// The environment of one start, as far as it is collected.
pub(super) struct Collector<'c, 'r> {
    reader: &'c Reader<'r>,
    project: &'c Deployment,
    uses: &'c Uses,
    settled: HashSet<String>,
    environment: StartEnvironment,
}

impl<'c, 'r> Collector<'c, 'r> {
    pub(super) fn new(reader: &'c Reader<'r>, project: &'c Deployment, uses: &'c Uses) -> Self {
        Collector {
            reader,
            project,
            uses,
            settled: HashSet::default(),
            environment: StartEnvironment::default(),
        }
    }

    /// Adds what a command passes on. It `is_certain` unless the start may also run without that command.
    pub(super) fn add_handover(&mut self, handover: &Handover, is_certain: bool) {
        let loaded =
            Vec::from_iter(handover.exports.loads.iter().map(|load| self.add_load(load, is_certain)));
        for (name, values) in &handover.exports.variables {
            for export in values {
                let is_replaced = loaded.iter().skip(export.earlier_loads).any(|names| names.contains(name));
                let is_known = !is_replaced && !self.is_from_make(&export.name, &export.value);
                let value = Some(&export.value).filter(|_| is_known);
                self.add_variable(name, value, export.name.span(), is_certain && export.is_certain);
            }
        }
        self.settle();

        for (name, values) in &handover.inherited.variables {
            for export in values {
                self.add_variable(name, None, export.place, is_certain && values.len() == 1);
            }
        }
        for load in &handover.inherited.loads {
            self.add_load(load, is_certain);
        }
        self.settle();
    }

    /// Does a recipe get this value from a variable of make? A target or the command line may then give it another.
    fn is_from_make(&self, name: &Text, value: &Text) -> bool {
        let (sources, parts) = (&self.reader.sources, value.slice().spans());
        let is_beside_name = |part: &Span| sources.line(*part) == sources.line(name.span());
        is_makefile(sources.name(name.file()))
            && (value.as_str().is_empty() || !parts.iter().all(is_beside_name))
    }

    /// Adds a variable, if Compose uses it and nothing further in has set it.
    pub(super) fn add_variable(&mut self, name: &str, value: Option<&Text>, place: Span, is_certain: bool) {
        let Some(uses) = self.uses.places(name).filter(|_| !self.settled.contains(name)) else { return };
        let value = value.filter(|value| value.known().is_some()).cloned();
        self.environment.variables.push(StartVariable {
            name: name.to_owned(),
            value,
            place,
            is_certain,
            uses,
        });
    }

    /// Keeps what is added later from replacing the variables that are certain by now.
    pub(super) fn settle(&mut self) {
        let certain = self.environment.variables.iter().filter(|variable| variable.is_certain);
        self.settled.extend(certain.map(|variable| variable.name.clone()));
    }

    pub(super) fn finish(self) -> StartEnvironment {
        self.environment
    }

    /// Adds a load unless it sets nothing for Compose. Returns the names that it is known to set.
    fn add_load(&mut self, load: &Load, is_certain: bool) -> HashSet<String> {
        let found = load.read(self.reader.files, &self.reader.sources);
        let variables = found.iter().flat_map(|file| &file.variables);
        let names: HashSet<String> = variables.map(|variable| variable.name.clone()).collect();

        let matters = match &found {
            Some(file) if self.is_read_by_compose(&file.path) => false,
            Some(file) if !file.loads_more => names.iter().any(|name| self.uses.places(name).is_some()),
            _ => !self.uses.is_empty(),
        };
        if matters {
            let (file, is_certain) = (load.written_path(&self.reader.sources), is_certain && load.is_certain);
            self.environment.sources.push(VariableSource { file, place: load.place, is_certain });
        }
        names
    }

    fn is_read_by_compose(&self, path: &str) -> bool {
        self.project.env_files.iter().any(|file| self.reader.sources.name(*file) == path)
    }
}
