//! Simulates the plays of a playbook: sets up the variables and roles of each, and runs its tasks batch by batch.

use super::batches::{self, HostBatch};
use super::progress::PlayProgress;
use super::roles::{AnsibleRole, RoleReader};
use super::run::{PlaybookRun, STEPS_PER_ROUND, TaskContext};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use super::variables::{PlayVariables, VariableLayer};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaValue, TracedText};

/// What all batches of a play have in common.
struct PreparedPlay<'p> {
    play_yaml: &'p JinjaValue,
    context: TaskContext,
    roles: Vec<AnsibleRole>,
    /// The hosts that the play may or may not be for, sorted.
    possible_hosts: Vec<usize>,
    /// Whether the play's hosts and their order are known.
    has_known_order: bool,
    /// Whether all hosts finish a task before any starts the next, as with the default strategy.
    is_linear: bool,
}

impl PlaybookRun<'_, '_, '_> {
    /// Simulates the plays in `file`, and in the playbooks that it imports.
    pub(super) fn run_playbook(&mut self, file: &str, context: &TaskContext) {
        let entries = self.repository.read_yaml(file);
        for entry in entries.as_list() {
            if !self.spend_on_start(self.state.hosts.len(), context) {
                return;
            }
            if let Some(imported) = imported_playbook(entry, file) {
                self.run_playbook(&imported, &context.within(entry));
                continue;
            }

            // A playbook in another folder has other `group_vars` and `host_vars` next to it.
            if self.playbook_folder != path::parent(file) {
                path::parent(file).clone_into(&mut self.playbook_folder);
                self.load_inventory_variables();
            }
            self.run_play(entry, context);
        }
    }

    /// Selects the hosts of a play, loads its roles and variables, and runs it for each batch.
    fn run_play(&mut self, play_yaml: &JinjaValue, import_context: &TaskContext) {
        let context = self.begin_play(play_yaml, import_context);
        let selection = self.select_hosts(play_yaml);
        let hosts = [selection.certain.as_slice(), &selection.possible].concat();
        let Some(&first_host) = hosts.first() else { return };

        let has_known_order = selection.is_complete
            && play_yaml.get("order").is_none_or(|order| order.raw_text() == "inventory");
        let strategy =
            play_yaml.get("strategy").map(JinjaValue::raw_text).or(self.config.strategy.as_deref());
        let is_linear = strategy.is_none_or(|name| name.ends_with("linear"));
        self.play.is_in_order = has_known_order && is_linear;
        let names = if has_known_order { self.host_names(&hosts) } else { JinjaValue::Unknown };
        self.play
            .host_lists
            .extend([("ansible_play_hosts_all", names.clone()), ("ansible_play_hosts", names)]);

        let roles = self.read_play_roles(play_yaml);
        self.expose_imported_roles(play_yaml);
        self.read_vars_files(play_yaml, &hosts, &context);

        let serial = match play_yaml.get("serial") {
            None => JinjaValue::Null,
            Some(serial) if has_known_order => {
                self.evaluate(first_host, &context, |evaluator| evaluator.render_value(serial))
            }
            Some(_) => JinjaValue::Unknown,
        };
        let possible_hosts = selection.possible;
        let play = PreparedPlay { play_yaml, context, roles, possible_hosts, has_known_order, is_linear };
        for batch in batches::split_into_batches(&hosts, &serial) {
            self.run_batch(&play, &batch);
        }

        let exits = std::mem::take(&mut self.progress.play_exits);
        self.forget_variables_since_exits(exits);
    }

    /// Replaces the variables and the progress of the previous play, and returns the context for the tasks of the new one.
    fn begin_play(&mut self, play_yaml: &JinjaValue, import_context: &TaskContext) -> TaskContext {
        let mut context = import_context.within(play_yaml);
        // The `vars` of `import_playbook` become play variables, and those of the outermost import win.
        let mut vars = Vec::from_iter(context.variables.vars.drain(..).rev());
        let prompts = play_yaml.get("vars_prompt").into_iter().flat_map(JinjaValue::as_list);
        let prompt_names = prompts.filter_map(|prompt| prompt.get("name"));
        vars.push(VariableLayer::Known(JinjaValue::map(
            prompt_names.map(|name| (name.clone(), self.prompt_answer(name))),
        )));

        self.play = PlayVariables { vars, ..PlayVariables::default() };
        self.progress =
            PlayProgress { handlers: play_yaml.get("handlers").cloned(), ..PlayProgress::default() };
        for host in &mut self.state.hosts {
            host.vars_files.clear();
        }
        context
    }

    /// Returns what the user types at a prompt. In a rehearsal it is a hole, which later counts as the same value on all hosts.
    fn prompt_answer(&self, name: &JinjaValue) -> JinjaValue {
        match name.place() {
            Some(place) if self.state.rehearsal.is_some() => TracedText::hole(place).into(),
            _ => JinjaValue::Unknown,
        }
    }

    /// Reads the play's `roles`, and makes their handlers and variables available to the whole play.
    fn read_play_roles(&mut self, play_yaml: &JinjaValue) -> Vec<AnsibleRole> {
        let roles = RoleReader::new(self.repository, &self.playbook_folder, self.budget)
            .read_list(play_yaml.get("roles"), 0);
        for role in &roles {
            self.progress.add_handlers(role);
            if !self.config.has_private_role_vars {
                self.play.expose_role(&role.defaults, &role.variables);
            }
        }
        roles
    }

    /// Exposes the variables of the roles that a play or a block imports, since even the tasks before `import_role` see them.
    fn expose_imported_roles(&mut self, play_or_block: &JinjaValue) {
        let import_role =
            |key: &str, _: &JinjaValue| key.ends_with("import_role").then_some(AnsibleModule::ImportRole);
        let task_lists = ["pre_tasks", "tasks", "post_tasks", "block", "rescue", "always"];
        for task_yaml in
            task_lists.into_iter().filter_map(|key| play_or_block.get(key)).flat_map(JinjaValue::as_list)
        {
            if !self.spend(1) {
                return;
            }
            self.expose_imported_roles(task_yaml);
            if let Some(import) = AnsibleTask::parse_with(task_yaml, import_role)
                && self.exposes_role_variables(&import)
                && let Some(name) = import.option(&["name"]).and_then(JinjaValue::as_str)
                && let Some(role) = self.read_included_role(task_yaml, &import, name)
            {
                self.play.expose_role(&role.defaults, &role.variables);
            }
        }
    }

    /// Loads the play's `vars_files` for each of the `hosts`, since their paths may depend on the variables of a host.
    fn read_vars_files(&mut self, play_yaml: &JinjaValue, hosts: &[usize], context: &TaskContext) {
        for file in play_yaml.get("vars_files").into_iter().flat_map(JinjaValue::as_list) {
            for &host in hosts {
                if !self.spend(STEPS_PER_ROUND) {
                    return;
                }
                let layers = self.read_variable_file(host, context, file, TaskCertainty::Always);
                if let Some(variables) = self.state.hosts.get_mut(host) {
                    variables.vars_files.extend(layers);
                }
            }
        }
    }

    /// Makes `batch` the current one, and runs `pre_tasks`, the roles with `tasks`, and `post_tasks`, each followed by the handlers.
    fn run_batch(&mut self, play: &PreparedPlay<'_>, batch: &HostBatch<'_>) {
        let names = if play.has_known_order && batch.is_exact {
            self.host_names(batch.hosts)
        } else {
            JinjaValue::Unknown
        };
        self.play.host_lists.extend([("ansible_play_batch", names.clone()), ("play_hosts", names)]);
        // With other strategies, `run_once` runs on every host.
        self.play.is_exact_batch = batch.is_exact && play.is_linear;
        self.play.batch = batch.hosts.to_vec();

        let hosts = Vec::from_iter(batch.hosts.iter().map(|host| {
            let is_certain = play.possible_hosts.binary_search(host).is_err();
            (*host, if is_certain { TaskCertainty::Always } else { TaskCertainty::Unfollowed })
        }));
        for section in ["pre_tasks", "tasks", "post_tasks"] {
            if section == "tasks" {
                for role in &play.roles {
                    self.run_role(role, "main", &hosts, &play.context);
                }
            }
            self.run_tasks(play.play_yaml.get(section), &hosts, &play.context);
            self.flush_handlers(&hosts, &play.context);
        }
    }

    fn host_names(&self, hosts: &[usize]) -> JinjaValue {
        JinjaValue::list(
            hosts.iter().filter_map(|host| Some(self.state.hosts.get(*host)?.name.clone().into())),
        )
    }
}

/// Returns the path of the playbook that an `entry` of the playbook `file` imports, or `None` if the entry is a play.
pub(super) fn imported_playbook(entry: &JinjaValue, file: &str) -> Option<String> {
    let (_, name) = entry.entries().find(|(key, _)| key.raw_text().ends_with("import_playbook"))?;
    Some(path::join(path::parent(file), name.raw_text()))
}
