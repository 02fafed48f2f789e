//! Marks what is unknown because the caller has said that the input is incomplete: a file is an excerpt, or only some files of a
//! folder are given.

use crate::shared::prelude::*;
use kraftlint_model::DoubtAspect;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_model::uncertainty::partial_input::{FileCoverage, PartialFile};
use kraftlint_reading::compose::ComposeProblem;

/// Marks the deployments that are defined in incomplete files, and drops the problems that the missing input may explain.
///
/// Unless its file is whole, a deployment becomes a fragment. In an excerpt, each container may also have further variables.
///
/// This must run before the containers of the deployments are read.
pub(crate) fn mark_deployments(reader: &Reader<'_>, model: &mut Model) {
    for deployment in model.deployments.iter_mut() {
        let Some(coverage) = deployment.files.iter().find_map(|file| file_coverage(reader, *file)) else {
            continue;
        };

        deployment.is_fragment |= coverage != FileCoverage::Whole;
        deployment.problems.retain(|problem| match problem {
            // The input does not show the disk, so problems with paths are dropped even for a whole file.
            ComposeProblem::MissingReference { .. } | ComposeProblem::WindowsPath(_) => false,
            ComposeProblem::Undeclared { .. } => coverage == FileCoverage::Whole,
            _ => true,
        });

        if coverage == FileCoverage::Excerpt {
            for process in deployment.processes.iter_mut() {
                process.environment_gap = Some(excerpt_gap(process.name.span()));
            }
        }
    }
}

/// Marks the nodes, clients and neighbours in excerpts as incomplete, so that a key that is not shown is unknown instead of unset.
pub(crate) fn mark_programs(reader: &Reader<'_>, model: &mut Model) {
    let is_excerpt = |file: &FileId| file_coverage(reader, *file) == Some(FileCoverage::Excerpt);

    for node in model.nodes.iter_mut().filter(|node| node.files.iter().any(is_excerpt)) {
        let place = node.id_setting().map_or(node.anchor, |id| id.name.span());
        node.settings_gap = Some(excerpt_gap(place));
    }
    for client in model.clients.iter_mut().filter(|client| is_excerpt(&client.anchor.file)) {
        client.settings_gap = Some(excerpt_gap(client.anchor));
    }
    for neighbour in model.neighbours.iter_mut().filter(|neighbour| is_excerpt(&neighbour.anchor.file)) {
        neighbour.is_complete = false;
    }
}

/// Stops treating paths as missing if they are in a folder of which only some files are given.
pub(crate) fn forget_missing_files(reader: &Reader<'_>, model: &mut Model) {
    for folder in &reader.options.partial_input.partial_folders {
        model.paths.missing_files.retain(|name, _| !path::is_below(name, folder));
        model.paths.new_folders.retain(|name| !path::is_below(name, folder));
    }
}

/// Adds a doubt for each of the caller's guesses about a file, and for what an incomplete file may not show.
pub(crate) fn add_doubts(reader: &Reader<'_>, model: &mut Model) {
    let mut doubts = std::mem::take(&mut model.doubts);

    for file in model.scripts.files() {
        if let Some(partial) = partial_file(reader, file) {
            doubts.add_all(partial.guesses.clone(), [DoubtTarget::File(file)]);
        }
    }
    for node in &model.nodes {
        if let Some(partial) = partial_file(reader, node.anchor.file) {
            add_node_doubts(&mut doubts, model, node, partial);
            add_deployment_doubts(&mut doubts, model, node, partial.extent);
        }
    }

    model.doubts = doubts;
}

/// Adds the guesses that apply to `node`, and the assumption that its file is complete if the caller is unsure.
fn add_node_doubts(doubts: &mut Doubts, model: &Model, node: &Node, partial: &PartialFile) {
    let service = model.process_of(node).map(|process| process.name.as_str());
    let guesses = partial
        .guesses
        .iter()
        .filter(|guess| guess.workload.is_none() || guess.workload.as_deref() == service);
    doubts.add_all(guesses.cloned().collect(), [DoubtTarget::Node(node.node_ref)]);

    if partial.extent == FileCoverage::Unsure {
        let text = format!("kraftlint assumes that all settings of {node} are shown.");
        doubts.add(
            Doubt::assumed(DoubtedClaim::WholeFile(node.node_ref), text),
            [DoubtTarget::Node(node.node_ref)],
        );
    }
}

/// Adds a doubt for each aspect of the node's deployment that the input may not show, unless that aspect is already in doubt.
fn add_deployment_doubts(doubts: &mut Doubts, model: &Model, node: &Node, coverage: FileCoverage) {
    let Some((process_ref, process)) = node.process.zip(model.process_of(node)) else { return };
    let target = DoubtTarget::Deployment(process_ref.deployment);
    let mut add_doubt = |aspect: DoubtAspect| {
        if !doubts.about(target).any(|doubt| doubt.about == DoubtedClaim::Aspect(aspect)) {
            doubts.add(DoubtCause::Code.may_change(aspect, node.anchor), [target]);
        }
    };

    add_doubt(DoubtAspect::Files);
    if coverage == FileCoverage::Excerpt && process.instance.ports.is_empty() {
        add_doubt(DoubtAspect::Ports);
    }
    if coverage != FileCoverage::Whole {
        add_doubt(DoubtAspect::Names);
    }
}

/// Returns what the caller has said about `file`, or `None` for an ordinary file on a disk.
fn partial_file<'r>(reader: &'r Reader<'_>, file: FileId) -> Option<&'r PartialFile> {
    reader.options.partial_input.files.get(reader.sources.name(file))
}

fn file_coverage(reader: &Reader<'_>, file: FileId) -> Option<FileCoverage> {
    Some(partial_file(reader, file)?.extent)
}

fn excerpt_gap(place: Span) -> InputGap {
    InputGap::new(place, GapCause::PartialFile, "only part of its file is shown")
}
