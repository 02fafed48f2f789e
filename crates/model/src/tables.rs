//! [`Model`] and [`Cluster`], the top-level results of loading.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use crate::application::ForeignSetting;
use crate::applied::Applied;
use crate::built_from::BuiltFrom;
use crate::client::{Client, ClientKind, Tool, Topic};
use crate::connector::Connector;
use crate::deletions::Deletions;
use crate::deployment::Deployment;
use crate::file_note::FileNote;
use crate::finished::{Finished, View};
use crate::handling::Handling;
use crate::inferred::Inferred;
use crate::kubernetes::admission::Admission;
use crate::kubernetes::bitnami::BitnamiRelease;
use crate::kubernetes::resources::Index;
use crate::kubernetes::topic::TopicResource;
use crate::launch::Launch;
use crate::neighbour::Neighbour;
use crate::node::Node;
use crate::paths::Paths;
use crate::place::index::Places;
use crate::project_name::ProjectName;
use crate::scripted::Scripted;
use crate::scripts::Scripts;
use crate::stage::{Stage, Stages};
use crate::start_environment::StartEnvironment;
use crate::storage::partly_known::HoleSources;
use crate::strimzi_details::StrimziDetails;
use crate::table::{BootstrapRef, ClusterRef, DeploymentRef, NodeRef, ProcessRef, Table};
use crate::unknown_variable::UnknownVariable;
use crate::unread::Unread;
use knowledge::kafka::cluster_id::ClusterId;
use knowledge::script::{DynamicSetting, Format, ScramUser};
use reading::compose::Problem;
use reading::container::Gap;
use reading::hash::{HashMap, HashSet};
use reading::properties::Properties;
use reading::source::{FileId, Sources, Span};
use reading::text::Text;

/// The result of loading: the files, the model built from them, and its clusters.
#[derive(Debug)]
pub struct Loaded {
    /// Every file that was read.
    pub sources: Sources,
    /// How each file was used.
    pub notes: Vec<FileNote>,
    /// The comments that may contain instructions for kraftlint, such as `kraftlint: ignore`.
    pub comments: Vec<Span>,
    /// Everything that the files define.
    pub model: Model,
    /// Which nodes, clients and topics belong together.
    pub clusters: Clusters,
}

/// Everything that the checked files define: deployments, nodes, clients, topics and scripts.
///
/// The clusters are kept separately, in [`Loaded`], so that code which only gets the model cannot compare the nodes of a cluster.
#[derive(Debug, Default)]
pub struct Model {
    /// Every deployment, with the processes that it runs.
    pub deployments: Table<DeploymentRef, Deployment>,
    /// Deployments that represent the programs outside containers, so that doubts can refer to them. There is one for each
    /// [setup](Model::setup) with such doubts.
    pub hosts: HashMap<String, DeploymentRef>,
    /// The firewalls of the hosts of inventories, by machine.
    #[doc(hidden)]
    pub firewalls: HashMap<String, Vec<crate::firewall::former::Firewall>>,
    /// Property files with Kafka configuration, for rules that check their text.
    pub documents: Vec<Document>,
    /// Every Kafka node.
    pub nodes: Table<NodeRef, Node>,
    /// The side effects of deploying and starting each node.
    handling: HashMap<NodeRef, Handling>,
    /// The variables and profiles that each `docker compose up` passes to a project with nodes.
    start_environments: HashMap<DeploymentRef, Vec<StartEnvironment>>,
    /// The Compose variables without a known value, by the spans that use them for the ids or the voters of a node.
    unknown_variables: HashMap<Span, UnknownVariable>,
    /// What the holes in the data locations of nodes stand for. Only collected when two revisions are compared.
    #[doc(hidden)]
    pub hole_sources: HoleSources,
    /// Facts that the loader inferred but could not prove.
    pub(crate) inferred: Inferred,
    /// What the files saved from running nodes have added.
    finished: Finished,
    /// If there are files saved from running nodes: the models of the same paths in the other views. The checks take them out.
    views: Vec<(View, Loaded)>,
    /// See [`Loaded::counterpart`].
    counterpart: Option<Box<Loaded>>,
    /// The details of each Strimzi cluster, by its first node.
    strimzi_details: HashMap<NodeRef, StrimziDetails>,
    /// How the API server treats each Kubernetes deployment.
    pub(crate) admissions: HashMap<DeploymentRef, Admission>,
    /// An index of the Kubernetes resources by name. Built on first use.
    pub(crate) kubernetes: OnceLock<Index>,
    /// Everything that reaches the nodes, such as variables and files. Empty unless the model was loaded for a plan.
    #[doc(hidden)]
    pub inputs: crate::inputs::Inputs,
    /// The commands and controllers that apply manifests and charts to Kubernetes.
    applied: Applied,
    /// The Helm releases of Bitnami's Kafka chart.
    pub bitnami_releases: Vec<BitnamiRelease>,
    /// Further facts about the Helm charts that were rendered.
    #[doc(hidden)]
    pub chart_notes: crate::kubernetes::charts::ChartNotes,
    /// The manifests with a syntax error that show no sign of a node.
    #[doc(hidden)]
    pub broken_beside_nodes: HashSet<FileId>,
    /// The values in manifests that every overlay replaces.
    #[doc(hidden)]
    pub replaced_values: BTreeSet<Span>,
    /// The overlays, values files and inventories.
    pub variants: crate::variant::Variants,
    /// Every client.
    pub clients: Vec<Client>,
    /// Every known program that runs next to the brokers.
    pub neighbours: Vec<Neighbour>,
    /// The connectors that Connect workers run.
    pub connectors: Vec<Connector>,
    /// Settings that belong to another client library than the one that gets them. They are found in code and commands about which
    /// nothing else may be known.
    pub foreign_settings: Vec<ForeignSetting>,
    /// Every topic that a command creates.
    pub topics: Vec<Topic>,
    /// Every `KafkaTopic` resource.
    #[doc(hidden)]
    pub topic_resources: Vec<TopicResource>,
    /// The deletions that the user has accepted.
    #[doc(hidden)]
    pub deletions: Deletions,
    /// The Kafka tools, such as `kafka-topics`, that containers run against a broker.
    pub tools: Vec<Tool>,
    /// An index of the host names and addresses of nodes and services.
    pub places: Places,
    /// The nodes in each folder or below it. Built on first use, which must come after all nodes are added.
    pub(crate) setups: OnceLock<HashMap<String, Vec<NodeRef>>>,
    /// The folders from which the images of applications are built. Computed on first use.
    pub(crate) built_from: OnceLock<BuiltFrom>,
    /// The dynamic broker settings that commands store in clusters. Computed on first use.
    pub(crate) dynamic_settings: OnceLock<Vec<DynamicSetting>>,
    /// Problems in files that do not belong to any project.
    pub problems: Vec<Problem>,
    /// Mistakes in the files of Ansible, Helm and Kustomize.
    #[doc(hidden)]
    pub slips: Vec<crate::slip::Slips>,
    /// What looks like a deployment, but was not read.
    pub unread: Vec<Unread>,
    /// The size limits of producers that belong to no cluster.
    #[doc(hidden)]
    pub loose_limits: Vec<crate::unread::LooseLimit>,
    /// What readers skipped to stay within a limit. Users of the library find this in the report.
    #[doc(hidden)]
    pub left_out: Vec<reading::container::Gap>,
    /// What exists at the paths that deployments mount or include.
    pub paths: Paths,
    /// Shell scripts, systemd units and makefiles.
    pub scripts: Scripts,
    /// The saved output of Kafka's tools, one for each `--state`.
    #[doc(hidden)]
    pub states: Vec<crate::state::SavedState>,
}

impl Model {
    /// Adds a node, sets its [`Node::at`], and returns that reference.
    pub fn add(&mut self, node: Node) -> NodeRef {
        let at = self.nodes.next();
        self.nodes.push(Node { at, ..node })
    }

    /// The files of all deployments that are not on Kubernetes, such as Compose projects.
    pub fn files_of_deployments(&self) -> HashSet<FileId> {
        self.deployments
            .iter()
            .filter(|deployment| !deployment.is_kubernetes())
            .flat_map(|deployment| deployment.files.iter().copied())
            .collect()
    }

    /// The node that `at` refers to.
    pub fn node(&self, at: NodeRef) -> Option<&Node> {
        self.nodes.get(at)
    }
}

// A public field or method of `Model` would become part of the library's API, so these accessors are defined on the other types.
impl Inferred {
    /// The facts that the loader inferred for `model`.
    pub fn of(model: &Model) -> &Inferred {
        &model.inferred
    }

    /// Like [`Inferred::of`], but mutable.
    pub fn of_mut(model: &mut Model) -> &mut Inferred {
        &mut model.inferred
    }
}

impl Finished {
    /// What the files saved from running nodes have added to `model`.
    pub fn of(model: &Model) -> &Finished {
        &model.finished
    }

    /// Like [`Finished::of`], but mutable.
    pub fn of_mut(model: &mut Model) -> &mut Finished {
        &mut model.finished
    }
}

impl Loaded {
    /// If a missing `.env` has an example: the same files without its values if this model has them, and the other way round. The
    /// checks take it out.
    #[doc(hidden)]
    pub fn counterpart(&mut self) -> &mut Option<Box<Loaded>> {
        &mut self.model.counterpart
    }
}

impl View {
    /// The models of the same files in the other views.
    pub fn others(model: &mut Model) -> &mut Vec<(View, Loaded)> {
        &mut model.views
    }
}

/// Whether a `server.properties` saved from the running node has filled in its settings. If so, the node has no unknown settings.
pub fn is_finished(model: &Model, node: &Node) -> bool {
    model.finished.nodes.contains(&node.at)
}

impl Applied {
    /// The commands and controllers that apply the manifests and charts of `model`.
    pub fn of(model: &Model) -> &Applied {
        &model.applied
    }

    /// Like [`Applied::of`], but mutable.
    pub fn of_mut(model: &mut Model) -> &mut Applied {
        &mut model.applied
    }
}

impl Stages {
    /// The stages of all Compose projects in `model`.
    pub fn of(model: &Model) -> &Stages {
        &model.inferred.stages
    }
}

impl Stage {
    /// The stage of the project that runs a container.
    pub fn of_process(model: &Model, process: Option<ProcessRef>) -> Option<&Stage> {
        Stages::of(model).all.get(&process?.deployment)
    }

    /// The stage of the project that runs a node.
    pub fn of<'m>(model: &'m Model, node: &Node) -> Option<&'m Stage> {
        Stage::of_process(model, node.process)
    }

    /// The stage of the first node of a cluster.
    pub fn of_cluster<'m>(model: &'m Model, cluster: &Cluster) -> Option<&'m Stage> {
        Stage::of(model, model.node(*cluster.nodes.first()?)?)
    }
}

impl Launch {
    /// How the Compose project of a node is started.
    pub fn of<'m>(model: &'m Model, node: &Node) -> Option<&'m Launch> {
        model.inferred.launches.get(&node.process?.deployment)
    }
}

impl StartEnvironment {
    /// The environment of each known `docker compose up` of a project.
    pub fn all(model: &Model, project: DeploymentRef) -> &[StartEnvironment] {
        model.start_environments.get(&project).map_or(&[], Vec::as_slice)
    }

    /// Stores the environments of all projects in the model.
    pub fn record(model: &mut Model, all: HashMap<DeploymentRef, Vec<StartEnvironment>>) {
        model.start_environments = all;
    }
}

impl UnknownVariable {
    /// The unknown variable that Compose interpolates at `place`, in a node id, a cluster id or a list of controllers.
    pub fn used_at(model: &Model, place: Span) -> Option<&UnknownVariable> {
        model.unknown_variables.get(&place)
    }

    /// Stores the uses of all unknown variables in the model.
    pub fn store_uses(model: &mut Model, all: HashMap<Span, UnknownVariable>) {
        model.unknown_variables = all;
    }
}

impl ProjectName {
    /// The name of the Compose project of a node.
    pub fn of<'m>(model: &'m Model, node: &Node) -> Option<&'m ProjectName> {
        model.inferred.project_names.get(&node.process?.deployment)
    }

    /// The likeliest name of a node's project, on any platform.
    pub fn likeliest<'m>(model: &'m Model, node: &Node) -> Option<&'m str> {
        match ProjectName::of(model, node) {
            Some(project) => project.name.as_deref(),
            None => model.deployments.get(node.process?.deployment)?.name.as_deref(),
        }
    }
}

impl Handling {
    /// The side effects of deploying and starting a node. Empty if none were recorded.
    pub fn of(model: &Model, node: NodeRef) -> &Handling {
        static USUAL: OnceLock<Handling> = OnceLock::new();
        model.handling.get(&node).unwrap_or_else(|| USUAL.get_or_init(Handling::default))
    }

    /// Like [`Handling::of`], but mutable.
    pub fn of_mut(model: &mut Model, node: NodeRef) -> &mut Handling {
        model.handling.entry(node).or_default()
    }
}

impl StrimziDetails {
    /// The details of the Strimzi cluster whose first node is `first`.
    pub fn of(model: &Model, first: NodeRef) -> Option<&StrimziDetails> {
        model.strimzi_details.get(&first)
    }

    /// Stores these details for the Strimzi cluster whose first node is `first`.
    pub fn add_to(self, model: &mut Model, first: NodeRef) {
        model.strimzi_details.insert(first, self);
    }
}

impl Scripted {
    /// What scripts probably do on the machine of a node.
    pub fn of(model: &Model, node: NodeRef) -> &Scripted {
        static NOTHING: Scripted =
            Scripted { format: None, drawn_id: None, drawn_directories: None, firewalls: None };
        model.inferred.scripted.get(&node).unwrap_or(&NOTHING)
    }

    /// Like [`Scripted::of`], but mutable.
    pub fn of_mut(model: &mut Model, node: NodeRef) -> &mut Scripted {
        model.inferred.scripted.entry(node).or_default()
    }
}

/// The clusters of a run.
pub type Clusters = Table<ClusterRef, Cluster>;

/// The cluster of each node.
pub fn cluster_of(clusters: &Clusters, model: &Model) -> Table<NodeRef, Option<ClusterRef>> {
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

/// One `[[cluster]]`: the nodes of these files or folders are one complete cluster.
#[derive(Debug, Clone, Default)]
pub struct ClusterGroup {
    /// `name`.
    pub name: Option<String>,
    /// `paths`: files or folders, relative to the working directory.
    pub paths: Vec<String>,
}

/// A parsed property file.
#[derive(Debug)]
pub struct Document {
    /// The file.
    pub file: FileId,
    /// Its properties.
    pub properties: Arc<Properties>,
    /// What it configures.
    pub kind: DocumentKind,
    /// The node that it configures, if any.
    pub node: Option<NodeRef>,
    /// The client that it configures, if any.
    pub client: Option<usize>,
}

impl Document {
    /// The `server.properties` of a node.
    pub fn of_node(file: FileId, properties: Arc<Properties>, node: NodeRef) -> Document {
        Document { file, properties, kind: DocumentKind::Server, node: Some(node), client: None }
    }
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
    /// The settings for this cluster in the clients of other clusters.
    pub guests: Vec<BootstrapRef>,
    /// The settings of its own clients that are for another cluster, sorted.
    pub elsewhere: Vec<(BootstrapRef, ClusterRef)>,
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
    /// The users for SCRAM that commands may create in it.
    pub scram_users: Vec<ScramUser>,
    /// What Kafka's tools have said about it.
    #[doc(hidden)]
    pub state: Option<Arc<reading::state::State>>,
}

/// A value that is not in any file: settings that an image or Kafka adds are shown at `anchor`.
pub fn given(value: &str, anchor: Span) -> Text {
    Text::decoded(value, anchor)
}

/// A [`Gap`] at `span`: the reason why there may be more settings than the files show.
pub fn gap(span: Span, why: impl Into<String>) -> Gap {
    Gap { span, why: why.into() }
}
