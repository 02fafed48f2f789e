//! KL401: message size limits of producers, brokers and topics that contradict each other.
//!
//! A message has to pass two limits. The producer applies its `max.request.size`. Then the leader of the
//! partition applies the topic's `max.message.bytes`, or else its own `message.max.bytes`. Nothing compares
//! them in advance, so the first large message fails with a `RecordTooLargeException`.

mod brokers_disagree;
mod misplaced;
mod producer_exceeds_limit;
mod producers;
mod producers_keep_default;
mod raise;

use super::limits::{MESSAGE_MAX_BYTES, broker_limits, possible_brokers};
use crate::rules::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = possible_brokers(cx, cx.cluster);
    let limits = broker_limits(&brokers, MESSAGE_MAX_BYTES);

    let mut found = brokers_disagree::check(cx, &limits);
    found.extend(producer_exceeds_limit::check(cx, &brokers, &limits));

    // The limits that take effect come first.
    let has_fault = found.iter().any(|finding| finding.severity > Severity::Info);
    let misplaced = if has_fault { None } else { misplaced::check(cx, &brokers) };

    out.extend(found);
    out.extend(misplaced.or_else(|| producers_keep_default::check(cx, &brokers, &limits)));
}
