//! Networks that several deployments use.

use super::ResolvedHost;
use super::index::folder_of;
use super::variants::MOST_VARIANTS;
use crate::model::Model;
use crate::table::{DeploymentRef, ProcessRef};
use kraftlint_reading::source::path;

impl Model {
    /// What `name` refers to on networks that the service shares with other projects: the nearest service with that name.
    pub(super) fn in_other_deployment(
        &self,
        at: ProcessRef,
        name: &str,
    ) -> Option<ResolvedHost<'_, 'static>> {
        if self.places.networks.is_empty() {
            return None;
        }
        let names = self.places.deployments.get(at.deployment)?;
        let folder = |(deployment, _): &(DeploymentRef, _)| folder_of(&self.deployments, *deployment);
        let (own, instance) = (self.deployment_of(at)?, &self.process(at)?.instance);
        let shared = instance.networks.iter().filter_map(|key| names.shared(key)).map(Some);
        shared.chain(instance.is_on_flat_network().then_some(None)).find_map(|network| {
            let called = self.places.networks.get(&network)?.get(name)?;
            path::upwards(folder_of(&self.deployments, at.deployment)).find_map(|above| {
                let first = called.partition_point(|other| path::by_folder(folder(other), above).is_lt());
                let mut below = called
                    .iter()
                    .skip(first)
                    .take_while(|other| path::upwards(folder(other)).any(|f| f == above))
                    .filter(|(other, _)| {
                        self.deployments.get(*other).is_some_and(|other| !other.is_apart_from(own))
                            && self.compose.stages.meet(at.deployment, *other)
                    })
                    .take(MOST_VARIANTS)
                    .filter(|(other, _)| !self.is_variant(at.deployment, *other, name));
                Some(match (below.next()?, below.next()) {
                    ((deployment, process), None) => self.behind(*deployment, *process),
                    _ => ResolvedHost::Unknown,
                })
            })
        })
    }
}
