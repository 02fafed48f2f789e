//! Takes the Kafka release of a node from the install script that formats its storage or sets its cluster id, in whichever folder that is.

use super::{scripts, settings};
use crate::shared::prelude::*;
use kraftlint_model::{Clusters, ReleaseEvidence};

/// Gives the release that their install scripts name to the nodes on hosts, unless something else already names their release.
pub(crate) fn share_from_installers(sources: &Sources, model: &mut Model, clusters: &Clusters) {
    for cluster in clusters {
        let cluster_evidence = evidence_in_scripts(sources, model, cluster.ids.iter().map(|id| id.span.file));
        for node_ref in &cluster.nodes {
            let Some(node) = model.node(*node_ref) else { continue };
            if node.process.is_some() || node.is_release_stated() {
                continue;
            }

            let node_evidence =
                evidence_in_scripts(sources, model, node.format_calls.iter().map(|format| format.tool.file));
            let Some(evidence) = node_evidence.or_else(|| cluster_evidence.clone()) else { continue };
            if scripts::is_upgrade_after_migration(node, &evidence) {
                continue;
            }

            let Some(node) = model.nodes.get_mut(*node_ref) else { continue };
            // A named release replaces what was inferred from the keys.
            node.release_evidence.clear();
            node.add_release_evidence(evidence);
            settings::narrow_by_new_keys(node);
        }
    }
}

/// Returns the releases that the scripts among `files` name. These scripts set up KRaft storage, so a release before 3.0 is ignored.
fn evidence_in_scripts(
    sources: &Sources,
    model: &Model,
    files: impl Iterator<Item = FileId>,
) -> Option<ReleaseEvidence> {
    let evidence = distinct(files)
        .into_iter()
        .filter_map(|file| scripts::evidence_in_script(sources, model.scripts.get(file)?));
    evidence.reduce(scripts::combine).filter(|evidence| !evidence.named.is_before_catalog)
}
