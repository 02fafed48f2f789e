//! The parts of a help, for outputs that have room for lists.

use std::collections::BTreeSet;

use super::supply::Supply;
use reading::hash::{HashMap, HashSet};
use reading::source::Span;

/// A part of a help.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum HelpPart {
    /// Prose.
    Text(String),
    /// Lines to paste into a file.
    Lines(Vec<String>),
    /// What to do in this order, without the numbers.
    Steps(Vec<String>),
}

impl HelpPart {
    /// Its text, lines or steps, to change them.
    pub fn texts_mut(&mut self) -> &mut [String] {
        match self {
            HelpPart::Text(text) => std::slice::from_mut(text),
            HelpPart::Lines(texts) | HelpPart::Steps(texts) => texts,
        }
    }

    /// `parts` as one line of prose.
    pub fn join(parts: &[HelpPart]) -> String {
        let mut sentences = Vec::new();
        for part in parts {
            match part {
                HelpPart::Text(text) => sentences.push(text.clone()),
                HelpPart::Lines(lines) => sentences.push(format!("`{}`.", lines.join("`, `"))),
                HelpPart::Steps(steps) => {
                    sentences.extend(steps.iter().zip(1..).map(|(step, number)| format!("{number}. {step}")));
                }
            }
        }
        sentences.join(" ")
    }
}

/// `parts` with each run of prose as one text.
pub fn paragraphs(parts: Vec<HelpPart>) -> Vec<HelpPart> {
    let mut joined = Vec::new();
    for part in parts {
        match (joined.last_mut(), part) {
            (Some(HelpPart::Text(paragraph)), HelpPart::Text(text)) => paragraph.extend([" ", &text]),
            (_, part) => joined.push(part),
        }
    }
    joined
}

/// What the plain texts of a finding were made of, such as the parts of its help.
// `Diagnostic` cannot gain a private field, so this has them all. `layout` reads them.
#[derive(Debug, Clone, Default)]
pub struct HelpLayout {
    /// Empty for a single piece of prose.
    pub(crate) parts: Vec<HelpPart>,
    /// The texts that have mentions, by their plain form.
    pub(crate) marked: HashMap<String, String>,
    /// The labels that only show how a value comes about.
    pub(crate) trail: HashSet<Span>,
    pub(crate) remedy: Option<Remedy>,
    pub(crate) options: Vec<ProgramOption>,
    pub(crate) is_fix_withheld: bool,
    pub(crate) blamed: Option<Box<Blamed>>,
    /// The node and the file by which older baselines know the finding.
    pub(crate) former_owner: Option<(String, reading::source::FileId)>,
    /// The nodes at fault that a baseline's entry for the finding does not list.
    pub(crate) not_in_baselines: Vec<String>,
    /// Further such nodes, for the baselines that record no effects.
    pub(crate) not_in_old_baselines: Vec<String>,
    /// For a finding about replicas: the number of brokers in its cluster.
    pub(crate) brokers: usize,
    /// Baselines that record no effects have this finding as a hint, although it may now be a warning.
    pub(crate) is_hint_in_old_baselines: bool,
    /// The change has made this problem worse, so nothing from before the change hides it.
    pub(crate) is_worsened: bool,
    /// The first key as older baselines have it. It may be a part of a secret.
    pub(crate) former_key: Option<String>,
    /// Those of its nodes that only repeat the others, in further stages.
    pub(crate) in_other_stages: Vec<String>,
    /// The stages or variants that have it. Empty for a Compose project with one way to start, and `None` on other platforms.
    pub(crate) stages: Option<BTreeSet<String>>,
    /// A script or the user runs the plain start that is among those stages, so it is no mere guess.
    pub(crate) is_in_proven_plain_start: bool,
    pub(crate) added_stages: AddedStages,
    pub(crate) parties: super::concerned::Parties,
    /// With parties: a fingerprint for which only their own findings are numbered.
    pub(crate) series: Option<u64>,
    /// The fingerprint of the finding from which it was split off.
    pub(crate) split_from: Option<u64>,
    /// Where the rule had the primary label, if that has moved to the line to change.
    pub(crate) found_at: Option<Span>,
    /// The other findings of the same slip.
    pub(crate) notes: Vec<super::Diagnostic>,
}

/// How a finding relates to the stages that the release which wrote a baseline may not have checked.
#[derive(Debug, Clone, Default)]
pub(crate) struct AddedStages {
    /// The stored names of those that have the finding.
    pub(crate) names: BTreeSet<String>,
    /// One of those is [assumed](model::stage::StageKind::Assumed).
    pub(crate) is_in_assumed: bool,
    /// Its project has such a stage, whether or not that stage has the finding.
    pub(crate) has_any: bool,
    /// Its project has an assumed stage.
    pub(crate) has_assumed: bool,
}

impl AddedStages {
    fn absorb(&mut self, other: &mut AddedStages) {
        self.names.append(&mut other.names);
        self.is_in_assumed |= other.is_in_assumed;
        self.has_any |= other.has_any;
        self.has_assumed |= other.has_assumed;
    }
}

/// The slips that a finding follows from.
#[derive(Debug, Clone)]
pub(crate) struct Blamed {
    pub(crate) causes: Vec<Span>,
    /// The nodes to change.
    pub(crate) nodes: Vec<String>,
    /// It breaks one of the six checks.
    pub(crate) is_founding: bool,
}

impl HelpLayout {
    /// Takes over the topics, clients and stages of a finding that is printed as part of this one.
    pub(crate) fn absorb(&mut self, other: &mut HelpLayout) {
        self.parties.absorb(&mut other.parties);
        self.is_worsened |= other.is_worsened;
        self.is_in_proven_plain_start |= other.is_in_proven_plain_start;
        self.added_stages.absorb(&mut other.added_stages);
        if let Some(stages) = other.stages.take() {
            self.stages.get_or_insert_default().extend(stages);
        }
    }

    pub(super) fn marked<'t>(&'t self, text: &'t str) -> &'t str {
        self.marked.get(text).map_or(text, String::as_str)
    }

    /// A program may have replaced the `help`, which is then plain prose.
    pub(super) fn advice(&self, help: &str) -> Vec<HelpPart> {
        let help = self.marked(help);
        if HelpPart::join(&self.parts) == help {
            self.parts.clone()
        } else {
            vec![HelpPart::Text(help.to_owned())]
        }
    }
}

/// A part of the command line that advice asks for. The playground has none of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProgramOption {
    /// `--env` or `--env-file`
    Env,
    /// `--render`
    Render,
    /// `--exclude`
    Exclude,
    /// `--kafka-version`
    KafkaVersion,
    /// `--one-cluster`
    OneCluster,
    /// `--deployment`
    Deployment,
    /// A folder as PATH.
    Folder,
    /// A file as PATH.
    File,
}

/// What would close a gap.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    /// A value for the variable that is the key of the finding.
    Variable,
    /// The same, but it only hides the tag of a known image.
    ImageTag,
    /// The same, but no setting of a node or client depends on it.
    OtherVariable,
    /// Values for the variables in the image at which it points.
    ImageVariables,
    /// To do this.
    Advice(Supply),
    /// The same for a gap that only hides the values of certain settings.
    ForValues(Supply),
}
