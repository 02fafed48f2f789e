//! Recognises routines that are not meant to keep a cluster's data, by their name, their runner or how they are triggered.
//!
//! This covers the routines whose purpose is not already known to be a test or a reset.

use super::job_order;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, name_has_any_word};
use kraftlint_model::scripts::commands::CommandOrigin;

/// The words in a routine's name that promise an empty cluster.
const EMPTY_CLUSTER_WORDS: [&str; 5] = ["erase", "reinit", "reseed", "restore", "scratch"];

/// The words that promise an empty cluster, unless the name also has one of the [`UPDATE_WORDS`].
const REMOVAL_WORDS: [&str; 4] = ["clear", "delete", "prune", "remove"];

/// The words which show that a removal is about something else, as in `upgrade-and-clear-cache.sh`.
const UPDATE_WORDS: [&str; 4] = ["deploy", "release", "update", "upgrade"];

/// The words for tests and resets that also count at the start or the end of a longer word, as in `resetdb` or `loadtest`.
const TEST_AND_RESET_STEMS: [&str; 8] =
    ["bench", "clean", "purge", "reset", "smoke", "test", "tests", "wipe"];

/// The words that contain one of the [`TEST_AND_RESET_STEMS`] by chance.
const FALSE_STEM_MATCHES: [&str; 6] = ["attest", "contest", "fastest", "latest", "preset", "workbench"];

const LOAD_TEST_FOLDERS: [&str; 5] = ["bench", "benchmark", "benchmarks", "loadtest", "perf"];

/// The words that suggest a check, or a cluster on a developer's machine. A sign of production overrules them.
const TRIAL_WORDS: [&str; 12] = [
    "check",
    "ci",
    "coverage",
    "demo",
    "dev",
    "example",
    "lint",
    "local",
    "perf",
    "quickstart",
    "recreate",
    "verify",
];

/// The texts in a pipeline which show that its runners are discarded after each job.
const TEMPORARY_RUNNER_MARKERS: [&str; 5] = ["dind", "macos-", "matrix.os", "vmImage", "windows-"];

/// The parts of a file path that identify a hosted CI service, whose runners are discarded after each job.
const HOSTED_PIPELINE_PATHS: [&str; 3] = [".circleci/", ".travis", "bitbucket-pipelines"];

/// Returns `true` if the name or the folder of a routine suggests that nobody relies on its cluster's data.
///
/// A weak sign, such as `demo` or `build`, is overruled by a name for production or by a job's lasting `environment`.
pub(super) fn has_trial_name(reader: &Reader<'_>, routine: &Routine) -> bool {
    let file = reader.sources.name(routine.file);
    let folder = path::file_name(path::parent(file));
    if by_name::is_for_tests(folder) || LOAD_TEST_FOLDERS.contains(&folder) {
        return true;
    }

    // All jobs of GitLab are in `.gitlab-ci.yml`, so the name of a file only counts for a whole script.
    let name = split_camel_case(if routine.name.is_empty() { path::file_name(file) } else { &routine.name });
    if promises_empty_cluster(&name) || has_test_or_reset_stem(&name) {
        return true;
    }

    // `build-and-run.sh` is how many projects deploy.
    let only_builds =
        name_has_any_word(&name, &["build"]) && !name_has_any_word(&name, &["restart", "run", "start", "up"]);
    (only_builds || name_has_any_word(&name, &TRIAL_WORDS))
        && !by_name::is_clearly_production(&name)
        && !deploys_to_lasting_environment(reader, routine)
}

/// Returns `true` for a name such as `reinit.sh` or `remove-all`, which announces that the data is deleted.
fn promises_empty_cluster(name: &str) -> bool {
    name_has_any_word(name, &EMPTY_CLUSTER_WORDS)
        || (name_has_any_word(name, &REMOVAL_WORDS) && !name_has_any_word(name, &UPDATE_WORDS))
}

/// Splits a name into lower-case words: `resetKafka` becomes `reset kafka`.
fn split_camel_case(name: &str) -> String {
    let mut words = String::new();
    let mut follows_lower_case = false;
    for letter in name.chars() {
        if follows_lower_case && letter.is_ascii_uppercase() {
            words.push(' ');
        }
        words.push(letter.to_ascii_lowercase());
        follows_lower_case = letter.is_ascii_lowercase();
    }
    words
}

/// Returns `true` if a word in `name` begins or ends with one of the [`TEST_AND_RESET_STEMS`].
fn has_test_or_reset_stem(name: &str) -> bool {
    let mut words =
        name.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !FALSE_STEM_MATCHES.contains(word));
    words.any(|word| {
        starts_with_any(word, &TEST_AND_RESET_STEMS) || ends_with_any(word, &TEST_AND_RESET_STEMS)
    })
}

/// Returns `true` if a job deploys to an `environment` that is not for development or tests.
fn deploys_to_lasting_environment(reader: &Reader<'_>, routine: &Routine) -> bool {
    by_name::is_yaml(reader.sources.name(routine.file))
        && job_order::environment(&reader.yaml(routine.file), routine)
            .is_some_and(|name| !by_name::is_for_development(name))
}

/// Returns `true` if a routine is part of a pipeline whose file suggests that its runners are discarded after each job.
pub(super) fn has_temporary_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    let is_pipeline =
        routine.shells.iter().any(|shell| matches!(shell.origin, CommandOrigin::Job | CommandOrigin::Task));
    is_pipeline
        && (reader.mentions(routine.file, &TEMPORARY_RUNNER_MARKERS)
            || contains_any(reader.sources.name(routine.file), &HOSTED_PIPELINE_PATHS))
}

/// Returns `true` if a routine is a job with a Docker engine of its own, as on `ubuntu-latest` or with Docker in Docker.
pub(super) fn is_on_hosted_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    by_name::is_yaml(reader.sources.name(routine.file))
        && job_order::is_on_hosted_runner(&reader.yaml(routine.file), routine)
}

/// Returns `true` if a job is started by hand in GitLab, or uses the inputs of a workflow in GitHub.
pub(super) fn is_manual_job(sources: &Sources, routine: &Routine) -> bool {
    contains_any(&sources.text(routine.place), &["when: manual", "inputs."])
}
