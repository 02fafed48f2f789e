//! The result of a run as plain data, which is all that the output formats use.

pub use crate::base::answer::{Answer, FoundingCheck, Status};
use crate::base::diagnostic::deletion::EARLIER;
use crate::base::diagnostic::{Code, Diagnostic, Severity};
pub use crate::base::forecast::{ClusterFate, FateReason, Forecast};
pub use crate::base::verdict::{ClusterVerdict, Formation, Forms, Obstacle};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::uncertainty::doubts::Doubt;
use kraftlint_model::{ClusterRef, Model, Table};
use kraftlint_reading::source::{Sources, Span};

/// The result of [`crate::lint`].
#[derive(Debug, Default)]
pub struct Report {
    /// Every file that was read.
    pub sources: Sources,
    /// The clusters, in order of their first file. An entry without nodes has the clients that do not belong to
    /// any cluster.
    pub clusters: Table<ClusterRef, Cluster>,
    /// The findings, in the order that all outputs use.
    pub diagnostics: Vec<Diagnostic>,
    /// What was not read, or only in part: the findings of KL903. They stay here when a baseline or `--since` hides them.
    pub unread: Vec<Diagnostic>,
    /// The number of suppressed findings, by reason.
    pub suppressed: Suppressed,
    /// How each file was used, by path.
    pub files: Vec<FileNote>,
    /// The model behind all this, from `kraftlint::lint`. The engine leaves it out, and returns it beside the report.
    pub model: Option<Box<Model>>,
}

impl Report {
    /// The number of findings with `severity`.
    pub fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|d| d.severity == severity).count()
    }

    /// The number of clusters with nodes.
    pub fn cluster_count(&self) -> usize {
        self.clusters.iter().filter(|c| !c.nodes.is_empty()).count()
    }

    /// The number of nodes.
    pub fn node_count(&self) -> usize {
        self.clusters.iter().map(|c| c.nodes.len()).sum()
    }

    /// The nodes of all clusters.
    pub fn nodes(&self) -> impl Iterator<Item = &Node> + Clone {
        self.clusters.iter().flat_map(|cluster| &cluster.nodes)
    }

    /// The number of clients.
    pub fn client_count(&self) -> usize {
        self.clusters.iter().map(|c| c.clients.len()).sum()
    }

    /// True if there is no Kafka configuration that could be checked.
    pub fn nothing_found(&self) -> bool {
        let is_unread = |d: &Diagnostic| d.code == Code::KL903 && d.severity == Severity::Info;
        // A deletion was checked, even if it is accepted.
        let has_deletion = || self.sources.ids().any(|id| self.sources.name(id).ends_with(EARLIER));
        self.node_count() == 0
            && self.client_count() == 0
            && self.diagnostics.iter().all(is_unread)
            && !has_deletion()
    }
}

/// The number of findings that were suppressed although their rules are enabled.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct Suppressed {
    /// Ignored by a comment.
    pub by_comments: usize,
    /// Known in the baseline.
    pub by_baseline: usize,
    /// Already present at the revision of `--since`.
    pub not_new: usize,
}

impl Suppressed {
    /// The total.
    pub fn total(self) -> usize {
        self.by_comments + self.by_baseline + self.not_new
    }
}

/// One cluster.
#[derive(Debug, Default, Clone)]
pub struct Cluster {
    /// Unique in the report.
    pub name: String,
    /// Whether the user has chosen the name.
    pub is_named: bool,
    /// What its stage is made of, if its nodes are started in several ways.
    pub stage: Option<String>,
    /// The Ansible inventory that lists its hosts.
    pub inventory: Option<Span>,
    /// Whether all its nodes are in test data, so that nobody deploys it.
    pub is_test_data: bool,
    /// Does every voter have a node?
    pub complete: bool,
    /// Why these nodes are one cluster.
    pub evidence: Vec<String>,
    /// Its nodes, by name.
    pub nodes: Vec<Node>,
    /// Where each node is defined.
    pub node_places: Vec<Span>,
    /// Its nodes are services, pods or hosts, and not only files. So their names are the user's own.
    pub has_named_nodes: bool,
    /// Its clients, by name.
    pub clients: Vec<Client>,
    /// The scripts and containers that run a tool against it. Only for `show`.
    pub tools: Vec<Tool>,
    /// What the six founding checks say; empty if it has no nodes.
    pub answers: Vec<Answer>,
    /// Whether it forms; `None` if it has no nodes.
    pub formation: Option<Formation>,
    /// The details behind `formation`, for the summary; `None` if it has no nodes.
    pub forecast: Option<Forecast>,
    /// How many nodes may fail once it has formed; `None` if not all of them are known. Only for `show`.
    pub tolerance: Option<Tolerance>,
    /// Why the deployments of its nodes and clients may differ from the files, in the order of their places. Only for `show`.
    pub doubts: Vec<Doubt>,
}

impl Cluster {
    /// Is a voter missing? False if the files do not show the voters. Brokers for ZooKeeper have none.
    pub fn lacks_nodes(&self) -> bool {
        let is_open =
            |answer: &Answer| answer.check == FoundingCheck::Voters && answer.status == Status::Unknown;
        // An operator's voters are known, although no node lists them.
        let hides_voters =
            self.nodes.iter().all(|node| node.voters.is_none()) && self.answers.iter().any(is_open);
        self.may_lack_nodes() && !hides_voters
    }

    /// Is a voter missing, or do the files leave that open?
    pub fn may_lack_nodes(&self) -> bool {
        !self.complete && !self.nodes.iter().all(|node| node.roles.as_ref().is_some_and(Vec::is_empty))
    }

    /// Every release that one of its nodes may run.
    pub fn versions(&self) -> VersionSet {
        self.nodes.iter().fold(VersionSet::NONE, |all, n| all.or(n.versions))
    }

    /// Gives a `new` place to the spans that the cluster's summary shows.
    pub fn move_places(&mut self, new: &dyn Fn(Span) -> Span) {
        let of_answers = self.answers.iter_mut().flat_map(|answer| &mut answer.span);
        for span in of_answers.chain(&mut self.node_places).chain(&mut self.inventory) {
            *span = new(*span);
        }
        if let Some(forecast) = &mut self.forecast {
            forecast.move_places(new);
        }
    }
}

/// A script or a container that runs tools, such as `kafka-topics`.
#[derive(Debug, Clone)]
pub struct Tool {
    /// The name of the script or container.
    pub name: String,
    /// Its connections, each of them once.
    pub connections: Vec<Connection>,
}

/// How many nodes of a cluster may fail before something stops.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tolerance {
    /// The number of nodes.
    pub nodes: usize,
    /// The number of controllers.
    pub controllers: usize,
    /// As long as no more of them fail, the quorum works.
    pub controllers_may_fail: usize,
    /// The controllers that only vote once `add-controller` has run for them.
    pub observers: Vec<String>,
    /// The number of brokers.
    pub brokers: usize,
    /// For each use, as long as no more brokers fail, it works.
    pub brokers_may_fail: Vec<MayFail>,
    /// What still works if nodes fail, in sentences with mentions of nodes.
    pub sentences: Vec<String>,
}

/// What works as long as no more than this number of brokers fail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MayFail {
    /// The use: `consumer groups`, `topic orders`.
    pub what: String,
    /// The number of brokers.
    pub number: usize,
}

/// What a release does with a node's configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Config {
    /// Kafka's configuration class accepts it.
    Accepted,
    /// Kafka's configuration class rejects it.
    Refused,
    /// Undecided.
    #[default]
    Unknown,
}

impl Config {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Config::Accepted => "accepted",
            Config::Refused => "refused",
            Config::Unknown => "unknown",
        }
    }
}

/// One node. `None` means unknown; an empty list is known to be empty.
#[derive(Debug, Clone, Default)]
pub struct Node {
    /// Unique in the report: `host1/kafka`.
    pub name: String,
    /// `node.id`.
    pub id: Option<i64>,
    /// `process.roles`.
    pub roles: Option<Vec<String>>,
    /// What its host is called; `None` if the files do not show it. The services of one Compose project share a host.
    pub host: Option<String>,
    /// The releases that it may run; empty for a Kafka before 3.0.
    pub versions: VersionSet,
    /// The evidence for these releases; each piece narrowed them down.
    pub releases_from: Vec<Evidence>,
    /// The image family.
    pub image: Option<String>,
    /// The place of an image that kraftlint does not know.
    pub unknown_image: Option<Span>,
    /// The files that configure it.
    pub files: Vec<String>,
    /// Its cluster id, if a file contains it.
    pub cluster_id: Option<String>,
    /// What supplies the cluster id, and where. Only for `show`.
    pub cluster_id_origin: Option<(&'static str, Span)>,
    /// `listeners`.
    pub listeners: Option<Vec<String>>,
    /// `controller.quorum.voters`.
    pub voters: Option<Vec<String>>,
    /// Does it start? Covers all releases that it may run.
    pub starts: Option<bool>,
    /// The verdict of Kafka's configuration class, for all releases that it may run.
    pub config: Config,
    /// The same for each release.
    pub verdicts: Vec<Verdict>,
    /// The settings that its Kafka reads.
    pub settings: Vec<Setting>,
    /// Its connections to other nodes, and that of its health check; only with its settings.
    pub connections: Vec<Connection>,
}

/// Evidence in the files for the Kafka release that a node runs.
#[derive(Debug, Clone)]
pub struct Evidence {
    /// `option`, `tag`, `dockerfile`, `path`, `image`, `setting` or `cluster`.
    pub kind: &'static str,
    /// The text of the evidence: a tag, a path, a key or another node.
    pub text: String,
    /// Its place; `None` for the command line.
    pub span: Option<Span>,
    /// The remaining releases; empty for a Kafka before 3.0.
    pub versions: VersionSet,
}

/// The verdict of one release on a node.
#[derive(Debug, Clone)]
pub struct Verdict {
    /// The release.
    pub version: &'static str,
    /// Does the node start?
    pub starts: Option<bool>,
    /// The verdict of the configuration class.
    pub config: Config,
}

/// One effective setting.
#[derive(Debug, Clone)]
pub struct Setting {
    /// The Kafka key.
    pub key: String,
    /// The value; masked if it is secret, `${…}` if it is unknown.
    pub value: String,
    /// `environment`, `env_file`, `file`, `override`, `image` or `default`.
    pub origin: &'static str,
    /// The bytes of the value; `None` if it is not in a file.
    pub span: Option<Span>,
    /// The places of the values that it overrides, nearest first.
    pub overrides: Vec<Span>,
}

/// One client.
#[derive(Debug, Clone)]
pub struct Client {
    /// Unique in the report.
    pub name: String,
    /// `producer`, `consumer`, `admin` or `service`.
    pub kind: &'static str,
    /// The files that configure it.
    pub files: Vec<String>,
    /// The releases that it may run; empty if there is no evidence.
    pub versions: VersionSet,
    /// Does its constructor accept the configuration? Covers all releases that it may run.
    pub starts: Option<bool>,
    /// The same for each release.
    pub verdicts: Vec<(&'static str, Option<bool>)>,
    /// The brokers that it asks for.
    pub connections: Vec<Connection>,
}

/// An address to which a client or node connects, and what answers there.
#[derive(Debug, Clone)]
pub struct Connection {
    /// The address.
    pub asked: String,
    /// Its place.
    pub span: Span,
    /// The node and the listener that answer; `None` if none does or the files do not say.
    pub answer: Option<(String, String)>,
    /// The listener's protocol.
    pub protocol: Option<String>,
    /// The addresses that the brokers advertise for this listener, where the client goes on.
    pub sent_to: Vec<String>,
    /// Why a node asks: `quorum`, `replication` or `health check`.
    pub purpose: Option<&'static str>,
    /// The protocol that the caller speaks, if that is known.
    pub speaks: Option<String>,
    /// The SASL mechanism with which it logs in.
    pub mechanism: Option<String>,
    /// The user as which it logs in.
    pub user: Option<String>,
}
