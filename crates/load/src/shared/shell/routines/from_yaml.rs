//! Builds routines from the commands in YAML files, such as CI pipelines, Taskfiles, playbooks and manifests.

use std::rc::Rc;

use super::routine::{Routine, RoutinePurpose, name_has_any_word};
use super::session::{RoutineStep, ShellSession, StepForm};
use crate::shared::yaml::yaml_fields::{node_at_path, nodes_below};
use crate::shared::yaml::yaml_parts::{is_command_key, mapping_pairs};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::HOLE;
use kraftlint_reading::words::contains_any;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

/// The key paths that set the working directory in GitHub workflows and Taskfiles.
const WORKING_DIRECTORY_PATHS: [&[&str]; 3] =
    [&["working-directory"], &["defaults", "run", "working-directory"], &["dir"]];

/// The keys of a job that may select Docker-in-Docker.
const RUNNER_KEYS: [&str; 5] = ["extends", "image", "runs-on", "services", "tags"];

/// Returns a routine for each job of each document, and one more for any commands of a document that are outside its jobs.
pub(crate) fn from_yaml_documents(sources: &Sources, tree: &YamlTree) -> Vec<Routine> {
    let mut finder = StepFinder { tree, steps_by_value: HashMap::default() };
    let mut routines = Vec::new();
    for &root in tree.documents() {
        let folder = working_directory(tree, root).unwrap_or_default();
        let defaults = ShellSession { origin: CommandOrigin::Job, folder, ..ShellSession::default() };

        // GitHub has `jobs`, a Taskfile has `tasks`, and GitLab's jobs are at the top level.
        let jobs =
            node_at_path(tree, root, &["jobs"]).or(node_at_path(tree, root, &["tasks"])).unwrap_or(root);
        for &(key, job) in mapping_pairs(tree, jobs) {
            routines.push(finder.job_routine(sources, key, job, &defaults));
        }

        let task_defaults = ShellSession { origin: CommandOrigin::Task, ..defaults };
        let shells = finder.sessions_below(root, Some(jobs), task_defaults);
        if !shells.is_empty() {
            let whole_file = Routine::new(sources, tree.file(), "", RoutinePurpose::Unknown);
            routines.push(Routine { shells, ..whole_file });
        }
    }
    routines
}

/// Returns `true` if the containers that `job` starts end with the job.
///
/// That holds for Docker-in-Docker and GitHub's Ubuntu runners, unless the job seems to reach the Docker daemon of another machine.
pub(crate) fn has_disposable_docker(tree: &YamlTree, job: NodeId) -> bool {
    let mut runner_settings = RUNNER_KEYS.iter().filter_map(|key| node_at_path(tree, job, &[key]));
    if runner_settings.any(|setting| mentions_any(tree, setting, &["dind"])) {
        // Docker-in-Docker itself needs `DOCKER_HOST`, so that variable does not point to another machine here.
        return !mentions_any(tree, job, &["ssh", "--context"]);
    }

    let runner =
        node_at_path(tree, job, &["runs-on"]).and_then(|runner| tree.str(runner)).unwrap_or_default();
    runner.starts_with("ubuntu-") && !mentions_any(tree, job, &["ssh", "--context", "DOCKER_HOST"])
}

/// Returns `true` if a job of GitHub or GitLab deploys to an `environment` that is not for development, tests or reviews.
fn has_lasting_environment(tree: &YamlTree, job: NodeId) -> bool {
    let environment =
        node_at_path(tree, job, &["environment", "name"]).or(node_at_path(tree, job, &["environment"]));
    environment.and_then(|name| tree.str(name)).is_some_and(|name| {
        !by_name::is_for_development(name) && !name_has_any_word(name, &["preview", "review"])
    })
}

/// Returns `true` if a key or scalar at or below `root` contains one of `words`.
fn mentions_any(tree: &YamlTree, root: NodeId, words: &[&str]) -> bool {
    nodes_below(tree, vec![root]).any(|node| tree.str(node).is_some_and(|text| contains_any(text, words)))
}

/// Finds the steps of one file.
struct StepFinder<'t> {
    tree: &'t YamlTree,
    /// The step for each value so far. All aliases of a value share one step, so that it is parsed once.
    steps_by_value: HashMap<NodeId, Rc<RoutineStep>>,
}

impl StepFinder<'_> {
    /// Builds the routine for the entry `key: job`. Unless its name says otherwise, it is a test if its containers end with the job.
    fn job_routine(
        &mut self,
        sources: &Sources,
        key: NodeId,
        job: NodeId,
        defaults: &ShellSession,
    ) -> Routine {
        let tree = self.tree;
        let name = tree.str(key).unwrap_or_default();

        let mut shells = self.sessions_below(job, None, session_under_key(defaults, name));
        // The entry may itself hold commands, like GitLab's top-level `before_script`.
        if let Some(step) = self.step(key, job) {
            shells.push(ShellSession { steps: vec![step], ..defaults.clone() });
        }

        let default_purpose =
            if has_disposable_docker(tree, job) { RoutinePurpose::Test } else { RoutinePurpose::Unknown };
        let place = tree.span(key).cover(tree.span(job));
        let mut routine =
            Routine { place, shells, ..Routine::new(sources, tree.file(), name, default_purpose) };
        routine.is_declared_deployment |= has_lasting_environment(tree, job);
        routine
    }

    /// Returns a session for each mapping at or below `root` that has commands, in document order.
    ///
    /// The mapping `skipped` and everything below it are left out.
    fn sessions_below(
        &mut self,
        root: NodeId,
        skipped: Option<NodeId>,
        defaults: ShellSession,
    ) -> Vec<ShellSession> {
        let tree = self.tree;
        let mut sessions = Vec::new();
        let mut stack = vec![(root, defaults)];
        while let Some((node, outer)) = stack.pop() {
            if let YamlKind::Sequence(items) = tree.kind(node) {
                stack.extend(items.iter().rev().map(|item| (*item, outer.clone())));
            }
            let entries = mapping_pairs(tree, node);
            if entries.is_empty() || Some(node) == skipped {
                continue;
            }

            let mut session = session_for_mapping(tree, node, &outer);
            // The `if` of a job decides whether the whole routine runs, so it does not make single sessions optional.
            if node != root
                && let Some(condition) = node_at_path(tree, node, &["if"])
            {
                session.conditions.push(Rc::from(tree.str(condition).unwrap_or_default()));
            }
            // Only values that are not scalars can contain further mappings. They are pushed in reverse to keep the document order.
            for (key, value) in entries.iter().rev().filter(|(_, value)| tree.str(*value).is_none()) {
                stack.push((*value, session_under_key(&session, tree.str(*key).unwrap_or_default())));
            }

            let steps = self.steps_in_run_order(entries);
            if !steps.is_empty() {
                sessions.push(ShellSession { steps, ..session });
            }
        }
        sessions
    }

    /// Returns the steps among the `entries` of a mapping. GitLab runs `before_script` first, wherever it is written.
    fn steps_in_run_order(&mut self, entries: &[(NodeId, NodeId)]) -> Vec<Rc<RoutineStep>> {
        let (before_script, rest): (Vec<_>, Vec<_>) =
            entries.iter().copied().partition(|(key, _)| self.tree.str(*key) == Some("before_script"));
        before_script.into_iter().chain(rest).filter_map(|(key, value)| self.step(key, value)).collect()
    }

    /// Returns the step for a mapping entry, or `None` if its key does not hold commands.
    fn step(&mut self, key: NodeId, value: NodeId) -> Option<Rc<RoutineStep>> {
        let tree = self.tree;
        let key = tree.str(key).filter(|key| is_command_key(key))?;
        let step = self.steps_by_value.entry(tree.resolve(value)?).or_insert_with(|| {
            let items = tree.items_or_self(&value).iter().filter_map(|item| tree.text(*item)).collect();
            // A list holds the words of one command, as in `command: [sh, run.sh]`, except under the keys that list whole commands.
            let has_lines = !tree.is_sequence(value)
                || key.ends_with("script")
                || matches!(key, "cmds" | "commands" | "runcmd");
            RoutineStep::new(items, if has_lines { StepForm::Lines } else { StepForm::Words })
        });
        Some(Rc::clone(step))
    }
}

/// Returns a session without steps for the commands in `mapping`, such as a job or a step, which is nested in `outer`.
fn session_for_mapping(tree: &YamlTree, mapping: NodeId, outer: &ShellSession) -> ShellSession {
    ShellSession {
        origin: outer.origin,
        folder: working_directory(tree, mapping).unwrap_or_else(|| outer.folder.clone()),
        conditions: outer.conditions.clone(),
        // The inputs of an SSH action have `host` next to `script`.
        is_remote: tree.get(mapping, "host").is_some(),
        ..ShellSession::default()
    }
}

/// Returns a copy of `outer` for the value of `key`. Some keys show that the commands below them run in a container.
fn session_under_key(outer: &ShellSession, key: &str) -> ShellSession {
    let origin = match key {
        // `data` holds the scripts of a ConfigMap.
        "containers" | "initContainers" | "data" => CommandOrigin::Container,
        "post_start" => CommandOrigin::Hook,
        _ => outer.origin,
    };
    ShellSession { origin, ..outer.clone() }
}

/// Returns the working directory that `mapping` sets, with a hole in place of each `$`.
fn working_directory(tree: &YamlTree, mapping: NodeId) -> Option<String> {
    let folder =
        WORKING_DIRECTORY_PATHS.iter().find_map(|keys| tree.str(node_at_path(tree, mapping, keys)?))?;
    Some(folder.replace('$', &HOLE.to_string()))
}
