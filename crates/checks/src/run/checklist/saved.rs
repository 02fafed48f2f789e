//! The answers that rest on the saved files of running nodes. They say so, and are not known once these files are out of date.

use crate::base::founding_rule::{FoundingOutcome, FoundingResult, Inconclusive};
use crate::base::prelude::*;
use crate::base::report::FoundingCheck;

/// The checks that pass without saved files, by the name of each node.
#[derive(Default)]
pub(crate) struct ShownBySource(pub(crate) HashMap<String, Vec<FoundingCheck>>);

impl ShownBySource {
    /// A saved file without which the check has no answer for this cluster.
    pub(super) fn needed_file(
        &self,
        cx: &Context<'_>,
        cluster: &Cluster,
        check: FoundingCheck,
    ) -> Option<Span> {
        let saved = &cx.model.snapshots.files;
        let is_shown = |node: &Node| self.0.get(&node.name).is_some_and(|checks| checks.contains(&check));
        if saved.is_empty() || cx.nodes(cluster).all(is_shown) {
            return None;
        }

        let metas = cx
            .nodes(cluster)
            .flat_map(|node| &node.meta_properties)
            .map(|meta| meta.file)
            .find(|file| saved.contains(file));
        let settings =
            cx.nodes(cluster).flat_map(|node| &node.files).copied().find(|file| saved.contains(file));
        let file = if check == FoundingCheck::ClusterId { metas.or(settings) } else { settings.or(metas) }?;
        Some(Span::new(file, 0..0))
    }
}

/// The name of a file whose edit has made the saved file at `place` out of date.
pub(super) fn edited_source<'m>(cx: &Context<'m>, place: Span) -> Option<&'m String> {
    cx.model.snapshots.outdated.get(&place.file)
}

/// What is left of an outcome that needs the saved file at `place`.
pub(super) fn qualify(
    cx: &Context<'_>,
    check: FoundingCheck,
    outcome: FoundingOutcome,
    place: Span,
) -> FoundingResult {
    if let Some(source) = edited_source(cx, place) {
        let what = format!("{source} has changed, but the saved files of the nodes have not");
        // `--strict` never asks for the cluster id.
        let missing = if check == FoundingCheck::ClusterId {
            Inconclusive::beyond_files
        } else {
            Inconclusive::to_supply
        };
        return Err(missing(what, place, GapKind::OutdatedSavedFiles(source.clone())));
    }

    let qualified = |reason| format!("{reason}, according to the saved files");
    Ok(match outcome {
        FoundingOutcome::Holds(compared) => FoundingOutcome::Holds(qualified(compared)),
        FoundingOutcome::DoesNotApply(why) => FoundingOutcome::DoesNotApply(qualified(why)),
        FoundingOutcome::Broken => FoundingOutcome::Broken,
    })
}
