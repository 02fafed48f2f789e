//! The tasks that set variables, or make them unknown.

use super::marks::leaves;
use super::repository::prefer_yaml;
use super::run::{PlaybookRun, TaskContext, TaskHosts, TaskRound};
use super::task::{self, TaskCertainty};
use super::variables::{self, BYTES_OF_VARIABLE, VariableLayer};
use super::{data, rehearsal};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{self, JinjaValue};
use kraftlint_reading::text::HOLE;

/// How deep `include_vars` is taken to look into a folder.
const LEVELS: usize = 4;

impl PlaybookRun<'_, '_, '_> {
    pub(super) fn set(&mut self, host: usize, name: &str, value: JinjaValue) {
        let Some(own) = self.world.hosts.get_mut(host) else { return };

        let bytes = value.bytes();
        match own.facts.insert(name.to_owned(), value) {
            Some(old) => self.budget.keep(bytes.saturating_sub(old.bytes())),
            None => self.budget.keep(BYTES_OF_VARIABLE + name.len() + bytes),
        };
        // `localhost` is not among the hosts until it has something to tell.
        if self.world.hostvars.get(own.name.as_str()).is_none() {
            self.world.hostvars = self
                .world
                .hostvars
                .combine(&JinjaValue::map([(own.name.clone().into(), JinjaValue::Host(host))]), false);
        }
    }

    /// Any variable whose name fits the `pattern` may have been set.
    pub(super) fn forget(&mut self, host: usize, pattern: &str) {
        let Some(own) = self.world.hosts.get_mut(host) else { return };
        self.budget.spend(own.facts.len());
        own.facts.retain(|name, _| !script::fits(pattern, name));
        self.add_layers(host, &[VariableLayer::Fitting(pattern.into())]);
    }

    pub(super) fn add_layers(&mut self, host: usize, layers: &[VariableLayer]) {
        if let Some(own) = self.world.hosts.get_mut(host)
            && self.budget.keep(layers.len() * BYTES_OF_VARIABLE)
        {
            own.included.extend_from_slice(layers);
        }
    }

    /// The hosts that get the variables of a step, and whether they do. `all` have come to its task.
    pub(super) fn owners(&self, step: TaskRound<'_>, all: &TaskHosts) -> (Vec<usize>, TaskCertainty) {
        let unsure = step.chance.min(TaskCertainty::Perhaps);
        match &step.context.delegate {
            Some(name) if step.context.delegates_facts => {
                match self.text(step.host, step.context, name).as_ref().and_then(|name| name.known()) {
                    Some(name) => (Vec::from_iter(self.host(name)), step.chance),
                    None => ((0..self.world.hosts.len()).collect(), unsure),
                }
            }
            _ if step.context.runs_once => {
                let hosts = self.play.batch.iter().copied();
                let is_sure =
                    self.play.is_in_order && all.iter().all(|(_, own)| *own > TaskCertainty::Unfollowed);
                (hosts.collect(), if is_sure { step.chance } else { unsure })
            }
            _ => (vec![step.host], step.chance),
        }
    }

    pub(super) fn set_facts(&mut self, step: TaskRound<'_>, all: &TaskHosts) {
        let facts = self.evaluate(step.host, step.context, |evaluator| evaluator.value(&step.task.options));
        let (owners, chance) = self.owners(step, all);
        // All names come from an expression.
        if !matches!(facts, JinjaValue::Map(_)) || step.task.option(&[""]).is_some() {
            return owners.iter().for_each(|owner| self.forget(*owner, &HOLE.to_string()));
        }

        for (key, value) in facts.entries() {
            let Some(place) = key.place() else { continue };
            let written = JinjaValue::written(Text::decoded(key.source(), place));
            let Some(name) = self.text(step.host, step.context, &written) else { continue };
            if !self.spend(owners.len()) {
                return;
            }

            let is_known = self.is_set_to(TaskRound { chance, ..step }, key.source(), value);
            let written = step.task.options.get(key.source()).unwrap_or(&JinjaValue::Null);
            for owner in &owners {
                if let Some(own) = self.world.hosts.get_mut(*owner)
                    && self.budget.keep(size_of::<(String, JinjaValue)>() + name.as_str().len())
                {
                    own.assigned.push((name.as_str().to_owned(), written.clone()));
                }
                match name.known() {
                    Some(name) => {
                        self.set(*owner, name, if is_known { value.clone() } else { JinjaValue::Unknown })
                    }
                    None => self.forget(*owner, &rehearsal::with_plain_holes(name.as_str())),
                }
            }
        }
    }

    /// Is it known that a fact has this value afterwards?
    fn is_set_to(&self, step: TaskRound<'_>, name: &str, value: &JinjaValue) -> bool {
        let is_rehearsal = self.world.rehearsal.is_some();
        if value.is_defined() != Some(true)
            || (is_rehearsal && step.context.runs_once && !self.play.is_exact_batch)
        {
            return false;
        }
        if is_rehearsal && step.chance == TaskCertainty::Perhaps {
            let old = self.evaluate(step.host, step.context, |evaluator| evaluator.variable(name));
            return rehearsal::fills_gap(&old, value);
        }
        step.chance == TaskCertainty::Always
    }

    /// A run only gets past `assert` or `fail` if the command line replaces the placeholders they refuse.
    pub(super) fn guard(&mut self, step: TaskRound<'_>) {
        let demands = step.task.option(&["that"]).map(JinjaValue::listed);
        let conditions = demands.or(step.written.get("when").map(JinjaValue::listed)).unwrap_or_default();

        let mut names = Vec::new();
        self.evaluate(step.host, step.context, |evaluator| {
            for condition in conditions {
                if demands.is_some()
                    && task::chance(std::slice::from_ref(condition), evaluator) == TaskCertainty::Always
                {
                    continue;
                }
                let words = condition.source().split(|c: char| !c.is_alphanumeric() && c != '_');
                names.extend(words.filter(|word| variables::is_placeholder(&evaluator.variable(word))));
            }
        });
        self.failures.take();
        names.retain(|name| *name != "item");
        // Otherwise a result of the run decides, which says nothing about the variables.
        if step.chance == TaskCertainty::Always {
            self.world.from_outside.extend(names.into_iter().map(str::to_owned));
        }
    }

    pub(super) fn include_variables(&mut self, step: TaskRound<'_>, all: &TaskHosts) {
        let (owners, chance) = self.owners(step, all);
        let mut layers = match (step.task.option(&["", "file"]), self.option(step, &["dir"])) {
            (Some(file), _) => self.variables_in(step.host, step.context, file, chance),
            (None, Some(folder)) => self.variables_below(step, folder.as_str()),
            (None, None) => Vec::new(),
        };
        if layers.is_empty() {
            layers.push(VariableLayer::Unreadable);
        }
        if self.option(step, &["", "file"]).is_some_and(|name| name.known().is_none()) {
            layers.splice(0..0, self.variables_to_choose_from(step));
        }

        if let Some(name) = self.option(step, &["name"]) {
            layers = vec![match (layers.as_slice(), chance, name.known()) {
                ([VariableLayer::Known(only)], TaskCertainty::Always, Some(_)) => {
                    VariableLayer::Known(JinjaValue::map([(name.into(), only.clone())]))
                }
                _ => VariableLayer::Fitting(name.as_str().into()),
            }];
        }
        owners.iter().for_each(|owner| self.add_layers(*owner, &layers));
    }

    /// Those of the files and folders that a task names for `first_found` or `fileglob`, all unknown.
    fn variables_to_choose_from(&mut self, step: TaskRound<'_>) -> Vec<VariableLayer> {
        let search = task::loop_of(step.written).filter(|(key, _)| key.source().starts_with("with_f"));
        let lists = search.map(|(_, items)| items).into_iter().chain(step.written.get("vars"));

        let mut layers = Vec::new();
        for (_, written) in lists.flat_map(|list| leaves("", list)) {
            let Some(name) = self.text(step.host, step.context, written) else { continue };
            let name = name.as_str().replace('*', &HOLE.to_string());
            let patterns = [format!("{name}/{HOLE}"), name];
            let mut files = patterns.map(|pattern| self.find(step.context, "vars", &pattern)).concat();
            files.retain(|file| !file.contains("/vars/main."));
            layers.extend(self.guessed(files));
        }
        layers
    }

    /// Those of all files in a folder, all unknown.
    fn variables_below(&mut self, step: TaskRound<'_>, folder: &str) -> Vec<VariableLayer> {
        let patterns = (1..=LEVELS).map(|level| [folder, &format!("/{HOLE}").repeat(level)].concat());
        let mut files =
            Vec::from_iter(patterns.flat_map(|pattern| self.find(step.context, "vars", &pattern)));
        if step.task.option(&["extensions"]).is_none() {
            files.retain(|file| ends_with_any(file, &[".yml", ".yaml", ".json"]));
        }

        let has_filter =
            step.task.option(&["depth", "extensions", "files_matching", "ignore_files"]).is_some();
        self.guess_if(has_filter || folder.contains(HOLE), |run| run.doubted(&files))
    }

    /// Those of the files that fit a name with holes, all unknown.
    fn guessed(&mut self, mut files: Vec<String>) -> Vec<VariableLayer> {
        prefer_yaml(&mut files);
        self.guess_if(true, |run| run.doubted(&files))
    }

    fn doubted(&mut self, files: &[String]) -> Vec<VariableLayer> {
        files.iter().map(|file| self.repository.layer(file).doubted()).collect()
    }

    /// The variables in a file that a play or a task names. If it is unknown which file that is, so are the
    /// variables of all that fit.
    pub(super) fn variables_in(
        &mut self,
        host: usize,
        context: &TaskContext,
        written: &JinjaValue,
        chance: TaskCertainty,
    ) -> Vec<VariableLayer> {
        let Some(name) = self.file_name(host, context, written) else {
            return vec![VariableLayer::Unreadable];
        };
        let mut files = self.find(context, "vars", name.as_str());
        let has_name = !path::file_name(name.as_str()).contains(HOLE);
        files.retain(|file| has_name || !file.contains("/vars/main."));

        let is_certain = has_name && chance == TaskCertainty::Always;
        match files.as_slice() {
            [] if data::is_vault(name.as_str()) => vec![VariableLayer::Vault(None)],
            [] if is_certain => vec![VariableLayer::Unreadable],
            [] => vec![self.missing(context, "vars", name.as_str())],
            [only] if is_certain => vec![self.repository.layer(only)],
            [_] if has_name => self.doubted(&files),
            _ => self.guessed(files),
        }
    }

    /// An undefined variable may come from the command line, so the text around it still counts.
    fn file_name(&self, host: usize, context: &TaskContext, written: &JinjaValue) -> Option<String> {
        let name = self.text(host, context, written)?;
        if name.as_str().chars().ne([HOLE]) || !written.source().contains("{{") {
            return Some(name.as_str().to_owned());
        }
        Some(jinja::with_holes(&Text::decoded(written.source(), written.place()?)).as_str().to_owned())
    }

    /// What stands for a file that is not here. One that git ignores is probably there when Ansible runs.
    pub(super) fn missing(&self, context: &TaskContext, kind: &str, written: &str) -> VariableLayer {
        let written = written.trim_start_matches([HOLE, '/']);
        let is_ignored = |folder: &String| self.repository.is_ignored(&path::join(folder, written));
        if self.folders(context, kind).iter().any(is_ignored) {
            VariableLayer::Unreadable
        } else {
            VariableLayer::Unseen
        }
    }
}
