//! Recognises what a further file in an inventory folder adds to the inventory: hosts, variables or a plugin.

use super::data;
use super::inventories::{self, InventoryFile};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// What a file next to an inventory adds to it.
pub(super) enum Supplement {
    Hosts(InventoryFile),
    /// Variables, or groups of groups.
    Variables(InventoryFile),
    /// The plugin `constructed`, which makes groups and variables for the hosts of other files.
    Constructed,
    /// Another plugin, a script, or a file that is encrypted or unreadable.
    Dynamic,
}

/// Returns what the file `name` adds to the inventory next to it, or `None` if it is not an inventory source.
pub(super) fn classify_supplement(reader: &mut Reader<'_>, name: &str) -> Option<Supplement> {
    let Ok(content) = reader.content(name) else { return Some(Supplement::Dynamic) };
    let text = content.bytes();
    if let Some(plugin) = code_lines(text).find(|line| line.starts_with("plugin:")) {
        return Some(if plugin.contains("constructed") {
            Supplement::Constructed
        } else {
            Supplement::Dynamic
        });
    }

    let is_script = text.starts_with(b"#!");
    // An encrypted file such as `vault.yml` only holds secrets, but any other may hold hosts.
    let may_have_encrypted_hosts = text.starts_with(b"$ANSIBLE_VAULT") && !data::is_secrets_file(name);
    if is_script || may_have_encrypted_hosts {
        return Some(Supplement::Dynamic);
    }

    let is_yaml = contains_any_word(text, &["vars:", "hosts:", "children:"]);
    if !is_yaml && !looks_like_ini(text) {
        return None;
    }
    let file = reader.open(name).ok()?;
    if is_yaml && !has_only_yaml_groups(reader, file) {
        return None;
    }

    let lists_hosts = if is_yaml { yaml_lists_hosts(text) } else { ini_lists_hosts(text)? };
    let file = InventoryFile { anchor: Span::new(file, 0..0), is_yaml };
    Some(if lists_hosts { Supplement::Hosts(file) } else { Supplement::Variables(file) })
}

/// Returns `true` if the YAML `text` has an indented `hosts` key. The space rules out a variable such as `extra_hosts:`.
fn yaml_lists_hosts(text: &[u8]) -> bool {
    contains_any_word(text, &[" hosts:"])
}

/// Returns whether the INI `text` has an ungrouped host or a section for hosts, or `None` if it only has comments and empty lines.
fn ini_lists_hosts(text: &[u8]) -> Option<bool> {
    let may_list_hosts = |line: &str| !line.ends_with(":vars]") && !line.ends_with(":children]");
    // The first line is a header, or else an ungrouped host.
    let first_line = code_lines(text).next()?;
    Some(
        may_list_hosts(first_line)
            || code_lines(text).any(|line| line.starts_with('[') && may_list_hosts(line)),
    )
}

/// Returns the lines of `text` that are neither empty nor comments.
fn code_lines(text: &[u8]) -> impl Iterator<Item = &str> {
    kafka_signs::lines(text).map(|line| line.text)
}

/// Returns `true` if `text` has a section header, or only lines such as `kafka1 id=1`.
fn looks_like_ini(text: &[u8]) -> bool {
    let is_assignment = |word: &str| word.find('=').is_some_and(|name_length| name_length > 0);
    code_lines(text).any(|line| line.starts_with('[') && line.ends_with(']'))
        || code_lines(text).all(|line| line.split_whitespace().nth(1).is_some_and(is_assignment))
}

/// Returns `true` if the second level of the YAML `file` has keys, and all of them are keys of a group.
fn has_only_yaml_groups(reader: &mut Reader<'_>, file: FileId) -> bool {
    let groups = data::read_yaml(reader, file);
    let entries = Vec::from_iter(groups.entries().flat_map(|(_, group)| group.entries()));
    !entries.is_empty() && entries.iter().all(|(key, _)| inventories::is_group_key(key.raw_text()))
}
