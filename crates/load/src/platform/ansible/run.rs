//! The state of one simulated run of a playbook, and the evaluation of templates in that state.
//!
//! Other files of this folder extend [`PlaybookRun`] with the simulation of plays, tasks and modules. Nothing is executed.

use std::cell::RefCell;
use std::rc::Rc;

use super::config::AnsibleConfig;
use super::inventory::Inventory;
use super::progress::PlayProgress;
use super::repository::{AnsibleRepository, MAX_DEPTH, TOO_DEEP};
use super::setup::HostSetup;
use super::task::{AnsibleTask, ModuleKind, TaskCertainty};
pub(super) use super::task_context::TaskContext;
use super::variables::{PlayVariables, PlaybookState};
use super::visible_variables::VisibleVariables;
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaFailures, JinjaValue, TracedText};

/// The cost of starting a task or a play, in budget steps. One step is about one part of a Jinja expression.
pub(super) const STEPS_PER_TASK: usize = 50;

/// The cost of one round of a task on one host.
pub(super) const STEPS_PER_ROUND: usize = 10;

/// The cost of entering a role or a task file.
pub(super) const STEPS_PER_INCLUDE: usize = 1000;

/// The cost of giving a host one of its groups or variables.
pub(super) const STEPS_PER_MEMBER: usize = 10;

/// One simulated run of a playbook. Hosts are identified by their number in the inventory; `localhost` comes last.
pub(super) struct PlaybookRun<'u, 'r, 'a> {
    pub(super) repository: &'u mut AnsibleRepository<'r, 'a>,
    /// The inventory and the variables of the hosts, which outlast a play.
    pub(super) state: PlaybookState<'u>,
    /// What the tasks have done to each host, by host number.
    pub(super) setups: Vec<HostSetup>,
    pub(super) config: Rc<AnsibleConfig>,
    pub(super) progress: PlayProgress,
    pub(super) play: PlayVariables,
    pub(super) budget: &'u Budget,
    /// The folder of the playbook that has the current play.
    pub(super) playbook_folder: String,
    /// The syntax errors and undefined variables that templates have met. The field is emptied before each round of a task.
    pub(super) failures: RefCell<JinjaFailures>,
    /// The digest of each file that a task copies, by path, so that each is read once.
    pub(super) copied_file_digests: RefCell<HashMap<String, u64>>,
    /// The positions in `repository.opened_files` of the files that Ansible may never open.
    pub(super) guessed_files: HashSet<usize>,
}

/// The numbers of the hosts that reach a task, each with the certainty that it does.
pub(super) type TaskHosts = [(usize, TaskCertainty)];

/// One execution of a task on one host. A task with a loop has a round for each item.
#[derive(Clone, Copy)]
pub(super) struct TaskRound<'s> {
    pub(super) task: &'s AnsibleTask<'s>,
    /// The task as it is written, with all of its keywords.
    pub(super) task_yaml: &'s JinjaValue,
    pub(super) host: usize,
    pub(super) context: &'s TaskContext,
    pub(super) certainty: TaskCertainty,
}

impl<'u, 'r, 'a> PlaybookRun<'u, 'r, 'a> {
    /// Returns a run in which no play has begun, or `None` if the budget does not allow one.
    pub(super) fn new(
        repository: &'u mut AnsibleRepository<'r, 'a>,
        inventory: &'u Inventory,
        playbook_folder: &str,
        budget: &'u Budget,
    ) -> Option<Self> {
        // Earlier lookups do not count towards this run.
        repository.unpaid_steps.take();
        if !budget.spend_steps(inventory.size() * STEPS_PER_MEMBER) {
            return None;
        }

        let config = repository.config(playbook_folder);
        let state = PlaybookState::new(inventory, repository.extra_variables.clone(), &config);
        let mut run = PlaybookRun {
            repository,
            setups: state.hosts.iter().map(|_| HostSetup::default()).collect(),
            state,
            config,
            progress: PlayProgress::default(),
            play: PlayVariables::default(),
            budget,
            playbook_folder: playbook_folder.to_owned(),
            failures: RefCell::default(),
            copied_file_digests: RefCell::default(),
            guessed_files: HashSet::default(),
        };
        run.load_inventory_variables();
        Some(run)
    }

    /// Charges the budget for `steps` and for the file lookups since the last charge. Returns `false` if the run must stop.
    pub(super) fn spend(&self, steps: usize) -> bool {
        self.budget.spend_steps(steps + self.repository.unpaid_steps.take())
    }

    /// Charges the budget for starting a play or a task. Returns `false` if the run must stop, as it must at too deep a nesting.
    pub(super) fn spend_on_start(&self, extra_steps: usize, context: &TaskContext) -> bool {
        if context.depth > MAX_DEPTH {
            self.budget.stop(TOO_DEEP);
        }
        self.spend(STEPS_PER_TASK + extra_steps + context.steps_to_clone())
    }

    /// Calls `work` with an evaluator that sees the variables of a task on a host, and records the evaluator's failures.
    pub(super) fn evaluate<T>(
        &self,
        host: usize,
        context: &TaskContext,
        work: impl FnOnce(&mut JinjaEvaluator<'_>) -> T,
    ) -> T {
        let variables = self.visible_variables(host, context);
        let mut evaluator = JinjaEvaluator::new(&variables, self.budget);
        let result = work(&mut evaluator);
        self.failures.borrow_mut().append(std::mem::take(&mut evaluator.failures));
        result
    }

    /// Returns the variables that a task sees on a host. The templates in their values are not evaluated.
    pub(super) fn visible_variables<'v>(
        &'v self,
        host: usize,
        context: &'v TaskContext,
    ) -> VisibleVariables<'v> {
        VisibleVariables {
            state: &self.state,
            play: &self.play,
            task: &context.variables,
            host,
            budget: self.budget,
        }
    }

    /// Evaluates a scalar such as `{{ kafka_home }}/config`. Its unknown parts become holes. Returns `None` if `written` has no location.
    pub(super) fn render_text(
        &self,
        host: usize,
        context: &TaskContext,
        written: &JinjaValue,
    ) -> Option<TracedText> {
        let value = self.evaluate(host, context, |evaluator| evaluator.render_value(written));
        self.budget.spend_steps(value.size());
        Some(value.to_traced_text(written.place()?).into_owned())
    }

    /// Evaluates the first of the options `names` that the task has.
    pub(super) fn render_option(&self, round: TaskRound<'_>, names: &[&str]) -> Option<TracedText> {
        self.render_text(round.host, round.context, round.task.option(names)?)
    }

    /// Evaluates the command of a `command` or `shell` task. A list in `argv` is joined, with each word in quotes.
    pub(super) fn command_line(
        &self,
        task: &AnsibleTask<'_, impl ModuleKind>,
        host: usize,
        context: &TaskContext,
    ) -> Option<TracedText> {
        let written = task.command()?;
        let place = written.place().or(task.module_key.place())?;
        let value = self.evaluate(host, context, |evaluator| evaluator.render_value(written));
        if !self.spend(value.size()) {
            return None;
        }

        let quote = if matches!(value, JinjaValue::List(_)) { "'" } else { "" };
        let mut line = TracedText::new("", place);
        for word in value.as_list() {
            line.push_str(quote);
            line.push(&word.to_traced_text(place), None);
            line.push_str(&format!("{quote} "));
        }
        Some(line)
    }

    /// Returns the number of the host with this name. `localhost` has one even if the inventory does not list it.
    pub(super) fn host_number(&self, name: &str) -> Option<usize> {
        let inventory = &self.state.inventory;
        match inventory.host_index(name) {
            None if matches!(name, "localhost" | "127.0.0.1") => Some(inventory.hosts.len()),
            number => number,
        }
    }
}

/// Returns the same hosts, none with a higher certainty than `limit`.
pub(super) fn limit_certainty(limit: TaskCertainty, hosts: &TaskHosts) -> Vec<(usize, TaskCertainty)> {
    hosts.iter().map(|(host, certainty)| (*host, limit.min(*certainty))).collect()
}
