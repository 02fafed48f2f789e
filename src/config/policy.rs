//! `[[policy]]` in `kraftlint.toml`: the user's own rules.

use serde::Deserialize;
use toml::{Spanned, Value};

use super::{Document, SEVERITIES, Word};
use crate::failure::CommandError;
use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::policy::{Demand, Policy};
use kraftlint_checks::settings::Pattern;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::kafka::role::Roles;

/// A rule as written.
#[derive(Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "WrittenPolicy"))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct PolicyTable {
    /// Its name, for comments, --ignore and baselines.
    #[cfg_attr(test, schemars(with = "String"))]
    name: Word,
    /// The Kafka setting.
    #[cfg_attr(test, schemars(with = "String"))]
    key: Word,
    /// What the value must be: `true`, `!= PLAINTEXT`, `>= 3`.
    #[cfg_attr(test, schemars(with = "Option<super::schema::Scalar>"))]
    is: Option<Spanned<Value>>,
    /// A regular expression that must match a part of the value.
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    matches: Option<Word>,
    /// A regular expression that must not match any part of the value.
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    not_matches: Option<Word>,
    /// Only for nodes with one of these roles.
    #[serde(default)]
    #[cfg_attr(test, schemars(with = "Vec<super::schema::Role>"))]
    roles: Vec<Word>,
    /// Only for this purpose of the cluster.
    #[cfg_attr(test, schemars(with = "Option<super::schema::Deployment>"))]
    deployment: Option<Word>,
    /// What to say if the value is another one.
    message: Option<String>,
    /// The severity of its findings.
    #[cfg_attr(test, schemars(with = "Option<super::schema::Severity>"))]
    severity: Option<Word>,
}

impl PolicyTable {
    pub(super) fn is_called(&self, name: &Pattern) -> bool {
        name.names(self.name.get_ref())
    }
}

/// Every rule of the file.
pub(super) fn all(written: &[PolicyTable], document: &Document<'_>) -> Result<Vec<Policy>, CommandError> {
    let mut policies: Vec<Policy> = Vec::new();
    for one in written {
        let policy = policy(one, document)?;
        if policies.iter().any(|p| p.name == policy.name) {
            return Err(
                document.wrong(&one.name, &format!("there are two policies called `{}`", policy.name))
            );
        }
        policies.push(policy);
    }
    Ok(policies)
}

fn policy(written: &PolicyTable, document: &Document<'_>) -> Result<Policy, CommandError> {
    let name = written.name.get_ref();
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if !name.starts_with(|c: char| c.is_ascii_lowercase()) || !name.chars().all(is_plain) {
        let why = format!(
            "the name `{name}` must be lower-case letters, digits and hyphens, such as three-replicas"
        );
        return Err(document.wrong(&written.name, &why));
    }
    if !Code::matching(name).is_empty() {
        return Err(document.wrong(&written.name, &format!("kraftlint already has a rule called `{name}`")));
    }
    let key = written.key.get_ref();
    if ConfigScope::ALL.iter().all(|scope| catalog::defs(*scope, key).is_empty())
        && !catalog::is_extra(key)
        && let Some(near) = catalog::nearest(&[ConfigScope::Server], key, catalog::all_releases())
    {
        return Err(document
            .wrong(&written.key, &format!("there is no setting `{key}`, did you mean `{}`?", near.key)));
    }
    let is = written.is.as_ref().map(|value| as_word(value, document)).transpose()?;
    let (word, demand) = match (&is, &written.matches, &written.not_matches) {
        (Some(word), None, None) => (word, Demand::is(word.get_ref())),
        (None, Some(word), None) => (word, Demand::matches(word.get_ref())),
        (None, None, Some(word)) => (word, Demand::not_matches(word.get_ref())),
        _ => {
            let why = format!("`{name}` needs exactly one of `is`, `matches` and `not-matches`");
            return Err(document.wrong(&written.name, &why));
        }
    };
    let mut roles = Roles::default();
    for role in &written.roles {
        match document.choice(role, &[("broker", true), ("controller", false)])? {
            true => roles.broker = true,
            false => roles.controller = true,
        }
    }
    let production = written.deployment.as_ref();
    let severity = written.severity.as_ref();
    Ok(Policy {
        name: name.clone(),
        key: key.clone(),
        demand: demand.map_err(|why| document.wrong(word, &why))?,
        roles,
        production: production.map(|d| document.choice(d, &[("dev", false), ("prod", true)])).transpose()?,
        message: written.message.clone(),
        severity: severity.map_or(Ok(Severity::Warning), |s| document.choice(s, &SEVERITIES))?,
        is_enabled: true,
    })
}

/// `is = false` and `is = 3` mean the same as in quotes.
fn as_word(value: &Spanned<Value>, document: &Document<'_>) -> Result<Word, CommandError> {
    let word = |text: String| Word::new(value.span(), text);
    match value.get_ref() {
        Value::String(text) => Ok(word(text.clone())),
        plain @ (Value::Boolean(_) | Value::Integer(_) | Value::Float(_)) => Ok(word(plain.to_string())),
        _ => Err(document.wrong(&word(String::new()), "`is` takes a string, a number, true or false")),
    }
}

#[cfg(test)]
mod tests {
    use super::super::parse;

    #[test]
    fn errors_name_the_line() {
        let start = "[[policy]]\nname = 'three-copies'\nkey = 'default.replication.factor'\n";
        for (text, error) in [
            ("is = '> many'", "4: `> many` needs a number"),
            ("matches = 'a('", "4: `a(` is not a regular expression: unclosed group"),
            ("", "2: `three-copies` needs exactly one of `is`, `matches` and `not-matches`"),
            ("is = [3]", "4: `is` takes a string, a number, true or false"),
            (
                "is = '3'\nroles = ['brokr']",
                "5: `brokr` must be one of broker, controller; did you mean `broker`?",
            ),
            ("is = '3'\nseverty = 'info'", "5: unknown key `severty`, did you mean `severity`?"),
            (
                "is = '3'\n[[policy]]\nname = 'three-copies'\nkey = 'a.b'\nis = ''",
                "6: there are two policies called `three-copies`",
            ),
            (
                "is = '3'\n[[policy]]\nname = 'duplicate-node-id'\nkey = 'a.b'\nis = ''",
                "6: kraftlint already has a rule called `duplicate-node-id`",
            ),
            (
                "is = '3'\n[[policy]]\nname = 'x'\nkey = 'log.retention.hour'\nis = ''",
                "7: there is no setting `log.retention.hour`, did you mean `log.retention.hours`?",
            ),
            ("is = '3'\n[[policy]]\nkey = 'a.b'", "5: missing key `name`"),
        ] {
            let found = parse("kraftlint.toml", &format!("{start}{text}\n"), |_| true).unwrap_err();
            assert_eq!(found.0, format!("kraftlint.toml:{error}"));
        }
    }

    #[test]
    fn rules_may_be_named_before_they_are_defined() {
        let text = "ignore = ['x1', 'x2']\n[[policy]]\nname = 'x1'\nkey = 'log.dirs'\nmatches = '^/data/'\n";
        let config = parse("kraftlint.toml", text, |_| true).unwrap();
        let unknown: Vec<String> =
            config.file.unwrap().unknown_rules.into_iter().map(|(_, name)| name).collect();
        assert_eq!(unknown, ["x2"]);
    }
}
