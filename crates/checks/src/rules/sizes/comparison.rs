//! The one comparison of a producer with a cluster: from its own limit through that of a request to the topic or the brokers.
//!
//! A producer measures a record before it compresses it. The broker measures the request and the batch as they
//! arrive (`oracle/kafka/boot/limits.py`).

use super::accepted::{AcceptedSizes, AppliedLimit, UNKNOWN};
use super::producers::{LimitBasis, Producer};
use crate::base::lookups::size_limits::{ByteLimit, brokers, smallest};
use crate::base::prelude::*;
use kraftlint_model::clients::size_limits::{LikelyTopic, NearbyLimits, ProducerDoubt, ProducerReach};

pub(super) const SOCKET_LIMIT: &str = "socket.request.max.bytes";

/// People may well count on compression to shrink a message by up to this factor.
const PLAUSIBLE_SHRINKING: i64 = 10;

/// What becomes of the largest message of a producer.
pub(super) struct SizeComparison<'m> {
    pub(super) producer: &'m Producer<'m>,
    /// The broker that takes no request of this size.
    pub(super) socket: Option<(&'m Node, ByteLimit<'m>)>,
    pub(super) fit: MessageFit<'m>,
    /// Why it may never get here. Then nothing is reported.
    pub(super) unsure: Option<ProducerDoubt>,
}

impl SizeComparison<'_> {
    /// The lowest limit that rejects it.
    pub(super) fn bottleneck(&self) -> Option<i64> {
        let of_topics = if let MessageFit::Nowhere { cap, .. } = self.fit { Some(cap.bytes) } else { None };
        of_topics.into_iter().chain(self.socket.map(|(_, limit)| limit.bytes)).min()
    }

    /// May compression well bring it below this limit?
    pub(super) fn may_shrink_to(&self, limit: i64) -> bool {
        self.producer.compresses && self.producer.bytes <= limit.saturating_mul(PLAUSIBLE_SHRINKING)
    }

    /// How far it must shrink, to go after both limits. Empty without compression.
    pub(super) fn condition(&self, limit: i64) -> String {
        if !self.producer.compresses {
            return String::new();
        }
        let share = match limit.saturating_mul(100).checked_div(self.producer.bytes) {
            Some(percent @ 1..) => format!("{percent}%"),
            _ => "less than 1%".to_owned(),
        };
        format!(", so the largest messages only fit if they compress to {share} of their size")
    }

    /// How bad it is, before anything is proven.
    fn harm(&self) -> Option<Severity> {
        Some(if self.may_shrink_to(self.bottleneck()?) { Severity::Info } else { Severity::Warning })
    }
}

/// Where the largest message of a producer is accepted.
pub(super) enum MessageFit<'m> {
    Everywhere,
    /// Some topics reject it, but nothing shows that it is sent to one of those.
    Partly,
    /// Only in a topic to which code or another tool gives a higher limit than `cap`.
    IfRaised {
        topic: &'m LikelyTopic,
        cap: AppliedLimit<'m>,
    },
    /// The saved state accepts it, and the files do not.
    OnlyInState {
        /// The limits of its own topics in the files and in the state, if it is those that differ.
        own: Option<(AppliedLimit<'m>, AppliedLimit<'m>)>,
    },
    Nowhere {
        /// The highest limit that it can meet.
        cap: AppliedLimit<'m>,
        /// The same by the files alone, if that is too low as well.
        in_files: Option<AppliedLimit<'m>>,
    },
}

/// All that limits the messages of one cluster.
pub(super) struct ClusterLimits<'m> {
    pub(super) files: AcceptedSizes<'m>,
    with_state: Option<AcceptedSizes<'m>>,
    pub(super) nearby: NearbyLimits,
    likely_topics: &'m [LikelyTopic],
    socket: Option<(&'m Node, ByteLimit<'m>)>,
    /// The lowest limit of any topic.
    pub(super) strictest: Option<AppliedLimit<'m>>,
    lowest_in_files: i64,
}

impl<'m> ClusterLimits<'m> {
    pub(super) fn of(cx: &Context<'m>, at: ClusterRef, cluster: &'m Cluster) -> ClusterLimits<'m> {
        let found = &cx.model.size_limits;
        let files = AcceptedSizes::new(cx, cluster, None);
        let with_state = cluster.state.as_deref().map(|state| AcceptedSizes::new(cx, cluster, Some(state)));
        let in_files = strictest(cx, cluster, &files);
        ClusterLimits {
            nearby: found.nearby.get(&at).copied().unwrap_or_default(),
            likely_topics: found.topics.get(&at).map_or(&[], Vec::as_slice),
            socket: smallest(&brokers(cx, cluster), SOCKET_LIMIT),
            strictest: with_state.as_ref().map_or(in_files, |running| strictest(cx, cluster, running)),
            lowest_in_files: in_files.map_or(0, |cap| cap.bytes),
            files,
            with_state,
        }
    }

    pub(super) fn lowest(&self) -> i64 {
        self.strictest.map_or(0, |cap| cap.bytes)
    }

    /// Who has the lowest limit, and what it is.
    pub(super) fn describe_lowest(&self) -> String {
        match self.strictest.filter(AppliedLimit::is_of_topic) {
            Some(cap) => self.running().describe(cap),
            None => format!("the cluster accepts {}", size(self.lowest())),
        }
    }

    /// By the saved state wherever that has an answer.
    pub(super) fn running(&self) -> &AcceptedSizes<'m> {
        self.with_state.as_ref().unwrap_or(&self.files)
    }

    pub(super) fn compare(&self, cx: &Context<'m>, producer: &'m Producer<'m>) -> SizeComparison<'m> {
        let here = self.follow(producer);
        let is_better = |at: &ClusterRef| {
            cx.cluster_at(*at)
                .is_some_and(|other| ClusterLimits::of(cx, *at, other).follow(producer).harm() < here.harm())
        };
        let unsure = match producer.reach {
            ProducerReach::Likely | ProducerReach::SameAddress => None,
            ProducerReach::OrOneOf(others) => {
                others.iter().any(is_better).then_some(ProducerDoubt::SeveralClusters)
            }
            ProducerReach::Unsure(reason) => Some(*reason),
        };
        SizeComparison { unsure, ..here }
    }

    fn follow(&self, producer: &'m Producer<'m>) -> SizeComparison<'m> {
        let socket =
            self.socket.filter(|(_, limit)| producer.value.is_some() && limit.bytes < producer.bytes);
        SizeComparison { producer, socket, fit: self.fit(producer), unsure: None }
    }

    fn fit(&self, producer: &Producer<'_>) -> MessageFit<'m> {
        let topics = producer.topic_names();
        let rejects = |cap: &AppliedLimit<'_>| cap.bytes < producer.bytes && contradicts(producer, cap);
        let in_files = self.files.most(&topics).filter(rejects);
        let real = self.running().most(&topics).filter(|cap| cap.bytes != UNKNOWN);

        if let Some(cap) = real.or(in_files).filter(rejects) {
            return match self.topic_with_room(producer, &topics) {
                Some(topic) if in_files.is_some() && !cap.is_from_state() => {
                    MessageFit::IfRaised { topic, cap }
                }
                _ => MessageFit::Nowhere { cap, in_files },
            };
        }

        if in_files.is_none() && producer.bytes > self.lowest() {
            return MessageFit::Partly;
        }
        if in_files.is_some() || producer.bytes > self.lowest_in_files {
            return MessageFit::OnlyInState { own: in_files.zip(real) };
        }
        MessageFit::Everywhere
    }

    /// One that code or Terraform creates, and that may be among the producer's `own`.
    fn topic_with_room(&self, producer: &Producer<'_>, own: &[&str]) -> Option<&'m LikelyTopic> {
        let may_fit = |topic: &&LikelyTopic| {
            let may_be_used = own.is_empty() || topic.name.as_deref().is_none_or(|name| own.contains(&name));
            may_be_used && topic.limit.bytes.is_none_or(|bytes| bytes >= producer.bytes)
        };
        self.likely_topics
            .iter()
            .filter(may_fit)
            .min_by_key(|topic| (topic.limit.bytes.is_none(), topic.name.is_none()))
    }
}

/// Whoever lowers a limit in the files, beside a producer that sets none, knows what that one sends.
fn contradicts(producer: &Producer<'_>, lower: &AppliedLimit<'_>) -> bool {
    match producer.basis {
        LimitBasis::Setting | LimitBasis::Name => true,
        LimitBasis::Default => lower.is_from_state(),
        LimitBasis::LikelyDefault => false,
    }
}

/// A producer may write to more topics than its settings name.
fn strictest<'m>(
    cx: &Context<'_>,
    cluster: &Cluster,
    accepted: &AcceptedSizes<'m>,
) -> Option<AppliedLimit<'m>> {
    let clients = cluster.clients.iter().filter_map(|at| cx.model.clients.get(*at));
    let named = clients.flat_map(|client| &client.output.topics).map(|name| accepted.of_topic(name.as_str()));

    // Nothing shows that the file of a topic is applied.
    let rests_on_file = accepted.of_users().flatten().any(|cap| cap.is_of_topic_file());
    let inherited = if accepted.all_override && !rests_on_file { None } else { accepted.inherited };

    let all = [inherited].into_iter().chain(accepted.of_users()).chain(named);
    all.flatten().min_by_key(|cap| cap.bytes)
}
