//! What the commands that start a server change in its settings.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;

/// Applies the overrides with which a node is started. If they differ between commands, the value is unknown.
pub(crate) fn change(node: &mut Node, starts: &[&ServerStart]) {
    for start in starts {
        for (key, value) in &start.overrides {
            let same = |other: &&ServerStart| {
                other.value(key.as_str()).is_some_and(|v| v.as_str() == value.as_str())
            };
            let value = if starts.iter().all(same) { value.clone() } else { Text::hole(value.span()) };
            node.settings.set(Setting::new(key.clone(), value, SettingOrigin::Override));
        }
        node.starts.push((*start).clone());
    }
    node.forget_answers();
}

/// Does a unit or a script get variables from another file?
pub(crate) fn reads_variables(start: &Script) -> bool {
    start.commands.iter().any(|command| matches!(command.program(), "." | "source"))
}
