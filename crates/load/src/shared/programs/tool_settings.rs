//! Reads the client settings of a command-line tool, from its own options or from a file such as that of `--command-config`.

use std::sync::Arc;

use crate::shared::files::reader::Reader;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_reading::properties;

/// Parses the `text` of a tool's property file. Returns `None` if it has no settings, an unknown key or a Jinja statement.
///
/// The comments of a parsed file are logged, since they may be directives for kraftlint.
pub(crate) fn parse_config_file(reader: &mut Reader<'_>, text: &Text) -> Option<Arc<KafkaSettings>> {
    if text.as_str().contains("{%") {
        return None;
    }
    let parsed = properties::parse_text(text.slice());
    reader.log.comments.extend(&parsed.comments);

    let are_keys_known = parsed.properties.iter().all(|property| property.key.known_str().is_some());
    let settings = standalone::to_settings(&parsed, placeholder::replace_with_holes);
    if !are_keys_known || settings.is_empty() {
        return None;
    }
    Some(Arc::new(settings))
}

/// Returns the settings on a tool's command line, if they determine its security protocol and SASL mechanism.
///
/// Otherwise, a tool such as kcat may read the rest from a configuration file of its own.
pub(crate) fn from_command_line(call: &BrokerToolCall) -> Option<Arc<KafkaSettings>> {
    let setting = |(name, value): &(Text, Text)| {
        Setting::new(name.clone(), placeholder::replace_with_holes(value), SettingOrigin::Override)
    };
    let settings: KafkaSettings = call.properties.iter().map(setting).collect();

    let uses_sasl = match settings.get("security.protocol") {
        Some(protocol) => protocol.value.as_str().to_ascii_uppercase().starts_with("SASL"),
        // Someone who passes even the password on the command line is assumed to have no such file.
        None if settings.get("sasl.password").is_some() => true,
        None => return None,
    };
    if uses_sasl && !settings.iter().any(|setting| setting.key().starts_with("sasl.mechanism")) {
        return None;
    }
    Some(Arc::new(settings))
}

/// Returns the text that the script around `call` writes to the tool's property file.
///
/// That script is one of the `words` of a container's command, or else the file that contains the call.
pub(crate) fn written_config_file(
    reader: &mut Reader<'_>,
    words: &[Text],
    call: &BrokerToolCall,
) -> Option<Text> {
    let inline_script = words.iter().find(|word| word.place().contains(call.span)).cloned();
    let name = reader.sources.name(call.span.file).to_owned();
    let script = inline_script.or_else(|| reader.read_text(&name))?;
    script::here_document_written_to(script.slice(), call.file.as_ref()?.as_str())
}
