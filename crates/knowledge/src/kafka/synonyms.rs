//! Keys of a server that set the same thing, often in different units.
//!
//! Source: `LogConfig.logDirs`, `AbstractKafkaConfig.logRetentionTimeMillis`, `logRollTimeMillis` and `logRollTimeJitterMillis`.

const MINUTE: i64 = 60_000;
const HOUR: i64 = 60 * MINUTE;

/// In each group, the first key that is set counts. Each has its unit in milliseconds; 0 for text.
pub const GROUPS: [&[(&str, i64)]; 4] = [
    &[("log.dirs", 0), ("log.dir", 0)],
    &[("log.retention.ms", 1), ("log.retention.minutes", MINUTE), ("log.retention.hours", HOUR)],
    &[("log.roll.ms", 1), ("log.roll.hours", HOUR)],
    &[("log.roll.jitter.ms", 1), ("log.roll.jitter.hours", HOUR)],
];

/// The group of `key`, and its own unit.
pub fn of(key: &str) -> Option<(&'static [(&'static str, i64)], i64)> {
    GROUPS.into_iter().find_map(|group| Some((group, group.iter().find(|(own, _)| *own == key)?.1)))
}
