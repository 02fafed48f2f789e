//! Runs all steps that lead from a loaded model to a report. [`examine_since`] is the entry point.
//!
//! The order of the steps matters, and `run/passes/assess.rs` gives the reason for the position of each pass.

use super::checklist::answers;
use super::checklist::results::FoundingResults;
use super::dispatch::{self, CheckResults};
use super::passes::assess::{AssessmentResults, assess};
use super::passes::changes::safeguard::FileFindings;
use super::passes::consequences::{self, garbled};
use super::passes::severity_by_doubt::{plain_starts, provisional, stages};
use super::passes::{deletions, dotenv_placeholders, harmless, severity_by_doubt, skipped_dotenv, worsened};
use super::report::passed_secrets::hide_passed_secrets;
use super::report::variants::other_clusters::needs::collect_needed_changes;
use super::report::{clusters, nodes_at_fault};
use super::suppress::choose::{ChosenFindings, choose_findings, drop_accepted};
use super::table::CHECKS;
use super::verdict;
use super::verdict::link_summary::LinkSummary;
use super::what_if::env_examples::{self, OtherRun};
use super::what_if::{assumed_images, files_in_doubt, guessed_joins, saved_files};
use crate::base::context::Context;
use crate::base::context::problem_counts::ProblemCounts;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::Code;
use crate::base::finding::{Finding, Sink};
use crate::base::report::{self, Report, Suppressed};
use crate::base::settings::{Detail, Settings};
use crate::base::survey::Survey;
use crate::rules::changes;
use crate::rules::keys::mixed_versions;
use crate::rules::platform::kubernetes::changes::leave_to_strimzi;
use kraftlint_model::mention::marking;
use kraftlint_model::{ClusterRef, LoadedModel, Model, Table};

/// Runs every rule on a loaded model. Returns the report, the model, and the problems regardless of the user's
/// settings.
///
/// No fix is tried here. `kraftlint_engine::lint` also tries the safe fixes.
pub fn examine(loaded: LoadedModel, settings: &Settings) -> (Report, Model, ProblemCounts) {
    let Revision { report, model, problem_counts: health, .. } = examine_since(None, loaded, settings);
    (report, model, health)
}

/// Runs every rule on a loaded model. Given the revision `before` a change, also reports what the change does to the
/// running clusters.
pub fn examine_since(before: Option<&Revision>, mut loaded: LoadedModel, settings: &Settings) -> Revision {
    // If a missing env file has an example such as `.env.example`, the files were loaded both with and without the example.
    let alternatives = std::mem::take(&mut loaded.example_alternatives);
    let alternatives =
        Vec::from_iter(alternatives.into_iter().map(|model| Run::start(before, model, settings)));
    let mut run = Run::start(before, loaded, settings);
    // While this guard lives, the names of nodes in messages are marked, so that printing can shorten them.
    let _marking = marking();
    let mut assessment = run.assess();
    for mut alternative in alternatives {
        alternative.assess();
        let alternative = OtherRun { loaded: alternative.loaded, findings: alternative.findings };
        env_examples::merge(&mut run.findings, &mut run.loaded, alternative, settings);
    }
    if settings.run.is_compared {
        assessment.health.forget_errors_of_examples(&run.findings, &run.loaded.model);
    }

    let change_findings = run.check_change(&mut assessment.health);
    // The verdicts must see each problem in full, so they come before findings are merged, lowered or ignored.
    run.add_verdicts(&mut assessment, &change_findings);
    run.reduce_noise();
    run.add_change_findings(change_findings);
    skipped_dotenv::label_stack_deploys(&mut run.findings, &run.loaded.model);
    run.into_revision(assessment.health)
}

/// Returns the edits that the clusters in `loaded` need, without building a report.
///
/// A run on a part of a repository uses this for the clusters outside that part, so that its fixes do not break them.
pub fn survey(loaded: LoadedModel, settings: &Settings) -> Survey {
    let mut findings = dispatch::run_checks(&CHECKS, &loaded, &loaded.clusters, settings).findings;
    let _marking = marking();
    files_in_doubt::mark_container_findings(&mut findings, &loaded, &loaded.clusters, settings);
    guessed_joins::compare_with_separate_clusters(&mut findings, &loaded, &loaded.clusters, settings);
    let cx = Context::new(&loaded, settings);
    assess(&mut findings, &cx, &loaded.clusters, None);
    let needs = collect_needed_changes(&cx, &Vec::from_iter(&findings));
    Survey { loaded, needs }
}

/// The state that passes from one step of [`examine_since`] to the next.
struct Run<'r> {
    /// The earlier revision, if a change is checked.
    before: Option<&'r Revision>,
    settings: &'r Settings,
    loaded: LoadedModel,
    findings: Sink,
    /// The clusters as the report describes them.
    clusters: Table<ClusterRef, report::Cluster>,
    /// For each cluster, the results of the six basic checks, such as "node ids" and "voters".
    founding_results: Vec<FoundingResults>,
    /// For each cluster, which of its nodes can connect to each other.
    link_summaries: Vec<LinkSummary>,
}

impl<'r> Run<'r> {
    /// Runs the checks, builds the report's clusters, and masks the secrets in the source files if the output may quote
    /// them.
    fn start(before: Option<&'r Revision>, mut loaded: LoadedModel, settings: &'r Settings) -> Run<'r> {
        let CheckResults { mut findings, founding_results, link_summaries } =
            dispatch::run_checks(&CHECKS, &loaded, &loaded.clusters, settings);
        assumed_images::add_startup_hints(&mut findings, &mut loaded, settings);
        let clusters = clusters::report_clusters(&loaded, &findings, settings.detail);
        let is_compared = before.is_some() || !settings.run.states.is_empty();
        if !findings.is_empty() || is_compared || settings.detail >= Detail::Settings {
            hide_passed_secrets(&loaded.model, &mut loaded.sources);
        }
        Run { before, settings, loaded, findings, clusters, founding_results, link_summaries }
    }

    /// Decides how certain each finding is, and whether it only follows from another finding.
    fn assess(&mut self) -> AssessmentResults {
        let Run { before, settings, loaded, findings, .. } = self;
        let earlier_model = before.map(|before| &before.model).or(settings.run.history.committed.as_deref());
        if let Some(earlier_model) = earlier_model {
            mixed_versions::allow_upgrades(findings, earlier_model, loaded);
        }

        files_in_doubt::mark_container_findings(findings, loaded, &loaded.clusters, settings);
        guessed_joins::compare_with_separate_clusters(findings, loaded, &loaded.clusters, settings);
        let assessment = assess(findings, &Context::new(loaded, settings), &loaded.clusters, *before);
        files_in_doubt::separate_findings(findings, loaded, settings, *before);
        assessment
    }

    /// Returns the findings about the change from the earlier revision, and records them in `health`. Returns no
    /// findings if there is no earlier revision.
    fn check_change(&self, health: &mut ProblemCounts) -> Sink {
        let Run { before: Some(before), settings, loaded, .. } = self else { return Sink::new() };
        let is_shown = |finding: &Finding| {
            let cx = Context::new(loaded, settings);
            let mut shown = vec![finding];
            shown.retain(|finding| cx.is_selected(finding) && !cx.is_hidden_by_cause(finding));
            drop_accepted(&mut shown, Some(before), loaded, &cx);
            !shown.is_empty()
        };
        let files = FileFindings { all: &self.findings, is_shown: &is_shown };
        let mut findings = dispatch::run_change_checks(&CHECKS, before, loaded, health, &files, settings);
        leave_to_strimzi(&mut findings, &loaded.model, &loaded.clusters);
        files_in_doubt::lower_changes_of_unused_files(&mut findings, &loaded.model);
        env_examples::changes::lower_example_changes(&mut findings, &before.model, loaded);
        provisional::lower_provisional_changes(&mut findings, &loaded.model);
        plain_starts::lower_changes_of_plain_starts(&mut findings, &Context::new(loaded, settings));
        health.record_changed_ids(&findings, &loaded.model);
        findings
    }

    /// Gives each cluster the answers of the six basic checks, and the verdict on whether it forms.
    ///
    /// Also adds the findings that these depend on: those in files and tool output saved from running nodes, and those
    /// that explain why a check has no answer. Drops the doubts that an answer settles, marks the nodes that a finding
    /// only lists for comparison, and records in `assessment` what keeps each node from joining or replicating.
    fn add_verdicts(&mut self, assessment: &mut AssessmentResults, change_findings: &[Finding]) {
        let Run { before, settings, loaded, findings, clusters, founding_results, link_summaries } = self;
        let shown_by_source = saved_files::check_other_views(loaded, settings, findings);
        let cx = Context::new(loaded, settings);
        // A saved state may be out of date, so its findings are added too late to hide any others.
        findings.extend(dispatch::run_state_checks(&CHECKS, *before, &cx, &loaded.clusters));

        let AssessmentResults { suspected, unparsed, health } = assessment;
        let results = std::mem::take(founding_results);
        let answers = answers::answer_all_clusters(
            &cx,
            &loaded.clusters,
            results,
            findings,
            suspected,
            &shown_by_source,
            unparsed,
        );
        for (cluster, answers) in clusters.iter_mut().zip(answers) {
            cluster.doubts.retain(|doubt| !answers::is_doubt_settled(&answers.all, doubt));
            cluster.answers = answers.all;
            findings.extend(answers.gaps);
        }

        nodes_at_fault::mark_compared_nodes(findings, cx.model, cx.sources);
        // The verdict is about the current files, so the only changes that affect it are those that stop a node.
        let mut refusals =
            Vec::from_iter(change_findings.iter().filter(|finding| is_refused_by_disk(finding)));
        drop_accepted(&mut refusals, *before, loaded, &cx);
        health.hindrances = verdict::add_verdicts(
            clusters,
            &cx,
            &loaded.clusters,
            link_summaries,
            findings.iter().chain(refusals),
        );
    }

    /// Leaves one finding for each typo and placeholder, lowers harmless findings to hints, and completes help texts.
    fn reduce_noise(&mut self) {
        let Run { findings, loaded, settings, .. } = self;
        let cx = Context::new(loaded, settings);
        env_examples::apply_ceilings(findings);
        garbled::mark_typos(findings, &cx);
        harmless::lower(findings, &cx, &loaded.clusters);
        dotenv_placeholders::merge_errors(findings, &cx);
        env_examples::ask_for_real_files(findings, cx.model, cx.sources);
        severity_by_doubt::explain_warnings(findings);
    }

    /// Appends the findings about the change to those about the current files, after the passes that need both.
    fn add_change_findings(&mut self, mut change_findings: Sink) {
        let Run { before: Some(before), loaded, findings, .. } = self else { return };
        deletions::point_at_earlier_files(&mut change_findings, &before.report.sources, &mut loaded.sources);
        changes::cluster_id_changed::advise_earlier_id(findings, &change_findings, &loaded.model);
        changes::erases_data::command::hide_duplicate_script_findings(findings, &change_findings);
        consequences::mark(&mut change_findings, &loaded.sources);
        findings.append(&mut change_findings);
    }

    /// Marks the problems that the change makes worse, applies the user's settings and ignore comments, and builds the
    /// report.
    fn into_revision(mut self, mut health: ProblemCounts) -> Revision {
        let cx = Context::new(&self.loaded, self.settings);
        health.plain_start_codes = plain_starts::keep_unique_problems(&mut self.findings, &cx);
        stages::explain_assumed_bases(&mut self.findings, &cx);
        if self.settings.run.is_compared {
            health.problems = worsened::tracked_problems(&self.findings, &cx);
        }
        if let Some(before) = self.before {
            worsened::mark(&mut self.findings, before, &cx, &self.clusters);
        }

        let ChosenFindings { mut shown, suppressed, switched_off } =
            choose_findings(self.findings, self.before, &mut self.loaded, self.settings);
        env_examples::drop_fixes(&mut shown, &self.loaded.model);

        let LoadedModel { sources, notes, comments, model, clusters, .. } = self.loaded;
        let report = Report {
            sources,
            clusters: self.clusters,
            unread: shown.iter().filter(|diagnostic| diagnostic.code == Code::KL903).cloned().collect(),
            diagnostics: shown,
            suppressed: Suppressed { by_comments: suppressed.len(), ..Suppressed::default() },
            files: notes,
            model: None,
        };
        let (accepted_findings, ignored_findings) =
            suppressed.into_iter().partition(|diagnostic| diagnostic.code.is_about_change());
        Revision {
            report,
            model,
            clusters,
            problem_counts: health,
            accepted_findings,
            ignored_findings,
            silenced_rules: switched_off,
            comments,
        }
    }
}

/// Returns `true` for an error about a changed node id (KL950) or cluster id (KL951). Kafka does not start if these ids
/// differ from the `meta.properties` on its disk.
fn is_refused_by_disk(finding: &Finding) -> bool {
    matches!(finding.code, Code::KL950 | Code::KL951) && finding.is_error()
}
