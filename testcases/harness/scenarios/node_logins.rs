//! A finding about the login of a node points to the line to change.

use libtest_mimic::Trial;
use tempfile::TempDir;

use super::plain_values::words;
use crate::harness::support::{Complaints, run, scratch, trial};

const MECHANISM: &str = "KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL: PLAIN";
const PASSWORDS: [&str; 2] = ["walnut-fig-31", "almond-pear-77"];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("node_logins::the mechanism is not set", mechanism_not_set),
        trial("node_logins::a password differs in .env", password_in_dotenv),
    ]
}

/// Three hosts whose controllers use SASL/PLAIN. Each has one more `line`, and the third has this password.
fn hosts(line: &str, third_password: &str) -> TempDir {
    let folder = scratch::new_folder();
    for (id, password) in [(1, PASSWORDS[0]), (2, PASSWORDS[0]), (3, third_password)] {
        let compose = format!(
            r#"services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@vm1:9093,2@vm2:9093,3@vm3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_LISTENERS: PLAINTEXT://:9092,QUORUM://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://vm{id}:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,QUORUM:SASL_PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_QUORUM_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="peer" password="${{SECRET}}" user_peer="${{SECRET}}";
      {line}
"#
        );
        run::write(folder.path(), format!("vm{id}/compose.yml"), compose);
        run::write(folder.path(), format!("vm{id}/.env"), format!("SECRET={password}\n"));
    }
    folder
}

fn mechanism_not_set(c: &mut Complaints) {
    let text = words(&run::run::<&str>(hosts("", PASSWORDS[0]).path(), &[]).out);
    c.has(&text, &["error[KL702]", "on every node", MECHANISM]);
    c.lacks(&text, &["error[KL233]", "GSSAPI_SASL_JAAS_CONFIG"]);
    c.equal("with that line", &0, &run::run::<&str>(hosts(MECHANISM, PASSWORDS[0]).path(), &[]).code);
}

fn password_in_dotenv(c: &mut Complaints) {
    let folder = hosts(MECHANISM, PASSWORDS[1]);
    let concise = run::run(folder.path(), &["--format", "concise"]).out;
    c.has(&concise, &["error[KL712]", "vm3/.env:1:8", "vm1/.env:1:8"]);
    c.lacks(&run::run::<&str>(folder.path(), &[]).out, &PASSWORDS);
}
