//! KL633: a `KafkaConnector` that Strimzi gives to no worker.
//!
//! Source: strimzi-kafka-operator `AbstractConnectOperator`.

use super::clusters::may_be_patched;
use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Sink, WholeRun};
use model::OperatedWorker;
use reading::hash::{HashMap, HashSet};

const ANNOTATION: &str = "strimzi.io/use-connector-resources";

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let (model, all) = (cx.model, &cx.model.operated_workers);
    if model.operated_connectors.is_empty()
        || may_be_patched(cx)
        || cx.is_mentioned(&[" annotate ", "commonAnnotations"])
    {
        return;
    }
    let mut workers: HashMap<&str, Vec<&OperatedWorker>> = HashMap::default();
    all.iter().for_each(|worker| workers.entry(worker.name.as_str()).or_default().push(worker));
    let clusters: HashSet<&str> = model.operated.iter().map(|cluster| cluster.name.as_str()).collect();
    let mut told = HashSet::default();
    for connector in &model.operated_connectors {
        let (name, label) = (connector.name.as_str(), connector.worker.as_str());
        let found = match (workers.get(label).map(Vec::as_slice), all.as_slice()) {
            (Some([worker]), _) if !worker.takes_resources && told.insert(label) => {
                Diagnostic::at(Code::KL633, worker.name.slice(), format!("{label} ignores KafkaConnector resources, so {name} never runs"))
                    .label("only takes connectors through its REST API")
                    .related_text(&connector.worker, "a connector for it")
                    .help(format!("Strimzi does not look at its KafkaConnector resources. Give it the annotation {ANNOTATION}: \"true\"."))
            }
            (None, [only]) if clusters.contains(label) && !cx.is_mentioned(&["{{"]) => {
                let right = only.name.as_str();
                Diagnostic::at(Code::KL633, connector.worker.slice(), format!("the connector {name} names the Kafka cluster {label}, not its KafkaConnect"))
                    .label("no KafkaConnect has this name")
                    .related_text(&only.name, "the KafkaConnect")
                    .help(format!("Strimzi never starts the connector. Set the label to {right}."))
            }
            _ => continue,
        };
        out.push(found.key("strimzi.io/cluster"));
    }
}
