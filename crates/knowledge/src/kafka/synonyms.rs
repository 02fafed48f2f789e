//! Keys of a server that set the same thing, often in different units.
//!
//! Source: `LogConfig.logDirs`, `AbstractKafkaConfig.logRetentionTimeMillis`, `logRollTimeMillis` and `logRollTimeJitterMillis`.

const MINUTE: i64 = 60_000;
const HOUR: i64 = 60 * MINUTE;

/// Groups of synonyms, each in order of precedence. Every key is paired with its unit in milliseconds, or 0 if its value is text.
pub const GROUPS: [&[(&str, i64)]; 4] = [
    &[("log.dirs", 0), ("log.dir", 0)],
    &[("log.retention.ms", 1), ("log.retention.minutes", MINUTE), ("log.retention.hours", HOUR)],
    &[("log.roll.ms", 1), ("log.roll.hours", HOUR)],
    &[("log.roll.jitter.ms", 1), ("log.roll.jitter.hours", HOUR)],
];

/// Returns the group of synonyms that contains `key`, and the unit of `key`.
// RENAME group_of
pub fn of(key: &str) -> Option<(&'static [(&'static str, i64)], i64)> {
    for group in GROUPS {
        if let Some((_, unit)) = group.iter().find(|(synonym, _)| *synonym == key) {
            return Some((group, *unit));
        }
    }
    None
}
