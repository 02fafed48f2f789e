//! The verdict on a cluster with its reason and its conditions. The summary and [`super::verdict::Formation`] are made from it.

use std::fmt;

use crate::base::diagnostic::gap::GapKind;
use crate::base::diagnostic::{Code, Secrets};
use crate::base::english::join_names;
use crate::base::verdict::ClusterVerdict;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::source::{Sources, Span};

/// What should happen when the files of a cluster are deployed. Its texts have mentions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forecast {
    /// What happens.
    pub fate: ClusterFate,
    /// Why; `None` if nothing speaks against the cluster.
    pub reason: Option<FateReason>,
    /// The rule of the fault that has decided the fate.
    pub cause: Option<Code>,
    /// What that fault does, if its rule says so in a few words: `consumer groups hang`.
    pub cause_summary: Option<String>,
    /// The first error of each rule that speaks against it, even if the user hides that.
    pub errors: Vec<QuotedFinding>,
    /// The rule and the place of each finding that speaks against it, but names neither a node nor a cluster.
    pub unnamed_faults: Vec<(Code, Span)>,
    /// What its nodes need from outside the files, such as `SASL credentials`, and the setting that shows it.
    pub unchecked: Vec<(&'static str, Span)>,
    /// What must also be true for this fate, and is in no file: `all nodes were formatted with one id`.
    pub conditions: Vec<&'static str>,
    /// A single node starts, while several form a cluster.
    pub(crate) is_single_node: bool,
    /// Its brokers have no KRaft quorum, whatever else is wrong with them.
    pub uses_zookeeper: bool,
    /// The image of one of its nodes can no longer be pulled, whatever else is wrong or unknown.
    pub lacks_image: bool,
    /// What its worst finding about message sizes means: `Kafka rejects messages above 2 MiB`.
    pub size_fault: Option<String>,
    /// The releases of its nodes that are newer than the catalog.
    pub newer_releases: Vec<NewerRelease>,
    /// No node has another release than these.
    pub are_all_newer: bool,
    /// The operator that manages its quorum.
    pub operator: Option<&'static str>,
    /// The places of variables that have no value because `.env` is missing, each with the example file that sets it.
    pub set_in_examples: Vec<(Span, String)>,
}

/// What a finding says. It is only searched for secrets if somebody reads it, which is rare.
#[derive(Clone, PartialEq, Eq)]
pub struct QuotedFinding {
    /// Its rule.
    pub code: Code,
    pub(crate) message: String,
    pub(crate) places: Vec<Span>,
}

impl QuotedFinding {
    /// The message with its mentions, and its place. `None` if it may show a secret.
    pub fn read(&self, sources: &Sources, secrets: &Secrets<'_>) -> Option<(&str, Span)> {
        let near = secrets.near(self.places.iter().flat_map(|place| [*place, sources.origin(*place)]));
        let text = unmarked(&self.message);
        // Only `clean` knows the remarks behind values.
        let is_harmless = near.allows(&text) && near.clean(&text, &[], "") == text;
        is_harmless.then_some((&self.message, sources.origin(*self.places.first()?)))
    }
}

impl fmt::Debug for QuotedFinding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Quote").field("code", &self.code).finish_non_exhaustive()
    }
}

/// What comes before the subject if the fate is unknown.
const CANNOT_TELL: &str = "kraftlint cannot tell whether ";

/// A [`ClusterVerdict`], in as much detail as its words have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClusterFate {
    /// It has no leader, no broker, or several quorums.
    Fails,
    /// Its only node runs, but was meant to be in one cluster with others.
    StaysAlone,
    /// The rest of the cluster is elsewhere, and no node in these files starts.
    NodesDoNotStart,
    /// The same, but they may start, and then cannot join.
    NodesDoNotJoin,
    /// Some nodes stay out.
    Partly,
    /// Some nodes certainly stay out, and the election decides whether the others form a cluster.
    PartlyAtBest,
    /// It is not certain to form, and certain to be of no use.
    UnusableIfItForms,
    /// All nodes join, but writes or consumer groups fail.
    Unusable,
    /// Its only node runs, but was probably meant to be in one cluster with others.
    MayStayAlone,
    /// That depends on who leads, or on a warning.
    MayFail,
    /// All nodes join, but writes or consumer groups may fail.
    MayBeUnusable,
    /// Its image can no longer be pulled.
    NeedsImage,
    /// The files do not show a step.
    Unknown,
    /// Nothing speaks against its brokers, but ZooKeeper is not checked.
    ZooKeeper,
    /// Every step is shown.
    Forms,
}

/// Why a cluster has its fate. Each text is a whole clause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FateReason {
    /// How the start ends, which no single finding says: `no broker can join it`.
    Outcome(String),
    /// The short form of what a finding or an answer says.
    Brief(String),
    /// What the files do not show, although no check needs it.
    Gap {
        /// What is missing.
        what: String,
        /// Where.
        place: Span,
        /// Its kind.
        kind: GapKind,
    },
}

impl ClusterFate {
    pub(crate) fn verdict(self) -> ClusterVerdict {
        match self {
            ClusterFate::Fails | ClusterFate::StaysAlone => ClusterVerdict::Fails,
            ClusterFate::NodesDoNotStart
            | ClusterFate::NodesDoNotJoin
            | ClusterFate::Partly
            | ClusterFate::PartlyAtBest => ClusterVerdict::Partly,
            ClusterFate::UnusableIfItForms | ClusterFate::Unusable => ClusterVerdict::Unusable,
            ClusterFate::MayStayAlone
            | ClusterFate::MayFail
            | ClusterFate::MayBeUnusable
            | ClusterFate::NeedsImage => ClusterVerdict::AtRisk,
            ClusterFate::Unknown | ClusterFate::ZooKeeper => ClusterVerdict::Unknown,
            ClusterFate::Forms => ClusterVerdict::Forms,
        }
    }
}

impl Forecast {
    /// The fate in words, to follow the name of the files: `will not form a cluster`. Good news has "should", because nothing was run.
    ///
    /// For an unknown fate, it follows "cannot tell whether it".
    pub fn outlook(&self) -> String {
        self.outlook_with("form a cluster", "forms a cluster")
    }

    /// The outlook for several clusters that share one sentence.
    pub fn shared_outlook(&self) -> String {
        match self.fate {
            ClusterFate::StaysAlone | ClusterFate::MayStayAlone => {
                "will form separate one-node clusters".to_owned()
            }
            ClusterFate::UnusableIfItForms => "will not be usable, even if they start".to_owned(),
            _ => self.outlook_with("form their clusters", "forms"),
        }
    }

    /// The outlook with these verbs for a quorum of several nodes.
    fn outlook_with(&self, form: &str, forms: &str) -> String {
        let only_starts = self.is_single_node || self.uses_zookeeper;
        let (form, forms) = if only_starts { ("start", "starts") } else { (form, forms) };
        match self.fate {
            ClusterFate::Fails => format!("will not {form}"),
            ClusterFate::StaysAlone | ClusterFate::MayStayAlone => {
                "will form a separate one-node cluster".to_owned()
            }
            ClusterFate::NodesDoNotStart => "will not start".to_owned(),
            ClusterFate::NodesDoNotJoin => "will not join the rest of the cluster".to_owned(),
            ClusterFate::Partly => "will only partly start".to_owned(),
            ClusterFate::UnusableIfItForms => format!("will not be usable, even if it {forms}"),
            ClusterFate::Unusable => "should start, but will not be usable".to_owned(),
            ClusterFate::PartlyAtBest | ClusterFate::MayFail => format!("may fail to {form}"),
            ClusterFate::MayBeUnusable => "should start, but may not be usable".to_owned(),
            ClusterFate::Unknown => format!("will {form}"),
            ClusterFate::ZooKeeper => "uses ZooKeeper, so only its broker settings were checked".to_owned(),
            ClusterFate::Forms | ClusterFate::NeedsImage => format!("should {form}"),
        }
    }

    /// The conditions, to follow the outlook: ` if A, and if B`.
    fn proviso(&self) -> String {
        if self.conditions.is_empty() {
            String::new()
        } else {
            format!(" if {}", self.conditions.join(", and if "))
        }
    }

    /// All of it, for a reader who sees nothing else.
    pub(crate) fn sentence(&self) -> String {
        let subject = match self.fate {
            ClusterFate::NodesDoNotStart | ClusterFate::NodesDoNotJoin => {
                "The nodes in these files".to_owned()
            }
            ClusterFate::Unknown => format!("{CANNOT_TELL}this cluster"),
            _ => "This cluster".to_owned(),
        };
        let mut text = format!("{subject} {}{}", self.outlook_with("form", "forms"), self.proviso());
        if let Some(FateReason::Outcome(why) | FateReason::Brief(why) | FateReason::Gap { what: why, .. }) =
            &self.reason
        {
            text.extend([if self.fate == ClusterFate::NeedsImage { ", but " } else { ": " }, why]);
        }
        if !self.unchecked.is_empty() {
            let all = Vec::from_iter(self.unchecked.iter().map(|(what, _)| what));
            text.extend(["; its ", &join_names(&all), " were not checked"]);
        }
        for newer in &self.newer_releases {
            text.extend([". ", &newer.note()]);
        }
        text + "."
    }

    pub(crate) fn move_places(&mut self, new: &dyn Fn(Span) -> Span) {
        if let Some(FateReason::Gap { place, .. }) = &mut self.reason {
            *place = new(*place);
        }
        for (_, place) in &mut self.unchecked {
            *place = new(*place);
        }
    }
}
