//! Looks for compose files in parent folders that include a project.
//!
//! Such a file may declare what the project lacks, even if it is not among the files that are checked.

use super::commands::replace_placeholders_with_holes;
use super::consistency::UndeclaredItem;
use super::recognise::default_files;
use crate::hash::{HashMap, HashSet};
use crate::source::{Files, ReadError, Sources, path};
use crate::text::{Holes as _, matches_with_holes};
use crate::yaml::{self, NodeId, YamlTree};

/// The maximum number of files that are read for one including project. Any further file is assumed to declare anything.
const MAX_FILES: usize = 1000;

/// The top-level sections that declare items.
const SECTIONS: [&str; 6] = ["configs", "models", "networks", "secrets", "services", "volumes"];

/// The result of looking for an item in the projects of parent folders.
pub(super) enum IncluderLookup {
    /// No project both includes the file and declares the item.
    NotDeclared,
    /// A project includes the file, and either declares the item or could not be read completely.
    MayDeclare,
    /// The compose file at this path is outside of what may be read, so it is unknown what it includes.
    Unread(String),
}

/// A cache of the projects in parent folders, each of which is read on first use.
pub(super) struct Includers<'f> {
    files: &'f dyn Files,
    by_folder: HashMap<String, Includer>,
}

/// The project that Compose finds in one folder, with all files that it includes.
#[derive(Default)]
struct Includer {
    /// The paths of the files. A variable in a path is replaced by a hole.
    paths: HashSet<String>,
    /// The section and name of each declared item, such as `("networks", "kafka")`.
    declared: HashSet<(&'static str, String)>,
    /// Whether one of the files could not be read or parsed.
    is_incomplete: bool,
    /// The path of a default compose file that is outside of what may be read.
    unread_file: Option<String>,
}

impl<'f> Includers<'f> {
    pub(super) fn new(files: &'f dyn Files) -> Includers<'f> {
        Includers { files, by_folder: HashMap::default() }
    }

    /// Looks for a project that includes `compose_file` and declares `item`, starting at the parent of the file's folder.
    pub(super) fn find_declaration(&mut self, item: &UndeclaredItem, compose_file: &str) -> IncluderLookup {
        let Some((section, name)) = section_and_name(item) else { return IncluderLookup::NotDeclared };
        for folder in path::folders_above(compose_file).skip(1) {
            let includer =
                self.by_folder.entry(folder.to_owned()).or_insert_with(|| Includer::read(self.files, folder));
            if let Some(file) = &includer.unread_file {
                return IncluderLookup::Unread(file.clone());
            }

            let may_declare =
                includer.is_incomplete || includer.declared.contains(&(section, name.to_owned()));
            if may_declare && includer.includes(compose_file) {
                return IncluderLookup::MayDeclare;
            }
        }
        IncluderLookup::NotDeclared
    }
}

impl Includer {
    /// Reads the default compose files in `folder`, and follows their includes.
    fn read(files: &dyn Files, folder: &str) -> Includer {
        let mut includer = Includer::default();
        let mut pending = Vec::new();
        for name in default_files().map(|name| path::child(folder, name)) {
            match files.read(&name) {
                Ok(_) => pending.push(name),
                Err(ReadError::Outside) => return Includer { unread_file: Some(name), ..includer },
                Err(_) => {}
            }
        }

        while let Some(name) = pending.pop() {
            if !includer.paths.insert(name.clone()) {
                continue;
            }
            let is_readable = !name.has_hole() && includer.paths.len() <= MAX_FILES;
            if is_readable && let Ok(bytes) = files.read(&name) {
                pending.extend(includer.add_file(&name, bytes));
            } else {
                includer.is_incomplete = true;
            }
        }
        includer
    }

    /// Records the declarations of one file, and returns the paths of the files that it includes.
    fn add_file(&mut self, name: &str, bytes: Vec<u8>) -> Vec<String> {
        let mut sources = Sources::default();
        let file = sources.add(name, bytes);
        let with_comments = false;
        let tree = yaml::parse(file, sources.file(file).content(), with_comments);
        self.is_incomplete |= !tree.problems().is_empty();

        let mut included = Vec::new();
        for root in tree.documents() {
            for section in SECTIONS {
                let entries =
                    tree.get(*root, section).map(|entry| tree.entries(entry.value)).unwrap_or_default();
                let keys = entries.iter().filter_map(|entry| tree.str(entry.key));
                self.declared.extend(keys.map(|key| (section, key.to_owned())));
            }
            for written in included_paths(&tree, *root) {
                included.push(path::join(path::parent(name), &replace_placeholders_with_holes(written)));
            }
        }
        included
    }

    /// Returns `true` if `file` is one of the project's files, or matches a path that has a variable.
    fn includes(&self, file: &str) -> bool {
        self.paths.contains(file)
            || self.paths.iter().any(|pattern| pattern.has_hole() && matches_with_holes(pattern, file))
    }
}

/// Returns the top-level section and the name under which `item` would be declared. An image has no such declaration.
fn section_and_name(item: &UndeclaredItem) -> Option<(&'static str, &str)> {
    Some(match item {
        UndeclaredItem::Image(_) => return None,
        UndeclaredItem::Config(name) => ("configs", name),
        UndeclaredItem::Model(name) => ("models", name),
        UndeclaredItem::Network(name) => ("networks", name),
        UndeclaredItem::Secret(name) => ("secrets", name),
        UndeclaredItem::Service(name) => ("services", name),
        UndeclaredItem::Volume(name) => ("volumes", name),
    })
}

/// Returns the paths in the `include` of a document, as they are written.
fn included_paths(tree: &YamlTree, root: NodeId) -> Vec<&str> {
    let Some(include) = tree.get(root, "include") else { return Vec::new() };
    let mut paths = Vec::new();
    for item in tree.items(include.value) {
        let value = tree.get(*item, "path").map_or(*item, |path| path.value);
        for path in tree.items_or_self(&value) {
            paths.extend(tree.str(*path));
        }
    }
    paths
}
