//! The parts of a finding about a key: its place, its name in the text, and the edit that renames it.

use super::owner::SettingsOwner;
use crate::base::advice::key_spelling::for_own_script;
use crate::base::prelude::*;
use kraftlint_knowledge::image::style;
use kraftlint_reading::text::Edit;

/// A finding about a setting's key.
pub(super) fn at(code: crate::base::diagnostic::Code, setting: &Setting, message: String) -> Finding {
    Finding::at(code, setting.name.slice(), message).key(setting.key())
}

/// The key as the file has it. For a variable: its name, then the key.
pub(super) fn shown(setting: &Setting) -> String {
    match &setting.mapped_key {
        Some(key) => format!("{} ({key})", setting.name),
        None => setting.key().to_owned(),
    }
}

/// The edit that gives a setting another key, if there is one: to a property's key, or to a variable's name.
pub(super) fn rename(owner: &SettingsOwner<'_>, setting: &Setting, key: &str) -> Option<Edit> {
    // It would not be read either.
    let is_overruled = key == "log.dir" && owner.settings.get("log.dirs").is_some();
    // One letter apart, but either may be meant.
    let swaps =
        |from: &str, to: &str| setting.key().split('.').zip(key.split('.')).any(|words| words == (from, to));
    let is_guess =
        swaps("ssl", "sasl") || swaps("sasl", "ssl") || !catalog::units::states_unit(setting.key(), key);
    if owner.settings.get(key).is_some() || is_overruled || is_guess {
        return None;
    }

    let name = &setting.name;
    if setting.mapped_key.is_some()
        && let Some(node) = owner.node
    {
        let names = std::iter::once(name.as_str());
        let style = style::of_container(node.image.facts, names).unwrap_or(style::default_convention());
        let new = match for_own_script(node, key) {
            // It is not known how the script spells these signs.
            Some(_) if key.contains(['_', '-']) => return None,
            Some(variable) => variable,
            None => style.variable_for_key(key, node.versions)?,
        };
        return name.edit(0..name.as_str().len(), &new);
    }
    name.edit(0..name.as_str().len(), key)
}

/// For an unknown key that `edit` corrects.
pub(super) fn help_to_rename(edit: &Edit) -> String {
    format!("Rename it to {}, or remove it. Kafka silently ignores unknown keys.", edit.replacement)
}
