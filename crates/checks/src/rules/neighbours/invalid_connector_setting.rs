//! KL882: settings of a connector that every worker refuses, whatever the connector's class.
//!
//! Source: `ConnectorConfig` and `SinkConnectorConfig` of Kafka Connect 4.3.1, which were given each of these.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use regex::Regex;

const TOPICS: &str = "topics";
const PATTERN: &str = "topics.regex";
const DEAD_LETTERS: &str = "errors.deadletterqueue.topic.name";

/// Kafka's transformations that only exist as `…$Key` and `…$Value`.
const FOR_KEY_OR_VALUE: [&str; 10] = [
    "Cast",
    "ExtractField",
    "Flatten",
    "HeaderFrom",
    "HoistField",
    "InsertField",
    "MaskField",
    "ReplaceField",
    "SetSchemaMetadata",
    "TimestampConverter",
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for connector in &cx.model.connectors {
        if connector.is_sink() {
            out.extend(
                topics_twice(connector)
                    .or_else(|| wildcard(connector))
                    .or_else(|| own_dead_letters(connector)),
            );
        }
        for kind in ["transforms", "predicates"] {
            let names =
                value(connector, kind).into_iter().flat_map(|names| list::non_empty_elements(names.slice()));
            out.extend(names.filter_map(|name| step(cx, connector, kind, name)));
        }
        out.extend(tolerance(connector));
    }
}

/// The value of a setting, if it is final and not empty.
fn value<'c>(connector: &'c Connector, key: &str) -> Option<&'c Text> {
    let is_final =
        |text: &str| !text.trim().is_empty() && text != "null" && !placeholder::has_placeholder(text);
    connector.settings.get(key).filter(|value| value.known_str().is_some_and(is_final))
}

fn refused(place: Slice<'_>, message: String, advice: &str) -> Finding {
    Finding::at(Code::KL882, place, message).help(format!("The worker rejects the connector. {advice}"))
}

fn topics_twice(connector: &Connector) -> Option<Finding> {
    let (topics, pattern) = (value(connector, TOPICS)?, value(connector, PATTERN)?);
    let finding = refused(
        pattern.slice(),
        format!("this sink has both {TOPICS} and {PATTERN}"),
        "Remove one of the two.",
    );
    Some(finding.label("a pattern").related_text(topics, "and a list").key(PATTERN))
}

fn wildcard(connector: &Connector) -> Option<Finding> {
    let pattern = value(connector, PATTERN).filter(|pattern| pattern.as_str().trim().starts_with('*'))?;
    let finding =
        refused(pattern.slice(), format!("{PATTERN} is not a regular expression"), "Write .* for any text.");
    Some(finding.label("nothing before the *").key(PATTERN))
}

fn own_dead_letters(connector: &Connector) -> Option<Finding> {
    let dead = value(connector, DEAD_LETTERS)?;
    let name = dead.as_str().trim();
    let is_listed =
        |topics: &&Text| list::non_empty_elements(topics.slice()).any(|topic| topic.as_str() == name);
    let is_matched = |pattern: &&Text| {
        Regex::new(&format!("^(?:{})$", pattern.as_str().trim())).is_ok_and(|pattern| pattern.is_match(name))
    };
    let read = value(connector, TOPICS)
        .filter(is_listed)
        .or_else(|| value(connector, PATTERN).filter(is_matched))?;
    let message = format!("this sink would read its own dead letter topic, {name}");
    let finding =
        refused(dead.slice(), message, "Give the dead letter topic a name that the sink does not read.");
    Some(
        finding
            .label("gets the records that fail")
            .related_text(read, "includes that topic")
            .key(DEAD_LETTERS),
    )
}

/// One transformation or predicate from the list `kind`.
fn step(cx: &Context<'_>, connector: &Connector, kind: &str, name: Slice<'_>) -> Option<Finding> {
    let key = format!("{kind}.{name}.type");
    let Some(class) = connector.settings.get(&key) else {
        // A script may fill in a part of a key.
        let mut keys = connector.settings.members.iter().map(|(key, _)| key.as_str());
        let is_missing = connector.settings.is_complete && !keys.any(|key| key.contains(['$', '{']));
        let advice = format!("Set {key} to its class, or remove the name from the list.");
        let message = format!("{kind} names {name}, but {key} is not set");
        return is_missing.then(|| refused(name, message, &advice).label("has no class").key(key));
    };
    let own = class.known_str()?.trim().strip_prefix("org.apache.kafka.connect.transforms.")?;
    FOR_KEY_OR_VALUE.contains(&own).then(|| {
        let advice =
            format!("Add $Value or $Key to the end of the name. {}", cx.wording(connector.worker).dollar);
        let message = format!("{key} does not say whether {own} changes the key or the value");
        refused(class.slice(), message, &advice).label("an abstract class").key(key)
    })
}

fn tolerance(connector: &Connector) -> Option<Finding> {
    const KEY: &str = "errors.tolerance";
    let wrong = value(connector, KEY).filter(|value| !matches!(value.as_str().trim(), "all" | "none"))?;
    let message = format!("{KEY} is neither all nor none");
    let advice = match wrong.as_str().contains('#') {
        true => "The comment is part of the value. Move it to a line of its own.",
        false => "Write all or none, in lower case.",
    };
    Some(refused(wrong.slice(), message, advice).label("not allowed").key(KEY))
}
