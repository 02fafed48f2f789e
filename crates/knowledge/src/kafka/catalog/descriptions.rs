//! What a key does, in the words of Kafka's documentation.

use super::ConfigScope;

/// Scope, key and text on each line.
const TABLE: &str = include_str!("../../../catalog/descriptions.tsv");

/// One sentence; `None` if Kafka does not document the key.
pub fn description(scope: ConfigScope, key: &str) -> Option<&'static str> {
    let start = format!("{}\t{key}\t", scope.name());
    TABLE.lines().find_map(|line| line.strip_prefix(&start))
}
