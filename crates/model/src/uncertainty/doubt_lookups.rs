//! Looks up the doubts about one node, client, process, deployment or path.

use super::doubts::{Doubt, DoubtAspect, DoubtTarget, DoubtedClaim};
use crate::clients::client::Client;
use crate::clients::neighbour::Neighbour;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_knowledge::script;
use kraftlint_reading::source::path;

/// An item that belongs to a deployment, such as a node, a process or a path.
pub trait InDeployment: Copy {
    /// The item's deployment, and the name of the item's workload if it has one.
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)>;
}

impl InDeployment for DeploymentRef {
    fn place(self, _: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        Some((self, None))
    }
}

impl InDeployment for ProcessRef {
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        Some((self.deployment, Some(model.process(self)?.workload().name.as_str())))
    }
}

/// A path outside containers belongs to the deployment of the nearest folder that has one.
impl InDeployment for &str {
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        path::upwards(self).chain([""]).find_map(|folder| model.hosts.deployments.get(folder))?.place(model)
    }
}

/// Implements [`InDeployment`] for programs, which belong to the deployment of their process, or else to that of their folder.
macro_rules! in_container_or_folder {
    ($($program:ty),*) => {$(
        impl InDeployment for &$program {
            fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
                self.process.map_or_else(|| self.folder.as_str().place(model), |at| at.place(model))
            }
        }
    )*};
}

in_container_or_folder!(Node, Client, Neighbour);

impl Model {
    /// The doubts for which the files have evidence, about one aspect of a node, client, neighbour, process, deployment or path.
    pub fn doubts_about<D: InDeployment>(
        &self,
        item: D,
        aspect: DoubtAspect,
    ) -> impl Iterator<Item = &Doubt> + use<'_, D> {
        self.doubts_of(item).filter(move |doubt| doubt.evidence().is_some_and(|(about, _)| about == aspect))
    }

    /// Whether there is a doubt about this path, or about a folder above it. The working directory of a command is unknown, so only the
    /// last component of the path in the doubt is compared.
    pub fn is_path_in_doubt(&self, item: impl InDeployment, aspect: DoubtAspect, file: &str) -> bool {
        let covers_file =
            |subject: &str| file.split('/').any(|part| script::may_expand_to(path::file_name(subject), part));
        self.doubts_of(item).any(|doubt| {
            doubt.about == DoubtedClaim::Aspect(aspect) && doubt.subject.as_deref().is_none_or(covers_file)
        })
    }

    /// Whether this aspect of `item` may differ from the files. `subject` limits the question to one key, name, port or path; with
    /// `None`, any doubt about the aspect applies.
    pub fn is_in_doubt<'s>(
        &self,
        item: impl InDeployment,
        aspect: DoubtAspect,
        subject: impl Into<Option<&'s str>>,
    ) -> bool {
        let subject = subject.into();
        self.doubts_of(item).any(|doubt| {
            doubt.about == DoubtedClaim::Aspect(aspect) && may_match(doubt.subject.as_deref(), subject)
        })
    }

    /// The doubts about the deployment of `item`, except those that are limited to another workload.
    pub fn doubts_of<D: InDeployment>(&self, item: D) -> impl Iterator<Item = &Doubt> + use<'_, D> {
        item.place(self).into_iter().flat_map(|(at, workload)| {
            let doubts = self.doubts.about(DoubtTarget::Deployment(at));
            doubts.filter(move |doubt| may_match(doubt.workload.as_deref(), workload))
        })
    }
}

/// Whether two names are equal, where `None` matches any name.
fn may_match(one: Option<&str>, other: Option<&str>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}
