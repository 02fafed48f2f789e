//! KL008 for a host whose env file lacks the variable with the cluster id, although another host's env file sets it.
//!
//! The node on that host does not get the id of its cluster, so it cannot join.

use super::other_hosts;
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

        let peers = other_hosts::peers_of(cx, node);
        // Apache's image falls back to a built-in id, which is right if all other nodes have that id.
        if node.image.family() == Family::Apache
            && peers.iter().all(|peer| peer.written_cluster_id() == Some(APACHE_CLUSTER_ID))
        {
            return None;
        }

        let peer_definition = other_hosts::find_definition(cx, Some(env_file), &peers, name)?;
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
