//! Collects the variables of one start, from the inside out, and keeps those that Compose uses.

use super::routes::Route;
use super::uses::Uses;
use crate::platform::launch::exports::Load;
use crate::shared::prelude::*;
use model::start_environment::{StartEnvironment, StartVariable, VariableSource};
use reading::source::is_makefile;
use reading::text::{HOLE, Holes as _};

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
    pub(super) fn add_route(&mut self, route: &Route<'_>, is_certain: bool) {
        let loaded =
            Vec::from_iter(route.exports.loads.iter().map(|load| self.add_load(load, route, is_certain)));
        for (name, values) in &route.exports.variables {
            for export in values {
                let is_replaced = loaded.iter().skip(export.earlier_loads).any(|names| names.contains(name));
                let is_known = !is_replaced && !self.is_from_make(&export.name, &export.value);
                let value = Some(&export.value).filter(|_| is_known);
                self.add_variable(name, value, export.name.span(), is_certain && export.is_certain);
            }
        }
        self.settle();

        let inherited = route.inherited(self.reader);
        for (name, places) in &inherited.variables {
            for place in places {
                self.add_variable(name, None, *place, is_certain && places.len() == 1);
            }
        }
        for (file, place) in inherited.files {
            let path = Some(file.replace('$', &HOLE.to_string()));
            self.add_load(&Load { path, place, is_certain: true }, route, is_certain);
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
    fn add_load(&mut self, load: &Load, route: &Route<'_>, is_certain: bool) -> HashSet<String> {
        let file = load.path.as_deref().map_or_else(|| self.env_file_in(load.place), known_part);
        let found = file.as_deref().and_then(|file| self.read(file, &route.folders));
        let names = found.as_ref().map(|(_, text)| assigned_names(text)).unwrap_or_default();

        let matters = match &found {
            Some((path, _)) if self.is_read_by_compose(path) => false,
            Some((_, text)) if !loads_more(text) => names.iter().any(|name| self.uses.places(name).is_some()),
            _ => !self.uses.is_empty(),
        };
        if matters {
            let is_certain = is_certain && load.is_certain;
            self.environment.sources.push(VariableSource { file, place: load.place, is_certain });
        }
        names
    }

    /// `prod.env` in `export $(cat prod.env)`.
    fn env_file_in(&self, command: Span) -> Option<String> {
        let text = self.reader.sources.text(command);
        let mut words = text.split(|c: char| c.is_whitespace() || "()<|\"'`".contains(c));
        words
            .find(|word| by_name::is_env_file(word) && word.contains('.') && !word.contains('$'))
            .map(str::to_owned)
    }

    /// The path and the text of a file that is in the repository.
    fn read(&self, written: &str, folders: &[String]) -> Option<(String, String)> {
        folders.iter().find_map(|folder| {
            let path = path::join(folder, written);
            let bytes = self.reader.files.read(&path).ok()?;
            Some((path, String::from_utf8_lossy(&bytes).into_owned()))
        })
    }

    fn is_read_by_compose(&self, path: &str) -> bool {
        self.project.env_files.iter().any(|file| self.reader.sources.name(*file) == path)
    }
}

/// `prod.env` for `$HERE/prod.env`; `None` if the name of the file is unknown.
fn known_part(path: &str) -> Option<String> {
    let rest = path.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path);
    (!rest.has_hole() && !rest.is_empty()).then(|| rest.to_owned())
}

/// The words before a `=`, in a script, an env file or a makefile.
fn assigned_names(text: &str) -> HashSet<String> {
    let is_gap = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let leads = text.split_inclusive('=').filter_map(|part| part.strip_suffix('='));
    leads.filter_map(|lead| lead.trim_end_matches(is_gap).rsplit(is_gap).next()).map(str::to_owned).collect()
}

/// May this text get variables from somewhere else?
fn loads_more(text: &str) -> bool {
    text.split_whitespace().any(|word| matches!(word, "." | "source" | "eval" | "include"))
        || text.contains("export $")
}
