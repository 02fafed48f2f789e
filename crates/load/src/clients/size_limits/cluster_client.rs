//! The clients in the model, each with its cluster and with the size limits in its settings.

use std::rc::Rc;

use super::clues::OwnerClues;
use super::mention::{LimitMention, MAX_REQUEST_SIZE, MentionedSize};
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Clusters};

/// A client, with the cluster that it was assigned to.
pub(super) struct ClusterClient<'m> {
    pub(super) client: &'m Client,
    /// The client's cluster, or `None` if that cluster has no nodes in the files.
    pub(super) cluster: Option<ClusterRef>,
    /// The clues in the client's settings.
    pub(super) clues: Rc<OwnerClues>,
}

/// A `max.request.size` in the settings of a client.
pub(super) struct ClientLimit<'m> {
    pub(super) mention: LimitMention,
    pub(super) cluster_client: &'m ClusterClient<'m>,
}

/// Returns the clients of all `clusters`.
pub(super) fn assigned_clients<'m>(model: &'m Model, clusters: &Clusters) -> Vec<ClusterClient<'m>> {
    let mut cluster_clients = Vec::new();
    for (reference, group) in clusters.entries() {
        let cluster = if group.nodes.is_empty() { None } else { Some(reference) };
        for client in group.clients.iter().filter_map(|client| model.clients.get(*client)) {
            cluster_clients.push(ClusterClient {
                client,
                cluster,
                clues: Rc::new(OwnerClues::from_client(client)),
            });
        }
    }
    cluster_clients
}

/// Returns the limits in the producer settings of the `cluster_clients`.
pub(super) fn producer_limits<'m>(cluster_clients: &'m [ClusterClient<'m>]) -> Vec<ClientLimit<'m>> {
    let mut limits = Vec::new();
    for cluster_client in cluster_clients {
        for setting in
            cluster_client.client.producer_settings().filter_map(|settings| settings.get(MAX_REQUEST_SIZE))
        {
            if let Some(mention) = mention_for_setting(setting, cluster_client.client) {
                limits.push(ClientLimit { mention, cluster_client });
            }
        }
    }
    limits
}

/// Describes a client's `max.request.size` setting as a mention, with its size, its profile and the client's container.
fn mention_for_setting(setting: &Setting, client: &Client) -> Option<LimitMention> {
    let key = setting.name.as_str();
    let mention = LimitMention::for_producer(key, setting.value.span())?;
    Some(LimitMention {
        size: MentionedSize::parse(&mention.name, &setting.value),
        // Quarkus writes the profile before the key, as in `%prod.kafka.max.request.size`.
        profile: key.strip_prefix('%').and_then(|key| key.split('.').next()).map(str::to_owned),
        process: client.process,
        ..mention
    })
}
