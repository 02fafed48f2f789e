//! Whether two containers of different revisions share a network. Docker only resolves names inside one.

use crate::base::prelude::*;
use kraftlint_model::Networking;

/// The networks of one container.
pub(super) struct ContainerNetworks<'m> {
    project: &'m Deployment,
    name: Option<&'m str>,
    is_name_known: bool,
    pub(super) keys: &'m [String],
}

impl<'m> ContainerNetworks<'m> {
    /// `None` unless the node has addresses of its own, on networks that are known.
    pub(super) fn of(model: &'m Model, node: &Node) -> Option<ContainerNetworks<'m>> {
        let process = model.process_of(node)?;
        let keys = process.instance.networks.as_slice();
        if !matches!(process.networking(), Networking::Own) || keys.is_empty() {
            return None;
        }
        Some(ContainerNetworks {
            project: model.deployment_of(node.process)?,
            name: model.likeliest_project_name(node),
            is_name_known: model.project_name(node).is_some_and(|name| !name.is_guess()),
            keys,
        })
    }

    pub(super) fn may_meet(&self, other: &ContainerNetworks<'_>) -> bool {
        self.keys.iter().any(|own| other.keys.iter().any(|theirs| self.may_be_same(own, other, theirs)))
    }

    fn may_be_same(&self, own: &str, other: &ContainerNetworks<'_>, theirs: &str) -> bool {
        // A folder that has moved says nothing about the name of the project where it runs.
        let has_moved =
            self.project.folder != other.project.folder && !(self.is_name_known && other.is_name_known);
        if (has_moved && own == theirs) || own.contains(HOLE) || theirs.contains(HOLE) {
            return true;
        }

        match (self.real_name(own), other.real_name(theirs)) {
            (Some(own), Some(theirs)) => own == theirs,
            _ => own == theirs || self.has_fixed_name(own) || other.has_fixed_name(theirs),
        }
    }

    fn real_name(&self, key: &str) -> Option<String> {
        if self.has_fixed_name(key) {
            self.project.network_name(key)
        } else {
            Some(format!("{}_{key}", self.name?))
        }
    }

    fn has_fixed_name(&self, key: &str) -> bool {
        self.project.networks.iter().any(|one| one.name.as_str() == key && one.fixed_name.is_some())
    }
}
