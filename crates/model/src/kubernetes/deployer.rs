//! Looks up which controller applies the manifests of a node, and to which namespace.

use super::applied::{ApplyTarget, Placement};
use crate::kafka::node::Node;
use crate::model::Model;
use kraftlint_reading::text::Text;

pub use super::applied::Deployer;

impl Model {
    /// The controller that applies the files of a node once they are merged.
    pub fn deployer_of(&self, node: &Node) -> Option<Deployer> {
        self.placement_of(node)?.targets.iter().find_map(|target| target.applier.deployer)
    }

    /// Where the workload of a node, or the resource of its operator, is defined and applied.
    pub fn placement_of(&self, node: &Node) -> Option<&Placement> {
        let folder = self.deployment_of(node.process)?.folder.clone();
        self.applied.objects.get(&(folder, self.process_of(node)?.workload().name.span()))
    }
}

/// A change of the namespace to which an object is applied.
#[derive(Debug, Clone, Copy)]
pub struct NamespaceMove<'m> {
    /// The title of the applier in the later revision.
    pub applier: &'m str,
    /// The namespace in the earlier revision.
    pub from: &'m Text,
    /// A namespace that the object is applied to in the later revision.
    pub to: &'m Text,
}

/// Returns the first move of an object out of a namespace that it was applied to.
pub fn find_namespace_move<'m>(old: &'m Placement, new: &'m Placement) -> Option<NamespaceMove<'m>> {
    let is_new = |target: &&ApplyTarget| {
        old.targets.iter().all(|old_target| old_target.applier.title != target.applier.title)
    };
    let added = Vec::from_iter(new.targets.iter().filter(is_new));

    for old_target in &old.targets {
        let Some(from) = &old_target.namespace else { continue };
        let mut successors = Vec::from_iter(
            new.targets.iter().filter(|target| target.applier.title == old_target.applier.title),
        );
        // If a GitOps controller is gone, new controllers replace it. Other appliers have no successor: a base may still be applied by
        // hand when it gets its first overlay.
        if successors.is_empty() && old_target.applier.deployer.is_some() {
            successors.extend(added.iter().copied().filter(|target| target.applier.deployer.is_some()));
        }

        let may_stay =
            |target: &&ApplyTarget| target.namespace.as_ref().is_none_or(|to| to.as_str() == from.as_str());
        if successors.iter().chain(&added).any(may_stay) {
            continue;
        }
        if let Some(successor) = successors.last() {
            return Some(NamespaceMove {
                applier: &successor.applier.title,
                from,
                to: successor.namespace.as_ref()?,
            });
        }
    }
    None
}
