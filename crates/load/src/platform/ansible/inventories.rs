//! Finds the files that are Ansible inventories. An inventory may have any name, so names only preselect files and the contents decide.

use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, mentions_kafka_or_kraft};
use crate::shared::yaml::yaml_mistakes;
use kraftlint_knowledge::spelling;
use kraftlint_reading::budget::{BudgetLimit, over_limit_gap};
use kraftlint_reading::yaml::NodeId;

/// The names of the folders in which inventories are usually kept.
pub(crate) const INVENTORY_FOLDERS: [&str; 3] = ["inventory", "inventories", "environments"];

/// The suffixes of the files that Ansible skips in an inventory folder.
pub(super) const IGNORED_SUFFIXES: &[&str] =
    &[".pyc", ".pyo", ".swp", ".bak", "~", ".rpm", ".md", ".txt", ".rst", ".orig", ".cfg", ".retry"];

/// The extensions of YAML inventories and variable files, unless `yaml_valid_extensions` sets others.
pub(super) const DEFAULT_YAML_EXTENSIONS: &[&str] = &[".yml", ".yaml", ".json"];

/// The keys that a group may have in a YAML inventory, separated by spaces as [`spelling::intended_word`] expects.
pub(super) const GROUP_KEYS: &str = "children hosts vars";

/// A file that is an inventory, or a part of one.
#[derive(Clone, Copy)]
pub(super) struct InventoryFile {
    /// The location that represents the file: its group for Kafka, or else its first group or line.
    pub(super) anchor: Span,
    /// Whether the format is YAML rather than INI.
    pub(super) is_yaml: bool,
}

/// Returns all files that look like an inventory, sorted by path.
pub(super) fn find_inventory_files(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> Vec<InventoryFile> {
    let mut inventories = find_ini_inventories(reader, candidates);

    for (candidate, file) in candidates {
        if candidate.role != Role::Yaml || !mentions_hosts_key(reader, *file) {
            continue;
        }
        let tree = reader.yaml(*file);
        let anchor = yaml_anchor(&tree).or_else(|| broken_yaml_anchor(reader.sources.name(*file), &tree));
        inventories.extend(anchor.map(|anchor| InventoryFile { anchor, is_yaml: true }));
    }

    inventories.order_by_key(|inventory| reader.sources.name(inventory.anchor.file));
    inventories
}

/// Returns the INI inventories that git does not ignore, among the listed files and those that the user has named.
fn find_ini_inventories(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<InventoryFile> {
    let files = reader.files;
    let listed = files.listed(&|name| matches!(by_name::extension(name), "" | "cfg") || has_ini_name(name));
    let named_by_user = candidates
        .iter()
        .filter(|(candidate, _)| candidate.named && has_ini_name(path::file_name(&candidate.path)))
        .map(|(candidate, _)| &candidate.path);

    let mut inventories = Vec::new();
    for name in distinct(listed.iter().chain(named_by_user).filter(|name| may_be_ini_inventory(name))) {
        if let Ok(content) = reader.content(name)
            && let Some(anchor) = ini_anchor(name, content.bytes())
            && !files.is_ignored(name)
            && let Ok(file) = reader.open(name)
        {
            inventories.push(InventoryFile { anchor: Span::new(file, anchor), is_yaml: false });
        }
    }
    inventories
}

/// Returns the gap to report if the work on the inventory at `place` has reached a limit. `outcome` is the result of `Budget::run_part`.
pub(super) fn gap_for_limit<T>(
    outcome: &Result<(T, Option<BudgetLimit>), BudgetLimit>,
    place: Span,
) -> Option<InputGap> {
    match outcome {
        Ok((_, None)) => None,
        Ok((_, Some(limit))) => {
            Some(over_limit_gap(limit, place, "this Ansible inventory was only checked in part"))
        }
        Err(limit) => Some(over_limit_gap(limit, place, "this Ansible inventory was not checked")),
    }
}

/// Returns `true` if `file` contains `hosts:` without a `_` before it. This rules out Compose files with `extra_hosts:` without parsing.
pub(super) fn mentions_hosts_key(reader: &Reader<'_>, file: FileId) -> bool {
    let bytes = reader.sources.file(file).bytes();
    memchr::memmem::find_iter(bytes, b"hosts:")
        .any(|start| !bytes.get(..start).is_some_and(|before| before.ends_with(b"_")))
}

/// Returns `true` for a file name such as `kafka.ini` or `hosts.prod`.
fn has_ini_name(name: &str) -> bool {
    let extension = by_name::extension(name);
    if matches!(extension, "ini" | "inv" | "inventory" | "hosts") {
        return true;
    }
    let has_inventory_prefix = name.starts_with("hosts.") || name.starts_with("inventory.");
    has_inventory_prefix && !matches!(extension, "yml" | "yaml" | "sh" | "py" | "md")
}

fn may_be_ini_inventory(file: &str) -> bool {
    has_ini_name(path::file_name(file)) || has_typical_path(file)
}

/// Returns `true` if the path is typical of an inventory, such as `inventories/eu/kafka` or `dev.ini`.
pub(super) fn has_typical_path(file: &str) -> bool {
    by_name::is_stage(path::file_name(file).trim_end_matches(".ini"))
        || contains_any(file, &["inventor", "hosts", "prod", "stag"])
}

/// Returns `true` if the file is called `hosts` or `inventory`, with any extension.
fn has_standard_name(file: &str) -> bool {
    matches!(path::file_name(file).split('.').next(), Some("hosts" | "inventory"))
}

/// Returns the range of the `[group]` for Kafka, or else of the first one. Returns `None` if `text` is not an INI inventory.
///
/// In an inventory, a header is followed by a host, whereas other INI files have `key = value` there. A file with a standard name
/// may have mistakes, and needs no group: its first host is returned instead, unless the line is just `localhost`.
fn ini_anchor(file: &str, text: &[u8]) -> Option<Range<usize>> {
    let has_standard_name = has_standard_name(file);
    // A header is required for this, because `/etc/hosts` has a standard name and lines such as `10.0.0.1 kafka1`.
    let allows_mistakes =
        has_standard_name && kafka_signs::lines(text).any(|line| line.text.starts_with('['));
    let is_header = |line: &str| line.starts_with('[') && (has_standard_name || line.ends_with(']'));

    let header = kafka_signs::lines(text)
        .zip(kafka_signs::lines(text).skip(1))
        .filter(|(line, next)| is_header(line.text) && is_host_line(next.text, allows_mistakes))
        .min_by_key(|(line, _)| !mentions_kafka_or_kraft(line.text));
    if let Some((line, _)) = header {
        return Some(line.range_of(line.text));
    }

    let first_line = kafka_signs::lines(text).next()?;
    let starts_with_host = is_host_line(first_line.text, allows_mistakes) && first_line.text != "localhost";
    if !has_standard_name || !starts_with_host {
        return None;
    }
    Some(first_line.range_of(first_line.text.split_whitespace().next()?))
}

/// Returns `true` for a line such as `kafka1` or `kafka1 id=1`. With `allows_mistakes`, the second word may lack its `=`.
fn is_host_line(line: &str, allows_mistakes: bool) -> bool {
    let mut words = line.split_whitespace();
    let Some(host) = words.next() else { return false };
    if host.contains('=') || host.starts_with('[') || host.ends_with(':') {
        return false;
    }

    let Some(variable) = words.next() else { return true };
    match variable.find('=') {
        Some(name_length) => name_length > 0,
        None => allows_mistakes,
    }
}

/// Returns the location of the top-level group for Kafka, or else of the first one. Returns `None` if `tree` is not a YAML inventory.
fn yaml_anchor(tree: &YamlTree) -> Option<Span> {
    let entries = tree.entries(*tree.documents().first()?);
    let groups = entries.into_iter().filter(|entry| is_yaml_group(tree, entry.value));
    let group = groups.min_by_key(|group| !tree.str(group.key).is_some_and(mentions_kafka_or_kraft))?;
    Some(tree.span(group.key))
}

/// Returns `true` if `key` is one of the [`GROUP_KEYS`].
pub(super) fn is_group_key(key: &str) -> bool {
    GROUP_KEYS.split(' ').any(|group_key| group_key == key)
}

/// Returns `true` if `node` has a mapping under `hosts` or `children`, and only has the keys of a group or misspellings of them.
fn is_yaml_group(tree: &YamlTree, node: NodeId) -> bool {
    let mut has_members = false;
    for entry in tree.entries(node) {
        match tree.str(entry.key).unwrap_or_default() {
            "hosts" | "children" => has_members |= tree.is_mapping(entry.value),
            "vars" => {}
            key if spelling::intended_word(key, GROUP_KEYS).is_some() => {}
            _ => return false,
        }
    }
    has_members
}

/// Returns the first line of a file such as `hosts.yml` that starts with a key, but has a syntax error.
fn broken_yaml_anchor(file: &str, tree: &YamlTree) -> Option<Span> {
    let line = kafka_signs::lines(tree.source().as_bytes()).find(|line| line.text != "---")?;
    let is_broken_inventory =
        has_standard_name(file) && line.text.ends_with(':') && yaml_mistakes::syntax_error(tree).is_some();
    is_broken_inventory.then(|| Span::new(tree.file(), line.range_of(line.text)))
}
