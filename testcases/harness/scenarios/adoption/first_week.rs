//! What a new team writes or forgets in its first settings and commands.

use std::fs;

use super::{SOUND_NODE, git, sound_repository};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, Test};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("first week: patterns that begin with a dot", dotted_patterns),
    ("first week: a baseline that is not in git", untracked_baseline),
    ("first week: the release that init offers", offered_release),
    ("first week: hint as a severity", hint_as_severity),
    ("first week: mistakes in the settings", mistakes),
    ("first week: the ending of an output file", endings),
    ("first week: the path of a deleted file", deleted_path),
];

fn with_warning() -> String {
    format!("{SOUND_NODE}Num.Partitions=3\n")
}

fn dotted_patterns(c: &mut Complaints) {
    let folder = empty("week-dots");
    run::write(&folder, "prod/server.properties", with_warning());
    for settings in ["exclude = ['./prod/']", "[per-path-ignores]\n'./prod/' = ['KL501']", ""] {
        run::write(&folder, "kraftlint.toml", settings);
        run::run(&folder, &["--fix", "--unsafe-fixes"]);
        let is_fixed = fs::read_to_string(folder.join("prod/server.properties")).unwrap() != with_warning();
        c.equal(settings, &settings.is_empty(), &is_fixed);
    }
}

fn untracked_baseline(c: &mut Complaints) {
    for place in [".", "prod"] {
        let folder = sound_repository("week-baseline", &["prod"]);
        run::write(&folder.join(place), "kraftlint.toml", "baseline = 'known.json'");
        git(&folder, &["add", "--all"]);
        run::run(&folder, &["baseline", "create", place]);

        refused(&run::run(&folder, &["--tracked"]), "it is not in git", c);
        c.equal("without --tracked", &0, &run::run(&folder, &["."]).code);
        git(&folder, &["add", "--all"]);
        c.equal("once it is staged", &0, &run::run(&folder, &["--tracked"]).code);
    }
}

fn offered_release(c: &mut Complaints) {
    let folder = sound_repository("week-init", &["shop", "mail"]);
    let compose = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.9.1\n    environment:\n      KAFKA_NODE_ID: 1\n";
    run::write(&folder, "compose.yml", compose);
    let written = |place: &str| {
        run::run(&folder, &["init", place]);
        fs::read_to_string(folder.join(place).join("kraftlint.toml")).unwrap()
    };
    c.has(&written("."), &["#kafka-version = \"3.9"]);
    c.lacks(&written("shop"), &["#kafka-version = \"3."]);
}

fn hint_as_severity(c: &mut Complaints) {
    let folder = empty("week-hint");
    run::write(&folder, "server.properties", with_warning());
    for (first_line, code) in [("", 0), ("fail-on = 'hint'", 1)] {
        run::write(&folder, "kraftlint.toml", format!("{first_line}\n[severity]\nKL501 = 'hint'"));
        c.equal("exit code", &code, &run::run(&folder, &["."]).code);
    }
}

fn mistakes(c: &mut Complaints) {
    let folder = empty("week-mistakes");
    for (settings, advice) in [
        ("[cluster]\npaths = ['.']", "`[[cluster]]`"),
        ("kafka-version = 3.9", "\"3.9\" in quotes"),
        ("kafka-version = 4.0", "\"4.0\" in quotes"),
        ("[per-file-ignores]", "did you mean `per-path-ignores`?"),
    ] {
        run::write(&folder, "kraftlint.toml", settings);
        refused(&run::run(&folder, &["."]), advice, c);
    }
}

fn endings(c: &mut Complaints) {
    let folder = empty("week-endings");
    run::write(&folder, "server.properties", SOUND_NODE);
    c.has(&run::run(&folder, &["-o", "report.html"]).err, &["--format html"]);
    c.has(&run::run(&folder, &["graph", "-o", "kafka.png"]).err, &[".svg"]);
    for args in [&["-o", "report.html", "--format=html"][..], &["-o", "a.txt"], &["graph", "-o", "a.svg"]] {
        c.lacks(&run::run(&folder, args).err, &["note:"]);
    }
}

fn deleted_path(c: &mut Complaints) {
    let folder = sound_repository("week-deleted", &["shop", "mail"]);
    git(&folder, &["rm", "-r", "shop"]);
    for (format, end) in
        [("github", ','), ("gitlab", '"'), ("sarif", '"'), ("rdjson", '"'), ("checkstyle", '"')]
    {
        let ran = run::run(&folder, &["--since", "HEAD", "--format", format]);
        c.has(&ran.out, &[&format!("shop/server.properties{end}")]);
    }
}
