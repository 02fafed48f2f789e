//! The unit at the end of a key, which a suggestion for a misspelt key must preserve.
//!
//! `log.retention.mins` is two letters from `log.retention.ms`, but that correction would turn a week into ten seconds.

use super::{ConfigScope, known_in};

/// The spellings of each unit of time, with the canonical spelling first.
const TIMES: &[&[&str]] = &[
    &["ms", "millis", "msec", "msecs", "millisecond", "milliseconds"],
    &["seconds", "s", "sec", "secs", "second"],
    &["minutes", "min", "mins", "minute"],
    &["hours", "h", "hr", "hrs", "hour"],
    &["days", "d", "day"],
    &["weeks", "week"],
    &["months", "month"],
    &["ns", "nanos"],
    &["us", "micros"],
];

/// The spellings of each unit of size, with the canonical spelling first.
const SIZES: &[&[&str]] = &[
    &["bytes", "byte"],
    &["kb", "kib", "kbyte", "kbytes", "kilobytes"],
    &["mb", "mib", "mbyte", "mbytes", "megabytes"],
    &["gb", "gib", "gbyte", "gbytes", "gigabytes"],
    &["tb", "tib", "tbyte", "tbytes", "terabytes"],
];

/// Returns the canonical spelling of a unit, such as `minutes` for `mins`, or `None` if `word` is not a unit.
fn canonical_unit(word: &str) -> Option<&'static str> {
    TIMES.iter().chain(SIZES).find(|spellings| spellings.contains(&word))?.first().copied()
}

/// Splits a key that ends in a unit into its stem and the canonical spelling of the unit.
fn split_unit(key: &str) -> Option<(&str, &'static str)> {
    let (stem, last) = key.rsplit_once('.')?;
    Some((stem, canonical_unit(last)?))
}

/// Returns `key` with the canonical spelling of its unit if Kafka has that key, and otherwise `key` unchanged.
pub(super) fn with_canonical_unit(key: String) -> String {
    let Some((stem, unit)) = split_unit(&key) else { return key };
    let canonical = format!("{stem}.{unit}");
    let is_known = ConfigScope::ALL.iter().any(|scope| known_in(*scope, &canonical) != 0);
    if is_known { canonical } else { key }
}

/// Returns `true` if `typed` ends in a unit that `key` does not have.
pub(super) fn has_other_unit(typed: &str, key: &str) -> bool {
    let Some((_, unit)) = split_unit(typed) else { return false };
    // A size without a unit, such as `batch.size`, is in bytes.
    if unit == "bytes" && split_unit(key).is_none() {
        return false;
    }
    !key.split('.').any(|word| canonical_unit(word) == Some(unit))
}

/// Returns `true` if `typed` names the unit that `key` ends in and no conflicting unit, or if `key` does not end in a unit.
pub fn states_unit(typed: &str, key: &str) -> bool {
    let Some((_, unit)) = split_unit(key) else { return true };
    let typed = typed.to_ascii_lowercase();
    let mut words = typed.split(['.', '_', '-']);
    if words.clone().any(|word| is_conflicting_unit(word, key, unit)) {
        return false;
    }
    words.any(|word| names_unit(word, unit))
}

/// Returns `true` if `word` is a unit other than `unit`, and is not one of the words of `key`.
fn is_conflicting_unit(word: &str, key: &str, unit: &str) -> bool {
    // `min` may mean minimum, as in `fetch.min.bytes`.
    canonical_unit(word).is_some_and(|other| other != unit)
        && word != "min"
        && !key.split('.').any(|part| part == word)
}

/// Returns `true` if `word` is a spelling of `unit`. A unit of five or more letters may have one typo, as in `huors`.
fn names_unit(word: &str, unit: &str) -> bool {
    if let Some(canonical) = canonical_unit(word) {
        return canonical == unit;
    }
    unit.len() > 4
        && word.chars().count().abs_diff(unit.len()) <= 1
        && crate::spelling::distance(word, unit) == 1
}

/// Returns the server key of `releases` that only differs from `typed` in its unit, and that unit. If there are several, the
/// largest unit wins: `log.retention.days` gives `log.retention.hours`.
pub fn key_with_other_unit(typed: &str, releases: u64) -> Option<(String, &'static str)> {
    let (stem, typed_unit) = split_unit(typed)?;
    let units = [TIMES, SIZES]
        .into_iter()
        .find(|units| units.iter().any(|spellings| spellings.contains(&typed_unit)))?;
    for &unit in units.iter().rev().filter_map(|spellings| spellings.first()) {
        let key = format!("{stem}.{unit}");
        if known_in(ConfigScope::Server, &key) & releases != 0 {
            return Some((key, unit));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_long_units_may_have_a_typo() {
        assert!(names_unit("hrs", "hours"));
        assert!(names_unit("huors", "hours"));
        assert!(!names_unit("mins", "ms"));
        assert!(!names_unit("mx", "ms"));
    }
}
