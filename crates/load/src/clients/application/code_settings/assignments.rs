//! Finds the places in source code that assign a value to a setting of a Kafka client, and detects files in which only some
//! of several clients authenticate.

use std::ops::Range;

use super::keys::{MECHANISM, PASSWORD, PROTOCOL, USER, equals_normalised, kafka_key, kafka_value};
use super::tokens::{CodeTokenKind, CodeTokens};
use crate::shared::prelude::*;

/// The fields of KafkaJS's `sasl` option, each with Kafka's key.
const KAFKAJS_SASL_FIELDS: [(&str, &str); 3] =
    [("mechanism", MECHANISM), ("username", USER), ("password", PASSWORD)];

/// An assignment to a client setting, such as `sasl_mechanism="PLAIN"`.
#[derive(Debug)]
pub(super) struct CodeAssignment {
    /// Kafka's key for the setting.
    pub(super) key: &'static str,
    name_range: Range<usize>,
    /// The bytes of the first token of the value.
    pub(super) value_range: Range<usize>,
    /// The value in Kafka's spelling, or `None` if it is computed or depends on a condition.
    pub(super) value: Option<String>,
}

impl CodeAssignment {
    /// Reads the assignment whose name and value are the tokens with these indices.
    fn read(tokens: &CodeTokens<'_>, key: &'static str, name: usize, value: usize) -> Option<Self> {
        let mut assignment = Self::with_unknown_value(tokens, key, name, value)?;

        let token = tokens.get(value)?;
        let is_single_token = matches!(token.kind, CodeTokenKind::Quoted | CodeTokenKind::Word)
            && tokens.ends_expression(value);
        if is_single_token && !tokens.is_conditional(token) {
            assignment.value = kafka_value(key, tokens.text(value), token.kind);
        }
        Some(assignment)
    }

    fn with_unknown_value(
        tokens: &CodeTokens<'_>,
        key: &'static str,
        name: usize,
        value: usize,
    ) -> Option<Self> {
        let (name, value) = (tokens.get(name)?, tokens.get(value)?);
        Some(Self { key, name_range: name.range.clone(), value_range: value.range.clone(), value: None })
    }

    /// Returns a setting at the location of this assignment in `code`. If `value` is `None`, the setting's value is a hole.
    pub(super) fn to_setting(&self, code: &Text, value: Option<&str>) -> Setting {
        let written = code.slice().range(self.value_range.clone());
        let value = match value {
            Some(value) if value == written.as_str() => written.to_text(),
            Some(value) => Text::decoded(value, written.span()),
            None => Text::hole(written.span()),
        };
        Setting {
            name: code.slice().range(self.name_range.clone()).to_text(),
            mapped_key: Some(self.key.into()),
            value,
            origin: SettingOrigin::File,
            overridden: Vec::new(),
        }
    }
}

/// Returns all assignments to known client settings, in the order of the code.
pub(super) fn find_assignments(tokens: &CodeTokens<'_>) -> Vec<CodeAssignment> {
    tokens.indices().filter_map(|index| assignment_at(tokens, index)).collect()
}

/// Returns the assignment whose name is the token at `index`.
fn assignment_at(tokens: &CodeTokens<'_>, index: usize) -> Option<CodeAssignment> {
    let (name, kind) = (tokens.text(index), tokens.get(index)?.kind);
    let key = kafka_key(name, kind)?;

    // In `put(name, value)`, the name is a string or a constant such as `SaslConfigs.SASL_MECHANISM`.
    let is_constant = (!name.contains(char::is_lowercase) || name.contains("Config")) && name.contains('_');
    let value = if kind == CodeTokenKind::Quoted || is_constant {
        tokens.assigned_or_paired_value(index)?
    } else {
        tokens.assigned_value(index)?
    };

    // `sasl_mechanism=SASL_MECHANISM` only passes on a constant, whose definition is an assignment of its own.
    if is_constant_for_key(tokens, value, key) {
        return None;
    }
    CodeAssignment::read(tokens, key, index, value)
}

/// Returns `true` if the token at `index` is an upper-case name for `key`.
fn is_constant_for_key(tokens: &CodeTokens<'_>, index: usize, key: &str) -> bool {
    let name = tokens.text(index);
    tokens.get(index).is_some_and(|token| token.kind == CodeTokenKind::Word)
        && !name.contains(char::is_lowercase)
        && kafka_key(name, CodeTokenKind::Word) == Some(key)
}

/// Returns the assignments in KafkaJS's option `sasl: { mechanism: 'plain', username: … }`.
pub(super) fn find_kafkajs_sasl_options(tokens: &CodeTokens<'_>) -> Vec<CodeAssignment> {
    let mut assignments = Vec::new();
    for option in tokens.indices().filter(|index| tokens.text(*index) == "sasl") {
        let Some(object) = tokens.assigned_value(option) else { continue };

        // `sasl: credentials()` may set any of the fields.
        if !tokens.is_symbol(object, '{') {
            for (_, key) in KAFKAJS_SASL_FIELDS {
                assignments.extend(CodeAssignment::with_unknown_value(tokens, key, option, object));
            }
            continue;
        }

        for field in tokens.inside_braces(object) {
            if let Some((_, key)) =
                KAFKAJS_SASL_FIELDS.into_iter().find(|(name, _)| *name == tokens.text(field))
                && let Some(value) = tokens.assigned_value(field)
            {
                assignments.extend(CodeAssignment::read(tokens, key, field, value));
            }
        }
    }
    assignments
}

/// Returns `true` if the code configures several clients, and only some of them have a protocol or credentials.
pub(super) fn has_more_clients_than_logins(tokens: &CodeTokens<'_>, assignments: &[CodeAssignment]) -> bool {
    let client_count = tokens.indices().filter(|index| sets_bootstrap_servers(tokens, *index)).count();

    let count = |key: &str| assignments.iter().filter(|assignment| assignment.key == key).count();
    let login_count = count(PROTOCOL).max(count(MECHANISM)).max(count(USER));
    login_count > 0 && login_count < client_count
}

/// Returns `true` if the token at `index` is a name such as `ProducerConfig.BOOTSTRAP_SERVERS_CONFIG` or `brokers`, and gets a value.
fn sets_bootstrap_servers(tokens: &CodeTokens<'_>, index: usize) -> bool {
    const NAMES: [&str; 3] = ["bootstrapservers", "brokers", "metadatabrokerlist"];

    let name = tokens.text(index).rsplit("Config.").next().unwrap_or_default();
    let name = name.strip_suffix("_CONFIG").unwrap_or(name);
    NAMES.iter().any(|normalised| equals_normalised(name, normalised))
        && tokens.assigned_or_paired_value(index).is_some()
}
