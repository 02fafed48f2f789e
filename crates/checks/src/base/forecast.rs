//! The verdict on a cluster with its reason and its conditions. The summary and [`super::verdict::Formation`] are made from it.

use std::collections::BTreeMap;

use crate::base::diagnostic::supply::Supply;
use crate::base::verdict::ClusterVerdict;
use reading::source::Span;

/// What should happen when the files of a cluster are deployed. Its texts have mentions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forecast {
    /// What happens.
    pub fate: Fate,
    /// Why; `None` if nothing speaks against the cluster.
    pub reason: Option<Reason>,
    /// What must also be true, and is in no file: `all nodes were formatted with one id`.
    pub conditions: Vec<&'static str>,
    /// A single node starts, while several form a cluster.
    pub is_single_node: bool,
    /// Its brokers have no KRaft quorum, whatever else is wrong with them.
    pub uses_zookeeper: bool,
    /// The image of one of its nodes can no longer be pulled, whatever else is wrong or unknown.
    pub lacks_image: bool,
    /// The operator that manages its quorum.
    pub operator: Option<&'static str>,
    /// Its name is the one that the user gave it.
    pub is_named: bool,
    /// What its stage is made of, if its nodes are started in several ways.
    pub stage: Option<String>,
    /// Where each node is defined.
    pub places: Vec<Span>,
    /// What still works if nodes fail, in sentences. Only for `show`.
    pub tolerance: Vec<String>,
    /// From what and where each node gets its cluster id, by the node's name. Only for `show`.
    pub id_origins: BTreeMap<String, (&'static str, Span)>,
}

/// A [`ClusterVerdict`], in as much detail as its words have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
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
pub enum Reason {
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
        /// How to supply it.
        supply: Supply,
    },
}

impl Fate {
    pub(crate) fn verdict(self) -> ClusterVerdict {
        match self {
            Fate::Fails | Fate::StaysAlone => ClusterVerdict::Fails,
            Fate::NodesDoNotStart | Fate::NodesDoNotJoin | Fate::Partly => ClusterVerdict::Partly,
            Fate::UnusableIfItForms | Fate::Unusable => ClusterVerdict::Unusable,
            Fate::MayStayAlone | Fate::MayFail | Fate::MayBeUnusable | Fate::NeedsImage => {
                ClusterVerdict::AtRisk
            }
            Fate::Unknown | Fate::ZooKeeper => ClusterVerdict::Unknown,
            Fate::Forms => ClusterVerdict::Forms,
        }
    }
}

impl Forecast {
    /// The fate in words: `will not form`. Good news has "should", because nothing was run.
    pub fn outlook(&self) -> String {
        self.in_words(self.fate)
    }

    /// The same for another `fate`.
    pub fn in_words(&self, fate: Fate) -> String {
        let form = if self.is_single_node || self.uses_zookeeper { "start" } else { "form" };
        match fate {
            Fate::Fails => format!("will not {form}"),
            Fate::StaysAlone | Fate::MayStayAlone => "will run apart from the other nodes".to_owned(),
            Fate::NodesDoNotStart => "will not start".to_owned(),
            Fate::NodesDoNotJoin => "will not join the rest of its cluster".to_owned(),
            Fate::Partly => format!("will only partly {form}"),
            Fate::UnusableIfItForms => format!("will not be usable, even if it {form}s"),
            Fate::Unusable => "should start, but will not be usable".to_owned(),
            Fate::MayFail => format!("may fail to {form}"),
            Fate::MayBeUnusable => "should start, but may not be usable".to_owned(),
            Fate::NeedsImage => format!("can only {form} on hosts that already have its image"),
            Fate::Unknown => "could only be partly checked".to_owned(),
            Fate::ZooKeeper => "uses ZooKeeper, so only its broker settings were checked".to_owned(),
            Fate::Forms => format!("should {form}"),
        }
    }

    /// The conditions, to follow the outlook: ` if A, and if B`.
    pub fn proviso(&self) -> String {
        if self.conditions.is_empty() {
            String::new()
        } else {
            format!(" if {}", self.conditions.join(", and if "))
        }
    }

    /// The same as a further sentence, for an outlook that already has a "but": `. Also make sure that A, and that B`.
    pub fn assumption(&self) -> String {
        if self.conditions.is_empty() {
            String::new()
        } else {
            format!(". Also make sure that {}", self.conditions.join(", and that "))
        }
    }

    /// All of it, for a reader who sees nothing else.
    pub fn sentence(&self) -> String {
        let is_part = matches!(self.fate, Fate::NodesDoNotStart | Fate::NodesDoNotJoin);
        let subject = if is_part { "The part that is in these files" } else { "This cluster" };
        match &self.reason {
            None => format!("{subject} {}{}.", self.outlook(), self.proviso()),
            Some(Reason::Outcome(why) | Reason::Brief(why) | Reason::Gap { what: why, .. }) => {
                format!("{subject} {}: {why}{}.", self.outlook(), self.assumption())
            }
        }
    }

    pub(crate) fn move_places(&mut self, new: &dyn Fn(Span) -> Span) {
        if let Some(Reason::Gap { place, .. }) = &mut self.reason {
            *place = new(*place);
        }
        self.places.iter_mut().for_each(|place| *place = new(*place));
    }
}
