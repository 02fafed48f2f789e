//! The findings, the six answers and the verdict never contradict each other, and the verdict follows Kafka's steps.
//!
//! No cluster "forms" beside a broken check other than the sizes, or beside an error that stops a node.

use std::fmt::Write as _;

use kraftlint::output::Format;
use kraftlint_checks::diagnostic::code::META;
use kraftlint_checks::diagnostic::{Diagnostic, Effect, Severity};
use kraftlint_checks::report::{ClusterVerdict, Formation, FoundingCheck, Report, Status};
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run, trial};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = invariant("one_answer", forms_only_without_faults, subjects);
    trials.extend(invariant("bad_verdicts", has_a_finding, subjects));
    trials.push(trial("one_answer::each step", each_step));
    trials.push(trial("one_answer::formats", formats));
    trials.push(trial("one_answer::an operator connects its nodes", operator));
    trials
}

fn forms_only_without_faults(subject: &Subject, complaints: &mut Complaints) {
    let report = subject.report();
    for cluster in report.clusters.iter() {
        if cluster.formation.as_ref().map(|formation| formation.verdict) != Some(ClusterVerdict::Forms) {
            continue;
        }

        for answer in cluster.answers.iter().filter(|answer| answer.check != FoundingCheck::MessageSizes) {
            complaints
                .check(answer.status != Status::Broken, || format!("{} forms, but {answer:?}", cluster.name));
        }
        // The verdict is about the files as they are, and not about the way there.
        for error in
            report.diagnostics.iter().filter(|d| d.severity == Severity::Error && !d.code.is_about_change())
        {
            let stops = matches!(error.effect, Effect::RefusesStart | Effect::CannotJoin);
            let is_own = cluster.nodes.iter().any(|node| error.nodes.contains(&node.name));
            complaints.check(!stops || !is_own, || format!("{} forms, but {}", cluster.name, error.message));
        }
    }
}

/// Unless the user hides it.
fn has_a_finding(subject: &Subject, complaints: &mut Complaints) {
    let is_bad = |formation: &&Formation| formation.verdict <= ClusterVerdict::Unusable;
    let formations = subject.report().clusters.iter().filter_map(|cluster| cluster.formation.as_ref());
    if subject.report().suppressed.total() > 0 || !META.iter().all(|meta| subject.settings.wants(meta.code)) {
        return;
    }

    let found = &subject.report().diagnostics;
    for formation in formations.filter(is_bad) {
        let mut obstacles = formation.obstacles.iter();
        // A typo is reported in place of the errors that it causes.
        let is_shown = obstacles.any(|obstacle| {
            let is_it = |one: &Diagnostic| {
                one.code == obstacle.code
                    || one.severity == Severity::Error
                        && one.nodes.iter().any(|node| obstacle.nodes.contains(node))
            };
            found.iter().flat_map(Diagnostic::with_notes).any(is_it)
        });
        complaints.check(is_shown, || format!("no finding is behind {formation:?}"));
    }
}

/// In the services with these letters, the second text replaces the first.
type Slip = (&'static str, &'static str, &'static str);

/// The controllers `a` to `c`, and the brokers `x` and `y`.
fn lint(slips: &[Slip]) -> Report {
    let mut compose = "services:\n".to_owned();
    for (name, id) in "abcxy".chars().zip(1..) {
        let (roles, listeners) = match id {
            ..=3 => ("controller", "CONTROLLER://:9093".to_owned()),
            _ => (
                "broker",
                format!("PLAINTEXT://:9092\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:9092"),
            ),
        };
        let mut service = format!(
            "    image: apache/kafka:3.9.1
    environment:
      CLUSTER_ID: qYt2K7hPRk6sXw9uVb3LNg
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: {roles}
      KAFKA_LISTENERS: {listeners}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:9093,2@b:9093,3@c:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2"
        );
        for (_, old, new) in slips.iter().filter(|(names, ..)| names.contains(name)) {
            assert!(service.contains(old), "{name} has no {old}");
            service = service.replace(old, new);
        }
        writeln!(compose, "  {name}:\n{service}").unwrap();
    }

    let mut files = MemoryFiles::default();
    files.insert("compose.yml", compose);
    kraftlint::lint(&files, &[".".to_owned()], &Settings::new())
}

fn each_step(complaints: &mut Complaints) {
    const WAITS: &str = "depends_on: {a: {condition: service_healthy}}\n    image:";
    let rows: &[(&[Slip], &str, &str)] = &[
        (&[], "forms", "should form."),
        (
            &[("x", "qYt2K7hPRk6sXw9uVb3LNg", "${ID:?}")],
            "forms",
            "if all nodes are formatted with the same cluster id",
        ),
        (&[("x", "ID: 4", "ID: ${ID:?}")], "unknown", "settings are not known for x"),
        // Which nodes start?
        (&[("a", "FACTOR: 2", "FACTOR: two")], "partly", ": a cannot start"),
        (&[("abc", "image:", "volumes: ['./new:/etc/kafka']\n    image:")], "at-risk", "KL307"),
        (&[("bc", "image:", WAITS)], "fails", "needs 2 of 3 voters"),
        (&[("a", "image:", "imgae: x\n    image:")], "fails", "none of its nodes will come up"),
        (&[("xy", "image:", "ports: ['7000:9092']\n    image:")], "partly", "only partly start"),
        // Is there one leader?
        (&[("a", ",2@b:9093,3@c:9093", "")], "at-risk", "two leaders"),
        (&[("abc", "://:9093", "://:9094")], "fails", "needs 2 of 3 voters"),
        (&[("b", "://:9093", "://:9094")], "at-risk", "if b is elected"),
        // Which brokers register?
        (&[("xy", "1@a:9093", "1@a:9094")], "at-risk", "if a is elected, no broker can join"),
        (&[("y", ":9093", ":9094")], "partly", ": y cannot join"),
        (&[("xy", "qYt2", "8vXq")], "fails", "no broker can join"),
        // Can clients use it?
        (&[("xy", "FACTOR: 2", "FACTOR: 3")], "unusable", "consumer groups"),
        (&[("x", "FACTOR: 2", "FACTOR: 3")], "at-risk", "consumer groups"),
        (&[("y", "y:9092", "localhost:9092")], "unusable", "cannot be reached"),
    ];

    for (slips, verdict, reason) in rows {
        let report = lint(slips);
        complaints.equal(&format!("clusters with {slips:?}"), &1, &report.cluster_count());
        let formation = report.clusters[0].formation.as_ref().unwrap();
        complaints.equal(&format!("{slips:?}"), verdict, &formation.verdict.name());
        complaints.has(&formation.summary, &[reason]);
    }
}

/// With two pools, the ids and so the names of the pods are not known.
fn operator(complaints: &mut Complaints) {
    let mut text = "apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus}
spec:
  kafka: {version: 4.1.0, listeners: [{name: plain, port: 9092, type: internal, tls: false}]}
"
    .to_owned();
    for role in ["broker", "controller"] {
        text += &format!(
            "---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {{name: {role}, labels: {{strimzi.io/cluster: bus}}}}
spec: {{replicas: 3, roles: [{role}], storage: {{type: persistent-claim, size: 9Gi}}}}
"
        );
    }

    let mut files = MemoryFiles::default();
    files.insert("kafka.yaml", text);
    let report = kraftlint::lint(&files, &[".".to_owned()], &Settings::new());
    complaints.has(&report.clusters[0].formation.as_ref().unwrap().summary, &["This cluster should form"]);
}

fn formats(complaints: &mut Complaints) {
    let report = lint(&[("y", ":9093", ":9094")]);
    let json: serde_json::Value = serde_json::from_str(&run::render(&report, Format::Json)).unwrap();
    complaints.equal("verdict", &Some("partly"), &json["clusters"][0]["verdict"].as_str());
    complaints
        .has(&run::render(&report, Format::Markdown), &["- **✗** ", "will only partly start: y cannot join"]);
    complaints.has(&run::render(&lint(&[]), Format::Markdown), &["\n- **✓** "]);
}
