//! The names of users: in `super.users`, and what `ssl.principal.mapping.rules` makes of the name in a certificate.
//!
//! Sources: `StandardAuthorizer`, `SslPrincipalMapper`. The test has the answers of that class in 4.3.1.

use kraftlint_reading::text::{Slice, Text};
use regex::Regex;

/// The entries of `super.users`: `User:admin`.
pub fn entries(users: &Text) -> impl Iterator<Item = Slice<'_>> {
    users.slice().split(b';').map(Slice::trim).filter(|entry| !entry.is_empty())
}

/// Is the user `name` among these super users?
pub fn is_among(name: &str, users: &Text) -> bool {
    entries(users).any(|entry| entry.as_str().strip_prefix("User:") == Some(name))
}

/// The user for the certificate called `name`, if a rule changes it. `None` also if a rule cannot be read here.
pub fn mapped(rules: &str, name: &str) -> Option<String> {
    let mut rest = rules.trim();
    // `RULE:pattern/replacement/L`, up to `DEFAULT`, which keeps the name.
    while let Some(rule) = rest.strip_prefix("RULE:").filter(|rule| !rule.contains("\\/")) {
        let (pattern, rule) = rule.split_once('/')?;
        let (replacement, rule) = rule.split_once('/')?;
        let (case, next) = rule.split_once(',').unwrap_or((rule, ""));
        if let Some(groups) = Regex::new(&format!("^(?:{pattern})$")).ok()?.captures(name) {
            let group = |number: char| Some(groups.get(number.to_digit(10)? as usize)?.as_str());
            let mut parts = replacement.split('$');
            let mut user = parts.next()?.to_owned();
            for part in parts {
                user.extend([group(part.chars().next()?)?, part.get(1..)?]);
            }
            return Some(match case.trim() {
                "L" => user.to_lowercase(),
                "U" => user.to_uppercase(),
                _ => user,
            })
            .filter(|user| user != name);
        }
        rest = next.trim_start();
    }
    None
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
            assert_eq!(super::mapped(rules, "CN=Bus1.example,OU=Data,O=Shop").as_deref(), user, "{rules}");
        }
    }
}
