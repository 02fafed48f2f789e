//! Real clusters have run with a slip, and came back by following our advice (`oracle/kafka/boot/record-recoveries`).
//! The program still asks for the same edit, and prints the same steps.

use std::collections::BTreeMap;
use std::path::Path;

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::Value;

use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, case, folders, run, trial};

const REPAIRS: &str = "--select=KL951,KL952,KL974,KL975";
const REVISIONS: [&str; 4] = ["--isolated", "--before", "before", "after"];
const PAGE: &str = "rules/KL975-repair-needs-format.md";
const IN_PLACE: &str = "back in place";
const AFTER_COPY: &str = "back after a copy";
/// These edits only concern a cluster with data, so a plain help leaves them to its page.
const ASKED_ON_PAGE: [&str; 2] = ["keep the voters", "meta.properties"];

/// A line of the recording.
#[derive(Deserialize)]
struct Recovery {
    name: String,
    asks: String,
    steps: Vec<String>,
    outcome: Outcome,
    before: BTreeMap<String, String>,
    after: BTreeMap<String, String>,
    #[serde(default)]
    asked: Vec<Asked>,
    /// The sections of KL975's page that were followed, by their headings.
    #[serde(default)]
    sections: BTreeMap<String, String>,
}

/// A later help that was followed, or the plan of an accepted undo.
#[derive(Deserialize)]
struct Asked {
    after: BTreeMap<String, String>,
    steps: Vec<String>,
    is_plan: bool,
}

#[derive(Deserialize)]
struct Outcome {
    result: String,
    moved_aside: Vec<String>,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("recoveries::pages", pages), trial("recoveries::lone voters", lone_voters)];
    for (number, recovery) in recording().into_iter().enumerate() {
        trials.push(trial(format!("recoveries::{}", recovery.name), move |c| {
            replay(c, &recovery, &folders::empty(&format!("recovery-{number}")));
        }));
    }
    trials
}

fn recording() -> Vec<Recovery> {
    recorded::cases("recoveries").into_iter().map(|line| serde_json::from_value(line).unwrap()).collect()
}

/// The steps of each boot, as one text.
pub(super) fn procedures() -> Vec<String> {
    recording().iter().map(|recovery| numbered(&recovery.steps)).collect()
}

fn numbered(steps: &[String]) -> String {
    steps.iter().zip(1..).map(|(step, number)| format!(" {number}. {step}")).collect()
}

fn replay(c: &mut Complaints, recovery: &Recovery, folder: &Path) {
    let Recovery { outcome, before, after, .. } = recovery;
    c.check([IN_PLACE, AFTER_COPY].contains(&outcome.result.as_str()), || outcome.result.clone());
    write_revision(&folder.join("before"), before);
    for asked in &recovery.asked {
        write_revision(&folder.join("after"), &asked.after);
        let check = if asked.is_plan { check_plan } else { check_help };
        check(c, &asked.steps, folder);
    }
    for (heading, followed) in &recovery.sections {
        c.equal(&format!("the section {heading:?}"), &Some(followed.clone()), &section(heading));
    }

    write_revision(&folder.join("after"), after);
    check_help(c, &recovery.steps, folder);
    if !recovery.asks.is_empty() {
        check_edit(c, recovery, folder);
    }
}

pub(super) fn write_revision(folder: &Path, files: &BTreeMap<String, String>) {
    files.iter().for_each(|(path, content)| run::write(folder, path, content));
}

fn check_help(c: &mut Complaints, steps: &[String], folder: &Path) {
    let repairs = findings(folder, &[REPAIRS, "--before", "before", "after"]);
    c.check(repairs.is_empty() == steps.is_empty(), || format!("the repair has {} findings", repairs.len()));
    for help in repairs.iter().map(|repair| text(&repair["help"])) {
        // Those of KL951 and KL952 have no numbers.
        c.check(help.ends_with(&numbered(steps)) || steps == [help], || {
            format!("these steps were not booted: {help}")
        });
    }
}

/// Once the findings about the change are accepted, the plan has these `steps`.
pub(super) fn check_plan(c: &mut Complaints, steps: &[String], folder: &Path) {
    run::run(folder, &[&["--add-ignore=undo", REPAIRS], REVISIONS.as_slice()].concat());
    let plan = run::run(folder, &[&["changes", "--format=json"], REVISIONS.as_slice()].concat());
    let plan: Value = serde_json::from_str(&plan.out).unwrap();
    c.equal("the plan", &Value::from(steps), &plan["clusters"][0]["instructions"]);
}

fn page(path: &str) -> String {
    std::fs::read_to_string(case::root().join(path)).unwrap().replace("\r\n", "\n")
}

/// The text below a heading of KL975's page.
fn section(heading: &str) -> Option<String> {
    let page = page(PAGE);
    let (_, below) = page.split_once(&format!("### {heading}\n"))?;
    Some(below.split("\n#").next()?.trim().to_owned())
}

/// The finding asks for the edit that was made, and its fix makes the same.
fn check_edit(c: &mut Complaints, recovery: &Recovery, folder: &Path) {
    let found = findings(folder, &["before"]);
    let asks_for_edit = |slip: &&Value| match ASKED_ON_PAGE.contains(&recovery.asks.as_str()) {
        true => with_its_page(slip, folder).contains(&recovery.asks),
        false => text(&slip["help"]).contains(&recovery.asks),
    };
    let Some(slip) = found.iter().find(asks_for_edit) else {
        return c.add(format!("no help has {:?}", recovery.asks));
    };
    if !recovery.outcome.moved_aside.is_empty() {
        c.has(&with_its_page(slip, folder), &["aside", "kraftlint explain KL975"]);
    }
    // No fix knows what a disk has that is not among the files.
    if slip["fixes"].as_array().unwrap().is_empty() || recovery.asks == "meta.properties" {
        return;
    }

    run::run(folder, &["--isolated", "--fix", "--unsafe-fixes", "--select", text(&slip["code"]), "before"]);
    for (path, booted) in &recovery.after {
        let fixed = std::fs::read_to_string(folder.join("before").join(path)).unwrap();
        c.check(fixed == *booted, || format!("the fix makes another {path}:\n{fixed}"));
    }
}

/// The help of a finding, and the page that it says to read first.
fn with_its_page(finding: &Value, folder: &Path) -> String {
    let help = text(&finding["help"]);
    let code = help.split_once("first read `kraftlint explain ").and_then(|(_, rest)| rest.split('`').next());
    let page = code.map(|code| run::run(folder, &["explain", code]).out).unwrap_or_default();
    format!("{help} {}", Vec::from_iter(page.split_whitespace()).join(" "))
}

fn findings(folder: &Path, args: &[&str]) -> Vec<Value> {
    let ran = run::run(folder, &[&["--isolated", "--format", "json"], args].concat());
    run::json(&ran).0["diagnostics"].as_array().unwrap().clone()
}

/// On both releases, each history of a voter that lists only itself has led to the section that is meant for it.
fn lone_voters(c: &mut Complaints) {
    let boots = recording();
    for (history, heading) in [
        ("after a clean stop", "The other voters have served the topics"),
        ("after a crash", "The other voters have served the topics"),
        ("the others have never run", "Only the lone voter has the topics"),
        ("both sides have topics", "Each side has topics of its own"),
    ] {
        for release in ["3.9.2", "4.3.1"] {
            let name = format!("lone voter: {history}/{release}");
            let has_followed = |boot: &Recovery| boot.name == name && boot.sections.contains_key(heading);
            c.check(boots.iter().any(has_followed), || format!("{name} has not followed {heading:?}"));
        }
    }
}

/// The page of the rule has the command that was run and each section that a step names, and the manual has the figures.
fn pages(c: &mut Complaints) {
    let boots = recording();
    let check = boots.iter().flat_map(|boot| &boot.steps).find(|step| step.starts_with("Look for messages"));
    c.has(&page(PAGE), &[check.unwrap().split('`').nth(1).unwrap()]);
    for step in boots.iter().flat_map(|boot| &boot.steps) {
        for heading in step.split("see \"").skip(1).filter_map(|rest| rest.split('"').next()) {
            c.check(section(heading).is_some(), || format!("the page has no section {heading:?}"));
        }
    }

    let in_place = boots.iter().filter(|boot| boot.outcome.result == IN_PLACE).count();
    c.has(
        &page("docs/src/parity.md"),
        &[&format!("{} clusters", boots.len()), &format!("{in_place} came back in place")],
    );
}
