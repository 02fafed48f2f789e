//! Collects the Kafka settings of a pod that an operator creates.

use super::super::substitution;
use crate::shared::prelude::*;
use kraftlint_reading::text::HOLE;

/// The settings of one pod, both those that the operator generates and those that the user has written.
pub(super) struct PodSettings {
    pub(super) kafka: KafkaSettings,
    /// The span that generated settings point to.
    anchor: Span,
}

impl PodSettings {
    pub(super) fn new(anchor: Span) -> PodSettings {
        PodSettings { kafka: KafkaSettings::default(), anchor }
    }

    /// Sets a value that the operator generates. Each [`HOLE`] character in `value` becomes a hole.
    pub(super) fn set(&mut self, key: impl AsRef<str>, value: impl AsRef<str>) {
        let mut text = Text::empty_at(self.anchor);
        for (index, part) in value.as_ref().split(HOLE).enumerate() {
            if index > 0 {
                text.push_hole(self.anchor);
            }
            text.push_decoded(part, self.anchor);
        }

        // The value may include names from the user's resources, which can contain references such as `${NAMESPACE}`.
        let text = substitution::with_holes(&text);
        self.kafka.set(Setting::new(Text::decoded(key, self.anchor), text, SettingOrigin::Image));
    }

    /// Records that the operator sets `key` to a value that is not in the files.
    pub(super) fn set_unknown(&mut self, key: impl AsRef<str>) {
        self.set(key, HOLE.to_string());
    }

    /// Adds the keys and values that the user has written in a resource.
    pub(super) fn add_user_settings(&mut self, settings: impl IntoIterator<Item = (Text, Text)>) {
        self.kafka
            .extend(settings.into_iter().map(|(key, value)| Setting::new(key, value, SettingOrigin::File)));
    }
}

/// The entries of the three settings that describe a pod's listeners.
#[derive(Default)]
pub(super) struct PodListenerLists {
    /// The entries of `listeners`.
    pub(super) opened: Vec<String>,
    /// The entries of `advertised.listeners`.
    pub(super) advertised: Vec<String>,
    /// The entries of `listener.security.protocol.map`.
    pub(super) protocols: Vec<String>,
}

/// Returns Kafka's name for the security protocol of a listener.
pub(super) fn security_protocol(has_tls: bool, has_sasl: bool) -> &'static str {
    match (has_tls, has_sasl) {
        (false, false) => "PLAINTEXT",
        (true, false) => "SSL",
        (false, true) => "SASL_PLAINTEXT",
        (true, true) => "SASL_SSL",
    }
}
