//! The settings that a tool is given: in a file behind `--command-config` or a similar option, or on its command line.

use std::sync::Arc;

use crate::shared::files::reader::Reader;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_reading::properties;

/// The settings in the `text` of such a file, if all of its keys are known.
pub(crate) fn read(reader: &mut Reader<'_>, text: &Text) -> Option<Arc<KafkaSettings>> {
    let parsed = (!text.as_str().contains("{%")).then(|| properties::parse_text(text.slice()))?;
    reader.log.comments.extend(&parsed.comments);
    let is_known = parsed.properties.iter().all(|property| property.key.known().is_some());
    let settings = standalone::settings(&parsed, placeholder::unknown);
    (is_known && !settings.is_empty()).then(|| Arc::new(settings))
}

/// The settings on a tool's command line, if they decide its protocol.
pub(crate) fn of_options(call: &BrokerToolCall) -> Option<Arc<KafkaSettings>> {
    let setting = |(name, value): &(Text, Text)| {
        Setting::new(name.clone(), placeholder::unknown(value), SettingOrigin::Override)
    };
    let settings: KafkaSettings = call.properties.iter().map(setting).collect();
    // kcat may find the rest in a file of its own.
    let has_login = match settings.get("security.protocol") {
        Some(protocol) => protocol.value.as_str().to_ascii_uppercase().starts_with("SASL"),
        // Whoever writes the whole login here has no such file.
        None if settings.get("sasl.password").is_some() => true,
        None => return None,
    };
    (!has_login || settings.iter().any(|s| s.key().starts_with("sasl.mechanism"))).then(|| Arc::new(settings))
}

/// The text of the file that is written before a call: in one of the `words` of a container's command, or else in a script.
pub(crate) fn written(reader: &mut Reader<'_>, words: &[Text], call: &BrokerToolCall) -> Option<Text> {
    let inline = words.iter().find(|word| word.place().contains(call.span)).cloned();
    let name = reader.sources.name(call.span.file).to_owned();
    let script = inline.or_else(|| reader.text(&name))?;
    script::written_to(script.slice(), call.file.as_ref()?.as_str())
}
