//! Decides the summary row "message sizes" for a cluster in which KL401 found no error or warning.
//!
//! The check only holds if every limit that matters is known and fits. Otherwise, the first missing fact is returned
//! as an `Err`, and the row says "not known".

use super::facts::SizeFacts;
use super::{producers_keep_default, unclear_fit, unknown_limits};
use crate::base::english::format_rounded_size;
use crate::base::founding_rule::{FoundingContext, FoundingOutcome, FoundingResult, does_not_apply};
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::{MESSAGE_MAX_BYTES, parse_byte_count};
use crate::base::prelude::*;
use crate::rules::sizes::producers::Producers;

const NO_PRODUCER_LIMIT: &str = "no producer limit was found";

/// Returns the outcome of the check, or the first reason why it is not known.
pub(super) fn outcome(cx: &FoundingContext<'_>, facts: &SizeFacts<'_>) -> FoundingResult {
    let SizeFacts { brokers, producers, limits, comparisons, .. } = facts;
    if brokers.is_empty() {
        return does_not_apply("these files contain no broker");
    }

    unknown_limits::require_known_producer_limits(facts)?;
    if !facts.some_producer_sets_limit() {
        producers_keep_default::require_no_misplaced_limit(cx, brokers)?;
    }
    let highest_known = producers.known.iter().map(|producer| producer.bytes).max();
    if highest_known.is_none() && limits.nearby.highest_producer_limit.is_none() {
        return outcome_without_producers(cx, facts);
    }

    // Fails if the limit of a broker is unknown. The comparisons below already use the values.
    unknown_limits::known_broker_limit(cx, facts)?;
    unknown_limits::require_no_unclear_commands(cx)?;
    for comparison in comparisons {
        unclear_fit::require_fit(cx, comparison, limits)?;
    }
    let highest_nearby = unknown_limits::fitting_nearby_producer_limit(limits)?;
    let most_sent = highest_nearby.unwrap_or(0).max(highest_known.unwrap_or(0));
    unknown_limits::require_no_lower_limit(cx, facts, most_sent.min(limits.lowest_bytes()))?;

    // The only limits were nearby ones that need not belong to a producer.
    if highest_known.is_none() && !limits.nearby.has_producer {
        return outcome_without_producers(cx, facts);
    }
    // `require_fit` lets a producer pass above a limit only if compression may make up the difference.
    let above_limit = comparisons.iter().filter(|comparison| comparison.bottleneck().is_some());
    if let Some(largest) = above_limit.max_by_key(|comparison| comparison.producer.bytes) {
        return Err(unclear_fit::depends_on_compression(largest, limits));
    }

    let sent = describe_largest_message(producers, most_sent);
    Ok(FoundingOutcome::Holds(format!("{sent}; {}", limits.describe_lowest())))
}

/// Returns the outcome if no producer was found, so that only the brokers can be compared.
fn outcome_without_producers(cx: &FoundingContext<'_>, facts: &SizeFacts<'_>) -> FoundingResult {
    // `max.request.size` on a broker has no effect, but shows what the producers are meant to send.
    let intended =
        facts.misplaced.highest_producer_limit().filter(|limit| limit.bytes <= facts.limits.lowest_bytes());
    if intended.is_none() && (cx.is_single_node() || cx.is_managed_by_operator(&[MESSAGE_MAX_BYTES])) {
        return does_not_apply(NO_PRODUCER_LIMIT);
    }

    let accepted = unknown_limits::known_broker_limit(cx, facts)?;
    if let Some(intended) = intended {
        return Ok(FoundingOutcome::Holds(format!(
            "the brokers accept up to {}; {intended} has no effect on a broker, and {NO_PRODUCER_LIMIT}",
            format_size(accepted)
        )));
    }
    if several_brokers_agree(cx, &facts.brokers) && unknown_limits::require_no_unclear_commands(cx).is_ok() {
        let accepted = format_rounded_size(accepted);
        return Ok(FoundingOutcome::Holds(format!(
            "all brokers accept up to {accepted}; {NO_PRODUCER_LIMIT}"
        )));
    }
    does_not_apply(NO_PRODUCER_LIMIT)
}

/// Returns `true` if there are at least two brokers, and all have the same `message.max.bytes`.
fn several_brokers_agree(cx: &FoundingContext<'_>, brokers: &[&Node]) -> bool {
    let limit = |node: &Node| cx.known_value(node, MESSAGE_MAX_BYTES).ok().and_then(parse_byte_count);
    let [first, rest @ ..] = brokers else { return false };
    let expected = limit(first);
    !rest.is_empty() && rest.iter().all(|broker| limit(broker) == expected)
}

/// Returns a clause about the largest message that the producers send. `highest_limit` is the highest of their limits.
fn describe_largest_message(producers: &Producers<'_>, highest_limit: i64) -> String {
    match largest_buffer(producers, highest_limit) {
        Some(buffer) if buffer < highest_limit => format!(
            "{MAX_REQUEST_SIZE} is {}, but the producer's buffer.memory limits a message to {}",
            format_size(highest_limit),
            format_size(buffer)
        ),
        _ => format!("producers send at most {}", format_size(highest_limit)),
    }
}

/// Returns the largest `buffer.memory` of the producers with this limit, or `None` unless all their buffers are known.
fn largest_buffer(producers: &Producers<'_>, limit: i64) -> Option<i64> {
    let mut largest = None;
    for producer in producers.known.iter().filter(|producer| producer.bytes == limit) {
        let buffer = producer.buffer?;
        largest = largest.max(Some(buffer));
    }
    largest
}
