//! Explains why the summary row "message sizes" is "not known" although a producer's limit is known.
//!
//! The producer's limit exceeds some limit of the cluster, but that is no error or warning: for example, its large
//! messages may go to another topic or cluster, or may fit once they are compressed.

use crate::base::diagnostic::gap::ComparedLimits;
use crate::base::founding_rule::Inconclusive;
use crate::base::prelude::*;
use crate::rules::sizes::accepted::AppliedLimit;
use crate::rules::sizes::comparison::{ClusterLimits, MessageFit, SOCKET_LIMIT, SizeComparison};
use crate::rules::sizes::producers::Producer;
use kraftlint_model::clients::size_limits::{LikelyTopic, ProducerDoubt};

/// Returns `Ok` if the producer's largest message fits everywhere, or if only plausible compression would make it fit
/// and there is no doubt that the producer writes to this cluster.
pub(super) fn require_fit(
    cx: &Context<'_>,
    comparison: &SizeComparison<'_>,
    limits: &ClusterLimits<'_>,
) -> Result<(), Inconclusive> {
    let bottleneck = comparison.bottleneck();
    if bottleneck.is_none() && matches!(comparison.fit, MessageFit::Everywhere) {
        return Ok(());
    }

    let (reason, place) = (describe_comparison(comparison, limits), comparison.producer.place());
    let unclear_producer = GapKind::UnclearProducer(compared_limits(comparison, limits));
    if let Some(doubt) = comparison.doubt {
        let reason = format!("{reason}; {}", describe_doubt(doubt));
        return Err(match doubt {
            // `--strict` should not ask the user to change a test.
            ProducerDoubt::TestCode => Inconclusive::beyond_files(reason, place, unclear_producer),
            _ => Inconclusive::missing_input(reason, place, unclear_producer),
        });
    }

    let unclear_topics =
        GapKind::UnclearTopics(comparison.producer.bytes, locate_low_limits(cx, comparison, limits));
    match comparison.fit {
        MessageFit::Partly => Err(Inconclusive::missing_input(reason, place, unclear_topics)),
        MessageFit::IfRaised { topic, .. } => {
            Err(Inconclusive::missing_input(reason, topic.limit.place, unclear_topics))
        }
        MessageFit::OnlyInState { .. } => {
            Err(Inconclusive::beyond_files(reason, place, GapKind::LimitOnlyInState))
        }
        _ if bottleneck.is_some_and(|limit| comparison.may_compress_to(limit)) => Ok(()),
        _ => Err(Inconclusive::beyond_files(reason, place, unclear_producer)),
    }
}

/// Returns the reason for a producer whose messages only fit if they compress well.
///
/// No file can show how well messages compress, so `--strict` does not ask for that.
pub(super) fn depends_on_compression(
    comparison: &SizeComparison<'_>,
    limits: &ClusterLimits<'_>,
) -> Inconclusive {
    let kind = GapKind::UnclearCompression(compared_limits(comparison, limits));
    Inconclusive::beyond_files(describe_comparison(comparison, limits), comparison.producer.place(), kind)
}

/// Returns a text such as "topic scans (2000000 bytes, topics.sh:3)" for each limit that rejects the producer's messages.
fn locate_low_limits(
    cx: &Context<'_>,
    comparison: &SizeComparison<'_>,
    limits: &ClusterLimits<'_>,
) -> Vec<String> {
    let (producer, accepted) = (comparison.producer, limits.running());
    let locate = |topics: String, limit: AppliedLimit<'_>| {
        let (file, line) = cx.sources.line(cx.sources.origin(limit.place()));
        format!("{topics} ({} bytes, {}:{})", limit.bytes, cx.sources.name(file), line + 1)
    };

    let (mut located, mut inheriting) = (Vec::new(), Vec::new());
    for (name, limit) in limits.rejecting_topics(producer) {
        if matches!(comparison.fit, MessageFit::IfRaised { topic, .. } if topic.name.as_deref() == Some(name))
        {
            continue;
        }
        match (is_known_name(name), limit.is_topic_limit()) {
            (true, true) => located.push(locate(format!("topic {name}"), limit)),
            (false, true) => located.push(locate("a topic".to_owned(), limit)),
            (true, false) => inheriting.push(name),
            (false, false) => {}
        }
    }
    if let Some(inherited) = accepted.inherited.filter(|limit| limit.bytes < producer.bytes) {
        let examples = if inheriting.is_empty() {
            String::new()
        } else {
            format!(", such as {}", join_names(&inheriting))
        };
        located.push(locate("topics with the brokers' limit".to_owned(), inherited) + &examples);
    }
    located
}

fn is_known_name(topic: &str) -> bool {
    !topic.is_empty() && !topic.has_hole()
}

/// Returns the producer's limit, with the limit that rejects its messages or else the lowest limit of the cluster.
fn compared_limits(comparison: &SizeComparison<'_>, limits: &ClusterLimits<'_>) -> ComparedLimits {
    let accepted = comparison.bottleneck().unwrap_or(limits.lowest_bytes());
    ComparedLimits { sent: comparison.producer.bytes, accepted }
}

/// Returns a text such as "app allows messages of up to 8 MiB; the brokers accept 1 MiB".
fn describe_comparison(comparison: &SizeComparison<'_>, limits: &ClusterLimits<'_>) -> String {
    let (producer, accepted) = (comparison.producer, limits.running());
    let mut clauses = vec![producer.describe_limit()];
    match comparison.fit {
        MessageFit::Everywhere => {}
        MessageFit::Nowhere { limit, .. } => clauses.push(accepted.describe(limit)),
        MessageFit::Partly => {
            clauses.extend(describe_range_of_limits(producer, limits));
            let low_topics = limits.rejecting_topics(producer);
            let names =
                Vec::from_iter(low_topics.iter().map(|(name, _)| *name).filter(|name| is_known_name(name)));
            if !names.is_empty() {
                clauses.push(format!("the limit is too low for {}", join_names(&names)));
            }
        }
        MessageFit::IfRaised { topic, limit } => {
            clauses.push(format!("{}, but {}", accepted.describe(limit), describe_likely_topic(topic)));
        }
        MessageFit::OnlyInState { .. } => {
            return format!(
                "only the saved state shows that the cluster accepts {}",
                format_size(producer.bytes)
            );
        }
    }

    let Some(bottleneck) = comparison.bottleneck() else { return clauses.join("; ") };
    if comparison.exceeded_socket_limit.is_some_and(|(_, limit)| limit.bytes == bottleneck) {
        clauses.push(format!("{SOCKET_LIMIT} is {}", format_size(bottleneck)));
    }
    clauses.join("; ") + &comparison.compression_clause(bottleneck)
}

/// Describes the highest limit among the producer's topics and the lowest limit of the cluster, as far as they
/// are known.
fn describe_range_of_limits(producer: &Producer<'_>, limits: &ClusterLimits<'_>) -> Option<String> {
    let accepted = limits.running();
    let highest = accepted.highest_for_topics(&producer.topic_names());
    let Some(highest) = highest.filter(|limit| limit.is_topic_limit() && limit.is_known()) else {
        return limits.lowest.map(|lowest| accepted.describe(lowest));
    };

    // `describe` already adds the brokers' limit to that of a topic, so only a lower topic limit needs its own clause.
    Some(match limits.lowest {
        Some(lowest) if lowest.is_topic_limit() && lowest.bytes < highest.bytes => {
            format!(
                "{} {}, {}",
                accepted.who_accepts(highest),
                format_size(highest.bytes),
                accepted.describe(lowest)
            )
        }
        _ => accepted.describe(highest),
    })
}

fn describe_likely_topic(topic: &LikelyTopic) -> String {
    let name = match &topic.name {
        Some(name) => format!("topic {name}"),
        None => "a topic".to_owned(),
    };
    match topic.limit.bytes {
        Some(bytes) => format!("{name} may be configured with a limit of {}", format_size(bytes)),
        None => format!("{name} may be configured with an unknown limit"),
    }
}

fn describe_doubt(doubt: ProducerDoubt) -> &'static str {
    match doubt {
        ProducerDoubt::SeveralClusters => "the producer may write to another cluster in these files",
        ProducerDoubt::OtherAddress => {
            "the producer connects to an address that this cluster does not have in these files"
        }
        ProducerDoubt::OtherStage => "the producer's limit is for another stage or profile",
        ProducerDoubt::OtherModule => "the cluster seems to be for tests, an example or another module",
        ProducerDoubt::OtherPlatform => "the producer runs in Kubernetes, and this cluster in Compose",
        ProducerDoubt::NotInUse => "the producer's limit seems to be a sample, a test value or overridden",
        ProducerDoubt::TestCode => "the producer's path suggests a test or an example",
    }
}
