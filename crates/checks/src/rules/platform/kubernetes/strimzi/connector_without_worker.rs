//! KL633: a `KafkaConnector` that Strimzi gives to no worker.
//!
//! Source: strimzi-kafka-operator `AbstractConnectOperator`.

use super::resources::{all, clusters};
use crate::base::prelude::*;
use kraftlint_model::StrimziWorker;

const ANNOTATION: &str = "strimzi.io/use-connector-resources";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let all_workers: Vec<&StrimziWorker> = all(cx, |strimzi| &strimzi.workers).collect();
    let mut workers: HashMap<&str, Vec<&StrimziWorker>> = HashMap::default();
    all_workers.iter().for_each(|worker| workers.entry(worker.name.as_str()).or_default().push(worker));
    let clusters: HashSet<&str> = clusters(cx).map(|cluster| cluster.name.as_str()).collect();
    let mut told = HashSet::default();
    for connector in all(cx, |strimzi| &strimzi.connectors).filter(|connector| connector.is_unpatched) {
        let (name, label) = (connector.name.as_str(), connector.worker.as_str());
        let found = match (workers.get(label).map(Vec::as_slice), all_workers.as_slice()) {
            (Some([worker]), _) if worker.is_unpatched && !worker.uses_connector_resources && told.insert(label) => {
                Finding::at(Code::KL633, worker.name.slice(), format!("{label} ignores KafkaConnector resources, so {name} never runs"))
                    .label("only takes connectors through its REST API")
                    .related_text(&connector.worker, "a connector for it")
                    .help(format!("Strimzi does not look at its KafkaConnector resources. Give it the annotation {ANNOTATION}: \"true\"."))
            }
            (None, [only]) if clusters.contains(label) && only.is_unpatched => {
                let right = only.name.as_str();
                Finding::at(Code::KL633, connector.worker.slice(), format!("the connector {name} names the Kafka cluster {label}, not its KafkaConnect"))
                    .label("no KafkaConnect has this name")
                    .related_text(&only.name, "the KafkaConnect")
                    .help(format!("Strimzi never starts the connector. Set the label to {right}."))
            }
            _ => continue,
        };
        out.push(found.key("strimzi.io/cluster"));
    }
}
