//! Decides which files together are one inventory, and reads them.
//!
//! Files belong together if `ansible.cfg` names them or their folder, or if they share an inventory folder and complement each other.
//! A *stage* is an environment such as `dev` or `prod`.

use super::inventories::{self, GROUP_KEYS, INVENTORY_FOLDERS, InventoryFile};
use super::inventory::{ALL_GROUP, Inventory, UNGROUPED};
use super::repository::AnsibleRepository;
use super::{data, followed, ini};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::budget::Budget;

/// The suffixes of the files that Ansible skips in an inventory folder, separated by spaces.
const IGNORED_SUFFIXES: &str = ".pyc .pyo .swp .bak ~ .rpm .md .txt .rst .orig .cfg .retry";

/// Files and folders that may be passed to Ansible together.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct InventorySource {
    paths: Vec<String>,
    /// Whether `ansible.cfg` names the paths. Otherwise they are a guess.
    is_configured: bool,
}

/// What a file next to an inventory adds to it.
enum Supplement {
    Hosts(InventoryFile),
    /// Variables, or groups of groups.
    Variables(InventoryFile),
    /// The plugin `constructed`, which makes groups and variables for the hosts of other files.
    Constructed,
    /// Another plugin, a script, or a file that is encrypted or unreadable.
    Dynamic,
}

/// Reads the inventories that `files` belong to. Inventories without hosts are left out.
pub(super) fn read_inventories(
    repository: &mut AnsibleRepository<'_, '_>,
    files: &[InventoryFile],
) -> Vec<Inventory> {
    let mut files_by_source = Groups::default();
    for file in files {
        files_by_source.add(source_of(repository, file), *file);
    }

    let budget = Budget::shared_by(files.len());
    let mut inventories = Vec::new();
    for (source, files) in files_by_source {
        let outcome = budget.run_part(|| read_source(repository, &source, &files, &budget));
        let gaps = files.iter().filter_map(|file| inventories::gap_for_limit(&outcome, file.anchor));
        repository.reader.log.left_out.extend(gaps);
        if let Ok((source_inventories, _)) = outcome {
            inventories.extend(source_inventories);
        }
    }
    inventories.retain(has_hosts);
    inventories
}

/// Returns the paths with which `inventory_file` is probably passed to Ansible: those in `ansible.cfg`, its folder, or only itself.
fn source_of(repository: &AnsibleRepository<'_, '_>, inventory_file: &InventoryFile) -> InventorySource {
    let file = repository.reader.sources.name(inventory_file.anchor.file);
    let folder = path::parent(file);

    // If the configured folder has files such as `prod.ini` and `dev.ini`, one of them is chosen on the command line.
    let configured = &repository.config(folder).inventory;
    let covers_file =
        |entry: &String| entry == file || (path::is_below(file, entry) && !names_stage_below(file, entry));
    if configured.iter().any(covers_file) && configured != &[file] {
        return InventorySource { paths: configured.clone(), is_configured: true };
    }

    let is_folder_one_inventory = is_stage_folder(folder)
        || (INVENTORY_FOLDERS.contains(&path::file_name(folder)) && !names_stage_below(file, folder));
    let path = if is_folder_one_inventory { folder } else { file };
    InventorySource { paths: vec![path.to_owned()], is_configured: false }
}

/// Returns `true` for a folder such as `prod` or `inventories/eu`.
fn is_stage_folder(folder: &str) -> bool {
    by_name::is_stage(path::file_name(folder))
        || INVENTORY_FOLDERS.contains(&path::file_name(path::parent(folder)))
}

/// Returns `true` if the part of the path `file` that follows `folder` contains the name of a stage.
fn names_stage_below(file: &str, folder: &str) -> bool {
    file.get(folder.len()..).is_some_and(|rest| rest.split(['/', '.', '-', '_']).any(by_name::is_stage))
}

fn has_hosts(inventory: &Inventory) -> bool {
    inventory.groups.get(ALL_GROUP).is_some_and(|all| !all.hosts.is_empty())
}

/// Reads `source` as one inventory if its files belong together, and otherwise each of the `host_files` on its own.
fn read_source(
    repository: &mut AnsibleRepository<'_, '_>,
    source: &InventorySource,
    host_files: &[InventoryFile],
    budget: &Budget,
) -> Vec<Inventory> {
    let separate =
        host_files.iter().filter_map(|file| parse_files(repository.reader, &[*file], file.anchor, budget));
    let separate = Vec::from_iter(separate.filter(has_hosts));
    let Some(place) = separate.first().map(|first| first.place) else { return separate };
    if !source.is_configured && !belong_together(&separate, &repository.reader.sources) {
        return separate;
    }

    match read_merged(repository, source, host_files, place, budget) {
        Some(merged) => vec![merged],
        None => separate,
    }
}

/// Reads all files of `source` as one inventory. Returns `None` if there is nothing to merge, or if the result is invalid or has no hosts.
fn read_merged(
    repository: &mut AnsibleRepository<'_, '_>,
    source: &InventorySource,
    host_files: &[InventoryFile],
    place: Span,
    budget: &Budget,
) -> Option<Inventory> {
    let mut files = Vec::new();
    let mut is_dynamic = false;
    for name in list_files(repository, source) {
        let file_id = repository.reader.sources.find(&name);
        if let Some(file) = host_files.iter().find(|file| Some(file.anchor.file) == file_id) {
            files.push(*file);
            continue;
        }
        // A file such as `inventory/prod.ini` belongs to a single stage.
        if source.paths.iter().any(|folder| path::is_below(&name, folder) && names_stage_below(&name, folder))
        {
            continue;
        }
        // Unless `ansible.cfg` says otherwise, another file with hosts or a dynamic one may be a separate inventory.
        match classify_supplement(repository.reader, &name) {
            Some(Supplement::Variables(file)) => files.push(file),
            Some(Supplement::Hosts(file)) if source.is_configured => files.push(file),
            Some(Supplement::Constructed) => is_dynamic = true,
            Some(Supplement::Dynamic) if source.is_configured => is_dynamic = true,
            _ => {}
        }
    }
    if files.len() <= 1 && !is_dynamic {
        return None;
    }

    let mut merged = parse_files(repository.reader, &files, place, budget).filter(has_hosts)?;
    merged.folders =
        source.paths.iter().map(|entry| variables_folder(repository, entry).to_owned()).collect();
    merged.is_dynamic = is_dynamic;
    Some(merged)
}

/// Returns the folder that has the `group_vars` and `host_vars` for `entry`, which is an inventory file or folder.
fn variables_folder<'p>(repository: &AnsibleRepository<'_, '_>, entry: &'p str) -> &'p str {
    let is_folder = repository.files_below(entry).next().is_some();
    if is_folder { entry } else { path::parent(entry) }
}

/// Returns `true` if `parts`, which were each read from one file of a folder, complement each other and are not alternatives.
///
/// They do if they fill different groups and are numbered or in a stage's folder, or if they are numbered and only the first adds hosts.
fn belong_together(parts: &[Inventory], sources: &Sources) -> bool {
    let [first, _, ..] = parts else { return true };
    let paths = || parts.iter().map(|part| sources.name(part.place.file));
    // Names such as `10-hosts` and `20-overrides` set the order in which Ansible merges the files.
    let are_numbered = paths().all(|file| path::file_name(file).starts_with(|c: char| c.is_ascii_digit()));

    let may_be_split = are_numbered || paths().all(|file| is_stage_folder(path::parent(file)));
    if may_be_split && have_distinct_groups(parts) {
        return true;
    }

    let mut hosts = parts.iter().flat_map(|part| &part.hosts);
    are_numbered && hosts.all(|host| first.host_index(host.name.as_str()).is_some())
}

/// Returns `true` if no two of the `parts` list hosts for the same group. Groups that have children are ignored.
fn have_distinct_groups(parts: &[Inventory]) -> bool {
    let mut names = HashSet::default();
    let user_groups = parts.iter().flat_map(|part| part.groups.iter().skip(UNGROUPED + 1));
    let mut leaf_groups = user_groups.filter(|group| !group.hosts.is_empty() && group.children.is_empty());
    leaf_groups.all(|group| names.insert(group.name.as_str()))
}

/// Returns the files of `source` in the order in which Ansible reads them. Subfolders are only included for a configured source.
fn list_files(repository: &AnsibleRepository<'_, '_>, source: &InventorySource) -> Vec<String> {
    let mut all_files = Vec::new();
    for entry in &source.paths {
        let config = repository.config(entry);
        let mut files = Vec::from_iter(repository.files_below(entry).cloned());
        if files.is_empty() {
            all_files.push(entry.clone());
            continue;
        }

        files.retain(|file| source.is_configured || path::parent(file) == entry);
        files.retain(|file| {
            let relative_path = file.get(entry.len()..).unwrap_or_default();
            !relative_path.split('/').any(|name| is_skipped_by_ansible(name, &config.ignored_extensions))
        });
        files.retain(|file| !by_name::is_sample(file));
        files.order_by(|a, b| path::compare_by_folder(a, b));
        all_files.append(&mut files);
    }
    all_files
}

/// Returns `true` if Ansible skips a file or folder with this `name` when it reads an inventory folder.
fn is_skipped_by_ansible(name: &str, configured_extensions: &[String]) -> bool {
    let mut suffixes = IGNORED_SUFFIXES.split(' ').chain(configured_extensions.iter().map(String::as_str));
    name.starts_with('.')
        || matches!(name, "group_vars" | "host_vars" | "vars_plugins")
        || suffixes.any(|suffix| name.ends_with(suffix))
}

/// Returns what the file `name` adds to the inventory next to it, or `None` if it is not an inventory source.
fn classify_supplement(reader: &mut Reader<'_>, name: &str) -> Option<Supplement> {
    let Ok(content) = reader.content(name) else { return Some(Supplement::Dynamic) };
    let text = content.bytes();
    if let Some(plugin) = code_lines(text).find(|line| line.starts_with("plugin:")) {
        return Some(if plugin.contains("constructed") {
            Supplement::Constructed
        } else {
            Supplement::Dynamic
        });
    }
    // An encrypted file such as `vault.yml` only holds secrets, but any other may hold hosts.
    if text.starts_with(b"#!") || (text.starts_with(b"$ANSIBLE_VAULT") && !data::is_secrets_file(name)) {
        return Some(Supplement::Dynamic);
    }

    let is_yaml = contains_any_word(text, &["vars:", "hosts:", "children:"]);
    if !is_yaml && !looks_like_ini(text) {
        return None;
    }

    let file = reader.open(name).ok()?;
    let lists_hosts = if is_yaml {
        if !has_only_yaml_groups(reader, file) {
            return None;
        }
        contains_any_word(text, &[" hosts:"])
    } else {
        let may_list_hosts = |line: &str| !line.ends_with(":vars]") && !line.ends_with(":children]");
        // The first line is a header, or else an ungrouped host.
        may_list_hosts(code_lines(text).next()?)
            || code_lines(text).any(|line| line.starts_with('[') && may_list_hosts(line))
    };
    let file = InventoryFile { anchor: Span::new(file, 0..0), is_yaml };
    Some(if lists_hosts { Supplement::Hosts(file) } else { Supplement::Variables(file) })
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
    !entries.is_empty() && entries.iter().all(|(key, _)| followed::contains_word(GROUP_KEYS, key.raw_text()))
}

/// Parses `files` into one inventory, which `place` represents. Returns `None` if a file is invalid or a limit is reached.
fn parse_files(
    reader: &mut Reader<'_>,
    files: &[InventoryFile],
    place: Span,
    budget: &Budget,
) -> Option<Inventory> {
    let mut inventory = Inventory::new(files.iter().map(|file| file.anchor.file).collect(), place);
    inventory.folders.push(path::parent(reader.sources.name(place.file)).to_owned());

    for file in files {
        if file.is_yaml {
            let groups = data::read_yaml(reader, file.anchor.file);
            for (name, contents) in groups.entries() {
                inventory.add_yaml_group(name, contents, budget)?;
            }
        } else {
            ini::read_into(reader, file.anchor.file, &mut inventory, budget)?;
        }
    }
    inventory.finish(budget)
}
