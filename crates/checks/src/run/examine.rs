//! One run of all rules: from what was loaded to the report.

use super::blame::{self, typos};
use super::choose::{Chosen, choose};
use super::founding::answers::{self, Faults};
use super::founding::judgements::Judgements;
use super::passed_secrets::hide_passed_secrets;
use super::report::{clusters, odd_ones};
use super::search::{self, Searched};
use super::table::CHECKS;
use super::unparsed::Unparsed;
use super::verdict::{self, wiring::Wiring};
use super::{consequences, deletions, filled_in, stakes, unfilled, views, weigh};
use crate::base::context::Context;
use crate::base::context::health::Health;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{self, Code};
use crate::base::finding::{Sink, refusal};
use crate::base::report::{self, Report, Suppressed};
use crate::base::settings::{Detail, Settings};
use crate::rules::changes;
use crate::rules::platform::kubernetes::changes::leave_to_strimzi;
use model::mention::marking;
use model::{ClusterRef, Loaded, Model, Table};

/// Runs every rule on what was loaded. Gives the report, and the model behind it. No fix is safe here: only `lint` has the files
/// to try them on.
pub fn check(loaded: Loaded, settings: &Settings) -> (Report, Model) {
    let (mut report, model, _) = examine(loaded, settings);
    report
        .diagnostics
        .iter_mut()
        .flat_map(|d| &mut d.fixes)
        .for_each(|fix| fix.safety = diagnostic::Safety::Unsafe);
    (report, model)
}

/// The same with the fixes as the rules propose them.
pub fn examine(loaded: Loaded, settings: &Settings) -> (Report, Model, Health) {
    let Revision { report, model, health, .. } = examine_since(None, loaded, settings);
    (report, model, health)
}

/// The same, also with what the step from an earlier revision does to the clusters.
pub fn examine_since(before: Option<&Revision>, loaded: Loaded, settings: &Settings) -> Revision {
    let mut run = Run::find(before, loaded, settings);
    let _marking = marking();

    // Blame comes first: doubts add to its advice, and what hides a finding depends on its slip.
    run.blame();
    let mut weighed = run.weigh();
    // The verdict sees each fault in full, whatever it costs here and whatever the user selects.
    run.judge(&weighed);
    run.tidy(weighed.hidden);
    // A change says nothing about the files alone, so it comes after the verdict.
    run.compare(&mut weighed.health);
    run.report(weighed.health)
}

struct Run<'r> {
    before: Option<&'r Revision>,
    settings: &'r Settings,
    loaded: Loaded,
    found: Sink,
    clusters: Table<ClusterRef, report::Cluster>,
    /// For each cluster, what the checks have left for its answers and its verdict.
    judgements: Vec<Judgements>,
    wirings: Vec<Wiring>,
}

/// What weighing has learnt, and what it has taken out.
struct Weighed {
    health: Health,
    /// The broken founding checks, before any doubt.
    suspected: Faults,
    unparsed: Unparsed,
    /// The findings that only follow from others.
    hidden: Sink,
}

impl<'r> Run<'r> {
    /// Runs the checks.
    fn find(before: Option<&'r Revision>, mut loaded: Loaded, settings: &'r Settings) -> Run<'r> {
        let Searched { mut found, judgements, wirings } = search::search(&CHECKS, &loaded, settings);
        let clusters = clusters::clusters(&loaded, &found, settings.detail);
        let is_compared = before.is_some() || !settings.states.is_empty();
        if !found.is_empty() || is_compared || settings.detail >= Detail::Settings {
            hide_passed_secrets(&loaded.model, &mut loaded.sources);
        }

        refusal::settle(&mut found, &loaded.model);
        found.retain(|finding| !finding.quiet);
        if let Some(before) = before {
            changes::kept_volumes::forget_owners(&mut found, before, &loaded.model);
        }
        Run { before, settings, loaded, found, clusters, judgements, wirings }
    }

    /// Ties findings to the slips that they follow from.
    fn blame(&mut self) {
        blame::assign(&mut self.found, &Context::new(&self.loaded, self.settings), &self.loaded.clusters);
    }

    /// Decides how sure each finding is, and takes out those that only follow from others.
    fn weigh(&mut self) -> Weighed {
        let Run { found, loaded, settings, .. } = self;
        let cx = Context::new(loaded, settings);
        weigh::parked::lower(found, &cx);
        let suspected = Faults::among(&cx, found);
        let unparsed = Unparsed::among(found, cx.sources);
        unparsed.silence(found, &cx, &loaded.clusters);
        weigh::findings(found, &cx, &loaded.clusters);

        let health = Health::of(found, cx.model, cx.sources);
        search::review(&CHECKS, &cx, found);
        let mut hidden = consequences::silence(found, cx.sources);
        filled_in::silence(found, cx.model, cx.sources);
        filled_in::silence(&mut hidden, cx.model, cx.sources);

        let mut health = health.with_causes(found, cx.sources);
        health.unparsed = unparsed.names(cx.sources);
        Weighed { health, suspected, unparsed, hidden }
    }

    /// Adds what saved nodes and states show, and gives each cluster its six answers and its verdict.
    fn judge(&mut self, weighed: &Weighed) {
        let Run { before, settings, loaded, found, clusters, judgements, wirings } = self;
        let by_source = views::judge(loaded, settings, found);
        let cx = Context::new(loaded, settings);
        // A state may be old, so its findings hide no others.
        found.extend(search::search_states(&CHECKS, *before, &cx, &loaded.clusters));

        let Weighed { suspected, unparsed, hidden, .. } = weighed;
        let judgements = std::mem::take(judgements);
        let answers = answers::of(&cx, &loaded.clusters, judgements, found, suspected, &by_source, unparsed);
        for (cluster, answers) in clusters.iter_mut().zip(answers) {
            cluster.doubts.retain(|doubt| !answers::settle(&answers.all, doubt));
            cluster.answers = answers.all;
            found.extend(answers.gaps);
        }

        odd_ones::find(found, cx.model, cx.sources);
        verdict::add(clusters, &cx, &loaded.clusters, wirings, found, hidden);
    }

    /// Leaves one finding for each typo and placeholder, and makes hints of those that cost nothing here.
    fn tidy(&mut self, hidden: Sink) {
        let Run { found, loaded, settings, .. } = self;
        let cx = Context::new(loaded, settings);
        let mut uncovered = consequences::uncover(hidden, found, &cx);
        odd_ones::find(&mut uncovered, cx.model, cx.sources);
        found.append(&mut uncovered);

        typos::gather(found, &cx);
        stakes::lower(found, &cx, &loaded.clusters);
        unfilled::gather(found, &cx);
    }

    /// Adds what the step from the earlier revision does.
    fn compare(&mut self, health: &mut Health) {
        let Run { before: Some(before), settings, loaded, found, .. } = self else { return };
        let mut of_change = search::search_changes(&CHECKS, before, loaded, health, settings);
        deletions::give_places(&mut of_change, &before.report.sources, &mut loaded.sources);
        leave_to_strimzi(&mut of_change, &loaded.model, &loaded.clusters);
        changes::cluster_id_changed::advise_earlier_id(found, &of_change);
        health.add_change(&of_change, &loaded.model);

        let hidden = consequences::silence(&mut of_change, &loaded.sources);
        found.extend(consequences::uncover(hidden, &of_change, &Context::new(loaded, settings)));
        found.append(&mut of_change);
    }

    /// Chooses what the user sees, and prints it.
    fn report(mut self, health: Health) -> Revision {
        let Chosen { shown, suppressed, switched_off } =
            choose(self.found, self.before, &mut self.loaded, self.settings);
        let Loaded { sources, notes, comments, model, clusters } = self.loaded;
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
