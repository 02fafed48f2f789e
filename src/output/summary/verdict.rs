//! The verdict on a cluster in words: its forecast, held to what its findings and checks allow.

use super::problems::Problems;
use super::standing::Standing;
use super::totals::Counts;
use super::{Depth, Grade, Row};
use crate::output::{Views, all_of, plain};
use engine::diagnostic::Code;
use engine::report::{CANNOT_TELL, Fate, Forecast, Reason, Status};

/// More do not fit into one sentence, so each gets a row.
const MOST_CONDITIONS: usize = 2;

#[derive(Default, PartialEq)]
pub(super) struct Verdict {
    /// What comes before the name of the cluster.
    pub(super) lead: &'static str,
    /// `should form, but has 1 warning`
    pub(super) for_one: String,
    /// The same for clusters that share it.
    pub(super) for_several: String,
    /// Why the fate is unknown, in a few words.
    pub(super) unknown: String,
    /// The gap behind that, unless it is a file with a row of its own.
    pub(super) gap: Option<usize>,
    /// No check could run, so there are no rows for them.
    pub(super) is_all: bool,
}

impl Verdict {
    fn add(&mut self, text: &str) {
        self.add_either(text, text);
    }

    fn add_either(&mut self, for_one: &str, for_several: &str) {
        self.for_one += for_one;
        self.for_several += for_several;
    }

    fn add_cause(&mut self, cause: &str) {
        self.add_either(": ", "; in each case, ");
        self.add(cause);
    }

    /// What speaks against a cluster that starts, after this `link`. Returns false if nothing does.
    fn add_objection(&mut self, link: &str, forecast: &Forecast, problems: &mut Problems<'_>) -> bool {
        let standing = problems.standing;
        if let Some(limit) = problems.size_limit_if_worst() {
            self.add(link);
            self.add(&limit);
        } else if forecast.lacks_image && !problems.has_worse_than(Code::KL606) {
            problems.said.insert(Code::KL606);
            self.add(link);
            self.add_either("its image", "their images");
            self.add(" can no longer be pulled (KL606), so every host needs a cached copy");
        } else if let Some(found) = Counts::of(standing.problems()).problems() {
            self.add(link);
            self.add_either("has ", "each has ");
            self.add(&found);
            if let Some(names) = problems.all_by_name() {
                self.add(&format!(": {names}"));
            }
        } else if standing.grade < Grade::Unknown {
            self.add(link);
            self.add_either("fails a check", "fail a check");
        } else {
            return false;
        }
        true
    }
}

/// The rules that it names count as said.
pub(super) fn of(problems: &mut Problems<'_>, views: &Views<'_>) -> Verdict {
    let (mut verdict, standing) = (Verdict::default(), problems.standing);
    let Some(forecast) = &standing.cluster.forecast else {
        verdict.add_either("has no verdict", "have no verdict");
        return verdict;
    };

    match forecast.fate {
        Fate::Forms | Fate::NeedsImage => forms(forecast, problems, views),
        Fate::ZooKeeper => uses_zookeeper(forecast, problems),
        Fate::Unknown => Verdict { lead: CANNOT_TELL, ..with_cause(forecast, problems) },
        _ => with_cause(forecast, problems),
    }
}

/// The conditions that the verdict only counts.
pub(super) fn assumptions(standing: &Standing<'_>) -> Vec<Row> {
    let counted = standing.forecast().filter(|forecast| forecast.conditions.len() > MOST_CONDITIONS);
    let conditions = counted.iter().flat_map(|forecast| &forecast.conditions);
    conditions.map(|condition| Row::new(Grade::Skipped, format!("assumed: {condition}"))).collect()
}

/// A row for each of its releases that is newer than the catalog.
pub(super) fn notes_on_releases(standing: &Standing<'_>) -> Vec<Row> {
    let newer = standing.cluster.forecast.iter().flat_map(|forecast| &forecast.newer_releases);
    newer.map(|release| Row::new(Grade::Skipped, format!("note: {}", release.note()))).collect()
}

fn forms(forecast: &Forecast, problems: &mut Problems<'_>, views: &Views<'_>) -> Verdict {
    let (mut verdict, standing) = (Verdict::default(), problems.standing);
    if let Some(passed) = passed_checks(forecast, standing) {
        verdict.add_either("passes", "pass");
        verdict.add(&format!(" the {passed} checks that could run, and "));
    }
    verdict.add_either(&forecast.outlook(), &forecast.shared_outlook());
    if standing.problems().any(|fault| fault.first.code == Code::KL642) {
        verdict.add(" once the Kafka download is fixed");
        verdict.add(if forecast.conditions.is_empty() { "" } else { ", and" });
    }
    verdict.add(&match forecast.conditions.len() {
        0 if standing.grade == Grade::Unknown => ", as far as kraftlint can tell".to_owned(),
        ..=MOST_CONDITIONS => forecast.proviso(),
        many => format!(" if {many} assumptions hold"),
    });

    if !verdict.add_objection(", but ", forecast, problems) {
        if problems.reader.depth == Depth::Glance
            && standing.grade == Grade::Good
            && standing.rests_on_saved_files()
        {
            verdict.add(", according to the saved files");
        }
        if let Some(operator) = forecast.operator {
            verdict.add(&format!(" ({operator} manages the quorum)"));
        }
    }
    if !forecast.unchecked.is_empty() {
        let needs = forecast.unchecked.iter().map(|(what, place)| format!("{what} ({})", views.line(*place)));
        verdict.add_either("; its ", "; their ");
        verdict.add(&format!("{} were not checked", all_of(needs)));
    }
    verdict
}

/// How many checks hold, if nothing is wrong and the others could not run. A bare condition would sound like a problem.
fn passed_checks(forecast: &Forecast, standing: &Standing<'_>) -> Option<usize> {
    let with = |status| standing.checks().filter(|answer| answer.status == status).count();
    let is_conditional = standing.grade == Grade::Unknown && !forecast.conditions.is_empty();
    Some(with(Status::Holds)).filter(|passed| is_conditional && *passed > 1 && with(Status::Unknown) > 0)
}

fn uses_zookeeper(forecast: &Forecast, problems: &mut Problems<'_>) -> Verdict {
    let mut verdict = Verdict::default();
    verdict.add_either("uses ZooKeeper", "use ZooKeeper");
    if !verdict.add_objection(", and ", forecast, problems) {
        verdict.add(match problems.standing.grade {
            Grade::Unknown => "; the broker settings that could be checked look fine",
            _ => "; the broker settings look fine (ZooKeeper itself is not checked)",
        });
    }
    verdict
}

fn with_cause(forecast: &Forecast, problems: &mut Problems<'_>) -> Verdict {
    let mut verdict = Verdict::default();
    if let Some(lack) = problems.lack_of_brokers() {
        verdict.add("should start");
        if forecast.lacks_image {
            verdict
                .add_either(" on hosts that still have its image", " on hosts that still have their images");
        }
        verdict.add(&format!(", but {lack}"));
        return verdict;
    }

    verdict.add_either(&forecast.outlook(), &forecast.shared_outlook());
    verdict.add(&forecast.proviso());
    if let Some(Reason::Outcome(why)) = &forecast.reason {
        verdict.add_cause(&plain(&problems.names.shorten(why)));
    } else if let Some(cause) = problems.cause() {
        verdict.add_cause(&cause);
    } else if let Some(risk) = problems.risk_in_hint() {
        verdict.add_cause(&risk);
    }
    verdict
}
