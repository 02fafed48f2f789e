//! Recognises playbooks, and chooses the ones to simulate.

use super::repository::{AnsibleRepository, PlaybookGoal};
use super::{inventories, plays};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;

/// Words in the names of playbooks that set up a cluster.
const SETUP_WORDS: [&str; 6] = ["site", "main", "deploy", "install", "setup", "playbook"];

/// Words in the names of playbooks that change an existing cluster.
const MAINTENANCE_WORDS: [&str; 8] =
    ["upgrade", "update", "restart", "remove", "uninstall", "rm", "scale", "rollback"];

/// The `hosts` key of a play is indented by at most this many columns.
const MAX_HOSTS_COLUMN: usize = 4;

/// Returns `true` if a YAML file is a list of plays, even if it has a syntax error.
pub(super) fn is_playbook(reader: &Reader<'_>, file: FileId) -> bool {
    // Searching the text rules out most files without parsing them.
    if !inventories::mentions_hosts_key(reader, file) && !reader.mentions(file, &["import_playbook"]) {
        return false;
    }
    let tree = reader.yaml(file);
    has_play(&tree) || is_broken_playbook(&tree)
}

fn has_play(tree: &YamlTree) -> bool {
    let Some(root) = tree.documents().first() else { return false };
    let entries = tree.items(*root).iter().flat_map(|play| tree.entries(*play));
    entries
        .filter_map(|entry| tree.str(entry.key))
        .any(|key| key == "hosts" || key.ends_with("import_playbook"))
}

/// Returns `true` for a list with a syntax error and a `hosts:` line, which the parser may not have reached.
fn is_broken_playbook(tree: &YamlTree) -> bool {
    let mut lines = tree.source().lines().filter(|line| !line.trim_start().starts_with('#'));
    tree.documents().first().is_some_and(|root| tree.is_sequence(*root))
        && yaml_mistakes::syntax_error(tree).is_some()
        && lines.any(|line| line.find("hosts:").is_some_and(|column| column <= MAX_HOSTS_COLUMN))
}

/// Returns the `playbooks` that may set up `goal`, without those that another such playbook imports.
///
/// The likeliest entry point comes first: `site.yml` before `kafka.yml`, and both before `upgrade.yml`.
pub(super) fn entry_points<'p>(
    repository: &mut AnsibleRepository<'_, '_>,
    goal: PlaybookGoal,
    playbooks: &[&'p str],
) -> Vec<&'p str> {
    let mut entry_points = playbooks.to_vec();
    entry_points.retain(|playbook| repository.playbook_may_set_up(goal, playbook));

    let mut imported = HashSet::default();
    for playbook in &entry_points {
        let entries = repository.read_yaml(playbook);
        let imports = entries.as_list().iter().filter_map(|entry| plays::imported_playbook(entry, playbook));
        imported.extend(imports.filter(|import| import != playbook));
    }
    entry_points.retain(|playbook| !imported.contains(*playbook));

    entry_points.order_by_key(|playbook| {
        let is_maintenance = name_has_word(playbook, &MAINTENANCE_WORDS);
        let is_setup = name_has_word(playbook, &SETUP_WORDS);
        (is_maintenance, !is_setup, !kafka_signs::mentions_kafka_or_kraft(playbook), playbook.len())
    });
    entry_points
}

fn name_has_word(file: &str, words: &[&str]) -> bool {
    path::file_name(file).split(['.', '-', '_']).any(|word| words.contains(&word))
}
