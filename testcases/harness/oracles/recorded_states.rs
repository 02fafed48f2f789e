//! The state of healthy clusters (`oracle/kafka/boot/record-states`) adds no finding to their files.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::support::run::{self, json};
use crate::harness::support::{Complaints, case, folders, trial};

const FOLDER: &str = "testcases/oracle/kafka/states";
const STATE: &[&str] = &["--state", "kafka-state"];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("recorded_states::example", example)];
    for entry in fs::read_dir(case::root().join(FOLDER)).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        trials.push(trial(format!("recorded_states::{name}"), move |c| replay(&name, c)));
    }
    trials
}

fn example(c: &mut Complaints) {
    let folder = folders::copy("recorded-example", "examples/running-cluster");
    c.equal("exit code without the state", &0, &run::run(&folder, &["check"]).code);
    c.has(&added_findings(&folder, &["check"]).concat(), &["log.retention.hours=720", "topic payments"]);
}

fn replay(name: &str, c: &mut Complaints) {
    let folder = folders::copy(&format!("recorded-{name}"), &format!("{FOLDER}/{name}"));
    let (_, release) = name.rsplit_once('-').unwrap();

    for version in [&[][..], &["--kafka-version", release]] {
        for command in [&["check"][..], &["changes", "--before", "."]] {
            c.equal(command[0], &Vec::new(), &added_findings(&folder, &[command, version].concat()));
        }
    }
    let plan = run::run(&folder, &[&["changes", "--before", ".", "."], STATE].concat());
    c.equal("exit code of the plan", &0, &plan.code);

    // A state that is not used would pass too.
    for host in fs::read_dir(&folder).unwrap() {
        let file = host.unwrap().path().join("server.properties");
        let Ok(text) = fs::read_to_string(&file) else { continue };

        fs::write(&file, text.replace("/var/lib/kafka", "/srv/kafka")).unwrap();
        c.has(&added_findings(&folder, &["check"]).concat(), &["log.dirs"]);
        fs::write(&file, text).unwrap();
    }
}

/// The findings, hints included, that are only there with the state.
fn added_findings(folder: &Path, command: &[&str]) -> Vec<String> {
    let findings = |state: &[&str]| {
        let view = json(&run::run(folder, &[command, state, &["--hints", "--format", "json", "."]].concat()));
        let clusters = view.0["clusters"].as_array().unwrap();
        let of_plan = clusters.iter().filter_map(|cluster| cluster["diagnostics"].as_array()).flatten();
        let all = view.diagnostics().iter().chain(of_plan);
        Vec::from_iter(all.map(|one| format!("{} {}", one["code"], one["message"])))
    };
    let without = findings(&["--exclude", "kafka-state"]);
    findings(STATE).into_iter().filter(|finding| !without.contains(finding)).collect()
}
