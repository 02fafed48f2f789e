//! The start that no command shows: a project with the [plain values](crate::shared::compose::plain_values) that each known start replaces.
//!
//! People may well type `docker compose up` themselves. So it becomes a further stage, if the caller asks for that.

use super::{StartedProject, hosts, nodes, stages};
use crate::shared::compose::plain_values::{self, CallIndex, KnownStarts, PlainValueSource};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::{ReplacedValues, Stage, StageKind};
use kraftlint_model::uncertainty::doubts::DoubtedClaim;
use kraftlint_reading::compose::{ComposeStart, StartEvidence};

/// The name of its stage, or the end of that name if its files have several.
const NAME: &str = "plain";

/// Adds the plain starts if the options ask for them, and says whether there are any.
pub(super) fn add_plain_starts(reader: &mut Reader<'_>, all: &mut Vec<StartedProject>) -> ReplacedValues {
    let mut replaced = ReplacedValues::None;
    let mut families = HashSet::default();
    for (at, start, own) in find(reader, all) {
        replaced = replaced.max(own);
        if let Some(known) = all.get_mut(at).filter(|_| reader.options.assumes_plain_starts) {
            let is_first = known.stage.is_none() || families.insert(known.family);
            let plain = stage_beside(reader, known, at, start, is_first);
            all.push(plain);
        }
    }
    replaced
}

/// Each plain start, with the position of the project that it is made from.
fn find(reader: &Reader<'_>, all: &[StartedProject]) -> Vec<(usize, ComposeStart, ReplacedValues)> {
    if all.iter().flat_map(|one| &one.starts.all).all(|start| start.variables.is_empty()) {
        return Vec::new();
    }
    let mut by_files = Groups::default();
    for (at, one) in all.iter().enumerate().filter(|(_, one)| nodes::of(&one.project).next().is_some()) {
        by_files.add((&one.project.files, &one.project.env_files), (at, one));
    }

    let index = CallIndex::new(reader);
    let mut found = Vec::new();
    for group in by_files.into_values() {
        let (positions, projects): (Vec<_>, Vec<_>) = group.into_iter().unzip();
        if let Some((at, (start, replaced))) = positions.first().zip(plain_start(reader, &projects, &index)) {
            found.push((*at, start, replaced));
        }
    }
    found
}

/// The first start of these projects, without the variables that all of them replace. `None` if there are none.
fn plain_start(
    reader: &Reader<'_>,
    projects: &[&StartedProject],
    index: &CallIndex<'_>,
) -> Option<(ComposeStart, ReplacedValues)> {
    // The variables of a host say which node it is.
    if projects.iter().any(|one| one.host.is_some()) {
        return None;
    }
    let (first, mut starts) = (projects.first()?, KnownStarts::default());
    projects.iter().flat_map(|one| &one.starts.all).for_each(|start| starts.add(start, index));
    let mut in_all = names(first);
    for other in projects.iter().skip(1).map(|one| names(one)) {
        in_all.retain(|name| other.contains(name));
    }
    if in_all.is_empty() {
        return None;
    }

    let mut usages = plain_values::usages(reader, &first.project.files, &first.project.env_files);
    usages.retain(|usage| usage.source != PlainValueSource::Nowhere && in_all.remove(usage.name.as_str()));
    let mut doubts =
        usages.iter().filter_map(|usage| starts.doubt(reader, index, usage, &first.project.env_files));
    let is_suspect = doubts.any(|doubt| doubt.about == DoubtedClaim::Replaced);

    let mut start = ComposeStart {
        basis: StartEvidence::Plain,
        routine: None,
        place: None,
        series: None,
        ..first.whole()
    };
    let dropped: HashSet<&str> = usages.iter().map(|usage| usage.name.as_str()).collect();
    start.variables.retain(|(name, _)| !dropped.contains(name.as_str()));
    let replaced = if is_suspect { ReplacedValues::ProbablyUsed } else { ReplacedValues::OnlyDefaults };
    (!dropped.is_empty()).then_some((start, replaced))
}

/// The variables that a project was read with.
fn names(one: &StartedProject) -> HashSet<&str> {
    one.starts.all.iter().take(1).flat_map(|start| &start.variables).map(|(name, _)| name.as_str()).collect()
}

/// The `known` project keeps its names, so that baselines and settings still find its nodes.
fn stage_beside(
    reader: &mut Reader<'_>,
    known: &mut StartedProject,
    position: usize,
    start: ComposeStart,
    is_first: bool,
) -> StartedProject {
    let stage = |name, start: &ComposeStart| Stage {
        name,
        title: stages::title(&reader.sources, start),
        own_file: None,
        first: DeploymentRef::default(),
        basis: start.basis,
        kind: StageKind::Ordinary,
    };
    if known.stage.is_none() {
        (known.stage, known.family) = (Some(stage(String::new(), &stages::surest(known))), position);
    }
    let name = match known.stage.as_ref().map(|own| own.name.as_str()) {
        Some(own) if !is_first => format!("{own}-{NAME}"),
        _ => NAME.to_owned(),
    };
    let earlier = known.earlier.and_then(|was| hosts::earlier_copy(reader, was, &name));
    let stage = stage(name, &start);
    let stage = Some(Stage { title: format!("{} ({NAME})", stage.title), ..stage });
    StartedProject { stage, earlier, family: known.family, ..known.again(reader, start) }
}
