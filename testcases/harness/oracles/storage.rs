//! The recorded results of the released kafka-storage tools for format commands (`oracle/kafka`) match
//! kraftlint's findings.

use super::recorded;
use super::storage_tool::{files, refusals};
use crate::harness::support::{Complaints, sample, trial};
use kraftlint_knowledge::kafka::catalog::RELEASES;
use kraftlint_knowledge::kafka::version::VersionSet;
use libtest_mimic::Trial;

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("oracle::format", replay)]
}

fn replay(complaints: &mut Complaints) {
    for case in sample::rows(&recorded::cases("format")) {
        let refusing = recorded::refused(case);
        let files = files(case);
        let real: Vec<bool> =
            VersionSet::all().iter().map(|release| refusing.intersects(release.into())).collect();
        for (i, release) in RELEASES.iter().enumerate() {
            // Skips releases whose neighbours have the same result, to save time.
            let alike = |j: Option<usize>| j.and_then(|j| real.get(j)).is_some_and(|r| *r == real[i]);
            if alike(i.checked_sub(1)) && alike(Some(i + 1)) {
                continue;
            }
            let found = refusals(&files, release);
            complaints.check(found.is_empty() != real[i], || {
                format!("{case}\n  {release}: Kafka refuses: {}, kraftlint: {found:?}", real[i])
            });
        }
    }
}
