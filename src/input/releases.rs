//! Keeps the `kafka-version` setting from hiding an upgrade or a downgrade in a comparison.
//!
//! The current value of the setting applies to both revisions, which gives them the same Kafka release. So both are
//! first loaded without it. Where the files change the release of a cluster, they take precedence over the setting.

use std::collections::BTreeSet;

use super::RunInput;
use crate::config::releases;
use kraftlint_checks::Revision;
use kraftlint_checks::settings::{RevisionHistory, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::diff::change::{ClusterChange, compare};
use kraftlint_model::files::config_scope;
use kraftlint_model::{Node, ReleaseEvidenceKind};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Files;

const SETTING_OVERRIDDEN_NOTE: &str =
    "kafka-version does not apply to a cluster whose release changes in the files";

impl RunInput {
    /// Records in the settings where the releases in the files override `kafka-version`, for a comparison with the
    /// `earlier` files below `roots`. Also records notes about that, and about changes that the setting may still hide.
    pub(super) fn prefer_changed_releases(&mut self, earlier: &dyn Files, roots: &[String]) {
        if self.settings.self_and_nested().all(|settings| settings.kafka_version.is_none()) {
            return;
        }
        let before = self.check_without_kafka_version(earlier, roots);
        let after = self.check_without_kafka_version(&self.disk(), &self.roots);

        let mut history = RevisionHistory::clone(&self.settings.run.history);
        let mut caveats = BTreeSet::new();
        // Each settings file that is the only source of some node's release is examined once, by its folder.
        let mut setting_caveats = HashMap::default();
        for cluster in compare(before.as_revision_model(), after.as_revision_model())
            .iter()
            .filter(|cluster| cluster.before.is_some())
        {
            let has_new_release = changes_release(cluster);
            for node in &cluster.nodes {
                let (old, Some(new)) = (node.before, node.after) else { continue };
                let settings = self.settings.for_paths(config_scope::of_node(&after.report.sources, new));
                if settings.kafka_version.is_none() {
                    continue;
                }
                if let Some(caveat) = old.and_then(|old| custom_tag_caveat(old, new, settings)) {
                    caveats.insert(caveat);
                    continue;
                }

                if has_new_release {
                    if let Some(old) = old {
                        history.earlier_releases.extend(paths_stating_release(&before, old));
                    }
                    history.later_releases.extend(paths_stating_release(&after, new));
                }
                if old.is_some_and(|old| stated_release(old).is_none() || stated_release(new).is_none()) {
                    setting_caveats
                        .entry(&settings.path_base.folder)
                        .or_insert_with(|| changed_setting_caveat(settings, earlier));
                }
            }
        }

        caveats.extend(setting_caveats.into_values().flatten());
        self.known.hidden_release_changes = caveats.into_iter().collect();
        if !history.earlier_releases.is_empty() || !history.later_releases.is_empty() {
            self.notes.push(SETTING_OVERRIDDEN_NOTE.to_owned());
        }
        self.settings.run.history = history.into();
    }

    fn check_without_kafka_version(&self, files: &dyn Files, roots: &[String]) -> Revision {
        let mut settings = self.settings.with_release(None);
        settings.run.is_for_plan = false;
        settings.run.needs_restarts = false;
        self.split_files
            .lint(files, &settings, |files, settings| kraftlint_engine::earlier(files, roots, settings))
    }
}

/// Returns the release that the files state for `node`, such as in an image tag, or `None` if they state none.
fn stated_release(node: &Node) -> Option<VersionSet> {
    node.is_release_stated().then_some(node.versions)
}

/// Returns `true` if a node gets another release, or a new node has a release that the cluster did not have.
fn changes_release(cluster: &ClusterChange<'_>) -> bool {
    let old_releases =
        Vec::from_iter(cluster.nodes.iter().filter_map(|node| node.before).map(stated_release));
    cluster.nodes.iter().any(|node| match (node.before, node.after) {
        (Some(old), Some(new)) => stated_release(old) != stated_release(new),
        (None, Some(new)) => !old_releases.contains(&stated_release(new)),
        (_, None) => false,
    })
}

/// Returns the files and folders that define `node` and its container, or nothing if they state no release.
fn paths_stating_release(revision: &Revision, node: &Node) -> Vec<String> {
    if stated_release(node).is_none() {
        return Vec::new();
    }
    let sources = &revision.report.sources;
    let process = revision.model.process_of(node);
    let container_paths =
        process.into_iter().flat_map(|process| config_scope::of_file(sources, process.file));
    config_scope::of_node(sources, node).chain(container_paths).map(str::to_owned).collect()
}

/// Returns a caveat if the tag of the user's own image changes, and `kafka-version` matches neither tag.
///
/// A tag such as `corp/kafka:3.4` then probably only looks like a Kafka release, so the setting still applies.
fn custom_tag_caveat(old: &Node, new: &Node, settings: &Settings) -> Option<String> {
    let (old_release, new_release) = (stated_release(old)?, stated_release(new)?);
    let configured = settings.kafka_version?;
    let image =
        &new.release_evidence.first().filter(|evidence| evidence.kind == ReleaseEvidenceKind::Tag)?.text;
    let is_custom_image =
        !new.is_image_known || settings.images.iter().any(|(repository, _)| image.contains(repository));
    if !is_custom_image || old_release == new_release || configured.intersects(old_release.or(new_release)) {
        return None;
    }

    let [from, to, configured] = [old_release, new_release, configured].map(VersionSet::describe);
    Some(format!(
        "an image tag changes from {from} to {to}, but kafka-version says {configured} for both; if the tags are Kafka \
         releases, remove that setting"
    ))
}

/// Returns a caveat if `kafka-version` itself has changed since the `earlier` files. Where only the setting states the
/// release, a new value may be an upgrade, a downgrade or just a correction.
fn changed_setting_caveat(settings: &Settings, earlier: &dyn Files) -> Option<String> {
    let bases = settings.run.pattern_context.extended.iter().map(|extended| &extended.file);
    let earlier_value = |name: &str| releases::kafka_version_in(earlier.content(name).ok()?.body());
    let (file, old_value) =
        settings.file.iter().chain(bases).find_map(|file| Some((file, earlier_value(&file.name)?)))?;
    let new_value = settings.kafka_version?;
    // The file may be unchanged, with the new value coming from `--kafka-version`.
    if old_value.intersects(new_value) || releases::kafka_version_in(&file.text) == Some(old_value) {
        return None;
    }

    let [from, to] = [old_value, new_value].map(VersionSet::describe);
    Some(format!(
        "{}: kafka-version changes from {from} to {to}, but no other file shows that; if the nodes' release \
         really changes, review that step yourself",
        file.name
    ))
}
