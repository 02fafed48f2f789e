//! The unit at the end of a key. `log.retention.mins` is two letters from `log.retention.ms`, but a week would become ten seconds.

use super::{ConfigScope, known_in};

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

const SIZES: &[&[&str]] = &[
    &["bytes", "byte"],
    &["kb", "kib", "kbyte", "kbytes", "kilobytes"],
    &["mb", "mib", "mbyte", "mbytes", "megabytes"],
    &["gb", "gib", "gbyte", "gbytes", "gigabytes"],
    &["tb", "tib", "tbyte", "tbytes", "terabytes"],
];

/// The usual name of the unit that `word` is.
fn named(word: &str) -> Option<&'static str> {
    TIMES.iter().chain(SIZES).find(|names| names.contains(&word))?.first().copied()
}

/// `key` without its unit, and the usual name of that unit.
fn split(key: &str) -> Option<(&str, &'static str)> {
    let (stem, last) = key.rsplit_once('.')?;
    Some((stem, named(last)?))
}

/// `key` with the usual name of its unit, if Kafka has that key.
pub(super) fn spelt_out(key: String) -> String {
    let usual = split(&key).map(|(stem, unit)| format!("{stem}.{unit}"));
    usual.filter(|usual| ConfigScope::ALL.iter().any(|scope| known_in(*scope, usual) != 0)).unwrap_or(key)
}

/// Does `typed` end in a unit that `key` does not have? Sizes without a unit are in bytes.
pub(super) fn differ(typed: &str, key: &str) -> bool {
    split(typed).is_some_and(|(_, unit)| {
        let is_size = unit == "bytes" && split(key).is_none();
        !is_size && !key.split('.').any(|word| named(word) == Some(unit))
    })
}

/// Does `typed` name the unit of `key`, if that has one? A typo in a long name leaves no doubt.
pub fn is_stated(typed: &str, key: &str) -> bool {
    let Some((_, unit)) = split(key) else { return true };
    let typed = typed.to_ascii_lowercase();
    let mut words = typed.split(['.', '_', '-']);
    let is_extra = |word: &str| {
        named(word).is_some_and(|own| own != unit) && word != "min" && !key.split('.').any(|w| w == word)
    };
    let is_typo = |word: &str| {
        unit.len() > 4
            && word.chars().count().abs_diff(unit.len()) <= 1
            && crate::spelling::distance(word, unit) == 1
    };
    !words.clone().any(is_extra)
        && words.any(|word| named(word).map_or_else(|| is_typo(word), |own| own == unit))
}

/// The server key that only differs from `typed` in its unit, and that unit; the largest one if there are several.
pub fn convertible(typed: &str, releases: u64) -> Option<(String, &'static str)> {
    let (stem, unit) = split(typed)?;
    let kind = [TIMES, SIZES].into_iter().find(|kind| kind.iter().any(|names| names.contains(&unit)))?;
    let mut keys =
        kind.iter().rev().filter_map(|names| names.first()).map(|unit| (format!("{stem}.{unit}"), *unit));
    keys.find(|(key, _)| known_in(ConfigScope::Server, key) & releases != 0)
}
