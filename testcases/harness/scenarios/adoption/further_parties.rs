//! A known finding hides no further topic or client, and what an earlier release hid stays hidden.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("further party: topics", topics),
    ("further party: clients", clients),
    ("further party: comments", comments),
    ("further party: pruning", pruning),
    ("further party: baseline of release d0a51bf", released_baseline),
    ("further party: --no-baseline", no_baseline),
    ("further party: moved folder", moved_folder),
];

const BASELINE: &str = "kraftlint-baseline.json";
const TOPICS: &str = "topics/topics.sh";
const CLIENTS: &str = "clients/compose.yml";

/// Four topics with KL312, and two clients with KL221.
fn project(name: &str, rules: &str) -> PathBuf {
    let folder = empty(&format!("party-{name}"));
    for (part, from) in [
        ("topics", "KL312-min-isr-equals-replication/inherited-by-several-topics"),
        ("clients", "KL221-loopback-advertised-listener/two-clients-ask-wrong-listener"),
    ] {
        let from = case::root().join("testcases/rules").join(from);
        for file in case::files_below(&from).into_iter().filter(|file| !file.ends_with("expected.snap")) {
            run::write(&folder.join(part), file.strip_prefix(&from).unwrap(), fs::read(&file).unwrap());
        }
    }
    let rules = Vec::from_iter(rules.split(' '));
    run::write(&folder, "kraftlint.toml", format!("baseline = '{BASELINE}'\nselect = {rules:?}\n"));
    git(&folder, &["init", "--quiet"]);
    folder
}

fn accept(folder: &Path) {
    run::run(folder, &["baseline", "create"]);
    commit(folder);
}

/// `path:line` of each finding.
fn expect(c: &mut Complaints, folder: &Path, args: &[&str], places: &[String]) {
    let view = json(&run::run(folder, &[&["--format", "json"], args].concat()));
    let place = |label: &serde_json::Value| format!("{}:{}", label["file"].as_str().unwrap(), label["line"]);
    let found = Vec::from_iter(view.diagnostics().iter().map(|d| place(&d["labels"][0])));
    c.equal(&format!("{args:?} in {}", folder.display()), &places, &found.as_slice());
}

fn expect_new(c: &mut Complaints, folder: &Path, places: &[String]) {
    expect(c, folder, &[], places);
    expect(c, folder, &["--no-baseline", "--since", "HEAD"], places);
}

fn add_topic(folder: &Path, name: &str, options: &str) {
    let line = format!("kafka-topics.sh --bootstrap-server log1:9092 --create --topic {name} {options}");
    edit(&folder.join(TOPICS), "\n", &format!("\n{line}\n"));
}

fn add_client(folder: &Path, name: &str, above: &str, address: &str) {
    let service = format!(
        "  {name}:\n    image: example/app:1\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: {address}\n"
    );
    edit(&folder.join(CLIENTS), &format!("  {above}:\n"), &format!("{service}  {above}:\n"));
}

fn topics(c: &mut Complaints) {
    for (rule, options) in [
        ("KL310", "--replication-factor 4"),
        ("KL312", "--replication-factor 2"),
        ("KL318", "--replication-factor 1"),
        ("KL501", "--config retention.mss=1"),
        ("KL505", "--config retention.ms=long"),
    ] {
        let folder = project(rule, rule);
        add_topic(&folder, "known", options);
        accept(&folder);
        add_topic(&folder, "fresh", options);
        expect_new(c, &folder, &[format!("{TOPICS}:2")]);

        edit(&folder.join(TOPICS), "known", "later");
        edit(&folder.join(TOPICS), "fresh", "known");
        expect_new(c, &folder, &[format!("{TOPICS}:3")]);
    }
}

fn clients(c: &mut Complaints) {
    for (rule, address) in [("KL221", "bus:9092"), ("KL801", "bus:9099"), ("KL802", "bus:9093")] {
        let folder = project(rule, rule);
        add_client(&folder, "known", "shop", address);
        accept(&folder);
        add_client(&folder, "above", "known", address);
        add_client(&folder, "below", "shop", address);
        expect_new(c, &folder, &[format!("{CLIENTS}:5"), format!("{CLIENTS}:13")]);
    }
}

fn comments(c: &mut Complaints) {
    let folder = project("comments", "KL221");
    // Without this listener, the findings are on the broker's line.
    edit(&folder.join(CLIENTS), ",INNER://bus:19092", "");
    run::run(&folder, &["--no-baseline", "--add-ignore=not used"]);
    expect(c, &folder, &["--no-baseline"], &[]);

    add_client(&folder, "fresh", "bus", "bus:9092");
    expect(c, &folder, &["--no-baseline"], &[format!("{CLIENTS}:25")]);

    // Earlier releases wrote the comment there.
    edit(&folder.join(CLIENTS), "KAFKA_ADVERTISED", "# kraftlint: ignore[KL221] all\n      KAFKA_ADVERTISED");
    expect(c, &folder, &["--no-baseline"], &[]);
}

fn pruning(c: &mut Complaints) {
    let folder = project("pruning", "KL221 KL312");
    accept(&folder);
    edit(&folder.join(TOPICS), "factor 2", "factor 3");
    edit(&folder.join(CLIENTS), "bus:9092", "bus:19092");
    expect_new(c, &folder, &[]);

    add_client(&folder, "fresh", "bus", "bus:9092");
    c.has(&run::run(&folder, &["baseline", "prune"]).err, &["4 known findings (0 added, 2 removed)"]);
    c.lacks(&fs::read_to_string(folder.join(BASELINE)).unwrap(), &["clicks", "shop", "fresh"]);
    expect(c, &folder, &[], &[format!("{CLIENTS}:13")]);
    c.has(&run::run(&folder, &["baseline", "update"]).err, &["5 known findings (1 added, 0 removed)"]);
}

fn released_baseline(c: &mut Complaints) {
    let folder = project("released", "KL221 KL312");
    run::write(&folder, BASELINE, include_str!("baseline-d0a51bf.json"));
    expect(c, &folder, &[], &[]);
    for command in ["prune", "update"] {
        run::run(&folder, &["baseline", command]);
        expect(c, &folder, &[], &[]);
    }

    add_client(&folder, "fresh", "shop", "bus:9092");
    expect(c, &folder, &[], &[format!("{CLIENTS}:5")]);
}

fn no_baseline(c: &mut Complaints) {
    let folder = project("no-baseline", "KL221");
    accept(&folder);
    let own = folder.join("clients");
    run::write(&own, "kraftlint.toml", "baseline = 'own.json'\nselect = ['KL221']\n");
    run::run(&own, &["baseline", "create"]);

    let both = [format!("{CLIENTS}:5"), format!("{CLIENTS}:9")];
    expect(c, &folder, &["--no-baseline"], &both);
    expect(c, &folder, &["--baseline", BASELINE, "--no-baseline"], &both);
    run::run(&folder, &["--no-baseline", "--fix", "--unsafe-fixes"]);
    expect(c, &folder, &["--no-baseline"], &[]);
}

fn moved_folder(c: &mut Complaints) {
    let folder = project("moved", "KL221 KL312");
    accept(&folder);
    add_topic(&folder, "fresh", "--replication-factor 2");
    c.lacks(&run::run(&folder, &["."]).err, &["baseline update"]);

    git(&folder, &["mv", "clients", "apps"]);
    expect(c, &folder, &["--since", "HEAD"], &[format!("{TOPICS}:2")]);
    c.has(&run::run(&folder, &["--tracked"]).err, &[CLIENTS, "`kraftlint baseline update`"]);
}
