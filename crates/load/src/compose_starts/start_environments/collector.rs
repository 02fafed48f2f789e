//! Collects the variables of one start, from the inside out, and keeps those that Compose uses.

use super::uses::UsedVariables;
use crate::shared::compose::compose_calls::PassedEnvironment;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::exports::{ExportedValue, ExportedVariables, VariableImport};
use crate::shared::shell::resolved::sourced::SourcedFiles;
use kraftlint_model::compose::start_environment::{StartEnvironment, StartVariable, VariableSource};
use kraftlint_reading::source::is_makefile;

/// The environment of one start, as far as it is collected.
pub(super) struct EnvironmentCollector<'c, 'r> {
    reader: &'c Reader<'r>,
    files: &'c SourcedFiles<'c>,
    project: &'c Deployment,
    uses: &'c UsedVariables,
    /// The command is `docker stack deploy`, which reads no env file of the project by itself.
    is_stack: bool,
    settled: HashSet<String>,
    environment: StartEnvironment,
}

impl<'c, 'r> EnvironmentCollector<'c, 'r> {
    pub(super) fn new(
        reader: &'c Reader<'r>,
        files: &'c SourcedFiles<'c>,
        project: &'c Deployment,
        uses: &'c UsedVariables,
        is_stack: bool,
    ) -> Self {
        EnvironmentCollector {
            reader,
            files,
            project,
            uses,
            is_stack,
            settled: HashSet::default(),
            environment: StartEnvironment::default(),
        }
    }

    /// Adds what a command passes on. It `is_certain` unless the start may also run without that command.
    pub(super) fn add_handover(&mut self, handover: &PassedEnvironment, is_certain: bool) {
        let loaded = self.add_loads(&handover.exports, is_certain);
        for (name, values) in &handover.exports.variables {
            for export in values {
                let is_known =
                    !is_replaced(export, &loaded) && !self.is_from_make(&export.name, &export.value);
                let value = is_known.then_some(&export.value);
                self.add_variable(name, value, export.name.span(), is_certain && export.is_certain);
            }
        }
        self.settle();

        let loaded = self.add_loads(&handover.inherited, is_certain);
        for (name, values) in &handover.inherited.variables {
            // The value of an included file replaces that of the makefile.
            for export in values.iter().filter(|export| !is_replaced(export, &loaded)) {
                self.add_variable(name, None, export.place, is_certain && values.len() == 1);
            }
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

    /// Adds the loads that set something for Compose. Returns, for each load, the names for Compose that it is known to set.
    fn add_loads(&mut self, exports: &ExportedVariables, is_certain: bool) -> Vec<HashSet<String>> {
        exports.loads.iter().map(|load| self.add_load(load, exports, is_certain)).collect()
    }

    fn add_load(
        &mut self,
        load: &VariableImport,
        exports: &ExportedVariables,
        is_certain: bool,
    ) -> HashSet<String> {
        let found = self.files.read(load);
        let passes_all = load.may_export_any();
        let mut names = HashSet::default();
        for variable in found.iter().flat_map(|file| &file.variables) {
            let is_passed = passes_all || variable.is_exported || exports.is_exported(&variable.name);
            if is_passed && self.uses.places(&variable.name).is_some() {
                names.insert(variable.name.clone());
            }
        }

        let matters = match &found {
            Some(file) if self.is_read_by_compose(&file.path) => false,
            Some(file) if !file.loads_more => !names.is_empty(),
            _ => (passes_all || !exports.passed_on.is_empty()) && !self.uses.is_empty() || !names.is_empty(),
        };
        if matters {
            let (file, is_certain) = (load.written_path(&self.reader.sources), is_certain && load.is_certain);
            self.environment.sources.push(VariableSource { file, place: load.place, is_certain });
        }
        names
    }

    fn is_read_by_compose(&self, path: &str) -> bool {
        !self.is_stack && self.project.env_files.iter().any(|file| self.reader.sources.name(*file) == path)
    }
}

/// Whether one of the later loads sets the same variable. `loaded` has the names of each load.
fn is_replaced(export: &ExportedValue, loaded: &[HashSet<String>]) -> bool {
    loaded.iter().skip(export.earlier_loads).any(|names| names.contains(export.name.as_str()))
}
