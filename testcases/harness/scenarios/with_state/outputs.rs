//! Outputs as people save them, their cluster, their secrets, and what the commands print.

use kraftlint_reading::source::Sources;
use serde_json::json;

use super::cluster::{Cluster, ID, OTHER_ID};
use crate::harness::support::run::{self, Ran, refused};
use crate::harness::support::{Complaints, Test};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("a copy from a terminal gives the same", from_a_terminal),
    ("each command names the cause of a bad output", bad_outputs),
    ("a cut output invents nothing", cut_anywhere),
    ("a state goes to the cluster that it fits", several_clusters),
    ("secrets are masked", secrets),
    ("the plan names the topics of each step", steps),
];

const COMMANDS: [&str; 3] = ["check after", "show after", "changes --before before after"];

fn says(ran: &Ran, words: &str, complaints: &mut Complaints) {
    let all = Vec::from_iter(ran.out.split_whitespace().chain(ran.err.split_whitespace())).join(" ");
    complaints.check(all.contains(words), || format!("{words:?} is not in {all:?}"));
}

fn faulty() -> Cluster {
    Cluster::healthy().replace("state", "/data/k2", "/mnt/big").replace("state/topics", "1,2,3", "1,2")
}

fn from_a_terminal(complaints: &mut Complaints) {
    let cluster = faulty().replace("state", ID, OTHER_ID);
    let mut log = "\u{feff}".to_owned();
    for (_, output) in cluster.0.iter().filter(|(path, _)| path.starts_with("state")) {
        log += "PS C:\\kafka> kafka-tool.bat --describe\n[2026-01-05 10:00:00,000] WARN Timed out once\n";
        log += output;
    }
    let log = log.replace('\n', "\r\n").replace('\t', "    ");

    let folder = cluster.write("terminal");
    run::write(&folder, "after/brokers.txt", Vec::from_iter(log.encode_utf16().flat_map(u16::to_le_bytes)));
    let ran = run::run(&folder, &["after", "--state", "after/brokers.txt", "--strict"]);
    for words in ["[KL940]", "[KL312]", "[KL130]", "Found 3 warnings"] {
        says(&ran, words, complaints);
    }
}

fn bad_outputs(complaints: &mut Complaints) {
    for (output, cause) in [
        ("", "is empty"),
        ("invoices\n", "is not a description"),
        ("All configs for broker 7 are:\n", "has a heading but no settings"),
        ("All configs for broker 7 are:\nClusterAuthorizationException\n", "authorization failed"),
        ("Error while executing topic command : Timed out waiting for a node\n", "timed out"),
        ("sh: kafka-topics.sh: not found\n", "was not found"),
        ("Feature: metadata.version\tFinalizedVersionLevel: 3.", "is truncated"),
    ] {
        let cluster = Cluster::healthy().file("state/bad.txt", output);
        for command in COMMANDS {
            says(&cluster.run("bad", &format!("{command} --state state")), cause, complaints);
        }
        complaints.equal("--strict", &1, &cluster.run("bad", "after --strict --state state").code);
        refused(&cluster.run("bad", "after --state state/bad.txt"), cause, complaints);
    }
    refused(&Cluster::healthy().run("bad", "after --state nowhere"), "does not exist", complaints);
}

fn cut_anywhere(complaints: &mut Complaints) {
    let whole = String::from_iter(Cluster::healthy().remove("files").0.into_values());
    for end in 0..=whole.len() {
        let mut sources = Sources::default();
        let file = sources.add("state.txt", &whole[..end]);
        let state = kraftlint_reading::state::parse(&sources, &[file]);

        let values = state.brokers.values().flat_map(|broker| broker.static_settings.values());
        for value in values.chain(state.features.values()).chain(&state.cluster_id) {
            let is_whole = whole[value.span.range().end..].starts_with(['}', ' ', '\n']);
            complaints.check(is_whole, || format!("cut at {end}: {value:?}"));
        }
        let has_all = state.topics.get("invoices").is_none_or(|topic| topic.partitions.len() == 2);
        complaints.check(has_all || !state.has_all_partitions, || format!("cut at {end} is not noticed"));
    }
}

fn several_clusters(complaints: &mut Complaints) {
    let two = || {
        faulty().replace("before", ID, OTHER_ID).replace("before", "@k", "@s").replace("before", "//k", "//s")
    };
    says(&two().run("several", "--state state"), "k2 runs with", complaints);
    refused(&two().run("several", "before --state state"), "match no cluster", complaints);
    refused(&two().run("several", "--state state/topics.txt"), "matches several clusters", complaints);
    says(&two().run("several", "--state before=state/topics.txt"), "--bootstrap-server s1:9092", complaints);
    refused(&two().run("several", "--state prod=state"), "use `after` or `before`", complaints);
    refused(&two().run("several", "--state state --state state/quorum.txt"), "same cluster", complaints);
}

fn secrets(complaints: &mut Complaints) {
    let plain = faulty()
        .runs_with("STATIC_BROKER", "sasl.oauthbearer.token.endpoint.url=https://app:tulip@login/token")
        .replace(
            "state/topics",
            "Topic: invoices\tPartitionCount",
            "$ PW=tulip tool\nTopic: invoices\tPartitionCount",
        );
    let provided = faulty()
        .runs_with("STATIC_BROKER", "config.providers=null")
        .runs_with("STATIC_BROKER", "broker.rack=tulip")
        .runs_with("STATIC_BROKER", "num.io.threads=9");

    let formats = run::FORMATS.map(|(format, _)| format!("after --format {format}"));
    for (cluster, key) in [(plain, "endpoint.url"), (provided, "broker.rack")] {
        says(&cluster.run("secrets", "after --state state"), key, complaints);
        for command in formats.iter().map(String::as_str).chain(COMMANDS) {
            let Ran { out, err, .. } = cluster.run("secrets", &format!("{command} --state state"));
            complaints.check(!(out + &err).contains("tulip"), || format!("`{command}` shows {key}"));
        }
    }
}

fn steps(complaints: &mut Complaints) {
    let cluster = Cluster::healthy().set("after", "num.io.threads=16").replace("state/topics", "3,2,1", "3");
    let cluster = cluster.replace("state/topics", "Isr: 1,2,3", "Isr: 1,2");
    let command = "changes --before before after --state state";
    says(&cluster.run("steps", command), "While k2 (id 2) is down, writes to invoices fail", complaints);
    says(
        &cluster.run("steps", "show after --state state"),
        "consumer groups and topic invoices become partly or fully unavailable",
        complaints,
    );

    let plan: serde_json::Value =
        serde_json::from_str(&cluster.run("steps", &format!("{command} --format json")).out).unwrap();
    let steps = plan["clusters"][0]["steps"].as_array().unwrap();
    let column = |key: &str| json!(Vec::from_iter(steps.iter().map(|step| &step[key])));
    complaints.equal(
        "offline",
        &json!([null, null, ["__consumer_offsets"], null]),
        &column("offline_topics"),
    );
    complaints.equal(
        "below",
        &json!([["invoices"], ["invoices"], null, null]),
        &column("topics_below_min_isr"),
    );
}
