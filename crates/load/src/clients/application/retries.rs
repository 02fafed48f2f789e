//! Guesses whether a Python application keeps running if Kafka is not up yet when it starts.

use crate::shared::prelude::*;

/// Words that suggest that a program handles a connection error, retries or waits.
const RETRY_MARKERS: [&str; 9] = [
    "NoBrokersAvailable",
    "KafkaConnectionError",
    "KafkaError",
    "sleep",
    "retry",
    "retries",
    "tenacity",
    "backoff",
    "wait-for",
];

/// Web frameworks and schedulers, which run the user's functions on demand rather than at startup.
const ON_DEMAND_FRAMEWORKS: [&str; 5] = ["flask", "fastapi", "django", "airflow", "streamlit"];

/// Returns `true` if the Python code and shell scripts below `folder` seem to retry, to wait for Kafka, or to connect only on demand.
/// Also returns `true` if a file is unreadable, or if no file imports a Kafka client.
pub(super) fn may_survive_unavailable_broker(reader: &mut Reader<'_>, folder: &str) -> bool {
    let files = reader.files.listed(&|name| name.ends_with(".py") || by_name::has_sh_extension(name));
    let mut all_code = Vec::new();
    for file in files.iter().filter(|file| path::is_below(file, folder)) {
        let Some(code) = reader.code_at(file) else { return true };
        all_code.push(code);
    }

    let mentions = |words: &[&str]| all_code.iter().any(|code| contains_any(code.as_str(), words));
    // `startup` and `lifespan` are hooks that a framework runs when it starts.
    let connects_on_demand = mentions(&ON_DEMAND_FRAMEWORKS)
        && !mentions(&["startup", "lifespan"])
        && !all_code.iter().flat_map(|code| code.as_str().lines()).any(connects_on_import);
    let imports_kafka_client = || mentions(&["from kafka", "import kafka", "aiokafka"]);
    mentions(&RETRY_MARKERS) || connects_on_demand || !imports_kafka_client()
}

/// Returns `true` for a line that creates a client at module level, such as `producer = make_producer()`.
fn connects_on_import(line: &str) -> bool {
    let is_module_level = !starts_with_any(line, &[" ", "\t", "def ", "async ", "class ", "@"]);
    is_module_level && line.contains('(') && contains_any(line, &["Kafka", "producer =", "consumer ="])
}
