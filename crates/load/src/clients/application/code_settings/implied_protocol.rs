//! Derives `security.protocol` for KafkaJS and sarama, which have separate options for SASL and TLS instead.

use std::ops::Range;

use super::assignments::CodeAssignment;
use super::keys::{MECHANISM, PROTOCOL, SARAMA_SASL_SWITCH};
use super::tokens::CodeTokens;
use crate::shared::prelude::*;

/// A security protocol other than PLAINTEXT that follows from a client's options.
pub(super) struct ImpliedProtocol {
    name: &'static str,
    /// The bytes of the value that enables SASL, or else TLS.
    range: Range<usize>,
}

impl ImpliedProtocol {
    pub(super) fn to_setting(&self, code: &Text) -> Setting {
        let span = code.slice().range(self.range.clone()).span();
        Setting {
            name: Text::decoded(PROTOCOL, span),
            mapped_key: None,
            value: Text::decoded(self.name, span),
            origin: SettingOrigin::File,
            overridden: Vec::new(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Library {
    KafkaJs,
    Sarama,
}

enum Tls {
    Disabled,
    /// TLS is enabled by the value at these bytes.
    Enabled(Range<usize>),
    Unknown,
}

/// Returns the protocol that follows from KafkaJS's `sasl` and `ssl` options, or `None` if it is PLAINTEXT or unknown.
pub(super) fn kafkajs_protocol(
    tokens: &CodeTokens<'_>,
    assignments: &[CodeAssignment],
) -> Option<ImpliedProtocol> {
    if has_unknown_sasl_option(assignments) {
        return None;
    }

    let sasl = assignments.iter().find(|assignment| assignment.key == MECHANISM);
    protocol_from_options(sasl, find_tls(tokens, Library::KafkaJs))
}

/// Returns the protocol that follows from sarama's `Net.SASL.Enable` and `Net.TLS.Enable`. Returns `None` if it is PLAINTEXT or unknown,
/// or if the code does not set `Net.SASL.Enable`.
pub(super) fn sarama_protocol(
    tokens: &CodeTokens<'_>,
    assignments: &[CodeAssignment],
) -> Option<ImpliedProtocol> {
    let switch = assignments.iter().rfind(|assignment| assignment.key == SARAMA_SASL_SWITCH)?;
    if has_unknown_sasl_option(assignments) {
        return None;
    }

    let sasl = (switch.value.as_deref() == Some("true")).then_some(switch);
    protocol_from_options(sasl, find_tls(tokens, Library::Sarama))
}

fn has_unknown_sasl_option(assignments: &[CodeAssignment]) -> bool {
    assignments.iter().any(|assignment| {
        assignment.value.is_none() && matches!(assignment.key, MECHANISM | SARAMA_SASL_SWITCH)
    })
}

/// Returns the protocol for these options, or `None` if it is PLAINTEXT or unknown. `sasl` is the assignment that enables SASL.
fn protocol_from_options(sasl: Option<&CodeAssignment>, tls: Tls) -> Option<ImpliedProtocol> {
    let (name, range) = match (sasl, tls) {
        (Some(sasl), Tls::Enabled(_)) => ("SASL_SSL", sasl.value_range.clone()),
        (Some(sasl), Tls::Disabled) => ("SASL_PLAINTEXT", sasl.value_range.clone()),
        (None, Tls::Enabled(range)) => ("SSL", range),
        (None, Tls::Disabled) | (_, Tls::Unknown) => return None,
    };
    Some(ImpliedProtocol { name, range })
}

/// Reads the library's TLS option. TLS is unknown if the option occurs more than once, or its value is computed or conditional.
fn find_tls(tokens: &CodeTokens<'_>, library: Library) -> Tls {
    let mut options = tokens.indices().filter(|index| match library {
        Library::KafkaJs => tokens.text(*index) == "ssl",
        Library::Sarama => tokens.text(*index).ends_with("Net.TLS.Enable"),
    });
    let Some(option) = options.next() else { return Tls::Disabled };
    if options.next().is_some() {
        return Tls::Unknown;
    }
    // Database clients have an `ssl` option, too.
    if library == Library::KafkaJs && !is_in_kafkajs_options(tokens, option) {
        return Tls::Unknown;
    }

    let Some(value) = tokens.assigned_value(option) else { return Tls::Unknown };
    let Some(token) = tokens.get(value).filter(|token| !tokens.is_conditional(token)) else {
        return Tls::Unknown;
    };
    match tokens.text(value) {
        "true" if tokens.ends_expression(value) => Tls::Enabled(token.range.clone()),
        "false" if tokens.ends_expression(value) => Tls::Disabled,
        // `ssl: { ca: … }`
        "{" if library == Library::KafkaJs => Tls::Enabled(token.range.clone()),
        _ => Tls::Unknown,
    }
}

/// Returns `true` if the token at `index` is in the object of `Kafka({ … })`, or in an object that names the `brokers`.
fn is_in_kafkajs_options(tokens: &CodeTokens<'_>, index: usize) -> bool {
    // With `new Kafka(isProduction ? a : b)`, it is unknown which object the client gets.
    if tokens.code.lines().any(|line| line.contains("Kafka(") && line.contains(" ? ")) {
        return false;
    }

    let Some(open) = tokens.enclosing_brace(index) else { return false };
    // The two tokens before the brace are `Kafka` and `(`.
    let is_constructor_argument = open.checked_sub(2).is_some_and(|callee| tokens.text(callee) == "Kafka");
    is_constructor_argument || tokens.inside_braces(open).any(|inner| tokens.text(inner) == "brokers")
}
