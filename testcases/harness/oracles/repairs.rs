//! Real clusters with messages were repaired by following the plan (`oracle/kafka/boot/record-repairs`). The program
//! still prints the instructions that were followed, and the page of KL952 still has the commands.

use std::collections::BTreeMap;
use std::fs;

use libtest_mimic::Trial;
use serde::Deserialize;

use super::recorded;
use super::recoveries::{check_plan, write_revision};
use crate::harness::support::{Complaints, case, run, scratch, trial};

/// A line of the recording.
#[derive(Deserialize)]
struct Repair {
    name: String,
    instructions: Vec<String>,
    before: BTreeMap<String, String>,
    after: BTreeMap<String, String>,
    /// The blocks of commands on the page of KL952, if the plan leads there.
    commands: Vec<String>,
    outcome: Outcome,
}

#[derive(Deserialize)]
struct Outcome {
    result: String,
    messages: usize,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials =
        vec![trial("repairs::parity page", page), trial("repairs::copy commands", copy_commands)];
    for repair in recording() {
        trials.push(trial(format!("repairs::{}", repair.name), move |c| replay(c, &repair)));
    }
    trials
}

fn recording() -> Vec<Repair> {
    recorded::cases("repairs").into_iter().map(|line| serde_json::from_value(line).unwrap()).collect()
}

fn replay(c: &mut Complaints, repair: &Repair) {
    let Outcome { result, messages } = &repair.outcome;
    c.check(result == "all messages read" && *messages > 0, || result.clone());
    if !repair.commands.is_empty() {
        let blocks = command_blocks();
        c.equal("the commands of KL952", &repair.commands, &blocks);
        let listing = repair.instructions[0].split('`').nth(1).unwrap();
        c.check(blocks.iter().any(|block| block.contains(listing)), || format!("the page lacks {listing}"));
    }

    let folder = scratch::new_folder();
    write_revision(&folder.path().join("before"), &repair.before);
    write_revision(&folder.path().join("after"), &repair.after);
    check_plan(c, &repair.instructions, folder.path());
}

/// The shell blocks on the page of KL952, without their indent.
fn command_blocks() -> Vec<String> {
    let page = fs::read_to_string(case::root().join("rules/KL952-data-directory-changed.md")).unwrap();
    let mut blocks = Vec::new();
    for rest in page.replace("\r\n", "\n").split("```sh\n").skip(1) {
        let block = rest.split("```").next().unwrap().trim_end();
        let indent = block.len() - block.trim_start().len();
        blocks.push(Vec::from_iter(block.lines().map(|line| &line[indent..])).join("\n"));
    }
    blocks
}

/// The copy keeps what `NEW` had, and a second try overwrites no backup.
fn copy_commands(c: &mut Complaints) {
    let (blocks, folder) = (command_blocks(), scratch::new_folder());
    let run_block = |words: &str| {
        let block = blocks.iter().find(|block| block.contains(words)).unwrap();
        run::sh().args(["-c", block]).current_dir(folder.path()).output().unwrap()
    };
    let copy = || String::from_utf8(run_block("diff -rq").stdout).unwrap();
    let read = |file: &str| fs::read_to_string(folder.path().join(file)).unwrap_or_default();
    for (directory, text) in [("USED", "in use"), ("NEW", "left over")] {
        for file in ["meta.properties", "orders-0/0.log", "__cluster_metadata-0/0.log", ".lock"] {
            run::write(folder.path(), format!("{directory}/{file}"), text);
        }
    }

    c.check(run_block("used-log").status.success(), || "the backup fails".to_owned());
    c.equal("the copy", &"copied\n", &copy().as_str());
    c.check(!run_block("used-log").status.success(), || "a second backup takes the same folder".to_owned());
    c.equal("a second copy", &"NOT copied\n", &copy().as_str());
    for (file, text) in [
        ("NEW/orders-0/0.log", "in use"),
        ("USED/orders-0/0.log", "in use"),
        ("BACKUP/used-log/0.log", "in use"),
        ("BACKUP/new-log/0.log", "left over"),
        ("BACKUP/new/orders-0/0.log", "left over"),
        ("BACKUP/new/.lock", "left over"),
    ] {
        c.equal(file, &text, &read(file).as_str());
    }
}

fn page(c: &mut Complaints) {
    let boots = recording().len();
    let page = fs::read_to_string(case::root().join("docs/src/parity.md")).unwrap();
    c.has(&page, &[&format!("In {boots} boots")]);
}
