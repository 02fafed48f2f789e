//! The tasks of docs/src/library.md, done as another program would: with the package `kraftlint`, and none of the inner ones.

use std::process::ExitCode;

use kraftlint::diagnostic::{Code, Diagnostic, HelpPart, Severity};
use kraftlint::kafka::role::Roles;
use kraftlint::kafka::version::VersionSet;
use kraftlint::output::{self, Format, Options};
use kraftlint::report::Report;
use kraftlint::settings::{Choice, Demand, Detail, Pattern, Policy, Settings};
use kraftlint::source::{Candidate, Files, Kind, MemoryFiles, ReadError, Role};
use kraftlint::{cli, fix, pages, upgrade};
use libtest_mimic::Trial;

use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, Test, run, trial};

const GUIDE: &str = include_str!("../../../docs/src/library.md");

/// Each row of the guide's table, with a check that does the task.
const TASKS: [(&str, Test); 11] = [
    ("Check text that is not on disk", checks_text_in_memory),
    ("Set options", sets_options),
    ("Get the effective settings of each node", gets_effective_settings),
    ("Split a finding's help text", splits_help),
    ("See what was not checked", sees_unread_input),
    ("Write a report", writes_report),
    ("Apply fixes in memory", applies_fixes),
    ("See what an upgrade", compares_releases),
    ("Get the documentation of a rule", gets_page),
    ("Run the whole command-line interface", runs_command_line),
    ("Get the model", gets_model),
];

/// A node that has no problem.
const NODE: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
                    listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093\n\
                    controller.listener.names=CONTROLLER\nlog.dirs=/data\noffsets.topic.replication.factor=1\n\
                    transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\n";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("library::every task of the guide", does_every_task),
        trial("library::the guide shows the example", |c| {
            c.check(GUIDE.contains(include_str!("../../../examples/library.rs")), || {
                "docs/src/library.md differs from examples/library.rs".to_owned()
            });
        }),
    ]
}

fn does_every_task(c: &mut Complaints) {
    let table = GUIDE.lines().skip_while(|line| *line != "| Task | API |").skip(2);
    let rows = Vec::from_iter(table.take_while(|line| line.starts_with('|')));
    c.equal("the number of tasks", &TASKS.len(), &rows.len());

    for ((title, task), row) in TASKS.into_iter().zip(rows) {
        c.has(row, &[title]);
        task(c);
    }
}

fn files(name: &str, text: &str) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    files.insert(name, text);
    files
}

fn lint(files: &dyn Files, settings: &Settings) -> Report {
    kraftlint::lint(files, &[".".to_owned()], settings)
}

fn with_typo() -> String {
    format!("{NODE}num.partitons=3\n")
}

fn lint_typo(settings: &Settings) -> Report {
    lint(&files("server.properties", &with_typo()), settings)
}

fn find<'r>(report: &'r Report, rule_name: &str) -> Option<&'r Diagnostic> {
    report.diagnostics.iter().find(|finding| finding.rule_name() == rule_name)
}

/// A program's own source of files.
struct OneFile(String);

impl Files for OneFile {
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError> {
        if path == "server.properties" { Ok(self.0.clone().into()) } else { Err(ReadError::Missing) }
    }

    fn kind(&self, path: &str) -> Kind {
        match path {
            "server.properties" => Kind::File,
            "" | "." => Kind::Directory,
            _ => Kind::Missing,
        }
    }

    fn discover(&self, _: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let file = Candidate { path: "server.properties".to_owned(), role: Role::Properties, named: false };
        (vec![file], Vec::new())
    }
}

fn checks_text_in_memory(c: &mut Complaints) {
    for report in [lint_typo(&Settings::new()), lint(&OneFile(with_typo()), &Settings::new())] {
        let span = find(&report, "unknown-key").unwrap().primary.span;
        let file = report.sources.file(span.file);
        c.equal("the place", &("server.properties", 10), &(file.name(), file.position(span.start).0));
    }
}

fn sets_options(c: &mut Complaints) {
    let policy = Policy {
        name: "data-under-srv".to_owned(),
        key: "log.dirs".to_owned(),
        demand: Demand::matches("^/srv").unwrap(),
        roles: Roles::default(),
        production: None,
        message: None,
        severity: Severity::Error,
        is_enabled: true,
    };
    let kafka_version = Some(VersionSet::parse("3.9.1"));
    let mut settings = Settings { kafka_version, policies: vec![policy], ..Settings::new() };
    settings.choose(&Choice { ignore: vec![Pattern::new("unknown-key")], ..Default::default() });

    let report = lint_typo(&settings);
    c.equal("the release", &kafka_version, &Some(report.clusters[0].versions()));
    c.check(find(&report, "data-under-srv").is_some(), || "the policy is not checked".to_owned());
    c.check(find(&report, "unknown-key").is_none(), || "the rule is not ignored".to_owned());
}

fn gets_effective_settings(c: &mut Complaints) {
    let report = lint_typo(&Settings { detail: Detail::Settings, ..Default::default() });
    let mut values = Vec::new();
    for cluster in &report.clusters {
        let settings = cluster.nodes.iter().flat_map(|node| &node.settings);
        values.extend(settings.filter(|setting| setting.key == "log.dirs").map(|setting| &*setting.value));
    }
    c.equal("log.dirs", &vec!["/data"], &values);
    c.check(report.clusters.len() == 1 && report.clusters.get(1).is_none(), || "not one cluster".to_owned());
}

fn splits_help(c: &mut Complaints) {
    let text = NODE.replace("controller.listener.names=CONTROLLER\n", "");
    let report = lint(&files("server.properties", &text), &Settings::new());
    let parts = Vec::from_iter(report.diagnostics.iter().flat_map(Diagnostic::help_parts));

    let to_paste = HelpPart::Lines(vec!["controller.listener.names=CONTROLLER".to_owned()]);
    c.check(parts.contains(&to_paste), || format!("no line to paste in {parts:?}"));
}

fn sees_unread_input(c: &mut Complaints) {
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      \
                   KAFKA_PROCESS_ROLES: broker\ninclude:\n  - oci://example.com/kafka:1\n";
    let report = lint(&files("compose.yml", compose), &Settings::new());
    c.equal("the code", &Some(Code::KL903), &report.unread.first().map(|gap| gap.code));
}

fn writes_report(c: &mut Complaints) {
    let mut out = Vec::new();
    let options = Options { width: 200, ..Default::default() };
    output::write(&lint_typo(&Settings::new()), Format::Concise, &options, &mut out).unwrap();
    c.has(&String::from_utf8(out).unwrap(), &["server.properties:10:1", "num.partitons"]);
}

fn applies_fixes(c: &mut Complaints) {
    let report = lint_typo(&Settings::new());
    let plan = fix::plan(&report, true);
    let fixed = plan.files.iter().map(|(file, edits)| fix::apply(report.sources.file(*file), edits));
    c.equal("the files", &vec![format!("{NODE}num.partitions=3\n").into_bytes()], &Vec::from_iter(fixed));
}

fn compares_releases(c: &mut Complaints) {
    // Kafka 4.0 no longer has this key.
    let files = files("server.properties", &format!("{NODE}offsets.commit.required.acks=-1\n"));
    let settings = Settings { kafka_version: Some(VersionSet::parse("3.9.1")), ..Settings::new() };
    let result = upgrade::compare(&files, &[".".to_owned()], &settings, VersionSet::parse("4.0.0"));
    let found = Vec::from_iter(result.findings.iter().map(|(_, finding)| finding.code));
    c.check(found.contains(&Code::KL502), || format!("the key is not reported: {found:?}"));
}

fn gets_page(c: &mut Complaints) {
    c.has(&pages::page(Code::KL101), &["## What it finds", "node.id"]);
}

/// `cli::main` reads the arguments of its process, so this runs the program, whose `main` only calls it.
fn runs_command_line(c: &mut Complaints) {
    let _: fn() -> ExitCode = cli::main;
    let ran = run::run(&empty("library"), &["explain", "KL101"]);
    c.has(&ran.out, &["duplicate-node-id"]);
}

fn gets_model(c: &mut Complaints) {
    c.check(lint_typo(&Settings::new()).model.is_some(), || "the report has no model".to_owned());
}
