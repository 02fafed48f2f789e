//! Marks what is unknown because the input is incomplete: the caller has said that a file is an excerpt, or that only some files of a
//! folder are given.

use crate::shared::prelude::*;
use kraftlint_model::DoubtAspect;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::FileCoverage;
use kraftlint_reading::compose::ComposeProblem;

const EXCERPT: &str = "only part of its file is shown";

fn extent(reader: &Reader<'_>, file: FileId) -> Option<FileCoverage> {
    Some(reader.options.caveats.files.get(reader.sources.name(file))?.extent)
}

/// Must come before their containers are read.
pub(crate) fn mark_deployments(reader: &Reader<'_>, model: &mut Model) {
    for deployment in model.deployments.iter_mut() {
        let Some(extent) = deployment.files.iter().find_map(|file| extent(reader, *file)) else { continue };
        deployment.fragment |= extent != FileCoverage::Whole;
        deployment.problems.retain(|problem| match problem {
            ComposeProblem::MissingReference { .. } | ComposeProblem::WindowsPath(_) => false,
            ComposeProblem::Undeclared { .. } => extent == FileCoverage::Whole,
            _ => true,
        });
        for process in deployment.processes.iter_mut().filter(|_| extent == FileCoverage::Excerpt) {
            process.environment_incomplete =
                Some(InputGap::new(process.name.span(), GapCause::PartialFile, EXCERPT));
        }
    }
}

/// Makes the keys unknown that an excerpt lacks.
pub(crate) fn mark_programs(reader: &Reader<'_>, model: &mut Model) {
    let is_excerpt = |file: &FileId| extent(reader, *file) == Some(FileCoverage::Excerpt);
    for node in model.nodes.iter_mut().filter(|node| node.files.iter().any(is_excerpt)) {
        let place = node.id_setting().map_or(node.anchor, |id| id.name.span());
        node.incomplete = Some(InputGap::new(place, GapCause::PartialFile, EXCERPT));
    }
    for client in model.clients.iter_mut().filter(|client| is_excerpt(&client.anchor.file)) {
        client.incomplete = Some(InputGap::new(client.anchor, GapCause::PartialFile, EXCERPT));
    }
    for neighbour in model.neighbours.iter_mut().filter(|neighbour| is_excerpt(&neighbour.anchor.file)) {
        neighbour.is_complete = false;
    }
}

pub(crate) fn forget_missing_files(reader: &Reader<'_>, model: &mut Model) {
    for folder in &reader.options.caveats.partial_folders {
        model.paths.absent.retain(|name, _| !path::is_below(name, folder));
        model.paths.new_folders.retain(|name| !path::is_below(name, folder));
    }
}

pub(crate) fn add_doubts(reader: &Reader<'_>, model: &mut Model) {
    let mut doubts = std::mem::take(&mut model.doubts);
    for file in model.scripts.files() {
        if let Some(caveat) = reader.options.caveats.files.get(reader.sources.name(file)) {
            doubts.add_all(caveat.guesses.clone(), [DoubtTarget::File(file)]);
        }
    }
    for node in &model.nodes {
        let Some(caveat) = reader.options.caveats.files.get(reader.sources.name(node.anchor.file)) else {
            continue;
        };
        let service = model.process_of(node).map(|process| process.name.as_str());
        let own = caveat
            .guesses
            .iter()
            .filter(|guess| guess.workload.is_none() || guess.workload.as_deref() == service);
        doubts.add_all(own.cloned().collect(), [DoubtTarget::Node(node.at)]);
        if caveat.extent == FileCoverage::Unsure {
            let text = format!("kraftlint assumes that all settings of {node} are shown.");
            doubts.add(Doubt::assumed(DoubtedClaim::WholeFile(node.at), text), [DoubtTarget::Node(node.at)]);
        }

        let Some((at, process)) = node.process.zip(model.process_of(node)) else { continue };
        let hides_ports = caveat.extent == FileCoverage::Excerpt && process.instance.ports.is_empty();
        let hides_services = caveat.extent != FileCoverage::Whole;
        let aspects = [
            (DoubtAspect::Files, true),
            (DoubtAspect::Ports, hides_ports),
            (DoubtAspect::Names, hides_services),
        ];
        for (aspect, _) in aspects.into_iter().filter(|(_, is_hidden)| *is_hidden) {
            let target = DoubtTarget::Deployment(at.deployment);
            if !doubts.about(target).any(|known| known.about == DoubtedClaim::Aspect(aspect)) {
                doubts.add(DoubtCause::Code.may_change(aspect, node.anchor), [target]);
            }
        }
    }
    model.doubts = doubts;
}
