//! KL401 and the founding check "message sizes": the size limits of producers, brokers and topics must fit together.
//!
//! The producer applies its `max.request.size`. Then the leader of the partition applies the limit of a request
//! (KL403), and the topic's `max.message.bytes` or else its own `message.max.bytes`. Nothing compares them in
//! advance, so the first large message fails with a `RecordTooLargeException`.

mod brokers_disagree;
mod gaps;
mod ignored_key;
mod misplaced;
mod producers_keep_default;
mod raise;
mod rejections;

use super::comparison::{ClusterLimits, MessageFit, SizeComparison};
use super::message_exceeds_socket_request;
use super::producers::Producers;
use crate::base::english::rough_size;
use crate::base::founding_rule::{
    FixedMembers, FoundingCheck, FoundingContext, FoundingOutcome, FoundingPremise, FoundingResult,
    FoundingRule, does_not_apply,
};
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::{MESSAGE_MAX_BYTES, broker_limits, number, possible_brokers};
use crate::base::prelude::*;
use misplaced::IgnoredLimits;
use rejections::Rejections;

pub(super) const CHECK: FoundingRule = FoundingRule {
    check: FoundingCheck::MessageSizes,
    judge,
    relies_on: FoundingPremise::on(&[MESSAGE_MAX_BYTES], FixedMembers::Any),
};

const NO_LIMIT: &str = "no producer limit was found";

/// Reports size limits that do not fit. If there are none, the check only holds if no limit that matters is unknown (`gaps`).
fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    let brokers = possible_brokers(cx, cx.cluster);
    let (producers, misplaced) = (Producers::of(cx), IgnoredLimits::on(&brokers));
    let limits = ClusterLimits::of(cx, cx.at, cx.cluster);
    let mut compared = Vec::from_iter(producers.known.iter().map(|producer| limits.compare(cx, producer)));
    compared.order_by_key(|one| one.unsure.is_some());

    let has_limit = limits.nearby.has_producer
        || !producers.unknown.is_empty()
        || producers.known.iter().any(|producer| producer.value.is_some());
    let found = findings(cx, &brokers, &limits, &misplaced, &compared, has_limit);
    let is_broken = has_fault(&found);
    out.extend(found);
    if is_broken {
        return Ok(FoundingOutcome::Broken);
    }
    if brokers.is_empty() {
        return does_not_apply("these files contain no broker");
    }

    gaps::of_libraries(&limits)?;
    gaps::of_producers(&producers)?;
    if !has_limit {
        producers_keep_default::gap(cx, &brokers)?;
    }
    let sent = producers.known.iter().map(|producer| producer.bytes).max();
    if sent.is_none() && limits.nearby.highest_producer_limit.is_none() {
        return without_producers(cx, &brokers, &limits, &misplaced);
    }

    gaps::of_brokers(cx, &brokers, &limits)?;
    gaps::of_commands(cx)?;
    for one in &compared {
        gaps::of_comparison(one, &limits)?;
    }
    let most = gaps::of_nearby_producers(&limits)?.max(sent.unwrap_or_default());
    gaps::of_other_limits(cx, &brokers, &limits, most.min(limits.lowest()))?;

    if sent.is_none() && !limits.nearby.has_producer {
        return without_producers(cx, &brokers, &limits, &misplaced);
    }
    // Only producers that compress are still above a limit here.
    let tightest =
        compared.iter().filter(|one| one.bottleneck().is_some()).max_by_key(|one| one.producer.bytes);
    if let Some(one) = tightest {
        return Err(gaps::of_compression(one, &limits));
    }
    Ok(FoundingOutcome::Holds(format!("{}; {}", most_sent(&producers, most), limits.describe_lowest())))
}

/// Describes the largest message that the producers send, for the summary. `most` is the highest of their limits.
fn most_sent(producers: &Producers<'_>, most: i64) -> String {
    let largest = producers.known.iter().filter(|producer| producer.bytes == most);
    let buffers = Option::<Vec<_>>::from_iter(largest.map(|producer| producer.buffer));
    match buffers.into_iter().flatten().max().filter(|buffer| *buffer < most) {
        Some(buffer) => format!(
            "{MAX_REQUEST_SIZE} is {}, but the producer's buffer.memory limits a message to {}",
            size(most),
            size(buffer)
        ),
        None => format!("producers send at most {}", size(most)),
    }
}

/// All findings about the size limits of the cluster. `has_limit` says whether any producer sets a limit.
fn findings(
    cx: &FoundingContext<'_>,
    brokers: &[&Node],
    limits: &ClusterLimits<'_>,
    misplaced: &IgnoredLimits<'_>,
    compared: &[SizeComparison<'_>],
    has_limit: bool,
) -> Vec<Finding> {
    let of_brokers = broker_limits(brokers, MESSAGE_MAX_BYTES);
    let reaching = Vec::from_iter(compared.iter().filter(|one| one.unsure.is_none()));

    let mut found = brokers_disagree::check(cx, &of_brokers);
    if reaching.iter().any(|one| !matches!(one.fit, MessageFit::Everywhere)) {
        let rejections = Rejections::new(cx, brokers, limits, misplaced);
        for one in &reaching {
            let Some(mut finding) = rejections.finding(one) else { continue };
            if brokers_disagree::is_cause(&of_brokers, one)
                && let Some(cause) = found.first_mut()
            {
                brokers_disagree::blame(cause, &mut finding);
            }
            found.push(finding);
        }
    }

    // A limit that Kafka ignores is only reported if the limits that take effect have no problem.
    let producers = Vec::from_iter(reaching.iter().map(|one| one.producer));
    let ignored = if has_fault(&found) { None } else { misplaced.check(brokers, &producers, &limits.files) };
    let of_library = ignored_key::check(cx);
    let has_limit = has_limit || !of_library.is_empty();
    found.extend(ignored.or_else(|| producers_keep_default::check(cx, brokers, &of_brokers, has_limit)));
    found.extend(of_library);
    found.extend(reaching.into_iter().filter_map(message_exceeds_socket_request::of_producer));
    found
}

fn has_fault(found: &[Finding]) -> bool {
    found.iter().any(|finding| finding.is_serious())
}

/// The result if no producer was found: only the brokers have limits, and no finding says that those differ.
fn without_producers(
    cx: &FoundingContext<'_>,
    brokers: &[&Node],
    limits: &ClusterLimits<'_>,
    misplaced: &IgnoredLimits<'_>,
) -> FoundingResult {
    let meant = misplaced.request().filter(|meant| meant.bytes <= limits.lowest());
    if meant.is_none() && (cx.is_single_node() || cx.operator_sets(&[MESSAGE_MAX_BYTES])) {
        return does_not_apply(NO_LIMIT);
    }

    let accepted = gaps::of_brokers(cx, brokers, limits)?;
    if let Some(meant) = meant {
        return Ok(FoundingOutcome::Holds(format!(
            "the brokers accept up to {}; {meant} has no effect on a broker, and {NO_LIMIT}",
            size(accepted)
        )));
    }
    if have_one_limit(cx, brokers) && gaps::of_commands(cx).is_ok() {
        return Ok(FoundingOutcome::Holds(format!(
            "all brokers accept up to {}; {NO_LIMIT}",
            rough_size(accepted)
        )));
    }
    does_not_apply(NO_LIMIT)
}

/// Whether all brokers have the same `message.max.bytes`. False for a single broker, because nothing is compared then.
fn have_one_limit(cx: &FoundingContext<'_>, brokers: &[&Node]) -> bool {
    let limit = |node: &Node| cx.value(node, MESSAGE_MAX_BYTES).ok().and_then(number);
    let [first, others @ ..] = brokers else { return false };
    let expected = limit(first);
    !others.is_empty() && others.iter().all(|other| limit(other) == expected)
}

/// Hides KL506 on the lines that a KL401 finding points to, because one KL401 covers the misplaced limits of all brokers.
pub(super) fn hide_misplaced_limits(cx: &Context<'_>, found: &mut [Finding]) {
    let own = found.iter().filter(|one| one.code == Code::KL401 && one.is_serious());
    let lines =
        HashSet::from_iter(own.flat_map(Finding::labels).map(|(label, _)| cx.sources.line(label.span)));

    for misplaced in found.iter_mut().filter(|one| one.code == Code::KL506) {
        if lines.contains(&cx.sources.line(misplaced.primary.span)) {
            misplaced.assessment.hidden_by.push(Code::KL401);
        }
    }
}
