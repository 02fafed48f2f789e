//! Evaluates the tasks that set the variables of a host or make them unknown: `set_fact`, `include_vars`, `assert` and `fail`.

use super::marks::scalars_with_paths;
use super::repository::prefer_yaml;
use super::run::{PlaybookRun, TaskContext, TaskHosts, TaskRound};
use super::task::{self, FREE_FORM, TaskCertainty};
use super::variables::{self, BYTES_PER_VARIABLE, VariableLayer};
use super::{data, rehearsal};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{self, JinjaValue};
use kraftlint_reading::text::HOLE;

/// How many levels of the folder in `include_vars: dir=…` are searched.
const MAX_FOLDER_DEPTH: usize = 4;

impl PlaybookRun<'_, '_, '_> {
    /// Sets the fact `name` on `host`, as `set_fact` and `register` do.
    pub(super) fn set_host_fact(&mut self, host: usize, name: &str, value: JinjaValue) {
        let Some(variables) = self.state.hosts.get_mut(host) else { return };

        let bytes = value.estimated_bytes();
        match variables.facts.insert(name.to_owned(), value) {
            Some(old) => self.budget.spend_bytes(bytes.saturating_sub(old.estimated_bytes())),
            None => self.budget.spend_bytes(BYTES_PER_VARIABLE + name.len() + bytes),
        };

        // The implicit `localhost` is only added to `hostvars` when it gets its first fact.
        if self.state.hostvars.get(variables.name.as_str()).is_none() {
            let entry = JinjaValue::map([(variables.name.clone().into(), JinjaValue::Host(host))]);
            self.state.hostvars = self.state.hostvars.combine(&entry, false);
        }
    }

    /// Makes all variables of `host` unknown whose name matches `pattern`, in which each hole is a wildcard.
    pub(super) fn forget_matching_variables(&mut self, host: usize, pattern: &str) {
        let Some(variables) = self.state.hosts.get_mut(host) else { return };
        self.budget.spend_steps(variables.facts.len());
        variables.facts.retain(|name, _| !script::may_expand_to(pattern, name));
        self.add_included_layers(host, &[VariableLayer::Matching(pattern.into())]);
    }

    /// Adds `layers` to the variables of `host`, with the precedence of `include_vars`.
    pub(super) fn add_included_layers(&mut self, host: usize, layers: &[VariableLayer]) {
        if let Some(variables) = self.state.hosts.get_mut(host)
            && self.budget.spend_bytes(layers.len() * BYTES_PER_VARIABLE)
        {
            variables.included_vars.extend_from_slice(layers);
        }
    }

    /// Returns the hosts that receive the variables that `round` sets, and how certain that is. `task_hosts` have reached the task.
    pub(super) fn variable_recipients(
        &self,
        round: TaskRound<'_>,
        task_hosts: &TaskHosts,
    ) -> (Vec<usize>, TaskCertainty) {
        let uncertain = round.certainty.min(TaskCertainty::Perhaps);

        if let Some(delegate) = &round.context.delegate
            && round.context.delegates_facts
        {
            let delegate = self.render_text(round.host, round.context, delegate);
            return match delegate.as_ref().and_then(|name| name.known()) {
                Some(name) => (Vec::from_iter(self.host_number(name)), round.certainty),
                None => ((0..self.state.hosts.len()).collect(), uncertain),
            };
        }

        // With `run_once`, the whole batch receives the values of its first host.
        if round.context.runs_once {
            let is_first_host_known =
                self.play.is_in_order && task_hosts.iter().all(|(_, certainty)| certainty.is_followed());
            return (self.play.batch.clone(), if is_first_host_known { round.certainty } else { uncertain });
        }
        (vec![round.host], round.certainty)
    }

    /// Runs one iteration of a `set_fact` task.
    pub(super) fn run_set_fact(&mut self, round: TaskRound<'_>, task_hosts: &TaskHosts) {
        let facts =
            self.evaluate(round.host, round.context, |evaluator| evaluator.render_value(&round.task.options));
        let (recipients, certainty) = self.variable_recipients(round, task_hosts);

        // With `set_fact: "{{ facts }}"`, even the names come from an expression.
        if !matches!(facts, JinjaValue::Map(_)) || round.task.option(&[FREE_FORM]).is_some() {
            for host in recipients {
                self.forget_matching_variables(host, &HOLE.to_string());
            }
            return;
        }

        for (key, value) in facts.entries() {
            let Some(place) = key.place() else { continue };
            let written_name = JinjaValue::string_or_template(Text::decoded(key.raw_text(), place));
            let Some(name) = self.render_text(round.host, round.context, &written_name) else { continue };
            if !self.spend(recipients.len()) {
                return;
            }

            let is_certain =
                self.is_assignment_certain(TaskRound { certainty, ..round }, key.raw_text(), value);
            let written_value = round.task.options.get(key.raw_text()).unwrap_or(&JinjaValue::Null);
            for &host in &recipients {
                self.record_assignment(host, name.as_str(), written_value);
                match name.known() {
                    Some(name) if is_certain => self.set_host_fact(host, name, value.clone()),
                    Some(name) => self.set_host_fact(host, name, JinjaValue::Unknown),
                    None => {
                        self.forget_matching_variables(host, &rehearsal::without_stand_ins(name.as_str()))
                    }
                }
            }
        }
    }

    /// Records that `set_fact` may have assigned the unevaluated `written_value` to `name`.
    fn record_assignment(&mut self, host: usize, name: &str, written_value: &JinjaValue) {
        if let Some(variables) = self.state.hosts.get_mut(host)
            && self.budget.spend_bytes(size_of::<(String, JinjaValue)>() + name.len())
        {
            variables.fact_assignments.push((name.to_owned(), written_value.clone()));
        }
    }

    /// Returns `true` if the fact `name` is known to have `value` after `round`.
    ///
    /// A rehearsal, which simulates the first run on empty machines, also assumes that an uncertain task fills in a missing value.
    fn is_assignment_certain(&self, round: TaskRound<'_>, name: &str, value: &JinjaValue) -> bool {
        if value.is_defined() != Some(true) {
            return false;
        }
        if self.state.rehearsal.is_some() {
            // `run_once` runs once for each batch, so hosts may get different values if the batches are unknown.
            if round.context.runs_once && !self.play.is_exact_batch {
                return false;
            }
            if round.certainty == TaskCertainty::Perhaps {
                let old =
                    self.evaluate(round.host, round.context, |evaluator| evaluator.evaluate_variable(name));
                return rehearsal::supplies_missing_value(&old, value);
            }
        }
        round.certainty == TaskCertainty::Always
    }

    /// Runs one iteration of an `assert` or `fail` task.
    ///
    /// If the task rejects a placeholder such as `changeme`, a successful run must override that variable on the command line.
    pub(super) fn run_assert_or_fail(&mut self, round: TaskRound<'_>) {
        let assertions = round.task.option(&["that"]).map(JinjaValue::as_list);
        let conditions =
            assertions.or(round.task_yaml.get("when").map(JinjaValue::as_list)).unwrap_or_default();

        let mut placeholders = Vec::new();
        self.evaluate(round.host, round.context, |evaluator| {
            for condition in conditions {
                let is_passing_assertion = assertions.is_some()
                    && task::evaluate_conditions(std::slice::from_ref(condition), evaluator)
                        == TaskCertainty::Always;
                if !is_passing_assertion {
                    let words = condition.raw_text().split(|c: char| !c.is_alphanumeric() && c != '_');
                    placeholders.extend(
                        words.filter(|word| variables::is_placeholder(&evaluator.evaluate_variable(word))),
                    );
                }
            }
        });
        // Not every word is a variable, so the failed lookups are discarded.
        self.failures.take();
        // `item` is the variable of a loop, and does not come from the command line.
        placeholders.retain(|name| *name != "item");

        // A task that may not run depends on something that only the run knows, and proves nothing about the variables.
        if round.certainty == TaskCertainty::Always {
            self.state.extra_variables.extend(placeholders.into_iter().map(str::to_owned));
        }
    }

    /// Runs one iteration of an `include_vars` task.
    pub(super) fn run_include_vars(&mut self, round: TaskRound<'_>, task_hosts: &TaskHosts) {
        let (recipients, certainty) = self.variable_recipients(round, task_hosts);
        let mut layers = match (round.task.option(&[FREE_FORM, "file"]), self.render_option(round, &["dir"]))
        {
            (Some(file), _) => self.read_variable_file(round.host, round.context, file, certainty),
            (None, Some(folder)) => self.layers_in_folder(round, folder.as_str()),
            (None, None) => Vec::new(),
        };
        if layers.is_empty() {
            layers.push(VariableLayer::Unreadable);
        }
        // An unknown name, as in `include_vars: "{{ item }}"`, may come from a search such as `with_first_found`.
        if self.render_option(round, &[FREE_FORM, "file"]).is_some_and(|file| file.known().is_none()) {
            layers.splice(0..0, self.layers_in_searched_files(round));
        }

        // With the option `name`, all variables are put into one dictionary of that name.
        if let Some(name) = self.render_option(round, &["name"]) {
            let layer = match (layers.as_slice(), certainty, name.known()) {
                ([VariableLayer::Known(variables)], TaskCertainty::Always, Some(_)) => {
                    VariableLayer::Known(JinjaValue::map([(name.into(), variables.clone())]))
                }
                _ => VariableLayer::Matching(name.as_str().into()),
            };
            layers = vec![layer];
        }

        for host in recipients {
            self.add_included_layers(host, &layers);
        }
    }

    /// Returns the variables, with unknown values, of the files and folders that a task lists for `first_found` or `fileglob`.
    fn layers_in_searched_files(&mut self, round: TaskRound<'_>) -> Vec<VariableLayer> {
        // The list is in `with_first_found` or `with_fileglob`, or in the task's `vars` if a lookup is used.
        let search_loop =
            task::loop_of(round.task_yaml).filter(|(key, _)| key.raw_text().starts_with("with_f"));
        let lists = search_loop.map(|(_, items)| items).into_iter().chain(round.task_yaml.get("vars"));

        let mut layers = Vec::new();
        for (_, written) in lists.flat_map(|list| scalars_with_paths("", list)) {
            let Some(name) = self.render_text(round.host, round.context, written) else { continue };
            let name = name.as_str().replace('*', &HOLE.to_string());
            let patterns = [format!("{name}/{HOLE}"), name];
            let mut files = patterns.map(|pattern| self.find_files(round.context, "vars", &pattern)).concat();
            files.retain(|file| !is_main_vars_file(file));
            layers.extend(self.layers_in_guessed_files(files));
        }
        layers
    }

    /// Returns the variables, with unknown values, of the files that `include_vars` may read below `folder`.
    fn layers_in_folder(&mut self, round: TaskRound<'_>, folder: &str) -> Vec<VariableLayer> {
        let patterns =
            (1..=MAX_FOLDER_DEPTH).map(|depth| [folder, &format!("/{HOLE}").repeat(depth)].concat());
        let mut files =
            Vec::from_iter(patterns.flat_map(|pattern| self.find_files(round.context, "vars", &pattern)));
        if round.task.option(&["extensions"]).is_none() {
            files.retain(|file| ends_with_any(file, &[".yml", ".yaml", ".json"]));
        }

        let may_skip_files =
            round.task.option(&["depth", "extensions", "files_matching", "ignore_files"]).is_some();
        self.read_as_guess_if(may_skip_files || folder.contains(HOLE), |run| {
            run.layers_with_unknown_values(&files)
        })
    }

    /// Returns the variables, with unknown values, of `files` that match a pattern and that Ansible may never open.
    fn layers_in_guessed_files(&mut self, mut files: Vec<String>) -> Vec<VariableLayer> {
        prefer_yaml(&mut files);
        self.read_as_guess_if(true, |run| run.layers_with_unknown_values(&files))
    }

    fn layers_with_unknown_values(&mut self, files: &[String]) -> Vec<VariableLayer> {
        files.iter().map(|file| self.repository.read_variables(file).to_uncertain()).collect()
    }

    /// Returns the variables in the file that `vars_files` or `include_vars` names as `written`.
    ///
    /// If it is uncertain which file is read, or whether one is read at all, the variables of all matching files have unknown values.
    pub(super) fn read_variable_file(
        &mut self,
        host: usize,
        context: &TaskContext,
        written: &JinjaValue,
        certainty: TaskCertainty,
    ) -> Vec<VariableLayer> {
        let Some(path) = self.variable_file_path(host, context, written) else {
            return vec![VariableLayer::Unreadable];
        };
        let mut files = self.find_files(context, "vars", &path);
        let is_name_known = !path::file_name(&path).contains(HOLE);
        files.retain(|file| is_name_known || !is_main_vars_file(file));

        let is_certain = is_name_known && certainty == TaskCertainty::Always;
        match files.as_slice() {
            [] if data::is_secrets_file(&path) => vec![VariableLayer::Vault(None)],
            [] if is_certain => vec![VariableLayer::Unreadable],
            [] => vec![self.layer_for_missing_file(context, "vars", &path)],
            [file] if is_certain => vec![self.repository.read_variables(file)],
            [_] if is_name_known => self.layers_with_unknown_values(&files),
            _ => self.layers_in_guessed_files(files),
        }
    }

    /// Evaluates the path of a variable file. The result may have holes.
    fn variable_file_path(&self, host: usize, context: &TaskContext, written: &JinjaValue) -> Option<String> {
        let path = self.render_text(host, context, written)?;
        let has_failed = path.as_str().chars().eq([HOLE]) && written.raw_text().contains("{{");
        if !has_failed {
            return Some(path.as_str().to_owned());
        }
        // In `vars/{{ env }}.yml`, an undefined `env` may come from the command line. The text around it still narrows the search.
        Some(
            jinja::replace_tags_with_holes(&Text::decoded(written.raw_text(), written.place()?))
                .as_str()
                .to_owned(),
        )
    }

    /// Returns the layer for a file that is not in the repository. `subfolder` is where a role keeps such files, such as `vars`.
    ///
    /// A file that git ignores probably exists when Ansible runs, so it may override any variable.
    pub(super) fn layer_for_missing_file(
        &self,
        context: &TaskContext,
        subfolder: &str,
        file: &str,
    ) -> VariableLayer {
        let file = file.trim_start_matches([HOLE, '/']);
        let is_ignored_in = |folder: &String| self.repository.is_ignored(&path::join(folder, file));
        if self.search_folders(context, subfolder).iter().any(is_ignored_in) {
            VariableLayer::Unreadable
        } else {
            VariableLayer::Missing
        }
    }
}

/// Returns `true` for a role's `vars/main.yml`. Ansible loads it anyway, so a pattern such as `{{ os }}.yml` is not meant to match it.
fn is_main_vars_file(file: &str) -> bool {
    file.contains("/vars/main.")
}
