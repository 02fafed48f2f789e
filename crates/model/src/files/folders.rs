//! Decides from the folder layout which nodes a file may concern.

use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::NodeRef;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::path;

impl Model {
    /// The *setup* of a file: the nearest folder above it that contains nodes, directly or in a subfolder. If there is none, the setup
    /// is the empty path, which contains all nodes.
    ///
    /// The file says nothing about the nodes of other folders, because a repository may have many examples side by side. A folder for
    /// scripts is skipped, even if one of its scripts starts a node: the scripts also apply to the folders next to it.
    pub fn setup<'f>(&self, file: &'f str) -> &'f str {
        setup(file, |folder| self.setups().contains_key(folder))
    }

    /// The nodes in or below each folder.
    fn setups(&self) -> &HashMap<String, Vec<NodeRef>> {
        self.setups.get_or_init(|| {
            let mut by_folder: HashMap<String, Vec<NodeRef>> = HashMap::default();
            for node in &self.nodes {
                for folder in path::upwards(&node.folder) {
                    // Unlike `entry`, this only allocates a key for a new folder.
                    match by_folder.get_mut(folder) {
                        Some(nodes) => nodes.push(node.node_ref),
                        None => {
                            by_folder.insert(folder.to_owned(), vec![node.node_ref]);
                        }
                    }
                }
            }
            by_folder
        })
    }

    /// The nodes in the setup of this file.
    pub fn nodes_near(&self, file: &str) -> impl Iterator<Item = &Node> + Clone + use<'_> {
        let setup = self.setup(file);
        // The empty setup has all nodes. Only one of the two is set; chaining them gives both cases the same iterator type.
        let (all, in_folder) = match setup {
            "" => (Some(&self.nodes), None),
            _ => (None, self.setups().get(setup)),
        };
        all.into_iter().flatten().chain(in_folder.into_iter().flatten().filter_map(|at| self.node(*at)))
    }

    /// Whether `node` is in the setup of `file`.
    pub fn is_in_setup_of(&self, file: &str, node: &Node) -> bool {
        let setup = self.setup(file);
        setup.is_empty() || path::is_below(&node.folder, setup)
    }
}

/// Like [`Model::setup`], for callers that run before the model has all nodes.
pub fn setup(file: &str, has_nodes: impl Fn(&str) -> bool) -> &str {
    let is_setup = |folder: &&str| has_nodes(folder) && !by_name::is_scripts_folder(folder);
    path::folders_above(file).find(is_setup).unwrap_or("")
}
