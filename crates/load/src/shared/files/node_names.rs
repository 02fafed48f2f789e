//! Derives the names of nodes, clients and clusters from paths, relative to the root of the run.

use kraftlint_model::Model;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;

/// Turns paths into names for display.
#[derive(Clone, Copy)]
pub(crate) struct NodeNamer<'a> {
    /// The root that the user gave or, for several roots, the folder that contains them all.
    pub(crate) root: &'a str,
}

impl<'a> NodeNamer<'a> {
    /// Creates a namer for the given `roots`, which must be normalised.
    pub(crate) fn new(roots: &'a [String]) -> NodeNamer<'a> {
        NodeNamer { root: roots.iter().map(String::as_str).reduce(path::common_folder).unwrap_or("") }
    }

    /// Returns the name for a cluster whose nodes share no folder below the root.
    pub(crate) fn root_cluster_name(self) -> &'a str {
        match path::file_name(self.root) {
            "" | "." | ".." => "cluster",
            name => name,
        }
    }

    /// Returns the nearest folder above `file` that has nodes in or below it, or the root if that is nearer.
    pub(crate) fn setup_folder(self, model: &Model, file: &'a str) -> &'a str {
        std::cmp::max_by_key(model.setup(file), self.root, |folder| folder.len())
    }

    /// Returns the name of the node or client that the file `name` configures: its path below the root, without a known extension.
    pub(crate) fn name_for_file(self, name: &str) -> String {
        let relative = self.below_root(name);
        by_name::EXTENSIONS_OMITTED_FROM_NAMES
            .iter()
            .find_map(|suffix| relative.strip_suffix(suffix))
            .unwrap_or(relative)
            .to_owned()
    }

    /// Returns the path `name` relative to the root. The root itself becomes its last component, and a path outside it is unchanged.
    pub(crate) fn below_root(self, name: &str) -> &str {
        if self.root == name {
            return path::file_name(name);
        }
        if self.root.is_empty() {
            return name;
        }
        name.strip_prefix(self.root).and_then(|rest| rest.strip_prefix('/')).unwrap_or(name)
    }
}
