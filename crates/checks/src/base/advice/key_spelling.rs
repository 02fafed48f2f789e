//! How advice spells a key for a node: as a property, or as a variable of its image.

use kraftlint_knowledge::image::style;
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::Node;

/// How the user of a node sets `key`: with a variable of its image, or under its own name.
pub(crate) fn spelled(node: &Node, key: &str) -> String {
    let names = || node.settings.iter().filter(|s| s.mapped_key.is_some()).map(|s| s.name.as_str());
    let has_variables = node.entrypoint.is_some() && names().next().is_some();
    if has_variables
        && let Some(style) = style::of_container(node.image.facts, names())
        && let Some(variable) = style.variable_for_key(key, node.versions)
    {
        return variable;
    }
    key.to_owned()
}

/// The variable for `key`, if the user's own script makes keys of the variables with some prefix.
pub(crate) fn for_own_script(node: &Node, key: &str) -> Option<String> {
    let in_capitals = |key: &str| key.to_uppercase().replace('.', "_");
    let mut by_script =
        node.settings.iter().filter(|s| s.origin == SettingOrigin::File && s.mapped_key.is_some());
    let prefix = by_script.find_map(|s| s.name.as_str().strip_suffix(&in_capitals(s.key())))?;
    Some(format!("{prefix}{}", in_capitals(key)))
}
