//! Decides how certain each finding is, and whether it only follows from another finding.
//!
//! A rule only reports what it sees. The passes below then adjust the findings, in the order shown. [`assess`] runs the
//! second list, and `run/pipeline.rs` and `run/dispatch.rs` call the others. To *lower* or *raise* a finding changes
//! its severity. A *hidden* finding is only reported if the user deselects the rule of its cause. The *six checks* are
//! the basic ones that the summary of each cluster lists, such as "node ids" and "voters".
//!
//! # Before the assessment
//!
//! 1. `precedence::add_fallback_findings` adds findings on lines that have no other error or warning.
//! 2. `precedence::add_operator_findings` replaces general findings with those of an operator's checks.
//! 3. `assumed_images::add_startup_hints` adds hints, which all later passes must see.
//! 4. `mixed_versions::allow_upgrades` replaces findings with hints. It needs the earlier revision, which its rule
//!    lacks.
//! 5. `files_in_doubt::mark_container_findings` and `guessed_joins::compare_with_separate_clusters` mark the findings
//!    that hold without a guess of the loader, so that `severity_by_doubt` does not lower them. The latter also adds
//!    errors.
//!
//! # The assessment
//!
//! 1. `refusal::merge_release_findings` merges the findings for several Kafka releases, so that later passes see each
//!    problem once.
//! 2. Findings marked `is_unreported` are dropped. They are never shown, so they must not hide others.
//! 3. In a plan, `kept_volumes::forget_owners` drops findings before they can be blamed on a value.
//! 4. `blame::assign` points findings at the wrong value. Later passes look at that value, and add to its advice.
//! 5. `parked::lower` lowers findings about workloads with 0 replicas, before they can count against the six checks.
//! 6. `UnparsedFiles::drop_dependent_findings` drops what depends on a file with a syntax error. The failures of the
//!    six checks are recorded just before, so that those checks are not reported as passing.
//! 7. `severity_by_doubt::lower_findings` lowers what depends on an assumption. The problem counts use the result.
//! 8. `dispatch::review_findings` lets rules hide, raise or reword findings, now that their severities are known.
//! 9. `consequences::mark` hides consequences. It needs the severities too: a cause never hides a more severe finding.
//! 10. `garbled::mark_joined_lines` gives a joined line the rule and severity of the worst error that is still visible.
//! 11. `installer_placeholders::drop_findings` drops findings about placeholders, whose consequences are hidden by now.
//!
//! # After the assessment
//!
//! 1. `files_in_doubt::separate_findings` repeats the assessment without the property files that may be unused.
//! 2. `env_examples::merge` compares the assessed findings with and without the example of a missing env file.
//! 3. `saved_files::check_other_views` and `dispatch::run_state_checks` add findings, too late to hide any others.
//! 4. `answers::answer_all_clusters` adds findings that explain why one of the six checks has no result, given all
//!    findings so far.
//! 5. `nodes_at_fault::mark_compared_nodes` marks the nodes that are not at fault. The verdict is computed next.
//! 6. `env_examples::apply_ceilings`, `garbled::mark_typos`, `harmless::lower` and `dotenv_placeholders::merge_errors`
//!    lower, hide, raise and merge findings. They follow the verdict, which must see each problem in full.
//! 7. `env_examples::ask_for_real_files` rewords findings about unread input, including those from step 4.
//! 8. `severity_by_doubt::explain_warnings` extends the help text of the findings that are still warnings.
//! 9. `cluster_id_changed::advise_earlier_id` and `erases_data::command::hide_duplicate_script_findings` reword and
//!    hide findings, given the findings about a change. Those are added to the others here.
//! 10. `skipped_dotenv::label_stack_deploys` adds a label, also to findings about a change.
//! 11. `plain_starts::keep_unique_problems` drops findings by comparing those of all `docker compose` commands.
//!     `stages::explain_assumed_bases` then extends the help text of those that only an assumed base has.
//! 12. `worsened::mark` marks the problems that a change makes worse.
//! 13. `choose::choose_findings` applies the user's selection, ignore comments, `--strict` and `[severity]`. It ends
//!     with `blame::fold`, which keeps one finding for each wrong value.
//!
//! # Findings about a change
//!
//! These passes run between steps 2 and 3 of the previous list, except for the last one, which runs in step 9.
//!
//! 1. `unproven::drop_or_lower` and `catching_up::lower` run for each cluster, because they need its old and new nodes.
//! 2. `safeguard::make_steps_safe` rewords the help texts of the remaining findings.
//! 3. `leave_to_strimzi` drops findings about what the operator handles.
//! 4. `lower_changes_of_unused_files`, `lower_example_changes`, `lower_provisional_changes` and
//!    `lower_changes_of_plain_starts` drop and lower findings. The plan and the verdict use the result.
//! 5. `deletions::point_at_earlier_files` locates deleted lines. `consequences::mark` then hides consequences. It needs
//!    those locations, and the final severities.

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

/// What [`assess`] records for the answers of the six checks and for the verdict.
pub(crate) struct AssessmentResults {
    /// The problems of each node, whether or not they are reported.
    pub(crate) health: ProblemCounts,
    /// The findings that break one of the six checks, before assumptions lower them.
    pub(crate) suspected: FoundingFaults,
    /// The files with a syntax error.
    pub(crate) unparsed: UnparsedFiles,
}

/// Runs the passes of the assessment on `findings`. The module documentation explains their order.
pub(crate) fn assess(
    findings: &mut Sink,
    cx: &Context<'_>,
    clusters: &Clusters,
    before: Option<&Revision>,
) -> AssessmentResults {
    refusal::merge_release_findings(findings, cx.model);
    findings.retain(|finding| !finding.assessment.is_unreported);
    // A check keeps these findings, because a plain run on the new files has them too.
    if let Some(before) = before.filter(|_| cx.settings.run.is_for_plan) {
        kept_volumes::forget_owners(findings, before, cx.model);
    }

    blame::assign(findings, cx, clusters, before);

    severity_by_doubt::parked::lower(findings, cx);
    let suspected = FoundingFaults::from_findings(cx, findings.iter());
    let unparsed = UnparsedFiles::from_findings(findings, cx.sources);
    unparsed.drop_dependent_findings(findings, cx, clusters);
    severity_by_doubt::lower_findings(findings, cx, clusters);
    let health = ProblemCounts::from_findings(findings, cx.model, cx.sources);

    dispatch::review_findings(&CHECKS, cx, findings);
    consequences::mark(findings, cx.sources);
    garbled::mark_joined_lines(findings, cx.sources);
    installer_placeholders::drop_findings(findings, cx.model, cx.sources);

    let mut health = health.with_causes(findings, cx.sources);
    health.unparsed_files = unparsed.names(cx.sources);
    AssessmentResults { health, suspected, unparsed }
}
