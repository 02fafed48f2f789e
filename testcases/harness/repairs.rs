//! Real clusters with messages were repaired by following the plan (`oracle/kafka/boot/record-repairs`). The program
//! still prints the instructions that were followed.

use std::collections::BTreeMap;

use libtest_mimic::Trial;
use serde::Deserialize;

use super::recoveries::{check_plan, write_revision};
use super::{Complaints, case, recorded, scratch, trial};

/// A line of the recording.
#[derive(Deserialize)]
struct Repair {
    name: String,
    instructions: Vec<String>,
    before: BTreeMap<String, String>,
    after: BTreeMap<String, String>,
    boots: Vec<Boot>,
}

#[derive(Deserialize)]
struct Boot {
    result: String,
    messages: usize,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("repairs::parity page", page)];
    for repair in recording() {
        trials.push(trial(format!("repairs::{}", repair.name), move |c| replay(c, &repair)));
    }
    trials
}

fn recording() -> Vec<Repair> {
    recorded::cases("repairs").into_iter().map(|line| serde_json::from_value(line).unwrap()).collect()
}

fn replay(c: &mut Complaints, repair: &Repair) {
    for boot in &repair.boots {
        c.check(boot.result == "all messages read" && boot.messages > 0, || boot.result.clone());
    }
    let folder = scratch::new_folder();
    write_revision(&folder.path().join("before"), &repair.before);
    write_revision(&folder.path().join("after"), &repair.after);
    check_plan(c, &repair.instructions, folder.path());
}

fn page(c: &mut Complaints) {
    let boots: usize = recording().iter().map(|repair| repair.boots.len()).sum();
    let page = std::fs::read_to_string(case::root().join("docs/src/parity.md")).unwrap();
    c.has(&page, &[&format!("In {boots} boots")]);
}
