//! Finds input that looks like a Kafka deployment, but from which no node or only part of one was read. Such input is reported,
//! because a run without findings says nothing about it.
//!
//! Each kind of deployment is recognised by a few markers, after all readers have run.

pub(crate) mod comments;
mod env_files;
pub(crate) mod excerpts;
mod file_usage;
mod helm;
mod inventories;
mod kubernetes;
mod open_files;
pub(crate) mod other_tools;
mod overlays;
mod prose;
mod scalers;
mod server_settings;

use crate::platform::ansible;
use crate::platform::kubernetes::Manifests;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use file_usage::FileUsage;
pub(crate) use file_usage::files_of_nodes;
pub(crate) use helm::charts::is_part_of_chart;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::compose::ComposeProblem;
pub(crate) use open_files::open_matching_files;
pub(crate) use prose::without_prose;

/// Returns the unread deployments, at most one for each file.
///
/// `candidates` are the discovered files that are not for Compose, and `unused_inventories` the Ansible inventories that gave no node.
/// `notes` must be sorted by path. The entries in `reader.log.unread` are moved into the result.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    manifests: &Manifests,
    unused_inventories: &[Span],
    notes: &[FileNote],
) -> Vec<UnreadDeployment> {
    let Manifests { objects, charts, rendered, .. } = manifests;
    let usage = FileUsage::new(model, notes);
    let files = open_files_to_search(reader, candidates, &usage);

    let mut unread = kubernetes::find(reader, model, objects, charts);
    unread.append(&mut reader.log.unread);
    let possible_installers =
        files.iter().chain(&rendered.outputs).filter(|file| !rendered.attempted_files.contains(file));
    unread.extend(helm::find_releases_and_values(reader, candidates, possible_installers.copied()));
    unread.extend(inventories::find(reader, unused_inventories, &files));
    unread.extend(files.iter().filter_map(|file| server_settings::find_in_file(reader, &usage, *file)));
    unread.retain(|deployment| !ansible::is_test_of_role(reader, reader.sources.name(deployment.span.file)));

    // With `--env-file`, the user has chosen among the env files.
    if reader.options.compose.env_files.is_empty() {
        let env_files = env_files::find(reader, model, &unread, &usage);
        unread.extend(env_files);
    }

    // A chart is reported as a whole, and not file by file.
    unread.retain(|deployment| {
        let file = reader.sources.file(deployment.span.file);
        file.rendering().is_some() || !is_part_of_chart(charts, file.name())
    });

    // Only the first entry of each file is kept, so overlays and rendering failures are inserted at the front.
    unread.splice(0..0, overlays::find(reader, model, manifests, &unread));
    unread.extend(scalers::find(reader, model, objects));
    unread.extend(helm::charts::find_unrendered(reader, manifests));
    // In a manifest that is excluded from the applied objects, only pods and operator resources are still reported.
    unread.retain(|deployment| {
        !objects.is_excluded(deployment.span.file) || is_workload_or_resource(&deployment.kind)
    });
    remove_bitnami_releases(&mut unread, reader, model, candidates);
    unread.splice(0..0, rendered.failures.iter().cloned());

    keep_one_report_per_file(&mut unread, reader);
    unread
}

/// Returns the files that may contain server settings or install a chart, and opens those that discovery has not opened.
fn open_files_to_search(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    usage: &FileUsage<'_>,
) -> Vec<FileId> {
    let mut files = Vec::new();
    for (candidate, file) in candidates {
        let is_searched = match candidate.role {
            // With `-f`, the user has chosen among the compose files.
            Role::Yaml => reader.options.compose.files.is_empty(),
            // A lookalike that is not a template is a copy, or has been reported by discovery.
            Role::Lookalike => by_name::is_template(&candidate.path),
            Role::Properties | Role::Script => true,
            Role::Dotenv => false,
        };
        if is_searched {
            files.push(*file);
        }
    }

    files.extend(open_matching_files(reader, by_name::is_for_unsupported_tool, |name, text| {
        !usage.is_used(name)
            && !other_tools::is_json_data(name, text)
            && (server_settings::find_marker(name, text).is_some()
                || helm::releases::find_installed_chart(text).is_some())
    }));
    files.extend(other_tools::open_provisioning_code(reader, |text| {
        kafka_signs::first_server_setting(text).is_some()
    }));
    files
}

fn is_workload_or_resource(kind: &UnreadKind) -> bool {
    matches!(kind, UnreadKind::Pod | UnreadKind::ManyPods(_) | UnreadKind::Resource(_))
}

/// Removes the entries for the files of a release of Bitnami's chart, because such a release reports its own gaps.
///
/// An umbrella chart stays if its own templates mention Kafka, because those templates were not read.
fn remove_bitnami_releases(
    unread: &mut Vec<UnreadDeployment>,
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
) {
    let charts_with_kafka_templates = helm::charts::with_kafka_templates(reader, candidates);
    let bitnami_files: HashSet<FileId> =
        model.bitnami_releases.iter().flat_map(|release| release.files.iter().copied()).collect();

    unread.retain(|deployment| match deployment.kind {
        UnreadKind::Chart(_) if charts_with_kafka_templates.contains(&deployment.span.file) => true,
        UnreadKind::Chart(_) | UnreadKind::Release | UnreadKind::Values | UnreadKind::Settings => {
            !bitnami_files.contains(&deployment.span.file)
        }
        _ => true,
    });
}

/// Keeps the first entry of each file, and none for a file in which a reader has already reported a gap.
fn keep_one_report_per_file(unread: &mut Vec<UnreadDeployment>, reader: &Reader<'_>) {
    let mut reported_files = HashSet::default();
    for problem in &reader.log.problems {
        if let ComposeProblem::UnreadInput(gap) = problem {
            reported_files.insert(gap.span.file);
        }
    }
    reported_files.extend(reader.log.left_out.iter().map(|gap| gap.span.file));

    unread.retain(|deployment| reported_files.insert(deployment.span.file));
}
