//! KL009 for a missing file that Compose itself reads, such as an `env_file`. Compose then rejects the whole project.

use std::cell::LazyCell;

use super::{MissingFile, is_created_by_each_user};
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::MissingFileFacts;
use kraftlint_reading::compose::ComposeProblem;

const ENV_FILE: &str = "env_file";

/// Returns a finding for each reference to a missing file in `deployment`, whose Kafka nodes are `nodes`. Files that
/// exist at run time, and the env files of unrelated services, are skipped.
pub(super) fn find_missing<'m>(
    cx: &WholeRun<'m>,
    deployment: &'m Deployment,
    nodes: &[&Node],
) -> Vec<(MissingFile<'m>, Finding)> {
    let kafka_services = nodes.iter().filter_map(|node| deployment.processes.get(node.process?.process));
    let needed_services =
        LazyCell::new(|| deployment.with_dependencies(kafka_services.map(|service| service.name.as_str())));

    let mut findings = Vec::new();
    for problem in &deployment.problems {
        let ComposeProblem::MissingReference { span, path, referring_key: key } = problem else { continue };
        // The file exists at run time if a script creates it, or if Compose gets another `--project-directory`.
        let facts = cx.model.paths.missing_files.get(path);
        if facts.is_some_and(|facts| facts.is_created_by_script || facts.is_started_from_that_folder) {
            continue;
        }
        // An env file often exists on one machine only, so it is only reported for Kafka and the services that it
        // needs.
        if is_env_file_only_of(deployment, *span, |service| !needed_services.contains(service.name.as_str()))
        {
            continue;
        }
        findings.push((
            MissingFile::Referenced { path, key },
            reference_finding(cx, deployment, *span, path, key),
        ));
    }
    findings
}

/// Returns `true` if `span` names the env file of at least one service, and all such services satisfy `predicate`.
fn is_env_file_only_of(deployment: &Deployment, span: Span, predicate: impl FnMut(&Process) -> bool) -> bool {
    let uses_file = |service: &&Process| service.env_file_options().any(|option| option.value.span() == span);
    let mut services = deployment.processes.iter().filter(uses_file).peekable();
    services.peek().is_some() && services.all(predicate)
}

/// Returns the finding for the missing file `path`, which the Compose `key` at `span` names. It is only a hint if the
/// file is optional, or may well exist on the user's machine.
fn reference_finding(
    cx: &WholeRun<'_>,
    deployment: &Deployment,
    span: Span,
    path: &str,
    key: &str,
) -> Finding {
    let facts = cx.model.paths.missing_files.get(path).cloned().unwrap_or_default();
    let is_only_for_profiles = key == ENV_FILE
        && is_env_file_only_of(deployment, span, |service| !service.workload().profiles.is_empty());
    // Outside a repository, no `.gitignore` shows which env files are private. A name such as `.env.prod` suggests it.
    let may_be_private_env_file =
        key == ENV_FILE && (!facts.is_in_repository || path::file_name(path).starts_with(".env"));

    let consequence = if is_only_for_profiles {
        "If the service's profile is active, Compose rejects the whole project."
    } else {
        "Compose rejects the whole project, so no service starts."
    };
    let mut finding = Finding::new(Code::KL009, span, format!("the {key} {path} does not exist"))
        .label("file not found")
        .help(consequence)
        .advise(advice(&facts, path, key));

    if is_only_for_profiles || is_created_by_each_user(&facts) || may_be_private_env_file {
        finding = finding.severity(Severity::Info);
        // The settings in the file are unknown rather than wrong, so the finding also records unread input.
        finding.gap = Some(match facts.sample {
            Some(sample) if path::file_name(path) == ".env" => GapKind::MissingDotenv(sample),
            _ => gap_kinds::adapt_to_partial_input(cx, span, gap_kinds::for_missing_file(path)),
        });
        // If an example stands in for the whole file, the verdict names that assumption instead.
        let is_unread =
            |service: &Process| service.environment_gap.as_ref().is_some_and(|gap| gap.span == span);
        let has_example = cx.model.compose.env_examples.values().any(|replaced| replaced == path);
        finding.gap.take_if(|_| has_example && !deployment.processes.iter().any(is_unread));
    }
    finding
}

/// Returns what to do about the missing `file`, which the Compose `key` names.
fn advice(facts: &MissingFileFacts, file: &str, key: &str) -> String {
    if let Some(sample) = &facts.sample {
        format!("Copy {} to {} and fill it in.", path::file_name(sample), path::file_name(file))
    } else if let Some((_, correct_path)) = &facts.resolves_from {
        format!("Paths are relative to the folder of the compose file. Did you mean {correct_path}?")
    } else if facts.is_git_ignored {
        format!(
            "A .gitignore keeps it out of the repository, so create {file} in each checkout. Commit an example \
             next to it."
        )
    } else if key == ENV_FILE {
        format!("Add {file}, or remove the reference. If the file is optional, write `required: false`.")
    } else {
        format!("Add {file}, or remove the reference.")
    }
}
