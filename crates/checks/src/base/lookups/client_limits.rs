//! The size limits that producers and consumers set.

use super::size_limits::number;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_knowledge::neighbour::variables::{is_message_size_limit, keys_in};

/// The key of a producer for the largest message.
pub(crate) const MAX_REQUEST_SIZE: &str = "max.request.size";

/// Kafka's default for it.
pub(crate) const DEFAULT_REQUEST: i64 = 1_048_576;

/// Kafka's default for a producer's `buffer.memory`.
pub(crate) const DEFAULT_BUFFER: i64 = 33_554_432;

/// The producer or the consumer of a client.
pub(crate) struct ClientRole<'m> {
    pub(crate) name: &'m str,
    settings: &'m KafkaSettings,
}

impl<'m> ClientRole<'m> {
    /// The known text of a key.
    pub(crate) fn text(&self, key: &str) -> Option<&'m str> {
        Some(self.settings.get(key)?.value.known_str()?.trim())
    }
}

pub(crate) fn clients<'m>(
    cx: &Context<'m>,
    cluster: &'m Cluster,
    kind: ClientKind,
) -> impl Iterator<Item = ClientRole<'m>> + use<'m> {
    let model = cx.model;
    let side = |client: &'m Client, settings| ClientRole { name: client.name.as_str(), settings };
    cluster
        .clients
        .iter()
        .filter_map(|c| model.clients.get(*c))
        .flat_map(move |c| c.settings_as(kind).map(move |settings| side(c, settings)))
}

/// The workers of Connect that form a group, as consumers do.
pub(crate) fn workers<'m>(
    cx: &Context<'m>,
    cluster: &'m Cluster,
) -> impl Iterator<Item = ClientRole<'m>> + use<'m> {
    let model = cx.model;
    let neighbours = cluster.neighbours.iter().filter_map(|n| model.neighbours.get(*n));
    neighbours
        .filter(|n| connect::is_worker(n.program) && n.non_blank_setting("config.storage.topic").is_some())
        .map(|n| ClientRole { name: &n.name, settings: &n.settings })
}

/// The value that a client sets for a key.
pub(crate) fn written<'m>(client: &ClientRole<'m>, key: &str) -> Option<(i64, &'m Setting)> {
    let setting = client.settings.get(key)?;
    Some((number(setting.value.known_str()?)?, setting))
}

/// May anything give the client another limit than the default?
pub(crate) fn may_set_limit(cx: &Context<'_>, client: &Client) -> bool {
    let mut keys = client.all_settings().flat_map(KafkaSettings::iter).map(Setting::key);
    if keys.any(is_message_size_limit) {
        return true;
    }

    let mut doubts = cx.model.doubts_about(client, DoubtAspect::Settings);
    if doubts.any(|doubt| doubt.subject.as_deref().is_none_or(is_message_size_limit)) {
        return true;
    }

    let Some(process) = client.process.and_then(|at| cx.model.process(at)) else { return false };
    process.environment.iter().any(|variable| {
        let value = variable.value.as_ref().map_or("", Text::as_str);
        is_message_size_limit(variable.name.as_str()) || keys_in(value).any(is_message_size_limit)
    })
}
