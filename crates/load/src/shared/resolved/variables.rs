//! The final values of the variables that reach a program, from its shell, from make or a pipeline, and from the files that these load.

use std::collections::BTreeMap;

use super::exports::{Export, Exports, Load};
use super::sourced::SourcedFile;
use reading::compose::Assignment;
use reading::hash::HashMap;
use reading::sort::Order as _;
use reading::source::{Files, Sources, Span};
use reading::text::Text;
use reading::words::contains_any;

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

/// The variables of one program.
#[derive(Default)]
pub(crate) struct Variables {
    pub(crate) by_name: BTreeMap<String, Value>,
    /// A command that may set any other, from a file or a program that was not read.
    pub(crate) unread: Option<Span>,
}

/// What is known about one variable.
pub(crate) enum Value {
    /// The script, makefile or pipeline always sets it. The value may have holes.
    Written { name: Text, value: Text },
    /// A file that is always loaded has a plain value for it.
    Loaded(Assignment),
    /// Only a branch sets it, or something may replace it.
    MayBeWritten,
    /// The file with this path sets it, but may not be loaded, or works out the value.
    MayBeLoaded(String),
}

/// Reads the file of each load once.
pub(crate) struct Loader<'l> {
    files: &'l dyn Files,
    pub(crate) sources: &'l Sources,
    known: HashMap<Span, Option<SourcedFile>>,
}

impl<'l> Loader<'l> {
    pub(crate) fn new(files: &'l dyn Files, sources: &'l Sources) -> Loader<'l> {
        Loader { files, sources, known: HashMap::default() }
    }

    /// What is left when the `layers` are applied in their order.
    pub(crate) fn variables(&mut self, layers: [&Exports; 2]) -> Variables {
        let mut variables = Variables::default();
        for exports in layers {
            let mut latest = Vec::from_iter(exports.variables.values().filter_map(|values| values.last()));
            latest.order_by_key(|export| export.earlier_loads);
            let mut latest = latest.into_iter().peekable();
            for (position, load) in exports.loads.iter().enumerate() {
                while let Some(export) = latest.next_if(|export| export.earlier_loads <= position) {
                    variables.set(export);
                }
                self.apply(load, &mut variables);
            }
            latest.for_each(|export| variables.set(export));
            variables
                .doubt(|name, _| exports.changed.contains(name) && !exports.variables.contains_key(name));
        }
        variables
    }

    fn apply(&mut self, load: &Load, variables: &mut Variables) {
        let file = self.known.entry(load.place).or_insert_with(|| load.read(self.files, self.sources));
        let is_open = file.as_ref().is_none_or(|file| file.loads_more);
        if is_open && !contains_any(&self.sources.text(load.place), &FOR_TOOLS) {
            variables.unread = Some(load.place);
            variables.doubt(|_, value| matches!(value, Value::Loaded(_)));
        }

        let Some(file) = file else { return };
        for own in &file.variables {
            let is_exported =
                load.exports_all || own.is_exported || variables.by_name.contains_key(&own.name);
            if !is_exported {
                continue;
            }
            let value = match &own.literal {
                Some(literal) if load.is_certain => Value::Loaded(Assignment {
                    file: file.path.clone(),
                    name: own.name.clone(),
                    value: literal.value.clone(),
                    places: Some(literal.places.clone()),
                }),
                _ => Value::MayBeLoaded(file.path.clone()),
            };
            variables.by_name.insert(own.name.clone(), value);
        }
    }
}

impl Variables {
    /// Forgets the values that `may_be_replaced`.
    pub(crate) fn doubt(&mut self, may_be_replaced: impl Fn(&str, &Value) -> bool) {
        for (name, value) in &mut self.by_name {
            if may_be_replaced(name, value) {
                *value = Value::MayBeWritten;
            }
        }
    }

    fn set(&mut self, export: &Export) {
        let Export { name, value, is_certain, .. } = export.clone();
        let key = name.to_string();
        self.by_name
            .insert(key, if is_certain { Value::Written { name, value } } else { Value::MayBeWritten });
    }
}

impl Value {
    /// Its text, if all of that is known.
    pub(crate) fn known(&self) -> Option<&str> {
        match self {
            Value::Written { value, .. } => value.known(),
            Value::Loaded(assignment) => Some(&assignment.value),
            Value::MayBeWritten | Value::MayBeLoaded(_) => None,
        }
    }
}
