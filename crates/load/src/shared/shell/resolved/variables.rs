//! Computes the final variables of a Compose command, from its shell, from make or a pipeline, and from the files that these load.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables, LoadKind, VariableImport};
use super::sourced::{SourcedFile, SourcedFiles, SourcedVariable};
use super::yaml_names::{server_setting_variables, words_in_yaml};
use crate::shared::files::full_of_nuls::FullOfNuls;
use kraftlint_reading::compose::PlainAssignment;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Files, Sources, Span};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// Keywords of loads that set up a tool or a login shell, such as `. venv/bin/activate`. These are assumed to set no project variables.
const TOOL_SETUP_KEYWORDS: [&str; 10] = [
    "activate",
    "bashrc",
    "cargo/env",
    "docker-env",
    "direnv",
    "nvm",
    "os-release",
    "profile",
    "sdkman",
    "ssh-agent",
];

/// Longer lists of variables are reduced to the names that Compose may use. For shorter ones, that search costs more than it saves.
const MAX_UNFILTERED_VARIABLES: usize = 64;

/// The variables that reach one program.
#[derive(Default)]
pub(crate) struct CommandVariables {
    /// The variables by name. From a long list, only those that Compose may use are kept.
    pub(crate) by_name: BTreeMap<String, CommandVariable>,
    /// The span of a command that may set any other variable, from a file or a program that was not read.
    pub(crate) unread_load: Option<Span>,
    /// The path of a file that is loaded if it exists, and that is not in the repository.
    pub(crate) missing_optional_file: Option<String>,
    /// The shell loads the env file that Compose reads anyway, and that file is not in the repository.
    pub(crate) lacks_project_env_file: bool,
}

impl CommandVariables {
    /// Returns `true` if the program may get further variables from a file or a program that was not read.
    pub(crate) fn may_have_others(&self) -> bool {
        self.unread_load.is_some() || self.missing_optional_file.is_some() || self.lacks_project_env_file
    }

    /// Forgets the value of each variable for which `may_be_replaced` returns `true`.
    pub(crate) fn mark_uncertain(&mut self, may_be_replaced: impl Fn(&str, &CommandVariable) -> bool) {
        for (name, value) in &mut self.by_name {
            if may_be_replaced(name, value) {
                *value = CommandVariable::MayBeWritten;
            }
        }
    }

    fn set(&mut self, export: &ExportedValue) {
        let ExportedValue { name, value, is_certain, is_default, .. } = export.clone();
        let key = name.to_string();
        let value = if is_certain {
            CommandVariable::Written { name, value, is_default }
        } else {
            CommandVariable::MayBeWritten
        };
        self.by_name.insert(key, value);
    }
}

/// What is known about one variable.
pub(crate) enum CommandVariable {
    /// The script, makefile or pipeline always sets the variable. The value may have holes.
    Written {
        name: Text,
        value: Text,
        /// See [`ExportedValue::is_default`].
        is_default: bool,
    },
    /// A file that is always loaded has a literal value for the variable.
    Loaded(PlainAssignment),
    /// Only a branch sets the variable, or something may replace its value.
    MayBeWritten,
    /// The file with this path sets the variable, but may not be loaded, or computes the value.
    MayBeLoaded(String),
}

impl CommandVariable {
    /// Returns the value, if all of it is known.
    pub(crate) fn known_value(&self) -> Option<&str> {
        match self {
            CommandVariable::Written { value, .. } => value.known_str(),
            CommandVariable::Loaded(assignment) => Some(&assignment.value),
            CommandVariable::MayBeWritten | CommandVariable::MayBeLoaded(_) => None,
        }
    }
}

/// Computes the [`CommandVariables`] of commands, with caches that they share.
pub(crate) struct VariableResolver<'l> {
    pub(crate) sources: &'l Sources,
    files: SourcedFiles<'l>,
    /// The cached result of [`words_in_yaml`].
    yaml_words: OnceCell<HashSet<String>>,
    /// The cached result of [`server_setting_variables`].
    setting_variables: OnceCell<HashSet<String>>,
    /// The addresses of the lists passed to [`VariableResolver::register_exports`]. Commands keep their lists alive, so none is reused.
    registered_exports: RefCell<HashSet<*const ExportedVariables>>,
}

impl<'l> VariableResolver<'l> {
    pub(crate) fn new(
        files: &'l dyn Files,
        sources: &'l Sources,
        full_of_nuls: &'l FullOfNuls,
    ) -> VariableResolver<'l> {
        VariableResolver {
            sources,
            files: SourcedFiles::new(files, sources, full_of_nuls),
            yaml_words: OnceCell::new(),
            setting_variables: OnceCell::new(),
            registered_exports: RefCell::default(),
        }
    }

    /// Registers a list of variables, and returns `true` if this allocation is new. That lets a shared list be charged only once.
    pub(crate) fn register_exports(&self, exports: &Rc<ExportedVariables>) -> bool {
        self.registered_exports.borrow_mut().insert(Rc::as_ptr(exports))
    }

    /// Returns the variables that result from applying `layers` in order: first the inherited ones, and then those of the shell.
    ///
    /// `is_project_env_file` recognises a load of the env file that Compose reads anyway.
    pub(crate) fn resolve(
        &self,
        layers: [&ExportedVariables; 2],
        is_project_env_file: &dyn Fn(&VariableImport) -> bool,
    ) -> CommandVariables {
        let mut variables = CommandVariables::default();
        for exports in layers {
            // Assignments and loads overwrite each other, so they are interleaved in the order in which they run.
            let mut assignments = self.latest_values(exports).into_iter().peekable();
            for (index, load) in exports.loads.iter().enumerate() {
                while let Some(export) = assignments.next_if(|export| export.earlier_loads <= index) {
                    variables.set(export);
                }
                self.apply_load(
                    load,
                    is_project_env_file(load),
                    &exports.exported_without_value,
                    &mut variables,
                );
            }
            assignments.for_each(|export| variables.set(export));

            // `unset A` or `A=b` may have changed a value that a loaded file or the previous layer exported.
            variables.mark_uncertain(|name, _| {
                exports.changed_names.contains(name) && !exports.variables.contains_key(name)
            });
        }
        variables
    }

    /// Returns the number of variables and loads that [`VariableResolver::resolve`] has to visit for `exports`.
    pub(crate) fn resolution_cost(&self, exports: &ExportedVariables) -> usize {
        let loaded_files = exports.loads.iter().filter_map(|load| self.files.read(load));
        exports.variables.len()
            + exports.exported_without_value.len()
            + exports.loads.len()
            + loaded_files.map(|file| file.variables.len()).sum::<usize>()
    }

    /// Returns the last value of each variable, sorted by the number of loads that precede it.
    fn latest_values<'e>(&self, exports: &'e ExportedVariables) -> Vec<&'e ExportedValue> {
        let mut latest = Vec::from_iter(exports.variables.values().filter_map(|values| values.last()));
        if latest.len() > MAX_UNFILTERED_VARIABLES {
            latest.retain(|export| self.may_be_used_by_compose(export.name.as_str()));
        }
        latest.order_by_key(|export| export.earlier_loads);
        latest
    }

    /// Adds the variables that `load` exports to `variables`, and records if its file is missing or loads further variables.
    ///
    /// `exported_names` are the names that make exports without assigning them.
    fn apply_load(
        &self,
        load: &VariableImport,
        is_project_env_file: bool,
        exported_names: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        let Some(file) = self.files.read(load) else {
            if is_project_env_file {
                // Compose looks for this file anyway, so loading it adds no further uncertainty.
                variables.lacks_project_env_file = true;
            } else if !self.is_tool_setup(load) {
                self.record_missing_file(load, exported_names, variables);
            }
            return;
        };
        if file.loads_more && !self.is_tool_setup(load) {
            self.record_unread_variables(load, exported_names, variables);
        }

        let is_long = file.variables.len() > MAX_UNFILTERED_VARIABLES;
        for variable in &file.variables {
            let name = &variable.name;
            if is_long && !self.may_be_used_by_compose(name) {
                continue;
            }
            let is_already_exported = variables.by_name.contains_key(name) || exported_names.contains(name);
            if load.exports_all || variable.is_exported || is_already_exported {
                // Compose reads its own env file even if the load does not run.
                let is_always_read = load.is_certain || is_project_env_file;
                let is_certain = is_always_read && !self.has_stray_quotes(load, variable);
                variables.by_name.insert(name.clone(), loaded_value(&file, variable, is_certain));
            }
        }
    }

    /// Returns `true` if make keeps quotes in a value that is not a whole server setting, such as the tag of an image.
    ///
    /// No rule reports quotes there, and they would only hide the findings about the value itself.
    fn has_stray_quotes(&self, load: &VariableImport, variable: &SourcedVariable) -> bool {
        let has_quotes = variable.literal.as_ref().is_some_and(|literal| literal.value.contains(['"', '\'']));
        if !has_quotes || load.kind != LoadKind::Verbatim {
            return false;
        }
        let setting_variables = self.setting_variables.get_or_init(|| server_setting_variables(self.sources));
        !setting_variables.contains(&variable.name)
    }

    /// Records that the file of `load` is not in the repository.
    ///
    /// An optional file with a known path only matters if it could export something. Any other file counts as unread.
    fn record_missing_file(
        &self,
        load: &VariableImport,
        exported_names: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        match load.written_path(self.sources) {
            Some(path) if load.is_optional => {
                if load.may_export_any() || !exported_names.is_empty() {
                    variables.missing_optional_file = Some(path);
                }
            }
            _ => self.record_unread_variables(load, exported_names, variables),
        }
    }

    /// Records that `load` sets variables that could not be read, which makes the values that it may replace uncertain.
    ///
    /// If `load` may export any variable, it becomes the `unread_load`. Otherwise, it only affects the `exported_names`.
    fn record_unread_variables(
        &self,
        load: &VariableImport,
        exported_names: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        if load.may_export_any() {
            variables.unread_load = Some(load.place);
            variables.mark_uncertain(|_, value| matches!(value, CommandVariable::Loaded(_)));
            return;
        }

        let is_long = exported_names.len() > MAX_UNFILTERED_VARIABLES;
        for name in exported_names.iter().filter(|name| !is_long || self.may_be_used_by_compose(name)) {
            variables.by_name.insert(name.clone(), CommandVariable::MayBeWritten);
        }
    }

    fn is_tool_setup(&self, load: &VariableImport) -> bool {
        contains_any(&self.sources.text(load.place), &TOOL_SETUP_KEYWORDS)
    }

    fn may_be_used_by_compose(&self, name: &str) -> bool {
        name.starts_with("COMPOSE_")
            || self.yaml_words.get_or_init(|| words_in_yaml(self.sources)).contains(name)
    }
}

/// Returns the value that `variable` gets from `file`. It is only known if it is a literal and `is_certain` holds.
fn loaded_value(file: &SourcedFile, variable: &SourcedVariable, is_certain: bool) -> CommandVariable {
    match &variable.literal {
        Some(literal) if is_certain => CommandVariable::Loaded(PlainAssignment {
            file: file.path.clone(),
            name: variable.name.clone(),
            value: literal.value.clone(),
            name_and_value_ranges: Some([literal.name_range.clone(), literal.value_range.clone()]),
        }),
        _ => CommandVariable::MayBeLoaded(file.path.clone()),
    }
}
