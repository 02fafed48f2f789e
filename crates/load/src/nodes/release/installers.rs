//! The release that an install script names, for the nodes whose cluster id it gives. The script may be in any folder.

use super::scripts::{self, comes_after_migration};
use super::settings;
use crate::shared::prelude::*;
use kraftlint_model::{Clusters, ReleaseEvidence};

/// Gives that release to the nodes on hosts for which nothing nearer names one.
pub(crate) fn share_from_installers(sources: &Sources, model: &mut Model, clusters: &Clusters) {
    for cluster in clusters {
        let of_cluster = named_in(sources, model, cluster.ids.iter().map(|id| id.span.file));
        for at in &cluster.nodes {
            let Some(node) = model.node(*at) else { continue };
            if node.process.is_some() || node.is_release_told() {
                continue;
            }

            let own = named_in(sources, model, node.formats.iter().map(|format| format.tool.file));
            let found =
                own.or_else(|| of_cluster.clone()).filter(|found| !comes_after_migration(node, found));
            if let Some((node, found)) = model.nodes.get_mut(*at).zip(found) {
                // The keys only stood in for a release that nothing named.
                node.evidence.clear();
                node.conclude(found);
                settings::choose(node);
            }
        }
    }
}

/// The releases that these scripts name. They format storage, so one before 3.0 is not what they install.
fn named_in(
    sources: &Sources,
    model: &Model,
    files: impl Iterator<Item = FileId>,
) -> Option<ReleaseEvidence> {
    let named =
        distinct(files).into_iter().filter_map(|file| scripts::named_by(sources, model.scripts.get(file)?));
    named.reduce(scripts::either).filter(|found| !found.named.early)
}
