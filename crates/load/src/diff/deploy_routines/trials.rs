//! The signs that a routine is not meant to keep a cluster's data, although it is called neither a test nor a reset.

use super::job_order;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, has_word};
use kraftlint_model::scripts::commands::CommandOrigin;

/// The words that promise an empty cluster.
const FOR_EMPTY_CLUSTERS: [&str; 5] = ["erase", "reinit", "reseed", "restore", "scratch"];

/// These only do so without one of [`FOR_UPDATES`]. `upgrade-and-clear-cache.sh` clears something else.
const FOR_REMOVALS: [&str; 4] = ["clear", "delete", "prune", "remove"];
const FOR_UPDATES: [&str; 4] = ["deploy", "release", "update", "upgrade"];

/// The words for tests and resets that also count at the start or the end of a longer word, as in `resetdb` or `loadtest`.
const STEMS: [&str; 8] = ["bench", "clean", "purge", "reset", "smoke", "test", "tests", "wipe"];

/// Words that have one of the [`STEMS`] by chance.
const WITHOUT_STEM: [&str; 6] = ["attest", "contest", "fastest", "latest", "preset", "workbench"];

/// The folders for load tests.
const FOR_LOAD_TESTS: [&str; 5] = ["bench", "benchmark", "benchmarks", "loadtest", "perf"];

/// The words that suggest a check, or a cluster on a developer's machine. A sign of production overrules them.
const FOR_TRIALS: [&str; 12] = [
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

/// A pipeline with one of these words has runners whose containers end with the job.
const TEMPORARY_RUNNERS: [&str; 5] = ["dind", "macos-", "matrix.os", "vmImage", "windows-"];

/// The same for the path of a pipeline.
const HOSTED_SERVICES: [&str; 3] = [".circleci/", ".travis", "bitbucket-pipelines"];

pub(super) fn has_trial_name(reader: &Reader<'_>, routine: &Routine) -> bool {
    let file = reader.sources.name(routine.file);
    // All jobs of GitLab are in `.gitlab-ci.yml`, so the name of a file only counts for a whole script.
    let name = split_camel_case(if routine.name.is_empty() { path::file_name(file) } else { &routine.name });
    let folder = path::file_name(path::parent(file));
    let is_in_tests = by_name::is_for_tests(folder) || FOR_LOAD_TESTS.contains(&folder);
    let promises_empty_cluster = has_word(&name, &FOR_EMPTY_CLUSTERS)
        || has_word(&name, &FOR_REMOVALS) && !has_word(&name, &FOR_UPDATES);
    if is_in_tests || promises_empty_cluster || has_stem(&name) {
        return true;
    }
    // `build-and-run.sh` is how many projects deploy.
    let is_build = has_word(&name, &["build"]) && !has_word(&name, &["restart", "run", "start", "up"]);
    (is_build || has_word(&name, &FOR_TRIALS))
        && !by_name::is_clearly_production(&name)
        && !has_lasting_environment(reader, routine)
}

/// `reset kafka` for `resetKafka`.
fn split_camel_case(name: &str) -> String {
    let (mut words, mut follows_lower_case) = (String::new(), false);
    for letter in name.chars() {
        if follows_lower_case && letter.is_ascii_uppercase() {
            words.push(' ');
        }
        words.push(letter.to_ascii_lowercase());
        follows_lower_case = letter.is_ascii_lowercase();
    }
    words
}

fn has_stem(name: &str) -> bool {
    let mut words =
        name.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !WITHOUT_STEM.contains(word));
    words.any(|word| starts_with_any(word, &STEMS) || ends_with_any(word, &STEMS))
}

/// Does a job deploy to an `environment` that is not for development or tests?
fn has_lasting_environment(reader: &Reader<'_>, routine: &Routine) -> bool {
    by_name::is_yaml(reader.sources.name(routine.file))
        && job_order::environment(&reader.yaml(routine.file), routine)
            .is_some_and(|name| !by_name::is_for_development(name))
}

pub(super) fn has_temporary_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    let is_pipeline =
        routine.shells.iter().any(|shell| matches!(shell.origin, CommandOrigin::Job | CommandOrigin::Task));
    is_pipeline
        && (reader.mentions(routine.file, &TEMPORARY_RUNNERS)
            || contains_any(reader.sources.name(routine.file), &HOSTED_SERVICES))
}

pub(super) fn is_on_hosted_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    by_name::is_yaml(reader.sources.name(routine.file))
        && job_order::is_on_hosted_runner(&reader.yaml(routine.file), routine)
}

/// Does a job wait for a click in GitLab, or for the input of a user in GitHub?
pub(super) fn is_manual_job(sources: &Sources, routine: &Routine) -> bool {
    contains_any(&sources.text(routine.place), &["when: manual", "inputs."])
}
