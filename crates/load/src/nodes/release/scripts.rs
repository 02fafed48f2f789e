//! Collects the Kafka releases that scripts and systemd units name, as evidence for the nodes in nearby folders.

use crate::shared::prelude::*;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind, ScriptFile};

/// The number of folders for which a script is recorded: its own, the parent and the grandparent.
const FOLDER_LEVELS: usize = 3;

/// The releases that scripts name, indexed by folder.
#[derive(Debug, Default)]
pub(super) struct ScriptReleases {
    /// For each folder, entry `n` has the evidence from the scripts that are `n` levels below it.
    by_folder: HashMap<String, [Option<ReleaseEvidence>; FOLDER_LEVELS]>,
}

impl ScriptReleases {
    pub(super) fn read(sources: &Sources, model: &Model) -> ScriptReleases {
        let mut releases = ScriptReleases::default();
        for script in model.scripts.iter() {
            let Some(evidence) = evidence_in_script(sources, script) else { continue };
            let script_path = sources.name(script.file);
            releases.add(path::parent(script_path), model.setup(script_path), &evidence);
        }
        releases
    }

    /// Records `evidence` for `script_folder` and the folders above it, but not above `setup_folder`, the folder that the script serves.
    fn add(&mut self, script_folder: &str, setup_folder: &str, evidence: &ReleaseEvidence) {
        let folders = path::upwards(script_folder).take_while(|folder| folder.len() >= setup_folder.len());
        for (depth, folder) in folders.enumerate().take(FOLDER_LEVELS) {
            let Some(entry) = self.by_folder.entry(folder.to_owned()).or_default().get_mut(depth) else {
                continue;
            };
            *entry = Some(match entry.take() {
                Some(earlier) => combine(earlier, evidence.clone()),
                None => evidence.clone(),
            });
        }
    }

    /// Returns the releases named in the scripts nearest to `folder`: in it, below it, above it, or in the folders next to it.
    pub(super) fn nearest(&self, folder: &str) -> Option<ReleaseEvidence> {
        for (levels_up, ancestor) in path::upwards(folder).enumerate() {
            let Some(by_depth) = self.by_folder.get(ancestor) else { continue };
            // The further up the search goes, the less deep it looks. The scripts in the ancestor itself always apply.
            let depths = FOLDER_LEVELS.saturating_sub(levels_up).max(1);
            if let Some(evidence) = by_depth.iter().take(depths).flatten().next() {
                return Some(evidence.clone());
            }
        }
        None
    }
}

/// Returns the releases that `script` names. A rendered script or unit only applies to its own host, so it gives no evidence.
pub(super) fn evidence_in_script(sources: &Sources, script: &ScriptFile) -> Option<ReleaseEvidence> {
    if sources.file(script.file).rendering().is_some() {
        return None;
    }
    let mentions = script.releases.iter().map(|&(span, named)| ReleaseEvidence {
        kind: ReleaseEvidenceKind::Path,
        text: sources.text(span).into_owned(),
        span: Some(span),
        named,
    });
    mentions.reduce(combine)
}

/// Returns evidence for the releases of both arguments, since a node may run any release that its scripts name.
///
/// If only one of them is before Kafka 3.0, it is dropped, because it is probably the release from which an upgrade started.
pub(super) fn combine(mut first: ReleaseEvidence, second: ReleaseEvidence) -> ReleaseEvidence {
    if first.named.is_before_catalog != second.named.is_before_catalog {
        return if first.named.is_before_catalog { second } else { first };
    }
    first.named.versions = first.named.versions.or(second.named.versions);
    first
}

/// Returns `true` if `node` is set up to migrate from ZooKeeper, while `evidence` from another file names Kafka 4 or later.
/// Kafka 4 cannot migrate, so that file is for a later upgrade.
pub(super) fn is_upgrade_after_migration(node: &Node, evidence: &ReleaseEvidence) -> bool {
    node.settings.get("zookeeper.metadata.migration.enable").is_some()
        && evidence.named.versions.is_subset_of(VersionSet::since((4, 0, 0)))
        && evidence.span.is_none_or(|span| span.file != node.anchor.file)
}
