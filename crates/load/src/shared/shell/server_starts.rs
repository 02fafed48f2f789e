//! Works out how the commands that start a server affect its settings, and whether they may get variables from another file.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;

/// Adds `starts` to `node`, and applies their `--override` options. A value is unknown unless all of the commands agree on it.
pub(crate) fn apply_to_node(node: &mut Node, starts: &[&ServerStart]) {
    for start in starts {
        for (key, value) in &start.overrides {
            let all_agree = starts.iter().all(|start| overrides_with(start, key.as_str(), value.as_str()));
            let value = if all_agree { value.clone() } else { Text::hole(value.span()) };
            node.settings.set(Setting::new(key.clone(), value, SettingOrigin::Override));
        }
        node.starts.push((*start).clone());
    }
    node.clear_cache();
}

/// Returns `true` if `start` overrides `key` with the `expected` value.
fn overrides_with(start: &ServerStart, key: &str, expected: &str) -> bool {
    start.override_value(key).is_some_and(|value| value.as_str() == expected)
}

/// Returns `true` if a script sources another file, or a systemd unit has an `EnvironmentFile`, which is parsed as the command `.`.
pub(crate) fn sources_another_file(start: &Script) -> bool {
    start.commands.iter().any(|command| matches!(command.program(), "." | "source"))
}
