//! `show`, the HTML page and the picture say first whether a cluster forms, and point to the odd node.

use std::fmt::Write as _;

use kraftlint::for_tests;
use kraftlint::output::{Format, Options};
use kraftlint_checks::report::{Forms, Report};
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, Test, case, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    let tests: [(&str, Test); 9] = [
        ("whether it forms", whether_it_forms),
        ("two voters with one id may leave no cluster", shared_id),
        ("a broken cluster survives nothing", broken),
        ("an ignored finding still counts", ignored),
        ("a replaced value leaves it open", replaced),
        ("only the odd node is marked", odd_node),
        ("brokers with one size limit are marked alike", equal_limits),
        ("equal connections are drawn alike", equal_connections),
        ("the page counts in one way", one_count),
    ];
    tests.into_iter().map(|(name, test)| trial(format!("verdict first::{name}"), test)).collect()
}

/// A compose file with `c1` to `c3` and `b1` to `b12`. Each change is a service, or `b*` for all brokers, a variable and its value.
fn compose(changes: &[(&str, &str, &str)]) -> String {
    let mut text = "services:\n".to_owned();
    let controllers =
        (1..=3).map(|n| (format!("c{n}"), 100 + n, "controller", "CONTROLLER://:9093".to_owned()));
    let brokers = (1..=12).map(|n| (format!("b{n}"), n, "broker", format!("PLAINTEXT://b{n}:9092")));
    for (name, id, roles, listeners) in controllers.chain(brokers) {
        let id = id.to_string();
        let mut variables = std::collections::BTreeMap::from([
            ("CLUSTER_ID", "qYt2K7hPRk6sXw9uVb3LNg"),
            ("KAFKA_NODE_ID", &id),
            ("KAFKA_PROCESS_ROLES", roles),
            ("KAFKA_LISTENERS", &listeners),
            ("KAFKA_CONTROLLER_QUORUM_VOTERS", "101@c1:9093,102@c2:9093,103@c3:9093"),
            ("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
        ]);
        let own = changes.iter().filter(|(who, ..)| *who == name || *who == "b*" && roles == "broker");
        variables.extend(own.map(|(_, variable, value)| (*variable, *value)));
        write!(text, "  {name}:\n    image: apache/kafka:3.9.1\n    environment:\n").unwrap();
        variables.iter().for_each(|(variable, value)| writeln!(text, "      {variable}: {value}").unwrap());
    }
    text
}

fn lint(compose: &str) -> Report {
    let mut files = MemoryFiles::default();
    files.insert("compose.yml", compose);
    kraftlint::lint(&files, &[".".to_owned()], &Settings { detail: Detail::Settings, ..Settings::new() })
}

fn written(write: impl FnOnce(&mut Vec<u8>) -> std::io::Result<()>) -> String {
    let mut text = Vec::new();
    write(&mut text).unwrap();
    String::from_utf8(text).unwrap()
}

fn shown(report: &Report) -> String {
    written(|out| for_tests::show(report, false, &Options::default(), out))
}

const OTHER_ID: &str = "8vXq1nJpTgKc5dZrWm0bYQ";

/// If the wrong one of two voters with one id is elected, no broker joins. Two brokers only keep each other out.
fn shared_id(c: &mut Complaints) {
    let formation = |node, id| {
        let report = lint(&compose(&[(node, "KAFKA_NODE_ID", id)]));
        report.clusters.iter().find_map(|cluster| cluster.formation.clone()).unwrap()
    };
    let (voters, brokers) = (formation("c3", "101"), formation("b3", "1"));

    c.has(&voters.summary, &["may fail to form"]);
    c.has(&brokers.summary, &["will only partly start"]);
    c.equal("forms", &(Forms::NotFully, Forms::NotFully), &(voters.forms, brokers.forms));
}

fn whether_it_forms(c: &mut Complaints) {
    let bad = |node| (node, "KAFKA_NUM_IO_THREADS", "many");
    for (changes, forms, nodes) in [
        (vec![], Forms::Yes, ""),
        (vec![("b7", "CLUSTER_ID", OTHER_ID)], Forms::NotFully, "b7"),
        (vec![("b7", "CLUSTER_ID", OTHER_ID), ("b9", "CLUSTER_ID", OTHER_ID)], Forms::NotFully, "b7 b9"),
        (vec![("c3", "KAFKA_NODE_ID", "102")], Forms::NotFully, "c3"),
        (vec![bad("c1")], Forms::NotFully, "c1"),
        (vec![bad("c1"), bad("c2")], Forms::No, "c1 c2"),
        (vec![bad("b*")], Forms::No, "b1 b10 b11 b12 b2 b3 b4 b5 b6 b7 b8 b9"),
        (vec![("b7", "KAFKA_NODE_ID", "${ID:?}")], Forms::Unknown, ""),
    ] {
        let report = lint(&compose(&changes));
        let formation = report.clusters[0].formation.as_ref().unwrap();
        let at_fault =
            formation.obstacles.first().map(|obstacle| obstacle.nodes.join(" ")).unwrap_or_default();
        c.equal(&format!("{changes:?}"), &(forms, nodes), &(formation.forms, at_fault.as_str()));
    }
}

fn broken(c: &mut Complaints) {
    let sound = lint(&compose(&[]));
    c.has(
        &shown(&sound),
        &[") should form a cluster.\n", "If 1 of 3 controllers fails, the quorum still works"],
    );
    for (change, verdict) in [
        (("c1", "CLUSTER_ID", OTHER_ID), "will only partly start: c1 cannot join"),
        (("b*", "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "13"), "should start, but will not be usable"),
    ] {
        let report = lint(&compose(&[change]));
        let page = run::render(&report, Format::Html);
        for text in [&shown(&report), &page] {
            c.has(text, &[verdict]);
            c.lacks(text, &["still work"]);
        }
        c.check(page.find(verdict) < page.find("<svg"), || "the picture comes before the verdict".to_owned());
    }
}

fn ignored(c: &mut Complaints) {
    let report = lint(&compose(&[("b7", "CLUSTER_ID", &format!("{OTHER_ID} # kraftlint: ignore[KL130]"))]));
    c.equal("ignored", &1, &report.suppressed.by_comments);
    c.has(&shown(&report), &["b7 cannot join", "note cluster id", "(KL130, ignored)"]);
}

fn odd_node(c: &mut Complaints) {
    const HOURS: &str = "KAFKA_LOG_RETENTION_HOURS";
    // All of them have this one.
    let unclean = ("b*", "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE", "'true'");
    for (changes, message) in [
        (
            vec![("b*", HOURS, "72"), ("b7", HOURS, "24")],
            "b7 has log.retention.hours=24, but the other 11 brokers have 72",
        ),
        (vec![("b7", HOURS, "24"), unclean], "the other 11 brokers have 168 by default"),
        (
            vec![("b*", HOURS, "72"), ("b7", "KAFKA_LOG_RETENTION_MINUTES", "90")],
            "minutes=90, but the other 11 brokers have 4320",
        ),
    ] {
        let report = lint(&compose(&changes));
        c.has(&run::render(&report, Format::Concise), &[message]);
        c.has(&run::render(&report, Format::Full), &["the same ", " and 5 more"]);
        let diagram = written(|out| for_tests::mermaid(&report, out));
        let marked: Vec<&str> =
            diagram.lines().filter(|line| line.contains("<b>") && line.contains(":::")).collect();
        c.check(matches!(marked.as_slice(), [only] if only.contains("<b>b7</b>")), || diagram.clone());
    }
}

fn equal_limits(c: &mut Complaints) {
    const LIMIT: &str = "KAFKA_MESSAGE_MAX_BYTES";
    let client = "  shop:\n    image: shop\n    environment:\n      SPRING_KAFKA_BOOTSTRAP_SERVERS: b1:9092\n      \
                  SPRING_KAFKA_PRODUCER_PROPERTIES_MAX_REQUEST_SIZE: 5000000\n";
    for (changes, marked) in [
        (vec![], "all brokers"),
        (vec![("b*", LIMIT, "2000000")], "all brokers"),
        (vec![("b*", LIMIT, "6000000"), ("b7", LIMIT, "2000000")], "<b>b7</b>"),
    ] {
        let report = lint(&(compose(&changes) + client));
        let diagram = written(|out| for_tests::mermaid(&report, out));
        let lines =
            Vec::from_iter(diagram.lines().filter(|line| line.contains(": KL401") && !line.contains("shop")));
        c.check(matches!(lines.as_slice(), [only] if only.contains(marked)), || diagram.clone());
    }

    let combined = case::copy_of("testcases/rules/KL401-message-size-mismatch/tasks-producer");
    c.has(&run::run(&combined, &["graph"]).out, &["all nodes<br>warning: KL401"]);
}

fn equal_connections(c: &mut Complaints) {
    let client =
        "  shop:\n    image: shop\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: b1:9094,b2:9094\n";
    let changes = [
        (
            "b*",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
            "PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT",
        ),
        ("b*", "KAFKA_LISTENERS", "PLAINTEXT://:9092,HOST://:9094"),
        ("b1", "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://b1:9092,HOST://localhost:19094"),
        ("b2", "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://b2:9092,HOST://localhost:29094"),
    ];
    let report = lint(&(compose(&changes) + client));
    let diagram = written(|out| for_tests::mermaid(&report, out));
    c.has(&diagram, &["linkStyle 0,1 stroke:#d1242f", "Quorum: 2 of 3 voters must be up"]);
    c.has(&written(|out| for_tests::svg(&report, out)), &[">broken connection<", ">b11<"]);
}

/// A fault that twelve nodes share is listed once, and counted so.
fn one_count(c: &mut Complaints) {
    let page = run::render(&lint(&compose(&[("b*", "KAFKA_NUM_IO_THREADS", "many")])), Format::Html);
    c.has(&page, &["<p>Found 1 error in "]);
    c.equal("listed errors", &1, &page.matches("<article class=\"error\"").count());
}

fn replaced(c: &mut Complaints) {
    let folder = case::copy_of("testcases/rules/KL505-invalid-value/replaced-for-strimzi");
    let shown = run::run(&folder, &["show"]).out;
    c.has(&shown, &[" may fail to ", "(KL505, hint)"]);
}
