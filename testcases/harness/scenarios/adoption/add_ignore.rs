//! `--add-ignore` and `--require-reason`.

use std::fs;

use super::{Test, codes, suppressed, told};
use crate::harness::scenarios::cli::cluster;
use crate::harness::support::Complaints;
use crate::harness::support::case::Case;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, json, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("--add-ignore", add_ignore),
    ("--add-ignore in every kind of file", add_ignore_everywhere),
    ("--require-reason", require_reason),
];

fn add_ignore(c: &mut Complaints) {
    let folder = cluster("add-ignore", "KL101");
    let before = fs::read_to_string(folder.join("host2/docker-compose.yml")).unwrap()
        + &fs::read_to_string(folder.join("host3/docker-compose.yml")).unwrap();
    let ran = run::run(&folder, &["--add-ignore=the old host"]);
    c.equal("exit code", &0, &ran.code);
    c.check(ran.err.starts_with("Added ignore comments for 1 finding\n"), || ran.err.clone());
    c.has(&ran.err, &["Findings not shown: 1 ignored by comments."]);
    let after = fs::read_to_string(folder.join("host2/docker-compose.yml")).unwrap()
        + &fs::read_to_string(folder.join("host3/docker-compose.yml")).unwrap();
    let added: Vec<&str> = after.lines().filter(|l| !before.contains(l)).collect();
    c.check(added.len() == 1 && added[0].trim() == "# kraftlint: ignore[KL101] the old host", || {
        format!("{added:?}")
    });
    let ran = run::run(&folder, &["--add-ignore"]);
    c.check(ran.err.starts_with("Added ignore comments for 0 findings\n"), || ran.err.clone());
    refused(&run::run(&folder, &["--add-ignore=a\nb"]), "one line", c);
    refused(&run::run(&folder, &["--add-ignore", "--require-reason"]), "require a reason", c);
    refused(&run::run(&folder, &["--add-ignore", "--fix"]), "cannot be used with", c);
}

fn add_ignore_everywhere(c: &mut Complaints) {
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n";
    for (name, file, text) in [
        (
            "list",
            "compose.yml",
            format!(
                "{compose}    environment:\n      - KAFKA_NODE_ID=1\n      - KAFKA_LOG_RETENTION_HUORS=1\n"
            ),
        ),
        (
            "flow",
            "compose.yml",
            format!("{compose}    environment: {{KAFKA_NODE_ID: 1, KAFKA_LOG_RETENTION_HUORS: 1}}\n"),
        ),
        (
            "long flow",
            "compose.yml",
            format!("{compose}    environment: {{KAFKA_NODE_ID: 1,\n      KAFKA_LOG_RETENTION_HUORS: 1}}\n"),
        ),
        (
            "crlf",
            "compose.yml",
            format!(
                "{compose}    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_LOG_RETENTION_HUORS: 1\n"
            )
            .replace('\n', "\r\n"),
        ),
        (
            "no line end",
            "compose.yml",
            format!("{compose}    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_LOG_RETENTION_HUORS: 1"),
        ),
        (
            "properties",
            "server.properties",
            "process.roles=broker\nnode.id=1\nlog.retention.huors=1\n".to_owned(),
        ),
        (
            "continued",
            "server.properties",
            "process.roles=broker\nnode.id=1\nlog.retention.huors=\\\n  1\n".to_owned(),
        ),
        (
            "first line",
            "server.properties",
            "log.retention.huors=1\nprocess.roles=broker\nnode.id=1\n".to_owned(),
        ),
    ] {
        let folder = empty(&format!("add-ignore-{}", name.replace(' ', "-")));
        let path = folder.join(file);
        fs::write(&path, &text).unwrap();
        let args = ["--format", "json", "--select", "KL501"];
        let before = codes(&run::run(&folder, &args));
        c.equal(&format!("{name}: found before"), &"KL501".to_owned(), &before);
        let ran = run::run(&folder, &[&args[..], &["--add-ignore=x"]].concat());
        c.equal(&format!("{name}: found after"), &String::new(), &codes(&ran));
        let after = fs::read_to_string(&path).unwrap();
        let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
        let comment = "# kraftlint: ignore[KL501] x";
        let indent = after.lines().find(|l| l.contains(comment)).map_or(0, |l| l.find('#').unwrap_or(0));
        let without = after.replace(&format!("{}{comment}{end}", " ".repeat(indent)), "");
        c.equal(&format!("{name}: the rest of the file"), &text, &without);
    }
}

/// Whatever the files contain: findings that can be ignored disappear, no new ones appear, and a second run
/// changes nothing.
pub(super) fn in_case(case: &Case, c: &mut Complaints) {
    let folder = empty(&format!("add-ignore-in-{}", case.name.replace('/', "-")));
    for (name, bytes) in case.files().unwrap().iter() {
        run::write(&folder, name, bytes);
    }
    let mut args = vec!["--format", "json"];
    args.extend((!case.has_settings()).then_some("--isolated"));
    args.extend(case.args.iter().map(String::as_str));
    let count = |ran: &Ran| json(ran).diagnostics().len();
    let before = run::run(&folder, &args);
    let with: Vec<&str> = args.iter().copied().chain(["--add-ignore=a reason"]).collect();
    let after = run::run(&folder, &with);
    let said = after
        .err
        .lines()
        .find_map(|l| l.strip_prefix("Added ignore comments for ")?.split(' ').next()?.parse::<usize>().ok());
    c.equal("ignored, and so said", &Some(count(&before).saturating_sub(count(&after))), &said);
    c.check(suppressed(&after) >= said.unwrap_or(0) as u64, || {
        "findings are gone, but not ignored".to_owned()
    });
    let (old, new) = (codes(&before), codes(&after));
    for code in new.split_whitespace() {
        c.check(old.contains(code), || format!("{code} is new: {}", json(&after).list()));
    }
    let again = run::run(&folder, &args);
    c.equal("a run later", &new, &codes(&again));
    let third = run::run(&folder, &with);
    c.has(&third.err, &["Added ignore comments for 0 findings"]);
}

fn require_reason(c: &mut Complaints) {
    let folder = cluster("require-reason", "KL101");
    run::run(&folder, &["--add-ignore"]);
    c.equal("without", &String::new(), &told(&folder, &[]));
    let found = told(&folder, &["--require-reason"]);
    c.equal("with the option", &"KL101 KL901".to_owned(), &sorted(&found));
    fs::write(folder.join("kraftlint.toml"), "require-reason = true\n").unwrap();
    c.equal("with the key", &found, &told(&folder, &[]));
    let fixed = run::run(&folder, &["--fix"]);
    c.has(&fixed.err, &["Fixed 0 findings"]);
}

fn sorted(codes: &str) -> String {
    let mut codes: Vec<&str> = codes.split(' ').collect();
    codes.sort_unstable();
    codes.join(" ")
}
