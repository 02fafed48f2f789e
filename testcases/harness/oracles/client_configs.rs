//! The recorded results of the real constructors (`oracle/kafka/clients.py`) match the verdicts, release by
//! release.

use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, sample, trial};
use kraftlint_checks::settings::Settings;
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("clients::constructors".to_owned(), replay)]
}

fn replay(complaints: &mut Complaints) {
    for case in sample::rows(&recorded::cases("clients")) {
        let kind = text(&case["kind"]);
        let refused = recorded::refused(case);
        let mut files = MemoryFiles::default();
        files.insert(&format!("{kind}.properties"), text(&case["file"]).as_bytes().to_vec());
        let mut settings = Settings::new();
        settings.kafka_version = Some(VersionSet::all());
        let (report, _) = kraftlint_engine::lint(&files, &[".".to_owned()], &settings);
        let mut clients = report.clusters.iter().flat_map(|c| &c.clients);
        let (Some(client), None) = (clients.next(), clients.next()) else {
            complaints.add(format!("{case}\n  is not one client"));
            continue;
        };
        complaints.check(client.kind == kind, || format!("{case}\n  is a {}", client.kind));
        let wrong = client.verdicts.iter().filter(|(version, starts)| {
            let stops =
                KafkaRelease::named(version).is_some_and(|r| VersionSet::from(r).is_subset_of(refused));
            *starts != Some(!stops)
        });
        let wrong: Vec<_> = wrong.collect();
        complaints.check(wrong.is_empty(), || format!("{case}\n  {wrong:?}"));
        let starts = if VersionSet::all().is_subset_of(refused) {
            Some(false)
        } else {
            refused.is_empty().then_some(true)
        };
        complaints.check(client.starts == starts, || format!("{case}\n  over all: {:?}", client.starts));
    }
}
