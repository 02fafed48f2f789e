//! Finds the files that were applied before a change and no longer are. A plan treats them as deleted.
//!
//! A file that nothing applies in either revision may be applied by hand, so it is kept.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::super::charts::files_deploy_kafka;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ManifestApplier};

/// Returns the files that the change stops applying. Adds an assumption to `after` where the effect on Kafka's files is unclear.
pub(crate) fn find_dropped_files(reader: &Reader<'_>, after: &mut AppliedManifests) -> HashSet<FileId> {
    let Some(earlier) = reader.options.earlier else { return HashSet::default() };
    let mut comparison = Comparison::new(reader, &earlier.model.applied, after);

    // A dropped file may define an applier, whose files are then dropped as well.
    loop {
        let previous_count = comparison.dropped_files.len();
        for file in after.files.keys() {
            comparison.check_file(file);
        }
        if comparison.dropped_files.len() == previous_count {
            break;
        }
    }

    let Comparison { dropped_files, assumptions, .. } = comparison;
    let dropped_files = dropped_files.iter().filter_map(|file| reader.sources.find(file)).collect();
    after.assumptions.extend(assumptions);
    dropped_files
}

/// Returns `true` if the change adds a Flux or Argo CD resource whose path is unknown, and which may therefore apply any file.
pub(super) fn adds_deployer_with_unknown_path(before: &AppliedManifests, after: &AppliedManifests) -> bool {
    !after.deployers_with_unknown_paths.is_subset(&before.deployers_with_unknown_paths)
}

/// Compares the appliers of each file in two revisions. Appliers are identified by their titles.
struct Comparison<'c> {
    reader: &'c Reader<'c>,
    before: &'c AppliedManifests,
    after: &'c AppliedManifests,
    /// The title of an applier and the base name of a file, for each existing file that the applier starts to apply.
    newly_applied: HashSet<(&'c str, &'c str)>,
    /// The titles of the appliers that applied a file with Kafka nodes before the change.
    kafka_appliers: HashSet<&'c str>,
    dropped_files: HashSet<&'c str>,
    assumptions: BTreeSet<String>,
}

impl<'c> Comparison<'c> {
    fn new(
        reader: &'c Reader<'c>,
        before: &'c AppliedManifests,
        after: &'c AppliedManifests,
    ) -> Comparison<'c> {
        let mut newly_applied = HashSet::default();
        let mut kafka_appliers = HashSet::default();
        for (file, new_appliers) in &after.files {
            let Some(old_appliers) = before.files.get(file) else { continue };
            for applier in difference(new_appliers, old_appliers) {
                newly_applied.insert((applier.title.as_str(), path::file_name(file)));
            }
            if !old_appliers.is_empty() && defines_nodes(reader, file) {
                kafka_appliers.extend(old_appliers.iter().map(|applier| applier.title.as_str()));
            }
        }

        let (dropped_files, assumptions) = (HashSet::default(), BTreeSet::new());
        Comparison { reader, before, after, newly_applied, kafka_appliers, dropped_files, assumptions }
    }

    /// Marks `file` as dropped if it gains no applier, and loses one that means to delete its objects.
    ///
    /// If the file affects Kafka, adds an assumption where an existing applier is the first to apply it, or may apply a replacement.
    fn check_file(&mut self, file: &'c str) {
        let Some(old_appliers) = self.before.files.get(file) else { return };
        let Some(new_appliers) = self.after.files.get(file) else { return };
        let active_appliers =
            Vec::from_iter(new_appliers.iter().filter(|applier| self.is_active(applier)).cloned());

        // A file that gains an applier is not dropped.
        if let Some(gained) = difference(&active_appliers, old_appliers).first() {
            let starts_being_applied = old_appliers.is_empty() && has_applier(self.before, gained);
            if starts_being_applied && may_affect_nodes(self.reader, file) {
                self.assumptions.insert(format!(
                    "{} now applies {file}, which was compared as if it were already deployed",
                    gained.title
                ));
            }
            return;
        }

        for lost in difference(old_appliers, &active_appliers) {
            let stays_deployed = !self.implies_deletion(lost)
                || active_appliers.iter().any(|remaining| self.keeps_deployed(remaining, lost));
            if stays_deployed {
                continue;
            }
            if !self.may_apply_replacement(lost, file) {
                self.dropped_files.insert(file);
            } else if self.kafka_appliers.contains(lost.title.as_str()) {
                self.assumptions.insert(format!(
                    "what {} applies now was not compared with what it applied before",
                    lost.title
                ));
            }
        }
    }

    /// Returns `true` unless the applier is an orphaned kustomization, or its own file is dropped.
    fn is_active(&self, applier: &ManifestApplier) -> bool {
        !self.is_orphaned_kustomization(applier) && !self.dropped_files.contains(applier.file.as_str())
    }

    /// Returns `true` for a kustomization that was applied before the change, but only by deployers or through other paths.
    ///
    /// It has become an applier because nothing includes or deploys it any more, not because somebody now applies it by hand.
    fn is_orphaned_kustomization(&self, applier: &ManifestApplier) -> bool {
        let old_appliers = self.before.files.get(&applier.file).map_or(&[][..], Vec::as_slice);
        let applies_directly =
            |old: &Arc<ManifestApplier>| old.deployer.is_none() && old.path == applier.path;
        is_kustomization(applier) && !old_appliers.is_empty() && !old_appliers.iter().any(applies_directly)
    }

    /// Returns `true` if the objects that `applier` stops applying are meant to be deleted.
    ///
    /// They are if the applier prunes, or if it is a GitOps resource or a kustomization that still exists. A script never deletes them.
    fn implies_deletion(&self, applier: &ManifestApplier) -> bool {
        let still_exists =
            has_applier(self.after, applier) && !self.dropped_files.contains(applier.file.as_str());
        let is_declarative = applier.deployer.is_some() || is_kustomization(applier);
        applier.prunes || (still_exists && is_declarative)
    }

    /// Returns `true` if `remaining` keeps a file deployed that `lost` no longer applies.
    ///
    /// It does if it installs a chart, applies a subfolder of `lost`, includes `lost`, or is a GitOps resource while `lost` is not.
    /// Otherwise the two appliers are taken for separate environments, such as `dev` and `prod`, and one of them loses the file.
    fn keeps_deployed(&self, remaining: &ManifestApplier, lost: &ManifestApplier) -> bool {
        // Each release of a chart is compared on its own.
        let installs_chart = self.after.files.contains_key(&path::child(&remaining.path, "Chart.yaml"));
        let applies_subfolder = remaining.path != lost.path && path::is_below(&remaining.path, &lost.path);
        let mut includers = self.after.files.get(&lost.file).into_iter().flatten();
        let includes_lost =
            is_kustomization(lost) && includers.any(|includer| includer.title == remaining.title);
        let is_managed_by_gitops = remaining.deployer.is_some() && lost.deployer.is_none();
        installs_chart || applies_subfolder || includes_lost || is_managed_by_gitops
    }

    /// Returns `true` if something else may be applied in place of `file`: a new reference of `applier` that could not be followed,
    /// another file with the same base name, or the unknown path of a new deployer.
    fn may_apply_replacement(&self, applier: &ManifestApplier, file: &str) -> bool {
        self.has_new_unfollowed_reference(applier)
            || self.newly_applied.contains(&(applier.title.as_str(), path::file_name(file)))
            || adds_deployer_with_unknown_path(self.before, self.after)
    }

    /// Returns `true` if `applier` exists in both revisions, and the change gives it a reference that could not be followed.
    fn has_new_unfollowed_reference(&self, applier: &ManifestApplier) -> bool {
        let Some(new) = self.after.unfollowed_references.get(&applier.title) else { return false };
        let Some(old) = self.before.unfollowed_references.get(&applier.title) else { return false };
        !new.is_subset(old)
    }
}

/// Returns `true` if `applier` exists in `revision`. Every applier has an entry in `unfollowed_references`, even if that is empty.
fn has_applier(revision: &AppliedManifests, applier: &ManifestApplier) -> bool {
    revision.unfollowed_references.contains_key(&applier.title)
}

/// Returns `true` for a kustomization that is applied by hand. Only such an applier has the path of its file as its title.
fn is_kustomization(applier: &ManifestApplier) -> bool {
    applier.title == applier.file
}

fn defines_nodes(reader: &Reader<'_>, name: &str) -> bool {
    reader.sources.find(name).is_some_and(|file| files_deploy_kafka(reader, &[file]))
}

/// Returns `true` if the file defines Kafka nodes, or mentions Kafka and has a kind of object that can affect nodes.
fn may_affect_nodes(reader: &Reader<'_>, name: &str) -> bool {
    const KINDS: [&str; 4] = ["kind: ConfigMap", "kind: Job", "kind: NetworkPolicy", "kind: Secret"];
    let Some(file) = reader.sources.find(name) else { return false };
    defines_nodes(reader, name)
        || (reader.code_contains(file, &KINDS) && reader.code_contains(file, &["kafka"]))
}

/// Returns the `appliers` that are not among `excluded`.
fn difference<'a>(
    appliers: &'a [Arc<ManifestApplier>],
    excluded: &[Arc<ManifestApplier>],
) -> Vec<&'a ManifestApplier> {
    let excluded_titles: HashSet<&str> = excluded.iter().map(|applier| applier.title.as_str()).collect();
    appliers
        .iter()
        .map(Arc::as_ref)
        .filter(|applier| !excluded_titles.contains(applier.title.as_str()))
        .collect()
}
