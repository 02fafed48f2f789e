//! One run of all rules: from what was loaded to the report.

use super::checklist::answers;
use super::checklist::results::FoundingResults;
use super::dispatch::{self, CheckResults};
use super::passes::assess::{AssessmentResults, assess};
use super::passes::consequences::{self, garbled};
use super::passes::{deletions, dotenv_placeholders, harmless, severity_by_doubt, skipped_dotenv, worsened};
use super::report::passed_secrets::hide_passed_secrets;
use super::report::variants::other_clusters::needs::needs_of_all;
use super::report::{clusters, nodes_at_fault};
use super::suppress::choose::{ChosenFindings, choose, drop_accepted};
use super::table::CHECKS;
use super::verdict;
use super::verdict::link_summary::LinkSummary;
use super::what_if::dotenv_examples::{self, OtherRun};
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

/// Runs every rule on what was loaded. The fixes are as the rules propose them: only `lint` has the files to try them on.
pub fn examine(loaded: LoadedModel, settings: &Settings) -> (Report, Model, ProblemCounts) {
    let Revision { report, model, health, .. } = examine_since(None, loaded, settings);
    (report, model, health)
}

/// The same, also with what the step from an earlier revision does to the clusters.
pub fn examine_since(before: Option<&Revision>, mut loaded: LoadedModel, settings: &Settings) -> Revision {
    let counterpart = loaded.dotenv_alternative.take().map(|other| Run::find(before, *other, settings));
    let mut run = Run::find(before, loaded, settings);
    let _marking = marking();
    let mut assessed = run.assess();
    if let Some(mut other) = counterpart {
        other.assess();
        let other = OtherRun { loaded: other.loaded, found: other.found };
        dotenv_examples::merge(&mut run.found, &mut run.loaded, other, settings);
    }

    let of_change = run.compare(&mut assessed.health);
    // The verdict sees each fault in full, whatever it costs here and whatever the user selects.
    run.judge(&mut assessed, &of_change);
    run.tidy();
    run.add_change(of_change);
    skipped_dotenv::point_to_commands(&mut run.found, &run.loaded.model);
    run.report(assessed.health)
}

/// Only finds out which changes the clusters need, for a run that shares files with them.
pub fn survey(loaded: LoadedModel, settings: &Settings) -> Survey {
    let CheckResults { mut found, .. } = dispatch::search(&CHECKS, &loaded, &loaded.clusters, settings);
    let _marking = marking();
    files_in_doubt::mark_faults_among_containers(&mut found, &loaded, &loaded.clusters, settings);
    guessed_joins::mark_faults_of_parts(&mut found, &loaded, &loaded.clusters, settings);
    let cx = Context::new(&loaded, settings);
    assess(&mut found, &cx, &loaded.clusters, None);
    let needs = needs_of_all(&cx, &Vec::from_iter(&found));
    Survey { loaded, needs }
}

fn is_refused_by_disk(finding: &Finding) -> bool {
    matches!(finding.code, Code::KL950 | Code::KL951) && finding.is_error()
}

struct Run<'r> {
    before: Option<&'r Revision>,
    settings: &'r Settings,
    loaded: LoadedModel,
    found: Sink,
    clusters: Table<ClusterRef, report::Cluster>,
    /// For each cluster, what the checks have left for its answers and its verdict.
    judgements: Vec<FoundingResults>,
    wirings: Vec<LinkSummary>,
}

impl<'r> Run<'r> {
    /// Runs the checks.
    fn find(before: Option<&'r Revision>, mut loaded: LoadedModel, settings: &'r Settings) -> Run<'r> {
        let CheckResults { mut found, judgements, wirings } =
            dispatch::search(&CHECKS, &loaded, &loaded.clusters, settings);
        assumed_images::add_refusals(&mut found, &mut loaded, settings);
        let clusters = clusters::clusters(&loaded, &found, settings.detail);
        let is_compared = before.is_some() || !settings.run.states.is_empty();
        if !found.is_empty() || is_compared || settings.detail >= Detail::Settings {
            hide_passed_secrets(&loaded.model, &mut loaded.sources);
        }
        Run { before, settings, loaded, found, clusters, judgements, wirings }
    }

    /// Decides how certain each finding is, and whether it only follows from another one.
    fn assess(&mut self) -> AssessmentResults {
        let Run { before, settings, loaded, found, .. } = self;
        if let Some(earlier) =
            before.map(|before| &before.model).or(settings.run.history.committed.as_deref())
        {
            mixed_versions::allow_upgrades(found, earlier, loaded);
        }

        files_in_doubt::mark_faults_among_containers(found, loaded, &loaded.clusters, settings);
        guessed_joins::mark_faults_of_parts(found, loaded, &loaded.clusters, settings);
        let assessed = assess(found, &Context::new(loaded, settings), &loaded.clusters, *before);
        files_in_doubt::separate_findings(found, loaded, settings, *before);
        assessed
    }

    /// Adds what saved nodes and states show, and gives each cluster its six answers and its verdict.
    fn judge(&mut self, assessed: &mut AssessmentResults, of_change: &[Finding]) {
        let Run { before, settings, loaded, found, clusters, judgements, wirings } = self;
        let by_source = saved_files::judge(loaded, settings, found);
        let cx = Context::new(loaded, settings);
        // A state may be old, so its findings hide no others.
        found.extend(dispatch::search_states(&CHECKS, *before, &cx, &loaded.clusters));

        let AssessmentResults { suspected, unparsed, health, .. } = assessed;
        let judgements = std::mem::take(judgements);
        let answers = answers::of(&cx, &loaded.clusters, judgements, found, suspected, &by_source, unparsed);
        for (cluster, answers) in clusters.iter_mut().zip(answers) {
            cluster.doubts.retain(|doubt| !answers::settle(&answers.all, doubt));
            cluster.answers = answers.all;
            found.extend(answers.gaps);
        }

        nodes_at_fault::find(found, cx.model, cx.sources);
        // A change says nothing about the files alone, but a node that its disk refuses cannot join.
        let mut refusals = Vec::from_iter(of_change.iter().filter(|one| is_refused_by_disk(one)));
        drop_accepted(&mut refusals, *before, loaded, &cx);
        health.hindrances =
            verdict::add(clusters, &cx, &loaded.clusters, wirings, found.iter().chain(refusals));
    }

    /// Leaves one finding for each typo and placeholder, and makes hints of those that cost nothing here.
    fn tidy(&mut self) {
        let Run { found, loaded, settings, .. } = self;
        let cx = Context::new(loaded, settings);
        garbled::mark_typos(found, &cx);
        harmless::lower(found, &cx, &loaded.clusters);
        dotenv_placeholders::gather(found, &cx);
        dotenv_examples::ask_for_real_files(found, cx.model, cx.sources);
        severity_by_doubt::explain_warnings(found);
    }

    /// Finds what the step from the earlier revision does.
    fn compare(&self, health: &mut ProblemCounts) -> Sink {
        let Run { before: Some(before), settings, loaded, .. } = self else { return Sink::new() };
        let mut of_change = dispatch::search_changes(&CHECKS, before, loaded, health, settings);
        leave_to_strimzi(&mut of_change, &loaded.model, &loaded.clusters);
        files_in_doubt::lower_changes_of_unused_files(&mut of_change, &loaded.model);
        severity_by_doubt::provisional::lower_provisional_changes(
            &mut of_change,
            &loaded.model,
            &loaded.sources,
        );
        severity_by_doubt::plain_starts::lower_changes_of_plain_starts(
            &mut of_change,
            &Context::new(loaded, settings),
        );
        health.add_change(&of_change, &loaded.model);
        of_change
    }

    /// Adds that to the findings about the files.
    fn add_change(&mut self, mut of_change: Sink) {
        let Run { before: Some(before), loaded, found, .. } = self else { return };
        deletions::give_places(&mut of_change, &before.report.sources, &mut loaded.sources);
        changes::cluster_id_changed::advise_earlier_id(found, &of_change);
        changes::erases_data::command::hide_repeats(found, &of_change);
        consequences::mark(&mut of_change, &loaded.sources);
        found.append(&mut of_change);
    }

    /// Chooses what the user sees, and prints it.
    fn report(mut self, mut health: ProblemCounts) -> Revision {
        let cx = Context::new(&self.loaded, self.settings);
        health.faults_of_plain_starts =
            severity_by_doubt::plain_starts::keep_own_faults(&mut self.found, &cx);
        if self.settings.run.is_compared {
            health.problems = worsened::problems(&self.found, &cx);
        }
        if let Some(before) = self.before {
            worsened::mark(&mut self.found, before, &cx, &self.clusters);
        }
        let ChosenFindings { mut shown, suppressed, switched_off } =
            choose(self.found, self.before, &mut self.loaded, self.settings);
        dotenv_examples::drop_fixes(&mut shown, &self.loaded.model);
        let LoadedModel { sources, notes, comments, model, clusters, .. } = self.loaded;
        let report = Report {
            sources,
            clusters: self.clusters,
            unread: shown.iter().filter(|d| d.code == Code::KL903).cloned().collect(),
            diagnostics: shown,
            suppressed: Suppressed { by_comments: suppressed.len(), ..Suppressed::default() },
            files: notes,
            model: None,
        };
        let accepted = suppressed.into_iter().filter(|d| d.code.is_about_change()).collect();
        Revision { report, model, clusters, health, accepted, switched_off, comments }
    }
}
