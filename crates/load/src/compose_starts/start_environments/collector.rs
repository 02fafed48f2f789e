//! Collects the variables that one `docker compose up` gets, and keeps those that Compose uses.
//!
//! Variables are added from the inside out: first those of the command's own shell, then those of its makefile or pipeline and callers.

use super::uses::UsedVariables;
use crate::shared::compose::compose_calls::PassedEnvironment;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::exports::{ExportedValue, ExportedVariables, VariableImport};
use crate::shared::shell::resolved::sourced::SourcedFiles;
use kraftlint_model::compose::start_environment::{StartEnvironment, StartVariable, VariableSource};
use kraftlint_reading::source::is_makefile;

/// The command that starts a project.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StartTool {
    Compose,
    /// `docker stack deploy`, which does not read the project's env files by itself.
    Stack,
}

/// Whether something applies each time that the project is started.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Applies {
    Always,
    Sometimes,
}

impl Applies {
    /// Returns `Always` only if `self` is `Always` and `condition` holds.
    fn and(self, condition: bool) -> Applies {
        if condition { self } else { Applies::Sometimes }
    }
}

/// Builds the environment of one start.
pub(super) struct EnvironmentCollector<'c, 'r> {
    reader: &'c Reader<'r>,
    sourced_files: &'c SourcedFiles<'c>,
    project: &'c Deployment,
    used_variables: &'c UsedVariables,
    tool: StartTool,
    /// The variables that an inner scope always sets, so that outer scopes cannot change them.
    settled: HashSet<String>,
    environment: StartEnvironment,
}

impl<'c, 'r> EnvironmentCollector<'c, 'r> {
    pub(super) fn new(
        reader: &'c Reader<'r>,
        sourced_files: &'c SourcedFiles<'c>,
        project: &'c Deployment,
        used_variables: &'c UsedVariables,
        tool: StartTool,
    ) -> Self {
        EnvironmentCollector {
            reader,
            sourced_files,
            project,
            used_variables,
            tool,
            settled: HashSet::default(),
            environment: StartEnvironment::default(),
        }
    }

    /// Adds the variables that a command passes on: first the exports of its shell, then those that it inherits from make or a pipeline.
    pub(super) fn add_passed_environment(&mut self, passed: &PassedEnvironment, applies: Applies) {
        let names_by_import = self.add_imports(&passed.exports, applies);
        for (name, exports) in &passed.exports.variables {
            for export in exports {
                let is_final =
                    !is_overridden(export, &names_by_import) && !self.is_from_make_variable(export);
                let value = is_final.then_some(&export.value);
                self.add_variable(name, value, export.name.span(), applies.and(export.is_certain));
            }
        }
        self.end_scope();

        let names_by_import = self.add_imports(&passed.inherited, applies);
        for (name, exports) in &passed.inherited.variables {
            // The value in an included file replaces the one in the makefile.
            for export in exports.iter().filter(|export| !is_overridden(export, &names_by_import)) {
                let is_only_definition = exports.len() == 1;
                self.add_variable(name, None, export.place, applies.and(is_only_definition));
            }
        }
        self.end_scope();
    }

    /// Adds a variable, if Compose uses it and no inner scope always sets it. A partly unknown `value` is dropped.
    pub(super) fn add_variable(&mut self, name: &str, value: Option<&Text>, place: Span, applies: Applies) {
        let Some(uses) = self.used_variables.uses_of(name) else { return };
        if self.settled.contains(name) {
            return;
        }

        let value = value.filter(|value| value.known_str().is_some()).cloned();
        let is_certain = applies == Applies::Always;
        self.environment.variables.push(StartVariable {
            name: name.to_owned(),
            value,
            place,
            is_certain,
            uses,
        });
    }

    /// Ends the current scope. From now on, additions are ignored for the variables that are always set.
    pub(super) fn end_scope(&mut self) {
        let always_set = self.environment.variables.iter().filter(|variable| variable.is_certain);
        self.settled.extend(always_set.map(|variable| variable.name.clone()));
    }

    pub(super) fn finish(self) -> StartEnvironment {
        self.environment
    }

    /// Returns `true` if a makefile's recipe takes the value from a make variable, which a target or the command line may override.
    ///
    /// Such a value is empty, or has parts from other lines than that of the export.
    fn is_from_make_variable(&self, export: &ExportedValue) -> bool {
        let sources = &self.reader.sources;
        if !is_makefile(sources.name(export.name.file())) {
            return false;
        }
        let is_on_other_line = |part: &Span| sources.line(*part) != sources.line(export.name.span());
        export.value.as_str().is_empty() || export.value.slice().spans().iter().any(is_on_other_line)
    }

    /// Calls [`Self::add_import`] for each import in `scope`, and returns the results in the same order.
    fn add_imports(&mut self, scope: &ExportedVariables, applies: Applies) -> Vec<HashSet<String>> {
        scope.loads.iter().map(|import| self.add_import(import, scope, applies)).collect()
    }

    /// Records an import such as `source prod.env` if it may set a variable for Compose. Returns those that it is known to set.
    fn add_import(
        &mut self,
        import: &VariableImport,
        scope: &ExportedVariables,
        applies: Applies,
    ) -> HashSet<String> {
        let imported_file = self.sourced_files.read(import);
        let may_export_any = import.may_export_any();
        let mut names = HashSet::default();
        for variable in imported_file.iter().flat_map(|file| &file.variables) {
            let is_exported = may_export_any || variable.is_exported || scope.is_exported(&variable.name);
            if is_exported && self.used_variables.uses_of(&variable.name).is_some() {
                names.insert(variable.name.clone());
            }
        }

        let affects_compose = match &imported_file {
            Some(file) if self.is_read_by_compose(&file.path) => false,
            Some(file) if !file.loads_more => !names.is_empty(),
            // The file was not read or imports further files, so it may set other variables too.
            _ => {
                let may_export_unread = may_export_any || !scope.exported_without_value.is_empty();
                !names.is_empty() || (may_export_unread && !self.used_variables.is_empty())
            }
        };
        if affects_compose {
            self.environment.sources.push(VariableSource {
                file: import.written_path(&self.reader.sources),
                place: import.place,
                is_certain: applies == Applies::Always && import.is_certain,
            });
        }
        names
    }

    /// Returns `true` if Compose reads the env file at `path` anyway, so that importing it changes nothing.
    fn is_read_by_compose(&self, path: &str) -> bool {
        self.tool == StartTool::Compose
            && self.project.env_files.iter().any(|file| self.reader.sources.name(*file) == path)
    }
}

/// Returns `true` if an import after `export` sets the same variable. `names_by_import` has the variables of each import, in order.
fn is_overridden(export: &ExportedValue, names_by_import: &[HashSet<String>]) -> bool {
    names_by_import.iter().skip(export.earlier_loads).any(|names| names.contains(export.name.as_str()))
}
