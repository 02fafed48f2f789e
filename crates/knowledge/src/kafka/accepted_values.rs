//! Which values Kafka accepts for a key: `ConfigDef.parseType`, then the validator. The results were compared with
//! those of real releases.

use super::catalog::{self, ConfigDef, ConfigScope, ConfigType};
use super::validator::{KeyValidator, ListRule, NumberRange, ValueConstraint};
use super::version::VersionSet;
use super::{class, double, duration, java};

pub use super::double::is_finite;
pub use super::protocol_version::version_rank;

/// Which releases accept a value for a key.
#[derive(Debug, Default)]
pub struct ValueAcceptance {
    /// The releases that know the key.
    pub known: VersionSet,
    /// The releases that reject the value.
    pub rejecting: VersionSet,
    /// The releases that reject the value because of its type or the validator. Excludes wrong class names.
    malformed: VersionSet,
    /// The latest definition that rejects the value, and the reason.
    pub rejection: Option<(&'static ConfigDef, String)>,
    /// The releases for which it is unknown whether they accept the value.
    pub undecided: VersionSet,
}

impl ValueAcceptance {
    /// Returns `true` if every release that knows the key rejects the value, for a reason other than a wrong class name.
    pub fn is_malformed(&self) -> bool {
        !self.known.is_empty() && self.known == self.malformed
    }
}

/// Returns which of `versions` accept `value` for this key.
pub fn check_acceptance(scope: ConfigScope, key: &str, value: &str, versions: VersionSet) -> ValueAcceptance {
    let mut acceptance = ValueAcceptance::default();
    for def in catalog::defs(scope, key) {
        let releases = VersionSet::from_bits(def.releases).and(versions);
        if releases.is_empty() {
            continue;
        }

        acceptance.known = acceptance.known.or(releases);
        let (rejecting, reason) = match accepts(def, value) {
            ValueVerdict::Yes => continue,
            ValueVerdict::No(reason) => {
                acceptance.malformed = acceptance.malformed.or(releases);
                (releases, reason)
            }
            ValueVerdict::Unknown => {
                let Some((rejecting, reason)) = check_class(def, value, releases) else {
                    acceptance.undecided = acceptance.undecided.or(releases);
                    continue;
                };
                (rejecting, reason.to_owned())
            }
        };

        if !rejecting.is_empty() {
            acceptance.rejecting = acceptance.rejecting.or(rejecting);
            acceptance.rejection = Some((def, reason));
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
    (!class::is_qualified_name(name)).then_some((releases, "is not a class name"))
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
        ConfigType::Class if value.is_empty() => return rejected("is empty, but must be a class"),
        ConfigType::Class => return ValueVerdict::Unknown,
        ConfigType::String | ConfigType::Password => return accepts_text(def, value),
        ConfigType::List => return accepts_list(def, value),
    };
    match number {
        Ok(number) => accepts_number(def, number),
        Err(verdict) => verdict,
    }
}

fn rejected(reason: &str) -> ValueVerdict {
    ValueVerdict::No(reason.to_owned())
}

fn accepts_boolean(value: &str) -> ValueVerdict {
    if value.eq_ignore_ascii_case("true") || value.eq_ignore_ascii_case("false") {
        ValueVerdict::Yes
    } else {
        rejected("is not true or false")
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
        return Err(rejected(if text.is_empty() {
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

fn parse_double(text: &str) -> Result<f64, ValueVerdict> {
    double::parse(text).ok_or_else(|| {
        rejected(if text.is_empty() { "is empty, but must be a number" } else { "is not a number" })
    })
}

fn accepts_number(def: &ConfigDef, number: f64) -> ValueVerdict {
    match KeyValidator::parse(def).constraint {
        ValueConstraint::Any => ValueVerdict::Yes,
        ValueConstraint::PositiveOrMinusOne if number == -1.0 || number >= 1.0 => ValueVerdict::Yes,
        ValueConstraint::PositiveOrMinusOne => rejected("must be -1 or at least 1"),
        ValueConstraint::Range(range) => accepts_in_range(&range, number),
        _ => ValueVerdict::Unknown,
    }
}

fn accepts_in_range(range: &NumberRange, number: f64) -> ValueVerdict {
    let alternative = match range.special {
        Some(special) if special.value == number => return ValueVerdict::Yes,
        Some(special) => format!(", or {}", special.text),
        None => String::new(),
    };
    // Both comparisons are false for NaN, so Kafka accepts NaN.
    if let Some(min) = range.min
        && number < min.value
    {
        return ValueVerdict::No(format!("must be at least {}{alternative}", min.text));
    }
    if let Some(max) = range.max
        && number > max.value
    {
        return ValueVerdict::No(format!("must be at most {}{alternative}", max.text));
    }
    ValueVerdict::Yes
}

fn accepts_text(def: &ConfigDef, value: &str) -> ValueVerdict {
    match KeyValidator::parse(def).constraint {
        ValueConstraint::NonEmptyString if value.is_empty() => rejected("is empty"),
        ValueConstraint::Any | ValueConstraint::NonNull | ValueConstraint::NonEmptyString => {
            ValueVerdict::Yes
        }
        ValueConstraint::Version { .. } => accepts_version(def, value),
        ValueConstraint::OneOf { list, ignores_case: true } => {
            accepts_word(list, value, str::eq_ignore_ascii_case)
        }
        ValueConstraint::OneOf { list, ignores_case: false } => accepts_word(list, value, str::eq),
        _ => ValueVerdict::Unknown,
    }
}

fn accepts_list(def: &ConfigDef, value: &str) -> ValueVerdict {
    let KeyValidator { constraint, list_rule, .. } = KeyValidator::parse(def);
    // Despite this description, `controller.quorum.voters` and `controller.quorum.bootstrap.servers` accept an empty list, and
    // have their own check for each element.
    if matches!(constraint, ValueConstraint::NonEmptyList) {
        return ValueVerdict::Unknown;
    }
    if value.is_empty() {
        return if list_rule == ListRule::NotEmpty {
            rejected("is an empty list")
        } else {
            ValueVerdict::Yes
        };
    }

    // Kafka splits at `\s*,\s*` and keeps all empty elements.
    for element in value.split(',').map(|element| element.trim_matches(java::is_space)) {
        if list_rule != ListRule::Any && element.is_empty() {
            return rejected("has an empty element");
        }
        let verdict = match constraint {
            ValueConstraint::Any | ValueConstraint::NonNull => ValueVerdict::Yes,
            ValueConstraint::OneOf { list, ignores_case: false } => accepts_word(list, element, str::eq),
            _ => ValueVerdict::Unknown,
        };
        if verdict != ValueVerdict::Yes {
            return verdict;
        }
    }
    ValueVerdict::Yes
}

/// Returns the values that the key's validator lists, or the first placeholder of a format. Empty if the key takes any text or a number.
pub fn allowed_words(def: &ConfigDef) -> Vec<&'static str> {
    match KeyValidator::parse(def).constraint {
        ValueConstraint::OneOf { list, .. } | ValueConstraint::Version { list } => list.split(", ").collect(),
        ValueConstraint::Format { inside, .. } => inside.split(']').take(1).collect(),
        _ => Vec::new(),
    }
}

/// Checks `value` against a `list` such as `a, b, c`. An element with a colon, such as `by_duration:PnDTnHnMn.nS`, is a pattern.
fn accepts_word(list: &str, value: &str, is_same: fn(&str, &str) -> bool) -> ValueVerdict {
    if list.split(", ").any(|word| !word.contains(':') && is_same(word, value)) {
        return ValueVerdict::Yes;
    }
    for (prefix, _) in list.split(", ").filter_map(|word| word.split_once(':')) {
        let Some(argument) = value.strip_prefix(prefix).and_then(|rest| rest.strip_prefix(':')) else {
            continue;
        };
        return match prefix {
            // The only pattern so far is that of `auto.offset.reset` (`AutoOffsetResetStrategy`).
            "by_duration" if duration::is_not_negative(argument) => ValueVerdict::Yes,
            "by_duration" => rejected("is not a duration such as PT1H or P1D"),
            _ => ValueVerdict::Unknown,
        };
    }
    ValueVerdict::No(format!("must be one of {list}"))
}

fn accepts_version(def: &ConfigDef, value: &str) -> ValueVerdict {
    match version_rank(def, value) {
        Some(_) => ValueVerdict::Yes,
        None => rejected("is not a version that this release supports"),
    }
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
