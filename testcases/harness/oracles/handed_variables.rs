//! The variables that reach Compose, as kraftlint reads them and as make and bash passed them on (`oracle/starts/`).

use kraftlint_checks::settings::Settings;
use kraftlint_model::uncertainty::doubts::DoubtTarget;
use kraftlint_model::{Model, Node};
use kraftlint_reading::compose::StartEvidence;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{Complaints, case, trial};

/// How many of a hundred must have the real value.
const FLOOR: usize = 90;

/// The value in the `.env` of each recording, which Compose takes if it gets none.
const IN_ENV_FILE: &str = "2";

/// The default in the compose file, which it takes for an empty one.
const DEFAULT: i32 = 1;

const COMPOSE: &str = "\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: ${ID:-1}
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 9@quorum.shop.internal:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
";

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("handed_variables::recorded", recorded)]
}

fn recorded(c: &mut Complaints) {
    let text = std::fs::read_to_string(case::root().join("testcases/oracle/variables.jsonl")).unwrap();
    let mut known = 0;
    for line in text.lines() {
        let answer: Value = serde_json::from_str(line).unwrap();
        let model = model_with(&answer["files"]);
        let is_assumed = |node: &&Node| {
            model.stage_of(node.process).is_some_and(|stage| stage.evidence == StartEvidence::Plain)
        };
        let node = model.nodes.iter().find(|node| !is_assumed(node)).unwrap();

        let is_right =
            node.id() == Some(answer["id"].as_str().unwrap_or(IN_ENV_FILE).parse().unwrap_or(DEFAULT));
        known += usize::from(is_right);
        c.check(is_right || doubts_id(&model, node), || format!("the id is {:?} for {line}", node.id()));
    }

    let all = text.lines().count();
    let summary = format!("{known} of {all} starts have the real value");
    println!("{summary}");
    c.check(all > 0 && known * 100 >= all * FLOOR, || summary);
}

fn model_with(recorded: &Value) -> Model {
    let mut files = MemoryFiles::default();
    files.insert("compose.yml", COMPOSE);
    for (name, text) in recorded.as_object().unwrap() {
        files.insert(name, text.as_str().unwrap());
    }
    kraftlint_engine::lint(&files, &[".".to_owned()], &Settings::default()).1
}

fn doubts_id(model: &Model, node: &Node) -> bool {
    let Some(id) = node.id_setting() else { return true };
    let doubts = &model.doubts;
    let mut of_node = model.doubts_of(node).chain(doubts.about(DoubtTarget::Node(node.node_ref)));
    doubts.at(id.value.span()).any(|doubt| doubt.may_replace_text())
        || of_node.any(|doubt| doubt.subject.as_deref() == Some("node.id"))
}
