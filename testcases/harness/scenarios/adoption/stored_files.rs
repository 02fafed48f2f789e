//! Files that earlier releases wrote keep their meaning, and new baselines know the stages of a finding.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("stored files: baseline of d0a51bf", |c| released_baseline(c, "d0a51bf")),
    ("stored files: baseline of 587c21a", |c| released_baseline(c, "587c21a")),
    ("stored files: baseline of 01158a4 for overlays", |c| baseline_for_overlays(c, "01158a4")),
    ("stored files: baseline of 2444b96 for overlays", |c| baseline_for_overlays(c, "2444b96")),
    ("stored files: baseline of 2444b96 for UTF-16 without a mark", baseline_for_unmarked_utf16),
    ("stored files: baseline of 2444b96 for Latin-1 with an override file", baseline_for_latin1),
    ("stored files: deletions of d0a51bf", |c| released_deletions(c, "d0a51bf")),
    ("stored files: deletions of 587c21a", |c| released_deletions(c, "587c21a")),
    ("stored files: the deletion of one stage accepts no other", deletion_of_one_stage),
    ("stored files: a known fault is new in another stage", further_stage),
    ("stored files: a known fault is new in the first overlay", first_overlay),
    ("stored files: a known fault is new in another inventory", further_variant),
    ("stored files: a plain start brings no known fault back", plain_start),
    ("stored files: a known fault is new in a plain start that a script runs", plain_start_in_script),
    ("stored files: fixing one stage leaves the other known", fixed_in_one_stage),
    ("stored files: an update narrows an older entry", narrowed),
    ("stored files: a secret in the name of a topic", secret_in_topic),
];

const BASELINE: &str = "kraftlint-baseline.json";
const KNOWN: [&str; 2] = ["--baseline", BASELINE];
const DELETIONS: &str = ".kraftlint-deletions";
/// It is in `topics.sh`, and in the baseline of 587c21a.
const TOKEN: &str = "Hn4wRt72LpQz";
const PROD: &str = "compose.prod.yml";
const STAGING: &str = "compose.staging.yml";

fn stored(path: &str) -> PathBuf {
    case::root().join("testcases/stored").join(path)
}

fn copy_folder(from: &Path, to: &Path) {
    for file in case::files_below(from) {
        run::write(to, file.strip_prefix(from).unwrap(), fs::read(&file).unwrap());
    }
}

/// An empty work tree. The paths in a baseline start at its top.
fn repository(name: &str) -> PathBuf {
    let folder = empty(&format!("stored-{name}"));
    git(&folder, &["init", "--quiet"]);
    folder
}

/// A copy of the project for which the releases wrote their files.
fn project(name: &str) -> PathBuf {
    let folder = repository(name);
    copy_folder(&stored("project"), &folder);
    folder
}

fn use_baseline_of(release: &str, folder: &Path) {
    run::write(folder, BASELINE, fs::read(stored(release).join(BASELINE)).unwrap());
}

/// Runs `kraftlint baseline VERB`, and returns the file.
fn write_baseline(folder: &Path, verb: &str) -> String {
    run::run(folder, &["baseline", verb]);
    fs::read_to_string(folder.join(BASELINE)).unwrap()
}

fn released_baseline(c: &mut Complaints, release: &str) {
    let folder = project(&format!("baseline-{release}"));
    c.has(&told(&folder, &[]), &["KL310", "KL314", "KL401", "KL801"]);

    for verb in ["prune", "update"] {
        use_baseline_of(release, &folder);
        c.equal("as it was written", &"", &told(&folder, &KNOWN).as_str());
        c.lacks(&write_baseline(&folder, verb), &[TOKEN]);
        c.equal(&format!("after {verb}"), &"", &told(&folder, &KNOWN).as_str());
    }
}

/// Each release grouped these overlays into other stages than today's.
fn baseline_for_overlays(c: &mut Complaints, release: &str) {
    let folder = repository(&format!("overlays-{release}"));
    copy_folder(&stored("overlays"), &folder);
    c.has(&told(&folder, &[]), &["KL401", "KL501"]);

    for verb in ["prune", "update"] {
        run::write(&folder, BASELINE, fs::read(stored(release).join("overlays-baseline.json")).unwrap());
        c.equal("as it was written", &"", &told(&folder, &KNOWN).as_str());
        write_baseline(&folder, verb);
        c.equal(&format!("after {verb}"), &"", &told(&folder, &KNOWN).as_str());
    }
}

/// Release 2444b96 wrote these entries. It decoded such files, and reported them under the rule for their kind.
fn baseline_for_unmarked_utf16(c: &mut Complaints) {
    const WRITTEN: &str = r#"{"version": 1, "findings": [
        {"code":"KL001","file":"server.properties","node":"server","nodes":["server"],"severity":"error","fingerprint":"360c7052a112bc74"},
        {"code":"KL016","file":"setup.sh","severity":"error","fingerprint":"58a6e0001deb2eef"}
    ]}"#;
    let folder = repository("unmarked-utf16");
    for (file, text) in [
        ("server.properties", "process.roles=broker,controller\nnode.id=1\n"),
        ("setup.sh", "#!/bin/sh\nkafka-server-start.sh server.properties\n"),
    ] {
        run::write(&folder, file, Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)));
    }
    c.has(&told(&folder, &[]), &["KL001"]);

    for verb in ["prune", "update"] {
        run::write(&folder, BASELINE, WRITTEN);
        c.equal("as it was written", &"", &told(&folder, &KNOWN).as_str());
        write_baseline(&folder, verb);
        c.equal(&format!("after {verb}"), &"", &told(&folder, &KNOWN).as_str());
    }
}

/// Release 2444b96 did not read such a file, so its entry names the node of the override file.
fn baseline_for_latin1(c: &mut Complaints) {
    const WRITTEN: &str = r#"{"version": 1, "findings": [
        {"code":"KL001","file":"compose.yml","node":"kafka","nodes":["kafka"],"stages":[],"severity":"error","fingerprint":"eee436bacf9cdf89"}
    ]}"#;
    let folder = repository("latin1");
    run::write(&folder, "compose.yml", b"# K\xf6ln\nservices:\n  kafka:\n    hostname: kafka\n");
    run::write(&folder, "compose.override.yml", "services:\n  kafka:\n    image: apache/kafka:4.1.0\n");
    c.has(&told(&folder, &[]), &["KL001"]);

    run::write(&folder, BASELINE, WRITTEN);
    c.lacks(&told(&folder, &KNOWN), &["KL001"]);
    write_baseline(&folder, "prune");
    c.lacks(&told(&folder, &KNOWN), &["KL001"]);
}

/// What a run reports if all files of the project go, and the change adds these `lines` to the list.
fn after_deletion(name: &str, lines: &str) -> String {
    let folder = empty(&format!("stored-deletions-{name}"));
    copy_folder(&stored("project"), &folder.join("before"));
    run::write(&folder.join("after"), DELETIONS, lines);
    told(&folder, &["--select", "KL970", "--before", "before", "after"])
}

fn released_deletions(c: &mut Complaints, release: &str) {
    let lines = fs::read_to_string(stored(release).join(DELETIONS)).unwrap();
    c.equal("findings", &"", &after_deletion(release, &lines).as_str());
}

fn deletion_of_one_stage(c: &mut Complaints) {
    c.equal("findings", &"KL970", &after_deletion("staging", "KL970 staging/oak1: retired\n").as_str());
}

fn further_stage(c: &mut Complaints) {
    let folder = project("further-stage");
    edit(&folder.join("compose.yml"), "KAFKA_NODE_ID: 2", "KAFKA_NODE_ID: 1");
    let overlay = fs::read_to_string(folder.join(PROD)).unwrap();
    edit(
        &folder.join(PROD),
        "  oak2:\n    environment:",
        "  oak2:\n    environment:\n      KAFKA_NODE_ID: 2",
    );
    c.has(&write_baseline(&folder, "create"), &[r#""stages":["staging"]"#]);
    c.equal("while prod is right", &"", &told(&folder, &KNOWN).as_str());

    run::write(&folder, PROD, overlay);
    c.has(&told(&folder, &KNOWN), &["KL101"]);
    write_baseline(&folder, "prune");
    c.has(&told(&folder, &KNOWN), &["KL101"]);
    write_baseline(&folder, "update");
    c.equal("after an update", &"", &told(&folder, &KNOWN).as_str());
}

fn first_overlay(c: &mut Complaints) {
    let folder = project("first-overlay");
    for overlay in [PROD, STAGING] {
        fs::remove_file(folder.join(overlay)).unwrap();
    }
    write_baseline(&folder, "create");
    c.equal("with one start", &"", &told(&folder, &KNOWN).as_str());

    copy_folder(&stored("project"), &folder);
    c.has(&told(&folder, &KNOWN), &["KL314", "KL401"]);
}

fn plain_start(c: &mut Complaints) {
    for (file, text) in [
        ("README.md", "```sh\ndocker compose up -d\n```\n"),
        ("compose.override.yml", "services:\n  web:\n    image: nginx:1.27\n"),
    ] {
        let folder = project(&format!("plain-start-{file}"));
        write_baseline(&folder, "create");
        run::write(&folder, file, text);
        c.lacks(&told(&folder, &KNOWN), &["KL314", "KL401"]);
    }
}

fn plain_start_in_script(c: &mut Complaints) {
    let folder = project("plain-start-in-script");
    run::write(&folder, "deploy.sh", "docker compose up -d\n");
    let fault = "  oak2:\n    environment:\n      KAFKA_NODE_ID: 1";
    for overlay in [PROD, STAGING] {
        edit(&folder.join(overlay), "  oak2:\n    environment:", fault);
    }
    write_baseline(&folder, "create");

    edit(&folder.join("compose.yml"), "KAFKA_NODE_ID: 2", "KAFKA_NODE_ID: 1");
    for overlay in [PROD, STAGING] {
        edit(&folder.join(overlay), fault, "  oak2:\n    environment:");
    }
    c.has(&told(&folder, &KNOWN), &["KL101"]);
}

const PLAY: &str = "\
- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
";

const TEMPLATE: &str = "\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@{{ inventory_hostname }}:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{{ inventory_hostname }}:9092,CONTROLLER://{{ inventory_hostname }}:9093
log.dirs=/var/lib/kafka/data
offsets.topic.replication.factor={{ replicas | default(3) }}
";

fn further_variant(c: &mut Complaints) {
    let folder = repository("further-variant");
    run::write(&folder, "site.yml", PLAY);
    run::write(&folder, "templates/server.properties.j2", TEMPLATE);
    run::write(&folder, "inventories/dev/hosts.ini", "[kafka]\nbus\n");
    run::write(&folder, "inventories/prod/hosts.ini", "[kafka]\nbus replicas=1\n");
    c.has(&write_baseline(&folder, "create"), &["KL310", "inventories/dev/hosts.ini"]);
    c.equal("while prod is right", &"", &told(&folder, &KNOWN).as_str());

    edit(&folder.join("inventories/prod/hosts.ini"), " replicas=1", "");
    c.has(&told(&folder, &KNOWN), &["KL310"]);
}

/// An overlay that gives the first two nodes this retention. The third has 24 hours.
fn with_retention(hours: u32) -> String {
    let service = |name| format!("  {name}:\n    environment:\n      KAFKA_LOG_RETENTION_HOURS: {hours}\n");
    format!("services:\n{}{}", service("oak1"), service("oak2"))
}

/// The stages have other values, so their findings only differ in the numbers of their fingerprints.
fn fixed_in_one_stage(c: &mut Complaints) {
    for fixed in [PROD, STAGING] {
        let folder = project(&format!("fixed-in-{fixed}"));
        run::write(&folder, PROD, with_retention(48));
        run::write(&folder, STAGING, with_retention(72));
        c.equal("entries", &2, &write_baseline(&folder, "create").matches("KL314").count());

        run::write(&folder, fixed, with_retention(24));
        c.equal("after the fix", &"", &told(&folder, &KNOWN).as_str());
        c.equal("entries after pruning", &1, &write_baseline(&folder, "prune").matches("KL314").count());
        c.equal("after pruning", &"", &told(&folder, &KNOWN).as_str());

        run::write(&folder, fixed, with_retention(96));
        c.has(&told(&folder, &KNOWN), &["KL314"]);
    }
}

fn narrowed(c: &mut Complaints) {
    let folder = project("narrowed");
    use_baseline_of("587c21a", &folder);
    c.lacks(&write_baseline(&folder, "prune"), &["stages"]);
    let entry = r#""key":"log.retention.ms","nodes":["oak3"],"stages":["prod","staging"]"#;
    c.has(&write_baseline(&folder, "update"), &[entry]);
}

fn secret_in_topic(c: &mut Complaints) {
    let folder = project("secret");
    let baseline = write_baseline(&folder, "create");
    c.has(&baseline, &[r#""topics":["inbox-********"]"#, r#""topics":["orders"]"#]);
    c.lacks(&baseline, &[TOKEN]);
    for (format, _) in run::FORMATS {
        let ran = run::run(&folder, &["--format", format]);
        c.lacks(&(ran.out + &ran.err), &[TOKEN]);
    }
}
