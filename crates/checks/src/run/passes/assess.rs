//! Decides how certain each finding is, and whether it only follows from another one.
//!
//! A rule only reports what it sees. The passes below then add, drop, hide, lower or raise findings, in this order. [`assess`] runs
//! those of the second table; the others are called from `run/pipeline.rs`, or from `run/dispatch.rs` where noted.
//!
//! | before the assessment | may | why here |
//! |---|---|---|
//! | `consequences::fall_back` (in `dispatch.rs`) | drop | a fallback check only reports lines that have no other error or warning |
//! | `consequences::prefer` (in `dispatch.rs`) | drop | an operator's check replaces a general one that reports the same rule and line |
//! | `assumed_images::add_refusals` | add hints | all later passes must see these findings |
//! | `mixed_versions::allow_upgrades` | replace with hints | it needs the earlier revision, which the rule does not get |
//! | `files_in_doubt::mark_faults_among_containers` | mark | `severity_by_doubt` must not lower what also holds without a file that may be unused |
//! | `guessed_joins::mark_faults_of_parts` | mark, add | `severity_by_doubt` must not lower what also holds if the nodes are separate clusters |
//!
//! | the assessment | may | why here |
//! |---|---|---|
//! | `refusal::settle` | drop, lower, raise | it merges the findings of several Kafka releases, so later passes see each problem once |
//! | the filter on `quiet` | drop | these findings are never shown, so they must hide no others |
//! | `kept_volumes::forget_owners` | drop | a dropped finding must not be blamed on anything |
//! | `blame::assign` | blame, reword | later passes add to its advice, and look at the blamed value |
//! | `severity_by_doubt::parked::lower` | lower | a hint about a node with 0 replicas must not count against the six checks |
//! | `UnparsedFiles::silence` | drop | the broken checks are recorded just before, so that they are not reported as passing |
//! | `severity_by_doubt::findings` | lower | a finding that depends on an assumption is no error; the cluster's health uses the result |
//! | `dispatch::review` | hide, raise, reword | rules compare their findings with those of others, after weighing |
//! | `consequences::mark` | hide | a cause only hides what is not more severe than itself, so weighing comes first |
//! | `garbled::mark_joined_lines` | hide, raise, change the rule | the cause takes over the worst error that is not hidden by then |
//! | `installer_placeholders::silence` | drop | the consequences of a placeholder are hidden by then |
//!
//! | after the assessment | may | why here |
//! |---|---|---|
//! | `files_in_doubt::separate_findings` | replace, drop, move, lower | it repeats the assessment without the files in doubt |
//! | `dotenv_examples::merge` | add, lower | it compares the assessed findings with and without the example of a missing `.env` |
//! | `saved_files::judge`, `dispatch::search_states` | add | saved files and states must hide no finding in the other files |
//! | `answers::of` | add | it reports why one of the six checks has no result, given all findings so far |
//! | `nodes_at_fault::find` | mark | the verdict, which comes next, must know which nodes are at fault |
//! | `garbled::mark_typos` | hide, raise | the verdict, which comes just before, must see each problem in full |
//! | `harmless::lower` | lower | it also comes after the verdict |
//! | `dotenv_placeholders::gather` | merge, move, lower | it also comes after the verdict |
//! | `dotenv_examples::ask_for_real_files` | reword | it needs the gaps that the answers have added |
//! | `severity_by_doubt::explain_warnings` | reword | it only explains the findings that are still warnings |
//! | `cluster_id_changed::advise_earlier_id` | reword | it needs the findings about a change, which are added here |
//! | `erases_data::command::hide_repeats` | hide | it also needs the findings about a change |
//! | `skipped_dotenv::point_to_commands` | add a label | it applies to the findings about a change too |
//! | `plain_starts::keep_own_faults` | drop | it compares the final findings of all `docker compose` commands |
//! | `choose::choose` | add, drop, merge, lower, raise | the user's selection, comments, `--strict` and `[severity]` apply last |
//!
//! Findings about a change have their own passes, which run between `files_in_doubt::separate_findings` and `saved_files::judge`. Only the
//! last one runs later, when these findings are added to the others.
//!
//! | for a change | may | why here |
//! |---|---|---|
//! | `unproven::weigh` (in `dispatch.rs`) | drop, lower | it needs the pairs of old and new nodes of one cluster |
//! | `catching_up::weigh` (in `dispatch.rs`) | lower | it needs those pairs, and the saved state of the cluster |
//! | `safeguard::try_steps` (in `dispatch.rs`) | reword | it tries the steps of the findings that are left |
//! | `leave_to_strimzi` | drop | only the findings that remain need to be lowered |
//! | `lower_changes_of_unused_files` | lower | the plan and the verdict use the result |
//! | `lower_provisional_changes`, `lower_changes_of_plain_starts` | drop, lower | the plan and the verdict use the result |
//! | `consequences::mark` | hide | it needs the final severities, and the locations of deleted lines |

use super::consequences::{self, garbled};
use super::unparsed::UnparsedFiles;
use super::{blame, installer_placeholders, severity_by_doubt};
use crate::base::context::Context;
use crate::base::context::problem_counts::ProblemCounts;
use crate::base::context::revision::Revision;
use crate::base::finding::{Sink, refusal};
use crate::rules::changes::kept_volumes;
use crate::run::checklist::answers::FoundingFaults;
use crate::run::dispatch;
use crate::run::table::CHECKS;
use kraftlint_model::Clusters;

/// What the assessment has learnt, for the results of the six checks and the verdict.
pub(crate) struct AssessmentResults {
    pub(crate) health: ProblemCounts,
    /// The findings that break one of the six checks, before doubts lower them.
    pub(crate) suspected: FoundingFaults,
    pub(crate) unparsed: UnparsedFiles,
}

pub(crate) fn assess(
    found: &mut Sink,
    cx: &Context<'_>,
    clusters: &Clusters,
    before: Option<&Revision>,
) -> AssessmentResults {
    refusal::settle(found, cx.model);
    found.retain(|finding| !finding.assessment.quiet);
    if let Some(before) = before {
        kept_volumes::forget_owners(found, before, cx.model);
    }

    // Blame comes before weighing: doubts add to its advice, and which finding hides another depends on the blamed value.
    blame::assign(found, cx, clusters, before);

    severity_by_doubt::parked::lower(found, cx);
    let suspected = FoundingFaults::among(cx, found.iter());
    let unparsed = UnparsedFiles::among(found, cx.sources);
    unparsed.silence(found, cx, clusters);
    severity_by_doubt::findings(found, cx, clusters);
    let health = ProblemCounts::of(found, cx.model, cx.sources);

    dispatch::review(&CHECKS, cx, found);
    consequences::mark(found, cx.sources);
    garbled::mark_joined_lines(found, cx.sources);
    installer_placeholders::silence(found, cx.model, cx.sources);

    let mut health = health.with_causes(found, cx.sources);
    health.unparsed = unparsed.names(cx.sources);
    AssessmentResults { health, suspected, unparsed }
}
