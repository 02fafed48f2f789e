//! Decides which names and values a plan may print.
//!
//! A plan lists values that nobody asked for, and often ends up in a pull request. It therefore only shows a value
//! that is known not to be a secret.

use super::difference::{DifferenceKind, PrintableValue};
use super::revision::{IndexedRevision, NodeInRevision};
use kraftlint_checks::diagnostic::mask;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope, ConfigType};
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::node_inputs::InputContent;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// Returns the value of a node's setting, variable or container option, or `None` if it may be a secret.
pub(super) fn node_value(
    side: NodeInRevision<'_, '_>,
    kind: DifferenceKind,
    key: &str,
    value: &EffectiveValue,
) -> Option<PrintableValue> {
    if holds_secret(key) {
        return None;
    }
    match value {
        EffectiveValue::Set(text, span) if is_safe_node_value(side, kind, key, text, *span) => {
            Some(PrintableValue::Set(text.clone()))
        }
        EffectiveValue::Set(..) => None,
        EffectiveValue::Default(text) => Some(PrintableValue::Default(text)),
        EffectiveValue::Unset => Some(PrintableValue::Unset),
        EffectiveValue::Unknown => Some(PrintableValue::Unknown),
    }
}

/// Returns `true` if masking leaves `text` as it is.
fn is_safe_node_value(
    side: NodeInRevision<'_, '_>,
    kind: DifferenceKind,
    key: &str,
    text: &str,
    span: Span,
) -> bool {
    // A value such as `${USER}:${PASSWORD}` comes from several places, and any of them may hold a secret.
    let places = match side.written_value(key) {
        Some(value) => value.slice().spans(),
        None => vec![span],
    };
    let is_shown_as = |key| side.secrets().mask_value(key, text, &places) == text;
    // The options of a container, such as its mounts, are only names.
    is_shown_as(key) || kind == DifferenceKind::Runtime && is_shown_as("name")
}

/// Returns the value of the input part `name`, or `None` if it is a file or may be a secret.
pub(super) fn part_value(
    revision: &IndexedRevision<'_>,
    name: &str,
    content: Option<&InputContent>,
) -> Option<PrintableValue> {
    match content {
        None => Some(PrintableValue::Unset),
        Some(InputContent::Object(..)) => Some(PrintableValue::Set("defined".to_owned())),
        Some(InputContent::Values(values))
            if values.iter().all(|value| is_safe_field_value(revision, name, value)) =>
        {
            Some(PrintableValue::Set(Vec::from_iter(values.iter().map(Text::as_str)).join(", ")))
        }
        Some(_) => None,
    }
}

/// Returns `true` if the value of the field at `path` is known not to be a secret.
fn is_safe_field_value(revision: &IndexedRevision<'_>, path: &str, value: &Text) -> bool {
    let text = value.as_str();
    // For example, `env[DB_PASSWORD].value`.
    let is_below_secret = path.split(['.', '[', ']']).any(mask::is_secret_key);
    !is_below_secret
        && !text.contains('\n')
        && revision.secrets.mask_value(path, text, &value.slice().spans()) == text
}

/// Returns the name of an input part, with each word that may be a token masked.
pub(super) fn part_name(name: &str) -> String {
    let mut printable = String::new();
    for piece in name.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        printable.push_str(if mask::is_ordinary(word) { word } else { mask::HIDDEN });
        printable.push_str(piece.strip_prefix(word).unwrap_or_default());
    }
    printable
}

/// Returns `true` if `key` itself is part of a secret. In an env file, a line of a private key looks like a variable.
pub(super) fn is_inside_secret(side: NodeInRevision<'_, '_>, key: &str) -> bool {
    if !catalog::defs(ConfigScope::Server, key).is_empty() {
        return false;
    }
    let Some(span) = side.written_name(key).map(Text::span) else { return false };
    // A key that Bitnami's chart adds is not in the files. Its span is that of its value, which may be a password.
    let is_generated =
        side.model().is_from_bitnami_values(side.node) && !side.sources().text(span).contains(key);
    !is_generated && !side.secrets().overlapping(span.file, span.range()).is_empty()
}

/// Returns `true` if `key` is named like a secret, or has the type `PASSWORD` in Kafka.
pub(super) fn holds_secret(key: &str) -> bool {
    let definitions = catalog::defs(ConfigScope::Server, without_listener(key));
    mask::is_secret_key(key) || definitions.iter().any(|definition| definition.ty == ConfigType::Password)
}

/// Returns `key` without its listener prefix: `ssl.client.auth` for `listener.name.internal.ssl.client.auth`.
pub(super) fn without_listener(key: &str) -> &str {
    catalog::strip_listener_prefix(key).map_or(key, |(_, plain)| plain)
}
