//! Looks up the doubts about one node, client, process, deployment or path.

use std::sync::Arc;

use crate::client::Client;
use crate::deployment::Deployment;
use crate::doubts::{About, Doubt, Target};
use crate::inferred::Inferred;
use crate::listed_doubt::{Aspect, Doubt as Listed};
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

/// The doubts about its deployment that may concern it.
pub fn doubts_of<D: Deployed>(model: &Model, of: D) -> impl Iterator<Item = &Doubt> + use<'_, D> {
    of.place(model).into_iter().flat_map(|(at, workload)| {
        let all = Inferred::of(model).doubts.about(Target::Deployment(at));
        all.filter(move |doubt| may_be(doubt.workload.as_deref(), workload))
    })
}

/// Gives each deployment its doubts in their released form.
pub fn list_doubts(model: &mut Model) {
    let listed = |doubt: &Doubt| {
        let About::Aspect(about) = doubt.about else { return None };
        Some(
            Listed::new(about, doubt.place?)
                .subject(doubt.subject.as_deref())
                .workload(doubt.workload.as_deref()),
        )
    };
    let doubts = &model.inferred.doubts;
    let groups =
        Vec::from_iter(doubts.groups.iter().map(|all| Arc::from_iter(all.iter().filter_map(listed))));

    for (target, own) in &doubts.by_target {
        if let Target::Deployment(at) = target
            && let Some(deployment) = model.deployments.get_mut(*at)
        {
            deployment.doubts =
                own.iter().filter_map(|at| groups.get(*at)).filter(|all| !all.is_empty()).cloned().collect();
        }
    }
}

impl Deployment {
    /// All doubts about it.
    pub fn doubts(&self) -> impl Iterator<Item = &Listed> {
        self.doubts.iter().flat_map(|shared| shared.iter())
    }
}

impl Model {
    /// The doubts about one aspect of a node, client, neighbour, process, deployment or path.
    pub fn doubts<D: Deployed>(&self, of: D, about: Aspect) -> impl Iterator<Item = &Listed> + use<'_, D> {
        let (at, workload) = of.place(self).unzip();
        let all = at.and_then(|at| self.deployments.get(at)).into_iter().flat_map(Deployment::doubts);
        all.filter(move |doubt| doubt.about == about && may_be(doubt.workload.as_deref(), workload.flatten()))
    }

    /// Whether there is a doubt about this path, or about a folder above it. The working directory of a command is unknown, so only the
    /// last component of the path in the doubt is compared.
    pub fn is_path_in_doubt(&self, of: impl Deployed, about: Aspect, file: &str) -> bool {
        let reaches =
            |subject: &str| file.split('/').any(|part| script::fits(path::file_name(subject), part));
        doubts_of(self, of)
            .any(|doubt| doubt.about == About::Aspect(about) && doubt.subject.as_deref().is_none_or(reaches))
    }

    /// Whether this aspect of `of` may differ from the files. `subject` limits the question to one key, name, port or path; with
    /// `None`, any doubt about the aspect applies.
    pub fn is_in_doubt<'s>(
        &self,
        of: impl Deployed,
        about: Aspect,
        subject: impl Into<Option<&'s str>>,
    ) -> bool {
        let subject = subject.into();
        doubts_of(self, of)
            .any(|doubt| doubt.about == About::Aspect(about) && may_be(doubt.subject.as_deref(), subject))
    }
}

fn may_be(one: Option<&str>, other: Option<&str>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}
