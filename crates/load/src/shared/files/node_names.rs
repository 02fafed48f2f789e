//! The names of nodes and clients: their paths below the root.

use kraftlint_model::Model;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;

#[derive(Clone, Copy)]
pub(crate) struct NodeNamer<'a> {
    /// The root that the user gave or, for several roots, the folder that contains them all.
    pub(crate) root: &'a str,
}

impl<'a> NodeNamer<'a> {
    /// `roots` are normalised.
    pub(crate) fn new(roots: &'a [String]) -> NodeNamer<'a> {
        NodeNamer { root: roots.iter().map(String::as_str).reduce(path::common).unwrap_or("") }
    }

    /// What a cluster is called if its nodes share no folder below the root.
    pub(crate) fn of_root(self) -> &'a str {
        match path::file_name(self.root) {
            "" | "." | ".." => "cluster",
            name => name,
        }
    }

    /// The folder of the setup that a file is in, but none above the root.
    pub(crate) fn top(self, model: &Model, file: &'a str) -> &'a str {
        std::cmp::max_by_key(model.setup(file), self.root, |folder| folder.len())
    }

    /// The name of what a file configures: its path without the extension.
    pub(crate) fn of_file(self, name: &str) -> String {
        let shown = self.below_root(name);
        by_name::LEFT_OUT_OF_NAMES.iter().find_map(|e| shown.strip_suffix(e)).unwrap_or(shown).to_owned()
    }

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
