//! Real clusters have run with a slip, and came back by following our advice (`oracle/kafka/boot/record-recoveries`).
//! The program still asks for the same edit, and prints the same steps.

use std::collections::BTreeMap;
use std::path::Path;

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::Value;

use super::view::text;
use super::{Complaints, case, cli, recorded, run, trial};

const IN_PLACE: &str = "back in place";
const AFTER_COPY: &str = "back after a copy";

/// A line of the recording.
#[derive(Deserialize)]
struct Recovery {
    name: String,
    asks: String,
    steps: Vec<String>,
    outcome: Outcome,
    before: BTreeMap<String, String>,
    after: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct Outcome {
    result: String,
    moved_aside: Vec<String>,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("recoveries::pages", pages)];
    for (number, recovery) in recording().into_iter().enumerate() {
        trials.push(trial(format!("recoveries::{}", recovery.name), move |c| {
            replay(c, &recovery, &cli::empty(&format!("recovery-{number}")));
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
    for (revision, files) in [("before", before), ("after", after)] {
        files.iter().for_each(|(path, content)| run::write(&folder.join(revision), path, content));
    }

    let repairs = findings(folder, &["--select", "KL951,KL975", "--before", "before", "after"]);
    c.check(repairs.is_empty() == recovery.steps.is_empty(), || {
        format!("the repair has {} findings", repairs.len())
    });
    for help in repairs.iter().map(|repair| text(&repair["help"])) {
        // That of KL951 has no numbers.
        c.check(help.ends_with(&numbered(&recovery.steps)) || recovery.steps == [help], || {
            format!("these steps were not booted: {help}")
        });
    }
    check_edit(c, recovery, folder);
}

/// The finding asks for the edit that was made, and its fix makes the same.
fn check_edit(c: &mut Complaints, recovery: &Recovery, folder: &Path) {
    let found = findings(folder, &["before"]);
    let Some(slip) = found.iter().find(|one| text(&one["help"]).contains(&recovery.asks)) else {
        return c.add(format!("no help has {:?}", recovery.asks));
    };
    if !recovery.outcome.moved_aside.is_empty() {
        c.has(text(&slip["help"]), &["aside", "kraftlint explain KL975"]);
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

fn findings(folder: &Path, args: &[&str]) -> Vec<Value> {
    let ran = run::run(folder, &[&["--isolated", "--format", "json"], args].concat());
    cli::json(&ran).0["diagnostics"].as_array().unwrap().clone()
}

/// The page of the rule has the command that was run, and the manual has the figures.
fn pages(c: &mut Complaints) {
    let page = |path: &str| std::fs::read_to_string(case::root().join(path)).unwrap();
    let boots = recording();
    let check = boots.iter().flat_map(|boot| &boot.steps).find(|step| step.starts_with("Look for messages"));
    c.has(&page("rules/KL975-repair-needs-format.md"), &[check.unwrap().split('`').nth(1).unwrap()]);

    let (later, boots): (Vec<_>, Vec<_>) =
        boots.iter().partition(|boot| boot.name.starts_with("was healthy"));
    let in_place = later.iter().filter(|boot| boot.outcome.result == IN_PLACE).count();
    c.has(&page("docs/src/parity.md"), &[&format!("{in_place} of the {} came back in place", later.len())]);

    let mut slips = BTreeMap::new();
    for boot in &boots {
        *slips.entry(boot.name.split('/').next()).or_insert(true) &= boot.outcome.result == IN_PLACE;
    }
    let in_place = slips.values().filter(|always| **always).count();
    c.has(
        &page("docs/src/parity.md"),
        &[&format!("{} clusters", boots.len()), &format!("{in_place} of the {} mistakes", slips.len())],
    );
}
