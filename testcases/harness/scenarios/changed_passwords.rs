//! KL972 points to the value that locks out a user, and a comment there accepts the change.

use libtest_mimic::Trial;

use super::plain_values::revisions;
use crate::harness::support::{Complaints, run, trial};

const COMMENT: &str = "# kraftlint: ignore[KL972] the clients are ready";
const PASSWORDS: [&str; 2] = ["walnut-fig-31", "almond-pear-77"];

const COMPOSE: &str = r#"services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    volumes: ['/srv/kafka:/var/lib/kafka/data']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq.shop.test:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_INTER_BROKER_LISTENER_NAME: PEERS
      KAFKA_LISTENERS: CLIENT://:9092,QUORUM://:9093,PEERS://:9094
      KAFKA_ADVERTISED_LISTENERS: CLIENT://mq.shop.test:9092,PEERS://mq.shop.test:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_PLAINTEXT,QUORUM:PLAINTEXT,PEERS:PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required user_web="${WEB}" user_${NAME}="${SITE}-${TILL}";
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1"#;

const DOTENV: &str = "NAME=till\nSITE=north\nTILL=walnut-fig-31\nWEB=cedar-plum-58";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("changed_passwords::the finding points to .env", points_to_dotenv),
        trial("changed_passwords::a comment accepts the change", comments),
    ]
}

fn output(compose: &str, dotenv: &str, format: &str) -> String {
    let before = [("compose.yml", COMPOSE), (".env", DOTENV)];
    let folder = revisions(&[], &before, &[("compose.yml", compose), (".env", dotenv)]);
    run::run(folder.path(), &["--hints", "--format", format, "--before", "before", "after"]).out
}

fn points_to_dotenv(c: &mut Complaints) {
    let dotenv = DOTENV.replace(PASSWORDS[0], PASSWORDS[1]);
    let concise = output(COMPOSE, &dotenv, "concise");
    c.check(concise.starts_with("after/.env:3:1: warning[KL972]"), || concise.clone());
    for format in ["full", "json", "html"] {
        c.lacks(&output(COMPOSE, &dotenv, format), &[PASSWORDS[0], PASSWORDS[1], "cedar-plum-58"]);
    }

    let renamed = output(COMPOSE, &DOTENV.replace("=till", "=desk"), "concise");
    c.check(renamed.lines().any(|line| line.starts_with("after/.env:1:1: ")), || renamed.clone());
}

fn comments(c: &mut Complaints) {
    let dotenv = DOTENV.replace(PASSWORDS[0], PASSWORDS[1]);
    let rows = [
        (COMPOSE.to_owned(), dotenv.replace("TILL=", &format!("{COMMENT}\nTILL=")), true),
        (COMPOSE.to_owned(), dotenv.replace("\nWEB=", &format!(" {COMMENT}\nWEB=")), true),
        (COMPOSE.replace("PEERS:PLAINTEXT", &format!("PEERS:PLAINTEXT {COMMENT}")), dotenv.clone(), true),
        (COMPOSE.to_owned(), dotenv.replace("WEB=", &format!("{COMMENT}\nWEB=")), false),
    ];
    for (compose, dotenv, is_accepted) in rows {
        let is_reported = output(&compose, &dotenv, "concise").contains("warning[KL972]");
        c.equal(&dotenv, &is_accepted, &!is_reported);
    }
}
