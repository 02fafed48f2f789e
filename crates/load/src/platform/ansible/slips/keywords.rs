//! Finds misspelt keywords in plays, tasks and the groups of a YAML inventory.
//!
//! Source: `fattributes` of Ansible's classes `Play`, `Task` and `Block`.

use crate::platform::ansible::inventories::GROUP_KEYS;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake};
use kraftlint_reading::jinja::JinjaValue;

/// The keywords of a play whose misspellings are reported.
const PLAY_KEYWORDS: &str = "\
    become become_user environment gather_facts handlers hosts name post_tasks pre_tasks roles serial tags \
    tasks vars vars_files vars_prompt";

/// The keywords of a task whose misspellings are reported. Keywords that resemble the name of a module are left out.
const TASK_KEYWORDS: &str = "\
    become become_user changed_when delegate_to environment failed_when ignore_errors loop loop_control \
    notify register run_once vars when with_items";

/// The keywords whose value is a list of tasks.
const TASK_LIST_KEYWORDS: [&str; 7] =
    ["always", "block", "handlers", "post_tasks", "pre_tasks", "rescue", "tasks"];

/// Adds the misspelt keywords in a `list` of plays or tasks, and in the tasks nested in it, to `mistakes`.
pub(super) fn check_plays_or_tasks(list: &JinjaValue, mistakes: &mut Vec<TemplateMistake>) {
    let JinjaValue::List(_) = list else { return };
    for entry in list.as_list() {
        let keywords = if entry.get("hosts").is_some() { PLAY_KEYWORDS } else { TASK_KEYWORDS };
        mistakes.extend(entry.entries().filter_map(|(key, _)| misspelling(NameKind::Keyword, key, keywords)));
        for tasks in TASK_LIST_KEYWORDS.iter().filter_map(|key| entry.get(key)) {
            check_plays_or_tasks(tasks, mistakes);
        }
    }
}

/// Adds the misspelt keys in the `groups` of a YAML inventory, and in their descendants, to `mistakes`.
pub(super) fn check_groups(groups: &JinjaValue, mistakes: &mut Vec<TemplateMistake>) {
    for (key, value) in groups.entries().flat_map(|(_, group)| group.entries()) {
        mistakes.extend(misspelling(NameKind::KeyOfGroup, key, GROUP_KEYS));
        if key.raw_text() == "children" {
            check_groups(value, mistakes);
        }
    }
}

/// Returns a mistake if `key` is a misspelling of one of the space-separated `keywords`.
fn misspelling(kind: NameKind, key: &JinjaValue, keywords: &str) -> Option<TemplateMistake> {
    let intended = spelling::intended_word(key.as_str()?, keywords)?;
    Some(TemplateMistake::misspelt(kind, key.place()?, key.raw_text(), intended))
}
