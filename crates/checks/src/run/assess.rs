//! From the findings as the checks made them to those that a verdict can go by: how sure each is, and what it follows from.

use super::consequences::{self, garbled};
use super::founding::answers::Faults;
use super::table::CHECKS;
use super::unparsed::Unparsed;
use super::{blame, filled_in, search, weigh};
use crate::base::context::Context;
use crate::base::context::health::Health;
use crate::base::context::revision::Revision;
use crate::base::finding::{Sink, refusal};
use crate::rules::changes::kept_volumes;
use model::Clusters;

/// What was learnt on the way.
pub(super) struct Assessed {
    pub(super) health: Health,
    /// The broken founding checks, before any doubt.
    pub(super) suspected: Faults,
    pub(super) unparsed: Unparsed,
}

pub(super) fn assess(
    found: &mut Sink,
    cx: &Context<'_>,
    clusters: &Clusters,
    before: Option<&Revision>,
) -> Assessed {
    refusal::settle(found, cx.model);
    found.retain(|finding| !finding.quiet);
    if let Some(before) = before {
        kept_volumes::forget_owners(found, before, cx.model);
    }

    // Blame comes first: doubts add to its advice, and what hides a finding depends on its slip.
    blame::assign(found, cx, clusters, before);

    weigh::parked::lower(found, cx);
    let suspected = Faults::among(cx, found.iter());
    let unparsed = Unparsed::among(found, cx.sources);
    unparsed.silence(found, cx, clusters);
    weigh::findings(found, cx, clusters);
    let health = Health::of(found, cx.model, cx.sources);

    search::review(&CHECKS, cx, found);
    consequences::mark(found, cx.sources);
    garbled::mark_joined_lines(found, cx.sources);
    filled_in::silence(found, cx.model, cx.sources);

    let mut health = health.with_causes(found, cx.sources);
    health.unparsed = unparsed.names(cx.sources);
    Assessed { health, suspected, unparsed }
}
