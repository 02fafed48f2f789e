//! The largest message that each topic of a cluster accepts.
//!
//! A topic's `max.message.bytes` overrides the `message.max.bytes` of the broker that leads the partition.

mod brokers;
mod limit;
mod topics;

use crate::base::prelude::*;
use kraftlint_reading::state::ClusterState;
use limit::highest;
use topics::TopicOverrides;

pub(super) use brokers::{LimitOnBroker, effective_broker_limits};
pub(super) use limit::{AppliedLimit, LimitHolder, LimitSource};
pub(super) use topics::is_internal_topic;

/// The message size limits of one cluster's brokers and topics.
pub(super) struct AcceptedSizes<'m> {
    pub(super) brokers: Vec<LimitOnBroker<'m>>,
    /// The limit of a topic that sets none. It is the lowest limit of any broker, because each may become the leader.
    pub(super) inherited: Option<AppliedLimit<'m>>,
    /// The highest limit that a topic sets, not counting internal topics.
    pub(super) highest_topic_limit: Option<AppliedLimit<'m>>,
    /// Whether there are topics besides the internal ones, and each of them sets its own limit.
    pub(super) all_topics_override: bool,
    topics: TopicOverrides<'m>,
}

impl<'m> AcceptedSizes<'m> {
    /// Collects the limits from the files, and replaces those that the saved output of Kafka's tools (`state`) shows.
    pub(super) fn new(cx: &Context<'m>, cluster: &'m Cluster, state: Option<&'m ClusterState>) -> Self {
        let brokers = effective_broker_limits(cx, cluster, state);
        let inherited = brokers.iter().map(|broker| broker.limit).min_by_key(|limit| limit.bytes);
        let topics = TopicOverrides::collect(cx, cluster, state);
        let highest_topic_limit = highest(topics.user_topic_limits());
        let all_topics_override = highest_topic_limit.is_some() && topics.covers_all_user_topics();
        AcceptedSizes { brokers, inherited, highest_topic_limit, all_topics_override, topics }
    }

    /// Returns the names of all topics but the internal ones. A name may be empty or have a hole.
    pub(super) fn user_topic_names(&self) -> impl Iterator<Item = &'m str> {
        self.topics.user_topic_names()
    }

    /// Returns the limits that topics set, except for internal topics.
    pub(super) fn user_topic_limits(&self) -> impl Iterator<Item = AppliedLimit<'m>> {
        self.topics.user_topic_limits()
    }

    /// Returns the topic's own limit or else the inherited one, whose size may be unknown, or `None` if neither was
    /// found.
    pub(super) fn limit_for_topic(&self, name: &str) -> Option<AppliedLimit<'m>> {
        self.topics.get(name).or(self.inherited)
    }

    /// Returns the highest limit among a producer's topics, because its large messages may go to that topic alone.
    ///
    /// Empty `names` mean that the producer may write to any topic. Returns `None` if no limit was found for a named
    /// topic, or none at all. The size of the result may be unknown.
    pub(super) fn highest_for_topics(&self, names: &[&str]) -> Option<AppliedLimit<'m>> {
        if names.is_empty() {
            let inherited = if self.all_topics_override { None } else { self.inherited };
            return highest(inherited.into_iter().chain(self.highest_topic_limit));
        }

        // A topic with an unknown name may be one of the named topics.
        let mut limits = Vec::from_iter(self.topics.highest_unnamed);
        for name in names {
            limits.push(self.limit_for_topic(name)?);
        }
        highest(limits)
    }

    /// Returns a clause such as "topic scans accepts 2 MiB". For a topic, it also names the brokers' limit.
    pub(super) fn describe(&self, limit: AppliedLimit<'_>) -> String {
        format!("{} {}{}", self.who_accepts(limit), format_size(limit.bytes), self.other_topics_clause(limit))
    }

    /// Returns the subject and verb for a limit: "topic scans accepts", "kafka-1 accepts" or "the brokers accept".
    pub(super) fn who_accepts(&self, limit: AppliedLimit<'_>) -> String {
        let is_on_all_brokers =
            self.brokers.len() > 1 && self.brokers.iter().all(|broker| broker.limit.bytes == limit.bytes);
        match limit.holder {
            LimitHolder::Topic(name) if !name.has_hole() => format!("topic {name} accepts"),
            LimitHolder::Topic(_) | LimitHolder::TopicFile => "the topic accepts".to_owned(),
            LimitHolder::BrokerFile(node) | LimitHolder::OneBroker(node) if !is_on_all_brokers => {
                format!("{node} accepts")
            }
            _ => "the brokers accept".to_owned(),
        }
    }

    /// Returns the clause about the inherited limit that follows the `limit` of a topic.
    ///
    /// The clause is empty if `limit` is a broker's, or if the inherited limit is not known.
    pub(super) fn other_topics_clause(&self, limit: AppliedLimit<'_>) -> String {
        match self.inherited {
            Some(inherited) if limit.is_topic_limit() && inherited.is_known() => format!(
                ", and {} {} for topics without their own limit",
                self.who_accepts(inherited),
                format_size(inherited.bytes)
            ),
            _ => String::new(),
        }
    }
}
