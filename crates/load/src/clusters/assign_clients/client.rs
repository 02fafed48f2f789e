//! Decides which cluster a client belongs to.

use std::cell::OnceCell;

use super::by_address::ClustersByAddress;
use super::by_folder::ClustersByFolder;
use super::declared::DeclaredClusters;
use super::operated::{self, BrokersByName};
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::hosted;
use kraftlint_model::ClusterRef;

/// Returns the cluster that the client's servers name, else the one that the user has declared for its file, else the only one nearby.
///
/// The caller still drops a match that the files do not prove; see `unproven`.
pub(super) fn cluster_of_client<'m>(
    client: &Client,
    declared: &DeclaredClusters<'_>,
    by_address: &mut ClustersByAddress<'_, '_>,
    by_folder: &ClustersByFolder<'m>,
    services: &OnceCell<BrokersByName<'m>>,
) -> Option<ClusterRef> {
    let (model, folder, process) = (by_folder.model, &client.folder, client.process);
    if operated::is_one(model, client) {
        return services.get_or_init(|| BrokersByName::new(model)).cluster(client, by_folder.cluster_of);
    }
    let servers = || client.bootstrap.iter().map(|(_, value)| value);
    if !client.bootstrap.is_empty() && servers().all(|value| hosted::is_only_hosted(value.as_str())) {
        return None;
    }

    let mut named = by_address.named(servers(), process, folder);
    // A client with a setting for each cluster belongs to the first one.
    if named.is_none() && client.bootstrap.len() > 1 {
        named = servers().find_map(|value| by_address.named(std::iter::once(value), process, folder));
    }
    if declared.covers(client.anchor.file) {
        return named.or(declared.cluster(client.anchor.file));
    }
    named.or_else(|| by_folder.only(folder, process)).or_else(|| by_folder.meant(folder, process, servers()))
}
