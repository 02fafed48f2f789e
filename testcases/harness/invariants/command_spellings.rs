//! Another spelling of a command, in both revisions and with the same exports, changes no finding and no plan.

use std::collections::BTreeSet;

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

const COMPOSE: &str = "services:
  oak:
    image: apache/kafka:@RELEASE@
    volumes: ['data:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: ${ID:-1}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://oak:9092,CONTROLLER://oak:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data/${DIR:-dev}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  web:
    image: nginx:1.27
volumes:
  data:
";

/// The folder of the script, and its line for each call. `VARS` stands for the variables and `ARGS` for the arguments.
const SPELLINGS: &[(&str, &str)] = &[
    ("mq", "sudo VARS docker compose ARGS"),
    ("mq", "VARS sudo -E -u ops docker compose ARGS"),
    ("mq", "env VARS timeout 60 nice docker compose ARGS"),
    ("mq", "VARS /usr/local/bin/docker-compose ARGS"),
    ("mq", "VARS podman-compose ARGS"),
    ("mq", "VARS docker --context live --log-level warn compose ARGS"),
    ("mq", "VARS sh -c 'docker compose ARGS'"),
    ("mq", "(export NOTHING=1 VARS; docker compose ARGS)"),
    ("mq", "(cd ../site && export DIR=other); VARS docker compose ARGS"),
    ("mq", "pushd ../site; popd; VARS docker compose ARGS"),
    ("mq", "cd ../site; cd -; VARS docker compose ARGS"),
    ("", "(cd mq && VARS docker compose ARGS)"),
    ("", "env -C mq VARS docker compose ARGS"),
    ("bin", "cd \"$(dirname \"$0\")/../mq\"; VARS docker compose ARGS"),
];

/// The variables, the calls in each revision, and what the plain spelling must give.
type Question = (&'static str, [&'static [&'static str]; 2], &'static str);

const QUESTIONS: &[Question] = &[
    (
        "DIR=prod",
        [&["-p live up -d"], &["-p live up -d"]],
        "DIR=prod docker compose -p live up -d --no-deps oak",
    ),
    ("", [&["up -d --scale oak=3"], &["up -d --scale oak=3"]], "KL608"),
    ("ID=7", [&["up -d"], &["up -d"]], "error"),
    ("", [&["down", "up -d"], &["down -v", "up -d"]], "KL974"),
    ("", [&["-p one up -d"], &["-p two up -d"]], "KL952"),
    ("", [&["up -d"], &["up -d --wait"]], "Verdict: rolling restart\n"),
];

pub(super) fn trials() -> Vec<Trial> {
    let one = |(number, question): (usize, &'static Question)| {
        trial(format!("spellings::question {number}"), move |complaints| compare(question, complaints))
    };
    QUESTIONS.iter().enumerate().map(one).collect()
}

fn compare(question: &Question, complaints: &mut Complaints) {
    let plain = outcome(("mq", "VARS docker compose ARGS"), question);
    complaints.has(&plain, &[question.2]);
    for spelling in sample::rows(SPELLINGS) {
        complaints.equal(spelling.1, &plain, &outcome(*spelling, question));
    }
}

/// The findings without their places, and the verdicts and commands of the plan.
fn outcome((home, line): (&str, &str), (variables, revisions, _): &Question) -> String {
    let folder = scratch::new_folder();
    for ((side, release), calls) in [("before", "4.1.0"), ("after", "4.1.1")].into_iter().zip(revisions) {
        let side = folder.path().join(side);
        let lines = calls.iter().map(|call| line.replace("VARS", variables).replace("ARGS", call) + "\n");
        run::write(&side.join(home), "up.sh", format!("#!/bin/bash\n{}", String::from_iter(lines)));
        run::write(&side, "mq/compose.yml", COMPOSE.replace("@RELEASE@", release));
        run::write(&side, "site/index.html", "<p>");
    }

    let check = run::run(folder.path(), &["--format", "concise", "after"]).out;
    let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]).out;
    let without_places = |line| str::split(line, " (also ").next().and_then(|line| line.split_once(": "));
    let findings = BTreeSet::from_iter(check.lines().filter_map(without_places).map(|(_, finding)| finding));
    let is_telling = |line: &&str| {
        ["erdict", "[KL", "--no-deps"].iter().any(|part| line.contains(part)) && !line.contains("up.sh")
    };
    findings.into_iter().chain(plan.lines().filter(is_telling)).map(|line| format!("{line}\n")).collect()
}
