//! The result of a run as plain data, for the output formats.

pub use crate::base::answer::{Answer, FoundingCheck, Status};
use crate::base::diagnostic::deletion::EARLIER_FILE_SUFFIX;
use crate::base::diagnostic::{Code, Diagnostic, Severity};
pub use crate::base::forecast::{ClusterFate, FateReason, Forecast};
pub use crate::base::verdict::{ClusterVerdict, Formation, Forms, Obstacle};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::uncertainty::doubts::Doubt;
use kraftlint_model::{ClusterRef, Model, Table};
use kraftlint_reading::source::{Sources, Span};

/// The result of a run: the findings, the files that they point into, and the clusters.
#[derive(Debug, Default)]
pub struct Report {
    /// Every file that was read.
    pub sources: Sources,
    /// The clusters, in order of their first file. An entry without nodes has the clients that do not belong to
    /// any cluster.
    pub clusters: Table<ClusterRef, Cluster>,
    /// The findings, in the order that all outputs use.
    pub diagnostics: Vec<Diagnostic>,
    /// The findings of KL903, about input that was not read completely. They stay in this list even if a baseline or
    /// `--since` hides them.
    pub unread: Vec<Diagnostic>,
    /// The number of suppressed findings, by reason.
    pub suppressed: Suppressed,
    /// How each file was used, by path.
    pub files: Vec<FileNote>,
    /// The model that the report is based on. `kraftlint::lint` sets it; the engine returns the model separately and
    /// leaves this `None`.
    pub model: Option<Box<Model>>,
}

impl Report {
    /// Returns the number of findings with `severity`.
    pub fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|finding| finding.severity == severity).count()
    }

    /// Returns the number of clusters with nodes.
    pub fn cluster_count(&self) -> usize {
        self.clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).count()
    }

    /// Returns the number of nodes in all clusters.
    pub fn node_count(&self) -> usize {
        self.clusters.iter().map(|cluster| cluster.nodes.len()).sum()
    }

    /// Returns the nodes of all clusters.
    pub fn nodes(&self) -> impl Iterator<Item = &Node> + Clone {
        self.clusters.iter().flat_map(|cluster| &cluster.nodes)
    }

    /// Returns the number of clients in all clusters.
    pub fn client_count(&self) -> usize {
        self.clusters.iter().map(|cluster| cluster.clients.len()).sum()
    }

    /// Returns `true` if no Kafka configuration was found that could be checked.
    pub fn nothing_found(&self) -> bool {
        // A node that only exists with the values of an example was not compared in a plan.
        let is_unread = |finding: &Diagnostic| {
            finding.needs_example || (finding.code == Code::KL903 && finding.severity == Severity::Info)
        };
        // A change that deletes the only cluster leaves no nodes, and no finding if the deletion is accepted. It was
        // still checked, as a file of the earlier revision among the sources shows.
        let has_deletion =
            || self.sources.ids().any(|id| self.sources.name(id).ends_with(EARLIER_FILE_SUFFIX));
        self.node_count() == 0
            && self.client_count() == 0
            && self.diagnostics.iter().all(is_unread)
            && !has_deletion()
    }
}

/// The number of findings that were suppressed although their rules are enabled.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct Suppressed {
    /// Findings that an ignore comment hides.
    pub by_comments: usize,
    /// Findings that are in the baseline.
    pub by_baseline: usize,
    /// Findings that were already present at the revision of `--since`.
    pub not_new: usize,
}

impl Suppressed {
    /// Returns the number of findings that were suppressed for any reason.
    pub fn total(self) -> usize {
        self.by_comments + self.by_baseline + self.not_new
    }
}

/// One cluster.
#[derive(Debug, Default, Clone)]
pub struct Cluster {
    /// The name of the cluster, which is unique in the report.
    pub name: String,
    /// Whether the user has chosen the name.
    pub is_named: bool,
    /// A description of the stage, if the nodes can be started in several ways, such as with different Compose
    /// overlays.
    pub stage: Option<String>,
    /// The Ansible inventory that lists its hosts.
    pub inventory: Option<Span>,
    /// Whether all its nodes are in test data, so that nobody deploys it.
    pub is_test_data: bool,
    /// Whether every voter has a node in the files.
    pub complete: bool,
    /// Why these nodes are one cluster.
    pub evidence: Vec<String>,
    /// The cluster's nodes, by name.
    pub nodes: Vec<Node>,
    /// Where each node is defined.
    pub node_places: Vec<Span>,
    /// Whether the nodes are services, pods or hosts that the user has named, as opposed to bare property files.
    pub has_named_nodes: bool,
    /// The cluster's clients, by name.
    pub clients: Vec<Client>,
    /// The scripts and containers that run a tool against the cluster. Only set from `Detail::Settings` on.
    pub tools: Vec<Tool>,
    /// The results of the six checks (see [`FoundingCheck`]); empty if the cluster has no nodes.
    pub answers: Vec<Answer>,
    /// Whether the cluster forms; `None` if it has no nodes.
    pub formation: Option<Formation>,
    /// The details behind `formation`, for the summary; `None` if it has no nodes.
    pub forecast: Option<Forecast>,
    /// How many nodes may fail once the cluster has formed; `None` if some nodes are unknown. Only set from
    /// `Detail::Settings` on.
    pub tolerance: Option<Tolerance>,
    /// The reasons why the running nodes and clients may differ from the files, ordered by location. Only set from
    /// `Detail::Settings` on.
    pub doubts: Vec<Doubt>,
}

impl Cluster {
    /// Returns `true` if a voter has no node in the files. Returns `false` if the files do not show the voters, or if
    /// the brokers use ZooKeeper.
    pub fn lacks_nodes(&self) -> bool {
        let are_voters_unknown =
            |answer: &Answer| answer.check == FoundingCheck::Voters && answer.status == Status::Unknown;
        // Under an operator such as Strimzi, no node lists the voters, but the check of the voters still knows them.
        let hides_voters = self.nodes.iter().all(|node| node.voters.is_none())
            && self.answers.iter().any(are_voters_unknown);
        self.may_lack_nodes() && !hides_voters
    }

    /// Returns `true` if a voter has no node in the files, or if the files do not show whether one is missing. Returns
    /// `false` if no node has a role, as with ZooKeeper.
    pub fn may_lack_nodes(&self) -> bool {
        !self.complete && !self.nodes.iter().all(|node| node.roles.as_ref().is_some_and(Vec::is_empty))
    }

    /// Returns the Kafka releases that any of the nodes may run.
    pub fn versions(&self) -> VersionSet {
        self.nodes.iter().fold(VersionSet::NONE, |all, node| all.or(node.versions))
    }

    /// Replaces each span that the cluster's summary shows with the result of `map_span`.
    pub fn move_places(&mut self, map_span: &dyn Fn(Span) -> Span) {
        let answer_spans = self.answers.iter_mut().flat_map(|answer| &mut answer.span);
        for span in answer_spans.chain(&mut self.node_places).chain(&mut self.inventory) {
            *span = map_span(*span);
        }
        if let Some(forecast) = &mut self.forecast {
            forecast.move_places(map_span);
        }
    }
}

/// A script or a container that runs tools, such as `kafka-topics`.
#[derive(Debug, Clone)]
pub struct Tool {
    /// The name of the script or container.
    pub name: String,
    /// The tool's connections, without duplicates.
    pub connections: Vec<Connection>,
}

/// How many nodes of a cluster may fail before something stops.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tolerance {
    /// The number of nodes.
    pub nodes: usize,
    /// The number of controllers.
    pub controllers: usize,
    /// How many controllers may fail while the quorum keeps working.
    pub controllers_may_fail: usize,
    /// The controllers that only vote once `add-controller` has run for them.
    pub observers: Vec<String>,
    /// The number of brokers.
    pub brokers: usize,
    /// For each use of the cluster, how many brokers may fail while it keeps working.
    pub brokers_may_fail: Vec<MayFail>,
    /// Sentences about what still works if nodes fail. They may contain marked node names.
    pub sentences: Vec<String>,
}

/// How many brokers may fail while one use of the cluster keeps working.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MayFail {
    /// The use: `consumer groups`, `topic orders`.
    pub what: String,
    /// The number of brokers that may fail.
    pub number: usize,
}

/// Whether a Kafka release accepts a node's configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Config {
    /// Kafka's configuration class accepts it.
    Accepted,
    /// Kafka's configuration class rejects it.
    Refused,
    /// The files do not show enough to decide.
    #[default]
    Unknown,
}

impl Config {
    /// Returns the name used in JSON.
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
    /// The name of the node, which is unique in the report: `host1/kafka`.
    pub name: String,
    /// `node.id`.
    pub id: Option<i64>,
    /// `process.roles`.
    pub roles: Option<Vec<String>>,
    /// The name of the node's host; `None` if the files do not show it. The services of one Compose project share a
    /// host.
    pub host: Option<String>,
    /// The releases that it may run; empty for a Kafka before 3.0.
    pub versions: VersionSet,
    /// The evidence that narrowed down `versions`.
    pub releases_from: Vec<Evidence>,
    /// The image family.
    pub image: Option<String>,
    /// The location of the image's name, if kraftlint does not know the image.
    pub unknown_image: Option<Span>,
    /// The files that configure it.
    pub files: Vec<String>,
    /// The node's cluster id, if a file contains it.
    pub cluster_id: Option<String>,
    /// What supplies the cluster id, and where. Only set from `Detail::Settings` on.
    pub cluster_id_origin: Option<(&'static str, Span)>,
    /// `listeners`.
    pub listeners: Option<Vec<String>>,
    /// `controller.quorum.voters`.
    pub voters: Option<Vec<String>>,
    /// Whether the node starts, across all releases that it may run.
    pub starts: Option<bool>,
    /// The verdict of Kafka's configuration class, for all releases that it may run.
    pub config: Config,
    /// `starts` and `config` for each single release.
    pub verdicts: Vec<Verdict>,
    /// The effective settings, if [`Detail`](crate::settings::Detail) asks for them.
    pub settings: Vec<Setting>,
    /// The connections to other nodes, and the connection of the health check. Only set together with `settings`.
    pub connections: Vec<Connection>,
}

/// Evidence in the files for the Kafka release that a node runs.
#[derive(Debug, Clone)]
pub struct Evidence {
    /// `option`, `tag`, `dockerfile`, `path`, `image`, `setting` or `cluster`.
    pub kind: &'static str,
    /// The text of the evidence: a tag, a path, a key or another node.
    pub text: String,
    /// The location of the evidence; `None` for a command-line option.
    pub span: Option<Span>,
    /// The remaining releases; empty for a Kafka before 3.0.
    pub versions: VersionSet,
}

/// The verdict of one release on a node.
#[derive(Debug, Clone)]
pub struct Verdict {
    /// The release.
    pub version: &'static str,
    /// Whether the node starts; `None` if that is unknown.
    pub starts: Option<bool>,
    /// The verdict of the configuration class.
    pub config: Config,
}

/// One effective setting.
#[derive(Debug, Clone)]
pub struct Setting {
    /// The Kafka key; masked if it is a part of a secret.
    pub key: String,
    /// The value, with `${…}` for each unknown part. Secrets are not masked: mask it before you print it.
    pub value: String,
    /// `environment`, `env_file`, `file`, `override`, `image`, `operator` or `default`.
    pub origin: &'static str,
    /// The bytes of the value; `None` if it is not in a file.
    pub span: Option<Span>,
    /// The locations of the values that this setting overrides, nearest first.
    pub overrides: Vec<Span>,
}

/// One client.
#[derive(Debug, Clone)]
pub struct Client {
    /// The name of the client, which is unique in the report.
    pub name: String,
    /// `producer`, `consumer`, `admin` or `service`.
    pub kind: &'static str,
    /// The files that configure it.
    pub files: Vec<String>,
    /// The releases that it may run; empty if there is no evidence.
    pub versions: VersionSet,
    /// Whether the client's constructor accepts the configuration, across all releases that it may run.
    pub starts: Option<bool>,
    /// The name of each single release, with `starts` for that release.
    pub verdicts: Vec<(&'static str, Option<bool>)>,
    /// The connections to the client's bootstrap servers.
    pub connections: Vec<Connection>,
}

/// An address to which a client or node connects, and what answers there.
#[derive(Debug, Clone)]
pub struct Connection {
    /// The address that the caller connects to.
    pub asked: String,
    /// The location of the address.
    pub span: Span,
    /// The node and the listener that answer; `None` if none does or the files do not say.
    pub answer: Option<(String, String)>,
    /// The listener's protocol.
    pub protocol: Option<String>,
    /// The addresses that the brokers advertise for this listener, to which the client connects next.
    pub sent_to: Vec<String>,
    /// Why a node connects: `quorum`, `replication` or `health check`.
    pub purpose: Option<&'static str>,
    /// The protocol that the caller speaks, if that is known.
    pub speaks: Option<String>,
    /// The SASL mechanism with which the caller authenticates.
    pub mechanism: Option<String>,
    /// The user as which the caller authenticates.
    pub user: Option<String>,
}
