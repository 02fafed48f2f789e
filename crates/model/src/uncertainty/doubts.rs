//! *Doubts*: the reasons why what runs may differ from the files. All doubts of a run are recorded here. A doubt can drop or lower a
//! finding, or make the result of a cluster check "not known".

use std::sync::OnceLock;

use crate::kafka::node::Node;
use crate::table::{ClusterRef, DeploymentRef, NodeRef};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};

/// The Kafka keys that decide whether nodes form a working cluster, such as their ids, roles and listeners.
pub const CLUSTER_CRITICAL_KEYS: [&str; 11] = [
    "broker.id",
    "cluster.id",
    "controller.listener.names",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "inter.broker.listener.name",
    "listeners",
    "message.max.bytes",
    "node.id",
    "process.roles",
    "security.inter.broker.protocol",
];

/// One reason why what runs may differ from the files.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Doubt {
    /// What is in doubt.
    pub about: DoubtedClaim,
    /// The key, name, port or path in doubt; `None` if it may be any. Output shows the subject, so it is never the value of a setting.
    pub subject: Option<String>,
    /// The name of the workload in doubt, or of the file of a node; `None` if it may be any.
    pub workload: Option<String>,
    /// What raises the doubt, which also decides how likely a difference is.
    pub cause: DoubtCause,
    /// The location of the evidence; `None` for an assumption.
    pub place: Option<Span>,
    /// The project that the doubt is limited to. Stages share their lines, but not their commands.
    pub project: Option<DeploymentRef>,
}

impl Doubt {
    /// Creates a doubt about an assumption of loading. `text` explains the assumption to the user.
    pub fn assumed(about: DoubtedClaim, text: impl Into<String>) -> Doubt {
        Doubt {
            about,
            subject: None,
            workload: None,
            cause: DoubtCause::Assumption(text.into()),
            place: None,
            project: None,
        }
    }

    /// The aspect that may differ and the place that shows it. `None` for a doubt about something else, or without a place.
    pub fn evidence(&self) -> Option<(DoubtAspect, Span)> {
        let DoubtedClaim::Aspect(aspect) = self.about else { return None };
        Some((aspect, self.place?))
    }

    /// Whether another text may take the place of the doubt's target.
    pub fn may_replace_text(&self) -> bool {
        matches!(self.about, DoubtedClaim::AsWritten | DoubtedClaim::ReplacedValueIsUsed)
    }

    /// Whether the doubt may concern `node`, given the project that the doubt is limited to.
    pub fn is_for(&self, node: &Node) -> bool {
        self.project.is_none_or(|project| node.process.is_none_or(|at| at.deployment == project))
    }

    /// Limits the doubt to one subject, if that is known.
    pub fn with_subject(self, subject: Option<&str>) -> Doubt {
        Doubt { subject: subject.map(str::to_owned), ..self }
    }

    /// Limits the doubt to one workload, if that is known.
    pub fn with_workload(self, name: Option<&str>) -> Doubt {
        Doubt { workload: name.map(str::to_owned), ..self }
    }
}

/// What raises a doubt.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum DoubtCause {
    /// A command whose meaning is known, such as `kubectl scale`.
    Command,
    /// An overlay that was not applied.
    Overlay,
    /// Source code or a template that was not followed.
    Code,
    /// A command or a task that changes a node, with an unknown result.
    Edit,
    /// A file for a tool that has no reader, such as Terraform.
    OtherTool,
    /// Another value for a variable that the files use.
    Variable,
    /// A file that is reported as not read.
    Unread,
    /// A workload or a file with one copy on each machine.
    EachMachine,
    /// A value that each pod or container works out for itself.
    Computed,
    /// A resource whose cluster has nodes at other sites.
    OtherSites,
    /// A firewall of a machine or of a cloud.
    Firewall,
    /// A policy of a network plugin or a service mesh.
    Policy,
    /// Loading has chosen one interpretation. The text says which, and how to settle the question: `kraftlint assumes that …`.
    Assumption(String),
}

impl DoubtCause {
    /// A doubt about any subject of this aspect.
    pub fn may_change(self, aspect: DoubtAspect, place: Span) -> Doubt {
        Doubt {
            about: DoubtedClaim::Aspect(aspect),
            subject: None,
            workload: None,
            cause: self,
            place: Some(place),
            project: None,
        }
    }

    /// A doubt about one setting.
    pub fn may_set(self, key: &str, place: Span) -> Doubt {
        self.may_change(DoubtAspect::Settings, place).with_subject(Some(key))
    }

    /// Whether a change is so likely that rules drop the findings which it would make false. Such doubts are about deployments.
    pub fn is_likely(&self) -> bool {
        matches!(self, DoubtCause::Command | DoubtCause::Overlay | DoubtCause::Code)
    }
}

/// A claim that findings may depend on, and that may be false.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum DoubtedClaim {
    /// The files show this aspect as it is at run time.
    Aspect(DoubtAspect),
    /// The node is in one cluster with the other nodes.
    OneCluster,
    /// The parts of a cluster belong together. See [`super::guessed_joins`].
    JoinedByVoter,
    /// The client or topic belongs to the cluster that it is compared with. A subject is the default host of a script.
    BelongsToCluster,
    /// The doubt's target is deployed with these files, in the order in which they were read.
    Merged(Vec<FileId>),
    /// The doubt's target takes effect as it is written: the command runs, or the value is final.
    AsWritten,
    /// Someone uses this value, although each known command replaces it.
    ReplacedValueIsUsed,
    /// The node gets the files that it was loaded with. The files are certainly meant for some node.
    NodeGetsFiles,
    /// An excerpt of a property file next to containers has all settings of a node. Findings that span several files do not depend on
    /// this claim.
    ExcerptIsComplete,
    /// A node runs with this property file. See [`crate::files::possibly_unused`].
    InUse,
    /// The program has no other settings.
    AllSettings(DoubtedProgram),
    /// The input has the node's whole file, which is likely.
    WholeFile(NodeRef),
    /// The cluster has no other brokers.
    AllNodes {
        /// All nodes are combined, or all are pods. Such a cluster rarely has more brokers.
        is_likely: bool,
    },
    /// The node's image is built from the Dockerfile that copies its property file.
    BuiltByHand,
}

/// The aspect of a deployment that may differ from the files. The aspect decides what the subject of a doubt is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DoubtAspect {
    /// How many instances run.
    Count,
    /// Which host names exist. The subject is a name.
    Names,
    /// Which ports lead somewhere. The subject is a port.
    Ports,
    /// Who may use a file. The subject is a path.
    Owners,
    /// Which files may be executed. The subject is a path.
    Modes,
    /// Which settings a program gets. The subject is a key.
    Settings,
    /// Which files exist, and what is in them. The subject is a path.
    Files,
    /// Which topics exist. The subject is a topic.
    Topics,
    /// Which users exist, and what they may do. The subject is a user.
    Rights,
}

impl DoubtAspect {
    /// The name used in output.
    pub fn name(self) -> &'static str {
        match self {
            DoubtAspect::Count => "count",
            DoubtAspect::Names => "names",
            DoubtAspect::Ports => "ports",
            DoubtAspect::Owners => "owners",
            DoubtAspect::Modes => "modes",
            DoubtAspect::Settings => "settings",
            DoubtAspect::Files => "files",
            DoubtAspect::Topics => "topics",
            DoubtAspect::Rights => "rights",
        }
    }
}

/// A program that has settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DoubtedProgram {
    /// A broker or controller.
    Node(NodeRef),
    /// A client, by its index in `Model::clients`.
    Client(usize),
    /// A known program that connects to the brokers, by its index in `Model::neighbours`.
    Neighbour(usize),
}

/// What a doubt concerns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum DoubtTarget {
    /// A whole cluster.
    Cluster(ClusterRef),
    /// All that a deployment runs.
    Deployment(DeploymentRef),
    /// One node.
    Node(NodeRef),
    /// A whole file.
    File(FileId),
    /// A value or a command.
    Text(Span),
}

/// All doubts of a run, by their targets.
#[derive(Debug, Default)]
pub struct Doubts {
    /// The doubts, grouped by the call that added them. All doubts of a group have the same targets.
    groups: Vec<Vec<Doubt>>,
    /// For each target, the indexes into `groups`.
    by_target: HashMap<DoubtTarget, Vec<usize>>,
    /// Whether [`Doubt::may_replace_text`] is true for any doubt that has a target.
    may_replace_text: bool,
    /// An index of the [`DoubtTarget::Text`] targets, sorted by span. Built on first use, and cleared when doubts are added.
    texts: OnceLock<Vec<SortedText>>,
}

impl Doubts {
    /// Records a doubt about these targets.
    pub fn add(&mut self, doubt: Doubt, targets: impl IntoIterator<Item = DoubtTarget>) {
        self.add_all(vec![doubt], targets);
    }

    /// Records several doubts that have the same targets.
    pub fn add_all(&mut self, doubts: Vec<Doubt>, targets: impl IntoIterator<Item = DoubtTarget>) {
        let may_replace_text = doubts.iter().any(Doubt::may_replace_text);
        for target in targets {
            self.by_target.entry(target).or_default().push(self.groups.len());
            self.may_replace_text |= may_replace_text;
        }
        self.groups.push(doubts);
        self.texts.take();
    }

    /// The doubts about exactly this target.
    pub fn about(&self, target: DoubtTarget) -> impl Iterator<Item = &Doubt> {
        self.by_target.get(&target).into_iter().flatten().filter_map(|at| self.groups.get(*at)).flatten()
    }

    /// Whether [`Doubt::may_replace_text`] is true for any doubt that has a target.
    pub fn may_replace_text(&self) -> bool {
        self.may_replace_text
    }

    /// The doubts about any text that contains `place`, followed by the doubts about its file.
    pub fn at(&self, place: Span) -> impl Iterator<Item = &Doubt> {
        let texts = self.texts.get_or_init(|| self.sorted_texts());
        let end =
            texts.partition_point(|text| (text.span.file, text.span.start) <= (place.file, place.start));
        let before = texts.iter().take(end).rev();
        // Once `max_end` is before the end of `place`, no earlier span can contain it.
        let candidates =
            before.take_while(move |text| text.span.file == place.file && text.max_end >= place.end);
        let containing =
            candidates.filter(move |text| text.span.contains(place)).map(|text| DoubtTarget::Text(text.span));
        containing.chain([DoubtTarget::File(place.file)]).flat_map(|target| self.about(target))
    }

    fn sorted_texts(&self) -> Vec<SortedText> {
        let mut texts = Vec::new();
        for target in self.by_target.keys() {
            if let DoubtTarget::Text(span) = *target {
                texts.push(SortedText { span, max_end: span.end });
            }
        }
        texts.order_by_key(|text| text.span);

        for texts_of_file in texts.chunk_by_mut(|a, b| a.span.file == b.span.file) {
            let mut max_end = 0;
            for text in texts_of_file {
                max_end = text.span.end.max(max_end);
                text.max_end = max_end;
            }
        }
        texts
    }
}

/// An entry in the index of texts that are in doubt.
#[derive(Debug)]
struct SortedText {
    span: Span,
    /// The largest end offset of this span and of the spans before it in the same file.
    max_end: u32,
}
