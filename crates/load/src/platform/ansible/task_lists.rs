//! Walks through roles, task files and lists of tasks, and dispatches each task.

use super::roles::AnsibleRole;
use super::run::{PlaybookRun, STEPS_PER_INCLUDE, TaskContext, TaskHosts, limit_certainty};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// How many units of the size of a task's YAML cost one step of the budget.
const TASK_SIZE_PER_STEP: usize = 4;

impl PlaybookRun<'_, '_, '_> {
    /// Simulates a role after its dependencies. `tasks_from` names the file in its folder `tasks`, usually `main`.
    pub(super) fn run_role(
        &mut self,
        role: &AnsibleRole,
        tasks_from: &str,
        hosts: &TaskHosts,
        outer: &TaskContext,
    ) {
        let Some(folder) = &role.folder else { return self.record_missing_firewall_role(&role.entry, hosts) };
        if !self.spend(STEPS_PER_INCLUDE + outer.steps_to_clone() + role.entry.size()) {
            return;
        }
        let mut context = outer.in_role(role, folder);
        for dependency in &role.dependencies {
            self.run_role(dependency, "main", hosts, &context);
        }

        let hosts = self.hosts_yet_to_run_role(role, hosts, &mut context);
        // `meta: end_role` only ends the innermost role.
        let outer_exits = std::mem::take(&mut self.progress.role_exits);
        let tasks_folder = path::child(folder, "tasks");
        if tasks_from.contains(HOLE) {
            // With `tasks_from: "{{ step }}"`, any matching file may run. The added hole stands for its extension.
            for file in self.repository.find_files(&[tasks_folder], &format!("{tasks_from}{HOLE}")) {
                let hosts = limit_certainty(TaskCertainty::Unfollowed, &hosts);
                self.read_as_guess_if(true, |run| run.run_task_file(&file, &hosts, context.clone()));
            }
        } else if let Some(file) = self.repository.find_by_stem(&path::join(&tasks_folder, tasks_from)) {
            self.run_task_file(&file, &hosts, context);
        }
        let exits = std::mem::replace(&mut self.progress.role_exits, outer_exits);
        self.forget_variables_since_exits(exits);
    }

    /// Simulates the tasks in `file`. A file that includes itself is followed only once more.
    pub(super) fn run_task_file(&mut self, file: &str, hosts: &TaskHosts, mut context: TaskContext) {
        if !self.spend(STEPS_PER_INCLUDE) {
            return;
        }
        let recursion_depth = context.task_files.iter().filter(|outer| *outer == file).count();
        context.task_files.push(file.to_owned());
        let tasks = self.repository.read_yaml(file);

        match recursion_depth {
            0 => self.run_tasks(Some(&tasks), hosts, &context),
            // A file that includes itself is a loop. One more, uncertain pass makes everything that it sets unknown.
            1 => self.run_tasks(Some(&tasks), &limit_certainty(TaskCertainty::Perhaps, hosts), &context),
            _ => {}
        }
    }

    /// Simulates a list of tasks, each for those `hosts` that have not left the play or the role.
    pub(super) fn run_tasks(&mut self, tasks: Option<&JinjaValue>, hosts: &TaskHosts, context: &TaskContext) {
        for task in tasks.into_iter().flat_map(JinjaValue::as_list) {
            if !self.spend_on_start(hosts.len() + task.size() / TASK_SIZE_PER_STEP, context) {
                return;
            }
            let remaining_hosts = self.progress.remaining_hosts(hosts);
            if remaining_hosts.is_empty() {
                return;
            }
            self.run_task(task, &remaining_hosts, context);
        }
    }

    /// Simulates a block, an import, a `meta` task, an include or a module, unless its tags skip it.
    fn run_task(&mut self, task_yaml: &JinjaValue, hosts: &TaskHosts, outer: &TaskContext) {
        let mut context = outer.within(task_yaml);
        if task_yaml.get("block").is_some() {
            return self.run_block(task_yaml, hosts, &context);
        }

        let task = self.parse_task(task_yaml);
        context.has_unsupported_keyword |=
            task.as_ref().is_some_and(|task| !task.is_fully_supported(task_yaml));
        // An import passes its tags on to its tasks, so the tags cannot skip the import itself.
        if let Some(import) = &task
            && matches!(import.module, AnsibleModule::ImportTasks | AnsibleModule::ImportRole)
        {
            return self.run_include(task_yaml, import, hosts, &context);
        }

        let certainty = context.certainty_without_conditions(&self.config);
        if certainty == TaskCertainty::Never {
            return;
        }
        let hosts = &limit_certainty(certainty, hosts);
        if let Some(meta) = &task
            && meta.module == AnsibleModule::Meta
        {
            return self.run_meta_task(task_yaml, meta, hosts, &context);
        }

        self.record_task_progress(hosts, &context);
        if let Some(include) = &task
            && matches!(include.module, AnsibleModule::IncludeTasks | AnsibleModule::IncludeRole)
        {
            return self.run_dynamic_include(task_yaml, include, hosts, outer);
        }
        self.run_module_task(task_yaml, task.as_ref(), hosts, &context);
    }

    /// Parses a task whose module is simulated, or is one of the repository's custom modules that set facts.
    fn parse_task<'t>(&self, task_yaml: &'t JinjaValue) -> Option<AnsibleTask<'t>> {
        let custom_module = |key: &str, _: &JinjaValue| {
            self.repository.fact_modules.contains(key.rsplit('.').next()?).then_some(AnsibleModule::Opaque)
        };
        AnsibleTask::parse(task_yaml).or_else(|| AnsibleTask::parse_with(task_yaml, custom_module))
    }
}
