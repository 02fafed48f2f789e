//! KL008 for a host whose env file lacks the cluster id that the other hosts have.

use crate::base::prelude::*;
use crate::base::report::FoundingCheck;
use kraftlint_knowledge::image::{APACHE_CLUSTER_ID, Family};

pub(super) struct MissingClusterId<'m> {
    node: &'m Node,
    env_file: FileId,
    /// The name of the variable in the env file of another host.
    of_peer: &'m Text,
}

impl<'m> MissingClusterId<'m> {
    /// `name` has no value in `project`, which uses it at `spans`.
    pub(super) fn find(
        cx: &WholeRun<'m>,
        project: DeploymentRef,
        spans: &[Span],
        name: &str,
    ) -> Option<Self> {
        let env_file = *cx.model.deployments.get(project)?.env_files.last()?;
        let needs_it = |node: &&Node| matches!(node.cluster_ids.as_slice(), [id] if spans.contains(&id.span));
        let node = cx.model.nodes_of(project).find(needs_it)?;

        let mut peers = cx.cluster_around(node);
        peers.retain(|peer| peer.process.is_some_and(|at| at.deployment != project));
        let gets_default = node.image.family() == Family::Apache;
        if gets_default && peers.iter().all(|peer| peer.written_cluster_id() == Some(APACHE_CLUSTER_ID)) {
            return None;
        }

        // The example of the first host may have an id for the others to copy, so it takes all other examples, and at least two.
        let is_example = |file| cx.model.compose.dotenv_examples.contains(&file);
        let entries = Vec::from_iter(peers.iter().filter_map(|peer| entry_of(cx, peer, name)));
        let is_only_one = entries.len() == peers.len() && entries.len() > 1;
        if is_example(env_file) && !(is_only_one && entries.iter().all(|entry| is_example(entry.file()))) {
            return None;
        }
        let of_peer = entries.into_iter().find(|entry| is_example(entry.file()) == is_example(env_file))?;
        Some(MissingClusterId { node, env_file, of_peer })
    }

    pub(super) fn explain(&self, cx: &Context<'_>, finding: Finding) -> Finding {
        let name = self.of_peer;
        let [from, into] = [name.file(), self.env_file].map(|file| cx.sources.name(file));
        finding.severity(Severity::Warning).related(name.span(), "another host sets it").help(format!(
            "Without {name}, the node does not get the cluster id of the others, so it cannot join them. Copy that line \
             from {from} into {into}."
        ))
    }

    /// Makes the finding count for the check of the cluster ids.
    pub(super) fn break_check(&self, cx: &Context<'_>, mut finding: Finding) -> Finding {
        finding.cluster = cx.cluster_of(self.node);
        finding.breaks(&[FoundingCheck::ClusterId]).summary(format!("{} gets no cluster id", self.node))
    }
}

/// The name of a variable in the env file of a node's project.
fn entry_of<'m>(cx: &Context<'m>, node: &Node, name: &str) -> Option<&'m Text> {
    let entries = &cx.model.deployment_of(node.process)?.env_entries;
    entries.iter().map(|entry| &entry.name).find(|own| own.as_str() == name)
}
