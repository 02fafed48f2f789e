//! The final values of the variables that reach a program, from its shell, from make or a pipeline, and from the files that these load.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables, LoadKind, VariableImport};
use super::sourced::{SourcedFile, SourcedFiles, SourcedVariable};
use crate::shared::files::full_of_nuls::FullOfNuls;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_reading::by_name;
use kraftlint_reading::compose::PlainAssignment;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Files, Role, Sources, Span, role_of};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// What people load to set up a tool or a login. It has no variables of the project.
const FOR_TOOLS: [&str; 10] = [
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

/// To keep this many variables for a command costs less than to search the compose files for their names.
const FEW: usize = 64;

/// The variables of one program.
#[derive(Default)]
pub(crate) struct CommandVariables {
    /// Of a long list, only those that Compose may use.
    pub(crate) by_name: BTreeMap<String, CommandVariable>,
    /// A command that may set any other, from a file or a program that was not read.
    pub(crate) unread: Option<Span>,
    /// The name of a file that is loaded if it exists, and that does not exist here.
    pub(crate) absent: Option<String>,
    /// The shell loads the project's own `.env`, and that does not exist here.
    pub(crate) lacks_own_file: bool,
}

/// What is known about one variable.
pub(crate) enum CommandVariable {
    /// The script, makefile or pipeline always sets it. The value may have holes.
    Written {
        name: Text,
        value: Text,
        /// See [`ExportedValue::is_default`].
        is_default: bool,
    },
    /// A file that is always loaded has a plain value for it.
    Loaded(PlainAssignment),
    /// Only a branch sets it, or something may replace it.
    MayBeWritten,
    /// The file with this path sets it, but may not be loaded, or works out the value.
    MayBeLoaded(String),
}

/// Works out the variables of one command after another.
pub(crate) struct VariableResolver<'l> {
    pub(crate) sources: &'l Sources,
    files: SourcedFiles<'l>,
    /// The words in all YAML files but pipelines. Empty until a long list needs them.
    words: OnceCell<HashSet<String>>,
    /// The variables that are the whole value of a node's setting. Empty until a quoted value needs them.
    settings: OnceCell<HashSet<String>>,
    /// The address of each list that a command has got. The commands keep them, so none is used twice.
    lists: RefCell<HashSet<*const ExportedVariables>>,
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
            words: OnceCell::new(),
            settings: OnceCell::new(),
            lists: RefCell::default(),
        }
    }

    /// Whether no command has got this very list before.
    pub(crate) fn is_new(&self, list: &Rc<ExportedVariables>) -> bool {
        self.lists.borrow_mut().insert(Rc::as_ptr(list))
    }

    /// What is left when the `layers` are applied in their order. `is_own` knows the `.env` that Compose reads anyway.
    pub(crate) fn variables(
        &self,
        layers: [&ExportedVariables; 2],
        is_own: &dyn Fn(&VariableImport) -> bool,
    ) -> CommandVariables {
        let mut variables = CommandVariables::default();
        for exports in layers {
            let mut latest = self.latest_exports(exports).into_iter().peekable();
            for (position, load) in exports.loads.iter().enumerate() {
                while let Some(export) = latest.next_if(|export| export.earlier_loads <= position) {
                    variables.set(export);
                }
                self.apply(load, is_own(load), &exports.passed_on, &mut variables);
            }
            latest.for_each(|export| variables.set(export));
            variables
                .doubt(|name, _| exports.changed.contains(name) && !exports.variables.contains_key(name));
        }
        variables
    }

    /// How many variables [`VariableResolver::variables`] has to look at for these.
    pub(crate) fn count(&self, exports: &ExportedVariables) -> usize {
        let loaded = exports.loads.iter().filter_map(|load| self.files.read(load));
        exports.variables.len()
            + exports.passed_on.len()
            + exports.loads.len()
            + loaded.map(|file| file.variables.len()).sum::<usize>()
    }

    /// The last value of each variable, in the order in which loads may replace them.
    fn latest_exports<'e>(&self, exports: &'e ExportedVariables) -> Vec<&'e ExportedValue> {
        let mut latest = Vec::from_iter(exports.variables.values().filter_map(|values| values.last()));
        if latest.len() > FEW {
            latest.retain(|export| self.may_be_used(export.name.as_str()));
        }
        latest.order_by_key(|export| export.earlier_loads);
        latest
    }

    /// `passed_on`: see [`ExportedVariables::passed_on`].
    fn apply(
        &self,
        load: &VariableImport,
        is_own: bool,
        passed_on: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        let Some(file) = self.files.read(load) else {
            // Compose looks for that file anyway, so its values are no less known than those of a plain command.
            variables.lacks_own_file |= is_own;
            if !is_own && !self.is_for_tools(load) {
                self.miss_file(load, passed_on, variables);
            }
            return;
        };
        if file.loads_more && !self.is_for_tools(load) {
            self.miss_variables(load, passed_on, variables);
        }

        let is_long = file.variables.len() > FEW;
        for own in file.variables.iter().filter(|own| !is_long || self.may_be_used(&own.name)) {
            let is_known = variables.by_name.contains_key(&own.name) || passed_on.contains(&own.name);
            if load.exports_all || own.is_exported || is_known {
                let value = loaded_value(
                    &file,
                    own,
                    (load.is_certain || is_own) && !self.has_stray_quotes(load, own),
                );
                variables.by_name.insert(own.name.clone(), value);
            }
        }
    }

    /// Whether make keeps quotes in a value that is not a whole setting of a node. No rule reports them there, as in the tag of an
    /// image, and they would only hide the findings about the value itself.
    fn has_stray_quotes(&self, load: &VariableImport, variable: &SourcedVariable) -> bool {
        let has_quotes = variable.literal.as_ref().is_some_and(|own| own.value.contains(['"', '\'']));
        has_quotes
            && load.kind == LoadKind::Verbatim
            && !self.settings.get_or_init(|| whole_settings(self.sources)).contains(&variable.name)
    }

    fn miss_file(
        &self,
        load: &VariableImport,
        passed_on: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        match load.written_path(self.sources).filter(|_| load.is_optional) {
            Some(path) if load.may_export_any() || !passed_on.is_empty() => variables.absent = Some(path),
            Some(_) => {}
            None => self.miss_variables(load, passed_on, variables),
        }
    }

    fn miss_variables(
        &self,
        load: &VariableImport,
        passed_on: &BTreeSet<String>,
        variables: &mut CommandVariables,
    ) {
        if load.may_export_any() {
            variables.unread = Some(load.place);
            variables.doubt(|_, value| matches!(value, CommandVariable::Loaded(_)));
            return;
        }
        for name in passed_on.iter().filter(|name| passed_on.len() <= FEW || self.may_be_used(name)) {
            variables.by_name.insert(name.clone(), CommandVariable::MayBeWritten);
        }
    }

    fn is_for_tools(&self, load: &VariableImport) -> bool {
        contains_any(&self.sources.text(load.place), &FOR_TOOLS)
    }

    fn may_be_used(&self, name: &str) -> bool {
        name.starts_with("COMPOSE_") || self.words.get_or_init(|| words_in_yaml(self.sources)).contains(name)
    }
}

fn loaded_value(file: &SourcedFile, variable: &SourcedVariable, is_certain: bool) -> CommandVariable {
    match &variable.literal {
        Some(literal) if is_certain => CommandVariable::Loaded(PlainAssignment {
            file: file.path.clone(),
            name: variable.name.clone(),
            value: literal.value.clone(),
            places: Some(literal.places.clone()),
        }),
        _ => CommandVariable::MayBeLoaded(file.path.clone()),
    }
}

/// The names in lines such as `KAFKA_LISTENERS: ${NAME}`, if Kafka's server has that key.
fn whole_settings(sources: &Sources) -> HashSet<String> {
    let mut names = HashSet::default();
    for file in sources.ids().filter(|file| by_name::is_read_as_yaml(sources.name(*file))) {
        for line in sources.file(file).as_str().lines() {
            let Some((key, value)) =
                line.split_once("KAFKA_").and_then(|(_, rest)| rest.split_once([':', '=']))
            else {
                continue;
            };
            let key = key.trim_start_matches("CFG_").to_ascii_lowercase().replace('_', ".");
            let name = value
                .trim_matches([' ', '"', '\''])
                .strip_prefix('$')
                .map(|rest| rest.trim_matches(['{', '}']));
            if let Some(name) = name.filter(|_| !catalog::defs(ConfigScope::Server, &key).is_empty()) {
                names.extend(name.split([':', '-', '?']).next().map(str::to_owned));
            }
        }
    }
    names
}

fn words_in_yaml(sources: &Sources) -> HashSet<String> {
    let mut words = HashSet::default();
    for file in sources.ids() {
        let name = sources.name(file);
        if role_of(name) == Some(Role::Yaml) && !by_name::has_commands(name) {
            let text = sources.file(file).as_str();
            words.extend(text.split(|c| !is_in_name(c)).map(str::to_owned));
        }
    }
    words
}

impl CommandVariables {
    /// Whether the program may get variables from a file or a program that was not read.
    pub(crate) fn may_have_others(&self) -> bool {
        self.unread.is_some() || self.absent.is_some() || self.lacks_own_file
    }

    /// Forgets the values that `may_be_replaced`.
    pub(crate) fn doubt(&mut self, may_be_replaced: impl Fn(&str, &CommandVariable) -> bool) {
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

impl CommandVariable {
    /// Its text, if all of that is known.
    pub(crate) fn known(&self) -> Option<&str> {
        match self {
            CommandVariable::Written { value, .. } => value.known(),
            CommandVariable::Loaded(assignment) => Some(&assignment.value),
            CommandVariable::MayBeWritten | CommandVariable::MayBeLoaded(_) => None,
        }
    }
}
