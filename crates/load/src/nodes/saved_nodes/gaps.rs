//! Drops what was not read, if saved nodes stand in for it.

use super::{Covers, SavedNodeFolders};
use crate::shared::prelude::*;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::compose::ComposeProblem;

impl SavedNodeFolders {
    /// Runs when all gaps are known.
    pub(crate) fn close_gaps(&self, reader: &Reader<'_>, model: &mut Model) {
        if self.0.is_empty() {
            return;
        }
        let covers = |place: Span| {
            let file = reader.sources.name(reader.sources.origin(place).file);
            self.above(path::parent(file)).map_or(Covers::Nothing, |(_, home)| home.covers)
        };

        let folders = folders_of_finished(reader, model);
        let is_closed = |one: &UnreadDeployment| match one.form {
            UnreadKind::Chart(_) if folders.contains(path::parent(reader.sources.name(one.span.file))) => {
                true
            }
            _ => needs(&one.form).is_some_and(|needed| covers(one.span) >= needed),
        };
        model.unread.retain(|one| !is_closed(one));
        // Saved nodes that only complete their containers say nothing about a further one.
        model.selection.overlooked.retain(|one| {
            covers(one.place) < if one.process.is_some() { Covers::Deployments } else { Covers::Settings }
        });
        model.left_out.retain(|gap| covers(gap.span) < Covers::Deployments);

        let saved_files = model.finished.files.clone();
        model.problems.retain(|problem| {
            let ComposeProblem::NotSeen(gap) = problem else { return true };
            saved_files.contains(&gap.span.file)
                || reader.log.unseen_clients.contains(&gap.span)
                || covers(gap.span) == Covers::Nothing
        });

        let charts = model.bitnami_releases.iter().map(|release| release.place);
        model.finished.charts = charts.filter(|place| covers(*place) > Covers::Nothing).collect();
    }
}

/// The folders above the files that define a finished node. A chart there is what makes that node.
fn folders_of_finished<'r>(reader: &'r Reader<'_>, model: &Model) -> HashSet<&'r str> {
    let nodes = model.nodes.iter().filter(|node| node.is_finished && node.process.is_some());
    let files = nodes.map(|node| reader.sources.name(reader.sources.origin(node.anchor).file));
    files.flat_map(path::folders_above).collect()
}

/// `None` if no saved node closes this gap.
fn needs(form: &UnreadKind) -> Option<Covers> {
    match form {
        UnreadKind::Overlay | UnreadKind::EnvFile | UnreadKind::Template | UnreadKind::Settings => {
            Some(Covers::Settings)
        }
        UnreadKind::NotRendered { what: "overlay", .. } => Some(Covers::Settings),
        UnreadKind::Chart(_)
        | UnreadKind::Release
        | UnreadKind::Values
        | UnreadKind::NotRendered { .. }
        | UnreadKind::Resource(_)
        | UnreadKind::Pod
        | UnreadKind::ManyPods(_)
        | UnreadKind::Inventory => Some(Covers::Deployments),
        UnreadKind::BrokenManifest(..) | UnreadKind::ManySources(_) | UnreadKind::LargeSource(_) => None,
    }
}
