//! KL818: a value that the program does not get as it is written.
//!
//! The messages never contain the value, which is nearly always a password.

use crate::base::finding::IntendedValue;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::jaas;
use kraftlint_knowledge::neighbour::login::{LoginKeys, is_true};
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_knowledge::neighbour::{self, ValueRewrite};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        for change in neighbour.program.value_rewrites {
            match change {
                ValueRewrite::CommaMakesList => out.extend(list(neighbour)),
                ValueRewrite::CommaInPassword(key) => out.extend(password(neighbour, key)),
                ValueRewrite::DollarInFile => out.extend(dollars(cx, neighbour)),
                ValueRewrite::Base64(key) => out.extend(plain(cx, neighbour, key)),
            }
        }
    }
}

fn finding(setting: &Setting, message: String, label: &'static str, help: String) -> Finding {
    Finding::at(Code::KL818, setting.place(), message).label(label).help(help).key(setting.name.as_str())
}

/// A comma in a variable for a single value.
fn list(neighbour: &Neighbour) -> Vec<Finding> {
    let mut found = Vec::new();
    for link in neighbour.connections() {
        let LoginKeys::Own(own) = &link.facts.login else { continue };
        let set = own.login_settings(link.key_prefix, &neighbour.settings).into_iter();
        for setting in set.filter(|s| s.origin != SettingOrigin::File && s.value.as_str().contains(',')) {
            found.push(
                finding(
                    setting,
                    format!("{} does not start: there is a comma in {}", neighbour.title(), setting.name),
                    "contains a comma",
                    "It reads a variable with a comma as a list, and stops with `expected type 'string'`. Put the value into its \
                     configuration file, or choose one without a comma."
                        .to_owned(),
                )
                .severity(Severity::Error),
            );
        }
    }
    found
}

/// A comma in the password of a `sasl.jaas.config`.
fn password(neighbour: &Neighbour, key: &str) -> Vec<Finding> {
    let has_comma = |setting: &&Setting| {
        let entry = setting.value.known_str().and_then(|text| jaas::parse(text).ok());
        entry.is_some_and(|entry| entry.option("password").is_some_and(|password| password.contains(',')))
    };
    let found = neighbour.settings_matching(key).filter(has_comma).map(|setting| {
        finding(
            setting,
            format!("{} cannot authenticate with a comma in the password", neighbour.title()),
            "its password contains a comma",
            "The client splits the value at the comma, so authentication fails. Choose a password without a \
             comma."
                .to_owned(),
        )
    });
    found.collect()
}

/// Vector replaced variables in its file before it parsed it, and stopped doing so in 0.57.
fn dollars(cx: &Context<'_>, neighbour: &Neighbour) -> Vec<Finding> {
    const ALLOW: &str = "VECTOR_DANGEROUSLY_ALLOW_ENV_VAR_INTERPOLATION";
    let process = neighbour.process.and_then(|at| cx.model.process(at));
    let variable = |name: &str| process.and_then(|s| s.environment.iter().find(|v| v.name.as_str() == name));
    let is_allowed = variable(ALLOW).and_then(|v| v.value.as_ref()).is_some_and(|v| is_true(v.as_str()));
    let Some(is_replaced) =
        ReleaseRange::before(&[0, 57]).contains(&neighbour.release).map(|is_old| is_old || is_allowed)
    else {
        return Vec::new();
    };
    let mut found = Vec::new();
    for link in neighbour.connections() {
        let own = neighbour
            .settings
            .iter()
            .filter(|s| s.origin == SettingOrigin::File && s.key().starts_with(link.key_prefix));
        for setting in own.filter(|s| s.value.as_str().contains('$')) {
            let value = setting.value.as_str();
            if is_replaced {
                // With braces, it is certainly meant to be a variable.
                let is_lost = plain_variables(value).any(|name| variable(name).is_none());
                if is_lost && process.is_none_or(|s| s.environment_gap.is_none()) {
                    found.push(finding(
                        setting,
                        format!("{} replaces a part of {} with a variable that is not set", neighbour.title(), setting.name),
                        "contains a $",
                        "Vector reads `$name` as an environment variable before it parses the file. Write a dollar sign as `$$`.".to_owned(),
                    ));
                }
            } else if value.contains("$$") || value.contains("${") {
                let (what, advice) = match value.contains("$$") {
                    true => ("keeps both dollar signs", "Write a single `$`.".to_owned()),
                    false => (
                        "does not replace the variable",
                        format!("Write the value itself, or set {ALLOW}=true."),
                    ),
                };
                found.push(finding(
                    setting,
                    format!("{} {what} in {}", neighbour.title(), setting.name),
                    "is used as it is written",
                    format!("From 0.57 on, Vector no longer replaces variables in its file. {advice}"),
                ));
            }
        }
    }
    found
}

/// The names of the variables in `text` that are written without braces: `$name`. `$$` is a dollar sign.
fn plain_variables(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = text;
    std::iter::from_fn(move || {
        loop {
            let (_, after) = rest.split_once('$')?;
            if let Some(escaped) = after.strip_prefix('$') {
                rest = escaped;
                continue;
            }
            let end = after.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(after.len());
            rest = after;
            let name = after.get(..end).filter(|name| !name.is_empty());
            if name.is_some() {
                return name;
            }
        }
    })
}

/// Plain text where the program expects base64.
fn plain(cx: &Context<'_>, neighbour: &Neighbour, key: &str) -> Option<Finding> {
    let setting = neighbour.non_blank_setting(key)?;
    let is_base64 =
        |c: char| c.is_ascii_alphanumeric() || c.is_ascii_whitespace() || matches!(c, '+' | '/' | '=' | HOLE);
    debug_assert!(neighbour::matched_prefix(key, setting.key()).is_some());
    (!setting.value.as_str().chars().all(is_base64)).then(|| {
        finding(
            setting,
            format!("{} decodes {} from base64, but it is plain text", neighbour.title(), setting.name),
            "is not base64",
            "Decoding it gives meaningless data. Encode the file: `base64 -w0 FILE`.".to_owned(),
        )
        .meant(meant_lines(cx, neighbour, setting.value.as_str()))
    })
}

/// What the lines of a text were meant to set. Kafdrop has variables of its own for two keys.
fn meant_lines(cx: &Context<'_>, neighbour: &Neighbour, text: &str) -> Vec<IntendedValue> {
    let process = neighbour.process.and_then(|at| cx.model.process(at));
    let in_effect = |key: &str| match key {
        "bootstrap.servers" => neighbour.connections().next()?.servers.value.known_str(),
        "schema.registry.url" => process?.variable("SCHEMAREGISTRY_CONNECT")?.value.as_ref()?.known_str(),
        _ => None,
    };

    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let settings = lines.map(|line| line.split_once('=').unwrap_or((line, "")));
    settings.map(|(key, value)| IntendedValue::new(key.trim(), Some(value), in_effect(key.trim()))).collect()
}

#[cfg(test)]
mod tests {
    use super::plain_variables;

    #[test]
    fn finds_variables_without_braces() {
        for (text, names) in [
            ("moss$Fern88", vec!["Fern88"]),
            ("moss$$Fern88", vec![]),
            ("${A}", vec![]),
            ("$A-$B$", vec!["A", "B"]),
        ] {
            assert_eq!(plain_variables(text).collect::<Vec<_>>(), names, "{text}");
        }
    }
}
