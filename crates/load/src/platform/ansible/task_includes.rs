//! Simulates `import_tasks`, `include_tasks`, `import_role` and `include_role`.

use super::repository::prefer_yaml;
use super::roles::{AnsibleRole, RoleReader};
use super::run::{PlaybookRun, STEPS_PER_ROUND, STEPS_PER_TASK, TaskContext, TaskHosts, limit_certainty};
use super::task::{AnsibleModule, AnsibleTask, FREE_FORM, TaskCertainty};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// How many bytes of a loop item cost one step of the budget.
const ITEM_BYTES_PER_STEP: usize = 16;

/// How many comparisons of two targets cost one step of the budget.
const COMPARISONS_PER_STEP: usize = 4;

/// The hosts that go through the included tasks together, because they have the same loop item in the same round.
struct IncludeRound {
    context: TaskContext,
    hosts: Vec<(usize, TaskCertainty)>,
}

/// What an include or import names on a host.
#[derive(PartialEq)]
struct IncludeTarget {
    /// The task file or the role.
    name: String,
    /// The task file within a role.
    tasks_from: String,
}

impl PlaybookRun<'_, '_, '_> {
    /// Simulates `include_tasks` or `include_role`.
    ///
    /// Unlike an import, these pass on only the keywords under `apply`, and their `vars` become parameters.
    pub(super) fn run_dynamic_include(
        &mut self,
        task_yaml: &JinjaValue,
        include: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        outer: &TaskContext,
    ) {
        for IncludeRound { mut context, hosts } in self.include_rounds(task_yaml, include, hosts, outer) {
            context.variables.parameters.extend(task_yaml.get("vars").map(VariableLayer::from_value));
            // Old releases of Ansible take variables among the options: `include: tasks.yml id=1`.
            if !include.module.supports_options(&include.options) {
                context.variables.parameters.push(VariableLayer::from_value(&include.options).to_uncertain());
            }
            let applied = context.within(include.option(&["apply"]).unwrap_or(&JinjaValue::Null));
            self.run_include(task_yaml, include, &hosts, &applied);
        }
    }

    /// Evaluates the loop and the conditions of a dynamic include on each host, and groups the hosts by round.
    fn include_rounds(
        &mut self,
        task_yaml: &JinjaValue,
        include: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        outer: &TaskContext,
    ) -> Vec<IncludeRound> {
        let context = &outer.within(task_yaml);
        // `run_once` on the include itself means that only the first host includes the tasks.
        let sets_run_once = context.runs_once && !outer.runs_once;
        let hosts = if sets_run_once { hosts.get(..1).unwrap_or_default() } else { hosts };
        if !self.prepay_loop(task_yaml, hosts, context) {
            return Vec::new();
        }

        let mut rounds: Vec<IncludeRound> = Vec::new();
        let mut index_by_item: HashMap<(usize, String), usize> = HashMap::default();
        for &(host, certainty) in hosts {
            let mut round_number = 0;
            self.for_each_round(task_yaml, (host, certainty), context, |run, context, certainty| {
                let item = loop_item_as_json(include, context);
                round_number += 1;
                run.budget.spend_steps(item.len() / ITEM_BYTES_PER_STEP);

                let index = *index_by_item.entry((round_number, item)).or_insert(rounds.len());
                if index == rounds.len() {
                    run.spend(STEPS_PER_TASK + context.steps_to_clone());
                    let mut inner = outer.clone();
                    inner.variables = context.variables.clone();
                    rounds.push(IncludeRound { context: inner, hosts: Vec::new() });
                }
                if let Some(round) = rounds.get_mut(index) {
                    round.hosts.push((host, certainty));
                }
            });
        }
        rounds
    }

    /// Simulates the role or the task file that an include or import names. The name may differ from host to host.
    pub(super) fn run_include(
        &mut self,
        task_yaml: &JinjaValue,
        include: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let mut hosts_by_target: Vec<(IncludeTarget, Vec<_>)> = Vec::new();
        for &(host, certainty) in hosts {
            if !self.spend(STEPS_PER_ROUND + hosts_by_target.len() / COMPARISONS_PER_STEP) {
                return;
            }
            let target = self.include_target(include, host, context);
            match hosts_by_target.iter_mut().find(|(other, _)| *other == target) {
                Some((_, hosts)) => hosts.push((host, certainty)),
                None => hosts_by_target.push((target, vec![(host, certainty)])),
            }
        }

        for (target, hosts) in hosts_by_target {
            if matches!(include.module, AnsibleModule::ImportRole | AnsibleModule::IncludeRole) {
                self.run_included_role(task_yaml, include, &target, &hosts, context);
            } else {
                self.run_included_tasks(&target.name, hosts, context);
            }
        }
    }

    fn include_target(&self, include: &AnsibleTask<'_>, host: usize, context: &TaskContext) -> IncludeTarget {
        let option = |names: &[&str]| {
            Some(self.render_text(host, context, include.option(names)?)?.as_str().to_owned())
        };
        IncludeTarget {
            name: option(&[FREE_FORM, "file", "name", "role"]).unwrap_or_default(),
            tasks_from: option(&["tasks_from"]).unwrap_or_else(|| "main".to_owned()),
        }
    }

    /// Simulates the role that `target` names, after giving the play its handlers and, if they are public, its variables.
    fn run_included_role(
        &mut self,
        task_yaml: &JinjaValue,
        include: &AnsibleTask<'_>,
        target: &IncludeTarget,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let Some(role) = self.read_included_role(task_yaml, include, &target.name) else { return };
        // If the play itself imports the role by a literal name, its variables were exposed when the play began.
        let is_already_exposed = include.module == AnsibleModule::ImportRole
            && context.task_files.is_empty()
            && include.option(&["name"]).and_then(JinjaValue::as_str).is_some();
        if self.exposes_role_variables(include) && !is_already_exposed {
            self.play.expose_role(&role.defaults, &role.variables);
        }
        self.progress.add_handlers(&role);
        self.run_role(&role, &target.tasks_from, hosts, context);
    }

    /// Simulates the task file `name`. If it is unknown which file that is, each file that matches may run.
    fn run_included_tasks(
        &mut self,
        name: &str,
        mut hosts: Vec<(usize, TaskCertainty)>,
        context: &TaskContext,
    ) {
        let mut files = self.find_files(context, "tasks", name);
        let has_unknown_name = path::file_name(name).contains(HOLE);
        if has_unknown_name {
            // `{{ ansible_os_family }}.yml` also matches the role's `main.yml`, which is not meant.
            files.retain(|file| !path::file_name(file).starts_with("main."));
            prefer_yaml(&mut files);
        }

        let is_guess = has_unknown_name || files.len() > 1;
        if is_guess {
            hosts = limit_certainty(TaskCertainty::Perhaps, &hosts);
        } else if files.is_empty() {
            // The missing file may set variables.
            let missing = [self.layer_for_missing_file(context, "tasks", name)];
            for (host, _) in &hosts {
                self.add_included_layers(*host, &missing);
            }
        }
        self.read_as_guess_if(is_guess, |run| {
            for file in &files {
                run.run_task_file(file, &hosts, context.clone());
            }
        });
    }

    /// Reads the role `name` as an `import_role` or `include_role` task uses it. If the role is missing, the play sees its variables.
    pub(super) fn read_included_role(
        &mut self,
        task_yaml: &JinjaValue,
        include: &AnsibleTask<'_>,
        name: &str,
    ) -> Option<AnsibleRole> {
        // These are options such as `tasks_from`, `vars_from` and `defaults_from`.
        let file_options = include.options.entries().filter(|(key, _)| key.raw_text().ends_with("s_from"));
        let entry = JinjaValue::map(file_options.cloned());
        let name = JinjaValue::string(name, include.module_key.place()?);
        let role =
            RoleReader::new(self.repository, &self.playbook_folder, self.budget).read_role(&name, &entry, 0);
        // A role that is not in the repository may set variables for the rest of the play.
        if role.folder.is_none() {
            self.play.expose_role(&role.defaults, &role.variables);
        }

        Some(AnsibleRole {
            may_repeat: include.option(&["allow_duplicates"]).and_then(JinjaValue::truthiness) != Some(false),
            include_vars: Some(task_yaml.get("vars").cloned().unwrap_or(JinjaValue::Null)),
            ..role
        })
    }

    /// Returns `true` if the other tasks of the play see the variables of the role that `include` names.
    pub(super) fn exposes_role_variables(&self, include: &AnsibleTask<'_>) -> bool {
        let default = include.module == AnsibleModule::ImportRole && !self.config.has_private_role_vars;
        include.option(&["public"]).and_then(JinjaValue::truthiness).unwrap_or(default)
    }
}

/// Returns the innermost parameters as JSON, for comparing them between hosts. In a loop, they hold its item.
fn loop_item_as_json(include: &AnsibleTask<'_>, context: &TaskContext) -> String {
    match (context.variables.parameters.last(), include.module_key.place()) {
        (Some(VariableLayer::Known(item)), Some(place)) => item.to_json(place).as_str().to_owned(),
        _ => String::new(),
    }
}
