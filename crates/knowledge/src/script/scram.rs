//! The users for SCRAM that `kafka-storage format --add-scram` and `kafka-configs --add-config` create.

use super::kafka_tools::{self, behind};
use super::{Command, FormatCall, Script};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Slice};

/// The password of a user for one mechanism. `None` is unknown.
#[derive(Debug, Clone)]
pub struct ScramUser {
    /// The user.
    pub name: Option<String>,
    /// `SCRAM-SHA-256` or `SCRAM-SHA-512`.
    pub mechanism: Option<String>,
    /// The password.
    pub password: Option<String>,
    /// The place of the mechanism.
    pub span: Span,
}

impl Script {
    /// The users that it creates.
    pub fn scram_users(&self) -> Vec<ScramUser> {
        self.commands.iter().filter_map(created).flatten().collect()
    }
}

/// The users that a format command creates.
pub fn formatted_users(format: &FormatCall) -> Vec<ScramUser> {
    format.add_scram.iter().flat_map(|value| users(value.slice(), None)).collect()
}

fn created(command: &Command) -> Option<Vec<ScramUser>> {
    if let Some(format) = kafka_tools::format(command) {
        return Some(formatted_users(&format));
    }

    behind(command, "kafka-configs")?;
    let name = command.value("--user").or_else(|| command.value("--entity-name"))?;
    Some(users(command.value("--add-config")?, name.known()))
}

/// `SCRAM-SHA-256=[name=ann,password=…],SCRAM-SHA-512=[…]`.
fn users(value: Slice<'_>, name: Option<&str>) -> Vec<ScramUser> {
    let known = |text: &str| {
        (!text.contains([HOLE, '$']) && !text.contains("{{"))
            .then(|| text.trim_matches([' ', ',', '"']).to_owned())
    };
    let parts = value.split(b']').filter(|part| part.has_hole() || part.as_str().contains("SCRAM-"));
    let user = |part: Slice<'_>| {
        let (mechanism, options) = part.split_once(b'=').unwrap_or((part, part));
        let option =
            |key: &str| options.as_str().split(['[', ',']).find_map(|option| option.trim().strip_prefix(key));
        ScramUser {
            name: name.or(option("name=")).and_then(known),
            mechanism: known(mechanism.as_str()),
            password: option("password=").and_then(known),
            span: mechanism.span(),
        }
    };
    parts.map(user).collect()
}
