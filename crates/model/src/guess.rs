//! What loading takes to be true, although the files leave it open. The engine weighs each finding against the guesses
//! beneath it.

use std::borrow::Cow;
use std::sync::OnceLock;

use crate::table::{ClusterRef, NodeRef};
use reading::hash::HashMap;
use reading::sort::Order as _;
use reading::source::{FileId, Span};

/// One assumption.
#[derive(Debug)]
pub struct Guess {
    /// Which findings rest on it.
    pub premise: Premise,
    /// What is assumed and how to settle it, in whole sentences: `This assumes that …`.
    pub text: Cow<'static, str>,
}

/// The kinds of assumption.
#[derive(Debug)]
pub enum Premise {
    /// The node is in one cluster with the other nodes.
    OneCluster,
    /// The client or topic is for the cluster that it is compared with.
    Together,
    /// Its subject is deployed with these files, in the order in which they were read.
    Merged(Vec<FileId>),
    /// Its subject takes effect as it is written: the command runs, or the value is final.
    AsWritten,
    /// The node gets the files that it was read with. They are certainly for some node.
    Placed,
    /// The program has no other settings.
    AllSettings(Program),
    /// The cluster has no other brokers.
    AllNodes {
        /// All nodes are combined, or all are pods. Such a cluster rarely has more brokers.
        is_likely: bool,
    },
}

/// Something with settings. Clients and neighbours are indexes into the model.
#[derive(Debug, Clone, Copy)]
pub enum Program {
    /// A broker or controller.
    Node(NodeRef),
    /// A client.
    Client(usize),
    /// A known program beside the brokers.
    Neighbour(usize),
}

/// What a guess is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Subject {
    /// A whole cluster.
    Cluster(ClusterRef),
    /// One node.
    Node(NodeRef),
    /// A whole file.
    File(FileId),
    /// A value or a command.
    Text(Span),
}

/// All guesses of a run, by their subjects.
#[derive(Debug, Default)]
pub struct Guesses {
    all: Vec<Guess>,
    by_subject: HashMap<Subject, Vec<usize>>,
    may_replace_text: bool,
    /// Empty until someone asks.
    texts: OnceLock<Vec<SortedText>>,
}

#[derive(Debug)]
struct SortedText {
    span: Span,
    /// The largest end of this text and of those before it in its file.
    reach: u32,
}

impl Guess {
    /// A guess with its text.
    pub fn new(premise: Premise, text: impl Into<Cow<'static, str>>) -> Guess {
        Guess { premise, text: text.into() }
    }
}

impl Guesses {
    /// Records a guess about these subjects.
    pub fn add(&mut self, guess: Guess, subjects: impl IntoIterator<Item = Subject>) {
        for subject in subjects {
            self.by_subject.entry(subject).or_default().push(self.all.len());
        }
        self.may_replace_text |= matches!(guess.premise, Premise::AsWritten);
        self.all.push(guess);
        self.texts.take();
    }

    /// Those about exactly this subject.
    pub fn about(&self, subject: Subject) -> impl Iterator<Item = &Guess> {
        self.by_subject.get(&subject).into_iter().flatten().filter_map(|at| self.all.get(*at))
    }

    /// Is any of them that a text is used as it is written?
    pub fn may_replace_text(&self) -> bool {
        self.may_replace_text
    }

    /// Those about the file of a place, or about a text around it.
    pub fn at(&self, place: Span) -> impl Iterator<Item = &Guess> {
        let texts = self.texts.get_or_init(|| self.sorted_texts());
        let end =
            texts.partition_point(|text| (text.span.file, text.span.start) <= (place.file, place.start));
        let before = texts.iter().take(end).rev();
        let near = before.take_while(move |text| text.span.file == place.file && text.reach >= place.end);
        let around = near.filter(move |text| text.span.contains(place)).map(|text| Subject::Text(text.span));
        around.chain([Subject::File(place.file)]).flat_map(|subject| self.about(subject))
    }

    fn sorted_texts(&self) -> Vec<SortedText> {
        let mut texts = Vec::new();
        for subject in self.by_subject.keys() {
            if let Subject::Text(span) = *subject {
                texts.push(SortedText { span, reach: span.end });
            }
        }
        texts.order_by_key(|text| text.span);

        let mut last: Option<(FileId, u32)> = None;
        for text in &mut texts {
            if let Some((_, reach)) = last.filter(|(file, _)| *file == text.span.file) {
                text.reach = text.reach.max(reach);
            }
            last = Some((text.span.file, text.reach));
        }
        texts
    }
}
