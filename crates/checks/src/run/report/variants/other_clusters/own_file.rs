//! Where a Compose service can get variables that no other cluster gets, and the lines that set them there.

use super::blocks::{block_around, block_of};
use super::dependents::DependentCluster;
use super::reach::{ChangeOwners, SharingClusters};
use crate::base::advice::notation::EntryNotation;
use crate::base::advice::yaml_lines::{YamlEntry, YamlFile, nested};
use crate::base::english::these_lines;
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::base::survey::{NeededAction, NeededChange};
use kraftlint_reading::compose::{is_default_file, stage_in_name};

const MAPPING: EntryNotation = EntryNotation::Mapping { quotes_numbers: false };

/// The variables that some services should get.
pub(super) struct ServiceVariables {
    /// The first one stands for all.
    pub(super) services: Vec<ProcessRef>,
    /// The start of the sentence already says which services are meant.
    pub(super) is_addressed: bool,
    /// Each name with its value.
    pub(super) values: Vec<(String, String)>,
}

/// Lines to paste.
pub(super) struct OwnLines {
    /// The sentence before them, which starts in lower case.
    pub(super) what: String,
    pub(super) lines: Vec<String>,
}

/// The files of one cluster, apart from those that it shares with the `spared` ones.
pub(super) struct OwnFiles<'r, 'm> {
    pub(super) cx: &'m Context<'m>,
    pub(super) reach: &'r SharingClusters<'m>,
    pub(super) owners: &'r ChangeOwners<'m>,
    pub(super) spared: &'r [DependentCluster<'m>],
}

/// A place that wins over all shared ones.
enum OwnPlace {
    /// The `environment` that the service has in this file.
    Environment {
        file: FileId,
        notation: EntryNotation,
        block: Span,
    },
    /// A compose file without an `environment` for the service.
    File(FileId),
    NewFile(NewFile),
}

struct NewFile {
    name: String,
    /// A plain `docker compose up` reads it.
    is_found: bool,
}

impl OwnFiles<'_, '_> {
    /// How to set the variables for this cluster alone. `None` if Compose does not start its services.
    pub(super) fn lines_for(&self, variables: &ServiceVariables) -> Option<OwnLines> {
        let first = *variables.services.first()?;
        if let Some(lines) = self.in_env_file(first, variables) {
            return Some(lines);
        }
        match self.own_place(first)? {
            OwnPlace::Environment { file, notation, block } => {
                Some(self.in_environment(self.cx.model.process(first)?, variables, (file, notation, block)))
            }
            OwnPlace::File(file) => {
                let what = format!("merge these lines into {}:", self.cx.sources.name(file));
                Some(OwnLines { what, lines: self.as_overlay(first, variables) })
            }
            OwnPlace::NewFile(new) => {
                let what = format!("put these lines into {}:", new.described());
                Some(OwnLines { what, lines: self.as_overlay(first, variables) })
            }
        }
    }

    /// Where a change to this service reaches no other cluster, for a sentence. A part of the file `shared` does.
    pub(super) fn place_for(&self, service: ProcessRef, shared: FileId) -> Option<String> {
        Some(match self.own_place(service)? {
            OwnPlace::Environment { file, .. } | OwnPlace::File(file) if file == shared => {
                format!("the service {} itself", self.cx.model.process(service)?.name)
            }
            OwnPlace::Environment { file, .. } | OwnPlace::File(file) => {
                self.cx.sources.name(file).to_owned()
            }
            OwnPlace::NewFile(new) => new.described(),
        })
    }

    fn own_place(&self, at: ProcessRef) -> Option<OwnPlace> {
        let project = project_with_overlays(self.cx.model, at)?;
        let service = self.cx.model.process(at)?;
        match self.in_last_file(project, service.name.as_str()) {
            Some(place) => Some(place),
            None => Some(OwnPlace::NewFile(self.new_file(at, project)?)),
        }
    }

    /// Only the last file of a project wins over all others.
    fn in_last_file(&self, project: &Deployment, service: &str) -> Option<OwnPlace> {
        let (sources, file) = (self.cx.sources, *project.files.last()?);
        let yaml = YamlFile::read(sources, file)?;
        let keys = ["services", service];

        if let Some(first) = yaml.first_entry(&["services", service, "environment"]) {
            let block = block_of(sources, first.place);
            let notation = if first.is_in_list { EntryNotation::assignment("- ", None) } else { MAPPING };
            return self.is_own(block).then_some(OwnPlace::Environment { file, notation, block });
        }
        if yaml.has(&keys) {
            // A new `environment` would replace one that comes from an alias.
            let first = yaml.first_entry(&keys).filter(|_| !yaml.gets(&keys, "environment"))?;
            return self.is_own(block_of(sources, first.place)).then_some(OwnPlace::File(file));
        }
        // Compose refuses a file that redefines a service which it includes.
        let whole_file = block_around(sources, Span::new(file, 0..0), 0);
        (project.files.len() > 1 && self.is_own(whole_file)).then_some(OwnPlace::File(file))
    }

    fn is_own(&self, block: Span) -> bool {
        self.reach
            .spared(self.owners, &NeededChange { place: block, action: NeededAction::Add(Vec::new()) })
            .is_empty()
    }

    fn new_file(&self, service: ProcessRef, project: &Deployment) -> Option<NewFile> {
        let base = self.cx.sources.name(*project.files.first()?);
        let (stem, extension) = base.rsplit_once('.').unwrap_or((base, "yml"));

        let override_file = format!("{stem}.override.{extension}");
        if project.files.len() == 1
            && is_default_file(path::file_name(base))
            && self.cx.sources.find(&override_file).is_none()
            && !self.spared.iter().any(DependentCluster::has_same_files)
        {
            return Some(NewFile { name: override_file, is_found: true });
        }
        let stage = self.cx.model.stage_of(Some(service)).and_then(|stage| stage_in_name(&stage.name));
        let words = stage.as_deref().into_iter().chain(["local", "own"]);
        let mut names = words.map(|word| format!("{stem}.{word}.{extension}"));
        Some(NewFile { name: names.find(|name| self.cx.sources.find(name).is_none())?, is_found: false })
    }

    fn in_environment(
        &self,
        first: &Process,
        variables: &ServiceVariables,
        (file, notation, block): (FileId, EntryNotation, Span),
    ) -> OwnLines {
        let lines = Vec::from_iter(variables.values.iter().map(|(name, value)| notation.write(name, value)));
        let is_there = |name: &str| first.variable(name).is_some_and(|old| block.contains(old.name.span()));
        let (verb, preposition) = match variables.values.iter().any(|(name, _)| is_there(name)) {
            true => ("change or add", "in"),
            false => ("add", "to"),
        };

        let file = self.cx.sources.name(file);
        let is_one_project = distinct(variables.services.iter().map(|at| at.deployment)).len() == 1;
        let place = match (variables.is_addressed, is_one_project) {
            (true, true) => format!("its `environment` in {file}"),
            (true, false) => format!("its own `environment`, such as that in {file}"),
            (false, _) => format!("the `environment` of {} in {file}", self.service_names(variables)),
        };
        OwnLines { what: format!("{verb} {} {preposition} {place}:", these_lines(&lines)), lines }
    }

    fn service_names(&self, variables: &ServiceVariables) -> String {
        join_nodes(variables.services.iter().filter_map(|at| self.cx.model.process(*at)))
    }

    fn as_overlay(&self, first: ProcessRef, variables: &ServiceVariables) -> Vec<String> {
        let mut entries = Vec::new();
        let in_project = variables.services.iter().filter(|at| at.deployment == first.deployment);
        for service in in_project.filter_map(|at| self.cx.model.process(*at)) {
            for (name, value) in &variables.values {
                entries.push(YamlEntry::new(["services", service.name.as_str(), "environment", name], value));
            }
        }
        nested(&entries)
    }

    /// A stage with an env file of its own needs no new compose file, if each value is a variable of that file.
    fn in_env_file(&self, first: ProcessRef, variables: &ServiceVariables) -> Option<OwnLines> {
        let (project, service) = (self.cx.model.deployment_of(first)?, self.cx.model.process(first)?);
        let file = self.cx.model.stage_of(Some(first))?.distinguishing_file?;
        if !project.env_files.contains(&file)
            || !self.is_own(block_around(self.cx.sources, Span::new(file, 0..0), 0))
        {
            return None;
        }

        let mut values = Vec::new();
        for (name, value) in &variables.values {
            let source = self.sole_variable(service.variable(name)?.value.as_ref()?)?;
            if has_other_uses(project, first.deployment, source, variables) {
                return None;
            }
            values.push((source, value));
        }
        let values = distinct(values);
        if distinct(values.iter().map(|(name, _)| *name)).len() < values.len() {
            return None;
        }
        let lines = Vec::from_iter(values.iter().map(|(name, value)| format!("{name}={value}")));
        let what = format!("change or add {} in {}:", these_lines(&lines), self.cx.sources.name(file));
        Some(OwnLines { what, lines })
    }

    /// `SIZE` for the value `${SIZE:-1}`.
    fn sole_variable<'t>(&self, value: &'t Text) -> Option<&'t str> {
        let first = value.slice().variable_references().next()?;
        let written = self.cx.sources.text(value.place());
        (written.trim_matches(['"', '\'']) == self.cx.sources.text(first.span)).then_some(&first.name)
    }
}

/// Does `source` also fill in a variable that is to stay as it is?
fn has_other_uses(project: &Deployment, at: DeploymentRef, source: &str, changed: &ServiceVariables) -> bool {
    for (process, service) in project.processes.iter().enumerate() {
        let is_changed = changed.services.contains(&ProcessRef { deployment: at, process });
        for variable in &service.environment {
            let uses_it = variable
                .value
                .iter()
                .flat_map(|value| value.slice().variable_references())
                .any(|one| *one.name == *source);
            if uses_it
                && !(is_changed && changed.values.iter().any(|(name, _)| name == variable.name.as_str()))
            {
                return true;
            }
        }
    }
    false
}

impl NewFile {
    fn described(&self) -> String {
        let name = &self.name;
        match self.is_found {
            true => format!("a new file, {name} (if you start this cluster with `-f`, pass this file last)"),
            false => format!("a new file, {name}, and pass it last with `-f` when you start this cluster"),
        }
    }
}
