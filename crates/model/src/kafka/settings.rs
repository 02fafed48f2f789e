//! Looks up the settings and variables of a node, and tracks which of them are unknown.

use super::node::Node;
use super::setting_lookup::SettingLookup;
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::provider;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::script::PossibleEdits;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::text::Text;

impl Node {
    /// What is known about a server key of the node.
    #[inline]
    pub fn lookup(&self, key: &str) -> SettingLookup<'_> {
        self.settings.get(key).map_or_else(|| self.lookup_unset(key), SettingLookup::Set)
    }

    /// What is known about a key that is not among the node's settings.
    fn lookup_unset(&self, key: &str) -> SettingLookup<'_> {
        if self.settings_gap.is_some() && !self.keys_never_added_by_installer.contains(&key) {
            return SettingLookup::Unknown(self.settings_gap.as_ref());
        }
        if self.unknown_image_span.is_some() {
            return SettingLookup::Unknown(None);
        }
        SettingLookup::default_of(ConfigScope::Server, key, self.versions)
    }

    /// Whether a key that is not among the node's settings may still be set. An unknown image may set any key.
    pub(crate) fn may_have_unknown_settings(&self) -> bool {
        self.settings_gap.is_some() || self.unknown_image_span.is_some()
    }

    /// Why the node may have more settings, unless the reason is that an installer adds them.
    pub fn gap_unless_installer(&self) -> Option<&InputGap> {
        if self.keys_never_added_by_installer.is_empty() { self.settings_gap.as_ref() } else { None }
    }

    /// True if the node cannot have any unknown settings. Only then can kraftlint report a missing setting.
    pub fn is_complete(&self) -> bool {
        if self.settings_gap.is_some() || !self.is_image_known {
            return false;
        }
        match &self.entrypoint {
            Some(entrypoint) => entrypoint.has_all_variables && entrypoint.is_unmodified,
            // Without the image's entrypoint, the settings are only complete if their source is known, such as a property file.
            None => {
                self.process.is_none()
                    || self.operator_member.is_some()
                    || self.sample.is_some()
                    || self.has_known_patch
                    || self.settings.iter().any(|s| s.origin == SettingOrigin::File)
            }
        }
    }

    /// Returns `true` if nothing unknown changes the settings that the files show. Unknown variables may still add other settings.
    pub fn has_unchanged_settings(&self) -> bool {
        self.is_complete() || (self.shows_all_files && self.settings_gap.is_some())
    }

    /// The name and value of the container's environment variable `name`, if it is set.
    pub fn variable(&self, name: &str) -> Option<(&Text, &Text)> {
        if let Some(setting) = self.settings.of_variable(name) {
            return Some((&setting.name, &setting.value));
        }
        let variables = self
            .entrypoint
            .as_ref()
            .map_or(&self.script_variables, |entrypoint| &entrypoint.unused_variables);
        let variable = variables.iter().find(|variable| variable.name.as_str() == name)?;
        Some((&variable.name, variable.value.as_ref()?))
    }

    /// Records that commands may edit the node's property file before Kafka starts: the settings from the file or the image that
    /// they affect become unknown, `settings_gap` is set unless it already is, and the cache is cleared.
    pub fn mark_edited_unknown(&mut self, edits: &PossibleEdits<'_>) {
        let Some((span, why)) = edits.reason() else { return };
        let editable = || {
            let settings = self.settings.iter();
            settings.filter(|setting| matches!(setting.origin, SettingOrigin::File | SettingOrigin::Image))
        };
        let entries = Vec::from_iter(editable().map(|setting| (setting.key(), setting.value.as_str())));
        let mut changed = Vec::new();
        for (setting, is_affected) in editable().zip(edits.may_affect_each(&entries)) {
            if is_affected {
                changed.push(setting.clone());
            }
        }

        for setting in changed {
            let value = Text::hole(setting.value.span());
            self.settings.set(Setting { value, overridden: Vec::new(), ..setting });
        }
        self.settings_gap.get_or_insert(InputGap::new(span, GapCause::StartScript, why));
        self.clear_cache();
    }

    /// Makes references such as `${file:…}` in the settings unknown, because a config provider resolves them when Kafka starts.
    /// The settings as they were written are kept in `provider_settings`.
    pub fn mark_provided_unknown(&mut self) {
        let Some(settings) = provider::with_holes(&self.settings) else { return };
        let is_changed = |old: &&Setting| {
            settings.get(old.key()).is_some_and(|new| new.value.as_str() != old.value.as_str())
        };
        self.provider_settings = self.settings.iter().filter(is_changed).cloned().collect();
        self.replace_settings(settings);
    }

    /// Replaces the node's settings, and clears the values that were cached from them.
    pub fn replace_settings(&mut self, settings: KafkaSettings) {
        self.settings = settings;
        self.clear_cache();
    }
}
