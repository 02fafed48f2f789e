//! Principals: the entries of `super.users`, and the user names that `ssl.principal.mapping.rules` derives from certificates.
//!
//! Sources: `StandardAuthorizer`, `SslPrincipalMapper`. The expected values in the test come from the latter, in Kafka 4.3.1.

use kraftlint_reading::text::{Slice, Text};
use regex::{Captures, Regex};

/// Returns the entries of `super.users`, such as `User:admin`.
pub fn super_user_entries(users: &Text) -> impl Iterator<Item = Slice<'_>> {
    users.slice().split(b';').map(Slice::trim).filter(|entry| !entry.is_empty())
}

/// Returns `true` if `users`, a value of `super.users`, lists the user `name`.
pub fn is_super_user(name: &str, users: &Text) -> bool {
    super_user_entries(users).any(|entry| entry.as_str().strip_prefix("User:") == Some(name))
}

/// Returns the user name that `rules` derive from `name`, the distinguished name of a certificate.
///
/// Returns `None` if the name stays the same, or if a rule uses syntax that kraftlint does not support, such as an escaped slash.
pub fn apply_mapping_rules(rules: &str, name: &str) -> Option<String> {
    let mut rest = rules.trim();
    // Each rule has the form `RULE:pattern/replacement/L`. The loop ends at `DEFAULT`, which keeps the name.
    while let Some(rule) = rest.strip_prefix("RULE:").filter(|rule| !rule.contains("\\/")) {
        let (pattern, rule) = rule.split_once('/')?;
        let (replacement, rule) = rule.split_once('/')?;
        let (case, next_rules) = rule.split_once(',').unwrap_or((rule, ""));
        let regex = Regex::new(&format!("^(?:{pattern})$")).ok()?;
        let Some(groups) = regex.captures(name) else {
            rest = next_rules.trim_start();
            continue;
        };
        let user = expand_groups(replacement, &groups)?;
        let user = match case.trim() {
            "L" => user.to_lowercase(),
            "U" => user.to_uppercase(),
            _ => user,
        };
        return if user == name { None } else { Some(user) };
    }
    None
}

/// Substitutes the captured `groups` for `$0` to `$9`. Returns `None` if a `$` does not refer to a group that matched.
fn expand_groups(replacement: &str, groups: &Captures<'_>) -> Option<String> {
    let mut parts = replacement.split('$');
    let mut expanded = parts.next()?.to_owned();
    for part in parts {
        let number = part.chars().next()?.to_digit(10)?;
        expanded.push_str(groups.get(number as usize)?.as_str());
        expanded.push_str(part.get(1..)?);
    }
    Some(expanded)
}

#[cfg(test)]
mod tests {
    #[test]
    fn maps_as_kafka_does() {
        for (rules, user) in [
            ("RULE:^CN=([^,]+),.*$/$1/,DEFAULT", Some("Bus1.example")),
            ("RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L , DEFAULT", Some("bus1.example")),
            ("RULE:^OU=(.*)$/$1/,DEFAULT", None),
            ("DEFAULT,RULE:^CN=(.*?),.*$/$1/", None),
            ("RULE:^CN=(.*?),OU=(.*?),.*$/$1@$2/U", Some("BUS1.EXAMPLE@DATA")),
        ] {
            assert_eq!(
                super::apply_mapping_rules(rules, "CN=Bus1.example,OU=Data,O=Shop").as_deref(),
                user,
                "{rules}"
            );
        }
    }
}
