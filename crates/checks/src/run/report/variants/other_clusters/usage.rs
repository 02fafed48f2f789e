//! Which files, and which places in them, each cluster uses.

use std::cell::OnceCell;
use std::ops::RangeInclusive;

use crate::base::prelude::*;

/// A place that gives something to a node of a cluster, or to a program beside it.
#[derive(Clone, Copy)]
pub(super) struct LineUsage<'m> {
    pub(super) cluster: ClusterRef,
    pub(super) process: Option<&'m Process>,
    /// A later value replaces the one that is there. Only a new line beside it would count.
    pub(super) is_overridden: bool,
    place: Span,
}

/// The usages of all clusters with nodes.
pub(super) struct LineUsages<'m> {
    cx: &'m Context<'m>,
    processes: HashMap<ClusterRef, Vec<ProcessRef>>,
    by_file: HashMap<FileId, Vec<ClusterRef>>,
    /// Empty until a finding is in a shared file, which is rare.
    by_line: OnceCell<HashMap<(FileId, usize), Vec<LineUsage<'m>>>>,
    with_places: OnceCell<HashSet<(ClusterRef, FileId)>>,
}

impl<'m> LineUsages<'m> {
    pub(super) fn new(cx: &'m Context<'m>) -> LineUsages<'m> {
        let mut usages = LineUsages {
            cx,
            processes: processes_by_cluster(cx),
            by_file: HashMap::default(),
            by_line: OnceCell::new(),
            with_places: OnceCell::new(),
        };
        for (at, cluster) in running_clusters(cx) {
            for file in usages.files(at, cluster) {
                usages.by_file.entry(file).or_default().push(at);
            }
        }
        usages
    }

    /// The clusters that read a file.
    pub(super) fn readers(&self, file: FileId) -> &[ClusterRef] {
        self.by_file.get(&file).map_or(&[], Vec::as_slice)
    }

    /// The usages that overlap `place`.
    pub(super) fn at(&self, place: Span) -> Vec<LineUsage<'m>> {
        let by_line = self.by_line.get_or_init(|| self.index());
        let on_lines = self.lines(place).filter_map(|line| by_line.get(&(place.file, line))).flatten();
        on_lines.filter(|usage| overlap(usage.place, place)).copied().collect()
    }

    /// Whether a cluster uses a place in this very file.
    pub(super) fn has_place_in(&self, cluster: ClusterRef, file: FileId) -> bool {
        let by_file = self.with_places.get_or_init(|| {
            let usages = self.by_line.get_or_init(|| self.index()).values().flatten();
            usages.map(|usage| (usage.cluster, usage.place.file)).collect()
        });
        by_file.contains(&(cluster, file))
    }

    /// The deployments that start the containers of a cluster.
    pub(super) fn deployments(&self, cluster: ClusterRef) -> Vec<DeploymentRef> {
        distinct(self.processes.get(&cluster).into_iter().flatten().map(|process| process.deployment))
    }

    fn processes(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m Process> {
        self.processes.get(&cluster).into_iter().flatten().filter_map(|at| self.cx.model.process(*at))
    }

    /// All files that a cluster reads.
    pub(super) fn files(&self, at: ClusterRef, cluster: &'m Cluster) -> Vec<FileId> {
        let model = self.cx.model;
        let mut files = Vec::new();
        for node in self.cx.nodes(cluster) {
            files.extend(node.files.iter().copied().chain(files_of_node(node)));
        }
        for deployment in self.deployments(at).into_iter().filter_map(|at| model.deployments.get(at)) {
            files.extend(deployment.files.iter().chain(&deployment.env_files));
        }
        for process in self.processes(at) {
            files.extend(files_of_container(self.cx, process));
        }
        files.extend(places_outside_containers(model, cluster).iter().map(|place| place.file));
        files.dedup();
        distinct(files)
    }

    fn index(&self) -> HashMap<(FileId, usize), Vec<LineUsage<'m>>> {
        let mut by_line: HashMap<_, Vec<LineUsage<'m>>> = HashMap::default();
        for (at, cluster) in running_clusters(self.cx) {
            for usage in self.of_cluster(at, cluster) {
                for line in self.lines(usage.place) {
                    by_line.entry((usage.place.file, line)).or_default().push(usage);
                }
            }
        }
        by_line
    }

    fn of_cluster(&self, at: ClusterRef, cluster: &'m Cluster) -> Vec<LineUsage<'m>> {
        let mut all = Vec::new();
        let mut add = |process, places: Vec<Span>, is_overridden| {
            all.extend(places.into_iter().map(|place| LineUsage {
                cluster: at,
                process,
                is_overridden,
                place,
            }));
        };
        for node in self.cx.nodes(cluster) {
            let process = self.cx.process_of(node);
            add(process, places_of_node(node), false);
            add(process, node.settings.iter().flat_map(|setting| setting.overridden.clone()).collect(), true);
        }
        for process in self.processes(at) {
            add(Some(process), places_of_texts(process.texts()), false);
            let overridden = process.environment.iter().flat_map(|variable| variable.overrides.clone());
            add(Some(process), overridden.collect(), true);
        }
        add(None, places_outside_containers(self.cx.model, cluster), false);
        all
    }

    fn lines(&self, place: Span) -> RangeInclusive<usize> {
        let file = self.cx.sources.file(place.file);
        file.line_of(place.start)..=file.line_of(place.end)
    }
}

/// The clusters with nodes, apart from overlays that were read without their base. Nobody starts those by themselves.
fn running_clusters<'m>(cx: &Context<'m>) -> impl Iterator<Item = (ClusterRef, &'m Cluster)> {
    let lacks_base = |node: &Node| {
        let is_in_fragment = cx.model.deployment_of(node.process).is_some_and(|project| project.is_fragment);
        is_in_fragment && cx.process_of(node).is_some_and(|own| own.image.is_none() && own.build.is_none())
    };
    cx.clusters_with_nodes().filter(move |(_, cluster)| !cx.nodes(cluster).all(lacks_base))
}

/// An empty place also counts at the edge of the other one.
fn overlap(a: Span, b: Span) -> bool {
    a.contains(b) || b.contains(a) || a.start < b.end && b.start < a.end
}

/// The cluster of all nodes in a deployment, if they are in the same one.
fn only_cluster(cx: &Context<'_>, deployment: DeploymentRef) -> Option<ClusterRef> {
    let mut clusters = cx.model.nodes_of(deployment).filter_map(|node| cx.cluster_of(node));
    let first = clusters.next()?;
    clusters.all(|other| other == first).then_some(first)
}

/// A container belongs to the cluster that it is a node or a client of, or else to the one that it is deployed with.
fn processes_by_cluster(cx: &Context<'_>) -> HashMap<ClusterRef, Vec<ProcessRef>> {
    let mut all: HashMap<ClusterRef, Vec<ProcessRef>> = HashMap::default();
    for (at, cluster) in cx.clusters_with_nodes() {
        let of_nodes = cx.nodes(cluster).filter_map(|node| node.process);
        let of_clients = cluster.clients.iter().filter_map(|client| cx.model.clients.get(*client)?.process);
        all.insert(at, of_nodes.chain(of_clients).collect());
    }

    let taken: HashSet<ProcessRef> = all.values().flatten().copied().collect();
    for (at, deployment) in cx.model.deployments.entries() {
        let Some(cluster) = only_cluster(cx, at) else { continue };
        let processes = (0..deployment.processes.len()).map(|process| ProcessRef { deployment: at, process });
        all.entry(cluster).or_default().extend(processes.filter(|process| !taken.contains(process)));
    }
    all
}

/// The files that give a node its settings.
pub(super) fn files_of_node(node: &Node) -> impl Iterator<Item = FileId> {
    let of_settings =
        node.settings.iter().flat_map(|setting| [setting.name.file(), setting.value.span().file]);
    node.mounted_files.iter().copied().chain([node.anchor.file]).chain(of_settings)
}

fn files_of_container(cx: &Context<'_>, process: &Process) -> Vec<FileId> {
    let mut files = Vec::from_iter(process.image.as_ref().map(Text::file));
    files.extend(process.mounts.iter().filter_map(|mount| cx.sources.find(mount.source_in_project()?)));
    for variable in &process.environment {
        files.push(variable.name.file());
        files.extend(variable.value.as_ref().map(|value| value.span().file));
    }
    files
}

fn places_of_node(node: &Node) -> Vec<Span> {
    let own = node
        .settings
        .iter()
        .chain(&node.provider_settings)
        .filter(|setting| setting.origin != SettingOrigin::Image);
    let mut places = places_of_texts(own.flat_map(|setting| [&setting.name, &setting.value]));
    places.extend(node.cluster_ids.iter().map(|id| id.span));
    places
}

/// The places of its topics, of its format commands, and of its clients' settings.
fn places_outside_containers(model: &Model, cluster: &Cluster) -> Vec<Span> {
    let mut texts = Vec::new();
    for topic in cluster.topics.iter().filter_map(|at| model.topics.get(*at)) {
        texts.extend(topic.replication.iter().chain(&topic.partitions));
        texts.extend(topic.configs.iter().flat_map(|(key, value)| [key, value]));
    }
    for client in cluster.clients.iter().filter_map(|at| model.clients.get(*at)) {
        texts.extend(client.settings.iter().flat_map(|setting| [&setting.name, &setting.value]));
    }
    let mut places = places_of_texts(texts);
    places.extend(cluster.ids.iter().map(|id| id.span));
    places
}

/// Where the parts of each text are written, and where it names a variable. It does not use a default that the variable replaces.
fn places_of_texts<'t>(texts: impl IntoIterator<Item = &'t Text>) -> Vec<Span> {
    let mut places = Vec::new();
    for text in texts {
        places.extend(text.slice().spans());
        for variable in text.slice().variable_references() {
            let whole = variable.span.range();
            let end_of_name = whole.start + "${".len() + variable.name.len();
            places.push(Span::new(variable.span.file, whole.start..end_of_name.min(whole.end)));
        }
    }
    places
}
