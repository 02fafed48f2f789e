//! Metrics reporters inside the brokers that write to Kafka as clients of their own. They get nothing of the broker's login.

use crate::shared::prelude::*;
use crate::shared::programs::program::EmbeddedClientSettings;
use crate::shared::properties::standalone;

/// The end of each reporter's class, and where its settings are (`CruiseControlMetricsReporterConfig`, `ConfluentMetricsReporterConfig`).
const REPORTERS: [(&str, &str); 2] = [
    (".CruiseControlMetricsReporter", "cruise.control.metrics.reporter."),
    (".ConfluentMetricsReporter", "confluent.metrics.reporter."),
];

/// A client for each reporter whose brokers are known.
pub(super) fn find(model: &Model) -> Vec<Client> {
    model.nodes.iter().filter(|node| node.is_broker()).flat_map(clients).collect()
}

fn clients(node: &Node) -> Vec<Client> {
    let Some(classes) = node.settings.get("metric.reporters") else { return Vec::new() };
    let is_used = |class: &str| classes.value.as_str().split(',').any(|used| used.trim().ends_with(class));
    let client = |below: &str| {
        let servers = match node.settings.get(&format!("{below}bootstrap.servers")) {
            Some(setting) => (setting.name.clone(), setting.value.clone()),
            None if below.starts_with("cruise") => first_listener(node, classes)?,
            None => return None,
        };

        let mut login = KafkaSettings::default();
        for setting in node.settings.iter() {
            if let Some(key) = setting.key().strip_prefix(below) {
                login.set(Setting { mapped: Some(key.into()), ..setting.clone() });
            }
        }
        let (file, bootstrap) = (servers.0.span().file, vec![servers]);
        let inside = EmbeddedClientSettings { bootstrap, parts: Vec::new() };
        let name = format!("the metrics reporter of {}", node.name);
        Some(Client {
            files: node.files.clone(),
            process: node.process,
            is_whole: node.is_complete(),
            login,
            versions: VersionSet::NONE,
            ..standalone::program(file, &name, &node.folder, inside)
        })
    };
    REPORTERS.iter().filter(|(class, _)| is_used(class)).filter_map(|(_, below)| client(below)).collect()
}

/// Without an address, the reporter of Cruise Control asks the broker's first listener (`getBootstrapServers`).
fn first_listener(node: &Node, classes: &Setting) -> Option<(Text, Text)> {
    if !node.is_complete() {
        return None;
    }
    let first = node.listeners()?.1.iter().next()?;

    // Skip a controller listener: the finding would not say that the reporter has a setting for its address.
    let controller_names = node.settings.get("controller.listener.names")?;
    if controller_names.value.as_str().contains(first.name) {
        return None;
    }

    let host = first.host.known()?;
    let host = if host.is_empty() || address::is_wildcard(host) { "localhost" } else { host };
    Some((classes.name.clone(), Text::decoded(format!("{host}:{}", first.port()?), classes.value.span())))
}
