//! Bitnami's Helm chart for Kafka, from version 22, the first with KRaft by default, to 32, the last public one.
//!
//! Source: `values.yaml` and `templates/` in bitnami/charts, `bitnami/kafka`, at each tag from `kafka/22.0.0` to `kafka/32.4.3`.

mod defaults;
mod keys;
mod sections;
mod version;

pub use defaults::{SETTINGS_OF_22, default_value, memory_of_preset};
pub use keys::{
    KeyReplacement, UnreadKeyReason, first_version_with, has_typical_keys, settings_key, source_of,
    why_unread,
};
pub use sections::{intended_key, is_path_as_key, keys_below};
pub use version::ChartVersion;

/// Returns `true` if `address` is the URL or the alias of Bitnami's chart repository, or of a mirror of it.
pub fn is_repository(address: &str) -> bool {
    address.split(['/', '.', ':', '@', '-', '_']).any(|part| matches!(part, "bitnami" | "bitnamicharts"))
}
