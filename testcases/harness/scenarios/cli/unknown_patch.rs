//! A patch release that is not in the catalog counts as the latest known one of its series.

use std::path::Path;

use super::{Test, cluster};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, case};
use kraftlint_knowledge::kafka::version::VersionSet;
use serde_json::{Value, json};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("unknown patch in an option", in_options),
    ("unknown patch in the settings", in_settings),
    ("unknown patch in a tag or a path", in_files),
    ("unknown patch of an unknown series", of_unknown_series),
];

/// The latest of these releases, and a later patch of it.
fn latest_and_unknown(releases: VersionSet) -> (&'static str, String) {
    let latest = releases.newest().unwrap();
    let (major, minor, patch) = latest.parts();
    (latest.name(), format!("{major}.{minor}.{}", patch + 1))
}

fn in_options(c: &mut Complaints) {
    let folder = case::copy_of("examples/running-cluster");
    let run_with = |command: &str, release: &str| {
        let line = command.replace("RELEASE", release);
        run::run(&folder, &Vec::from_iter(line.split(' ')))
    };

    for (latest, unknown) in [VersionSet::all(), VersionSet::minor(4, 1)].map(latest_and_unknown) {
        for command in [
            "--format json --kafka-version RELEASE",
            "--format json --kafka-version 3.9..RELEASE",
            "--format json --kafka-version RELEASE..RELEASE",
            "--format json --state kafka-state --kafka-version RELEASE",
            "upgrade --kafka-version 3.9 --to RELEASE",
            "explain broker.id --kafka-version RELEASE",
        ] {
            let ran = run_with(command, &unknown);
            c.check(ran.code < 2, || format!("{command}: {}", ran.err));
            c.equal(command, &run_with(command, latest).out, &ran.out);
        }
    }
}

/// The releases of the first cluster in a folder.
fn releases_in(folder: &Path) -> Value {
    let report: Value = serde_json::from_str(&run::run(folder, &["--format", "json"]).out).unwrap();
    report["clusters"][0]["kafka_versions"].clone()
}

fn in_settings(c: &mut Complaints) {
    let (latest, unknown) = latest_and_unknown(VersionSet::all());
    let folder = cluster("unknown-patch-settings", "correct");
    run::write(&folder, "kraftlint.toml", format!("kafka-version = '{unknown}'\n"));
    c.equal("releases", &json!([latest]), &releases_in(&folder));
}

fn in_files(c: &mut Complaints) {
    let folder = empty("unknown-patch-files");
    let releases_of = |service: &str| {
        let environment =
            "{KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: broker, KAFKA_LISTENERS: 'PLAINTEXT://:9092'}";
        run::write(
            &folder,
            "compose.yml",
            format!("services:\n  k: {{{service}, environment: {environment}}}\n"),
        );
        releases_in(&folder)
    };

    let (latest, unknown) = latest_and_unknown(VersionSet::all());
    let own_tag = "image: 'corp/kafka:RELEASE'";
    let path = "image: corp/kafka, volumes: ['./logs:/opt/kafka-RELEASE/logs']";
    for service in ["image: 'apache/kafka:RELEASE'", own_tag, path] {
        c.equal(service, &json!([latest]), &releases_of(&service.replace("RELEASE", &unknown)));
    }

    // In a series that has ended, only a known image is sure to mean a release of Kafka.
    c.equal("known image", &json!(["3.7.2"]), &releases_of("image: 'apache/kafka:3.7.57'"));
    for service in [own_tag, path] {
        c.equal(
            service,
            &releases_of("image: corp/kafka"),
            &releases_of(&service.replace("RELEASE", "3.7.57")),
        );
    }
}

fn of_unknown_series(c: &mut Complaints) {
    let folder = empty("unknown-patch-series");
    for version in ["4.99.1", "4.1.x", "4.1.9.1"] {
        refused(&run::run(&folder, &["--kafka-version", version]), "is not a Kafka release", c);
    }
}
