//! Which files are one inventory.
//!
//! They are if `ansible.cfg` names them or their folder, or if they share an inventory folder and complement each other.

use super::inventories::{self, FOLDERS, InventoryFile, KEYS_OF_GROUP};
use super::inventory::{ALL, Inventory, UNGROUPED};
use super::repository::AnsibleRepository;
use super::{data, followed, ini};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::budget::Budget;

/// Ansible leaves these out of a folder.
const IGNORED_ENDINGS: &str = ".pyc .pyo .swp .bak ~ .rpm .md .txt .rst .orig .cfg .retry";

/// Files and folders that may be passed to Ansible together.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Source {
    paths: Vec<String>,
    /// `ansible.cfg` says so.
    is_named: bool,
}

/// What a file beside an inventory adds to it.
enum Part {
    Hosts(InventoryFile),
    /// Variables, or groups of groups.
    Variables(InventoryFile),
    /// The plugin `constructed`, which makes groups and variables for the hosts of other files.
    Constructed,
    /// Another plugin, a script or an encrypted file.
    Dynamic,
}

/// Reads the inventories that the `found` files belong to.
pub(super) fn read(repository: &mut AnsibleRepository<'_, '_>, found: &[InventoryFile]) -> Vec<Inventory> {
    let mut by_source = Groups::default();
    for one in found {
        by_source.add(source_of(repository, one), *one);
    }

    let (budget, mut all) = (Budget::shared_by(found.len()), Vec::new());
    for (source, files) in by_source {
        let outcome = budget.part(|| of_source(repository, &source, &files, &budget));
        let left_out = files.iter().filter_map(|one| inventories::left_out(&outcome, one.sign));
        repository.reader.log.left_out.extend(left_out);
        all.extend(outcome.map(|(inventories, _)| inventories).unwrap_or_default());
    }
    all.retain(has_hosts);
    all
}

fn source_of(repository: &AnsibleRepository<'_, '_>, found: &InventoryFile) -> Source {
    let file = repository.reader.sources.name(found.sign.file);
    let folder = path::parent(file);
    let named = &repository.config(folder).inventory;
    // Whoever keeps stages in the default folder chooses one on the command line.
    let has_it = |one: &String| one == file || (path::is_below(file, one) && !names_stage(file, one));
    if named.iter().any(has_it) && named != &[file] {
        return Source { paths: named.clone(), is_named: true };
    }

    let is_folder = is_for_one_stage(folder)
        || (FOLDERS.contains(&path::file_name(folder)) && !names_stage(file, folder));
    Source { paths: vec![if is_folder { folder } else { file }.to_owned()], is_named: false }
}

fn is_for_one_stage(folder: &str) -> bool {
    by_name::is_stage(path::file_name(folder)) || FOLDERS.contains(&path::file_name(path::parent(folder)))
}

fn names_stage(file: &str, folder: &str) -> bool {
    file.get(folder.len()..).is_some_and(|rest| rest.split(['/', '.', '-', '_']).any(by_name::is_stage))
}

fn has_hosts(inventory: &Inventory) -> bool {
    inventory.groups.get(ALL).is_some_and(|all| !all.hosts.is_empty())
}

fn of_source(
    repository: &mut AnsibleRepository<'_, '_>,
    source: &Source,
    found: &[InventoryFile],
    budget: &Budget,
) -> Vec<Inventory> {
    let each = found.iter().filter_map(|one| of_files(repository.reader, &[*one], one.sign, budget));
    let each = Vec::from_iter(each.filter(has_hosts));
    let Some(place) = each.first().map(|first| first.place) else { return each };
    if !source.is_named && !belong_together(&each, &repository.reader.sources) {
        return each;
    }

    let (mut files, mut is_open) = (Vec::new(), false);
    for name in files_of(repository, source) {
        let file = repository.reader.sources.find(&name);
        if let Some(one) = found.iter().find(|one| Some(one.sign.file) == file) {
            files.push(*one);
            continue;
        }
        if source.paths.iter().any(|folder| path::is_below(&name, folder) && names_stage(&name, folder)) {
            continue;
        }
        match (part(repository.reader, &name), source.is_named) {
            (Some(Part::Variables(one)), _) | (Some(Part::Hosts(one)), true) => files.push(one),
            (Some(Part::Constructed), _) | (Some(Part::Dynamic), true) => is_open = true,
            _ => {}
        }
    }
    if files.len() <= 1 && !is_open {
        return each;
    }

    let Some(mut whole) = of_files(repository.reader, &files, place, budget).filter(has_hosts) else {
        return each;
    };
    let folder = |one: &String| match repository.below(one).next() {
        Some(_) => one.clone(),
        None => path::parent(one).to_owned(),
    };
    whole.folders = source.paths.iter().map(folder).collect();
    whole.is_open = is_open;
    vec![whole]
}

/// They do if they are numbered like `10-hosts`, or in the folder of a stage if each has its own groups.
fn belong_together(each: &[Inventory], sources: &Sources) -> bool {
    let names = || each.iter().map(|one| sources.name(one.place.file));
    let is_numbered = |name: &str| path::file_name(name).starts_with(|c: char| c.is_ascii_digit());
    let may_be_split = names().all(is_numbered) || names().all(|name| is_for_one_stage(path::parent(name)));

    let mut seen = HashSet::default();
    let mut groups = each.iter().flat_map(|one| one.groups.iter().skip(UNGROUPED + 1));
    let has_own_groups = groups.all(|group| {
        group.hosts.is_empty() || !group.children.is_empty() || seen.insert(group.name.as_str())
    });
    let adds_no_host = |one: &Inventory| {
        each.first()
            .is_some_and(|first| one.hosts.iter().all(|host| first.host(host.name.as_str()).is_some()))
    };

    each.len() == 1
        || (may_be_split && has_own_groups)
        || (names().all(is_numbered) && each.iter().all(adds_no_host))
}

/// In the order in which Ansible reads them.
fn files_of(repository: &AnsibleRepository<'_, '_>, source: &Source) -> Vec<String> {
    let mut all = Vec::new();
    for one in &source.paths {
        let config = repository.config(one);
        let is_left_out = |part: &str| {
            let mut endings =
                IGNORED_ENDINGS.split(' ').chain(config.ignored_endings.iter().map(String::as_str));
            part.starts_with('.')
                || matches!(part, "group_vars" | "host_vars" | "vars_plugins")
                || endings.any(|ending| part.ends_with(ending))
        };

        let mut files = Vec::from_iter(repository.below(one).cloned());
        all.extend(files.is_empty().then(|| one.clone()));
        files.retain(|file| source.is_named || path::parent(file) == one);
        files.retain(|file| !file.get(one.len()..).unwrap_or_default().split('/').any(is_left_out));
        files.retain(|file| !by_name::is_sample(file));
        files.order_by(|a, b| path::by_folder(a, b));
        all.append(&mut files);
    }
    all
}

fn part(reader: &mut Reader<'_>, name: &str) -> Option<Part> {
    let Ok(content) = reader.content(name) else { return Some(Part::Dynamic) };
    let text = content.bytes();
    let lines = || kafka_signs::lines(text).map(|line| line.text);
    if let Some(plugin) = lines().find(|line| line.starts_with("plugin:")) {
        return Some(if plugin.contains("constructed") { Part::Constructed } else { Part::Dynamic });
    }
    if text.starts_with(b"#!") || (text.starts_with(b"$ANSIBLE_VAULT") && !data::is_vault(name)) {
        return Some(Part::Dynamic);
    }

    let is_yaml = has_any(text, &["vars:", "hosts:", "children:"]);
    let is_ini = lines().any(|line| line.starts_with('[') && line.ends_with(']'))
        || lines().all(|line| line.split_whitespace().nth(1).is_some_and(|word| word.find('=') > Some(0)));
    if !is_yaml && !is_ini {
        return None;
    }

    let file = reader.open(name).ok()?;
    let has_hosts = if is_yaml {
        let groups = data::read(reader, file);
        let keys = Vec::from_iter(groups.entries().flat_map(|(_, group)| group.entries()));
        if keys.is_empty() || !keys.iter().all(|(key, _)| followed::has(KEYS_OF_GROUP, key.source())) {
            return None;
        }
        has_any(text, &[" hosts:"])
    } else {
        let is_for_hosts = |title: &str| !title.ends_with(":vars]") && !title.ends_with(":children]");
        is_for_hosts(lines().next()?) || lines().any(|line| line.starts_with('[') && is_for_hosts(line))
    };
    let found = InventoryFile { sign: Span::new(file, 0..0), is_yaml };
    Some(if has_hosts { Part::Hosts(found) } else { Part::Variables(found) })
}

fn of_files(
    reader: &mut Reader<'_>,
    files: &[InventoryFile],
    place: Span,
    budget: &Budget,
) -> Option<Inventory> {
    let mut inventory = Inventory::new(files.iter().map(|one| one.sign.file).collect(), place);
    inventory.folders.push(path::parent(reader.sources.name(place.file)).to_owned());
    for InventoryFile { sign, is_yaml } in files {
        if *is_yaml {
            let groups = data::read(reader, sign.file);
            groups
                .entries()
                .try_for_each(|(name, contents)| inventory.add_yaml(name, contents, budget).map(drop))?;
        } else {
            ini::read(reader, sign.file, &mut inventory, budget)?;
        }
    }
    inventory.finish(budget)
}
