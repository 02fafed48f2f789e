//! What a pipeline or a Taskfile runs for a job besides the job's own commands.

use super::step::CallKind;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, has_own_docker};
use crate::shared::yaml::yaml_fields::at;
use crate::shared::yaml::yaml_parts::pairs;
use kraftlint_reading::yaml::NodeId;

/// The keys that choose the machine of a job.
const FOR_RUNNER: [&str; 2] = ["runs-on", "tags"];

/// The keys that decide whether a job runs.
const CONDITIONS: [&str; 5] = ["except", "if", "only", "rules", "when"];

/// The stages of GitLab if the pipeline lists none.
const DEFAULT_STAGES: [&str; 3] = ["build", "test", "deploy"];

struct Job<'t> {
    tree: &'t YamlTree,
    root: NodeId,
    /// The mapping with all jobs.
    list: NodeId,
    node: NodeId,
}

/// The names of the routines that run for this one, each with the place before which it runs.
pub(super) fn calls_of<'t>(tree: &'t YamlTree, routine: &Routine) -> Vec<(Span, &'t str, CallKind)> {
    let Some(job) = Job::of(tree, routine) else { return Vec::new() };
    let mut calls = Vec::new();
    calls.extend(job.names_in("deps").into_iter().map(|name| (routine.place, name, CallKind::Prerequisite)));
    calls.extend(job.templates().into_iter().map(|name| (routine.place, name, CallKind::Command(None))));
    for item in job.get("cmds").map_or(&[][..], |commands| tree.items(commands)) {
        let task = at(tree, *item, &["task"]).and_then(|name| tree.str(name));
        calls.extend(task.map(|name| (tree.span(*item), name, CallKind::Command(None))));
    }
    calls
}

/// The names of the jobs that run before this one, whenever it does, and on the same kind of runner. The earliest comes first.
pub(super) fn earlier_jobs<'t>(tree: &'t YamlTree, routine: &Routine) -> Vec<&'t str> {
    let Some(job) = Job::of(tree, routine) else { return Vec::new() };
    let mut names = if job.get("needs").is_some() { job.all_needed() } else { job.in_earlier_stages() };
    names.retain(|name| {
        let Some(other) = job.other(name).filter(|_| *name != routine.name) else { return false };
        let is_same = |key: &&str| other.written(key) == job.written(key);
        FOR_RUNNER.iter().all(is_same)
            && CONDITIONS.iter().all(|key| other.get(key).is_none() || is_same(key))
    });
    names
}

/// Do the containers of this job end with it, whatever its name says?
pub(super) fn is_on_hosted_runner(tree: &YamlTree, routine: &Routine) -> bool {
    Job::of(tree, routine).is_some_and(|job| has_own_docker(tree, job.node))
}

/// The `environment` to which a job of GitHub or GitLab deploys.
pub(super) fn environment<'t>(tree: &'t YamlTree, routine: &Routine) -> Option<&'t str> {
    let value = Job::of(tree, routine)?.get("environment")?;
    tree.str(at(tree, value, &["name"]).unwrap_or(value))
}

impl<'t> Job<'t> {
    fn of(tree: &'t YamlTree, routine: &Routine) -> Option<Job<'t>> {
        let job = tree.documents().iter().find_map(|&root| {
            let list = at(tree, root, &["jobs"]).or(at(tree, root, &["tasks"])).unwrap_or(root);
            Some(Job { tree, root, list, node: at(tree, list, &[&routine.name])? })
        });
        job.filter(|_| !routine.is_shared())
    }

    fn get(&self, key: &str) -> Option<NodeId> {
        at(self.tree, self.node, &[key])
    }

    fn other(&self, name: &str) -> Option<Job<'t>> {
        Some(Job { node: at(self.tree, self.list, &[name])?, ..*self })
    }

    /// The names in `needs: a`, `needs: [a, b]` or `needs: [{job: a}]`.
    fn names_in(&self, key: &str) -> Vec<&'t str> {
        let (tree, Some(value)) = (self.tree, self.get(key)) else { return Vec::new() };
        let name = |item: &NodeId| {
            tree.str(at(tree, *item, &["job"]).or(at(tree, *item, &["task"])).unwrap_or(*item))
        };
        tree.listed(&value).iter().filter_map(name).collect()
    }

    /// The jobs that it needs, directly or through others.
    fn all_needed(&self) -> Vec<&'t str> {
        let (mut names, mut seen) = (self.names_in("needs"), HashSet::default());
        names.retain(|name| seen.insert(*name));
        let mut next = 0;
        while let Some(name) = names.get(next) {
            let needs = self.other(name).map(|job| job.names_in("needs")).unwrap_or_default();
            names.extend(needs.into_iter().filter(|name| seen.insert(*name)));
            next += 1;
        }
        names.reverse();
        names
    }

    fn in_earlier_stages(&self) -> Vec<&'t str> {
        let Some(own) = self.names_in("stage").pop() else { return Vec::new() };
        let mut stages = Job { node: self.root, ..*self }.names_in("stages");
        if stages.is_empty() {
            stages = DEFAULT_STAGES.to_vec();
        }

        let earlier: HashMap<&str, usize> =
            stages.into_iter().take_while(|stage| *stage != own).zip(0..).collect();

        let mut jobs = Vec::new();
        for &(key, node) in pairs(self.tree, self.list) {
            let name = self.tree.str(key).filter(|name| !name.starts_with('.'));
            let stage = Job { node, ..*self }.names_in("stage").pop().and_then(|stage| earlier.get(stage));
            jobs.extend(stage.copied().zip(name));
        }
        distinct(jobs).into_iter().map(|(_, name)| name).collect()
    }

    /// The parts of a GitLab pipeline from which this job inherits commands that run before its own.
    fn templates(&self) -> Vec<&'t str> {
        let mut names = self.names_in("extends");
        if self.get("before_script").is_none() && self.get("inherit").is_none() {
            names.splice(0..0, ["default", "before_script"]);
        }
        names.retain(|name| {
            let Some(template) = self.other(name) else { return false };
            let is_replaced = |key: &&str| template.get(key).is_some() && self.get(key).is_some();
            template.get("after_script").is_none() && !["before_script", "script"].iter().any(is_replaced)
        });
        names
    }

    /// The value of a key as the file has it, without white space.
    fn written(&self, key: &str) -> Option<String> {
        let value = self.tree.resolve(self.get(key)?)?;
        Some(self.tree.source().get(self.tree.span(value).range())?.split_whitespace().collect())
    }
}
