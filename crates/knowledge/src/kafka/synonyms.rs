//! Keys of a server that set the same thing, often in different units.
//!
//! Source: `LogConfig.logDirs`, `AbstractKafkaConfig.logRetentionTimeMillis`, `logRollTimeMillis` and `logRollTimeJitterMillis`.

/// Marks a key whose value is text.
const NO_UNIT: i64 = 0;
const MILLISECOND: i64 = 1;
const MINUTE: i64 = 60_000 * MILLISECOND;
const HOUR: i64 = 60 * MINUTE;

/// Groups of synonyms, each in order of precedence. Every key is paired with its unit in milliseconds, or 0 if its value is text.
pub const GROUPS: [&[(&str, i64)]; 4] = [
    &[("log.dirs", NO_UNIT), ("log.dir", NO_UNIT)],
    &[("log.retention.ms", MILLISECOND), ("log.retention.minutes", MINUTE), ("log.retention.hours", HOUR)],
    &[("log.roll.ms", MILLISECOND), ("log.roll.hours", HOUR)],
    &[("log.roll.jitter.ms", MILLISECOND), ("log.roll.jitter.hours", HOUR)],
];

/// Returns the group of synonyms that contains `key`, and the unit of `key`.
pub fn group_of(key: &str) -> Option<(&'static [(&'static str, i64)], i64)> {
    for group in GROUPS {
        if let Some((_, unit)) = group.iter().find(|(synonym, _)| *synonym == key) {
            return Some((group, *unit));
        }
    }
    None
}
