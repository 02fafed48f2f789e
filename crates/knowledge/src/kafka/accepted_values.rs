//! Which values Kafka accepts for a key: `ConfigDef.parseType`, then the validator. The results were compared with
//! those of real releases.

use super::catalog::{self, ConfigDef, ConfigScope, ConfigType};
use super::version::VersionSet;
use super::{class, duration, java};
use crate::version_number::major_minor;

/// Which releases accept a value for a key.
#[derive(Debug, Default)]
pub struct ValueAcceptance {
    /// The releases that know the key.
    pub known: VersionSet,
    /// The releases that reject the value.
    // RENAME rejecting
    pub refusing: VersionSet,
    /// The releases that reject the value because of its type or the validator. Excludes wrong class names.
    malformed: VersionSet,
    /// The latest definition that rejects the value, and the reason.
    // RENAME rejection
    pub why: Option<(&'static ConfigDef, String)>,
    /// The releases for which it is unknown whether they accept the value.
    // RENAME undecided
    pub open: VersionSet,
}

impl ValueAcceptance {
    /// Returns `true` if every release that knows the key rejects the value, for a reason other than a wrong class name.
    pub fn is_malformed(&self) -> bool {
        !self.known.is_empty() && self.known == self.malformed
    }
}

/// Returns which of `versions` accept `value` for this key.
pub fn judge(scope: ConfigScope, key: &str, value: &str, versions: VersionSet) -> ValueAcceptance {
    let mut acceptance = ValueAcceptance::default();
    for def in catalog::defs(scope, key) {
        let releases = VersionSet::from_bits(def.releases).and(versions);
        if releases.is_empty() {
            continue;
        }

        acceptance.known = acceptance.known.or(releases);
        let (refusing, reason) = match accepts(def, value) {
            ValueVerdict::Yes => continue,
            ValueVerdict::No(reason) => {
                acceptance.malformed = acceptance.malformed.or(releases);
                (releases, reason)
            }
            ValueVerdict::Unknown => {
                let Some((refusing, reason)) = check_class(def, value, releases) else {
                    acceptance.open = acceptance.open.or(releases);
                    continue;
                };
                (refusing, reason.to_owned())
            }
        };

        if !refusing.is_empty() {
            acceptance.refusing = acceptance.refusing.or(refusing);
            acceptance.why = Some((def, reason));
        }
    }
    acceptance
}

/// Returns the subset of `releases` that cannot load the class named by `value`, and the reason. Returns `None` if the key does
/// not take a class, or if the class may come from a plugin.
fn check_class(def: &ConfigDef, value: &str, releases: VersionSet) -> Option<(VersionSet, &'static str)> {
    if def.ty != ConfigType::Class {
        return None;
    }
    let name = value.trim();
    if let Some(class) = catalog::class(name) {
        let lacking = releases.without(VersionSet::from_bits(class.releases));
        return Some((lacking, "is a class that this release does not have"));
    }
    (!class::is_name(name)).then_some((releases, "is not a class name"))
}

/// Whether Kafka's parser and the key's validator accept a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ValueVerdict {
    Yes,
    /// The value is rejected. The reason is a phrase that follows "the value".
    No(String),
    /// The text is not enough to decide, as with a class name or a validator without a description.
    Unknown,
}

/// Returns whether Kafka accepts `value` for this definition of a key: `ConfigDef.parseType`, then the validator.
pub fn accepts(def: &ConfigDef, value: &str) -> ValueVerdict {
    let value = java::trim(value);
    let number = match def.ty {
        ConfigType::Int => parse_integer(value, i64::from(i32::MIN), i64::from(i32::MAX), def.ty),
        ConfigType::Short => parse_integer(value, i64::from(i16::MIN), i64::from(i16::MAX), def.ty),
        ConfigType::Long => parse_integer(value, i64::MIN, i64::MAX, def.ty),
        ConfigType::Double => parse_double(value),
        ConfigType::Boolean => return accepts_boolean(value),
        ConfigType::Class if value.is_empty() => return no("is empty, but must be a class"),
        ConfigType::Class => return ValueVerdict::Unknown,
        ConfigType::String | ConfigType::Password => return accepts_text(def, value),
        ConfigType::List => return accepts_list(def, value),
    };
    match number {
        Ok(number) => accepts_number(def.validator.get(), number),
        Err(verdict) => verdict,
    }
}

fn no(reason: &str) -> ValueVerdict {
    ValueVerdict::No(reason.to_owned())
}

fn accepts_boolean(value: &str) -> ValueVerdict {
    if value.eq_ignore_ascii_case("true") || value.eq_ignore_ascii_case("false") {
        ValueVerdict::Yes
    } else {
        no("is not true or false")
    }
}

/// Parses an optional sign and decimal digits, like `Integer.parseInt`. Returns a double, because Kafka's range validator
/// compares doubles.
fn parse_integer(text: &str, min: i64, max: i64, ty: ConfigType) -> Result<f64, ValueVerdict> {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !digits.is_ascii() && digits.chars().all(char::is_numeric) {
        // Java also accepts digits of other scripts, if the file's encoding preserves them.
        return Err(ValueVerdict::Unknown);
    }
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(no(if text.is_empty() {
            "is empty, but must be a whole number"
        } else {
            "is not a whole number"
        }));
    }
    match text.parse::<i64>() {
        Ok(number) if (min..=max).contains(&number) => Ok(number as f64),
        _ => Err(ValueVerdict::No(format!("is outside the range of type {} ({min} to {max})", ty.name()))),
    }
}

/// Parses a number like Java's `Double.parseDouble`.
fn parse_double(text: &str) -> Result<f64, ValueVerdict> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    if unsigned == "NaN" {
        return Ok(f64::NAN);
    }
    if unsigned == "Infinity" {
        return Ok(if text.starts_with('-') { f64::NEG_INFINITY } else { f64::INFINITY });
    }
    if let Some(hex) = unsigned.strip_prefix("0x").or_else(|| unsigned.strip_prefix("0X")) {
        let number = parse_hex_double(hex).ok_or_else(|| no("is not a number"))?;
        return Ok(if text.starts_with('-') { -number } else { number });
    }
    let number = text.strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(text);
    // Rust also accepts "inf", "nan" and "infinity"; in Java's grammar, the only letter is that of the
    // exponent.
    if !number.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'.' | b'+' | b'-' | b'e' | b'E')) {
        return Err(no("is not a number"));
    }
    number
        .parse()
        .map_err(|_| no(if text.is_empty() { "is empty, but must be a number" } else { "is not a number" }))
}

/// Returns `true` if `Double.parseDouble` accepts `text` and returns neither NaN nor infinity.
pub fn is_finite(text: &str) -> bool {
    parse_double(text).is_ok_and(f64::is_finite)
}

/// Parses the part of a floating-point literal after `0x`, such as `1.8p3`: a hexadecimal fraction and a required power of two.
fn parse_hex_double(text: &str) -> Option<f64> {
    let (digits, power) = text.split_once(['p', 'P'])?;
    let power = power.strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(power);
    let digits_of_power = power.strip_prefix(['+', '-']).unwrap_or(power);
    if digits_of_power.is_empty() || !digits_of_power.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }
    let mut number = 0.0;
    for digit in whole.chars() {
        number = number * 16.0 + f64::from(digit.to_digit(16)?);
    }
    let mut unit = 1.0;
    for digit in fraction.chars() {
        unit /= 16.0;
        number += unit * f64::from(digit.to_digit(16)?);
    }
    // An exponent of ±5000 already overflows or underflows a double.
    let saturated = if power.starts_with('-') { -5000 } else { 5000 };
    Some(number * f64::powi(2.0, power.parse::<i32>().unwrap_or(saturated).clamp(-5000, 5000)))
}

fn accepts_number(validator: &str, number: f64) -> ValueVerdict {
    if validator.is_empty() {
        return ValueVerdict::Yes;
    }
    // In 3.9, the validator of keys such as `remote.log.manager.copier.thread.pool.size` describes itself in a sentence.
    if validator.starts_with("The default value of -1 means") {
        return if number == -1.0 || number >= 1.0 {
            ValueVerdict::Yes
        } else {
            no("must be -1 or at least 1")
        };
    }
    match RangeValidator::parse(validator) {
        Some(range) => range.accepts(number),
        None => ValueVerdict::Unknown,
    }
}

/// A validator for numbers, such as `[1,...]`, `[0,...,100]` or `[1,...,9] or -1`.
struct RangeValidator<'a> {
    min: Option<WrittenNumber<'a>>,
    max: Option<WrittenNumber<'a>>,
    /// A value that is allowed in addition to the range.
    special: Option<WrittenNumber<'a>>,
}

/// A number in the description of a validator. Messages repeat the text as Kafka writes it.
#[derive(Clone, Copy)]
struct WrittenNumber<'a> {
    text: &'a str,
    value: f64,
}

impl<'a> WrittenNumber<'a> {
    fn parse(text: &'a str) -> Option<WrittenNumber<'a>> {
        Some(WrittenNumber { text, value: text.parse().ok()? })
    }
}

impl<'a> RangeValidator<'a> {
    fn parse(description: &'a str) -> Option<RangeValidator<'a>> {
        let (range, suffix) = description.strip_prefix('[')?.split_once(']')?;
        let (min, max) = range.split_once("...")?;
        let (min, max) = (min.trim_end_matches(','), max.trim_start_matches(','));
        Some(RangeValidator {
            min: if min.is_empty() { None } else { Some(WrittenNumber::parse(min)?) },
            max: if max.is_empty() { None } else { Some(WrittenNumber::parse(max)?) },
            special: if suffix.is_empty() {
                None
            } else {
                Some(WrittenNumber::parse(suffix.strip_prefix(" or ")?)?)
            },
        })
    }

    fn accepts(&self, number: f64) -> ValueVerdict {
        let alternative = match self.special {
            Some(special) if special.value == number => return ValueVerdict::Yes,
            Some(special) => format!(", or {}", special.text),
            None => String::new(),
        };
        // Both comparisons are false for NaN, so Kafka accepts NaN.
        if let Some(min) = self.min
            && number < min.value
        {
            return ValueVerdict::No(format!("must be at least {}{alternative}", min.text));
        }
        if let Some(max) = self.max
            && number > max.value
        {
            return ValueVerdict::No(format!("must be at most {}{alternative}", max.text));
        }
        ValueVerdict::Yes
    }
}

const NO_EMPTY_ELEMENTS: &str = "(no empty elements)";
const NOT_EMPTY: &str = "(not empty, no empty elements)";
const ANY_CASE: &str = "(case insensitive) ";

fn accepts_text(def: &ConfigDef, value: &str) -> ValueVerdict {
    match def.validator.get() {
        "non-empty string" if value.is_empty() => no("is empty"),
        "" | "non-null string" | "non-empty string" => ValueVerdict::Yes,
        // The validator of `inter.broker.protocol.version` lists every version since 0.8.0.
        validator if validator.starts_with("[0.8.0, ") => accepts_version(def, value),
        validator => match validator.strip_prefix(ANY_CASE) {
            Some(allowed) => one_of(allowed, value, str::eq_ignore_ascii_case),
            None => one_of(validator, value, str::eq),
        },
    }
}

fn accepts_list(def: &ConfigDef, value: &str) -> ValueVerdict {
    let validator = def.validator.get();
    // Despite this description, `controller.quorum.voters` and `controller.quorum.bootstrap.servers` accept an empty list, and
    // have their own check for each element.
    if validator == "non-empty list" {
        return ValueVerdict::Unknown;
    }
    if value.is_empty() {
        return if validator.ends_with(NOT_EMPTY) { no("is an empty list") } else { ValueVerdict::Yes };
    }
    let without_suffix =
        validator.strip_suffix(NOT_EMPTY).or_else(|| validator.strip_suffix(NO_EMPTY_ELEMENTS));
    let rejects_empty_elements = without_suffix.is_some();
    let allowed = match without_suffix {
        Some(allowed) => allowed.trim_end(),
        None if validator == "non-null string" => "",
        None => validator,
    };
    // Kafka splits at `\s*,\s*` and keeps all empty elements.
    for element in
        value.split(',').map(|element| element.trim_matches([' ', '\t', '\n', '\x0b', '\x0c', '\r']))
    {
        if rejects_empty_elements && element.is_empty() {
            return no("has an empty element");
        }
        if !allowed.is_empty() {
            match one_of(allowed, element, str::eq) {
                ValueVerdict::Yes => {}
                other => return other,
            }
        }
    }
    ValueVerdict::Yes
}

/// Returns the values that the key's validator lists. Empty if the key takes any text or a number.
pub fn allowed_words(def: &ConfigDef) -> Vec<&'static str> {
    let validator = def.validator.get();
    let list = validator.trim_start_matches(ANY_CASE).strip_prefix('[').and_then(|rest| rest.split_once(']'));
    match list {
        Some((words, _)) if !words.contains("...") => words.split(", ").collect(),
        _ => Vec::new(),
    }
}

/// Checks `value` against a validator of the form `[a, b, c]`. An element with a colon, such as `by_duration:PnDTnHnMn.nS`, is a pattern.
fn one_of(allowed: &str, value: &str, same: fn(&str, &str) -> bool) -> ValueVerdict {
    let Some(elements) = allowed.strip_prefix('[').and_then(|text| text.strip_suffix(']')) else {
        return ValueVerdict::Unknown;
    };
    if elements.contains("...") {
        return ValueVerdict::Unknown;
    }
    if elements.split(", ").any(|element| !element.contains(':') && same(element, value)) {
        return ValueVerdict::Yes;
    }
    let patterns = elements.split(", ").filter_map(|element| element.split_once(':'));
    for (start, _) in patterns {
        let Some(rest) = value.strip_prefix(start).and_then(|rest| rest.strip_prefix(':')) else { continue };
        // The only pattern so far is that of `auto.offset.reset` (`AutoOffsetResetStrategy`).
        if start == "by_duration" {
            return if duration::is_not_negative(rest) {
                ValueVerdict::Yes
            } else {
                no("is not a duration such as PT1H or P1D")
            };
        }
        return ValueVerdict::Unknown;
    }
    ValueVerdict::No(format!("must be one of {elements}"))
}

fn accepts_version(def: &ConfigDef, value: &str) -> ValueVerdict {
    match version_rank(def, value) {
        Some(_) => ValueVerdict::Yes,
        None => no("is not a version that this release supports"),
    }
}

/// Returns the index of `value` among the versions that a key such as `inter.broker.protocol.version` accepts, oldest first.
///
/// A version may be named in full, or without its `-IVn` once it has been released: 3.8 lists `3.9-IV0`, which is still in
/// development there, but does not know `3.9`.
///
/// Sources: `MetadataVersion.fromVersionString`, and `ApiVersion.apply` up to 3.2.
pub fn version_rank(def: &ConfigDef, value: &str) -> Option<usize> {
    let version = significant_version(def, java::trim(value));
    let newest = VersionSet::from_bits(def.releases).newest();
    let is_released = || major_minor(&version) <= newest.and_then(|release| major_minor(release.name()));
    let elements = def.validator.get().trim_start_matches('[').trim_end_matches(']').split(", ");
    let mut found = None;
    for (rank, element) in elements.enumerate() {
        let (short, _) = element.split_once("-IV").unwrap_or((element, ""));
        // A short name means the last of its versions: `3.3` is `3.3-IV3`.
        if element == version || short == version && is_released() {
            found = Some(rank);
        }
    }
    found
}

/// Returns the part of a version that Kafka looks up: `3.4` of `3.4.1`, and `0.10.2` of `0.10.2.1`.
fn significant_version(def: &ConfigDef, value: &str) -> String {
    let significant = if value.starts_with("0.") { 3 } else { 2 };
    // Java's split drops empty parts at the end.
    let mut parts: Vec<&str> = value.trim_end_matches('.').split('.').collect();
    // Since 3.3, a version without extra parts is looked up as written, so `3.0.` is only valid up to 3.2.
    if parts.len() <= significant && def.validator.get().contains("3.3-IV0") {
        return value.to_owned();
    }
    parts.truncate(significant);
    parts.join(".")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::catalog::tests::server;
    use crate::kafka::catalog::{def_at, defs, keys, release_index};

    #[test]
    fn values() {
        #[derive(PartialEq, Debug)]
        enum Is {
            Yes,
            No,
            Unknown,
        }
        use Is::{No, Unknown, Yes};
        for (release, key, value, expected) in [
            ("4.0.0", "auto.create.topics.enable", " TRUE\t", Yes),
            ("4.0.0", "auto.create.topics.enable", "yes", No),
            ("4.0.0", "auto.create.topics.enable", "1", No),
            ("4.0.0", "auto.create.topics.enable", "", No),
            ("4.0.0", "num.partitions", "3", Yes),
            ("4.0.0", "num.partitions", " +3 ", Yes),
            ("4.0.0", "num.partitions", "03", Yes),
            ("4.0.0", "num.partitions", "0", No),
            ("4.0.0", "num.partitions", "-1", No),
            ("4.0.0", "num.partitions", "", No),
            ("4.0.0", "num.partitions", "+", No),
            ("4.0.0", "num.partitions", "3.0", No),
            ("4.0.0", "num.partitions", "1_000", No),
            ("4.0.0", "num.partitions", "0x3", No),
            ("4.0.0", "num.partitions", "\"3\"", No),
            ("4.0.0", "num.partitions", "3 # comment", No),
            ("4.0.0", "num.partitions", "--3", No),
            ("4.0.0", "num.partitions", "2147483648", No),
            ("4.0.0", "num.partitions", "99999999999999999999", No),
            ("4.0.0", "num.partitions", "٣", Unknown),
            ("4.0.0", "message.max.bytes", "3000000000", No),
            ("4.0.0", "offsets.topic.replication.factor", "32767", Yes),
            ("4.0.0", "offsets.topic.replication.factor", "40000", No),
            ("4.0.0", "log.retention.bytes", "3000000000", Yes),
            ("4.0.0", "log.retention.bytes", "100L", No),
            ("4.0.0", "log.retention.bytes", "9223372036854775808", No),
            ("3.9.2", "log.segment.bytes", "14", Yes),
            ("4.0.0", "log.segment.bytes", "14", No),
            ("4.0.0", "compression.gzip.level", "-1", Yes),
            ("4.0.0", "compression.gzip.level", "9", Yes),
            ("4.0.0", "compression.gzip.level", "0", No),
            ("4.0.0", "compression.gzip.level", "10", No),
            ("4.0.0", "compression.zstd.level", "22", Yes),
            ("4.0.0", "compression.zstd.level", "23", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "5e-1", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "0.5f", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", ".5D", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "NaN", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "0x1p-1", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "0x.8p0f", Yes),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "0x1p1", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "0x1", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "nan", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "inf", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "Infinity", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "1.5", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "half", No),
            ("4.0.0", "log.cleaner.min.cleanable.ratio", "", No),
            ("4.0.0", "compression.type", "zstd", Yes),
            ("4.0.0", "compression.type", "none", No),
            ("4.0.0", "compression.type", "GZIP", No),
            ("4.0.0", "ssl.client.auth", "required", Yes),
            ("4.0.0", "ssl.client.auth", "REQUIRED", No),
            ("4.0.0", "group.consumer.migration.policy", "Upgrade", Yes),
            ("4.0.0", "group.consumer.migration.policy", "foo", No),
            ("4.0.0", "log.dirs", "", Yes),
            ("4.0.0", "process.roles", "broker , controller", Yes),
            ("4.0.0", "process.roles", "broker,controller,", No),
            ("4.0.0", "process.roles", "Broker", No),
            ("4.0.0", "process.roles", "", Yes),
            ("4.2.0", "process.roles", "", No),
            ("4.2.0", "log.dirs", "", No),
            ("4.2.0", "log.dirs", "/a,,/b", No),
            ("4.2.0", "log.dirs", "/a,/b", Yes),
            ("4.2.0", "log.cleanup.policy", "", Yes),
            ("4.2.0", "log.cleanup.policy", "delete,compact", Yes),
            ("4.2.0", "log.cleanup.policy", "delete;compact", No),
            ("4.0.0", "controller.quorum.voters", "x", Unknown),
            ("4.0.0", "principal.builder.class", "com.foo.Bar", Unknown),
            ("4.0.0", "principal.builder.class", " ", No),
            ("4.0.0", "broker.rack", "", Yes),
            ("4.0.0", "ssl.keystore.password", "x", Yes),
            ("3.4.0", "inter.broker.protocol.version", "3.4", Yes),
            ("3.4.0", "inter.broker.protocol.version", "3.4.1", Yes),
            ("3.4.0", "inter.broker.protocol.version", "3.4-IV0", Yes),
            ("3.4.0", "inter.broker.protocol.version", "0.10.2.1", Yes),
            ("3.4.0", "inter.broker.protocol.version", "0.10", No),
            ("3.4.0", "inter.broker.protocol.version", "3.5", No),
            ("3.4.0", "inter.broker.protocol.version", "3", No),
            ("3.4.0", "inter.broker.protocol.version", "3.4-IV1", No),
            ("3.4.0", "inter.broker.protocol.version", "3.0.", No),
            ("3.0.0", "inter.broker.protocol.version", "3.0.", Yes),
            ("3.8.0", "inter.broker.protocol.version", "3.9", No),
            ("3.8.0", "inter.broker.protocol.version", "3.9-IV0", Yes),
            ("3.9.0", "inter.broker.protocol.version", "3.9", Yes),
        ] {
            let verdict = accepts(server(key, release), value);
            let is = match verdict {
                ValueVerdict::Yes => Yes,
                ValueVerdict::No(_) => No,
                ValueVerdict::Unknown => Unknown,
            };
            assert_eq!(is, expected, "{release} {key}={value}: {verdict:?}");
        }
    }

    #[test]
    fn patterns() {
        let def =
            def_at(ConfigScope::Consumer, "auto.offset.reset", release_index("4.0.0").unwrap()).unwrap();
        assert_eq!(accepts(def, "earliest"), ValueVerdict::Yes);
        assert_eq!(accepts(def, "by_duration:PT1H"), ValueVerdict::Yes);
        assert!(matches!(accepts(def, "by_duration:1h"), ValueVerdict::No(_)));
        assert!(matches!(accepts(def, "by_duration"), ValueVerdict::No(_)));
        assert!(matches!(accepts(def, "EARLIEST"), ValueVerdict::No(_)));
    }

    #[test]
    fn reasons_say_what_would_do() {
        let reason = |release, key, value| match accepts(server(key, release), value) {
            ValueVerdict::No(reason) => reason,
            other => panic!("{key}={value}: {other:?}"),
        };
        assert_eq!(reason("4.0.0", "num.partitions", "0"), "must be at least 1");
        assert_eq!(reason("4.0.0", "num.partitions", "x"), "is not a whole number");
        assert_eq!(reason("4.0.0", "compression.gzip.level", "10"), "must be at most 9, or -1");
        assert_eq!(reason("4.0.0", "ssl.client.auth", "x"), "must be one of required, requested, none");
        assert_eq!(
            reason("4.0.0", "offsets.topic.replication.factor", "40000"),
            "is outside the range of type SHORT (-32768 to 32767)"
        );
        assert_eq!(reason("4.2.0", "log.dirs", "/a,"), "has an empty element");
    }

    /// Kafka also runs each validator on the default, so every default must pass, in every scope.
    #[test]
    fn defaults_are_accepted() {
        for scope in ConfigScope::ALL {
            for def in keys(scope).flat_map(|key| defs(scope, key)) {
                let Some(value) = def.default.value() else { continue };
                // The clients' default for LIST and CLASS may be empty, because it is not parsed.
                if def.ty == ConfigType::Class && value.is_empty() {
                    continue;
                }
                assert!(
                    !matches!(accepts(def, value), ValueVerdict::No(_)),
                    "{}={value}: {:?}",
                    def.name.get(),
                    accepts(def, value)
                );
            }
        }
    }
}
