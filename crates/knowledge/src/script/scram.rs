//! Finds the SCRAM users that `kafka-storage format --add-scram` and `kafka-configs --add-config` create.

use super::kafka_tools::{self, find_tool};
use super::{Command, FormatCall, Script};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Slice};

/// The credentials of a user for one SCRAM mechanism. A field is `None` if its value is unknown.
#[derive(Debug, Clone)]
pub struct ScramUser {
    pub name: Option<String>,
    /// `SCRAM-SHA-256` or `SCRAM-SHA-512`.
    pub mechanism: Option<String>,
    pub password: Option<String>,
    /// The place of the mechanism.
    pub span: Span,
}

impl Script {
    /// Returns the SCRAM users that the script creates.
    pub fn scram_users(&self) -> Vec<ScramUser> {
        self.commands.iter().filter_map(created_users).flatten().collect()
    }
}

/// Returns the SCRAM users that a `kafka-storage format` command creates.
pub fn scram_users_of_format(format: &FormatCall) -> Vec<ScramUser> {
    format.add_scram.iter().flat_map(|value| parse_users(value.slice(), None)).collect()
}

/// Returns the users that a call of `kafka-storage format` or `kafka-configs` creates, or `None` for any other command.
fn created_users(command: &Command) -> Option<Vec<ScramUser>> {
    if let Some(format) = kafka_tools::parse_format_call(command) {
        return Some(scram_users_of_format(&format));
    }

    find_tool(command, "kafka-configs")?;
    let name = command.value("--user").or_else(|| command.value("--entity-name"))?;
    Some(parse_users(command.value("--add-config")?, name.known_str()))
}

/// Parses `SCRAM-SHA-256=[name=ann,password=…],SCRAM-SHA-512=[…]`. `name` is the user's name, if a separate option gives it.
fn parse_users(value: Slice<'_>, name: Option<&str>) -> Vec<ScramUser> {
    let entries = value.split(b']').filter(|entry| entry.has_hole() || entry.as_str().contains("SCRAM-"));
    entries.map(|entry| parse_user(entry, name)).collect()
}

fn parse_user(entry: Slice<'_>, name: Option<&str>) -> ScramUser {
    let (mechanism, options) = entry.split_once(b'=').unwrap_or((entry, entry));
    let option =
        |key: &str| options.as_str().split(['[', ',']).find_map(|option| option.trim().strip_prefix(key));
    ScramUser {
        name: name.or(option("name=")).and_then(known_value),
        mechanism: known_value(mechanism.as_str()),
        password: option("password=").and_then(known_value),
        span: mechanism.span(),
    }
}

/// Returns `text` without surrounding spaces, commas and quotes, or `None` if it has a hole, a variable or a template expression.
fn known_value(text: &str) -> Option<String> {
    if text.contains([HOLE, '$']) || text.contains("{{") {
        return None;
    }
    Some(text.trim_matches([' ', ',', '"']).to_owned())
}
