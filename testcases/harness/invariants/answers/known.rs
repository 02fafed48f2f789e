//! Nothing unseen can change these nodes, so they get a verdict. With the second text in place of the first, they do not.

use libtest_mimic::Trial;

use super::write;
use crate::harness::support::{run, trial};

const FILES: &str = "
=== compose.yml
services:
  mq: {SERVICE, env_file: mq.env}
=== mq.env
CLUSTER_ID=Mx4tG0nVQ7e2rWb9ZyHcuA
KAFKA_NODE_ID=1
KAFKA_PROCESS_ROLES=broker,controller
KAFKA_CONTROLLER_QUORUM_VOTERS=1@mq:9093
KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://mq:9092
KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
=== own/go.sh
=== built/Dockerfile
FROM apache/kafka:4.0.0
COPY serve.sh /usr/local/bin
COPY mq.properties /srv/mq.properties
=== built/serve.sh
#!/bin/bash
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /srv/mq.properties
/opt/kafka/bin/kafka-server-start.sh /srv/mq.properties
=== built/mq.properties
process.roles=broker,controller
node.id=4
listeners=PLAINTEXT://mq:9092,CONTROLLER://mq:9093
controller.listener.names=CONTROLLER
controller.quorum.voters=4@mq:9093
offsets.topic.replication.factor=1
";

pub(super) fn trials() -> Vec<Trial> {
    let cases = [
        (
            "unused-script",
            "image: apache/kafka:4.0.0, volumes: [./own/go.sh:/srv/start.sh]",
            "/srv",
            "/opt/kafka/bin",
        ),
        ("sample", "image: debezium/kafka:3.0, volumes: [./own:/srv]", "/srv", "/kafka/config"),
        ("script-on-path", "build: built, command: [serve.sh]", "serve.sh", "other.sh"),
    ];
    Vec::from(cases.map(|(name, service, harmless, hiding)| {
        trial(format!("answers::known::{name}"), move |c| {
            let said = |service: &str| {
                run::run(&write(name, &FILES.replace("SERVICE", service), "", &[]), &["show"]).out
            };
            c.lacks(&said(service), &["not known", "not checked", "cannot tell", "as far as"]);
            c.has(&said(&service.replace(harmless, hiding)), &["cannot tell whether"]);
        })
    }))
}
