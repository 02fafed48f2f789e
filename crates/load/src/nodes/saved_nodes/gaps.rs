//! Drops the reports about unread input if files saved from running nodes supply what is missing.

use super::{Coverage, SavedNodeFolders};
use crate::shared::prelude::*;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::compose::ComposeProblem;

impl SavedNodeFolders {
    /// Removes the gaps that saved nodes close from the model, and records the Bitnami releases that they stand in for.
    ///
    /// This must run after all gaps are known.
    pub(crate) fn close_gaps(&self, reader: &Reader<'_>, model: &mut Model) {
        if self.homes.is_empty() {
            return;
        }

        let completed_folders = folders_with_completed_containers(reader, model);
        model.unread_deployments.retain(|unread| !self.makes_up_for(reader, unread, &completed_folders));
        model.selection.overlooked.retain(|overlooked| {
            // Saved nodes that only complete their own containers say nothing about a further container.
            let required =
                if overlooked.process.is_some() { Coverage::Deployments } else { Coverage::Settings };
            !self.coverage_at(reader, overlooked.place).includes(required)
        });
        model.skipped_input.retain(|gap| !self.coverage_at(reader, gap.span).includes(Coverage::Deployments));

        let saved_files = &model.snapshots.files;
        model.problems.retain(|problem| {
            let ComposeProblem::UnreadInput(gap) = problem else { return true };
            // Saved nodes close no gap in the saved files themselves, and none that concerns a client.
            saved_files.contains(&gap.span.file)
                || reader.log.client_problem_spans.contains(&gap.span)
                || self.coverage_at(reader, gap.span) == Coverage::Nothing
        });

        let charts = model.bitnami_releases.iter().map(|release| release.place);
        model.snapshots.charts =
            charts.filter(|span| self.coverage_at(reader, *span) != Coverage::Nothing).collect();
    }

    /// Returns the coverage of the saved nodes that apply to the file with `span`.
    fn coverage_at(&self, reader: &Reader<'_>, span: Span) -> Coverage {
        let file = reader.sources.name(reader.sources.origin(span).file);
        self.nearest_home(path::parent(file)).map_or(Coverage::Nothing, |(_, home)| home.coverage)
    }

    /// Returns `true` if the saved nodes show what `unread` would have deployed.
    fn makes_up_for(
        &self,
        reader: &Reader<'_>,
        unread: &UnreadDeployment,
        completed_folders: &HashSet<&str>,
    ) -> bool {
        // A chart in a folder above a completed container is the one that generates that container.
        if matches!(unread.kind, UnreadKind::Chart(_))
            && completed_folders.contains(path::parent(reader.sources.name(unread.span.file)))
        {
            return true;
        }
        required_coverage(&unread.kind)
            .is_some_and(|required| self.coverage_at(reader, unread.span).includes(required))
    }
}

/// Returns all folders above the files that define a container whose node a saved file has completed.
fn folders_with_completed_containers<'r>(reader: &'r Reader<'_>, model: &Model) -> HashSet<&'r str> {
    let nodes = model.nodes.iter().filter(|node| node.is_completed_by_snapshot && node.process.is_some());
    let files = nodes.map(|node| reader.sources.name(reader.sources.origin(node.anchor).file));
    files.flat_map(path::folders_above).collect()
}

/// Returns the coverage that closes a gap of this `kind`, or `None` if saved nodes never close it.
fn required_coverage(kind: &UnreadKind) -> Option<Coverage> {
    match kind {
        UnreadKind::Overlay
        | UnreadKind::EnvFile
        | UnreadKind::Template
        | UnreadKind::Settings
        | UnreadKind::NotRendered { input_kind: "overlay", .. } => Some(Coverage::Settings),
        UnreadKind::Chart(_)
        | UnreadKind::Release
        | UnreadKind::Values
        | UnreadKind::NotRendered { .. }
        | UnreadKind::Resource(_)
        | UnreadKind::Pod
        | UnreadKind::ManyPods(_)
        | UnreadKind::Inventory => Some(Coverage::Deployments),
        UnreadKind::BrokenManifest(..) | UnreadKind::ManySources(_) | UnreadKind::LargeSource(_) => None,
    }
}
