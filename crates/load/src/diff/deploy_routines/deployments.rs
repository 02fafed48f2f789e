//! Decides whether a routine is a deployment, whose commands must keep the data of the cluster.

use super::context::DeployContext;
use super::node_steps::{NodeSteps, StartStep};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use crate::shared::shell::routines::{Routine, RoutinePurpose, name_has_any_word, split_camel_case};
use by_name::CommandRunner;
use kraftlint_model::scripts::commands::CommandOrigin;

const TEARDOWN_WORDS: [&str; 5] = ["down", "shutdown", "stop", "undeploy", "uninstall"];

/// The words in a name that announce a deletion.
const RESET_WORDS: [&str; 9] =
    ["clear", "delete", "erase", "prune", "reinit", "remove", "reseed", "restore", "scratch"];

/// The words for tests and resets that also count at the start or the end of a longer word, as in `resetdb` or `loadtest`.
const TEST_AND_RESET_STEMS: [&str; 8] =
    ["bench", "clean", "purge", "reset", "smoke", "test", "tests", "wipe"];

/// The words that contain one of the [`TEST_AND_RESET_STEMS`] by chance.
const FALSE_STEM_MATCHES: [&str; 6] = ["attest", "contest", "fastest", "latest", "preset", "workbench"];

/// The words that suggest a test, unless the name also has a word for production.
const CHECK_WORDS: [&str; 6] = ["check", "ci", "coverage", "lint", "perf", "verify"];

const LOAD_TEST_FOLDERS: [&str; 5] = ["bench", "benchmark", "benchmarks", "loadtest", "perf"];

/// The texts in a pipeline which show that its runners are discarded after each job.
const TEMPORARY_RUNNER_MARKERS: [&str; 5] = ["dind", "macos-", "matrix.os", "vmImage", "windows-"];

/// The parts of a file path that identify a hosted CI service, whose runners are discarded after each job.
const HOSTED_PIPELINE_PATHS: [&str; 3] = [".circleci/", ".travis", "bitbucket-pipelines"];

/// Returns `true` if `routine`, which has these `starts` of the node, only removes it or tests it, and so may delete anything.
pub(super) fn is_teardown_or_test(
    node_steps: &NodeSteps<'_>,
    routine: &Routine,
    starts: &[StartStep<'_>],
) -> bool {
    if !starts.is_empty() {
        return starts.iter().all(|start| node_steps.is_torn_down_after(start))
            || (routine.purpose == RoutinePurpose::Test && node_steps.may_end_stopped());
    }
    let name = routine.own_name(&node_steps.cx.reader.sources);
    routine.purpose != RoutinePurpose::Deploy
        && (routine.purpose == RoutinePurpose::Reset
            || name_has_any_word(name, &TEARDOWN_WORDS)
            || node_steps.may_end_stopped())
}

/// Returns `true` if `routine`, which has these `starts` of the node, is a deployment.
///
/// It is one by its name or its `environment`. Otherwise, it is one unless it is a test, a reset, or a new script or target
/// that nothing calls.
pub(super) fn is_deployment(node_steps: &NodeSteps<'_>, routine: &Routine, starts: &[StartStep<'_>]) -> bool {
    let reader = node_steps.cx.reader;
    if routine.is_declared_deployment {
        return true;
    }

    let folder = path::file_name(path::parent(reader.sources.name(routine.file)));
    let is_test_or_reset = by_name::is_for_tests(folder)
        || LOAD_TEST_FOLDERS.contains(&folder)
        || is_test_or_reset_name(routine.own_name(&reader.sources))
        || (!starts.is_empty() && starts_disposable_copy(node_steps, routine, starts));
    if is_test_or_reset {
        return false;
    }
    // A new routine only matters if it deletes something, and the search for its callers is slow.
    let deletes_data = node_steps.steps.iter().any(|step| step.effect.deletes_data());
    !is_new_script_or_target(node_steps.cx, routine)
        || by_name::is_clearly_production(routine.own_name(&reader.sources))
        || (deletes_data && is_called(reader, routine))
}

/// Returns `true` if a routine that started a node in the earlier revision no longer exists.
pub(super) fn has_lost_routine(reader: &Reader<'_>, model: &Model) -> bool {
    let earlier_nodes = reader.options.earlier.into_iter().flat_map(|earlier| &earlier.model.nodes);
    let mut deploys = earlier_nodes.flat_map(|node| &node.deploy_effects.deploys);
    deploys.any(|deploy| !deploy.starts.is_empty() && !model.routines.contains(&deploy.routine))
}

/// Returns `true` for a name such as `loadtest.sh` or `remove-all`.
pub(super) fn is_test_or_reset_name(name: &str) -> bool {
    let name = split_camel_case(name);
    let has_stem = |word: &str| {
        starts_with_any(word, &TEST_AND_RESET_STEMS) || ends_with_any(word, &TEST_AND_RESET_STEMS)
    };
    let mut words = name.split(|c: char| !c.is_ascii_alphabetic());
    words.any(|word| has_stem(word) && !FALSE_STEM_MATCHES.contains(&word))
        || name_has_any_word(&name, &RESET_WORDS)
        || (name_has_any_word(&name, &CHECK_WORDS) && !by_name::is_clearly_production(&name))
}

/// Returns `true` if the node is started with an overlay for development, on a temporary runner, or only until the routine ends.
fn starts_disposable_copy(node_steps: &NodeSteps<'_>, routine: &Routine, starts: &[StartStep<'_>]) -> bool {
    let starts_locally = starts.iter().all(|start| start.step.hosts.is_empty());
    starts.iter().all(|start| start.step.target.is_for_development)
        || (starts_locally && has_temporary_runner(node_steps.cx.reader, routine))
        || node_steps.may_end_stopped()
}

/// Returns `true` if a routine is part of a pipeline whose file suggests that its runners are discarded after each job.
fn has_temporary_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    let is_pipeline =
        routine.shells.iter().any(|shell| matches!(shell.origin, CommandOrigin::Job | CommandOrigin::Task));
    is_pipeline
        && (reader.mentions(routine.file, &TEMPORARY_RUNNER_MARKERS)
            || contains_any(reader.sources.name(routine.file), &HOSTED_PIPELINE_PATHS))
}

/// Returns `true` for a script, target or playbook that the earlier revision does not have, under any name. A job runs as soon as
/// it exists.
fn is_new_script_or_target(cx: &DeployContext<'_>, routine: &Routine) -> bool {
    let reader = cx.reader;
    let file = reader.sources.name(routine.file);
    let is_job = match by_name::command_runner(file) {
        Some(runner) => runner == CommandRunner::Jenkins,
        None => by_name::is_yaml(file) && (by_name::has_commands(file) || !routine.is_task()),
    };
    let key = routine.key(&reader.sources);
    !is_job
        && !cx.has_lost_routine
        && reader.options.earlier.is_some_and(|earlier| !earlier.model.routines.contains(&key))
}

/// Returns `true` if another file names the script, or has a line such as `make TARGET` for the target.
///
/// This also finds the calls that cannot be followed, such as one in a crontab or in Python.
fn is_called(reader: &Reader<'_>, routine: &Routine) -> bool {
    let name = routine.own_name(&reader.sources);
    let is_call = |line: &str| {
        let mut words = line.split(|c: char| !is_variable_name_char(c) && !"-.:".contains(c));
        let is_runner = |word: &str| matches!(word, "just" | "make" | "npm" | "pnpm" | "task" | "yarn");
        (routine.name.is_empty() || words.any(is_runner)) && words.any(|word| word == name)
    };
    let own_file = reader.sources.name(routine.file);
    let may_call = |file: &str| {
        file != own_file && (by_name::is_source_code(file) || !by_name::is_prose_code_or_asset(file))
    };
    let mut contents =
        reader.files.listed(&may_call).into_iter().filter_map(|file| reader.content(&file).ok());
    contents.any(|content| {
        let is_code = |line: &&str| line.contains(name) && !line.trim_start().starts_with('#');
        content.as_str().contains(name) && content.as_str().lines().filter(is_code).any(is_call)
    })
}
