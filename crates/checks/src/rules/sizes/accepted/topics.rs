//! Finds the topics of a cluster, and the `max.message.bytes` with which each overrides the brokers' limit.
//!
//! Topics come from `kafka-topics` commands, `KafkaTopic` resources, files such as `topic.properties`, and the saved
//! output of Kafka's tools (`--state`).

use std::collections::BTreeMap;

use super::limit::{AppliedLimit, LimitHolder, LimitSource, highest};
use crate::base::lookups::size_limits::MAX_MESSAGE_BYTES;
use crate::base::prelude::*;
use kraftlint_model::{Topic, TopicFile};
use kraftlint_reading::state::{ClusterState, TopicState};

/// The map key for a topic file that names no topic. Its limit applies to each topic that is not in the map.
const ANY_TOPIC: &str = "";

/// The limits that the topics of one cluster set for themselves.
pub(super) struct TopicOverrides<'m> {
    /// The known topics, with `None` for a topic that inherits the brokers' limit.
    by_name: BTreeMap<&'m str, Option<AppliedLimit<'m>>>,
    /// The highest limit of a topic whose name is not known, as in `--topic $NAME`.
    pub(super) highest_unnamed: Option<AppliedLimit<'m>>,
    /// Whether the files declare topics, or the state lists all of them.
    has_topic_list: bool,
}

impl<'m> TopicOverrides<'m> {
    /// Collects the limits from the files. The limits in `state` replace them, except for those that an operator sets.
    pub(super) fn collect(cx: &Context<'m>, cluster: &'m Cluster, state: Option<&'m ClusterState>) -> Self {
        // A state with all topics already shows the effect of each topic file that was applied.
        let state_lists_all_topics = state.is_some_and(|state| state.has_all_partitions);
        let files = if state_lists_all_topics { &[] } else { topic_files(cx, cluster) };

        let mut declared =
            Vec::from_iter(cluster.topics.iter().filter_map(|index| cx.model.topics.get(*index)));
        if !files.is_empty() {
            declared.retain(|topic| !may_be_loop_over_topic_files(topic));
        }
        let unnamed = declared.iter().filter(|topic| topic.name.known_str().is_none());

        let mut overrides = TopicOverrides {
            by_name: declared_limits_by_name(&declared),
            highest_unnamed: highest(unnamed.filter_map(|topic| declared_limit(topic))),
            has_topic_list: !declared.is_empty() || !files.is_empty() || state_lists_all_topics,
        };
        overrides.add_topic_files(files);
        if let Some(state) = state {
            overrides.apply_state(state, &declared);
        }
        overrides
    }

    /// Returns the topic's own limit, or `None` if it inherits the brokers' limit.
    pub(super) fn get(&self, name: &str) -> Option<AppliedLimit<'m>> {
        *self.by_name.get(name).or(self.by_name.get(ANY_TOPIC))?
    }

    /// Returns the names of all topics but the internal ones. A name may be empty or have a hole.
    pub(super) fn user_topic_names(&self) -> impl Iterator<Item = &'m str> {
        self.by_name.keys().copied().filter(|name| !is_internal_topic(name))
    }

    /// Returns the limits that topics set, except for internal topics.
    pub(super) fn user_topic_limits(&self) -> impl Iterator<Item = AppliedLimit<'m>> {
        self.by_name.iter().filter(|(name, _)| !is_internal_topic(name)).filter_map(|(_, limit)| *limit)
    }

    /// Returns `true` if the topics are known, and none but internal topics inherit the brokers' limit.
    pub(super) fn covers_all_user_topics(&self) -> bool {
        self.has_topic_list
            && self.by_name.iter().all(|(name, limit)| limit.is_some() || is_internal_topic(name))
    }

    /// Adds the topics of the files. Nothing shows that a file is applied, so it never replaces a higher limit.
    fn add_topic_files(&mut self, files: &'m [TopicFile]) {
        // A `topic.properties` next to the only declared topic is for that topic.
        let only_topic = if self.by_name.len() == 1 { self.by_name.keys().next().copied() } else { None };
        for file in files {
            let name = file.name.as_deref().or(only_topic).unwrap_or(ANY_TOPIC);
            let in_file = file
                .max_message_bytes
                .as_ref()
                .map(|value| AppliedLimit::written(LimitHolder::TopicFile, value));
            let limit = self.by_name.entry(name).or_default();
            *limit = highest(in_file.into_iter().chain(*limit));
        }
    }

    fn apply_state(&mut self, state: &'m ClusterState, declared: &[&'m Topic]) {
        for (name, topic) in &state.topics {
            self.by_name.insert(name, saved_limit(state, name, topic));
        }
        // An operator resets a topic to the limit in its `KafkaTopic` resource.
        for resource in declared.iter().filter(|topic| topic.owner.is_some()) {
            if let Some(limit) = declared_limit(resource) {
                self.by_name.insert(resource.name.as_str(), Some(limit));
            }
        }
    }
}

/// Returns `true` for a topic of Kafka itself, such as `__consumer_offsets`, or of Confluent's components.
pub(crate) fn is_internal_topic(name: &str) -> bool {
    name.starts_with("__") || name.starts_with("_confluent") || name == "_schemas"
}

/// Returns the cluster's topic files, or none of them unless at least one sets a limit.
fn topic_files<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> &'m [TopicFile] {
    let cluster_ref = cx.nodes(cluster).next().and_then(|node| cx.cluster_of(node));
    match cx.model.topic_files.get(&cluster_ref) {
        Some(files) if files.iter().any(|file| file.max_message_bytes.is_some()) => files,
        _ => &[],
    }
}

/// Returns `true` for a command such as `kafka-topics --create --topic $name`, which may take its name and settings
/// from the topic files.
fn may_be_loop_over_topic_files(topic: &Topic) -> bool {
    topic.name.known_str().is_none() && (topic.configs.is_empty() || topic.unread_config_file().is_some())
}

/// Returns the limit of each declared topic. Of several limits for one topic, the later one in the same file applies.
/// Between files there is no order, so the higher one is kept.
fn declared_limits_by_name<'m>(declared: &[&'m Topic]) -> BTreeMap<&'m str, Option<AppliedLimit<'m>>> {
    let mut limits: BTreeMap<&str, Option<AppliedLimit<'_>>> = BTreeMap::new();
    let mut last_file_by_name = HashMap::default();
    for topic in declared {
        let name = topic.name.as_str();
        let current = limits.entry(name).or_default();
        let Some(limit) = declared_limit(topic) else { continue };

        let is_in_same_file = last_file_by_name.insert(name, topic.span.file) == Some(topic.span.file);
        // `$A` and `$B` both read as `HOLE`, but may be different topics.
        let replaces_current = is_in_same_file && !name.contains(HOLE);
        if replaces_current || current.is_none_or(|current| current.bytes < limit.bytes) {
            *current = Some(limit);
        }
    }
    limits
}

/// Returns the limit that a command or resource gives its topic, or `None` if it sets none.
fn declared_limit(topic: &Topic) -> Option<AppliedLimit<'_>> {
    let holder = LimitHolder::Topic(topic.name.as_str());
    // `--config $EXTRA` may set any limit, so the result is a limit of unknown size.
    if let Some((key, _)) = topic.configs.iter().find(|(key, _)| key.slice().has_hole()) {
        return Some(AppliedLimit::written(holder, key));
    }
    let (_, value) = topic.configs.iter().rfind(|(key, _)| key.as_str() == MAX_MESSAGE_BYTES)?;
    Some(AppliedLimit::written(holder, value))
}

/// Returns the topic's own limit in the state, or `None` if it seems to inherit the brokers' limit.
fn saved_limit<'m>(state: &ClusterState, name: &'m str, topic: &TopicState) -> Option<AppliedLimit<'m>> {
    let overridden = topic.overrides.and_then(|settings| settings.max_bytes);
    // `kafka-topics --describe` also shows an inherited limit, so a value that a broker has is not taken as an
    // override.
    let described = topic.in_effect.and_then(|settings| settings.max_bytes);
    let limit = overridden.or(described.filter(|limit| !state.inherited_limits.contains(&limit.value)))?;
    Some(AppliedLimit {
        bytes: limit.value,
        holder: LimitHolder::Topic(name),
        source: LimitSource::State(limit.span),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_underscore_alone_does_not_make_a_topic_internal() {
        assert!(is_internal_topic("__consumer_offsets"));
        assert!(is_internal_topic("_schemas"));
        assert!(!is_internal_topic("_orders"));
    }
}
