//! The signs that a routine is not meant to keep a cluster's data, although it is called neither a test nor a reset.

use super::job_order;
use crate::shared::prelude::*;
use crate::shared::routines::{Routine, has_word};
use model::commands::Origin;

/// The names that promise an empty cluster, or one on a developer's machine.
const NAMES: [&str; 10] =
    ["clear", "delete", "dev", "erase", "example", "local", "prune", "recreate", "remove", "scratch"];

/// A pipeline with one of these words has runners whose containers end with the job.
const TEMPORARY_RUNNERS: [&str; 5] = ["dind", "macos-", "matrix.os", "vmImage", "windows-"];

/// The same for the path of a pipeline.
const HOSTED_SERVICES: [&str; 3] = [".circleci/", ".travis", "bitbucket-pipelines"];

pub(super) fn has_trial_name(sources: &Sources, routine: &Routine) -> bool {
    let file = sources.name(routine.file);
    let name = if routine.name.is_empty() { path::file_name(file) } else { &routine.name };
    let folder = path::file_name(path::parent(file));
    routine.is_trial(sources) || has_word(name, &NAMES) || by_name::is_for_tests(folder)
}

pub(super) fn has_temporary_runner(reader: &Reader<'_>, routine: &Routine) -> bool {
    let is_pipeline = routine.shells.iter().any(|shell| matches!(shell.origin, Origin::Job | Origin::Task));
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
