//! The effective values that fixes change, one line each.

use super::{Views, plain};
use kraftlint_checks::diagnostic::mask;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope, ConfigType};
use kraftlint_model::diff::effective::{EffectiveChange, EffectiveValue};
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::HOLE;

/// The lines for `changes` between the files `before` and `after`. A value that may be a secret is only reported as changed.
pub(crate) fn changes(changes: &[EffectiveChange], before: &Sources, after: &Sources) -> Vec<String> {
    if changes.is_empty() {
        return vec!["The fixes do not change any effective value".to_owned()];
    }

    let (before, after) = (Views::new(before), Views::new(after));
    let mut lines = vec!["The fixes change these effective values:".to_owned()];
    for EffectiveChange { program, key, before: old, after: new, .. } in changes {
        let what = match (shown(key, old, &before), shown(key, new, &after)) {
            (Some(old), Some(new)) if is_public(key) => format!("{old} -> {new}"),
            _ => "changed".to_owned(),
        };
        lines.push(format!("  {}", plain(&format!("{program}: {key}: {what}").replace(HOLE, "${…}"))));
    }
    lines
}

/// Only keys that Kafka knows are known not to hold a secret.
fn is_public(key: &str) -> bool {
    let own = catalog::strip_listener_prefix(key).map_or(key, |(_, own)| own);
    let mut defs = ConfigScope::ALL.iter().flat_map(|scope| catalog::defs(*scope, own)).peekable();
    let is_known = defs.peek().is_some() || matches!(key, "cluster.id" | "ports");
    is_known && !mask::is_secret_key(key) && defs.all(|def| def.ty != ConfigType::Password)
}

/// `None` if there is a secret in it.
fn shown(key: &str, value: &EffectiveValue, views: &Views<'_>) -> Option<String> {
    let filled = |text: &str| if text.is_empty() { "empty" } else { text }.to_owned();
    Some(match value {
        EffectiveValue::Set(text, span) if views.value(key, text, Some(*span)) != text.as_str() => {
            return None;
        }
        EffectiveValue::Set(text, _) => filled(text),
        EffectiveValue::Default(text) => format!("{} (default)", filled(text)),
        EffectiveValue::Unset => "not set".to_owned(),
        EffectiveValue::Unknown => "unknown".to_owned(),
    })
}
