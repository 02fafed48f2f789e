//! A source file is listed and counted if a check takes a value from it.

use libtest_mimic::Trial;

use super::plain_values::written;
use crate::harness::support::{Complaints, run, trial};

const COMPOSE: &str = "services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ['9092:9092']";

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("source_files::--show-files lists those in use", listed)]
}

fn listed(c: &mut Complaints) {
    let rows = [
        ("Sender.java", "var p = new KafkaProducer<>(Map.of(\"max.request.size\", 500000));", true),
        (
            "read.py",
            "from kafka import KafkaConsumer\nKafkaConsumer(bootstrap_servers='localhost:9092')",
            true,
        ),
        ("read.py", "from kafka import KafkaConsumer\nKafkaConsumer(bootstrap_servers=servers())", false),
    ];
    for (name, code, is_used) in rows {
        let folder = written(&[("compose.yml", COMPOSE), (name, code)]);
        let result = run::run(folder.path(), &["--show-files"]);
        c.equal(code, &is_used, &result.err.contains(&format!("{name}: source code")));
        c.has(&result.err, &[if is_used { "in 2 files" } else { "in 1 file" }]);
    }
}
