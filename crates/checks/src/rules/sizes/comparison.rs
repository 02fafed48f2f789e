//! Compares the largest message that a producer may send with the limits of a cluster.
//!
//! A producer measures a record before it compresses it. The broker measures the request and the batch as they
//! arrive (tested in `oracle/kafka/boot/limits.py`). So a record above the broker's limit may fit once compressed.
//!
//! If the user has saved the output of Kafka's tools (`--state`), the limits of the running cluster are compared too.

use super::accepted::{AcceptedSizes, AppliedLimit};
use super::producers::{LimitBasis, Producer};
use crate::base::lookups::size_limits::{ByteLimit, known_brokers, smallest_limit};
use crate::base::prelude::*;
use kraftlint_model::clients::size_limits::{LikelyTopic, NearbyLimits, ProducerDoubt, ProducerReach};

pub(super) const SOCKET_LIMIT: &str = "socket.request.max.bytes";

/// The highest compression ratio that a user may reasonably rely on.
const PLAUSIBLE_COMPRESSION_RATIO: i64 = 10;

/// What happens to the largest message that a producer may send.
pub(super) struct SizeComparison<'m> {
    pub(super) producer: &'m Producer<'m>,
    /// The lowest `socket.request.max.bytes` and its broker, if the producer sets a higher limit.
    pub(super) exceeded_socket_limit: Option<(&'m Node, ByteLimit<'m>)>,
    pub(super) fit: MessageFit<'m>,
    /// Why the producer may never write to this cluster. If there is such a reason, no finding is reported.
    pub(super) doubt: Option<ProducerDoubt>,
}

/// Which topics accept the largest message of a producer.
pub(super) enum MessageFit<'m> {
    Everywhere,
    /// Some topics reject the message, but nothing shows that it is sent to one of them.
    Partly,
    /// `limit` rejects the message, unless code or a tool such as Terraform has raised the limit of `topic`.
    IfRaised {
        topic: &'m LikelyTopic,
        limit: AppliedLimit<'m>,
    },
    /// The running cluster accepts the message, but a cluster built from the files would not in every topic.
    OnlyInState {
        /// The limit in the files, if all of the producer's topics reject the message there.
        in_files: Option<AppliedLimit<'m>>,
        /// The highest limit of the producer's topics in the running cluster, if it is known.
        running: Option<AppliedLimit<'m>>,
    },
    /// Every topic that the producer may write to rejects the message.
    Nowhere {
        /// The highest limit among those topics.
        limit: AppliedLimit<'m>,
        /// The highest limit according to the files alone, if that is too low as well.
        in_files: Option<AppliedLimit<'m>>,
    },
}

impl SizeComparison<'_> {
    /// Returns the lowest limit that rejects the message, among those of its topics and `socket.request.max.bytes`.
    ///
    /// Returns `None` if the message fits into a request, and some topic may accept it.
    pub(super) fn bottleneck(&self) -> Option<i64> {
        let topic_limit = match self.fit {
            MessageFit::Nowhere { limit, .. } => Some(limit.bytes),
            _ => None,
        };
        let socket_limit = self.exceeded_socket_limit.map(|(_, limit)| limit.bytes);
        topic_limit.into_iter().chain(socket_limit).min()
    }

    /// Returns `true` if the producer compresses, and a plausible ratio brings its largest message down to `limit`.
    pub(super) fn may_compress_to(&self, limit: i64) -> bool {
        self.producer.compresses && self.producer.bytes <= limit.saturating_mul(PLAUSIBLE_COMPRESSION_RATIO)
    }

    /// Returns the clause that says how far messages must shrink to fit `limit`. It is empty without compression.
    pub(super) fn compression_clause(&self, limit: i64) -> String {
        if !self.producer.compresses {
            return String::new();
        }
        let share = match limit.saturating_mul(100).checked_div(self.producer.bytes) {
            Some(percent @ 1..) => format!("{percent}%"),
            _ => "less than 1%".to_owned(),
        };
        format!(", so the largest messages only fit if they compress to {share} of their size")
    }

    /// Returns a rough severity for ranking clusters. `None`, the lowest rank, means that there is no bottleneck.
    fn rough_severity(&self) -> Option<Severity> {
        let limit = self.bottleneck()?;
        Some(if self.may_compress_to(limit) { Severity::Info } else { Severity::Warning })
    }
}

/// All limits on the size of a message in one cluster.
pub(super) struct ClusterLimits<'m> {
    /// The limits according to the files alone.
    pub(super) in_files: AcceptedSizes<'m>,
    /// The limits according to the saved state, if there is one.
    with_state: Option<AcceptedSizes<'m>>,
    /// The limits in nearby files that could not be attributed to a producer, topic or broker of this cluster.
    pub(super) nearby: NearbyLimits,
    /// The lowest limit of any topic, according to the saved state or else to the files.
    pub(super) lowest: Option<AppliedLimit<'m>>,
    lowest_bytes_in_files: i64,
    likely_topics: &'m [LikelyTopic],
    lowest_socket_limit: Option<(&'m Node, ByteLimit<'m>)>,
}

impl<'m> ClusterLimits<'m> {
    pub(super) fn new(cx: &Context<'m>, cluster_ref: ClusterRef, cluster: &'m Cluster) -> Self {
        let named_limits = &cx.model.size_limits;
        let in_files = AcceptedSizes::new(cx, cluster, None);
        let with_state = cluster.state.as_deref().map(|state| AcceptedSizes::new(cx, cluster, Some(state)));
        let lowest_in_files = lowest_limit(cx, cluster, &in_files);
        ClusterLimits {
            nearby: named_limits.nearby.get(&cluster_ref).copied().unwrap_or_default(),
            likely_topics: named_limits.topics.get(&cluster_ref).map_or(&[], Vec::as_slice),
            lowest_socket_limit: smallest_limit(&known_brokers(cx, cluster), SOCKET_LIMIT),
            lowest: with_state.as_ref().map_or(lowest_in_files, |running| lowest_limit(cx, cluster, running)),
            lowest_bytes_in_files: lowest_in_files.map_or(0, |limit| limit.bytes),
            in_files,
            with_state,
        }
    }

    /// Compares the producer with this cluster, and notes whether it may write to another cluster instead.
    pub(super) fn compare(&self, cx: &Context<'m>, producer: &'m Producer<'m>) -> SizeComparison<'m> {
        let comparison = self.compare_with_this_cluster(producer);
        let fits_better = |cluster_ref: &ClusterRef| {
            let Some(cluster) = cx.cluster_at(*cluster_ref) else { return false };
            let elsewhere = ClusterLimits::new(cx, *cluster_ref, cluster).compare_with_this_cluster(producer);
            elsewhere.rough_severity() < comparison.rough_severity()
        };
        let doubt = match producer.reach {
            ProducerReach::Likely | ProducerReach::SameAddress => None,
            // If no other candidate accepts more, the problem exists whichever cluster the producer writes to.
            ProducerReach::OrOneOf(clusters) => {
                clusters.iter().any(fits_better).then_some(ProducerDoubt::SeveralClusters)
            }
            ProducerReach::Unsure(doubt) => Some(*doubt),
        };
        SizeComparison { doubt, ..comparison }
    }

    /// Returns the limits according to the saved state, or according to the files if there is no state.
    pub(super) fn running(&self) -> &AcceptedSizes<'m> {
        self.with_state.as_ref().unwrap_or(&self.in_files)
    }

    /// Returns the size that every topic is known to accept, which is 0 if no limit is known.
    pub(super) fn lowest_bytes(&self) -> i64 {
        self.lowest.map_or(0, |limit| limit.bytes)
    }

    /// Returns a clause about the lowest limit, such as "the cluster accepts 1 MiB".
    pub(super) fn describe_lowest(&self) -> String {
        match self.lowest.filter(AppliedLimit::is_topic_limit) {
            Some(limit) => self.running().describe(limit),
            None => format!("the cluster accepts {}", format_size(self.lowest_bytes())),
        }
    }

    /// Returns the topics whose limit is below the producer's, each with that limit. The cluster's other topics are left
    /// out if the producer only writes to known topics, and one of those has too low a limit.
    pub(super) fn rejecting_topics(&self, producer: &Producer<'m>) -> Vec<(&'m str, AppliedLimit<'m>)> {
        let accepted = self.running();
        let with_low_limit = |name: &'m str| {
            Some((name, accepted.limit_for_topic(name).filter(|limit| limit.bytes < producer.bytes)?))
        };

        let mut names = producer.topic_names();
        if !names.iter().copied().any(|name| with_low_limit(name).is_some()) {
            names = Vec::from_iter(producer.topics_in_code.iter().filter_map(Text::known_str));
            names.extend(accepted.user_topic_names());
        }
        distinct(names).into_iter().filter_map(with_low_limit).collect()
    }

    fn compare_with_this_cluster(&self, producer: &'m Producer<'m>) -> SizeComparison<'m> {
        let exceeded_socket_limit = self
            .lowest_socket_limit
            .filter(|(_, limit)| producer.value.is_some() && limit.bytes < producer.bytes);
        SizeComparison { producer, exceeded_socket_limit, fit: self.fit(producer), doubt: None }
    }

    fn fit(&self, producer: &Producer<'m>) -> MessageFit<'m> {
        let topics = producer.topic_names();
        let is_too_low = |limit: &AppliedLimit<'_>| is_too_low_for(producer, limit);
        let too_low_in_files = self.in_files.highest_for_topics(&topics).filter(is_too_low);
        let running = self.running().highest_for_topics(&topics).filter(AppliedLimit::is_known);

        if let Some(limit) = running.or(too_low_in_files).filter(is_too_low) {
            // Code that raises a topic's limit may have run, unless the saved state shows the low limit.
            if too_low_in_files.is_some()
                && !limit.is_from_state()
                && let Some(topic) = self.likely_topic_with_room(producer, &topics)
            {
                return MessageFit::IfRaised { topic, limit };
            }
            return MessageFit::Nowhere { limit, in_files: too_low_in_files };
        }

        let is_rejected_somewhere =
            producer.bytes > self.lowest_bytes() || !self.rejecting_topics(producer).is_empty();
        if too_low_in_files.is_none() && is_rejected_somewhere {
            MessageFit::Partly
        } else if too_low_in_files.is_some() || producer.bytes > self.lowest_bytes_in_files {
            MessageFit::OnlyInState { in_files: too_low_in_files, running }
        } else {
            MessageFit::Everywhere
        }
    }

    /// Returns a topic that code or Terraform creates, that the producer may write to, and that may accept its
    /// messages. Prefers a topic with a known limit, and then one with a known name.
    fn likely_topic_with_room(
        &self,
        producer: &Producer<'_>,
        producer_topics: &[&str],
    ) -> Option<&'m LikelyTopic> {
        let may_fit = |topic: &&LikelyTopic| {
            let may_be_used = producer_topics.is_empty()
                || topic.name.as_deref().is_none_or(|name| producer_topics.contains(&name));
            may_be_used && topic.limit.bytes.is_none_or(|bytes| bytes >= producer.bytes)
        };
        let candidates = self.likely_topics.iter().filter(may_fit);
        candidates.min_by_key(|topic| (topic.limit.bytes.is_none(), topic.name.is_none()))
    }
}

/// Returns `true` if `limit` is below the producer's limit, and that seems unintended.
fn is_too_low_for(producer: &Producer<'_>, limit: &AppliedLimit<'_>) -> bool {
    // Someone who writes `message.max.bytes=100000` next to a producer with the default limit presumably knows that its
    // messages are small. That does not hold for a limit that only the running cluster has.
    let seems_unintended = match producer.basis {
        LimitBasis::Setting | LimitBasis::Name => true,
        LimitBasis::Default => limit.is_from_state(),
        LimitBasis::LikelyDefault => false,
    };
    limit.bytes < producer.bytes && seems_unintended
}

/// Returns the lowest limit of any user topic, or `None` if no limit was found. The brokers' limit counts unless every
/// topic that is declared or that a client names certainly overrides it.
fn lowest_limit<'m>(
    cx: &Context<'_>,
    cluster: &Cluster,
    accepted: &AcceptedSizes<'m>,
) -> Option<AppliedLimit<'m>> {
    // If nobody applies a topic file, its topic inherits the brokers' limit after all.
    let relies_on_topic_file = accepted.user_topic_limits().any(|limit| limit.is_in_topic_file());
    let inherited =
        if accepted.all_topics_override && !relies_on_topic_file { None } else { accepted.inherited };

    let clients = cluster.clients.iter().filter_map(|index| cx.model.clients.get(*index));
    let client_topics = clients.flat_map(|client| &client.output.topics);
    let client_topic_limits = client_topics.filter_map(|name| accepted.limit_for_topic(name.as_str()));

    inherited
        .into_iter()
        .chain(accepted.user_topic_limits())
        .chain(client_topic_limits)
        .min_by_key(|limit| limit.bytes)
}
