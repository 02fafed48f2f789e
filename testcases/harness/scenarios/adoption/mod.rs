//! Features for folders that already have findings: settings, comments, baselines, `--since`, several outputs.

mod add_ignore;
mod baseline;
mod changes;
mod chart_updates;
mod comments;
mod deletions;
mod deployed;
mod differences;
mod first_week;
mod further_nodes;
mod further_parties;
mod handlers;
pub(super) mod hooks;
mod hosts;
mod ignore_rules;
mod ignored_env_file;
mod line_ends;
mod nested_settings;
mod operators;
mod outputs;
mod own_commands;
mod own_images;
mod own_starts;
mod pre_commit;
mod releases;
mod repositories;
mod review;
mod second_faults;
mod settings;
mod since;
mod sparse;
mod steps;
mod stored_files;
mod tracked;
mod understanding;
mod undo;
mod unreadable;
mod worsened;

use std::fs;
use std::path::{Path, PathBuf};

use super::cli::cluster;
use crate::harness::support::case::Case;
use crate::harness::support::run::{self, Ran, json};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Test, folders, sample, trial};
use libtest_mimic::Trial;

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let tests = [
        baseline::TESTS,
        since::TESTS,
        worsened::TESTS,
        ignored_env_file::TESTS,
        changes::TESTS,
        chart_updates::TESTS,
        further_nodes::TESTS,
        further_parties::TESTS,
        handlers::TESTS,
        hooks::TESTS,
        pre_commit::TESTS,
        releases::TESTS,
        sparse::TESTS,
        tracked::TESTS,
        ignore_rules::TESTS,
        hosts::TESTS,
        line_ends::TESTS,
        operators::TESTS,
        understanding::TESTS,
        repositories::TESTS,
        unreadable::TESTS,
        second_faults::TESTS,
        differences::TESTS,
        deletions::TESTS,
        deployed::TESTS,
        steps::TESTS,
        stored_files::TESTS,
        undo::TESTS,
        add_ignore::TESTS,
        comments::TESTS,
        outputs::TESTS,
        own_commands::TESTS,
        first_week::TESTS,
        own_images::TESTS,
        own_starts::TESTS,
        settings::TESTS,
        nested_settings::TESTS,
    ];
    let tests = tests.iter().copied().flatten();
    let mut trials = Vec::from_iter(tests.map(|(name, test)| trial(format!("adoption::{name}"), *test)));
    trials.push(comments::in_each_kind_of_file(subjects));
    let with_errors = cases.iter().filter(|c| !c.errors.is_empty() && c.files().is_some());
    let one = |case: Case| {
        let name = format!("adoption::--add-ignore in {}", case.name);
        trial(name, move |complaints| add_ignore::in_case(&case, complaints))
    };
    trials.extend(sample::of(with_errors.cloned().map(one)));
    trials
}

/// The reported codes, in order, separated by spaces.
fn codes(ran: &Ran) -> String {
    let view = json(ran);
    let codes: Vec<&str> = view.diagnostics().iter().filter_map(|d| d["code"].as_str()).collect();
    codes.join(" ")
}

fn told(folder: &Path, args: &[&str]) -> String {
    codes(&run::run(folder, &[&["--format", "json", "--allow-empty"], args].concat()))
}

fn suppressed(ran: &Ran) -> u64 {
    json(ran).0["summary"]["suppressed"].as_u64().unwrap_or(0)
}

/// Replaces the first `old` in a file.
fn edit(path: &Path, old: &str, new: &str) {
    let text = fs::read_to_string(path).unwrap();
    assert!(text.contains(old), "{old} is not in {text}");
    fs::write(path, text.replacen(old, new, 1)).unwrap();
}

/// Makes the third node a broker with the id of a voter: KL115.
fn second_slip(folder: &Path) {
    edit(&folder.join("host3/docker-compose.yml"), "broker,controller", "broker");
}

fn git(folder: &Path, args: &[&str]) {
    let mut command = run::git();
    command.current_dir(folder).args(["-c", "init.defaultBranch=main"]).args(args);
    let output = command.output().expect("git");
    assert!(output.status.success(), "git {args:?}: {}", String::from_utf8_lossy(&output.stderr));
}

/// A cluster with KL101 in its own repository.
fn repository(name: &str) -> PathBuf {
    let folder = cluster(name, "KL101");
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    folder
}

/// A node without errors or warnings.
const SOUND_NODE: &str = "node.id=1\nprocess.roles=broker,controller\n\
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n\
    controller.quorum.voters=1@alpha:9093\nadvertised.listeners=PLAINTEXT://alpha:9092\n\
    offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\n\
    transaction.state.log.min.isr=1\nlog.dirs=/data\nlog.retention.hours=100\n";

/// A repository with such a node in each of `places`.
fn sound_repository(name: &str, places: &[&str]) -> PathBuf {
    let folder = folders::empty(name);
    for (i, place) in places.iter().enumerate() {
        run::write(&folder.join(place), "server.properties", SOUND_NODE.replace("alpha", &"x".repeat(i + 1)));
    }
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    folder
}

fn commit(folder: &Path) {
    git(folder, &["add", "--all"]);
    git(folder, &["commit", "--quiet", "--message", "x"]);
}
