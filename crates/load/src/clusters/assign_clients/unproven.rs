//! Recognises matches between a file and a cluster that the files do not prove.
//!
//! `localhost:9092` is whichever broker runs at the time. Next to a broker's own files, it is that broker. From another module, test
//! folder or profile it may be any other, so such a client joins no cluster, and no rule compares the two.
//!
//! A profile still matches if it is called `default` or `kafka`, if it has a name such as `dev` or `local`, or if the broker's folder
//! or file has its name.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::Cluster;

pub(crate) struct UnprovenMatches<'m> {
    model: &'m Model,
    sources: &'m Sources,
    files: &'m dyn Files,
    /// A cache for [`Self::is_module`].
    modules: HashMap<String, bool>,
}

impl<'m> UnprovenMatches<'m> {
    pub(crate) fn new(model: &'m Model, sources: &'m Sources, files: &'m dyn Files) -> Self {
        UnprovenMatches { model, sources, files, modules: HashMap::default() }
    }

    /// Returns `true` if it is only a guess that a file in `folder`, which lists `servers`, connects to `cluster`.
    ///
    /// That is so if the cluster is not declared, no server names a broker, and each node has a random port or is apart from the file.
    pub(crate) fn is_guess<'t>(
        &mut self,
        cluster: &Cluster,
        folder: &str,
        profile: Option<&str>,
        servers: impl Iterator<Item = &'t Text>,
    ) -> bool {
        let model = self.model;
        let nodes = || cluster.nodes.iter().filter_map(|at| model.node(*at));
        // Brokers on machines of their own are not just for developers, so a wrong name is a fault there.
        let is_named = |host: &str| {
            !address::is_loopback(host)
                && (!model.nodes_claiming(host).is_empty() || nodes().any(|node| node.process.is_none()))
        };
        let mut hosts = servers.flat_map(group_nodes::servers).filter_map(|(host, _)| host);
        if cluster.is_declared {
            return false;
        }
        // A host with `$` is an unresolved placeholder, and names nothing.
        if hosts.any(|host| !host.contains('$') && is_named(&host)) {
            return false;
        }
        nodes().all(|node| has_random_port(node) || self.is_apart(folder, profile, node))
    }

    /// Returns `true` if a client in `folder` is in another module, profile or test folder than `node`, or if `node` is an example.
    /// Folder names only matter below the folder that the two have in common.
    fn is_apart(&mut self, folder: &str, profile: Option<&str>, node: &'m Node) -> bool {
        let common = path::common_folder(folder, &node.folder);
        let mut above_node = path::upwards(&node.folder).take_while(|above| above.len() > common.len());
        let is_node_in_own_module = above_node.any(|above| self.is_module(above));
        if is_node_in_own_module && path::upwards(folder).any(|above| self.is_module(above)) {
            return true;
        }

        let client_path = folder.get(common.len()..).unwrap_or_default();
        let node_path = node.folder.get(common.len()..).unwrap_or_default();
        let node_file = path::file_name(self.sources.name(node.anchor.file));
        if let Some(profile) = profile {
            let profiles = || profile.split([',', '|']).map(str::trim);
            let node_words = || node_path.split('/').chain(node_file.split(['.', '-', '_']));
            // `application-sasl.yml` is for `compose.sasl.yml`.
            if profiles().any(|name| node_words().any(|word| word == name)) {
                return false;
            }
            if !profiles().any(|name| by_name::is_local_stage(name) || matches!(name, "default" | "kafka")) {
                return true;
            }
        }

        // A file name such as `compose.test.yml` is ignored for a client in the node's own folder or above it.
        let is_test_node =
            by_name::is_for_tests(node_path) || (!client_path.is_empty() && by_name::is_test_file(node_file));
        by_name::is_for_tests(client_path) != is_test_node
            || node_path.split('/').any(by_name::is_for_examples)
    }

    /// Returns `true` if `folder` contains `src` or a build file.
    fn is_module(&mut self, folder: &str) -> bool {
        let has_entry =
            |name: &&str| matches!(self.files.kind(&path::child(folder, name)), Kind::File | Kind::Directory);
        *self
            .modules
            .entry(folder.to_owned())
            .or_insert_with(|| has_entry(&"src") || by_name::BUILD_FILES.iter().any(has_entry))
    }
}

/// Returns `true` if a node outside a container advertises an unknown port on `localhost`. Tests fill in such a port at run time.
fn has_random_port(node: &Node) -> bool {
    node.process.is_none()
        && node.advertised().is_some_and(|(setting, _)| {
            let mut addresses = setting.value.slice().split(b',').filter_map(|entry| entry.rsplit_once(b':'));
            addresses.any(|(host, port)| host.as_str().ends_with("//localhost") && port.has_hole())
        })
}
