//! The size limits that producers and consumers set.

use super::limits::number;
use crate::rules::prelude::*;
use knowledge::neighbour::connect;

/// The producer or the consumer of a client.
pub(crate) struct Side<'m> {
    pub(crate) name: &'m str,
    settings: &'m KafkaSettings,
}

impl<'m> Side<'m> {
    /// The known text of a key.
    pub(crate) fn text(&self, key: &str) -> Option<&'m str> {
        Some(self.settings.get(key)?.value.known()?.trim())
    }
}

pub(crate) fn clients<'m>(
    cx: &Context<'m>,
    cluster: &'m Cluster,
    kind: ClientKind,
) -> impl Iterator<Item = Side<'m>> + use<'m> {
    let model = cx.model;
    let side = |client: &'m Client, settings| Side { name: client.name.as_str(), settings };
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
) -> impl Iterator<Item = Side<'m>> + use<'m> {
    let model = cx.model;
    let neighbours = cluster.neighbours.iter().filter_map(|n| model.neighbours.get(*n));
    neighbours
        .filter(|n| connect::is_worker(n.program) && n.get("config.storage.topic").is_some())
        .map(|n| Side { name: &n.name, settings: &n.settings })
}

/// The value that a client sets for a key.
pub(crate) fn written<'m>(client: &Side<'m>, key: &str) -> Option<(i64, &'m Setting)> {
    let setting = client.settings.get(key)?;
    Some((number(setting.value.known()?)?, setting))
}

/// A value that one or more clients set for a key.
pub(super) struct Wanted<'m> {
    /// The names of the clients, for messages. Several may share one line of a common block or file.
    pub(super) names: String,
    pub(super) bytes: i64,
    pub(super) setting: &'m Setting,
    /// Each of them compresses its records.
    pub(super) compress: bool,
}

/// The values that the producers of a cluster set for `key`, each place once.
pub(super) fn wanted<'m>(cx: &Context<'m>, cluster: &'m Cluster, key: &str) -> Vec<Wanted<'m>> {
    let mut places: Vec<(bool, i64, &Setting, Vec<&str>)> = Vec::new();
    let mut index: HashMap<Span, usize> = HashMap::default();
    for producer in clients(cx, cluster, ClientKind::Producer) {
        let Some((bytes, setting)) = written(&producer, key) else { continue };
        let span = setting.value.span();
        let at = *index.entry(span).or_insert(places.len());
        let codec = producer.settings.get("compression.type").and_then(|s| s.value.known()).map(str::trim);
        let compresses = codec.is_some_and(|codec| !matches!(codec, "" | "none"));
        match places.get_mut(at) {
            Some((all, .., names)) => {
                *all &= compresses;
                names.push(producer.name);
            }
            None => places.push((compresses, bytes, setting, vec![producer.name])),
        }
    }
    let wanted = places.into_iter().map(|(compress, bytes, setting, names)| Wanted {
        names: join_names(&names),
        bytes,
        setting,
        compress,
    });
    wanted.collect()
}
