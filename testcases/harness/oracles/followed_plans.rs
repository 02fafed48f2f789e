//! Plans for random changes were followed on real clusters (`oracle/kafka/boot/record-plans`). The program
//! still gives the steps that worked, names each outage that was seen, and never repeats steps that did harm.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use libtest_mimic::Trial;
use serde::Deserialize;

use super::recorded;
use crate::harness::support::{Complaints, folders, generated_docs, run, trial};

const APPROVED: [&str; 3] = ["nothing", "no-restart", "rolling-restart"];
const FEWEST_APPROVED: usize = 40;

/// A line of the recording.
#[derive(Deserialize)]
struct Drawn {
    seed: u32,
    release: String,
    verdict: String,
    runs: Vec<Run>,
    /// Each line starts with `-`, `+` or a space, as in a diff.
    #[serde(default)]
    files: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct Run {
    steps: Vec<Step>,
    fault: String,
}

#[derive(Deserialize)]
struct Plan {
    verdict: String,
    clusters: Vec<Cluster>,
}

#[derive(Deserialize)]
struct Cluster {
    steps: Vec<Step>,
}

/// A step of a run or of a plan.
#[derive(Deserialize)]
struct Step {
    action: String,
    nodes: Vec<String>,
    #[serde(default, alias = "outages")]
    named: Vec<String>,
    #[serde(default)]
    seen: BTreeMap<String, String>,
}

impl Run {
    /// What speaks against a plan that has the steps of this run.
    fn objections(&self, planned: &[Step]) -> Vec<String> {
        let mut objections = Vec::new();
        for (followed, step) in self.steps.iter().zip(planned) {
            for (outage, error) in &followed.seen {
                if !step.named.contains(outage) {
                    objections.push(format!("`{}` does not name `{outage}`: {error}", step.instruction()));
                }
            }
        }
        if !self.fault.is_empty() {
            objections.push(format!("these steps failed: {}", self.fault));
        }
        objections
    }
}

impl Step {
    fn instruction(&self) -> String {
        format!("{} {}", self.action, self.nodes.join(" "))
    }
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("followed_plans::parity page", page)];
    for change in recording().into_iter().filter(|change| !change.runs.is_empty()) {
        let name = format!("followed_plans::seed {}", change.seed);
        trials.push(trial(name, move |complaints| replay(&change, complaints)));
    }
    trials
}

fn recording() -> Vec<Drawn> {
    recorded::cases("plans").into_iter().map(|line| serde_json::from_value(line).unwrap()).collect()
}

fn replay(change: &Drawn, complaints: &mut Complaints) {
    let hint = format!("if that is intended, run `oracle/kafka/boot/record-plans {}`", change.seed);
    let plan = plan(change);
    complaints.check(plan.verdict == change.verdict, || {
        format!("the verdict was {}, and is now {}; {hint}", change.verdict, plan.verdict)
    });
    if plan.verdict == "manual-steps" {
        return;
    }

    let steps = Vec::from_iter(plan.clusters.into_iter().flat_map(|cluster| cluster.steps));
    let planned = instructions(&steps);
    let Some(run) = change.runs.iter().find(|run| instructions(&run.steps) == planned) else {
        complaints.add(format!("the steps are now {planned:?}; {hint}"));
        return;
    };
    for objection in run.objections(&steps) {
        complaints.add(objection);
    }
}

fn instructions(steps: &[Step]) -> Vec<String> {
    steps.iter().map(Step::instruction).collect()
}

fn plan(change: &Drawn) -> Plan {
    let folder = folders::empty(&format!("followed-plan-{}", change.seed));
    for (revision, sign) in [("before", '-'), ("after", '+')] {
        for (path, both) in &change.files {
            let lines = both.split_inclusive('\n');
            let content: String = lines.filter_map(|line| line.strip_prefix([sign, ' '])).collect();
            if !content.is_empty() {
                run::write(&folder.join(revision), path, content);
            }
        }
    }

    let ran =
        run::run(&folder, &["changes", "--isolated", "--format", "json", "--before", "before", "after"]);
    serde_json::from_value(run::json(&ran).0).unwrap()
}

#[derive(Default)]
struct Counts {
    drawn: usize,
    approved: usize,
}

fn page(complaints: &mut Complaints) {
    let mut releases: BTreeMap<String, Counts> = BTreeMap::new();
    for change in recording() {
        let counts = releases.entry(change.release).or_default();
        counts.drawn += 1;
        counts.approved += usize::from(APPROVED.contains(&change.verdict.as_str()));
    }

    let total: usize = releases.values().map(|counts| counts.approved).sum();
    complaints.check(total >= FEWEST_APPROVED, || format!("only {total} recorded plans are approved"));

    let mut table = String::from(
        "| release before the change | changes generated | plans approved, all of which passed |\n\
         |---|---|---|\n",
    );
    for (release, Counts { drawn, approved }) in &releases {
        writeln!(table, "| {release} | {drawn} | {approved} |").unwrap();
    }
    generated_docs::generated("docs/src/parity.md", "plans", &table, complaints);
}
