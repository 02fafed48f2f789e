//! Dynamic broker settings, which `kafka-configs` stores in the cluster. They override the settings in files.

use super::kafka_tools::find_tool;
use super::{Command, Script};
use kraftlint_reading::text::{Slice, Text};

/// A setting that a command adds or deletes.
#[derive(Debug, Clone)]
pub struct DynamicSetting {
    /// The broker's id, or `None` for the default of all brokers.
    pub broker: Option<Text>,
    pub key: Text,
    /// `None` if the setting is deleted.
    pub value: Option<Text>,
}

/// Returns the dynamic broker settings that `script` adds or deletes.
pub fn dynamic_settings(script: &Script) -> Vec<DynamicSetting> {
    script.commands.iter().filter_map(altered_settings).flatten().collect()
}

/// Returns the settings that `command` adds or deletes, or `None` unless it is a call of `kafka-configs` for brokers.
fn altered_settings(command: &Command) -> Option<Vec<DynamicSetting>> {
    find_tool(command, "kafka-configs")?;
    let broker = match command.value("--entity-type").map(Slice::as_str) {
        Some("brokers") => command.value("--entity-name"),
        None if command.has_word("--broker-defaults") => None,
        None => Some(command.value("--broker")?),
        Some(_) => return None,
    };

    let setting = |key: Slice<'_>, value| DynamicSetting {
        broker: broker.map(Slice::to_text),
        key: key.trim().to_text(),
        value,
    };
    let items = |option: &str| command.value(option).into_iter().flat_map(|list| list.split(b','));

    let mut settings = Vec::from_iter(items("--delete-config").map(|key| setting(key, None)));
    for (key, value) in items("--add-config").filter_map(|pair| pair.split_once(b'=')) {
        // The split at commas has truncated a list such as `key=[a,b]`, so its value is unknown.
        let is_list = value.as_str().starts_with('[');
        let value = if is_list { Text::hole(value.span()) } else { value.trim().to_text() };
        settings.push(setting(key, Some(value)));
    }
    Some(settings)
}
