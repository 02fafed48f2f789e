//! KL008 for a host whose env file lacks the variable with the cluster id, although another host's env file sets it.
//!
//! The node on that host does not get the id of its cluster, so it cannot join.

use crate::base::prelude::*;
use kraftlint_knowledge::image::APACHE_CLUSTER_ID;

/// A node whose cluster id is a variable that is only set for other nodes.
pub(super) struct MissingClusterId<'m> {
    node: &'m Node,
    /// The env file that should set the variable.
    env_file: FileId,
    /// The name of the variable in the env file of another host.
    peer_definition: &'m Text,
}

impl<'m> MissingClusterId<'m> {
    /// Returns the missing id if the unset variable `name`, which `project` has at `uses`, is the cluster id of a node,
    /// and another project of the same cluster sets the variable.
    pub(super) fn find(cx: &WholeRun<'m>, project: DeploymentRef, uses: &[Span], name: &str) -> Option<Self> {
        let env_file = *cx.model.deployments.get(project)?.env_files.last()?;
        let mut nodes = cx.model.nodes_of(project);
        let node =
            nodes.find(|node| matches!(node.cluster_ids.as_slice(), [id] if uses.contains(&id.span)))?;

        let mut peers = cx.nodes_in_cluster_of(node);
        peers.retain(|peer| peer.process.is_some_and(|process| process.deployment != project));
        // Apache's image falls back to a built-in id, which is right if all other nodes have that id.
        if node.image.family() == Family::Apache
            && peers.iter().all(|peer| peer.written_cluster_id() == Some(APACHE_CLUSTER_ID))
        {
            return None;
        }

        // A file such as `.env.example` is read in place of a missing `.env`. Often only one host's example has an id,
        // for the others to copy. So an example is only reported if all peers, and at least two, have the variable in
        // their examples.
        let is_example = |file| cx.model.compose.env_examples.contains_key(&file);
        let definitions = Vec::from_iter(peers.iter().filter_map(|peer| find_definition(cx, peer, name)));
        let is_set_in_all_other_examples = definitions.len() == peers.len()
            && definitions.len() > 1
            && definitions.iter().all(|definition| is_example(definition.file()));
        if is_example(env_file) && !is_set_in_all_other_examples {
            return None;
        }

        // A real env file is only compared with real ones, and an example with examples.
        let peer_definition = definitions
            .into_iter()
            .find(|definition| is_example(definition.file()) == is_example(env_file))?;
        Some(MissingClusterId { node, env_file, peer_definition })
    }

    /// Makes `finding` a warning that points at the other host's line, and advises copying that line.
    pub(super) fn explain(&self, cx: &Context<'_>, finding: Finding) -> Finding {
        let name = self.peer_definition;
        let [from, into] = [name.file(), self.env_file].map(|file| cx.sources.name(file));
        finding.severity(Severity::Warning).related(name.span(), "another host sets it").help(format!(
            "Without {name}, the node does not get the cluster id of the others, so it cannot join them. Copy that \
             line from {from} into {into}."
        ))
    }

    /// Attaches `finding` to the node's cluster, and marks the "cluster id" check in the summary as broken.
    pub(super) fn break_cluster_id_check(&self, cx: &Context<'_>, mut finding: Finding) -> Finding {
        finding.cluster = cx.cluster_of(self.node);
        finding.breaks(&[FoundingCheck::ClusterId]).summary(format!("{} gets no cluster id", self.node))
    }
}

/// Returns the name of the entry for the variable `name` in the env files of the project of `node`.
fn find_definition<'m>(cx: &Context<'m>, node: &Node, name: &str) -> Option<&'m Text> {
    let entries = &cx.model.deployment_of(node.process)?.env_entries;
    entries.iter().map(|entry| &entry.name).find(|entry_name| entry_name.as_str() == name)
}
