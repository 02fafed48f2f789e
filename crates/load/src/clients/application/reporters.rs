//! Finds the metrics reporters that run inside a broker and write to Kafka as separate clients.
//! They do not inherit the broker's authentication settings.

use super::clients::NamedAddress;
use crate::shared::prelude::*;
use crate::shared::programs::program::EmbeddedClientSettings;
use crate::shared::properties::standalone;

struct Reporter {
    /// The end of the reporter's class name in `metric.reporters`.
    class_suffix: &'static str,
    /// The prefix of the reporter's keys among the broker's settings.
    key_prefix: &'static str,
    /// Whether the reporter connects to the broker's first listener if it has no `bootstrap.servers`.
    defaults_to_first_listener: bool,
}

const REPORTERS: [Reporter; 2] = [
    // See `CruiseControlMetricsReporterConfig`, and `getBootstrapServers` for the default.
    Reporter {
        class_suffix: ".CruiseControlMetricsReporter",
        key_prefix: "cruise.control.metrics.reporter.",
        defaults_to_first_listener: true,
    },
    // See `ConfluentMetricsReporterConfig`.
    Reporter {
        class_suffix: ".ConfluentMetricsReporter",
        key_prefix: "confluent.metrics.reporter.",
        defaults_to_first_listener: false,
    },
];

/// Returns a client for each reporter whose bootstrap address is known.
pub(super) fn find(model: &Model) -> Vec<Client> {
    let mut clients = Vec::new();
    for broker in model.nodes.iter().filter(|node| node.is_broker()) {
        let Some(classes) = broker.settings.get("metric.reporters") else { continue };
        for reporter in &REPORTERS {
            if classes.value.as_str().split(',').any(|class| class.trim().ends_with(reporter.class_suffix)) {
                clients.extend(reporter_client(broker, reporter, classes));
            }
        }
    }
    clients
}

/// Returns the client for one reporter of a broker. `classes` is the broker's `metric.reporters` setting.
fn reporter_client(broker: &Node, reporter: &Reporter, classes: &Setting) -> Option<Client> {
    let (bootstrap_key, servers) =
        match broker.settings.get(&format!("{}bootstrap.servers", reporter.key_prefix)) {
            Some(setting) => (setting.name.clone(), setting.value.clone()),
            None if reporter.defaults_to_first_listener => first_listener_address(broker, classes)?,
            None => return None,
        };

    let mut login = KafkaSettings::default();
    for setting in broker.settings.iter() {
        if let Some(key) = setting.key().strip_prefix(reporter.key_prefix) {
            login.set(Setting { mapped_key: Some(key.into()), ..setting.clone() });
        }
    }

    let file = bootstrap_key.span().file;
    let settings =
        EmbeddedClientSettings { bootstrap: vec![(bootstrap_key, servers)], settings_by_kind: Vec::new() };
    let name = format!("the metrics reporter of {}", broker.name);
    Some(Client {
        files: broker.files.clone(),
        process: broker.process,
        has_all_security_settings: broker.is_complete(),
        auth_settings: login,
        versions: VersionSet::NONE,
        ..standalone::build_program_client(file, &name, &broker.folder, settings)
    })
}

/// Returns the address of the broker's first listener, with the name and location of the `classes` setting. Returns `None` if some of the
/// broker's settings are unknown, or if the listener may be a controller's.
fn first_listener_address(broker: &Node, classes: &Setting) -> Option<NamedAddress> {
    if !broker.is_complete() {
        return None;
    }
    let (_, listeners) = broker.listeners()?;
    let listener = listeners.iter().next()?;

    // A controller listener is skipped: a finding about it would not tell the user that the reporter's own setting can fix the address.
    let controller_names = broker.settings.get("controller.listener.names")?;
    if controller_names.value.as_str().contains(listener.name) {
        return None;
    }

    let host = listener.host.known_str()?;
    let host = if host.is_empty() || address::is_wildcard(host) { "localhost" } else { host };
    let address = format!("{host}:{}", listener.port()?);
    Some((classes.name.clone(), Text::decoded(address, classes.value.span())))
}
