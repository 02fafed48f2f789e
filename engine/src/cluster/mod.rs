//! The cluster model: nodes with their effective settings, clients, topics, and which of them belong together.
//!
//! [`load`] builds it from everything below the roots. The rules use it to decide what is wrong.

mod absent;
mod addresses;
mod ansible;
mod assign;
mod binding;
mod broker_addresses;
mod built_from;
mod built_in;
mod claim;
mod client;
mod cloud_init;
mod code;
mod code_comments;
mod code_settings;
mod commands;
mod config_maps;
mod connectors;
mod copies;
mod defaults;
mod docker_run;
mod dockerfiles;
mod edited;
mod embedded;
mod entry;
mod evidence;
mod exec;
mod folders;
mod framework;
mod gitlab;
mod grouping;
mod host_mounts;
mod inline_programs;
mod installs;
mod jaas_file;
mod kubernetes;
mod kustomize;
mod leftovers;
mod libraries;
mod line_ends;
mod load;
mod login;
mod lone_dockerfiles;
mod lookalikes;
mod manifests;
mod members;
mod mentions;
mod migrations;
mod misread;
mod mounted_settings;
pub(crate) mod naming;
mod neighbour;
mod network_policies;
mod node;
mod on_host;
mod other_commands;
mod own_container;
mod owner;
mod place;
mod pod_commands;
mod pod_volumes;
mod probes;
mod program;
mod program_files;
mod property_files;
mod property_sources;
mod proxies;
mod reader;
mod references;
mod reporters;
mod scopes;
mod scrapes;
mod script_programs;
mod script_tools;
mod scripts;
mod selectors;
mod service;
mod service_links;
mod silence;
mod spring_code;
mod spring_topics;
mod stack;
mod standalone;
mod starts;
mod strays;
mod strimzi;
mod strimzi_clients;
mod strimzi_connect;
mod table;
mod templates;
mod tool_settings;
pub(crate) mod unread;
mod unread_files;
mod unseen;
mod witness;
mod workflows;
mod yaml_fields;

use crate::file_note::FileNote;
use crate::image::dockerfile::Built;
use crate::script::{Certificate, Format, Request, ScramUser};
use reading::compose::{Gap, Problem, Project};
use reading::hash::{HashMap, HashSet};
use reading::properties::Properties;
use reading::source::{FileId, Sources, Span};
use reading::text::Text;

pub use crate::image::MissingId;
pub use crate::kafka::cluster_id::{ClusterId, IdSource, IdValue};
pub use crate::kafka::setting::{KafkaSettings, Origin, Setting};
pub use absent::{Absent, start_scripts};
pub use client::{Client, ClientKind, Runner, Tool, Topic};
pub use connectors::{Connector, OldSetting, has_own_clients};
pub use copies::names_host;
pub use entry::Entry;
pub use jaas_file::JaasFile;
pub use kubernetes::{POD_LABELS, Pod, PodService, StatefulSet};
pub use libraries::UsedLibrary;
pub use line_ends::Saved;
pub use load::load;
pub use login::{Answer, Login, Misfit, Module, OwnLogin, Refusal};
pub use misread::{ForeignSetting, Misnamed};
pub use neighbour::{Link, Neighbour};
pub use network_policies::{Labels, NetworkPolicy};
pub use node::{AdvertisedListener, InterBroker, Lookup, Meta, Node};
pub use place::{Resolved, Through, is_local};
pub use pod_volumes::{Claim, PodVolume};
pub use probes::{Action, Probe};
pub use proxies::may_be_proxy;
pub use scrapes::Scrape;
pub use service_links::{ServiceLink, ServicePort};
pub use spring_code::SpringListener;
pub use spring_topics::TopicMaker;
pub use stack::Stack;
pub use strimzi::{Managed, Operated, OperatedListener, Pool, is_dropped};
pub use strimzi_clients::{OperatedClient, Resource};
pub use strimzi_connect::{OperatedConnector, OperatedMirror, OperatedWorker};
pub use table::{ClusterRef, NodeRef, ProjectRef, Ref, ServiceRef, Table};
pub use unseen::Unseen;
pub use witness::{Evidence, Witness};

/// What [`load`] finds below the roots.
#[derive(Debug)]
pub struct Loaded {
    /// Every file that was read.
    pub sources: Sources,
    /// How each file was used.
    pub notes: Vec<FileNote>,
    /// What they define.
    pub model: Model,
    /// Which nodes, clients and topics belong together.
    pub clusters: Clusters,
}

/// What the files below the roots define. The clusters are apart from it, so that not everything that sees the model can compare them.
#[derive(Debug, Default)]
pub struct Model {
    /// The Compose projects.
    pub projects: Table<ProjectRef, Project>,
    /// Property files with Kafka configuration, for rules that check their text.
    pub documents: Vec<Document>,
    /// Every node.
    pub nodes: Table<NodeRef, Node>,
    /// The pods of Kubernetes manifests with a node.
    pub pods: Vec<Pod>,
    /// The clusters that Strimzi runs.
    pub operated: Vec<Operated>,
    /// The programs that connect to them.
    pub operated_clients: Vec<OperatedClient>,
    /// The Connect workers that Strimzi runs.
    pub operated_workers: Vec<OperatedWorker>,
    /// Their connectors.
    pub operated_connectors: Vec<OperatedConnector>,
    /// The MirrorMakers that Strimzi runs.
    pub operated_mirrors: Vec<OperatedMirror>,
    /// The node pools of its clusters.
    pub pools: Vec<Pool>,
    /// The topics and users that Strimzi creates.
    pub managed: Vec<Managed>,
    /// Containers in Kubernetes that do not start because of the name of a Service.
    pub service_links: Vec<ServiceLink>,
    /// The ports of Kubernetes' Services that lead to nodes.
    pub service_ports: Vec<ServicePort>,
    /// The names of all Services in manifests.
    pub service_names: HashSet<String>,
    /// The labels that pods have in any manifest.
    pub pod_labels: HashSet<(String, String)>,
    /// The pods that have no node.
    program_pods: HashMap<ServiceRef, Pod>,
    /// A broker among the pods in each folder or below it. Empty until someone asks.
    broker_pods: std::sync::OnceLock<HashMap<String, NodeRef>>,
    /// The NetworkPolicies of each setup.
    network_policies: HashMap<String, Vec<NetworkPolicy>>,
    /// Services that only hold what several nodes have in common.
    pub stray_templates: Vec<ServiceRef>,
    /// Every client.
    pub clients: Vec<Client>,
    /// Every known program beside the brokers.
    pub neighbours: Vec<Neighbour>,
    /// The addresses from which programs collect metrics.
    pub scrapes: Vec<Scrape>,
    /// The connectors that Connect workers run.
    pub connectors: Vec<Connector>,
    /// The requests that create them, each with the container that sends it, if one does.
    pub requests: Vec<(Option<ServiceRef>, Request)>,
    /// The JSON files with these connectors.
    pub connector_files: Vec<FileId>,
    /// Settings of these connectors with old names.
    pub old_settings: Vec<OldSetting>,
    /// Variables that programs read under another name.
    pub misnamed: Vec<Misnamed>,
    /// Listeners in the code of Spring applications that may lack a setting.
    pub spring_listeners: Vec<SpringListener>,
    /// The classes of serializers in Spring applications that need a schema registry and are given none.
    pub without_registry: Vec<Text>,
    /// Settings in code that belong to another client.
    pub foreign_settings: Vec<ForeignSetting>,
    /// Spring applications whose code defines topics.
    pub topic_makers: Vec<TopicMaker>,
    /// The addresses of Schema Registry in the images of applications, each with its key.
    pub built_in_urls: Vec<(ServiceRef, Text, Text)>,
    /// Libraries of applications that Compose builds.
    pub libraries: Vec<UsedLibrary>,
    /// Every topic that a command creates.
    pub topics: Vec<Topic>,
    /// The Dockerfiles of tools and known programs. A node has its own.
    pub builds: Vec<(ServiceRef, Built)>,
    /// The containers that create topics and then end.
    pub jobs: Vec<ServiceRef>,
    /// The tools that containers run against a broker.
    pub tools: Vec<Tool>,
    /// The users for SCRAM that commands create.
    pub scram_users: Vec<ScramUser>,
    /// The names of nodes and services.
    places: place::Places,
    /// The nodes in each folder or below it. Empty until someone asks, when all nodes are there.
    setups: std::sync::OnceLock<HashMap<String, Vec<NodeRef>>>,
    /// Where the images of applications come from. Empty until someone asks.
    built_from: std::sync::OnceLock<built_from::BuiltFrom>,
    /// Problems in files that do not belong to any project.
    pub problems: Vec<Problem>,
    /// What looks like a deployment, but was not read.
    pub(crate) unread: Vec<unread::Unread>,
    /// Files that are referred to but missing, by path.
    pub absent: HashMap<String, Absent>,
    /// Host folders that nodes mount and that Docker has to create.
    pub absent_folders: HashSet<String>,
    /// The files in the host folders that nodes mount, if a node names files there, and in those of Connect workers.
    pub mounted_files: Vec<String>,
    /// Invisible characters that were removed from the variables of nodes, by node.
    pub unseen: Vec<Unseen>,
    /// The `--volume` options of the `docker run` in whose container a node with a property file runs.
    pub run_volumes: HashMap<NodeRef, Vec<Text>>,
    /// The certificates that scripts make.
    pub certificates: Vec<Certificate>,
    /// Scripts and systemd units with commands for Kafka.
    pub scripts: Vec<FileId>,
    /// All scripts, also those without such commands.
    pub all_scripts: Vec<FileId>,
    /// The files that are read as parts of systemd units.
    pub(crate) drop_ins: crate::script::DropIns,
    /// Those of them that nobody may execute.
    pub not_executable: HashSet<FileId>,
    /// A script deploys to Docker Swarm.
    deploys_stack: bool,
    /// Shell scripts saved with Windows line ends or encodings.
    pub windows_scripts: Vec<(FileId, Saved)>,
    /// Comments that may be for kraftlint, from all kinds of files.
    pub comments: Vec<Span>,
}

impl Model {
    /// Adds a node.
    fn add(&mut self, node: Node) -> NodeRef {
        let at = self.nodes.next();
        self.nodes.push(Node { at, ..node })
    }

    /// The files of all Compose projects.
    fn files_of_projects(&self) -> HashSet<FileId> {
        self.projects
            .iter()
            .filter(|project| !project.is_manifest)
            .flat_map(|project| project.files.iter().copied())
            .collect()
    }

    /// The node that `at` refers to.
    #[must_use]
    pub fn node(&self, at: NodeRef) -> Option<&Node> {
        self.nodes.get(at)
    }
}

/// The clusters of a run.
pub type Clusters = Table<ClusterRef, Cluster>;

/// The cluster of each node.
pub(crate) fn cluster_of(clusters: &Clusters, model: &Model) -> Table<NodeRef, Option<ClusterRef>> {
    let mut of: Table<_, _> = vec![None; model.nodes.len()].into();
    for (at, cluster) in clusters.entries() {
        for node in &cluster.nodes {
            if let Some(slot) = of.get_mut(*node) {
                *slot = Some(at);
            }
        }
    }
    of
}

/// A parsed property file.
#[derive(Debug)]
pub struct Document {
    /// The file.
    pub file: FileId,
    /// Its properties.
    pub properties: std::sync::Arc<Properties>,
    /// What it configures.
    pub kind: DocumentKind,
    /// The node that it configures, if any.
    pub node: Option<NodeRef>,
    /// The client that it configures, if any.
    pub client: Option<usize>,
}

/// What a property file configures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DocumentKind {
    /// A broker or controller.
    Server,
    /// A client.
    Client(ClientKind),
    /// A formatted log directory.
    Meta,
}

/// Nodes that belong together, and what belongs to them. Clients and topics are indexes into the [`Model`].
#[derive(Debug, Default, Clone)]
pub struct Cluster {
    /// Unique in the run.
    pub name: String,
    /// Does every voter have a node here?
    pub complete: bool,
    /// True if the user says that these are all of its nodes.
    pub declared: bool,
    /// Why these nodes are one cluster, for display.
    pub evidence: Vec<String>,
    /// Its nodes.
    pub nodes: Vec<NodeRef>,
    /// Its clients.
    pub clients: Vec<usize>,
    /// Clients of other clusters that have a setting for this one, too: the client, and the place in its `bootstrap`.
    pub guests: Vec<(usize, usize)>,
    /// The settings of its own clients that are for another cluster, in the same form.
    pub elsewhere: Vec<((usize, usize), ClusterRef)>,
    /// The programs beside its brokers.
    pub neighbours: Vec<usize>,
    /// Its topics.
    pub topics: Vec<usize>,
    /// The tools that containers run against it.
    pub tools: Vec<usize>,
    /// Cluster ids in commands and files for this cluster that do not name a node.
    pub ids: Vec<ClusterId>,
    /// Format commands for this cluster that do not name a node.
    pub formats: Vec<Format>,
}

/// A value that is not in any file: settings that an image or Kafka adds are shown at `anchor`.
pub(crate) fn given(value: &str, anchor: Span) -> Text {
    Text::decoded(value, anchor)
}

/// Why more settings may exist.
pub(crate) fn gap(span: Span, why: impl Into<String>) -> Gap {
    Gap { span, why: why.into() }
}
