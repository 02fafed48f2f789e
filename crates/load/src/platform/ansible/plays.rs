//! The plays of a playbook: their hosts, their variables and their batches.

use super::progress::PlayProgress;
use super::roles::RoleReader;
use super::run::{PlaybookRun, STEPS_OF_ROUND, TaskContext};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use super::variables::{PlayVariables, VariableLayer};
use super::{batches, patterns};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue, TracedText};

/// The hosts of a play.
#[derive(Default)]
struct Chosen {
    certain: Vec<usize>,
    /// It may be for these, too.
    possible: Vec<usize>,
    /// It is for no others than the certain ones, not even outside of the inventory.
    is_complete: bool,
}

impl PlaybookRun<'_, '_, '_> {
    pub(super) fn playbook(&mut self, file: &str, context: &TaskContext) {
        let plays = self.repository.value(file);
        for play in plays.listed() {
            match imported(play, file) {
                _ if !self.enter(self.world.hosts.len(), context) => return,
                Some(other) => self.playbook(&other, &context.within(play)),
                None => {
                    if self.home != path::parent(file) {
                        path::parent(file).clone_into(&mut self.home);
                        self.read_written_variables();
                    }
                    self.play(play, context);
                }
            }
        }
    }

    fn play(&mut self, play: &JinjaValue, imports: &TaskContext) {
        let mut context = imports.within(play);
        // The variables of `import_playbook` become those of the play, and the outermost count most.
        let mut own = Vec::from_iter(context.variables.own.drain(..).rev());
        let prompts = play.get("vars_prompt").into_iter().flat_map(JinjaValue::listed);
        let prompts = prompts.filter_map(|prompt| prompt.get("name"));
        own.push(VariableLayer::Known(JinjaValue::map(
            prompts.map(|name| (name.clone(), self.answer(name))),
        )));
        self.play = PlayVariables { own, ..PlayVariables::default() };
        self.progress = PlayProgress { handlers: play.get("handlers").cloned(), ..PlayProgress::default() };
        self.world.hosts.iter_mut().for_each(|host| host.of_play.clear());

        let Chosen { certain, possible, is_complete } = self.hosts_of(play);
        let numbers = [certain, possible.clone()].concat();
        let Some(first) = numbers.first() else { return };
        let is_ordered = is_complete && play.get("order").is_none_or(|order| order.source() == "inventory");
        let strategy = play.get("strategy").map(JinjaValue::source).or(self.config.strategy.as_deref());
        let is_linear = strategy.is_none_or(|name| name.ends_with("linear"));
        self.play.is_in_order = is_ordered && is_linear;
        let all = if is_ordered { self.names(&numbers) } else { JinjaValue::Unknown };
        self.play.special.extend([("ansible_play_hosts_all", all.clone()), ("ansible_play_hosts", all)]);

        let roles = RoleReader::new(self.repository, &self.home, self.budget).all(play.get("roles"), 0);
        for role in &roles {
            self.progress.add_handlers(role);
            if !self.config.has_private_roles {
                self.share(role);
            }
        }
        self.share_imported(play);
        self.read_vars_files(play, &numbers, &context);

        let serial = match play.get("serial") {
            None => JinjaValue::Null,
            Some(serial) if is_ordered => {
                self.evaluate(*first, &context, |evaluator| evaluator.value(serial))
            }
            _ => JinjaValue::Unknown,
        };
        for batch in batches::of(&numbers, &serial) {
            let names =
                if is_ordered && batch.is_exact { self.names(batch.hosts) } else { JinjaValue::Unknown };
            self.play.special.extend([("ansible_play_batch", names.clone()), ("play_hosts", names)]);
            // With other strategies, `run_once` runs on every host.
            self.play.is_exact_batch = batch.is_exact && is_linear;
            self.play.batch = batch.hosts.to_vec();

            let chance = |host: &usize| {
                if possible.binary_search(host).is_ok() {
                    TaskCertainty::Unfollowed
                } else {
                    TaskCertainty::Always
                }
            };
            let hosts = Vec::from_iter(batch.hosts.iter().map(|host| (*host, chance(host))));
            for part in ["pre_tasks", "tasks", "post_tasks"] {
                if part == "tasks" {
                    roles.iter().for_each(|role| self.role(role, "main", &hosts, &context));
                }
                self.tasks(play.get(part), &hosts, &context);
                self.flush_handlers(&hosts, &context);
            }
        }
        let left = std::mem::take(&mut self.progress.left_play);
        self.close(left);
    }

    /// Even the tasks before `import_role` see the variables of that role.
    fn share_imported(&mut self, entry: &JinjaValue) {
        let lists = ["pre_tasks", "tasks", "post_tasks", "block", "rescue", "always"];
        for written in lists.into_iter().filter_map(|key| entry.get(key)).flat_map(JinjaValue::listed) {
            if !self.spend(1) {
                return;
            }
            self.share_imported(written);
            if let Some(task) = AnsibleTask::with(written, |key, _| {
                key.ends_with("import_role").then_some(AnsibleModule::ImportRole)
            }) && self.is_public(&task)
                && let Some(name) = task.option(&["name"]).and_then(JinjaValue::as_str)
                && let Some(role) = self.included_role(written, &task, name)
            {
                self.share(&role);
            }
        }
    }

    fn read_vars_files(&mut self, play: &JinjaValue, hosts: &[usize], context: &TaskContext) {
        for file in play.get("vars_files").into_iter().flat_map(JinjaValue::listed) {
            for host in hosts {
                if !self.spend(STEPS_OF_ROUND) {
                    return;
                }
                let layers = self.variables_in(*host, context, file, TaskCertainty::Always);
                if let Some(own) = self.world.hosts.get_mut(*host) {
                    own.of_play.extend(layers);
                }
            }
        }
    }

    fn names(&self, hosts: &[usize]) -> JinjaValue {
        JinjaValue::list(
            hosts.iter().filter_map(|host| Some(self.world.hosts.get(*host)?.name.clone().into())),
        )
    }

    /// What the user types at a prompt, which is the same for all hosts.
    fn answer(&self, name: &JinjaValue) -> JinjaValue {
        let (Some(_), Some(place)) = (&self.world.rehearsal, name.place()) else {
            return JinjaValue::Unknown;
        };
        TracedText::hole(place).into()
    }

    fn hosts_of(&self, play: &JinjaValue) -> Chosen {
        let Some(written) = play.get("hosts") else { return Chosen::default() };
        let inventory = &self.world.inventory;
        let any = || Chosen { possible: (0..inventory.hosts.len()).collect(), ..Chosen::default() };
        if inventory.unlisted.is_some() && !address::is_loopback(written.source()) {
            let group = inventory.group(written.source());
            return group
                .map_or_else(any, |group| Chosen { certain: group.hosts.clone(), ..Chosen::default() });
        }
        if let Some(likely) = &inventory.likely
            && likely.pattern == written.source()
        {
            return Chosen { certain: likely.hosts.clone(), possible: Vec::new(), is_complete: true };
        }
        self.matching(written).unwrap_or_else(any)
    }

    fn matching(&self, written: &JinjaValue) -> Option<Chosen> {
        let pattern = JinjaEvaluator::new(&self.play, self.budget).value(written);
        let pattern = pattern.listed().iter().map(JinjaValue::as_str).collect::<Option<Vec<_>>>()?;
        let pattern = pattern.join(if pattern.iter().any(|part| part.contains(',')) { "," } else { ":" });
        if let Some(only) = self.host(&pattern) {
            return Some(Chosen { certain: vec![only], possible: Vec::new(), is_complete: true });
        }

        let inventory = &self.world.inventory;
        let certain = patterns::hosts(inventory, &pattern, self.budget)?;
        let is_named = |group: &String| {
            let mut names = pattern.split([',', ':', '&', '!', '[', ' ']).filter(|name| !name.is_empty());
            names.any(|name| inventory.may_mean(group, name))
        };
        if !self.world.open_groups.iter().any(is_named) {
            return Some(Chosen { certain, possible: Vec::new(), is_complete: !inventory.is_open });
        }
        // A host that joins a group may then drop out.
        if pattern.contains('!') {
            return None;
        }

        let known: HashSet<usize> = certain.iter().copied().collect();
        let hosts = self.world.hosts.iter().enumerate();
        let possible =
            hosts.filter(|(number, host)| !known.contains(number) && host.may_join.iter().any(is_named));
        Some(Chosen { certain, possible: possible.map(|(number, _)| number).collect(), is_complete: false })
    }
}

/// The playbook that an entry of the one in `file` imports.
pub(super) fn imported(entry: &JinjaValue, file: &str) -> Option<String> {
    let (_, name) = entry.entries().find(|(key, _)| key.source().ends_with("import_playbook"))?;
    Some(path::join(path::parent(file), name.source()))
}
