//! What a key does, in the words of Kafka's documentation.

use super::ConfigScope;

/// Each line has a scope, a key and a description, separated by tabs.
const TABLE: &str = include_str!("../../../catalog/descriptions.tsv");

/// Returns a one-sentence description of a key, or `None` if Kafka does not document the key.
pub fn description(scope: ConfigScope, key: &str) -> Option<&'static str> {
    let prefix = format!("{}\t{key}\t", scope.name());
    TABLE.lines().find_map(|line| line.strip_prefix(&prefix))
}
