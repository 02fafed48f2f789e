//! What a check sees: the whole run, one cluster, one node, one Compose project or one properties file.
//!
//! Each view leads to a [`Context`], in which everything can be looked up but other clusters.

pub(crate) mod problem_counts;
pub(crate) mod revision;
pub(crate) mod state;

use std::cell::OnceCell;
use std::ops::Deref;

use crate::base::finding::Finding;
use crate::base::lookups::calls::{self, CalledRole, NodeCall};
use crate::base::lookups::links;
use crate::base::lookups::voter_lists::{self, NodeWithVoters};
use crate::base::nested;
use crate::base::settings::Settings;
use crate::base::wording::container::{PlatformWording, wording};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::files::config_scope;
use kraftlint_model::network::client_connections::{self, ClientConnection};
use kraftlint_model::network::node_links::ClusterLinks;
use kraftlint_model::{
    Client, Cluster, ClusterRef, Clusters, Deployment, DeploymentRef, DoubtAspect, LoadedModel, Model,
    Neighbour, Node, NodeRef, Process, ProcessRef, PropertyFile, Table, Topic, cluster_by_node,
};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::state::ClusterState;
use kraftlint_reading::text::Text;
use revision::Revision;

/// What all checks can look up.
pub(crate) struct Context<'m> {
    pub(crate) sources: &'m Sources,
    pub(crate) model: &'m Model,
    /// Those of the whole run. For what a settings file can set, ask [`Context::settings_of`] and the like.
    pub(crate) settings: &'m Settings,
    /// The revision that runs, for a help that stops its nodes. Checks get none.
    pub(crate) running: Option<&'m Revision>,
    all_clusters: &'m Clusters,
    cluster_of: Table<NodeRef, Option<ClusterRef>>,
    mirrors: HashMap<ClusterRef, Vec<&'m Neighbour>>,
    pub(crate) brokers_without_quorum: HashMap<DeploymentRef, Vec<&'m Node>>,
}

impl<'m> Context<'m> {
    pub(crate) fn new(loaded: &'m LoadedModel, settings: &'m Settings) -> Context<'m> {
        Context::with_clusters(loaded, &loaded.clusters, settings)
    }

    /// Creates a context in which the nodes form these `clusters`, whatever loading has made of them.
    pub(crate) fn with_clusters(
        loaded: &'m LoadedModel,
        clusters: &'m Clusters,
        settings: &'m Settings,
    ) -> Context<'m> {
        let LoadedModel { sources, model, .. } = loaded;
        let cluster_of = cluster_by_node(clusters, model);
        let mut cx = Context {
            sources,
            model,
            settings,
            running: None,
            all_clusters: clusters,
            cluster_of,
            mirrors: HashMap::default(),
            brokers_without_quorum: brokers_without_quorum(model),
        };
        cx.mirrors = links::mirrors(model, |node| cx.cluster_of(node));
        cx
    }

    pub(crate) fn cluster_at(&self, at: ClusterRef) -> Option<&'m Cluster> {
        self.all_clusters.get(at)
    }

    /// Only for the stages of a run. A check of one cluster must not look at the others.
    pub(crate) fn clusters_with_nodes(&self) -> impl Iterator<Item = (ClusterRef, &'m Cluster)> + use<'m> {
        self.all_clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty())
    }

    /// The settings that count for a node.
    pub(crate) fn settings_of(&self, node: &Node) -> &'m Settings {
        self.settings.at(config_scope::of_node(self.sources, node))
    }

    /// The same for a container.
    pub(crate) fn settings_of_process(&self, process: &Process) -> &'m Settings {
        self.settings.at(config_scope::of_process(self.sources, process))
    }

    /// The same for a file.
    pub(crate) fn settings_in(&self, file: FileId) -> &'m Settings {
        self.settings.at(config_scope::of_file(self.sources, file))
    }

    /// Is the file one of a few that the user has picked, and not from a folder with all of them?
    pub(crate) fn is_picked(&self, file: FileId) -> bool {
        self.settings.run.caveats.files.contains_key(self.sources.name(file))
    }

    pub(crate) fn is_test_data(&self, place: Span) -> bool {
        self.model.selection.test_data.contains(&self.sources.origin(place).file)
    }

    /// The settings for a finding.
    pub(crate) fn settings_for(&self, finding: &Finding) -> &'m Settings {
        let nodes = finding.nodes.iter().filter_map(|at| self.model.node(*at));
        let folder = nested::of_finding(self.settings, self.sources, finding.primary.span.file, nodes);
        folder.map_or(self.settings, |folder| &folder.settings)
    }

    /// A rule of the user's own only runs if it is selected.
    pub(crate) fn is_selected(&self, finding: &Finding) -> bool {
        finding.policy.is_some() || self.settings_for(finding).wants(finding.code)
    }

    /// Does a selected rule report its cause?
    pub(crate) fn is_hidden(&self, finding: &Finding) -> bool {
        finding.assessment.hidden_by.iter().any(|cause| self.settings_for(finding).wants(*cause))
    }

    /// A cluster has one purpose, so it is enough that the settings of one node say so.
    pub(crate) fn is_production(&self, cluster: &'m Cluster) -> bool {
        if self.settings.run.folders.values().is_empty() {
            return self.settings.production;
        }
        self.nodes(cluster).any(|node| self.settings_of(node).production)
    }

    /// The cluster of a node.
    pub(crate) fn cluster_of(&self, node: &Node) -> Option<ClusterRef> {
        self.cluster_of.get(node.node_ref).copied().flatten()
    }

    /// All nodes of the cluster that `node` is in.
    pub(crate) fn cluster_around(&self, node: &'m Node) -> Vec<&'m Node> {
        let cluster = self.cluster_of(node).and_then(|at| self.all_clusters.get(at));
        cluster.map_or_else(|| vec![node], |cluster| self.nodes(cluster).collect())
    }

    /// The service of a node.
    pub(crate) fn process_of(&self, node: &Node) -> Option<&'m Process> {
        self.model.process_of(node)
    }

    /// How the platform of a process says things.
    pub(crate) fn wording(&self, at: impl Into<Option<ProcessRef>>) -> &'static PlatformWording {
        wording(self.model.platform(at))
    }

    /// The first other nodes in the cluster of `node`: enough for advice to copy from.
    pub(crate) fn some_peers(&self, node: &Node) -> impl Iterator<Item = &'m Node> {
        const MOST: usize = 16;
        let cluster = self.cluster_of(node).and_then(|at| self.all_clusters.get(at));
        let members = cluster.into_iter().flat_map(|cluster| self.nodes(cluster));
        members.filter(move |other| *other != node).take(MOST)
    }

    /// The image that a node names, or the one to which its Dockerfile only adds jars and the like.
    pub(crate) fn image_of(&self, node: &Node) -> Option<&'m Text> {
        self.model.stock_image_at(node.process?).or(self.process_of(node)?.image.as_ref())
    }

    /// The node that a script or systemd unit starts with its file.
    pub(crate) fn started_by(&self, file: FileId) -> Option<&'m Node> {
        self.model.nodes.iter().find(|n| n.starts.iter().any(|s| s.span.file == file))
    }

    /// May the container of a program get a key that contains `part` in another way: as an option for Java, or in a variable whose value
    /// comes from the shell?
    pub(crate) fn may_get(&self, program: &Neighbour, part: &str) -> bool {
        let Some(process) = program.process.and_then(|at| self.model.process(at)) else { return false };
        process.environment.iter().any(|variable| match &variable.value {
            Some(value) => {
                variable.name.as_str() == program.program.java_options_variable
                    && value.as_str().contains(part)
            }
            None => {
                program.program.key_for_variable(variable.name.as_str()).is_some_and(|key| key.contains(part))
            }
        })
    }

    /// May this file be about the node? See [`Model::setup`].
    pub(crate) fn concerns(&self, file: FileId, node: &Node) -> bool {
        self.model.is_in_setup_of(self.sources.name(file), node)
    }

    /// The nodes that this file may be about.
    pub(crate) fn nodes_near(&self, file: FileId) -> impl Iterator<Item = &'m Node> + Clone + use<'m> {
        self.model.nodes_near(self.sources.name(file))
    }

    /// The finding as one about this node, if there is one.
    pub(crate) fn about<'n>(&self, node: impl Into<Option<&'n Node>>, mut finding: Finding) -> Finding {
        node.into().inspect(|node| self.blame(node, &mut finding));
        finding
    }

    pub(crate) fn blame(&self, node: &Node, finding: &mut Finding) {
        finding.add_node(node.node_ref);
        finding.cluster = self.cluster_of(node);
    }

    /// The nodes of a cluster.
    pub(crate) fn nodes(&self, cluster: &'m Cluster) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        cluster.nodes.iter().filter_map(|n| model.node(*n))
    }
}

/// The brokers of each project that name no controller.
fn brokers_without_quorum(model: &Model) -> HashMap<DeploymentRef, Vec<&Node>> {
    let mut found: HashMap<_, Vec<_>> = HashMap::default();
    for node in &model.nodes {
        let Some(at) = node.process else { continue };
        let has_quorum =
            node.voters().is_some() || node.settings.get("controller.quorum.bootstrap.servers").is_some();
        if node.is_broker() && !has_quorum {
            found.entry(at.deployment).or_default().push(node);
        }
    }
    found
}

/// The whole run: every file, and the clusters next to each other.
pub(crate) struct WholeRun<'m> {
    context: &'m Context<'m>,
}

impl<'m> WholeRun<'m> {
    pub(crate) fn new(context: &'m Context<'m>) -> WholeRun<'m> {
        WholeRun { context }
    }

    /// The clusters that have nodes.
    pub(crate) fn clusters(&self) -> impl Iterator<Item = (ClusterRef, &'m Cluster)> + use<'m> {
        self.context.clusters_with_nodes()
    }
}

/// One cluster.
pub(crate) struct OneCluster<'m> {
    context: &'m Context<'m>,
    pub(crate) at: ClusterRef,
    pub(crate) cluster: &'m Cluster,
    listed: Vec<NodeWithVoters<'m>>,
    /// What happens when its nodes connect to each other.
    pub(crate) links: ClusterLinks<'m>,
    connections: Vec<ClientConnection<'m>>,
    calls: [Vec<NodeCall<'m>>; 2],
    has_application: OnceCell<bool>,
    /// For `lookups::object_storage`, which many rules ask.
    pub(crate) replaces_replicas: OnceCell<bool>,
}

impl<'m> OneCluster<'m> {
    pub(crate) fn new(context: &'m Context<'m>, at: ClusterRef, cluster: &'m Cluster) -> OneCluster<'m> {
        let listed = voter_lists::listed(context.nodes(cluster));
        let connections = client_connections::connections_to_cluster(context.model, cluster);
        OneCluster {
            context,
            at,
            cluster,
            listed,
            links: ClusterLinks::new(context.model, cluster),
            connections,
            calls: [CalledRole::Controllers, CalledRole::Brokers]
                .map(|side| calls::calls(context.nodes(cluster), side)),
            has_application: OnceCell::new(),
            replaces_replicas: OnceCell::new(),
        }
    }

    /// Its nodes that have a static voter list, with the list.
    pub(crate) fn listed(&self) -> &[NodeWithVoters<'m>] {
        &self.listed
    }

    /// Its nodes.
    pub(crate) fn members(&self) -> impl Iterator<Item = &'m Node> + use<'m> {
        self.nodes(self.cluster)
    }

    /// What Kafka's tools have said about it, with `--state`.
    pub(crate) fn state(&self) -> Option<&'m ClusterState> {
        self.cluster.state.as_deref()
    }

    /// The releases that any of its nodes may run.
    pub(crate) fn versions(&self) -> VersionSet {
        self.members().fold(VersionSet::NONE, |all, node| all.or(node.versions))
    }

    /// Its clients.
    pub(crate) fn clients(&self) -> impl Iterator<Item = &'m Client> + Clone + use<'m> {
        rows(&self.cluster.clients, &self.context.model.clients)
    }

    /// The topics that commands create in it.
    pub(crate) fn topics(&self) -> impl Iterator<Item = &'m Topic> + Clone + use<'m> {
        rows(&self.cluster.topics, &self.context.model.topics)
    }

    /// The programs beside its brokers.
    pub(crate) fn neighbours(&self) -> impl Iterator<Item = &'m Neighbour> + Clone + use<'m> {
        rows(&self.cluster.neighbours, &self.context.model.neighbours)
    }

    /// The MirrorMakers that connect to it.
    pub(crate) fn mirrors(&self) -> impl Iterator<Item = &'m Neighbour> {
        self.context.mirrors.get(&self.at).into_iter().flatten().copied()
    }

    /// Every connection to it.
    pub(crate) fn connections(&self) -> &[ClientConnection<'m>] {
        &self.connections
    }

    /// Does a container with the user's own program connect to it? Its variables may override the files of that program.
    pub(crate) fn has_application(&self) -> bool {
        *self.has_application.get_or_init(|| {
            let programs = self.connections.iter().filter(|c| c.call().is_none());
            programs
                .filter_map(|c| c.client?.process)
                .any(|at| self.model.neighbour_of(at).is_none_or(|known| !known.is_complete))
        })
    }

    /// How its nodes connect to the controllers or to the brokers, as far as that is known.
    pub(crate) fn calls(&self, side: CalledRole) -> &[NodeCall<'m>] {
        let [controllers, brokers] = &self.calls;
        if side == CalledRole::Controllers { controllers } else { brokers }
    }

    /// May this subject differ from the files for one of its nodes? See [`Model::is_in_doubt`].
    pub(crate) fn is_in_doubt<'s>(
        &self,
        about: DoubtAspect,
        subject: impl Into<Option<&'s str>> + Copy,
    ) -> bool {
        self.nodes(self.cluster).any(|node| self.model.is_in_doubt(node, about, subject))
    }

    /// Each of its nodes.
    pub(crate) fn each(&self) -> impl Iterator<Item = OneNode<'m>> {
        let context = self.context;
        context.nodes(self.cluster).map(move |node| OneNode { context, node })
    }
}

fn rows<'m, T>(places: &'m [usize], all: &'m [T]) -> impl Iterator<Item = &'m T> + Clone {
    places.iter().filter_map(|at| all.get(*at))
}

/// One node.
pub(crate) struct OneNode<'m> {
    context: &'m Context<'m>,
    pub(crate) node: &'m Node,
}

impl<'m> OneNode<'m> {
    pub(crate) fn new(context: &'m Context<'m>, node: &'m Node) -> OneNode<'m> {
        OneNode { context, node }
    }
}

/// One Compose project, or the containers of a script, a workflow or some manifests.
pub(crate) struct OneDeployment<'m> {
    context: &'m Context<'m>,
    pub(crate) at: DeploymentRef,
    pub(crate) deployment: &'m Deployment,
}

impl<'m> OneDeployment<'m> {
    pub(crate) fn new(
        context: &'m Context<'m>,
        at: DeploymentRef,
        deployment: &'m Deployment,
    ) -> OneDeployment<'m> {
        OneDeployment { context, at, deployment }
    }

    /// Each of its services.
    pub(crate) fn processes(&self) -> impl Iterator<Item = (ProcessRef, &'m Process)> + use<'m> {
        let deployment = self.at;
        self.deployment
            .processes
            .iter()
            .enumerate()
            .map(move |(process, s)| (ProcessRef { deployment, process }, s))
    }
}

/// One properties file.
pub(crate) struct OneFile<'m> {
    context: &'m Context<'m>,
    pub(crate) document: &'m PropertyFile,
}

impl<'m> OneFile<'m> {
    pub(crate) fn new(context: &'m Context<'m>, document: &'m PropertyFile) -> OneFile<'m> {
        OneFile { context, document }
    }

    /// Makes a finding one about what the file configures.
    pub(crate) fn about_it(&self, finding: &mut Finding) {
        finding.client = self.document.client;
        if let Some(node) = self.document.node.and_then(|n| self.model.node(n)) {
            self.blame(node, finding);
        }
    }
}

macro_rules! leads_to_context {
    ($($view:ident)*) => {$(
        impl<'m> Deref for $view<'m> {
            type Target = Context<'m>;

            fn deref(&self) -> &Context<'m> {
                self.context
            }
        }
    )*};
}

leads_to_context!(WholeRun OneCluster OneNode OneDeployment OneFile);
