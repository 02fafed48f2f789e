//! [`Forecast`], the detailed verdict on a cluster with its reason and conditions, and its wording.
//!
//! The summary and [`super::verdict::Formation`] are built from the forecast.

use std::fmt;

use crate::base::diagnostic::gap::GapKind;
use crate::base::diagnostic::{Code, Secrets};
use crate::base::english::join_names;
use crate::base::verdict::ClusterVerdict;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::source::{Sources, Span};

/// What is expected to happen when the files of a cluster are deployed.
///
/// The texts may contain [mentions](kraftlint_model::mention), the marked node names that the output shortens.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forecast {
    /// The expected outcome.
    pub fate: ClusterFate,
    /// The reason for `fate`, or `None` if no problem was found.
    pub reason: Option<FateReason>,
    /// The rule of the finding that determined `fate`, or of the finding that hides it. `None` if no finding did.
    pub cause: Option<Code>,
    /// The effect of that finding in a few words, if its rule gives one: `consumer groups hang`.
    pub cause_summary: Option<String>,
    /// The first error of each rule that harms the cluster, including errors that the user suppresses. Errors about a
    /// change or about a secret key are left out.
    pub errors: Vec<QuotedFinding>,
    /// The rule and location of each finding that harms the cluster, but names neither a node nor a cluster.
    pub unnamed_faults: Vec<(Code, Span)>,
    /// What the nodes need from outside the files, such as `SASL credentials`, with the setting that requires it.
    pub unchecked: Vec<(&'static str, Span)>,
    /// The conditions for `fate` that no file can show: `all nodes were formatted with one id`.
    pub conditions: Vec<&'static str>,
    /// Whether the cluster has only one node. The wording is then "start" instead of "form a cluster".
    pub(crate) is_single_node: bool,
    /// Whether the brokers use ZooKeeper instead of a KRaft quorum. This is independent of `fate`.
    pub uses_zookeeper: bool,
    /// Whether the image of a node can no longer be pulled. This is independent of `fate`.
    pub lacks_image: bool,
    /// The effect of the worst finding about message sizes: `Kafka rejects messages above 2 MiB`.
    pub size_fault: Option<String>,
    /// The Kafka releases of the nodes that are newer than any release that kraftlint knows.
    pub newer_releases: Vec<NewerRelease>,
    /// Whether every node runs one of the `newer_releases`.
    pub are_all_newer: bool,
    /// The Kubernetes operator that manages the quorum, if there is one.
    pub operator: Option<&'static str>,
    /// The locations of values that are unknown because an env file with an example is missing, each with that gap.
    pub missing_env_files: Vec<(Span, GapKind)>,
}

/// The message of a finding, kept so that the summary can quote it.
///
/// The message may contain secrets. It is rarely needed, so it is only searched for them in [`QuotedFinding::read`].
#[derive(Clone, PartialEq, Eq)]
pub struct QuotedFinding {
    /// The rule of the finding.
    pub code: Code,
    pub(crate) message: String,
    pub(crate) places: Vec<Span>,
}

impl QuotedFinding {
    /// Returns the message and the location of the finding in the user's files, or `None` if the message may reveal a
    /// secret.
    pub fn read(&self, sources: &Sources, secrets: &Secrets<'_>) -> Option<(&str, Span)> {
        let near = secrets.near(self.places.iter().flat_map(|place| [*place, sources.origin(*place)]));
        let text = unmarked(&self.message);
        // `allows` is not enough: only `mask_text` detects text from a comment that follows a value.
        let is_harmless = near.allows(&text) && near.mask_text(&text, &[], "") == text;
        is_harmless.then_some((&self.message, sources.origin(*self.places.first()?)))
    }
}

impl fmt::Debug for QuotedFinding {
    // Leaves out the message, which may contain secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Quote").field("code", &self.code).finish_non_exhaustive()
    }
}

/// The start of the sentence about a cluster whose fate is unknown.
const CANNOT_TELL: &str = "kraftlint cannot tell whether ";

/// The expected outcome of deploying a cluster. This refines [`ClusterVerdict`], with a variant for each wording.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClusterFate {
    /// The cluster has no leader, no broker, or several quorums.
    Fails,
    /// The only node runs, but was meant to form a cluster with other nodes.
    StaysAlone,
    /// The rest of the cluster is elsewhere, and no node in these files starts.
    NodesDoNotStart,
    /// The rest of the cluster is elsewhere, and the nodes in these files may start but cannot join it.
    NodesDoNotJoin,
    /// Some nodes do not join.
    Partly,
    /// Some nodes certainly do not join, and the leader election decides whether the others form a cluster.
    PartlyAtBest,
    /// The cluster may not form, and is certainly unusable if it does.
    UnusableIfItForms,
    /// All nodes join, but writes or consumer groups fail.
    Unusable,
    /// The only node runs, but was probably meant to form a cluster with other nodes.
    MayStayAlone,
    /// Whether the cluster forms depends on which controller becomes the leader, or on a warning.
    MayFail,
    /// All nodes join, but writes or consumer groups may fail.
    MayBeUnusable,
    /// The cluster should form, but its image can no longer be pulled.
    NeedsImage,
    /// The files do not show whether some step of the startup succeeds.
    Unknown,
    /// No problem was found in the brokers, but they depend on ZooKeeper, which is not checked.
    ZooKeeper,
    /// The files show that every step of the startup succeeds.
    Forms,
}

/// Why a cluster has its fate. Each text is a whole clause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FateReason {
    /// How the startup ends, if no single finding says so: `no broker can join it`.
    Outcome(String),
    /// Any other reason, such as the summary of a finding or the result of one of the six checks.
    Brief(String),
    /// Input that the verdict needs, but that is not in the files.
    Gap {
        /// What is missing.
        what: String,
        /// Where the files refer to the missing input.
        place: Span,
        /// The kind of missing input.
        kind: GapKind,
    },
}

impl ClusterFate {
    /// Returns the coarser verdict that this fate belongs to.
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
    /// Returns the fate as a phrase to follow the name of the files: `will not form a cluster`. Good outcomes use
    /// "should", because nothing was actually run.
    ///
    /// If the fate is unknown, the phrase is meant to follow "cannot tell whether it".
    pub fn outlook(&self) -> String {
        self.outlook_with("form a cluster", "forms a cluster")
    }

    /// Like [`Forecast::outlook`], for several clusters that share one sentence.
    pub fn shared_outlook(&self) -> String {
        match self.fate {
            ClusterFate::StaysAlone | ClusterFate::MayStayAlone => {
                "will form separate one-node clusters".to_owned()
            }
            ClusterFate::UnusableIfItForms => "will not be usable, even if they start".to_owned(),
            _ => self.outlook_with("form their clusters", "forms"),
        }
    }

    /// Returns the fate as a phrase, with `form` as its infinitive and `forms` as its third-person verb. For a single
    /// node or a ZooKeeper cluster, the verbs are "start" and "starts" instead.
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

    /// Returns the conditions as ` if A, and if B`, or an empty string if there are none.
    fn conditions_clause(&self) -> String {
        if self.conditions.is_empty() {
            String::new()
        } else {
            format!(" if {}", self.conditions.join(", and if "))
        }
    }

    /// Returns the whole forecast as text that makes sense without the rest of the report.
    pub(crate) fn sentence(&self) -> String {
        let subject = match self.fate {
            ClusterFate::NodesDoNotStart | ClusterFate::NodesDoNotJoin => {
                "The nodes in these files".to_owned()
            }
            ClusterFate::Unknown => format!("{CANNOT_TELL}this cluster"),
            _ => "This cluster".to_owned(),
        };
        let mut text =
            format!("{subject} {}{}", self.outlook_with("form", "forms"), self.conditions_clause());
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

    /// Replaces the spans in `reason` and `unchecked` with the result of `map_span`.
    pub(crate) fn move_places(&mut self, map_span: &dyn Fn(Span) -> Span) {
        if let Some(FateReason::Gap { place, .. }) = &mut self.reason {
            *place = map_span(*place);
        }
        for (_, place) in &mut self.unchecked {
            *place = map_span(*place);
        }
    }
}
