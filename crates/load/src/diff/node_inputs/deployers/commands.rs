//! Collects the words of the scripts, make targets, systemd units and CI jobs that deploy Kafka.

use std::collections::BTreeMap;

use super::call_graph::deploying_routines;
use super::classify::DeployClassifier;
use super::env_files::LoadedEnvFiles;
use super::words::significant_words;
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use crate::shared::shell::routines::Routine;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId};
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::kubernetes::applied::DEPLOYING_COMMANDS;

/// Adds the words of each file with commands that deploy one of the `kafka_files`, and the env files that those commands load.
///
/// Of any other script that defines a Kafka container, only the commands that affect storage are added.
pub(super) fn add_deploying_commands(
    opener: &InputOpener<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    kafka_files: &HashSet<FileId>,
    parts_by_path: &mut BTreeMap<String, InputParts>,
) {
    let reader = opener.reader;
    let classifier = DeployClassifier::new(reader, model, kafka_files);
    let mut container_files = model.non_kubernetes_files();
    // A pipeline must still be searched: one job may start a Kafka container for its tests, while another deploys.
    container_files.retain(|file| pipelines::checkout_root(reader.sources.name(*file)).is_none());

    let all_routines = candidate_routines(reader, candidates, &container_files);
    let deploying = deploying_routines(reader, &classifier, &all_routines);

    let mut env_files = LoadedEnvFiles::new(reader);
    for routines in all_routines.chunk_by(|first, second| first.file == second.file) {
        let Some(&Routine { file, .. }) = routines.first() else { continue };
        let words = if routines.iter().any(|routine| deploying.contains(&routine.place)) {
            let words = significant_words(reader, file, &ignored_spans(&classifier, routines, &deploying));
            env_files.scan_deploying_file(file, &words);
            words
        } else if container_files.contains(&file) && kafka_files.contains(&file) {
            words_of_storage_commands(&reader.script(file))
        } else {
            if formats_with_unknown_id(reader, model, file) {
                env_files.scan_script(file);
            }
            continue;
        };

        let part = InputPart::new(InputContent::Values(words), TakesEffect::NoRestart);
        let parts = parts_by_path.entry(reader.sources.name(file).to_owned()).or_default();
        parts.insert(DEPLOYING_COMMANDS.to_owned(), part);
    }
    env_files.add_to_parts(opener, model, parts_by_path);
}

/// Returns `true` if `file` is a script that formats a node on a host with a cluster id that was not found. Any env file may set it.
fn formats_with_unknown_id(reader: &Reader<'_>, model: &Model, file: FileId) -> bool {
    let Some(script) = model.scripts.get(file) else { return false };
    let has_unknown_id = |format: &FormatCall| matches!(format.cluster_id, Some(FormatClusterId::Unknown(_)));
    let lacks_id = |node: &Node| node.process.is_none() && node.written_cluster_id().is_none();
    script.actions.format_calls().iter().any(has_unknown_id)
        && model.nodes_near(reader.sources.name(file)).any(lacks_id)
}

/// Returns the routines in the `candidates`, grouped by file. Playbook tasks are skipped, as are `container_files` other than scripts.
fn candidate_routines(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    container_files: &HashSet<FileId>,
) -> Vec<Routine> {
    let mut routines = Vec::new();
    for (candidate, file) in candidates {
        if candidate.role == Role::Script || !container_files.contains(file) {
            routines.extend(
                reader.routines(candidate.role, *file).iter().filter(|routine| !routine.is_task()).cloned(),
            );
        }
    }
    routines
}

/// Returns the spans that are not compared in a file with these `routines`: the understood words of the `deploying` routines, and
/// all other routines, except for the shared sections of a pipeline such as `before_script`.
fn ignored_spans(
    classifier: &DeployClassifier<'_>,
    routines: &[Routine],
    deploying: &HashSet<Span>,
) -> Vec<Span> {
    let mut spans = Vec::new();
    for routine in routines {
        if deploying.contains(&routine.place) {
            spans.extend(classifier.understood_spans(routine));
        } else if !routine.is_job_template() {
            spans.push(routine.place);
        }
    }
    spans
}

/// Returns the words of the commands in `script` that delete files or manage volumes.
///
/// The plan compares each `docker run` of a script by its effect, but not what else the script does to the nodes' storage.
fn words_of_storage_commands(script: &Script) -> Vec<Text> {
    let mut words = Vec::new();
    for command in &script.commands {
        if command.program() == "rm" || command.has_word("volume") || command.has_word("prune") {
            words.extend(command.words.iter().map(|word| word.text.clone()));
        }
    }
    words
}
