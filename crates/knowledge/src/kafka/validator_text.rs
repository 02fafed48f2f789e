//! Presents a key's validator to the user: as a phrase, or as a list of values to choose from.

use super::catalog::ConfigDef;
use super::validator::{KeyValidator, ListRule, NumberRange, ValueConstraint};

/// Describes the values that a key's validator accepts, such as "1 or more". Empty if all values of the type are valid.
pub fn describe_validator(def: &ConfigDef) -> String {
    let KeyValidator { constraint, list_rule, text } = KeyValidator::parse(def);
    let values = match constraint {
        ValueConstraint::Any if list_rule == ListRule::NotEmpty => return "not empty".to_owned(),
        // The list of versions is long, and differs between releases.
        ValueConstraint::Version { .. } => return "a version such as 3.9".to_owned(),
        ValueConstraint::Range(range) => describe_range(&range),
        ValueConstraint::OneOf { list, ignores_case: true } => format!("of {list} in any case"),
        ValueConstraint::OneOf { list, ignores_case: false } => format!("of {list}"),
        ValueConstraint::Format { inside, suffix } => format!("of {inside}{suffix}"),
        _ => return text.to_owned(),
    };
    if list_rule == ListRule::NotEmpty { values + ", not empty" } else { values }
}

fn describe_range(range: &NumberRange) -> String {
    let bounds = match (range.min, range.max) {
        (Some(min), Some(max)) => format!("{} to {}", min.text, max.text),
        (Some(min), None) => format!("{} or more", min.text),
        (None, Some(max)) => format!("{} or less", max.text),
        (None, None) => String::new(),
    };
    match range.special {
        Some(special) => format!("{bounds} or {}", special.text),
        None => bounds,
    }
}

/// Returns the words that a key's validator lists, or the format that it describes. Empty for any other validator.
pub fn listed_values(def: &ConfigDef) -> Vec<String> {
    match KeyValidator::parse(def).constraint {
        ValueConstraint::OneOf { list, .. } => list.split(", ").map(str::to_owned).collect(),
        ValueConstraint::Format { inside, suffix } => vec![format!("{inside}{suffix}")],
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::catalog::{self, ConfigScope};

    #[test]
    fn validators_in_words() {
        let at = |scope, key, release| {
            describe_validator(catalog::def_at(scope, key, catalog::release_index(release).unwrap()).unwrap())
        };
        assert_eq!(at(ConfigScope::Server, "num.partitions", "4.0.0"), "1 or more");
        assert_eq!(at(ConfigScope::Server, "compression.gzip.level", "4.0.0"), "1 to 9 or -1");
        assert_eq!(at(ConfigScope::Server, "ssl.client.auth", "4.0.0"), "of required, requested, none");
        assert_eq!(at(ConfigScope::Server, "log.dirs", "4.2.0"), "not empty");
        assert_eq!(at(ConfigScope::Server, "log.dirs", "4.0.0"), "");
        assert_eq!(
            at(ConfigScope::Server, "inter.broker.protocol.version", "3.8.0"),
            "a version such as 3.9"
        );
    }
}
