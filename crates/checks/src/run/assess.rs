//! Decides how certain each finding is, and whether it only follows from another one.
//!
//! A rule only reports what it sees. The passes below then add, drop, move, lower or raise findings, in this order. [`assess`] runs
//! those of the second table, and `examine.rs` the others.
//!
//! | before the assessment | may | why here |
//! |---|---|---|
//! | `assumed_images::add_refusals` | add | all later passes must see these findings |
//! | `mixed_versions::allow_upgrades` | replace with hints | it needs the earlier revision, which rules do not get |
//! | `files_in_doubt::mark_faults_among_containers`, `guessed_joins::mark_faults_of_parts` | mark | weighing spares the findings that also hold without a guess |
//!
//! | the assessment | may | why here |
//! |---|---|---|
//! | `refusal::settle` | drop, raise | it joins the findings of several Kafka releases, so that later passes see each problem once |
//! | `kept_volumes::forget_owners` | drop | a dropped finding must not be blamed on anything |
//! | `blame::assign` | move, reword | later passes add to its advice, and look at the blamed value |
//! | `weigh::parked::lower` | lower | a node with 0 replicas must not count against the six checks |
//! | `Unparsed::silence` | drop | it comes after the broken checks are noted, so that these are not reported as "ok" |
//! | `weigh::findings` | lower | a finding that depends on an assumption is no error; the cluster's health uses the result |
//! | `search::review` | raise, mark | rules compare their findings with the final severities of others |
//! | `consequences::mark`, `garbled::mark_joined_lines` | hide, raise | a cause only hides what is not more severe than itself |
//! | `filled_in::silence` | drop | the consequences of a placeholder are hidden by then |
//!
//! | after the assessment | may | why here |
//! |---|---|---|
//! | `files_in_doubt::separate_findings` | replace, move, lower | it assesses the cluster again, without the property files that may be unused |
//! | `views::judge`, `search::search_states`, `answers::of` | add | saved files and states must hide no finding in the other files |
//! | `garbled::mark_typos` | hide, raise | the verdict, which comes just before, must see each problem in full |
//! | `stakes::lower`, `unfilled::gather` | lower, join | these too come after the verdict |
//! | `plain_starts::keep_own_faults` | drop | it compares the final findings of all `docker compose` commands |
//! | `choose::choose` | drop, raise | the user's selection, comments, `--strict` and severities have the last word |
//!
//! Findings about a change have their own passes, and join the others after `unfilled::gather`.
//!
//! | for a change | may | why here |
//! |---|---|---|
//! | `unproven::weigh`, `catching_up::weigh` | drop, lower | they need the pairs of old and new nodes of one cluster |
//! | `safeguard::try_steps` | reword | it tries the steps of the findings that are left |
//! | `leave_to_strimzi` | drop | only findings that stay need weighing |
//! | `lower_changes_of_unused_files`, `lower_provisional_changes`, `lower_changes_of_plain_starts` | drop, lower | the plan and the verdict use the result |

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
