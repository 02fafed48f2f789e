//! A service may be called like a word of a message. Only the references to it get its short name.
//!
//! That holds because only masking, escaping, the layout and completion of commands, and the playground's links to rules read the
//! words of a message or a help.

use kraftlint::output::Format;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, trial};

const WORDS: [&str; 7] = ["node", "controller", "broker", "listener", "id", "the", "cluster"];

const COMPOSE: &str = "services:
  SERVICE:
    image: apache/kafka:4.0.0
    ports: [9092:9092, 9093:9093]
    volumes: [/srv/log:/var/lib/kafka/data]
    environment:
      KAFKA_NODE_ID: RACK
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.1.0.1:9093,2@10.1.0.2:9093,3@10.1.0.3:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.1.0.RACK:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_LOG_DIRS: /var/lib/kafka/data
";

/// Edits of the first file, whose node has no path in its name.
const FAULTS: [(&str, &str); 4] =
    [("ID: 1", "ID: 2"), ("NAME: PLAINTEXT", "NAME: CONTROLLER"), (", 9093:9093", ""), ("ID: 1", "ID: ${N}")];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials =
        Vec::from(WORDS.map(|word| trial(format!("names::{word}"), move |c| same_prose(word, c))));
    trials.push(trial("names::a value is no reference", |complaints| {
        let report = lint("mq", ("broker,controller", r#""\x01mq\x01\x01""#));
        let text = run::render(&report, Format::Full);
        complaints.check(text.contains("`mq`"), || text.clone());
    }));
    trials
}

fn lint(service: &str, (right, wrong): (&str, &str)) -> Report {
    let mut files = MemoryFiles::default();
    for rack in ["1", "2", "3"] {
        let text = COMPOSE.replace("SERVICE", service).replace("RACK", rack);
        files.insert(
            &format!("compose.rack{rack}.yml"),
            if rack == "1" { text.replace(right, wrong) } else { text },
        );
    }
    kraftlint_engine::lint(
        &files,
        &[".".to_owned()],
        &Settings { detail: Detail::Settings, ..Settings::new() },
    )
    .0
}

fn same_prose(word: &str, complaints: &mut Complaints) {
    // It has the same length and sorts alike, so lines and lists stay as they are.
    let neutral = format!("{}Q", &word[..word.len() - 1]);
    for fault in FAULTS {
        let [expected, found] = [&neutral, word].map(|service| run::render_all(&lint(service, fault)));
        for ((form, expected), (_, found)) in expected.into_iter().zip(found) {
            if ["full", "closing", "html", "graph"].contains(&form) {
                complaints.equal(form, &expected.replace(&neutral, word), &found);
            }
        }
    }
}
