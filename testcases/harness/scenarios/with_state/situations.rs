//! What the rules make of a state, each fault beside its near-miss.

use libtest_mimic::Trial;

use super::cluster::{Cluster, ID, OTHER_ID, VOTERS};
use crate::harness::support::run::json;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, trial};

/// A name, an edit, and each finding that the state brings or changes, with some of its words.
type Situation = (&'static str, fn(Cluster) -> Cluster, &'static [&'static str]);

const SERVERS: &str = "controller.quorum.bootstrap.servers=k1:9093,k2:9093,k3:9093";
const MOVED_VOTER: &str = r#"[{"id": 1}, {"id": 2, "endpoints": ["CONTROLLER://k2:9193"]}, {"id": 3}]"#;

const CHECKS: &[Situation] = &[
    ("healthy", |c| c, &[]),
    (
        "edited directory",
        |c| c.replace("state", "/data/k2", "/mnt/big"),
        &["warning[KL940] k2/server runs with log.dirs=/mnt/big"],
    ),
    (
        "line added by hand",
        |c| c.runs_with("STATIC_BROKER", "log.retention.hours=720"),
        &["warning[KL940] the files do not set it"],
    ),
    (
        "line removed by hand",
        |c| c.set("files", "num.io.threads=16").runs_with("DEFAULT", "num.io.threads=8"),
        &["warning[KL940] k2/server runs without num.io.threads"],
    ),
    (
        "hidden key added by hand",
        |c| c.runs_with("STATIC_BROKER", "super.users=null"),
        &["warning[KL940] a value for super.users"],
    ),
    (
        "dynamic value over the files",
        |c| c.set("files", "log.retention.hours=72").dynamic("log.retention.ms=5000"),
        &["warning[KL940] the dynamic setting log.retention.ms=5000"],
    ),
    (
        "dynamic value over one file",
        |c| c.set("files", "num.io.threads=16").runs_with("DYNAMIC_BROKER", "num.io.threads=4"),
        &["warning[KL940] --entity-name 2"],
    ),
    (
        "dynamic value in place of a restart",
        |c| {
            c.set("files", "log.retention.hours=1")
                .runs_with("STATIC_BROKER", "log.retention.hours=9")
                .dynamic("log.retention.ms=3600000")
        },
        &[],
    ),
    ("dynamic retention alone", |c| c.dynamic("log.retention.ms=5000"), &["warning[KL940] do not set it"]),
    ("dynamic tuning alone", |c| c.dynamic("num.io.threads=4"), &[]),
    (
        "files from before an upgrade",
        |c| c.replace("state", "3.9-IV0", "4.2-IV1"),
        &["warning[KL940] 4.2-IV1"],
    ),
    (
        "id that a later node holds",
        |c| {
            c.replace("files", "node.id=3", "node.id=4")
                .replace("state", "broker 3", "user 3")
                .remove("state/topics")
        },
        &[
            "error[KL101] k4/server is the node that uses this id",
            "info[KL903] of k3/server were not compared",
        ],
    ),
    ("default written by hand", |c| c.runs_with("STATIC_BROKER", "num.io.threads=08 "), &[]),
    (
        "other unit",
        |c| c.set("files", "log.retention.hours=72").runs_with("STATIC_BROKER", "log.retention.minutes=4320"),
        &[],
    ),
    (
        "value with commas and lines",
        |c| c.set("files", "broker.rack=a, B:c,\\nd").runs_with("STATIC_BROKER", "broker.rack=a, B:c,\nd"),
        &[],
    ),
    (
        "other node id",
        |c| c.replace("files", "node.id=4", "node.id=5"),
        &["warning[KL940] runs with the node id 4"],
    ),
    (
        "advice for a directory",
        |c| c.replace("state", "/data/k2", "/mnt/big"),
        &["warning[KL940] If other nodes share this line or file, keep their values"],
    ),
    ("broker outside the files", |c| c.remove("after/k4"), &["warning[KL940] broker 4 runs in this cluster"]),
    (
        "other cluster id",
        |c| c.replace("state", ID, OTHER_ID),
        &["warning[KL130] the running cluster has 8vXq"],
    ),
    ("fewer real voters", |c| c.replace("state", "[1,2,3]", "[1]"), &["warning[KL116] has the voter 1"]),
    (
        "other controller port",
        |c| c.remove("state/brokers").replace("state", "[1,2,3]", MOVED_VOTER),
        &["warning[KL116] it runs at k2:9193"],
    ),
    (
        "dynamic quorum",
        |c| {
            c.remove("state/brokers").replace("files", VOTERS, SERVERS).replace("files", " format ", " info ")
        },
        &[],
    ),
    (
        "observers",
        |c| {
            c.remove("state/brokers")
                .replace("files", VOTERS, SERVERS)
                .replace("files", " format ", " info ")
                .replace("state", "[1,2,3]", "[1]")
        },
        &["warning[KL114] do not vote"],
    ),
    (
        "voter outside the files",
        |c| {
            c.remove("state/brokers")
                .replace("files", VOTERS, SERVERS)
                .replace("files", " format ", " info ")
                .replace("state", "[1,2,3]", "[1,2,3,7]")
        },
        &["warning[KL116] the voter 7"],
    ),
    (
        "one copy of the offsets",
        |c| c.replace("state/topics", "3,2,1", "3"),
        &["warning[KL313] __consumer_offsets has a single"],
    ),
    ("no spare replica", |c| c.replace("state/topics", "1,2,3", "1,2"), &["warning[KL312] topic invoices"]),
    ("one replica", |c| c.replace("state/topics", "1,2,3", "1"), &["info[KL318] topic invoices"]),
];

const CHANGES: &[Situation] = &[
    (
        "dynamic retention that keeps more",
        |c| c.set("after", "log.retention.hours=720").dynamic("log.retention.ms=-1"),
        &["warning[KL965] Kafka may permanently delete older messages"],
    ),
    ("healthy restart", |c| c.set("after", "num.io.threads=16"), &[]),
    (
        "roll-out under way",
        |c| c.set("after", "num.io.threads=16").runs_with("STATIC_BROKER", "num.io.threads=16"),
        &[],
    ),
    (
        "edit that a change overwrites",
        |c| c.set("after", "num.io.threads=16").runs_with("STATIC_BROKER", "num.io.threads=32"),
        &["warning[KL940] num.io.threads=32"],
    ),
    (
        "files catch up",
        |c| c.set("after/k2", "log.retention.hours=72").runs_with("STATIC_BROKER", "log.retention.hours=72"),
        &["info[KL962] 3 days"],
    ),
    (
        "directory catches up",
        |c| c.replace("state", "/data/k2", "/mnt/big").replace("after", "/data/k2", "/mnt/big"),
        &["info[KL952] /mnt/big"],
    ),
    (
        "restart below the minimum",
        |c| c.set("after", "num.io.threads=16").replace("state/topics", "1,2,3", "1,2"),
        &["warning[KL973] brokers 1 and 2, writes to invoices fail"],
    ),
    (
        "restart for a script",
        |c| {
            c.replace("after/k3", "exec ", "export KAFKA_HEAP_OPTS=-Xmx4g\nexec ").replace(
                "state/topics",
                "3,2,1",
                "3",
            )
        },
        &["warning[KL973] broker 3, partitions of __consumer_offsets are offline"],
    ),
    (
        "restart of another broker",
        |c| c.set("after/k4", "num.io.threads=16").replace("state/topics", "1,2,3", "1,2"),
        &[],
    ),
    (
        "replica on a lost broker",
        |c| c.set("after", "num.io.threads=16").replace("state", "1,2,3\tIsr: 1,2,3", "1,2,9\tIsr: 1,2"),
        &["warning[KL973] broker 9 are not in sync"],
    ),
    (
        "partition without a leader",
        |c| {
            c.set("after", "num.io.threads=16")
                .replace("state", "Leader: 3", "Leader: none")
                .replace("state", "3,2,1", "3")
        },
        &[],
    ),
    ("removed broker", |c| c.remove("after/k4"), &["warning[KL958] still has partitions of invoices"]),
    (
        "emptied broker",
        |c| c.remove("after/k4").replace("state/topics", "2,3,4", "2,3,1"),
        &["info[KL958] shows no partition"],
    ),
    (
        "broker that only looks empty",
        |c| {
            c.remove("after/k4")
                .replace("state/topics", "2,3,4", "2,3,1")
                .replace("state", "Count: 2", "Count: 3")
        },
        &["info[KL903] truncated"],
    ),
    ("new broker that already runs", |c| c.remove("before/k4"), &[]),
    (
        "new broker with a used id",
        |c| c.remove("before/k4").replace("state", "//k4", "//other"),
        &["warning[KL101] already in use"],
    ),
    ("rollback that fits", |c| c.replace("after", "4.1.0", "3.9.1"), &["info[KL960] older 3.9.1"]),
    (
        "rollback after an upgrade",
        |c| c.replace("after", "4.1.0", "3.9.1").replace("state", "3.9-IV0", "4.0-IV3"),
        &["warning[KL960] 4.0-IV3"],
    ),
    (
        "rollback with a newer feature",
        |c| c.replace("after", "4.1.0", "3.9.1").replace("state", "Level: 0", "Level: 1"),
        &["warning[KL960] does not know the group.version 1"],
    ),
    (
        "restart with files from before an upgrade",
        |c| c.set("after", "num.io.threads=16").replace("state", "3.9-IV0", "4.2-IV1"),
        &["warning[KL960] 4.2-IV1"],
    ),
    (
        "rollback that keeps share groups",
        |c| {
            c.replace("before", "4.1.0", "4.2.0")
                .replace("state", "group.version", "share.version")
                .replace("state", "Level: 0", "Level: 1")
        },
        &["info[KL960] older 4.1.0"],
    ),
    (
        "rollback that fits Confluent Server",
        |c| confluent(c, "CP-7.9-IV0").replace("after", "4.1.0", "3.9.1"),
        &["info[KL960] older 3.9.1"],
    ),
    (
        "rollback after an upgrade of Confluent Server",
        |c| confluent(c, "CP-8.0-IV3A").replace("after", "4.1.0", "3.9.1"),
        &["warning[KL960] Use Kafka 4.0"],
    ),
    (
        "quorum that is dynamic by now",
        |c| without_voters(c).replace("state", "Level: 0", "Level: 1"),
        &["info[KL957] already dynamic"],
    ),
    ("quorum that is still static", without_voters, &[]),
    (
        "files catch up with a dynamic value",
        |c| c.set("after", "log.retention.hours=1").dynamic("log.retention.ms=3600000"),
        &["info[KL962] only brings the files in line"],
    ),
    (
        "dynamic default in another unit",
        |c| c.set("after", "log.retention.hours=720").dynamic("log.retention.ms=3600000"),
        &["warning[KL965] --entity-default --delete-config log.retention.ms"],
    ),
    (
        "dynamic value of one broker",
        |c| c.set("after", "num.io.threads=16").runs_with("DYNAMIC_BROKER", "num.io.threads=4"),
        &["warning[KL965] --entity-name 2"],
    ),
    ("dynamic value that agrees", |c| c.set("after", "num.io.threads=16").dynamic("num.io.threads=16"), &[]),
    (
        "stored minimum",
        |c| {
            c.replace("after", "min.insync.replicas=2", "min.insync.replicas=1")
                .dynamic("min.insync.replicas=2")
        },
        &["warning[KL965] --add-config min.insync.replicas=1"],
    ),
    (
        "no stored minimum",
        |c| c.replace("after", "min.insync.replicas=2", "min.insync.replicas=1"),
        &["info[KL965] no other value is stored"],
    ),
];

fn confluent(cluster: Cluster, version: &str) -> Cluster {
    let line = format!(
        "Feature: confluent.metadata.version  FinalizedVersionLevel: {version}  Epoch: 7\nFeature: group"
    );
    cluster.replace("state", "3.9-IV0", "UNKNOWN 0").replace("state", "Feature: group", &line)
}

fn without_voters(cluster: Cluster) -> Cluster {
    cluster
        .replace("after", VOTERS, SERVERS)
        .replace("after", " -g ", " -g --no-initial-controllers ")
        .replace("state", "group.version", "kraft.version")
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (situations, command) in [(CHECKS, "after"), (CHANGES, "--before before after")] {
        for situation in situations {
            trials.push(trial(format!("with_state::{}", situation.0), move |c| judge(situation, command, c)));
        }
    }
    trials
}

fn judge((name, edit, expected): &Situation, command: &str, complaints: &mut Complaints) {
    let cluster = edit(Cluster::healthy());
    let without = json(&cluster.run(name, &format!("{command} --format json")));
    let mut ran = cluster.run(name, &format!("{command} --format json --state state"));
    // The commands in a help repeat the option, which does not make the finding new.
    ran.out = ran.out.replace(" --state state", "");
    let with = json(&ran);

    for code in without.diagnostics().iter().map(|finding| text(&finding["code"])) {
        complaints.check(with.has(code), || format!("the state removes {code}"));
    }

    let mut new = Vec::new();
    for finding in with.diagnostics().iter().filter(|finding| !without.diagnostics().contains(finding)) {
        let [severity, code, message, help] =
            ["severity", "code", "message", "help"].map(|key| text(&finding[key]));
        new.push(format!("{severity}[{code}] {message} {help}"));
    }
    let is_found = |expected: &&str| {
        let (rule, words) = expected.split_once(' ').unwrap();
        new.iter().any(|finding| finding.starts_with(rule) && finding.contains(words))
    };
    complaints.check(new.len() == expected.len() && expected.iter().all(is_found), || {
        format!("expected {expected:?}, found {new:#?}")
    });
}
