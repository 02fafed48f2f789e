//! Editing a `kafka-topics --create` command does not change an existing topic, so the plan has the command that does.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::view::text;
use crate::harness::support::{Complaints, run, scratch, trial};

const CREATE: &str = "kafka-topics.sh --bootstrap-server bus:9092 --create --if-not-exists";
const ALTER: &str = "kafka-configs.sh --bootstrap-server bus:9092 --alter --entity-type topics";
const MAY_DELETE: &str = "may permanently delete";

const COMPOSE: &str = "\
services:
  bus:
    image: apache/kafka:4.1.0
    volumes: ['./data:/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: /data
";

/// A script before and after the edit, and a part of the plan's only step.
const EDITS: &[(&str, &str, &str)] = &[
    (
        "CREATE --topic a --config segment.ms=60000",
        "CREATE --topic a --config segment.ms=90000",
        "--entity-name a --add-config segment.ms=90000`",
    ),
    ("CREATE --topic a", "CREATE --topic a --config segment.ms=90000", "--add-config segment.ms=90000`"),
    ("CREATE --topic a --config segment.ms=60000", "CREATE --topic a", "--delete-config segment.ms`"),
    (
        "CREATE --topic a --partitions 3",
        "CREATE --topic a --partitions 6",
        "--alter --topic a --partitions 6`",
    ),
    ("CREATE --topic a", "CREATE --topic a --partitions 6", "--alter --topic a --partitions 6`"),
    ("CREATE --topic a --partitions 6", "CREATE --topic a --partitions 3", "cannot remove partitions"),
    ("CREATE --topic a --partitions 6", "CREATE --topic a", "cannot remove partitions"),
    ("CREATE --topic a --replication-factor 2", "CREATE --topic a --replication-factor 1", "--execute"),
    ("CREATE --topic $NAME --partitions 3", "CREATE --topic $NAME --partitions 6", "--topic TOPIC"),
    (
        "add() { CREATE --topic $1 --partitions $2; }\nadd a 3\nadd b 3",
        "add() { CREATE --topic $1 --partitions $2; }\nadd a 3\nadd b 6",
        "--alter --topic b --partitions 6`",
    ),
    // With only one of these, the topic would delete what is older than the brokers' retention.
    (
        "CREATE --topic a --config cleanup.policy=compact",
        "CREATE --topic a --config retention.ms=-1",
        "--add-config retention.ms=-1 --delete-config cleanup.policy`",
    ),
    // An older command with another value does not apply the new one.
    (
        "ALTER --entity-name a --add-config segment.ms=60000\nCREATE --topic a --config segment.ms=60000",
        "ALTER --entity-name a --add-config segment.ms=60000\nCREATE --topic a --config segment.ms=600000",
        "--add-config segment.ms=600000`",
    ),
];

/// Edits after which no existing topic needs a command.
const HARMLESS: &[(&str, &str)] = &[
    ("CREATE --topic a --partitions 3", "CREATE --topic a --partitions 3\nCREATE --topic b --partitions 6"),
    ("CREATE --topic a --partitions 3", "CREATE --topic b --partitions 6"),
    (
        "CREATE --topic a --config segment.ms=60000 --config retention.ms=-1",
        "CREATE --config retention.ms=-1 --config=segment.ms=60000 --topic a",
    ),
    ("CREATE --topic a", "CREATE --topic a --partitions 1 --replication-factor 1"),
    ("CREATE --topic a --partitions 3", "CREATE --topic a --partitions $COUNT"),
    ("CREATE --topic a --partitions 3 --config segment.ms=60000", "CREATE --topic a $OPTIONS"),
    ("CREATE --topic a --partitions 3", "CREATE --topic a --replica-assignment 1,1,1"),
    (
        "ALTER --entity-name a --add-config segment.ms=60000",
        "ALTER --entity-name a --add-config segment.ms=90000",
    ),
    (
        "CREATE --topic a --config segment.ms=60000",
        "CREATE --topic a --config segment.ms=90000\nALTER --entity-name a --add-config segment.ms=90000",
    ),
    (
        "kafka-topics.sh --bootstrap-server bus:9092 --delete --topic a\nCREATE --topic a --partitions 3",
        "kafka-topics.sh --bootstrap-server bus:9092 --delete --topic a\nCREATE --topic a --partitions 6",
    ),
];

/// Files that run `COMMAND`, each with its path.
const PLACES: &[(&str, &str)] = &[
    ("compose.yml", "COMPOSE  setup:\n    image: apache/kafka:4.1.0\n    command: COMMAND\n"),
    (
        "compose.yml",
        "COMPOSE  setup:\n    image: apache/kafka:4.1.0\n    command: [sh, -c, 'sleep 9; COMMAND']\n",
    ),
    ("compose.yml", "COMPOSE    post_start:\n      - command: COMMAND\n"),
    ("topics.bat", "COMMAND\r\n"),
    ("topics.sh", "#!/bin/sh\ndocker compose exec bus COMMAND\n"),
    ("Makefile", "topics:\n\tdocker compose exec bus COMMAND\n"),
    (".gitlab-ci.yml", "deploy:\n  script:\n    - docker compose exec bus COMMAND\n"),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("topic_edits::each option has its step", edits),
        trial("topic_edits::other edits need none", harmless),
        trial("topic_edits::wherever the command is", places),
        trial("topic_edits::a step that may delete messages says so first", retention),
        trial("topic_edits::a topic never has fewer replicas than it needs", order),
        trial("topic_edits::the step follows the restarts", after_restart),
    ]
}

/// What `kraftlint changes --strict` says about the only cluster.
struct Plan {
    verdict: String,
    steps: Vec<String>,
    findings: String,
    is_passed: bool,
}

fn plan(path: &str, before: &str, after: &str) -> Plan {
    let folder = scratch::new_folder();
    for (side, content) in [("before", before), ("after", after)] {
        let content = content.replace("COMPOSE", COMPOSE).replace("CREATE", CREATE).replace("ALTER", ALTER);
        run::write(folder.path(), format!("{side}/compose.yml"), COMPOSE);
        run::write(folder.path(), format!("{side}/{path}"), content);
    }

    let args = ["changes", "--isolated", "--strict", "--format=json", "--before", "before", "after"];
    let ran = run::run(folder.path(), &args);
    let json: Value = serde_json::from_str(&ran.out).unwrap();
    let steps = json["clusters"][0]["instructions"].as_array().unwrap();
    Plan {
        verdict: text(&json["verdict"]).to_owned(),
        steps: steps.iter().map(|step| text(step).to_owned()).collect(),
        findings: json["clusters"][0]["diagnostics"].to_string(),
        is_passed: ran.code == 0,
    }
}

fn plan_for_script(before: &str, after: &str) -> Plan {
    plan("topics.sh", &format!("#!/bin/sh\n{before}\n"), &format!("#!/bin/sh\n{after}\n"))
}

fn check_only_step(c: &mut Complaints, edited: &str, plan: &Plan, part: &str) {
    c.equal(edited, &("no-restart", 1, true), &(plan.verdict.as_str(), plan.steps.len(), plan.is_passed));
    c.has(&plan.steps.concat(), &[part]);
}

fn edits(c: &mut Complaints) {
    for (before, after, step) in EDITS {
        check_only_step(c, after, &plan_for_script(before, after), step);
    }
}

fn harmless(c: &mut Complaints) {
    for (before, after) in HARMLESS {
        let plan = plan_for_script(before, after);
        c.equal(after, &("nothing", Vec::new()), &(plan.verdict.as_str(), plan.steps));
    }
}

fn places(c: &mut Complaints) {
    for (path, content) in PLACES {
        let with = |count| content.replace("COMMAND", &format!("CREATE --topic a --partitions {count}"));
        c.has(&plan(path, &with(3), &with(6)).steps.concat(), &["--alter --topic a --partitions 6"]);
    }
}

fn retention(c: &mut Complaints) {
    let before_command = |before: &str, after: &str| {
        let plan =
            plan_for_script(&format!("CREATE --topic a {before}"), &format!("CREATE --topic a {after}"));
        plan.steps.concat().split_once("kafka-configs").unwrap().0.to_owned()
    };
    let (day, week) = ("--config retention.ms=86400000", "--config retention.ms=604800000");

    c.has(&before_command(week, day), &[MAY_DELETE]);
    c.has(&before_command("--config retention.ms=-1", week), &[MAY_DELETE]);
    c.has(&before_command(week, ""), &[MAY_DELETE]);
    c.has(&before_command("", "--config cleanup.policy=compact"), &[MAY_DELETE]);
    c.lacks(&before_command(day, week), &[MAY_DELETE]);
    c.lacks(&before_command(day, "--config retention.ms=-1"), &[MAY_DELETE]);
}

fn order(c: &mut Complaints) {
    let one = "CREATE --topic a --replication-factor 1";
    let three = "# kraftlint: ignore[KL310] the other brokers are elsewhere\n\
                 CREATE --topic a --replication-factor 3 --config min.insync.replicas=2";
    let is_reassigned_first = |before, after| {
        let findings = plan_for_script(before, after).findings;
        findings.find("--execute").unwrap() < findings.find("kafka-configs").unwrap()
    };
    c.equal("more replicas", &true, &is_reassigned_first(one, three));
    c.equal("fewer replicas", &false, &is_reassigned_first(three, one));
}

fn after_restart(c: &mut Complaints) {
    let setup = "  setup:\n    image: apache/kafka:4.1.0\n    command: CREATE --topic a --partitions";
    let plan = plan(
        "compose.yml",
        &format!("COMPOSE{setup} 3\n"),
        &format!("COMPOSE      KAFKA_NUM_IO_THREADS: 16\n{setup} 6\n"),
    );
    c.equal("the verdict", &("rolling-restart", true), &(plan.verdict.as_str(), plan.is_passed));
    c.has(plan.steps.last().unwrap(), &["--alter --topic a --partitions 6"]);
}
