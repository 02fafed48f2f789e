//! Name resolution on the networks that several deployments use.

use super::ResolvedHost;
use super::network_index::{NameOwner, SharedNetwork, folder_of};
use super::variants::MAX_VARIANTS;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_reading::source::path;

impl Model {
    /// Resolves `name` on the networks that the service `from` shares with other projects.
    pub(super) fn resolve_on_shared_networks(
        &self,
        from: ProcessRef,
        name: &str,
    ) -> Option<ResolvedHost<'_, 'static>> {
        if self.host_names.networks.is_empty() {
            return None;
        }
        let names = self.host_names.deployments.get(from.deployment)?;
        let instance = &self.process(from)?.instance;
        let shared_networks = instance
            .networks
            .iter()
            .filter_map(|key| names.shared_network_id(key))
            .map(SharedNetwork::Engine);
        let flat_network = instance.is_on_flat_network().then_some(SharedNetwork::Flat);
        shared_networks.chain(flat_network).find_map(|network| {
            let owners = self.host_names.networks.get(&network)?.get(name)?;
            self.nearest_owner(from, name, owners)
        })
    }

    /// Picks the owner of `name` that is nearest to `from` in the folder tree. The result is unknown if several are equally near.
    fn nearest_owner(
        &self,
        from: ProcessRef,
        name: &str,
        owners: &[NameOwner],
    ) -> Option<ResolvedHost<'_, 'static>> {
        let caller = self.deployment_of(from)?;
        let folder = |owner: &NameOwner| folder_of(&self.deployments, owner.deployment);
        // Projects that are deployed apart, or in stages that cannot reach each other, share no names.
        let is_visible = |owner: &&NameOwner| {
            self.deployments
                .get(owner.deployment)
                .is_some_and(|other| !other.has_other_generator_than(caller))
                && self.compose.stages.may_reach(from.deployment, owner.deployment)
        };

        for ancestor in path::upwards(&caller.folder) {
            // The owners are sorted by folder, so those in or below `ancestor` are adjacent.
            let first =
                owners.partition_point(|owner| path::compare_by_folder(folder(owner), ancestor).is_lt());
            let mut candidates = owners
                .iter()
                .skip(first)
                .take_while(|owner| path::upwards(folder(owner)).any(|above| above == ancestor))
                .filter(is_visible)
                .take(MAX_VARIANTS)
                .filter(|owner| !self.is_variant(from.deployment, owner.deployment, name));
            let Some(owner) = candidates.next() else { continue };
            if candidates.next().is_some() {
                return Some(ResolvedHost::Unknown);
            }
            return Some(self.node_or_service(owner.deployment, owner.process));
        }
        None
    }
}
