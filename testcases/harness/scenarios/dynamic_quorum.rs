//! Slips in a dynamic quorum of three containers: the findings and the verdict that each of them gets.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::view::text;
use crate::harness::support::{Complaints, folders, run, trial};

const SERVICE: &str = "  oak-#:
    image: apache/kafka:4.1.1
    volumes: [./oak-#.properties:/etc/oak.properties]
    command:
      - sh
      - -c
      - /opt/kafka/bin/kafka-storage.sh format -t Zm9yZXN0LW9mLW5vZGVzMQ -c /etc/oak.properties LIST
        && /opt/kafka/bin/kafka-server-start.sh /etc/oak.properties
";
const LIST: &str = "--initial-controllers 1@oak-1:9093:JEXY6aqzQY-32P5TStzaFg,2@oak-2:9093:MvDxzVmcRsaTz33bUuRU6A,\
    3@oak-3:9093:07R5amHmR32VDA6jHkGbTA";
const SETTINGS: &str = "process.roles=broker,controller
node.id=#
controller.quorum.bootstrap.servers=oak-1:9093,oak-2:9093,oak-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://oak-#:9092,CONTROLLER://oak-#:9093
log.dirs=/var/lib/kafka/data
num.io.threads=8
";

/// The ids of the nodes, a text in their files, and what replaces it.
type Edit = (&'static str, &'static str, &'static str);

const FOUNDER: Edit = ("1", LIST, "--standalone");
const JOINERS: Edit = ("23", LIST, "--no-initial-controllers");
const STOPS: Edit = ("1", "threads=8", "threads=many");
const WAITS: &str = "    depends_on: {oak-1: {condition: service_healthy}}\n    image";
const HAS_HEALTH: Edit = ("1", "    image", "    healthcheck: {test: nc -z localhost 9092}\n    image");

/// A name, the edits, the rules that report them, and the verdict.
const CASES: &[(&str, &[Edit], &str, &str)] = &[
    ("one list", &[], "", "forms"),
    ("one founder", &[FOUNDER, JOINERS], "", "forms"),
    ("one unknown name", &[("123", "@oak-3", "@oak3")], "KL119", "forms"),
    ("no known name", &[("123", "@oak-", "@oak")], "KL119", "fails"),
    ("one voter at localhost", &[("123", "@oak-3", "@localhost")], "KL120", "forms"),
    ("a founder beside a list", &[FOUNDER], "KL128", "fails"),
    ("another directory id in one list", &[("1", "07R5", "17R5")], "KL128", "forms"),
    ("one of three voters stops", &[STOPS], "KL505", "partly"),
    ("the only founder stops", &[FOUNDER, JOINERS, STOPS], "KL505", "fails"),
    (
        "the others wait for a node that stops",
        &[STOPS, HAS_HEALTH, ("23", "    image", WAITS)],
        "KL505",
        "fails",
    ),
    ("the others wait for no health check", &[("23", "    image", WAITS)], "KL614", "fails"),
    ("one joiner knows the founder", &[FOUNDER, JOINERS, ("3", "=oak-1:9093,", "=")], "", "forms"),
    ("no joiner knows the founder", &[FOUNDER, JOINERS, ("23", "=oak-1:9093,", "=")], "KL124", "partly"),
];

pub(super) fn trials() -> Vec<Trial> {
    let mut all = Vec::new();
    for &(name, edits, rules, verdict) in CASES {
        all.push(trial(format!("elections::{name}"), move |complaints| {
            compare(&lint(name, edits), rules, verdict, complaints);
        }));
    }
    all
}

fn lint(name: &str, edits: &[Edit]) -> Value {
    let folder = folders::empty(&format!("election-{}", name.replace(' ', "-")));
    let mut compose = "services:\n".to_owned();
    for id in ["1", "2", "3"] {
        compose += &edited(SERVICE, id, edits);
        run::write(&folder, format!("oak-{id}.properties"), edited(SETTINGS, id, edits));
    }
    run::write(&folder, "compose.yml", compose);

    serde_json::from_str(&run::run(&folder, &["--isolated", "--format", "json"]).out).unwrap()
}

fn edited(template: &str, id: &str, edits: &[Edit]) -> String {
    let mut content = template.replace('#', id).replace("LIST", LIST);
    for (_, old, new) in edits.iter().filter(|(ids, ..)| ids.contains(id)) {
        content = content.replace(old, new);
    }
    content
}

fn compare(report: &Value, rules: &str, verdict: &str, complaints: &mut Complaints) {
    let findings = report["diagnostics"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");
    let mut found = Vec::from_iter(findings.map(|one| text(&one["code"])));
    found.dedup();
    complaints.equal("rules", &rules, &found.join(" ").as_str());

    let cluster = &report["clusters"][0];
    complaints.equal(text(&cluster["reason"]), &verdict, &text(&cluster["verdict"]));
}
