//! The summary says nothing twice, and all that the reader cannot see elsewhere.
//!
//! Only the verdict and the six rows may repeat a headline that is printed above them.

use kraftlint::output::Options;
use kraftlint_checks::report::Report;
use libtest_mimic::Trial;

use super::{closing, findings, lint, on_disk, scenes, shown};
use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, case, run, scratch, trial};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials =
        invariant("said_once", |subject, c| no_headline_is_repeated(subject.report(), c), subjects);
    trials.extend([
        trial("summaries::findings in a file keep their sentences", output_file),
        trial("summaries::a gap has one action", one_action),
        trial("summaries::a problem on many lines is printed once", repeated_problem),
        trial("summaries::a merged finding offers both its safe and its unsafe fixes", safe_and_unsafe_fix),
        trial("summaries::clients of different brokers are not merged", clients_of_different_brokers),
        trial("summaries::a broker with the id of the controller is no lost voter", broker_with_voter_id),
        trial("summaries::a broker that lists itself does not enlarge the quorum", broker_that_lists_itself),
        trial("summaries::the preview has every fix", preview),
        trial("summaries::an ignored error shows no secret", ignored_secret),
        trial("summaries::show says what may fail beside a size error", tolerance),
    ]);
    trials
}

/// Only a verdict and the rows of the six checks may have the sentence of a finding above them.
fn no_headline_is_repeated(report: &Report, c: &mut Complaints) {
    let answers = report.clusters.iter().flat_map(|cluster| &cluster.answers);
    let titles = Vec::from_iter(answers.map(|answer| answer.check.title() + "  "));
    let may_repeat = |line: &str| match line.strip_prefix("  ").and_then(|row| row.split_once(' ')) {
        Some((_, row)) => titles.iter().any(|title| row.starts_with(title)),
        None => line.starts_with(['✓', '✗', '!', '?', '-']),
    };

    for hints in [false, true] {
        let options = Options { unicode: true, width: 5000, hints, ..Options::default() };
        let (above, summary) = (findings(report, &options), closing(report, &options));
        let starts = ["error[", "warning[", "hint["];
        let headlines = above.lines().filter(|line| starts.iter().any(|start| line.starts_with(start)));
        for (_, sentence) in headlines.filter_map(|line| line.split_once(": ")) {
            for line in summary.lines().filter(|line| !may_repeat(line)) {
                c.check(!bare(line).contains(&bare(sentence)), || format!("this repeats a headline: {line}"));
            }
        }
    }
}

/// The summary quotes more names, and has no ids behind them.
fn bare(text: &str) -> String {
    let mut parts = text.split(" (id ");
    let first = parts.next();
    let rest = parts.map(|part| part.split_once(')').map_or(part, |(_, rest)| rest));
    String::from_iter(first.into_iter().chain(rest)).replace('`', "")
}

fn output_file(c: &mut Complaints) {
    let folder = on_disk(scenes::fix_with_hint());
    c.lacks(&run::run(folder.path(), &["."]).err, &["KAFKA_NUM_PARTITONS"]);
    c.has(&run::run(folder.path(), &["--output-file", "found.txt"]).err, &["KAFKA_NUM_PARTITONS"]);
}

fn repeated_problem(c: &mut Complaints) {
    let lines =
        "num.io.threads=8 # disks\nnum.partitions=3 # topics\nlog.retention.hours=1 # short\nlog.dirs";
    let folder = on_disk(scenes::edited(scenes::servers(), &[(1, "log.dirs", lines)]));
    let ran = run::run(folder.path(), &["."]);
    c.equal("findings for people", &1, &ran.out.matches("[KL006]").count());
    c.has(&ran.out, &["num.io.threads", "(num.partitions)", "(log.retention.hours)"]);

    let ran = run::run(folder.path(), &["--format", "concise"]);
    c.has(&ran.out, &["the same applies to log.retention.hours and num.partitions"]);

    let ran = run::run(folder.path(), &["--format", "github"]);
    c.equal("findings for programs", &3, &ran.out.lines().filter(|line| line.contains("KL006")).count());
}

fn safe_and_unsafe_fix(c: &mut Complaints) {
    let lines = "num.partitions=3 # topics\nlog.retention.hours=4 # short\nlog.dirs";
    let folder = on_disk(scenes::edited(scenes::servers(), &[(1, "log.dirs", lines)]));
    let ran = run::run(folder.path(), &["."]);
    c.equal("findings", &1, &ran.out.matches("[KL006]").count());
    c.has(&ran.err, &["1 safe fix is available", "1 unsafe fix is available"]);
}

fn clients_of_different_brokers(c: &mut Complaints) {
    let mut compose = "services:\n".to_owned();
    for id in 1..=2 {
        compose += &format!(
            "  elm{id}:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm1:9093,2@elm2:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://elm{id}:9092,CONTROLLER://:9093
  shop{id}:
    image: example/shop
    environment:
      KAFKA_BOOTSTRAP_SERVERS: elm{id}:29092
"
        );
    }
    let folder = scratch::new_folder();
    run::write(folder.path(), "compose.yml", compose);

    let ran = run::run(folder.path(), &["--format", "concise"]);
    c.has(&ran.out, &["shop1 connects to port 29092 of elm1", "shop2 connects to port 29092 of elm2"]);
}

fn broker_with_voter_id(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let common = "node.id=1\ncontroller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@elm1:9093";
    let controller =
        "process.roles=broker,controller\nlisteners=PLAINTEXT://elm1:9092,CONTROLLER://elm1:9093";
    run::write(folder.path(), "elm1.properties", format!("{common}\n{controller}\n"));
    let broker = "process.roles=broker\nlisteners=PLAINTEXT://elm2:9092";
    run::write(folder.path(), "elm2.properties", format!("{common},2@elm2:9093\n{broker}\n"));

    let ran = run::run(folder.path(), &["."]);
    c.has(&ran.err, &["elm2 cannot"]);
    c.lacks(&ran.err, &["the quorum needs"]);
}

fn broker_that_lists_itself(c: &mut Complaints) {
    let folder = case::root().join("testcases/rules/KL115-broker-is-a-voter/only-in-its-own-list-on-hosts");
    let ran = run::run(&folder, &["."]);
    c.has(&ran.err, &["will only partly start: host2"]);
    c.lacks(&ran.err, &["the quorum needs"]);
}

fn one_action(c: &mut Complaints) {
    let folder = on_disk(scenes::servers());
    for args in [&["."][..], &["--strict"], &["show"]] {
        let ran = run::run(folder.path(), args);
        c.equal(&format!("helps with {args:?}"), &1, &(ran.out + &ran.err).matches("help:").count());
    }
}

fn preview(c: &mut Complaints) {
    let folder = on_disk(scenes::fix_with_hint());
    let ran = run::run(folder.path(), &["--diff", "--unsafe-fixes"]);
    c.has(&ran.out, &["+      KAFKA_NUM_PARTITIONS", "+      KAFKA_NUM_IO_THREADS"]);
    c.has(&ran.err, &["replace --diff with --fix."]);

    let folder = on_disk(scenes::edited(scenes::hosts(3), &[(3, "ID: 3", "ID: 2")]));
    c.has(&run::run(folder.path(), &["--diff"]).err, &["There is no safe fix. Add --unsafe-fixes"]);
    c.lacks(&run::run(on_disk(scenes::hosts(3)).path(), &["--diff"]).err, &["--unsafe-fixes"]);
}

fn ignored_secret(c: &mut Complaints) {
    for line in ["num.io.threads=8 # ask Tulip8xQ2v", "num.io.threads=8 ssl.key.password=Tulip8xQ2v"] {
        let folder =
            on_disk(scenes::edited(scenes::servers(), &[(1, "log.dirs", &format!("{line}\nlog.dirs"))]));
        let ran = run::run(folder.path(), &["--select", "KL101"]);
        c.has(&ran.err, &["note", "ignored)"]);
        c.lacks(&ran.err, &["Tulip8xQ2v"]);
    }
}

fn tolerance(c: &mut Complaints) {
    let with =
        |old, new| shown(&lint(&scenes::edited(scenes::servers(), &[(3, old, new)])), &Options::default());
    c.has(
        &with("log.dirs", "message.max.bytes=9000000\nlog.dirs"),
        &["KL401", "If 1 of 3 controllers fails"],
    );
    c.lacks(&with("node.id=3", "node.id=2"), &["If 1 of 3 controllers fails"]);
}
