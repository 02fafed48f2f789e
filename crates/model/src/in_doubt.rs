//! The doubts that concern one thing.

use crate::client::Client;
use crate::deployment::Deployment;
use crate::doubt::{Aspect, Doubt};
use crate::neighbour::Neighbour;
use crate::node::Node;
use crate::table::{DeploymentRef, ProcessRef};
use crate::tables::Model;
use knowledge::script;
use reading::source::path;

/// What belongs to a deployment.
pub trait Deployed: Copy {
    /// That deployment, and the name of its own workload there.
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)>;
}

impl Deployed for DeploymentRef {
    fn place(self, _: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        Some((self, None))
    }
}

impl Deployed for ProcessRef {
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        Some((self.deployment, Some(model.process(self)?.workload().name.as_str())))
    }
}

/// A file or folder outside containers.
impl Deployed for &str {
    fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
        path::upwards(self).chain([""]).find_map(|setup| model.hosts.get(setup))?.place(model)
    }
}

macro_rules! in_container_or_folder {
    ($($program:ty),*) => {$(
        impl Deployed for &$program {
            fn place(self, model: &Model) -> Option<(DeploymentRef, Option<&str>)> {
                self.process.map_or_else(|| self.folder.as_str().place(model), |at| at.place(model))
            }
        }
    )*};
}

in_container_or_folder!(Node, Client, Neighbour);

impl Deployment {
    /// All doubts about it.
    pub fn doubts(&self) -> impl Iterator<Item = &Doubt> {
        self.doubts.iter().flat_map(|shared| shared.iter())
    }
}

impl Model {
    /// The doubts about one aspect of a node, client, neighbour, process, deployment or path.
    pub fn doubts<D: Deployed>(&self, of: D, about: Aspect) -> impl Iterator<Item = &Doubt> + use<'_, D> {
        let (at, workload) = of.place(self).unzip();
        let all = at.and_then(|at| self.deployments.get(at)).into_iter().flat_map(Deployment::doubts);
        all.filter(move |doubt| doubt.about == about && may_be(doubt.workload.as_deref(), workload.flatten()))
    }

    /// Is there a doubt about this path, or about a folder above it? The folder in which a command starts is unknown, so the last part of
    /// its path decides.
    pub fn is_path_in_doubt(&self, of: impl Deployed, about: Aspect, file: &str) -> bool {
        let reaches =
            |subject: &str| file.split('/').any(|part| script::fits(path::file_name(subject), part));
        self.doubts(of, about).any(|doubt| doubt.subject.as_deref().is_none_or(reaches))
    }

    /// May this subject differ from the files? With `None`: may any?
    pub fn is_in_doubt<'s>(
        &self,
        of: impl Deployed,
        about: Aspect,
        subject: impl Into<Option<&'s str>>,
    ) -> bool {
        let subject = subject.into();
        self.doubts(of, about).any(|doubt| may_be(doubt.subject.as_deref(), subject))
    }
}

fn may_be(one: Option<&str>, other: Option<&str>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}
