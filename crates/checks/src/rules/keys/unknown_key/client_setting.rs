//! KL501 in programs beside the brokers: a setting that is passed on to a Kafka client, which does not know it.

use crate::base::lookups::ignored_setting_cost;
use crate::base::lookups::librdkafka::OF_LIBRDKAFKA;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::neighbour::{PropertiesParser, SPRING, matched_prefix};
use kraftlint_knowledge::spelling;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        // The keys of other property files are checked with those of Kafka's own clients.
        if neighbour.process.is_some() || neighbour.program.parser == PropertiesParser::Framework {
            let keys = Vec::from_iter(
                neighbour.program.spell_checked_keys.iter().map(|key| (*key, relaxed_name(key))),
            );
            let judge = |setting| {
                unread(neighbour, setting)
                    .or_else(|| misspelt(cx, neighbour, &keys, setting))
                    .or_else(|| judge(neighbour, setting))
            };
            out.extend(neighbour.settings.iter().filter_map(judge));
        }
    }
}

/// The program itself has another name for it.
fn unread(neighbour: &Neighbour, setting: &Setting) -> Option<Finding> {
    let (right, why) = neighbour.program.ineffective_keys.iter().find_map(|(wrong, right, why)| {
        let right = match wrong.contains('*') {
            true => format!("{}{right}", matched_prefix(wrong, setting.key())?),
            false => format!("{right}{}", setting.key().strip_prefix(wrong)?),
        };
        Some((right, why))
    })?;
    if neighbour.non_blank_setting(&right).is_some() {
        return None;
    }
    let right = neighbour.key_spelled_like(setting, &right);
    let name = setting.name.as_str();
    let message = format!("{} does not read {name}", neighbour.title());
    let finding = Finding::at(Code::KL501, setting.name.slice(), message)
        .label(format!("must be {right}"))
        .help(format!("{why} Rename the setting to {right}."))
        .key(name);
    Some(finding)
}

/// One or two letters away from a key of the program. Spring ignores case, dashes and underscores,
/// and a variable has underscores only.
fn misspelt(
    cx: &WholeRun<'_>,
    neighbour: &Neighbour,
    keys: &[(&str, String)],
    setting: &Setting,
) -> Option<Finding> {
    let wanted = relaxed_name(setting.key());
    // `spring.kafka.bootstrap`, unless the program's own code takes it.
    let is_cut_off = |key: &str| {
        key.strip_suffix("-servers") == Some(setting.key())
            && !cx.model.is_in_doubt(neighbour, DoubtAspect::Settings, setting.key())
    };
    if keys.iter().any(|(_, bare)| *bare == wanted) {
        return None;
    }
    let near = keys.iter().find(|(key, bare)| spelling::is_near(bare, &wanted) || is_cut_off(key));
    let (right, _) = near.filter(|(right, _)| neighbour.non_blank_setting(right).is_none())?;
    let name = setting.name.as_str();
    let advice = match right.ends_with("deserializer") && setting.value.as_str().ends_with("Serializer") {
        true => "Remove it, or correct the name and use a Deserializer as its value.",
        false => "Correct the name.",
    };
    let severity =
        ignored_setting_cost::severity(!is_springs_default(neighbour, right, setting.value.as_str().trim()));
    let right = neighbour.key_spelled_like(setting, right);
    Some(
        Finding::at(
            Code::KL501,
            setting.name.slice(),
            format!("{} has no setting {name}", neighbour.title()),
        )
        .label(format!("must be {right}"))
        .severity(severity)
        .help(format!("{advice} The setting is silently ignored, so the default applies."))
        .key(name),
    )
}

/// A variable is there to override a file, so only a file's value can be the one that applies anyway.
fn is_springs_default(neighbour: &Neighbour, key: &str, value: &str) -> bool {
    let is_for_strings = matches!(
        value.strip_prefix("org.apache.kafka.common.serialization."),
        Some("StringSerializer" | "StringDeserializer")
    );
    neighbour.program.name == SPRING
        && neighbour.process.is_none()
        && (key.ends_with("serializer") && is_for_strings
            || key.ends_with("-servers")
                && value
                    == neighbour
                        .connections()
                        .next()
                        .map_or("localhost:9092", |link| link.servers.value.as_str()))
}

fn judge(neighbour: &Neighbour, setting: &Setting) -> Option<Finding> {
    let passed_on = neighbour.program.clients.iter().filter(|clients| !clients.is_renamed());
    let found = passed_on
        .filter_map(|clients| Some((clients.kafka_key(setting.key(), "")?, clients.kinds)))
        .next_back();
    let (key, kinds) = found?;
    if ConfigScope::ALL.iter().any(|scope| !catalog::defs(*scope, key).is_empty()) {
        return None;
    }
    let (right, why) = match OF_LIBRDKAFKA.iter().find(|(name, right)| *name == key && !right.is_empty()) {
        Some((_, right)) => (*right, "this is librdkafka's name for the setting"),
        None => (catalog::nearest(kinds, key, catalog::all_releases())?.key, "unknown key"),
    };
    let start = setting.key().strip_suffix(key)?;
    // Kafka Streams has keys of its own beside those of its clients, and some differ by a word only: `commit.interval.ms`.
    if start.contains("streams.")
        && !key.starts_with("sasl.")
        && !key.starts_with("ssl.")
        && !spelling::is_near(key, right)
    {
        return None;
    }
    let mut defaults =
        kinds.iter().flat_map(|kind| catalog::defs(*kind, right)).map(|def| def.default.value()).peekable();
    let is_default =
        defaults.peek().is_some() && defaults.all(|default| default == Some(setting.value.as_str().trim()));
    // Spring turns it off unless it is set.
    let is_default = match right == "enable.auto.commit" && neighbour.program.name == SPRING {
        true => setting.value.as_str().trim() == "false",
        false => is_default,
    };
    let is_costly = !is_default && ignored_setting_cost::matters(right);
    let right = format!("{start}{right}");
    if neighbour.non_blank_setting(&right).is_some() {
        return None;
    }
    let right = neighbour.key_spelled_like(setting, &right);
    let message = format!(
        "{} passes {} to its Kafka client, which has no such setting; did you mean {right}?",
        neighbour.title(),
        setting.name
    );
    let finding = Finding::at(Code::KL501, setting.name.slice(), message)
        .severity(ignored_setting_cost::severity(is_costly))
        .label(why)
        .help("Correct the name. The client ignores unknown settings, so the default applies.")
        .key(setting.name.as_str());
    Some(finding)
}
