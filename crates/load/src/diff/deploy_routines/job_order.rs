//! Reads how a job of a pipeline or a Taskfile runs: after which jobs, with which templates, and on which runner.

use super::step::CallKind;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, has_disposable_docker};
use crate::shared::yaml::yaml_fields::node_at_path;
use crate::shared::yaml::yaml_parts::mapping_pairs;
use kraftlint_reading::yaml::NodeId;

/// The keys that choose the machine of a job.
const RUNNER_KEYS: [&str; 2] = ["runs-on", "tags"];

/// The keys that decide whether a job runs.
const CONDITION_KEYS: [&str; 5] = ["except", "if", "only", "rules", "when"];

/// The stages of GitLab if the pipeline lists none.
const DEFAULT_STAGES: [&str; 3] = ["build", "test", "deploy"];

/// A job, task or template that runs as part of another job.
pub(super) struct JobCall<'t> {
    /// The item of `cmds` that makes the call, or the span of the whole job if the call precedes all of its commands.
    pub(super) place: Span,
    pub(super) name: &'t str,
    pub(super) kind: CallKind,
}

/// Returns what a job runs besides its own commands: a Taskfile's `deps` and `task:` items, and GitLab's templates.
pub(super) fn job_calls<'t>(tree: &'t YamlTree, routine: &Routine) -> Vec<JobCall<'t>> {
    let Some(job) = Job::find(tree, routine) else { return Vec::new() };

    let mut calls = Vec::new();
    for name in job.names_in("deps") {
        calls.push(JobCall { place: routine.place, name, kind: CallKind::Prerequisite });
    }
    for name in job.templates() {
        calls.push(JobCall { place: routine.place, name, kind: CallKind::Command { arguments: None } });
    }
    for &item in job.get("cmds").map(|commands| tree.items(commands)).unwrap_or_default() {
        if let Some(name) = node_at_path(tree, item, &["task"]).and_then(|name| tree.str(name)) {
            calls.push(JobCall { place: tree.span(item), name, kind: CallKind::Command { arguments: None } });
        }
    }
    calls
}

/// Returns the names of the jobs that always run before this job, on the same kind of runner. The earliest comes first.
pub(super) fn earlier_jobs<'t>(tree: &'t YamlTree, routine: &Routine) -> Vec<&'t str> {
    let Some(job) = Job::find(tree, routine) else { return Vec::new() };
    let mut names =
        if job.get("needs").is_some() { job.transitive_needs() } else { job.jobs_in_earlier_stages() };
    names.retain(|name| {
        *name != routine.name && job.sibling(name).is_some_and(|earlier| earlier.runs_along_with(&job))
    });
    names
}

/// Returns `true` if a job has a Docker engine of its own, so that its containers end with the job.
pub(super) fn is_on_hosted_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    if !by_name::is_yaml(reader.sources.name(routine.file)) {
        return false;
    }
    let tree = reader.yaml(routine.file);
    Job::find(&tree, routine).is_some_and(|job| has_disposable_docker(&tree, job.node))
}

/// A job of a pipeline, or a task of a Taskfile.
struct Job<'t> {
    tree: &'t YamlTree,
    /// The root of the job's YAML document.
    root: NodeId,
    /// The mapping that contains all jobs.
    all_jobs: NodeId,
    node: NodeId,
}

impl<'t> Job<'t> {
    /// Returns the job that `routine` was read from, or `None` for a shared part of a pipeline, such as `.template` or `default`.
    fn find(tree: &'t YamlTree, routine: &Routine) -> Option<Job<'t>> {
        if routine.is_job_template() {
            return None;
        }
        tree.documents().iter().find_map(|&root| {
            // GitLab has its jobs at the top level.
            let all_jobs =
                node_at_path(tree, root, &["jobs"]).or(node_at_path(tree, root, &["tasks"])).unwrap_or(root);
            Some(Job { tree, root, all_jobs, node: node_at_path(tree, all_jobs, &[&routine.name])? })
        })
    }

    fn get(&self, key: &str) -> Option<NodeId> {
        node_at_path(self.tree, self.node, &[key])
    }

    /// Returns the job with this name in the same pipeline.
    fn sibling(&self, name: &str) -> Option<Job<'t>> {
        Some(Job { node: node_at_path(self.tree, self.all_jobs, &[name])?, ..*self })
    }

    /// Returns `true` if this job has the same runner as `later`, and no condition that `later` lacks.
    fn runs_along_with(&self, later: &Job<'_>) -> bool {
        let has_same_value = |key: &&str| self.compact_source(key) == later.compact_source(key);
        RUNNER_KEYS.iter().all(has_same_value)
            && CONDITION_KEYS.iter().all(|key| self.get(key).is_none() || has_same_value(key))
    }

    /// Returns the names under `key`, as in `needs: a`, `needs: [a, b]` or `needs: [{job: a}]`.
    fn names_in(&self, key: &str) -> Vec<&'t str> {
        let Some(value) = self.get(key) else { return Vec::new() };
        let tree = self.tree;
        let name_of_item = |item: &NodeId| {
            tree.str(
                node_at_path(tree, *item, &["job"]).or(node_at_path(tree, *item, &["task"])).unwrap_or(*item),
            )
        };
        tree.items_or_self(&value).iter().filter_map(name_of_item).collect()
    }

    /// Returns the jobs that this job needs, directly or through others. The most distant comes first.
    fn transitive_needs(&self) -> Vec<&'t str> {
        let mut visited = HashSet::default();
        let mut names = self.names_in("needs");
        names.retain(|name| visited.insert(*name));

        // `names` is also the queue of a breadth-first search.
        let mut next_index = 0;
        while let Some(name) = names.get(next_index) {
            let needs = self.sibling(name).map(|job| job.names_in("needs")).unwrap_or_default();
            names.extend(needs.into_iter().filter(|name| visited.insert(*name)));
            next_index += 1;
        }
        names.reverse();
        names
    }

    /// Returns the jobs in the GitLab stages before this job's stage, sorted by stage and then by name.
    fn jobs_in_earlier_stages(&self) -> Vec<&'t str> {
        let Some(own_stage) = self.stage() else { return Vec::new() };
        let mut stages = Job { node: self.root, ..*self }.names_in("stages");
        if stages.is_empty() {
            stages = DEFAULT_STAGES.to_vec();
        }
        let earlier_stage_indices: HashMap<&str, usize> =
            stages.into_iter().take_while(|stage| *stage != own_stage).zip(0..).collect();

        let mut jobs = Vec::new();
        for &(key, node) in mapping_pairs(self.tree, self.all_jobs) {
            let job = Job { node, ..*self };
            // A name such as `.deploy` belongs to a template, which does not run by itself.
            if let Some(name) = self.tree.str(key)
                && !name.starts_with('.')
                && let Some(&stage_index) = job.stage().and_then(|stage| earlier_stage_indices.get(stage))
            {
                jobs.push((stage_index, name));
            }
        }
        distinct(jobs).into_iter().map(|(_, name)| name).collect()
    }

    fn stage(&self) -> Option<&'t str> {
        self.names_in("stage").pop()
    }

    /// Returns the parts of a GitLab pipeline from which this job inherits commands that run before its own.
    ///
    /// A template with an `after_script`, or with a script that the job overrides, is left out.
    fn templates(&self) -> Vec<&'t str> {
        let mut names = self.names_in("extends");
        // The job's own `before_script` replaces the default one, and `inherit` may switch the defaults off.
        let inherits_defaults = self.get("before_script").is_none() && self.get("inherit").is_none();
        if inherits_defaults {
            names.splice(0..0, ["default", "before_script"]);
        }
        names.retain(|name| {
            self.sibling(name).is_some_and(|template| self.runs_whole_template_first(&template))
        });
        names
    }

    /// Returns `true` if `template` has no `after_script`, and this job overrides none of its scripts.
    fn runs_whole_template_first(&self, template: &Job<'_>) -> bool {
        let is_overridden = |key: &&str| template.get(key).is_some() && self.get(key).is_some();
        template.get("after_script").is_none() && !["before_script", "script"].iter().any(is_overridden)
    }

    /// Returns the source text of the value of `key`, without white space.
    fn compact_source(&self, key: &str) -> Option<String> {
        let value = self.tree.resolve(self.get(key)?)?;
        Some(self.tree.source().get(self.tree.span(value).range())?.split_whitespace().collect())
    }
}
