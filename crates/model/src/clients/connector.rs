//! The connectors that Connect workers run.

use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::class;
use kraftlint_knowledge::neighbour::connect::{RENAMED_IN_DEBEZIUM_2, has_own_clients};
use kraftlint_knowledge::script::ConnectorJsonShape;
use kraftlint_reading::json_object::JsonObject;
use kraftlint_reading::properties::Properties;
use kraftlint_reading::text::Text;

/// The Java package of Debezium's connectors, which has one subpackage for each database.
const DEBEZIUM_PACKAGE: &str = "io.debezium.connector.";

/// The settings of one connector.
#[derive(Debug)]
pub struct Connector {
    /// `connector.class`.
    pub class: Text,
    /// All settings, including `connector.class`.
    pub settings: JsonObject,
    /// The container of the worker that runs the connector, if that is known.
    pub worker: Option<ProcessRef>,
    /// The configuration providers that the settings refer to, each with the key of the setting.
    pub providers: Vec<(Text, String)>,
    /// The shape of the connector's file, if that is a JSON file with nothing else in it.
    pub json_shape: Option<ConnectorJsonShape>,
}

impl Connector {
    /// Reads a connector from a property file, as a standalone worker does. `None` if the file has no `connector.class`.
    pub fn of_properties(parsed: &Properties) -> Option<Connector> {
        let members = parsed
            .properties
            .iter()
            .map(|property| (property.key.clone(), value_or_hole(&property.value)))
            .collect();
        let settings = JsonObject { members, is_complete: true };
        let class = settings.get("connector.class")?.clone();
        Some(Connector { class, settings, worker: None, providers: Vec::new(), json_shape: None })
    }

    /// Whether the connector reads from Kafka. Nearly all such classes say so in their name.
    pub fn is_sink(&self) -> bool {
        ["SinkConnector", "Sink"].iter().any(|end| self.class.as_str().ends_with(end))
    }

    /// Whether the connector writes to its worker's cluster with the worker's producer. MirrorMaker does not: it has its own clients.
    pub fn is_source(&self) -> bool {
        let class = self.class.as_str();
        let is_debezium = class.starts_with(DEBEZIUM_PACKAGE) && !self.is_sink();
        (is_debezium || class.ends_with("SourceConnector")) && !has_own_clients(class)
    }

    /// Whether the connector uses `key`. Debezium's connectors for PostgreSQL and MongoDB keep no schema history.
    pub fn uses_key(&self, key: &str) -> bool {
        let database =
            self.class.as_str().strip_prefix(DEBEZIUM_PACKAGE).and_then(|rest| rest.split('.').next());
        let is_history_key = key.contains(".history.");
        let keeps_history = !matches!(database, Some("postgresql" | "mongodb"));
        !is_history_key || keeps_history
    }

    /// The keys that are only set under their Debezium 1 name, each with its name since Debezium 2.
    pub fn outdated_keys(&self) -> impl Iterator<Item = (&Text, &'static str)> {
        let is_debezium = self.class.as_str().contains("io.debezium.");
        let without_new_name = RENAMED_IN_DEBEZIUM_2
            .iter()
            .filter(move |(old, new)| is_debezium && self.uses_key(old) && self.settings.get(new).is_none());
        without_new_name.filter_map(|(old, new)| Some((&self.settings.member(old)?.0, *new)))
    }

    /// The classes that the connector needs on its worker, each with the key that names it.
    pub fn classes(&self) -> impl Iterator<Item = (&'static str, &Text)> {
        const KEYS: [&str; 3] = ["connector.class", "key.converter", "value.converter"];
        let settings = KEYS.into_iter().filter_map(|key| Some((key, self.settings.get(key)?)));
        settings.filter(|(_, value)| value.known_str().is_some_and(class::is_qualified_name))
    }
}

/// Returns the trimmed value, or a hole if a configuration provider or a script may replace it, as with `${TOPIC}` or `<topic>`.
fn value_or_hole(value: &Text) -> Text {
    if value.as_str().contains(['$', '{', '<']) {
        Text::hole(value.span())
    } else {
        value.slice().trim().to_text()
    }
}
