//! The connectors that Connect workers run.

use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::class;
use kraftlint_knowledge::neighbour::connect::{RENAMED_IN_DEBEZIUM_2, has_own_clients};
use kraftlint_knowledge::script::ConnectorJsonShape;
use kraftlint_reading::json_object::JsonObject;
use kraftlint_reading::properties::Properties;
use kraftlint_reading::text::Text;

/// The settings of one connector.
#[derive(Debug)]
pub struct Connector {
    /// `connector.class`.
    pub class: Text,
    /// All of them.
    pub settings: JsonObject,
    /// The container of the worker that runs it, if that is known.
    pub worker: Option<ProcessRef>,
    /// The configuration providers that its values refer to, each with the key of the value.
    pub providers: Vec<(Text, String)>,
    /// How its file is arranged, if that is a JSON file with nothing else.
    pub envelope: Option<ConnectorJsonShape>,
}

impl Connector {
    /// The connector of a property file, as a standalone worker takes it.
    pub fn of_properties(parsed: &Properties) -> Option<Connector> {
        // A provider or a script may replace it.
        let value = |text: &Text| match text.as_str().contains(['$', '{', '<']) {
            true => Text::hole(text.span()),
            false => text.slice().trim().to_text(),
        };
        let members = parsed.properties.iter().map(|p| (p.key.clone(), value(&p.value))).collect();
        let settings = JsonObject { members, is_complete: true };
        let class = settings.get("connector.class")?.clone();
        Some(Connector { class, settings, worker: None, providers: Vec::new(), envelope: None })
    }

    /// Does it read from Kafka? Nearly all such classes say so in their name.
    pub fn is_sink(&self) -> bool {
        ["SinkConnector", "Sink"].iter().any(|end| self.class.as_str().ends_with(end))
    }

    /// Does it write to topics in its worker's cluster, with the worker's producer? MirrorMaker has clients of its own.
    pub fn is_source(&self) -> bool {
        let class = self.class.as_str();
        let is_debezium = class.starts_with("io.debezium.connector.") && !self.is_sink();
        (is_debezium || class.ends_with("SourceConnector")) && !has_own_clients(class)
    }

    /// Does it read this key? Debezium's connectors for PostgreSQL and MongoDB keep no history of schemas.
    pub fn reads(&self, key: &str) -> bool {
        let kind = self
            .class
            .as_str()
            .strip_prefix("io.debezium.connector.")
            .and_then(|rest| rest.split('.').next());
        !key.contains(".history.") || !matches!(kind, Some("postgresql" | "mongodb"))
    }

    /// Its settings that only have the name of Debezium 1, each with its name from release 2 on.
    pub fn old_settings(&self) -> impl Iterator<Item = (&Text, &'static str)> {
        let is_debezium = self.class.as_str().contains("io.debezium.");
        let lacking = RENAMED_IN_DEBEZIUM_2
            .iter()
            .filter(move |(old, now)| is_debezium && self.reads(old) && self.settings.get(now).is_none());
        lacking.filter_map(|(old, now)| Some((&self.settings.member(old)?.0, *now)))
    }

    /// The classes that its worker must have, each with its key.
    pub fn classes(&self) -> impl Iterator<Item = (&'static str, &Text)> {
        const KEYS: [&str; 3] = ["connector.class", "key.converter", "value.converter"];
        let found = KEYS.into_iter().filter_map(|key| Some((key, self.settings.get(key)?)));
        found.filter(|(_, value)| value.known().is_some_and(class::is_name))
    }
}
