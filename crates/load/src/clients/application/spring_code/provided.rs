//! Detects which consumer and serializer settings a Spring application gets from its configuration, its code or its container.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_reading::comments;

/// The [`relaxed_name`] form of `group-id`.
pub(super) const GROUP_ID: &str = "groupid";
/// The [`relaxed_name`] start of keys such as `spring.json.trusted.packages`.
pub(super) const JSON_TYPES: &str = "springjson";
/// The [`relaxed_name`] start of `schema.registry.url`.
pub(super) const SCHEMA_REGISTRY: &str = "schemaregistry";

/// The [`relaxed_name`] parts of keys that load further settings, such as `spring.config.import`.
const EXTERNAL_SETTINGS: [&str; 7] = [
    "configimport",
    "cloudconfig",
    "cloudconsul",
    "cloudkubernetes",
    "cloudnacos",
    "cloudzookeeper",
    "apollo",
];

/// Which settings may be provided for all listeners of an application.
#[derive(Clone, Copy, Default)]
pub(super) struct ProvidedSettings {
    /// Further settings from a source such as a configuration server.
    pub(super) external_settings: bool,
    /// The consumer group.
    pub(super) group_id: bool,
    /// The classes or packages to which JSON messages may be deserialized.
    pub(super) json_types: bool,
    /// The address of a Schema Registry.
    pub(super) schema_registry: bool,
}

impl ProvidedSettings {
    pub(super) fn in_settings(spring: &Neighbour) -> Self {
        let keys: Vec<String> = spring.settings.iter().map(|setting| relaxed_name(setting.key())).collect();
        let has_key_with = |key_part: &str| keys.iter().any(|key| key.contains(key_part));
        Self {
            external_settings: EXTERNAL_SETTINGS.into_iter().any(has_key_with),
            group_id: has_key_with(GROUP_ID),
            json_types: has_key_with(JSON_TYPES),
            schema_registry: has_key_with(SCHEMA_REGISTRY),
        }
    }

    pub(super) fn in_code(code: &str) -> Self {
        // A word without its first letter matches both `trustedPackages` and `addTrustedPackages`.
        Self {
            external_settings: false,
            group_id: contains_any(code, &["GROUP_ID", "\"group.id\"", "setGroupId"]),
            json_types: contains_any(code, &["TRUSTED_PACKAGES", "rustedPackages", "JsonDeserializer"]),
            schema_registry: contains_any(code, &["SCHEMA_REGISTRY", "schema.registry", "chemaRegistry"]),
        }
    }

    /// Marks everything that `other` provides as provided.
    pub(super) fn add(&mut self, other: Self) {
        self.external_settings |= other.external_settings;
        self.group_id |= other.group_id;
        self.json_types |= other.json_types;
        self.schema_registry |= other.schema_registry;
    }
}

/// Returns `true` if an argument or the value of a variable, such as `-Dspring.kafka.consumer.group-id=shop`, mentions Spring and
/// contains the [`relaxed_name`] `key_part`.
pub(super) fn passes_spring_setting(process: &Process, key_part: &str) -> bool {
    process.actions().operands().chain(process.variable_values()).any(|text| {
        text.as_str().contains("spring")
            && relaxed_name(&comments::blank_comments(comments::ANY_FORMAT, text.as_str())).contains(key_part)
    })
}
