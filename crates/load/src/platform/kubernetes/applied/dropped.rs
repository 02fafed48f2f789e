//! The files that were applied before the change, and no longer are. They count as deleted.
//!
//! A file that nothing applies in either revision may be applied by hand, so it stays.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::super::charts::deploy_kafka;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ManifestApplier};

/// Also adds a doubt for each file of Kafka about which that is not clear.
pub(crate) fn find(reader: &Reader<'_>, now: &mut AppliedManifests) -> HashSet<FileId> {
    let Some(earlier) = reader.options.earlier else { return HashSet::default() };
    let mut change = Change::new(reader, &earlier.model.applied, now);

    loop {
        let count = change.dropped.len();
        for file in now.files.keys() {
            change.judge(file);
        }
        if change.dropped.len() == count {
            break;
        }
    }

    let Change { dropped, doubts, .. } = change;
    let dropped = dropped.iter().filter_map(|file| reader.sources.find(file)).collect();
    now.doubts.extend(doubts);
    dropped
}

/// May a new deployer apply any of the files?
pub(super) fn has_new_open_deployer(then: &AppliedManifests, now: &AppliedManifests) -> bool {
    !now.open_deployers.is_subset(&then.open_deployers)
}

struct Change<'c> {
    reader: &'c Reader<'c>,
    then: &'c AppliedManifests,
    now: &'c AppliedManifests,
    /// Each applier, with the last part of the name of an old file that it starts to apply.
    taken_up: HashSet<(&'c str, &'c str)>,
    /// The appliers that had a server among their files.
    with_kafka: HashSet<&'c str>,
    dropped: HashSet<&'c str>,
    doubts: BTreeSet<String>,
}

impl<'c> Change<'c> {
    fn new(reader: &'c Reader<'c>, then: &'c AppliedManifests, now: &'c AppliedManifests) -> Change<'c> {
        let (taken_up, with_kafka, dropped, doubts) = Default::default();
        let mut change = Change { reader, then, now, taken_up, with_kafka, dropped, doubts };
        for (file, is) in &now.files {
            let Some(was) = then.files.get(file) else { continue };
            for by in missing_from(was, is) {
                change.taken_up.insert((&by.title, path::file_name(file)));
            }
            if !was.is_empty() && change.has_server(file) {
                change.with_kafka.extend(was.iter().map(|by| by.title.as_str()));
            }
        }
        change
    }

    fn has_server(&self, file: &str) -> bool {
        self.reader.sources.find(file).is_some_and(|file| deploy_kafka(self.reader, &[file]))
    }

    fn may_affect_nodes(&self, name: &str) -> bool {
        const KINDS: [&str; 4] = ["kind: ConfigMap", "kind: Job", "kind: NetworkPolicy", "kind: Secret"];
        let Some(file) = self.reader.sources.find(name) else { return false };
        self.has_server(name) || (self.reader.says(file, &KINDS) && self.reader.says(file, &["kafka"]))
    }

    fn judge(&mut self, file: &'c str) {
        let (Some(was), Some(is)) = (self.then.files.get(file), self.now.files.get(file)) else { return };
        let is = Vec::from_iter(is.iter().filter(|by| self.is_at_work(by)).cloned());

        if let Some(by) = missing_from(was, &is).first() {
            if was.is_empty() && self.then.unfollowed.contains_key(&by.title) && self.may_affect_nodes(file) {
                self.doubts.insert(format!(
                    "{} now applies {file}, which was compared as if it were already deployed",
                    by.title
                ));
            }
            return;
        }

        for by in missing_from(&is, was) {
            if !self.deletes(by) || is.iter().any(|other| self.stands_in_for(other, by)) {
                continue;
            }
            if !self.may_have_replaced(by, file) {
                self.dropped.insert(file);
            } else if self.with_kafka.contains(by.title.as_str()) {
                self.doubts.insert(format!(
                    "what {} applies now was not compared with what it applied before",
                    by.title
                ));
            }
        }
    }

    /// False for a deployer that is dropped itself, and for a kustomization that has just lost its includer.
    fn is_at_work(&self, by: &ManifestApplier) -> bool {
        let was = self.then.files.get(&by.file).map_or(&[][..], Vec::as_slice);
        let is_left_over = is_kustomization(by)
            && !was.is_empty()
            && was.iter().all(|old| old.deployer.is_some() || old.path != by.path);
        !is_left_over && !self.dropped.contains(by.file.as_str())
    }

    /// Is what it no longer applies meant to go? A script that stops to apply a file deletes nothing.
    fn deletes(&self, by: &ManifestApplier) -> bool {
        let exists = self.now.unfollowed.contains_key(&by.title) && !self.dropped.contains(by.file.as_str());
        by.prunes || (exists && (by.deployer.is_some() || is_kustomization(by)))
    }

    /// Does `other` keep a file that `by` drops? Otherwise they are two stages, and one of them loses it.
    fn stands_in_for(&self, other: &ManifestApplier, by: &ManifestApplier) -> bool {
        // Each release of a chart is compared on its own.
        let is_chart = self.now.files.contains_key(&path::child(&other.path, "Chart.yaml"));
        let is_part = other.path != by.path && path::is_below(&other.path, &by.path);
        let mut includers = self.now.files.get(&by.file).into_iter().flatten();
        let is_included = is_kustomization(by) && includers.any(|one| one.title == other.title);
        is_chart || is_part || is_included || (other.deployer.is_some() && by.deployer.is_none())
    }

    fn may_have_replaced(&self, by: &ManifestApplier, file: &str) -> bool {
        let unfollowed = self.now.unfollowed.get(&by.title).zip(self.then.unfollowed.get(&by.title));
        unfollowed.is_some_and(|(is, was)| !is.is_subset(was))
            || self.taken_up.contains(&(by.title.as_str(), path::file_name(file)))
            || has_new_open_deployer(self.then, self.now)
    }
}

fn is_kustomization(by: &ManifestApplier) -> bool {
    by.title == by.file
}

/// The `candidates` that are not among `appliers`.
fn missing_from<'a>(
    appliers: &[Arc<ManifestApplier>],
    candidates: &'a [Arc<ManifestApplier>],
) -> Vec<&'a ManifestApplier> {
    let titles: HashSet<&str> = appliers.iter().map(|by| by.title.as_str()).collect();
    candidates.iter().map(Arc::as_ref).filter(|by| !titles.contains(by.title.as_str())).collect()
}
