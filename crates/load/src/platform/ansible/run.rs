//! Follows a playbook for the hosts of an inventory, task by task, without running anything.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::config::AnsibleConfig;
use super::inventory::Inventory;
use super::progress::PlayProgress;
use super::repository::{AnsibleRepository, MAX_DEPTH, TOO_DEEP, prefer_yaml};
use super::roles::{AnsibleRole, RoleReader};
use super::setup::HostSetup;
use super::task::{self, AnsibleModule, AnsibleTask, TaskCertainty};
use super::variables::{
    self, HostVariables, PlayVariables, PlaybookState, TaskVariables, VariableLayer, VisibleVariables,
};
use super::{followed, rehearsal};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaFailures, JinjaValue, TracedText};
use kraftlint_reading::text::HOLE;

/// It takes about as long to go to a task or a play as these steps of a template do.
const STEPS_OF_TASK: usize = 50;

/// The same for one round of a task on one host, and for going into a role or a file of tasks.
pub(super) const STEPS_OF_ROUND: usize = 10;
const STEPS_OF_INCLUDE: usize = 1000;

/// The same for making the variables of one item of a loop.
const STEPS_OF_ITEM: usize = 30;

/// The same for giving a host one of its groups or variables.
pub(super) const STEPS_OF_MEMBER: usize = 10;

pub(super) struct PlaybookRun<'u, 'r, 'a> {
    pub(super) repository: &'u mut AnsibleRepository<'r, 'a>,
    pub(super) world: PlaybookState<'u>,
    /// By host.
    pub(super) setups: Vec<HostSetup>,
    pub(super) config: Rc<AnsibleConfig>,
    pub(super) progress: PlayProgress,
    pub(super) play: PlayVariables,
    pub(super) budget: &'u Budget,
    /// The folder of the playbook with the current play.
    pub(super) home: String,
    /// What templates have met since somebody took this.
    pub(super) failures: RefCell<JinjaFailures>,
    /// Those of the files that are copied, so that each is read once.
    pub(super) digests: RefCell<HashMap<String, u64>>,
    /// The positions in `repository.used` of the files that Ansible may never open.
    guesses: HashSet<usize>,
}

/// The hosts that come to a task.
pub(super) type TaskHosts = [(usize, TaskCertainty)];

/// One round of a task on one host.
#[derive(Clone, Copy)]
pub(super) struct TaskRound<'s> {
    pub(super) task: &'s AnsibleTask<'s>,
    /// The task with all of its keywords.
    pub(super) written: &'s JinjaValue,
    pub(super) host: usize,
    pub(super) context: &'s TaskContext,
    pub(super) chance: TaskCertainty,
}

/// What a task takes over from the roles, includes and blocks around it.
#[derive(Default, Clone)]
pub(super) struct TaskContext {
    pub(super) variables: TaskVariables,
    pub(super) conditions: Vec<JinjaValue>,
    /// The roles and the task files, the innermost last. Relative paths start there.
    pub(super) roles: Vec<String>,
    pub(super) files: Vec<String>,
    pub(super) runs_once: bool,
    pub(super) delegate: Option<JinjaValue>,
    pub(super) delegates_facts: bool,
    /// `check_mode`
    pub(super) is_dry: bool,
    pub(super) is_handler: bool,
    pub(super) notifies: Vec<JinjaValue>,
    /// The handler that it is a part of.
    pub(super) handler: Option<JinjaValue>,
    /// `throttle`
    pub(super) is_throttled: bool,
    /// That of the innermost role in [`PlayProgress`].
    pub(super) role_number: Option<usize>,
    tags: Vec<JinjaValue>,
    /// A keyword around it is not followed.
    is_in_doubt: bool,
    depth: usize,
}

impl TaskContext {
    /// What it takes to copy it.
    fn size(&self) -> usize {
        let keywords = self.conditions.len() + self.tags.len() + self.notifies.len();
        self.variables.layers() + keywords + self.roles.len() + self.files.len()
    }

    /// With the keywords of a task, a block, a role or a play.
    pub(super) fn within(&self, entry: &JinjaValue) -> TaskContext {
        let mut inner = TaskContext { depth: self.depth + 1, ..self.clone() };
        for (key, value) in entry.entries() {
            let is_on = matches!(value, JinjaValue::Bool(true, _));
            match key.source() {
                "vars" => inner.variables.own.push(layer(value)),
                "when" => inner.conditions.extend_from_slice(value.listed()),
                "tags" => inner.tags.extend_from_slice(value.listed()),
                "notify" => inner.notifies = value.listed().to_vec(),
                "run_once" => inner.runs_once = value.truth() != Some(false),
                "delegate_to" => inner.delegate = Some(value.clone()),
                "delegate_facts" => inner.delegates_facts = value.truth() != Some(false),
                "throttle" => inner.is_throttled = true,
                "check_mode" => inner.is_dry = is_on,
                _ => {}
            }
            inner.is_in_doubt |= followed::keyword(key.source(), value, None) == Some(false);
        }
        inner
    }

    /// With the keywords and variables of the role in `folder`.
    pub(super) fn in_role(&self, role: &AnsibleRole, folder: &str) -> TaskContext {
        let mut inner = self.within(&role.entry);
        let variables = &mut inner.variables;
        variables.own.clone_from(&self.variables.own);
        variables.defaults.extend_from_slice(&role.defaults);
        variables.of_role.extend(role.variables.iter().cloned().chain(role.entry.get("vars").map(layer)));
        variables.parameters.push(role.parameters());
        inner.roles.push(folder.to_owned());
        inner
    }

    /// Whether a task runs, as far as its tags and its keywords that are not followed decide.
    fn chance(&self, config: &AnsibleConfig) -> TaskCertainty {
        let tags = self.tags.iter().flat_map(JinjaValue::listed).flat_map(|tags| tags.source().split(','));
        let tags = Vec::from_iter(tags.map(str::trim));
        if tags.iter().any(|tag| tag.contains("{{")) {
            return TaskCertainty::Perhaps;
        }
        if !self.is_handler && !config.runs(&tags) {
            return TaskCertainty::Never;
        }
        if self.is_in_doubt { TaskCertainty::Perhaps } else { TaskCertainty::Always }
    }
}

pub(super) fn layer(variables: &JinjaValue) -> VariableLayer {
    match variables {
        JinjaValue::Map(_) | JinjaValue::Null => VariableLayer::Known(variables.clone()),
        // Before 2.18, Ansible also takes a list of dictionaries.
        JinjaValue::List(_) if variables.listed().iter().all(|item| matches!(item, JinjaValue::Map(_))) => {
            VariableLayer::Known(JinjaValue::map(
                variables.listed().iter().flat_map(JinjaValue::entries).cloned(),
            ))
        }
        _ => VariableLayer::Unreadable,
    }
}

impl<'u, 'r, 'a> PlaybookRun<'u, 'r, 'a> {
    /// A run in which no play has begun, if the budget allows one. `home` is the folder of its playbook.
    pub(super) fn new(
        repository: &'u mut AnsibleRepository<'r, 'a>,
        inventory: &'u Inventory,
        home: &str,
        budget: &'u Budget,
    ) -> Option<Self> {
        // Earlier lookups do not count towards this run.
        repository.steps.take();
        if !budget.spend(inventory.size() * STEPS_OF_MEMBER) {
            return None;
        }

        let name = |host: &usize| {
            inventory.hosts.get(*host).map_or(JinjaValue::Unknown, |host| host.name.clone().into())
        };
        let local = inventory.groups.first().map(|all| TracedText::new("localhost", all.name.place()));
        let names = inventory.hosts.iter().map(|host| host.name.clone()).chain(local);
        let hosts = Vec::from_iter(names.map(|name| {
            let (written, of_play, included, facts, assigned, may_join) = Default::default();
            HostVariables { name, written, of_play, included, facts, assigned, may_join }
        }));
        let config = repository.config(home);
        let world = PlaybookState {
            inventory: Cow::Borrowed(inventory),
            groups: variables::groups(inventory),
            hostvars: JinjaValue::map(
                (0..inventory.hosts.len()).map(|host| (name(&host), JinjaValue::Host(host))),
            ),
            open_groups: BTreeSet::new(),
            from_outside: repository.extra_variables.clone(),
            merges: config.merges,
            rehearsal: None,
            hosts,
        };
        let setups = world.hosts.iter().map(|_| HostSetup::default()).collect();
        let (progress, play, home) = (PlayProgress::default(), PlayVariables::default(), home.to_owned());
        let mut run = PlaybookRun {
            repository,
            world,
            setups,
            config,
            progress,
            play,
            budget,
            home,
            failures: RefCell::default(),
            digests: RefCell::default(),
            guesses: HashSet::default(),
        };
        run.read_written_variables();
        Some(run)
    }

    /// Takes some steps, and those for the files that were looked for. Says whether the run may go on.
    pub(super) fn spend(&self, steps: usize) -> bool {
        self.budget.spend(steps + self.repository.steps.take())
    }

    /// The same for going to a play or a task.
    pub(super) fn enter(&self, hosts: usize, context: &TaskContext) -> bool {
        if context.depth > MAX_DEPTH {
            self.budget.stop(TOO_DEEP);
        }
        self.spend(STEPS_OF_TASK + hosts + context.size())
    }

    /// Gives `work` an evaluator for a task on a host.
    pub(super) fn evaluate<T>(
        &self,
        host: usize,
        context: &TaskContext,
        work: impl FnOnce(&mut JinjaEvaluator<'_>) -> T,
    ) -> T {
        let variables = self.variables(host, context);
        let mut evaluator = JinjaEvaluator::new(&variables, self.budget);
        let result = work(&mut evaluator);
        self.failures.borrow_mut().append(std::mem::take(&mut evaluator.failures));
        result
    }

    /// Those of a task on a host, as they are written.
    pub(super) fn variables<'v>(&'v self, host: usize, context: &'v TaskContext) -> VisibleVariables<'v> {
        VisibleVariables {
            world: &self.world,
            play: &self.play,
            task: &context.variables,
            host,
            budget: self.budget,
        }
    }

    /// A path or a name, with holes.
    pub(super) fn text(
        &self,
        host: usize,
        context: &TaskContext,
        written: &JinjaValue,
    ) -> Option<TracedText> {
        let value = self.evaluate(host, context, |evaluator| evaluator.value(written));
        self.budget.spend(value.size());
        Some(value.text(written.place()?).into_owned())
    }

    /// The line of a `command` or `shell` task.
    pub(super) fn command_line(
        &self,
        task: &AnsibleTask<'_>,
        host: usize,
        context: &TaskContext,
    ) -> Option<TracedText> {
        let written = task.option(&["", "cmd", "argv"])?;
        let place = written.place().or(task.name.place())?;
        let value = self.evaluate(host, context, |evaluator| evaluator.value(written));
        if !self.spend(value.size()) {
            return None;
        }

        let quote = if matches!(value, JinjaValue::List(_)) { "'" } else { "" };
        let mut line = TracedText::new("", place);
        for word in value.listed() {
            line.push_str(quote);
            line.push(&word.text(place), None);
            line.push_str(&format!("{quote} "));
        }
        Some(line)
    }

    /// The number of the host with this name.
    pub(super) fn host(&self, name: &str) -> Option<usize> {
        let inventory = &self.world.inventory;
        inventory
            .host(name)
            .or_else(|| matches!(name, "localhost" | "127.0.0.1").then_some(inventory.hosts.len()))
    }

    /// The files that a task may mean. `kind` is the folder of a role that has such files.
    pub(super) fn find(&self, context: &TaskContext, kind: &str, written: &str) -> Vec<String> {
        self.repository.find(&self.folders(context, kind), &rehearsal::with_plain_holes(written))
    }

    /// Runs `read`. If `is_guess`, the files that it opens only fit a name that is not known.
    pub(super) fn guess_if<T>(&mut self, is_guess: bool, read: impl FnOnce(&mut Self) -> T) -> T {
        let first = self.repository.used.len();
        let result = read(self);
        if is_guess {
            self.guesses.extend(first..self.repository.used.len());
        }
        result
    }

    /// The files that were read without a guess.
    pub(super) fn loaded_files(&self) -> impl Iterator<Item = FileId> {
        let all = self.repository.used.iter().enumerate();
        all.filter(|(at, _)| !self.guesses.contains(at)).map(|(_, file)| *file)
    }

    /// The folders in which Ansible looks for files of this `kind`, in order.
    pub(super) fn folders(&self, context: &TaskContext, kind: &str) -> Vec<String> {
        let of_files = || context.files.iter().rev().map(|file| path::parent(file));
        let mut folders = Vec::new();
        if kind == "tasks" {
            folders.extend(of_files().map(str::to_owned));
        }

        let roles = context.roles.iter().rev().map(String::as_str);
        for folder in roles.chain(of_files().take(1)).chain([self.home.as_str()]) {
            folders.extend([path::child(folder, kind), folder.to_owned()]);
        }
        folders
    }

    /// All tasks of the play see the variables of this role.
    pub(super) fn share(&mut self, role: &AnsibleRole) {
        self.play.defaults.extend_from_slice(&role.defaults);
        self.play.of_roles.extend_from_slice(&role.variables);
    }

    pub(super) fn role(&mut self, role: &AnsibleRole, first: &str, hosts: &TaskHosts, context: &TaskContext) {
        let Some(folder) = &role.folder else { return self.miss_role(&role.entry, hosts) };
        if !self.spend(STEPS_OF_INCLUDE + context.size() + role.entry.size()) {
            return;
        }
        let mut inner = context.in_role(role, folder);
        role.dependencies.iter().for_each(|other| self.role(other, "main", hosts, &inner));

        let hosts = self.yet_to_run(role, hosts, &mut inner);
        let left_outer = std::mem::take(&mut self.progress.left_role);
        let tasks = path::child(folder, "tasks");
        if first.contains(HOLE) {
            for file in self.repository.find(&[tasks], &format!("{first}{HOLE}")) {
                self.guess_if(true, |run| {
                    run.file(&file, &at_most(TaskCertainty::Unfollowed, &hosts), inner.clone())
                });
            }
        } else if let Some(file) = self.repository.with_ending(&path::join(&tasks, first)) {
            self.file(&file, &hosts, inner);
        }
        let left = std::mem::replace(&mut self.progress.left_role, left_outer);
        self.close(left);
    }

    fn file(&mut self, file: &str, hosts: &TaskHosts, mut context: TaskContext) {
        if !self.spend(STEPS_OF_INCLUDE) {
            return;
        }
        let times = context.files.iter().filter(|outer| *outer == file).count();
        context.files.push(file.to_owned());
        let tasks = self.repository.value(file);
        // A file that includes itself is a loop. One more round makes unknown all that it sets.
        match times {
            0 => self.tasks(Some(&tasks), hosts, &context),
            1 => self.tasks(Some(&tasks), &at_most(TaskCertainty::Perhaps, hosts), &context),
            _ => {}
        }
    }

    pub(super) fn tasks(&mut self, tasks: Option<&JinjaValue>, hosts: &TaskHosts, context: &TaskContext) {
        for task in tasks.into_iter().flat_map(JinjaValue::listed) {
            if !self.enter(hosts.len() + task.size() / 4, context) {
                return;
            }
            let present =
                hosts.iter().map(|(host, chance)| (*host, self.progress.presence(*host).min(*chance)));
            let present = Vec::from_iter(present.filter(|(_, chance)| *chance > TaskCertainty::Never));
            if present.is_empty() {
                return;
            }
            self.task(task, &present, context);
        }
    }

    fn task(&mut self, written: &JinjaValue, hosts: &TaskHosts, outer: &TaskContext) {
        let mut context = outer.within(written);
        if written.get("block").is_some() {
            return self.block(written, hosts, &context);
        }

        let own_modules = &self.repository.fact_modules;
        let own = |key: &str, _: &JinjaValue| {
            own_modules.contains(key.rsplit('.').next()?).then_some(AnsibleModule::Opaque)
        };
        let task = AnsibleTask::of(written).or_else(|| AnsibleTask::with(written, own));
        context.is_in_doubt |= task.as_ref().is_some_and(|task| !task.is_followed(written));
        if let Some(
            import @ AnsibleTask { module: AnsibleModule::ImportTasks | AnsibleModule::ImportRole, .. },
        ) = &task
        {
            return self.include(written, import, hosts, context);
        }

        let chance = context.chance(&self.config);
        if chance == TaskCertainty::Never {
            return;
        }
        let hosts = &at_most(chance, hosts);
        if let Some(meta @ AnsibleTask { module: AnsibleModule::Meta, .. }) = &task {
            return self.meta(written, meta, hosts, &context);
        }

        self.note_task(hosts, &context);
        match &task {
            Some(
                include @ AnsibleTask {
                    module: AnsibleModule::IncludeTasks | AnsibleModule::IncludeRole, ..
                },
            ) => {
                self.include_each(written, include, hosts, outer);
            }
            _ => self.step(written, task.as_ref(), hosts, &context),
        }
    }

    /// Pays for a part of each round of a task in advance, so that a loop that is far too long does not begin.
    pub(super) fn may_begin(&self, task: &JinjaValue, hosts: &TaskHosts, context: &TaskContext) -> bool {
        let Some((_, items)) = task::loop_of(task) else { return true };
        hosts.iter().all(|(host, _)| {
            let rounds = self.evaluate(*host, context, |evaluator| evaluator.value(items)).listed().len();
            self.spend(rounds * STEPS_OF_ITEM)
        })
    }

    /// Calls `work` for each round of a task on a host, unless its conditions rule that out. A round sees the facts of those before it.
    pub(super) fn each_round(
        &mut self,
        task: &JinjaValue,
        (host, chance): (usize, TaskCertainty),
        context: &TaskContext,
        mut work: impl FnMut(&mut Self, &TaskContext, TaskCertainty),
    ) {
        let mut attempt = |run: &mut Self, context: &TaskContext, chance: TaskCertainty| {
            if !run.spend(STEPS_OF_ROUND + context.conditions.len()) {
                return;
            }
            let chance = chance
                .min(run.evaluate(host, context, |evaluator| task::chance(&context.conditions, evaluator)));
            if chance > TaskCertainty::Never {
                work(run, context, chance);
            }
        };
        let Some((rounds, are_all)) = self.evaluate(host, context, |evaluator| task::rounds(task, evaluator))
        else {
            return attempt(self, context, chance);
        };
        if !self.spend(rounds.len() + context.size()) {
            return;
        }
        let mut inner = context.clone();
        for round in rounds {
            inner.variables.parameters.push(layer(&round));
            attempt(self, &inner, if are_all { chance } else { chance.min(TaskCertainty::Perhaps) });
            inner.variables.parameters.pop();
        }
    }

    /// `include_tasks` and `include_role`: their keywords only count for themselves, and their variables are
    /// parameters.
    fn include_each(
        &mut self,
        task: &JinjaValue,
        include: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        outer: &TaskContext,
    ) {
        let context = &outer.within(task);
        let hosts =
            if context.runs_once && !outer.runs_once { hosts.get(..1).unwrap_or_default() } else { hosts };
        if !self.may_begin(task, hosts, context) {
            return;
        }

        // The hosts with the same item go through the tasks together.
        let mut groups: Vec<(TaskContext, Vec<(usize, TaskCertainty)>)> = Vec::new();
        let mut numbers: HashMap<(usize, String), usize> = HashMap::default();
        for (host, chance) in hosts {
            let mut count = 0;
            self.each_round(task, (*host, *chance), context, |run, context, chance| {
                let item = match (context.variables.parameters.last(), include.name.place()) {
                    (Some(VariableLayer::Known(item)), Some(place)) => item.json(place).as_str().to_owned(),
                    _ => String::new(),
                };
                count += 1;
                run.budget.spend(item.len() / 16);
                let number = *numbers.entry((count, item)).or_insert(groups.len());
                if number == groups.len() {
                    run.spend(STEPS_OF_TASK + context.size());
                    groups.push((
                        TaskContext { variables: context.variables.clone(), ..outer.clone() },
                        Vec::new(),
                    ));
                }
                groups.get_mut(number).into_iter().for_each(|(_, hosts)| hosts.push((*host, chance)));
            });
        }
        for (mut context, hosts) in groups {
            context.variables.parameters.extend(task.get("vars").map(layer));
            // Old releases take `include: tasks.yml id=1`.
            if !include.module.follows(&include.options) {
                context.variables.parameters.push(layer(&include.options).doubted());
            }
            self.include(
                task,
                include,
                &hosts,
                context.within(include.option(&["apply"]).unwrap_or(&JinjaValue::Null)),
            );
        }
    }

    fn include(
        &mut self,
        written: &JinjaValue,
        include: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: TaskContext,
    ) {
        let is_role = matches!(include.module, AnsibleModule::ImportRole | AnsibleModule::IncludeRole);
        let mut targets: Vec<([String; 2], Vec<_>)> = Vec::new();
        for (host, chance) in hosts {
            if !self.spend(STEPS_OF_ROUND + targets.len() / 4) {
                return;
            }
            let text = |names: &[&str]| {
                Some(self.text(*host, &context, include.option(names)?)?.as_str().to_owned())
            };
            let target = [
                text(&["", "file", "name", "role"]).unwrap_or_default(),
                text(&["tasks_from"]).unwrap_or_else(|| "main".to_owned()),
            ];
            match targets.iter_mut().find(|(known, _)| *known == target) {
                Some((_, hosts)) => hosts.push((*host, *chance)),
                None => targets.push((target, vec![(*host, *chance)])),
            }
        }
        for ([name, first], mut hosts) in targets {
            if is_role {
                let Some(role) = self.included_role(written, include, &name) else { continue };
                // The play has shared those that it imports itself.
                let is_shared = include.module == AnsibleModule::ImportRole
                    && context.files.is_empty()
                    && include.option(&["name"]).and_then(JinjaValue::as_str).is_some();
                if self.is_public(include) && !is_shared {
                    self.share(&role);
                }
                self.progress.add_handlers(&role);
                self.role(&role, &first, &hosts, &context);
                continue;
            }

            let mut files = self.find(&context, "tasks", &name);
            if path::file_name(&name).contains(HOLE) {
                hosts = at_most(TaskCertainty::Perhaps, &hosts);
                files.retain(|file| !path::file_name(file).starts_with("main."));
                prefer_yaml(&mut files);
            } else if files.len() > 1 {
                hosts = at_most(TaskCertainty::Perhaps, &hosts);
            } else if files.is_empty() {
                let missing = [self.missing(&context, "tasks", &name)];
                hosts.iter().for_each(|(host, _)| self.add_layers(*host, &missing));
            }
            let is_guess = path::file_name(&name).contains(HOLE) || files.len() > 1;
            self.guess_if(is_guess, |run| {
                files.iter().for_each(|file| run.file(file, &hosts, context.clone()))
            });
        }
    }

    pub(super) fn included_role(
        &mut self,
        written: &JinjaValue,
        include: &AnsibleTask<'_>,
        name: &str,
    ) -> Option<AnsibleRole> {
        let files = JinjaValue::map(
            include.options.entries().filter(|(key, _)| key.source().ends_with("s_from")).cloned(),
        );
        let name = JinjaValue::string(name, include.name.place()?);
        let role = RoleReader::new(self.repository, &self.home, self.budget).one(&name, &files, 0);
        if role.folder.is_none() {
            self.share(&role);
        }
        Some(AnsibleRole {
            may_repeat: include.option(&["allow_duplicates"]).and_then(JinjaValue::truth) != Some(false),
            included_with: Some(written.get("vars").cloned().unwrap_or(JinjaValue::Null)),
            ..role
        })
    }

    /// Does the play see the variables of the role that this task names?
    pub(super) fn is_public(&self, include: &AnsibleTask<'_>) -> bool {
        let default = include.module == AnsibleModule::ImportRole && !self.config.has_private_roles;
        include.option(&["public"]).and_then(JinjaValue::truth).unwrap_or(default)
    }
}

/// The same hosts for tasks that may not run.
pub(super) fn at_most(limit: TaskCertainty, hosts: &TaskHosts) -> Vec<(usize, TaskCertainty)> {
    hosts.iter().map(|(host, chance)| (*host, limit.min(*chance))).collect()
}
