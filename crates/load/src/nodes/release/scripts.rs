//! The releases named in scripts and systemd units, for nodes with files near them.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// The releases named in scripts, by folder: the script's own, the one above it, and the next one.
#[derive(Debug, Default)]
pub(super) struct ScriptReleases(HashMap<String, [Option<ReleaseEvidence>; 3]>);

impl ScriptReleases {
    pub(super) fn read(sources: &Sources, model: &Model) -> ScriptReleases {
        let mut scripts = ScriptReleases::default();
        for script in model.scripts.iter() {
            let Some(evidence) = named_by(sources, script) else { continue };
            let name = sources.name(script.file);
            scripts.add(path::parent(name), model.setup(name), &evidence);
        }
        scripts
    }

    fn add(&mut self, folder: &str, setup: &str, evidence: &ReleaseEvidence) {
        for (depth, folder) in
            path::upwards(folder).take_while(|above| above.len() >= setup.len()).enumerate().take(3)
        {
            let at = self.0.entry(folder.to_owned()).or_default();
            if let Some(slot) = at.get_mut(depth) {
                *slot = slot.take().into_iter().chain([evidence.clone()]).reduce(either);
            }
        }
    }

    /// The releases named in the scripts nearest to `folder`: in it, above it, or in folders next to it.
    pub(super) fn near(&self, folder: &str) -> Option<ReleaseEvidence> {
        path::upwards(folder).enumerate().find_map(|(up, folder)| {
            self.0.get(folder)?.iter().take(3_usize.saturating_sub(up).max(1)).flatten().next().cloned()
        })
    }
}

/// The releases that one script names. A rendered unit only speaks for its own host, so it names none.
pub(super) fn named_by(sources: &Sources, script: &kraftlint_model::ScriptFile) -> Option<ReleaseEvidence> {
    if sources.file(script.file).rendering().is_some() {
        return None;
    }
    let all = script.releases.iter().map(|&(span, named)| ReleaseEvidence {
        witness: ReleaseEvidenceKind::Path,
        words: sources.text(span).into_owned(),
        span: Some(span),
        named,
    });
    all.reduce(either)
}

/// A node may run any of the releases that its scripts name, but one before 3.0 is where an upgrade started.
pub(super) fn either(mut first: ReleaseEvidence, second: ReleaseEvidence) -> ReleaseEvidence {
    if first.named.early != second.named.early {
        return if first.named.early { second } else { first };
    }
    first.named.versions = first.named.versions.or(second.named.versions);
    first
}

/// A migration from ZooKeeper comes before the upgrade to Kafka 4 that another script may do.
pub(super) fn comes_after_migration(node: &Node, found: &ReleaseEvidence) -> bool {
    node.settings.get("zookeeper.metadata.migration.enable").is_some()
        && found.named.versions.within(VersionSet::since((4, 0, 0)))
        && found.span.is_none_or(|span| span.file != node.anchor.file)
}

/// The releases that a text names.
pub(super) fn in_text(
    witness: ReleaseEvidenceKind,
    text: Slice<'_>,
) -> impl Iterator<Item = ReleaseEvidence> {
    mention::releases(text.as_str()).into_iter().map(move |found| {
        let words = text.range(found.range);
        ReleaseEvidence {
            witness,
            words: words.as_str().to_owned(),
            span: Some(words.span()),
            named: found.named,
        }
    })
}
