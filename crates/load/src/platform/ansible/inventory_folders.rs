//! Decides which files together are one inventory, and reads them.
//!
//! Files belong together if `ansible.cfg` names them or their folder, or if they share an inventory folder and complement each other.
//! A *stage* is an environment such as `dev` or `prod`.

use super::inventories::{self, IGNORED_SUFFIXES, INVENTORY_FOLDERS, InventoryFile};
use super::inventory::{ALL_GROUP, Inventory, UNGROUPED};
use super::inventory_supplements::{Supplement, classify_supplement};
use super::repository::AnsibleRepository;
use super::{data, ini};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;

/// Files and folders that may be passed to Ansible together.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct InventorySource {
    paths: Vec<String>,
    /// Whether `ansible.cfg` names the paths. Otherwise they are a guess.
    is_configured: bool,
}

/// Reads the inventories that `files` belong to. Inventories without hosts are left out, and any limit that is reached is logged.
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
    // `inventory = prod/brokers.ini` names nothing to merge the file with, so the name of its folder decides below.
    let names_only_this_file = configured == &[file];
    if configured.iter().any(covers_file) && !names_only_this_file {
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
        // An entry with nothing below it is a file.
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
    let mut suffixes =
        IGNORED_SUFFIXES.iter().copied().chain(configured_extensions.iter().map(String::as_str));
    name.starts_with('.')
        || matches!(name, "group_vars" | "host_vars" | "vars_plugins")
        || suffixes.any(|suffix| name.ends_with(suffix))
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
