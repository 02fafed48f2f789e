//! Today's `kafka-version` would give both revisions one release, and so hide an upgrade or a downgrade.
//!
//! So both are first read without it. Where the files change a release, they count.

use std::collections::BTreeSet;

use super::RunInput;
use crate::config::releases;
use kraftlint_checks::Revision;
use kraftlint_checks::settings::{RevisionHistory, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::diff::change::{ClusterChange, NodeChange, compare};
use kraftlint_model::files::config_scope;
use kraftlint_model::{Node, ReleaseEvidenceKind};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Files;

const SET_ASIDE: &str = "kafka-version does not apply to a cluster whose release changes in the files";

impl RunInput {
    /// Prepares the settings for a comparison with the `earlier` files below `roots`.
    pub(super) fn follow_releases(&mut self, earlier: &dyn Files, roots: &[String]) {
        if self.settings.with_nested().all(|settings| settings.kafka_version.is_none()) {
            return;
        }
        let before = self.without_setting(earlier, roots);
        let after = self.without_setting(&self.disk(), &self.roots);

        let mut history = RevisionHistory::clone(&self.settings.run.history);
        let (mut doubts, mut edits) = (BTreeSet::new(), HashMap::default());
        for change in compare(before.side(), after.side()).iter().filter(|change| change.before.is_some()) {
            let is_changed = changes_release(change);
            for NodeChange { before: old, after: new } in change.nodes.iter().copied() {
                let Some(new) = new else { continue };
                let settings = self.settings.at(config_scope::of_node(&after.report.sources, new));
                if settings.kafka_version.is_none() {
                    continue;
                }

                if let Some(doubt) = old.and_then(|old| about_own_tags(old, new, settings)) {
                    doubts.insert(doubt);
                    continue;
                }
                if is_changed {
                    history
                        .earlier_releases
                        .extend(old.into_iter().flat_map(|old| homes_if_named(&before, old)));
                    history.later_releases.extend(homes_if_named(&after, new));
                }
                if old.is_some_and(|old| named(old).is_none() || named(new).is_none()) {
                    edits
                        .entry(&settings.path_base.folder)
                        .or_insert_with(|| about_setting(settings, earlier));
                }
            }
        }

        doubts.extend(edits.into_values().flatten());
        self.known.hidden_releases = doubts.into_iter().collect();
        if !history.earlier_releases.is_empty() || !history.later_releases.is_empty() {
            self.notes.push(SET_ASIDE.to_owned());
        }
        self.settings.run.history = history.into();
    }

    fn without_setting(&self, files: &dyn Files, roots: &[String]) -> Revision {
        let mut settings = self.settings.with_release(None);
        settings.run.is_for_plan = false;
        self.texts.lint(files, &settings, |files, settings| kraftlint_engine::earlier(files, roots, settings))
    }
}

/// The release that the files name for a node.
fn named(node: &Node) -> Option<VersionSet> {
    node.is_release_stated().then_some(node.versions)
}

/// Does a node get another release, or does a new one bring a release that the cluster did not have?
fn changes_release(change: &ClusterChange<'_>) -> bool {
    let earlier = Vec::from_iter(change.nodes.iter().filter_map(|node| node.before).map(named));
    change.nodes.iter().any(|node| match (node.before, node.after) {
        (Some(old), Some(new)) => named(old) != named(new),
        (None, Some(new)) => !earlier.contains(&named(new)),
        (_, None) => false,
    })
}

fn homes_if_named(revision: &Revision, node: &Node) -> Vec<String> {
    if named(node).is_none() {
        return Vec::new();
    }
    let sources = &revision.report.sources;
    let of_container =
        revision.model.process_of(node).into_iter().flat_map(|own| config_scope::of_file(sources, own.file));
    config_scope::of_node(sources, node).chain(of_container).map(str::to_owned).collect()
}

/// The tags of the user's own image may only look like releases. They probably do if the setting fits neither.
fn about_own_tags(old: &Node, new: &Node, settings: &Settings) -> Option<String> {
    let (was, is, set) = (named(old)?, named(new)?, settings.kafka_version?);
    let image =
        &new.release_evidence.first().filter(|evidence| evidence.kind == ReleaseEvidenceKind::Tag)?.text;
    let is_own =
        !new.is_image_known || settings.images.iter().any(|(repository, _)| image.contains(repository));
    if !is_own || was == is || set.intersects(was.or(is)) {
        return None;
    }

    let [was, is, set] = [was, is, set].map(VersionSet::describe);
    Some(format!(
        "an image tag changes from {was} to {is}, but kafka-version says {set} for both; if the tags are Kafka \
         releases, remove that setting"
    ))
}

/// Where only the setting names the release, a new value may be an upgrade, a downgrade or a correction.
fn about_setting(settings: &Settings, earlier: &dyn Files) -> Option<String> {
    let extended = settings.run.surroundings.extended.iter().map(|extended| &extended.file);
    let in_earlier = |name: &str| releases::in_file(earlier.content(name).ok()?.body());
    let (file, was) =
        settings.file.iter().chain(extended).find_map(|file| Some((file, in_earlier(&file.name)?)))?;
    let is = settings.kafka_version?;
    if was.intersects(is) || releases::in_file(&file.text) == Some(was) {
        return None;
    }

    let [was, is] = [was, is].map(VersionSet::describe);
    Some(format!(
        "{}: kafka-version changes from {was} to {is}, but no other file shows that; if the nodes' release \
         really changes, review that step yourself",
        file.name
    ))
}
