//! KL702: the option of a `sasl.jaas.config` whose value Kafka cannot parse.

use kraftlint_knowledge::kafka::{jaas, placeholder};

/// The options that a message may name. Any other word could be part of an unquoted password with spaces.
const WELL_KNOWN: [&str; 12] = [
    "clientId",
    "clientSecret",
    "keyTab",
    "password",
    "principal",
    "scope",
    "serviceName",
    "storeKey",
    "tokenauth",
    "useKeyTab",
    "useTicketCache",
    "username",
];

/// An option with a missing or unquoted value. Both texts consist of constants only, so they cannot reveal a secret.
pub(super) struct FaultyOption {
    /// A phrase that follows the key of the setting.
    pub(super) problem: String,
    pub(super) advice: &'static str,
}

/// The first option of a JAAS configuration that Kafka cannot parse, if all text before that option is valid.
pub(super) fn find(text: &str) -> Option<FaultyOption> {
    for (at, _) in text.match_indices('=') {
        let (head, rest) = (text.get(..at)?, text.get(at + 1..)?);
        let Some((before, name)) = head.trim_end().rsplit_once(char::is_whitespace) else { continue };
        let value = rest.trim_start().split(|c: char| c.is_whitespace() || c == ';').next()?;
        // Quotes would not help against a comma between two options.
        if value.starts_with(['"', '\''])
            || is_complete(&format!("M required a={}", value.trim_end_matches(',')))
        {
            continue;
        }
        if is_complete(before) {
            return Some(describe(name, value, rest));
        }
    }
    None
}

/// Whether `text` only lacks its semicolon to be a valid JAAS configuration.
fn is_complete(text: &str) -> bool {
    jaas::parse(&format!("{text};")).is_ok()
}

/// `value` is the first word of `rest`, which is all text after the option's `=`.
fn describe(name: &str, value: &str, rest: &str) -> FaultyOption {
    let option = match WELL_KNOWN.iter().find(|known| **known == name) {
        Some(known) => format!("the option `{known}`"),
        None if name.starts_with("user_") => "a `user_<name>` option".to_owned(),
        None => "an option".to_owned(),
    };
    let is_next_option = rest.starts_with(char::is_whitespace) && value.contains('=');
    let up_to_next_option = rest.split(['=', ';']).next().unwrap_or_default();
    let (what, advice) = if value.is_empty() || is_next_option {
        ("no value", "Add the value, in double quotes.")
    } else if !value.starts_with(char::is_alphanumeric) && placeholder::has_placeholder(up_to_next_option) {
        ("a placeholder as the value", "Replace each placeholder with the real value, in double quotes.")
    } else {
        ("an invalid unquoted value", "Put the whole value in double quotes.")
    };
    FaultyOption { problem: format!("has {what} for {option}"), advice }
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn names_only_well_known_options() {
        for (options, expected) in [
            ("password=<your password>;", "has a placeholder as the value for the option `password`"),
            ("username=\"a b=1\" password=1234;", "has an invalid unquoted value for the option `password`"),
            ("password= user_a=\"b\";", "has no value for the option `password`"),
            ("user_a=;", "has no value for a `user_<name>` option"),
            ("password=open sesame=1;", "has an invalid unquoted value for an option"),
            ("password=open sesame;", ""),
            ("useKeyTab=true, storeKey=true;", ""),
            ("password=\"a\"", ""),
        ] {
            let found = find(&format!("a.B required {options}"));
            assert_eq!(found.map(|option| option.problem).unwrap_or_default(), expected, "{options}");
        }
    }
}
