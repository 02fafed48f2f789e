//! `show`.

use std::fs;

use super::{Test, cluster};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};
use crate::harness::support::view::{self, text};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("show", show),
    ("show --format json", show_json),
    ("show: connections", show_connections),
    ("show: doubts", show_doubts),
    ("show --node", show_node),
    ("show --format properties", show_properties),
    ("show --compose", show_compose),
    ("graph", graph),
];

fn show(c: &mut Complaints) {
    let folder = cluster("show", "KL101");
    let ran = run::run(&folder, &["show"]);
    c.equal("exit code", &0, &ran.code);
    c.has(
        &ran.out,
        &[
            "host1/brokerbox",
            "id 1",
            "broker,controller",
            "node.id",
            "FAIL KL101",
            "docker-compose.yml:9",
            "environment",
        ],
    );
    let all = run::run(&folder, &["show", "--all"]);
    let lines = |text: &str| text.lines().count();
    c.check(lines(&all.out) >= lines(&ran.out), || "--all shows less".to_owned());
}

fn show_json(c: &mut Complaints) {
    let folder = cluster("show-json", "KL101");
    let checked = json(&run::run(&folder, &["--format", "json"]));
    let shown = json(&run::run(&folder, &["show", "--format", "json"]));
    c.equal("version", &Some(1), &shown.0["version"].as_u64());
    let mut clusters = shown.0["clusters"].clone();
    for node in
        clusters.as_array_mut().into_iter().flatten().flat_map(|c| c["nodes"].as_array_mut()).flatten()
    {
        let settings = node.as_object_mut().and_then(|n| n.remove("settings")).unwrap_or_default();
        let id = settings.as_array().into_iter().flatten().find(|s| s["key"] == "node.id").cloned();
        let id = id.unwrap_or_default();
        c.equal("origin of node.id", &"environment", &text(&id["origin"]));
        let bytes = fs::read(folder.join(text(&id["file"]))).unwrap_or_default();
        let range = view::offset(&id["start"])..view::offset(&id["end"]);
        let under = String::from_utf8_lossy(bytes.get(range).unwrap_or_default()).into_owned();
        c.equal("the bytes of node.id", &text(&id["value"]), &under.as_str());
        c.equal("its value", &node["id"].to_string().as_str(), &text(&id["value"]));
        let connections = node.as_object_mut().and_then(|n| n.remove("connections")).unwrap_or_default();
        let met = |purpose| {
            let all = connections.as_array().into_iter().flatten();
            all.filter(|to| to["purpose"] == purpose).map(|to| text(&to["listener"])).collect::<Vec<_>>()
        };
        c.equal("the other voters", &vec!["CONTROLLER"; 2], &met("quorum"));
        c.equal("the other brokers", &2, &met("replication").len());
    }
    for cluster in clusters.as_array_mut().into_iter().flatten() {
        let tolerance = cluster.as_object_mut().and_then(|c| c.remove("tolerance")).unwrap_or_default();
        c.equal("controllers that may fail", &Some(1), &tolerance["controllers_may_fail"].as_u64());
        let formation = cluster.as_object_mut().and_then(|c| c.remove("formation")).unwrap_or_default();
        c.equal("forms", &"not-fully", &text(&formation["forms"]));
        c.equal("its obstacle", &"KL101", &text(&formation["obstacles"][0]["code"]));
        let tools = cluster.as_object_mut().and_then(|c| c.remove("tools")).unwrap_or_default();
        c.equal("tools", &Some(0), &tools.as_array().map(Vec::len));
    }
    c.equal("clusters of show and check", &checked.0["clusters"], &clusters);
}

/// Whom each client and tool asks, and where it is sent from there.
fn show_connections(c: &mut Complaints) {
    let folder = empty("show-connections");
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
                   KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093\n      \
                   KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n      \
                   KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092\n  shop:\n    image: shop\n    environment:\n      \
                   EVENTS: kafka:9092\n";
    fs::write(folder.join("compose.yml"), compose).unwrap();
    let ran = run::run(&folder, &["show"]);
    let line = "connects to kafka:9092, reaches listener PLAINTEXT of kafka (PLAINTEXT), then to the advertised localhost:9092";
    c.has(&ran.out, &[line]);
    let shown = json(&run::run(&folder, &["show", "--format", "json"]));
    let connection = &shown.0["clusters"][0]["clients"][0]["connections"][0];
    c.equal("listener", &"PLAINTEXT", &text(&connection["listener"]));
    c.equal("sent to", &"localhost:9092", &text(&connection["sent_to"][0]));

    let job = "  topics:\n    image: apache/kafka:4.1.0\n    command: /topics.sh\n    volumes: [./topics.sh:/topics.sh]\n";
    fs::write(folder.join("compose.yml"), format!("{compose}{job}")).unwrap();
    let create = |topic| format!("kafka-topics.sh --bootstrap-server kafka:9092 --create --topic {topic}\n");
    fs::write(folder.join("topics.sh"), format!("#!/bin/sh\n{}{}", create("a"), create("b"))).unwrap();
    let ran = run::run(&folder, &["show"]);
    c.check(ran.out.contains(&format!("topics  command\n    {line}")), || format!("no tool in\n{}", ran.out));
    let shown = json(&run::run(&folder, &["show", "--format", "json"]));
    let tool = &shown.0["clusters"][0]["tools"][0];
    c.equal("the tool", &"topics", &text(&tool["name"]));
    c.equal("its connections", &Some(1), &tool["connections"].as_array().map(Vec::len));

    let login = "bootstrap.servers=kafka:9092\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=\
                 org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann password=sea-salt\";\n";
    fs::write(folder.join("producer.properties"), login).unwrap();
    let ran = run::run(&folder, &["show"]);
    c.has(&ran.out, &["and PLAIN"]);
    c.lacks(&ran.out, &["sea-salt"]);
}

/// A doubt reaches the clusters that it concerns, and a comment raises none.
fn show_doubts(c: &mut Complaints) {
    let folder = cluster("show-doubts", "correct");
    let script =
        "# ssh -L 1:localhost:9092 a\nssh -L 19092:localhost:9092 a\nkubectl scale sts a --replicas 3\n";
    fs::write(folder.join("tunnel.sh"), script).unwrap();
    let shown = json(&run::run(&folder, &["show", "--format", "json"]));
    let expected = serde_json::json!([{
        "cluster": shown.0["clusters"][0]["name"], "about": "ports", "subject": "19092", "workload": null,
        "file": "tunnel.sh", "start": 28, "end": 57,
    }]);
    c.equal("doubts", &expected, &shown.0["doubts"]);
}

fn show_node(c: &mut Complaints) {
    let folder = cluster("show-node", "correct");
    let names = |pattern| {
        let shown = json(&run::run(&folder, &["show", "--format", "json", "--node", pattern]));
        let nodes = shown.0["clusters"][0]["nodes"].as_array().cloned().unwrap_or_default();
        nodes.iter().map(|n| text(&n["name"]).to_owned()).collect::<Vec<_>>()
    };
    c.equal("by name", &vec!["host1/brokerbox".to_owned()], &names("host1/brokerbox"));
    c.equal("by pattern", &3, &names("brokerbox").len());
    let unknown = run::run(&folder, &["show", "--node", "host9"]);
    refused(&unknown, "there is no node `host9`, only host1/brokerbox, ", c);
    refused(&run::run(&folder, &["show", "--format", "properties"]), "choose one with --node: host1/", c);
}

/// A file that Java reads has the same settings as the container, except for what is secret or unknown.
fn show_properties(c: &mut Complaints) {
    let folder = empty("show-properties");
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
                   KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093\n      \
                   KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n      \
                   KAFKA_LOG_DIRS: /var/kafka = 1\n      KAFKA_SSL_KEY_PASSWORD: geheim\n      KAFKA_BROKER_RACK: r-${RACK:?}\n";
    fs::write(folder.join("compose.yml"), compose).unwrap();
    let settings = |path| {
        let shown = json(&run::run(&folder, &["show", "--format", "json", path]));
        let list = shown.0["clusters"][0]["nodes"][0]["settings"].as_array().cloned().unwrap_or_default();
        list.iter().map(|s| (text(&s["key"]).to_owned(), text(&s["value"]).to_owned())).collect::<Vec<_>>()
    };
    let ran = run::run(&folder, &["show", "--format", "properties", "compose.yml"]);
    c.has(
        &ran.out,
        &[
            "# Secret: (compose.yml:11)\nssl.key.password=********\n",
            "# Not known: broker.rack=r-${…} (compose.yml:12)\n",
            "log.dirs=/var/kafka = 1\n",
        ],
    );
    fs::write(folder.join("server.properties"), &ran.out).unwrap();
    let (mut before, after) = (settings("compose.yml"), settings("server.properties"));
    before.retain(|(key, _)| key != "broker.rack");
    c.equal("settings", &before, &after);
}

fn show_compose(c: &mut Complaints) {
    let folder = empty("show-compose");
    let compose = "services:\n  k:\n    image: apache/kafka:${TAG}\n    ports: ['19092:9092']\n    environment:\n      KAFKA_NODE_ID: 010\n      KAFKA_SASL_PASSWORD: geheim\n    volumes: ['./data:/d/:ro']\n";
    fs::write(folder.join("compose.yml"), compose).unwrap();
    fs::write(folder.join("compose.override.yml"), "services:\n  k:\n    hostname: h\n").unwrap();
    fs::write(folder.join(".env"), "TAG=4.1.0\n").unwrap();
    let shown = |args: &[&str]| {
        let ran = run::run(&folder, &[&["show", "--compose", "--format", "json"], args].concat());
        (json(&ran).0, ran.code)
    };
    let (all, code) = shown(&[]);
    c.equal("exit code", &0, &code);
    let source = folder.canonicalize().unwrap().join("data");
    let wanted = serde_json::json!({ "refused": null, "services": { "k": {
        "image": "apache/kafka:4.1.0",
        "hostname": "h",
        "environment": { "KAFKA_NODE_ID": "8", "KAFKA_SASL_PASSWORD": "********" },
        "ports": [{ "mode": "ingress", "target": 9092, "published": "19092", "protocol": "tcp" }],
        "volumes": [{ "type": "bind", "source": source.to_str(), "target": "/d", "read_only": true }],
        "networks": { "default": null },
    } } });
    c.equal("what Compose makes of the folder", &wanted, &all);
    let (one, _) = shown(&["compose.yml"]);
    c.check(one["services"]["k"].get("hostname").is_none(), || format!("an override was read: {one}"));
    let text = run::run(&folder, &["show", "--compose"]).out;
    c.has(&text, &["image: \"apache/kafka:4.1.0\" # compose.yml:3:12\n"]);
    c.lacks(&text, &["geheim"]);
    let parsed: serde_yaml::Value = serde_yaml::from_str(&text).unwrap();
    c.equal("as YAML", &Some("h"), &parsed["services"]["k"]["hostname"].as_str());
    fs::write(folder.join("compose.yml"), "services:\n  k:\n    image: 5\n").unwrap();
    let (refused, code) = shown(&[]);
    c.equal("exit code when refused", &1, &code);
    c.equal(
        "where",
        &serde_json::json!(["compose.yml", 3]),
        &serde_json::json!([refused["refused"]["file"], refused["refused"]["line"]]),
    );
    c.equal("services", &serde_json::json!({}), &refused["services"]);
}

fn graph(c: &mut Complaints) {
    let folder = cluster("graph", "KL101");
    let mermaid = run::run(&folder, &["graph"]);
    c.equal("exit code", &0, &mermaid.code);
    c.has(
        &mermaid.out,
        &[
            "```mermaid\n",
            "subgraph h0 [\"host1\"]",
            "<b>host1</b><br>id 1, broker, controller, voter",
            ":::error",
        ],
    );
    let svg = run::run(&folder, &["graph", "--format", "svg"]).out;
    c.check(svg.starts_with("<svg ") && svg.contains(">host1</text>"), || svg.clone());
    run::run(&folder, &["graph", "-o", "kafka.svg"]);
    c.equal("the file of -o", &svg, &fs::read_to_string(folder.join("kafka.svg")).unwrap_or_default());
    c.equal("exit code without Kafka", &3, &run::run(&empty("graph-empty"), &["graph"]).code);
}
