//! The compose files above a project that include it. They may not be loaded, but they may declare what the project lacks.

use super::commands::with_holes;
use super::consistency::UndeclaredItem;
use super::recognise::default_files;
use crate::hash::{HashMap, HashSet};
use crate::source::{Files, ReadError, Sources, path};
use crate::text::{Holes as _, fits};
use crate::yaml::{self, NodeId, YamlTree};

/// With more files than this in one project, the rest may declare anything.
const MOST_FILES: usize = 1000;

/// What the compose files above a project say about something that it lacks.
pub(super) enum IncluderLookup {
    /// No file above includes the project and declares it.
    Nothing,
    /// A file includes the project, and may declare it.
    MayDeclare,
    /// This file is outside of what may be read, so it may or may not include the project.
    Unread(String),
}

/// Reads the project of each folder once.
pub(super) struct Includers<'f> {
    files: &'f dyn Files,
    by_folder: HashMap<String, Includer>,
}

/// The project that Compose finds in one folder, with all that it includes.
#[derive(Default)]
struct Includer {
    /// The paths of its files. Those with a variable have holes.
    paths: HashSet<String>,
    /// Each top-level section with a key in it.
    declared: HashSet<(&'static str, String)>,
    /// One of its files could not be read or parsed.
    is_incomplete: bool,
    /// Its main file, if that is outside of what may be read.
    unread: Option<String>,
}

impl<'f> Includers<'f> {
    pub(super) fn new(files: &'f dyn Files) -> Includers<'f> {
        Includers { files, by_folder: HashMap::default() }
    }

    /// Looks for a declaration of `need` in the projects above the compose file `own`.
    pub(super) fn look_for(&mut self, need: &UndeclaredItem, own: &str) -> IncluderLookup {
        let Some((section, name)) = section_and_name(need) else { return IncluderLookup::Nothing };
        for folder in path::folders_above(own).skip(1) {
            let includer =
                self.by_folder.entry(folder.to_owned()).or_insert_with(|| Includer::read(self.files, folder));
            if let Some(file) = &includer.unread {
                return IncluderLookup::Unread(file.clone());
            }
            let may_declare =
                includer.is_incomplete || includer.declared.contains(&(section, name.to_owned()));
            if may_declare && includer.includes(own) {
                return IncluderLookup::MayDeclare;
            }
        }
        IncluderLookup::Nothing
    }
}

impl Includer {
    fn read(files: &dyn Files, folder: &str) -> Includer {
        let mut includer = Includer::default();
        let mut open = Vec::new();
        for name in default_files().map(|name| path::child(folder, name)) {
            match files.read(&name) {
                Ok(_) => open.push(name),
                Err(ReadError::Outside) => return Includer { unread: Some(name), ..includer },
                Err(_) => {}
            }
        }

        while let Some(name) = open.pop() {
            if !includer.paths.insert(name.clone()) {
                continue;
            }
            let is_readable = !name.has_hole() && includer.paths.len() <= MOST_FILES;
            match is_readable.then(|| files.read(&name)) {
                Some(Ok(bytes)) => open.extend(includer.add_file(&name, bytes)),
                _ => includer.is_incomplete = true,
            }
        }
        includer
    }

    /// Records the declarations of one file, and returns the paths of the files that it includes.
    fn add_file(&mut self, name: &str, bytes: Vec<u8>) -> Vec<String> {
        let mut sources = Sources::default();
        let file = sources.add(name, bytes);
        let tree = yaml::parse(file, sources.file(file).content(), false);
        self.is_incomplete |= !tree.problems().is_empty();

        let mut included = Vec::new();
        for root in tree.documents() {
            for section in SECTIONS {
                let entries = tree.get(*root, section).map(|one| tree.entries(one.value)).unwrap_or_default();
                let keys = entries.iter().filter_map(|entry| tree.str(entry.key));
                self.declared.extend(keys.map(|key| (section, key.to_owned())));
            }
            for written in included_paths(&tree, *root) {
                included.push(path::join(path::parent(name), &with_holes(written)));
            }
        }
        included
    }

    fn includes(&self, file: &str) -> bool {
        self.paths.contains(file)
            || self.paths.iter().any(|pattern| pattern.has_hole() && fits(pattern, file))
    }
}

const SECTIONS: [&str; 6] = ["configs", "models", "networks", "secrets", "services", "volumes"];

/// Where a compose file would declare what is needed. No other file can give a service its image.
fn section_and_name(need: &UndeclaredItem) -> Option<(&'static str, &str)> {
    Some(match need {
        UndeclaredItem::Image(_) => return None,
        UndeclaredItem::Config(name) => ("configs", name),
        UndeclaredItem::Model(name) => ("models", name),
        UndeclaredItem::Network(name) => ("networks", name),
        UndeclaredItem::Secret(name) => ("secrets", name),
        UndeclaredItem::Service(name) => ("services", name),
        UndeclaredItem::Volume(name) => ("volumes", name),
    })
}

/// The paths below `include`, as they are written.
fn included_paths(tree: &YamlTree, root: NodeId) -> Vec<&str> {
    let Some(include) = tree.get(root, "include") else { return Vec::new() };
    let mut paths = Vec::new();
    for item in tree.items(include.value) {
        let value = tree.get(*item, "path").map_or(*item, |path| path.value);
        for path in tree.listed(&value) {
            paths.extend(tree.str(*path));
        }
    }
    paths
}
