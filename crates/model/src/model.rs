//! [`Model`] and [`Cluster`], the top-level results of loading.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use crate::clients::application::ForeignSetting;
use crate::clients::build_folders::ApplicationImages;
use crate::clients::client::{Client, ToolInvocation};
use crate::clients::connector::Connector;
use crate::clients::neighbour::Neighbour;
use crate::clients::size_limits::NamedSizeLimits;
use crate::clients::topic::{Topic, TopicFile};
use crate::compose::launch::ProjectLaunch;
use crate::compose::project_name::ProjectName;
use crate::compose::projects::ComposeFacts;
use crate::compose::stage::Stage;
use crate::deployments::deployment::Deployment;
use crate::deployments::host::Hosts;
use crate::deployments::referenced_paths::ReferencedPaths;
use crate::deployments::template_mistakes::TemplateMistakes;
use crate::deployments::variant::Variants;
use crate::diff::accepted_deletions::AcceptedDeletions;
use crate::diff::node_inputs::InputFile;
use crate::files::note::FileNote;
use crate::files::property_file::PropertyFile;
use crate::files::selection::FileSelection;
use crate::kafka::node::Node;
use crate::kubernetes::applied::AppliedManifests;
use crate::kubernetes::bitnami::BitnamiRelease;
use crate::kubernetes::charts::ChartNotes;
use crate::kubernetes::resources::ResourceIndex;
use crate::kubernetes::topic::TopicResource;
use crate::network::places::index::HostNameIndex;
use crate::scripts::command_origin::CommandOrigin;
use crate::scripts::files::Scripts;
use crate::snapshots::cluster_state::SavedState;
use crate::snapshots::nodes::{NodeSnapshots, SnapshotView};
use crate::storage::partly_known::HoleSources;
use crate::table::{BootstrapRef, ClusterRef, DeploymentRef, NodeRef, ProcessRef, Table};
use crate::uncertainty::doubts::Doubts;
use crate::uncertainty::unread::{Excerpt, UnreadDeployment};
use kraftlint_knowledge::kafka::cluster_id::NodeClusterId;
use kraftlint_knowledge::script::{DynamicSetting, FormatCall, ScramUser, Script};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::state::ClusterState;
use kraftlint_reading::text::Text;

/// The result of loading: the files, the model built from them, and its clusters.
#[derive(Debug)]
pub struct LoadedModel {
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
    /// If there are files saved from running nodes: the same paths, loaded in the other views. The checks move these models out.
    pub other_views: Vec<(SnapshotView, LoadedModel)>,
    /// If a missing env file has an example: the same files, loaded without any example and with all examples, except for the way in
    /// which this model was loaded. The checks move these models out.
    pub example_alternatives: Vec<LoadedModel>,
}

/// Everything that the checked files define: deployments, nodes, clients, topics and scripts.
///
/// The clusters are kept separately, in [`LoadedModel`], so that code which only gets the model cannot compare the nodes of a cluster.
#[derive(Debug, Default)]
pub struct Model {
    /// Every deployment, with the processes that it runs.
    pub deployments: Table<DeploymentRef, Deployment>,
    /// How the Compose projects are started.
    pub compose: ComposeFacts,
    /// The machines on which programs run outside containers.
    pub hosts: Hosts,
    /// The files with server settings that are not checked as nodes.
    pub selection: FileSelection,
    /// The reasons why what runs may differ from the files. They make findings less certain.
    pub doubts: Doubts,
    /// Property files with Kafka configuration, for rules that check their text.
    pub property_files: Vec<PropertyFile>,
    /// Every Kafka node.
    pub nodes: Table<NodeRef, Node>,
    /// What the holes in the data locations of nodes stand for. Only collected when two revisions are compared.
    pub hole_sources: HoleSources,
    /// The keys of the scripts, targets and jobs that may deploy a node. Only collected when two revisions are compared.
    pub routines: HashSet<String>,
    /// What the files saved from running nodes have added.
    pub snapshots: NodeSnapshots,
    /// An index of the Kubernetes resources by name. Built on first use.
    pub(crate) kubernetes: OnceLock<ResourceIndex>,
    /// For each file that was not read, the files that belong with it, such as the templates and values of a chart. Only collected for a
    /// plan.
    pub unread_inputs: HashMap<FileId, Vec<InputFile>>,
    /// The commands and controllers that apply manifests and charts to Kubernetes.
    pub applied: AppliedManifests,
    /// The Helm releases of Bitnami's Kafka chart.
    pub bitnami_releases: Vec<BitnamiRelease>,
    /// Further facts about the Helm charts that were rendered.
    pub chart_notes: ChartNotes,
    /// The manifests with a syntax error that show no sign of a node.
    pub unparsable_manifests: HashSet<FileId>,
    /// The values in manifests that every overlay replaces.
    pub replaced_values: BTreeSet<Span>,
    /// The overlays, values files and inventories.
    pub variants: Variants,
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
    /// The property files with the settings of topics, by their cluster. A file is under `None` until it is assigned to a cluster.
    pub topic_files: HashMap<Option<ClusterRef>, Vec<TopicFile>>,
    /// The message size limits that were only found by their names.
    pub size_limits: NamedSizeLimits,
    /// Every `KafkaTopic` resource.
    pub topic_resources: Vec<TopicResource>,
    /// The deletions that the user has accepted.
    pub deletions: AcceptedDeletions,
    /// The Kafka tools, such as `kafka-topics`, that containers run against a broker.
    pub tools: Vec<ToolInvocation>,
    /// An index of the host names and addresses of nodes and services.
    pub host_names: HostNameIndex,
    /// The nodes in each folder or below it. Built on first use, which must come after all nodes are added.
    pub(crate) setups: OnceLock<HashMap<String, Vec<NodeRef>>>,
    /// The build contexts and image names of applications. Computed on first use.
    pub(crate) application_images: OnceLock<ApplicationImages>,
    /// The dynamic broker settings that commands store in clusters. Computed on first use.
    pub(crate) dynamic_settings: OnceLock<Vec<DynamicSetting>>,
    /// Problems in files that do not belong to any project.
    pub problems: Vec<ComposeProblem>,
    /// Mistakes in the files of Ansible, Helm and Kustomize.
    pub template_mistakes: Vec<TemplateMistakes>,
    /// What looks like a deployment, but was not read.
    pub unread_deployments: Vec<UnreadDeployment>,
    /// The settings that templates and scripts contain as literal text, file by file.
    pub excerpts: Vec<Excerpt>,
    /// `kraftlint:` comments in files that were only searched. One that seems unused may be needed by another run.
    pub comments_in_searched_files: Vec<Span>,
    /// The input that readers skipped to stay within a limit.
    pub skipped_input: Vec<InputGap>,
    /// What exists at the paths that deployments mount or include.
    pub paths: ReferencedPaths,
    /// Shell scripts, systemd units and makefiles.
    pub scripts: Scripts,
    /// The parsed commands of scripts and pipelines, each with its origin. Read them through [`Model::all_scripts`].
    pub commands: Vec<(CommandOrigin, Arc<Script>)>,
    /// The saved output of Kafka's tools, one for each `--state`.
    pub states: Vec<SavedState>,
}

impl Model {
    /// Adds a node, sets its [`Node::node_ref`], and returns that reference.
    pub fn add_node(&mut self, node: Node) -> NodeRef {
        let node_ref = self.nodes.next();
        self.nodes.push(Node { node_ref, ..node })
    }

    /// The files of all deployments that are not on Kubernetes, such as Compose projects.
    pub fn non_kubernetes_files(&self) -> HashSet<FileId> {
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

    /// Calls `update` with each of these nodes and the value that was found for it.
    ///
    /// A search borrows the whole model, so it collects its results first and stores them with this.
    pub fn update_nodes<T>(&mut self, found: Vec<(NodeRef, T)>, mut update: impl FnMut(&mut Node, T)) {
        for (at, value) in found {
            if let Some(node) = self.nodes.get_mut(at) {
                update(node, value);
            }
        }
    }

    /// The stage of the Compose project that runs a container.
    pub fn stage_of(&self, process: Option<ProcessRef>) -> Option<&Stage> {
        self.compose.stages.by_project.get(&process?.deployment)
    }

    /// The stage of the first node of a cluster.
    pub fn stage_of_cluster(&self, cluster: &Cluster) -> Option<&Stage> {
        self.stage_of(self.node(*cluster.nodes.first()?)?.process)
    }

    /// How the Compose project of a node is started.
    pub fn launch_of(&self, node: &Node) -> Option<&ProjectLaunch> {
        self.compose.launches.get(&node.process?.deployment)
    }

    /// The name of the Compose project of a node.
    pub fn project_name(&self, node: &Node) -> Option<&ProjectName> {
        self.compose.project_names.get(&node.process?.deployment)
    }

    /// The likeliest name of a node's project, on any platform.
    pub fn likeliest_project_name(&self, node: &Node) -> Option<&str> {
        match self.project_name(node) {
            Some(project) => project.name.as_deref(),
            None => self.deployments.get(node.process?.deployment)?.name.as_deref(),
        }
    }
}

/// The nodes that belong together, with their clients, topics and tools. Each `usize` is an index into the matching list of the
/// [`Model`].
#[derive(Debug, Default, Clone)]
pub struct Cluster {
    /// The long name, which is unique in the run.
    pub name: String,
    /// Whether the cluster has a node for every voter or bootstrap server that its nodes list.
    pub is_complete: bool,
    /// Whether the user has declared that the cluster has no other nodes.
    pub is_declared: bool,
    /// Why these nodes are one cluster, for display.
    pub evidence: Vec<String>,
    pub nodes: Vec<NodeRef>,
    pub clients: Vec<usize>,
    /// The bootstrap settings that point to this cluster, in clients that belong to other clusters.
    pub foreign_bootstraps: Vec<BootstrapRef>,
    /// The bootstrap settings of this cluster's clients that point to another cluster, each with that cluster. Sorted.
    pub outgoing_bootstraps: Vec<(BootstrapRef, ClusterRef)>,
    /// The known programs that run next to the brokers.
    pub neighbours: Vec<usize>,
    pub topics: Vec<usize>,
    /// The Kafka tools that are run against the cluster.
    pub tools: Vec<usize>,
    /// Cluster ids in commands and files for this cluster that do not name a node.
    pub ids: Vec<NodeClusterId>,
    /// Format commands for this cluster that do not name a node.
    pub formats: Vec<FormatCall>,
    /// The SCRAM users that commands may create in the cluster.
    pub scram_users: Vec<ScramUser>,
    /// The saved output of Kafka's tools for the cluster (`--state`).
    pub state: Option<Arc<ClusterState>>,
}

/// The clusters of a run.
pub type Clusters = Table<ClusterRef, Cluster>;

/// The cluster of each node.
pub fn cluster_by_node(clusters: &Clusters, model: &Model) -> Table<NodeRef, Option<ClusterRef>> {
    let mut by_node: Table<_, _> = vec![None; model.nodes.len()].into();
    for (at, cluster) in clusters.entries() {
        for node in &cluster.nodes {
            if let Some(slot) = by_node.get_mut(*node) {
                *slot = Some(at);
            }
        }
    }
    by_node
}

/// A `[[cluster]]` table of `kraftlint.toml`, which declares that the nodes in `paths` are one complete cluster.
#[derive(Debug, Clone, Default)]
pub struct ClusterGroup {
    pub name: Option<String>,
    /// Files or folders, relative to the working directory.
    pub paths: Vec<String>,
}

/// Creates a value that is not in any file, such as a setting that an image or Kafka adds. Findings show it at `anchor`.
pub fn implicit_value(value: &str, anchor: Span) -> Text {
    Text::decoded(value, anchor)
}
