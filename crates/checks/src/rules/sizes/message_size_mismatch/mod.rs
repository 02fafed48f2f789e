//! KL401 and the founding check "message sizes": do the limits of producers, brokers and topics fit?
//!
//! A message has to pass two limits. The producer applies its `max.request.size`. Then the leader of the
//! partition applies the topic's `max.message.bytes`, or else its own `message.max.bytes`. Nothing compares
//! them in advance, so the first large message fails with a `RecordTooLargeException`.

mod brokers_disagree;
mod comparison;
mod gaps;
mod misplaced;
mod producers;
mod producers_keep_default;
mod raise;
mod rejections;

use crate::base::lookups::size_limits::{MESSAGE_MAX_BYTES, broker_limits, number, possible_brokers};
use crate::base::outcome::{
    Founding, FoundingCheck, Judgement, Members, Outcome, Reliance, Subject, does_not_apply,
};
use crate::base::prelude::*;
use comparison::{Fit, Limits};
use misplaced::Misplaced;
use producers::Producers;
use rejections::Rejections;

pub(super) const CHECK: Founding = Founding {
    check: FoundingCheck::MessageSizes,
    judge,
    relies_on: Reliance::on(&[MESSAGE_MAX_BYTES], Members::Any),
};

const NO_LIMIT: &str = "no client limit was found";

fn judge(cx: &Subject<'_>, out: &mut Sink) -> Judgement {
    let brokers = possible_brokers(cx, cx.cluster);
    let of_brokers = broker_limits(&brokers, MESSAGE_MAX_BYTES);
    let (producers, limits, misplaced) = (Producers::of(cx), Limits::of(cx), Misplaced::on(&brokers));
    let fits = Vec::from_iter(producers.known.iter().map(|producer| (producer, limits.compare(producer))));

    let mut found = brokers_disagree::check(cx, &of_brokers);
    if fits.iter().any(|(_, fit)| !matches!(fit, Fit::Everywhere)) {
        let rejections = Rejections::new(cx, &brokers, &limits, &misplaced);
        found.extend(fits.iter().filter_map(|(producer, fit)| rejections.finding(producer, fit)));
    }

    // The limits that take effect come first.
    let ignored =
        if has_fault(&found) { None } else { misplaced.check(&brokers, &producers.known, &limits.files) };
    found.extend(ignored.or_else(|| producers_keep_default::check(cx, &brokers, &of_brokers)));

    let is_broken = has_fault(&found);
    out.extend(found);
    if is_broken {
        return Ok(Outcome::Broken);
    }
    if brokers.is_empty() {
        return does_not_apply("no broker is in these files");
    }

    gaps::of_libraries(&limits)?;
    gaps::of_producers(&producers)?;
    let sent = producers.known.iter().map(|producer| producer.bytes).max();
    if sent.is_none() && limits.nearby.most_sent.is_none() {
        return without_producers(cx, &brokers, &limits, &misplaced);
    }

    gaps::of_brokers(cx, &brokers, &limits)?;
    gaps::of_commands(cx)?;
    for (producer, fit) in &fits {
        gaps::of_fit(producer, fit, &limits)?;
    }
    let most = gaps::of_nearby_producers(&limits)?.max(sent.unwrap_or_default());
    gaps::of_other_limits(cx, &brokers, &limits, most)?;

    if sent.is_none() && !limits.nearby.has_producer {
        return without_producers(cx, &brokers, &limits, &misplaced);
    }
    Ok(Outcome::Holds(format!(
        "producers send at most {}; the cluster accepts {}",
        size(most),
        size(limits.lowest)
    )))
}

fn has_fault(found: &[Finding]) -> bool {
    found.iter().any(|finding| finding.severity > Severity::Info)
}

/// Only the brokers have limits, and those agree.
fn without_producers(
    cx: &Subject<'_>,
    brokers: &[&Node],
    limits: &Limits<'_>,
    misplaced: &Misplaced<'_>,
) -> Judgement {
    let meant = misplaced.request().filter(|meant| meant.bytes <= limits.lowest);
    if meant.is_none() && (cx.is_single_node() || cx.operator_sets(&[MESSAGE_MAX_BYTES])) {
        return does_not_apply(NO_LIMIT);
    }

    let accepted = gaps::of_brokers(cx, brokers, limits)?;
    if let Some(meant) = meant {
        return Ok(Outcome::Holds(format!(
            "the brokers accept {}, which fits the {meant} in their settings",
            size(accepted)
        )));
    }
    if have_one_limit(cx, brokers) && gaps::of_commands(cx).is_ok() {
        return Ok(Outcome::Holds(format!("all brokers accept {}; {NO_LIMIT}", size(accepted))));
    }
    does_not_apply(NO_LIMIT)
}

/// False for a single broker, where nothing is compared.
fn have_one_limit(cx: &Subject<'_>, brokers: &[&Node]) -> bool {
    let limit = |node: &Node| cx.value(node, MESSAGE_MAX_BYTES).ok().and_then(number);
    let [first, others @ ..] = brokers else { return false };
    let expected = limit(first);
    !others.is_empty() && others.iter().all(|other| limit(other) == expected)
}

/// One KL401 points to the misplaced limits of all brokers.
pub(super) fn hide_misplaced_limits(cx: &Context<'_>, found: &mut [Finding]) {
    let own = found.iter().filter(|one| one.code == Code::KL401 && one.severity > Severity::Info);
    let lines =
        HashSet::from_iter(own.flat_map(Finding::labels).map(|(label, _)| cx.sources.line(label.span)));

    for misplaced in found.iter_mut().filter(|one| one.code == Code::KL506) {
        if lines.contains(&cx.sources.line(misplaced.primary.span)) {
            misplaced.hidden_by.push(Code::KL401);
        }
    }
}
