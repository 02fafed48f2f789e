//! Misspelt keys of plays, tasks and groups.
//!
//! Source: `fattributes` of the classes `Play`, `Task` and `Block`.

use crate::platform::ansible::inventories::KEYS_OF_GROUP;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake};
use kraftlint_reading::jinja::JinjaValue;

const OF_PLAY: &str = "\
    become become_user environment gather_facts handlers hosts name post_tasks pre_tasks roles serial tags \
    tasks vars vars_files vars_prompt";

/// Those that no module is nearly named like.
const OF_TASK: &str = "\
    become become_user changed_when delegate_to environment failed_when ignore_errors loop loop_control \
    notify register run_once vars when with_items";

const LISTS_OF_TASKS: [&str; 7] =
    ["always", "block", "handlers", "post_tasks", "pre_tasks", "rescue", "tasks"];

/// Adds those in a list of plays or tasks.
pub(super) fn in_list(list: &JinjaValue, found: &mut Vec<TemplateMistake>) {
    let JinjaValue::List(_) = list else { return };
    for entry in list.listed() {
        let known = if entry.get("hosts").is_some() { OF_PLAY } else { OF_TASK };
        found.extend(entry.entries().filter_map(|(key, _)| misspelt(NameKind::Keyword, key, known)));
        for tasks in LISTS_OF_TASKS.iter().filter_map(|key| entry.get(key)) {
            in_list(tasks, found);
        }
    }
}

/// Adds those in the groups of an inventory.
pub(super) fn in_groups(groups: &JinjaValue, found: &mut Vec<TemplateMistake>) {
    for (key, value) in groups.entries().flat_map(|(_, group)| group.entries()) {
        found.extend(misspelt(NameKind::KeyOfGroup, key, KEYS_OF_GROUP));
        if key.source() == "children" {
            in_groups(value, found);
        }
    }
}

fn misspelt(kind: NameKind, key: &JinjaValue, known: &str) -> Option<TemplateMistake> {
    let meant = spelling::meant(key.as_str()?, known)?;
    Some(TemplateMistake::misspelt(kind, key.place()?, key.source(), meant))
}
