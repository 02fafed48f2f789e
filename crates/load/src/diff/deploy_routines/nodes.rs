//! Finds the nodes that a command refers to by a Compose project, a container name, a systemd unit or an address.

use std::rc::Rc;

use crate::platform::launch::LaunchedProjects;
use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use kraftlint_model::{EndpointKind, Platform};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{ComposeStart, is_default_file};

/// The nodes that a command affects, sorted and without duplicates.
pub(super) type AffectedNodes = Rc<[NodeRef]>;

/// An index of all nodes by the names that commands use for them.
pub(super) struct NodeIndex<'m> {
    sources: &'m Sources,
    model: &'m Model,
    budget: &'m Budget,
    projects: LaunchedProjects,
    /// The first files of the projects that each Compose command runs on a host, by the span of its verb.
    projects_on_hosts: &'m HashMap<Span, Vec<FileId>>,
    /// The nodes by the first file of a Compose project. All stages of a project share that file.
    by_project: HashMap<FileId, Vec<&'m Node>>,
    /// The nodes by the name of their container or pod.
    by_container: HashMap<String, Vec<&'m Node>>,
    /// The nodes by the file in which a command starts them without Compose.
    by_start_file: HashMap<FileId, Vec<&'m Node>>,
    pub(super) all: AffectedNodes,
}

impl<'m> NodeIndex<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        projects_on_hosts: &'m HashMap<Span, Vec<FileId>>,
        budget: &'m Budget,
    ) -> Self {
        let mut index = NodeIndex {
            sources,
            model,
            budget,
            projects: LaunchedProjects::new(sources, model),
            projects_on_hosts,
            by_project: HashMap::default(),
            by_container: HashMap::default(),
            by_start_file: HashMap::default(),
            all: to_affected_nodes(model.nodes.iter()),
        };
        for node in &model.nodes {
            index.add(node);
        }
        index
    }

    /// Indexes `node` by the names of its container, and by its Compose project or the files that start it.
    fn add(&mut self, node: &'m Node) {
        let Some((process, deployment)) =
            self.model.process_of(node).zip(self.model.deployment_of(node.process))
        else {
            for file in distinct(node.starts.iter().map(|start| start.span.file)) {
                self.by_start_file.entry(file).or_default().push(node);
            }
            return;
        };

        let instance = &process.instance;
        let container_endpoints =
            instance.endpoints.iter().filter(|endpoint| endpoint.kind == EndpointKind::Container);
        let mut container_names =
            Vec::from_iter(container_endpoints.map(|endpoint| endpoint.host.to_string()));
        match (&deployment.platform, deployment.files.first()) {
            (Platform::Compose, Some(first_file)) => {
                self.by_project.entry(*first_file).or_default().push(node);
                // Compose v2 names a container `shop-kafka-1`, and v1 names it `shop_kafka_1`.
                if let Some(project) = self.model.likeliest_project_name(node) {
                    container_names.extend(
                        ["-", "_"].map(|separator| [project, process.name.as_str(), "1"].join(separator)),
                    );
                }
            }
            (Platform::DockerRun, _) => {
                self.by_start_file.entry(node.anchor.file).or_default().push(node);
                container_names.push(process.name.to_string());
            }
            // The pods of a StatefulSet are named `kafka-0`, `kafka-1` and so on.
            _ => container_names
                .extend(instance.ordinal.map(|ordinal| format!("{}-{ordinal}", instance.workload.name))),
        }

        for name in distinct(container_names) {
            self.by_container.entry(name).or_default().push(node);
        }
    }

    /// Returns the nodes among the `services` of the project that a Compose command applies to, or all of its nodes if `services` is empty.
    pub(super) fn in_project(&self, call: &ComposeCall, services: &[&str]) -> AffectedNodes {
        let is_named = |node: &&Node| {
            self.model.process_of(node).is_some_and(|process| services.contains(&process.name.as_str()))
        };
        to_affected_nodes(self.in_all_stages(call).filter(|node| services.is_empty() || is_named(node)))
    }

    /// Returns the nodes of all stages of the project that a Compose command applies to.
    fn in_all_stages(&self, call: &ComposeCall) -> impl Iterator<Item = &'m Node> {
        // For a command on a host, the files that were copied there are better evidence than the name of its folder.
        let first_files = match self.projects_on_hosts.get(&call.environment.place) {
            Some(files) => files.clone(),
            None => Vec::from_iter(self.projects.locate(call).map(|(first_file, _)| first_file)),
        };
        first_files.into_iter().filter_map(|file| self.by_project.get(&file)).flatten().copied()
    }

    /// Returns the nodes of the stages whose project name differs from that of the stage whose files a Compose command uses.
    ///
    /// Returns no nodes if the command names its project itself, or if no stage has its files.
    pub(super) fn with_other_project_name(&self, call: &ComposeCall) -> AffectedNodes {
        let project_name = |node: &Node| self.model.likeliest_project_name(node);
        let nodes_in_called_stage =
            self.in_all_stages(call).filter(|node| self.is_in_called_stage(call, node));
        let called_names = distinct(nodes_in_called_stage.map(project_name));
        if called_names.is_empty() || call.project_name.is_some() {
            return AffectedNodes::default();
        }
        to_affected_nodes(self.in_all_stages(call).filter(|node| !called_names.contains(&project_name(node))))
    }

    /// Returns `true` if the node's stage is started with the files that a Compose command uses.
    fn is_in_called_stage(&self, call: &ComposeCall, node: &Node) -> bool {
        let Some(process) = node.process else { return false };
        let Some(starts) = self.model.compose.stages.starts.get(&process.deployment) else { return false };
        starts.all.iter().any(|start| self.budget.spend_steps(1) && self.uses_same_files(call, start))
    }

    /// Returns `true` if the `-f` options of a Compose command, or else the default file names, match the files of `start`.
    fn uses_same_files(&self, call: &ComposeCall, start: &ComposeStart) -> bool {
        let mut files = start.files.iter().map(|file| self.sources.name(*file));
        match call.command.files.as_slice() {
            [] => files.all(|file| is_default_file(path::file_name(file))),
            named_files => {
                named_files.len() == start.files.len()
                    && named_files.iter().zip(files).all(|(written, file)| script::may_be_same(written, file))
            }
        }
    }

    /// Returns the folder of the repository in which a Compose command runs.
    pub(super) fn working_folder<'c>(&self, call: &'c ComposeCall) -> Option<&'c str> {
        let (_, folder) = self.projects.locate(call)?;
        Some(folder)
    }

    /// Returns the nodes in the containers or pods that a command in `file` refers to by these `names`.
    pub(super) fn in_containers(&self, file: FileId, names: &[&str]) -> AffectedNodes {
        let nodes = names.iter().filter_map(|name| self.by_container.get(*name)).flatten().copied();
        to_affected_nodes(nodes.filter(|node| self.model.is_in_setup_of(self.sources.name(file), node)))
    }

    /// Returns the nodes that a `docker run` or `kafka-server-start` command defines.
    pub(super) fn started_by(&self, command: &Command) -> AffectedNodes {
        let is_started = |node: &&Node| match self.model.process_of(node) {
            Some(process) => {
                command.span.contains(node.anchor)
                    || command.value("--name").is_some_and(|name| name.as_str() == process.name.as_str())
            }
            None => node.starts.iter().any(|start| start.span == command.span),
        };
        to_affected_nodes(
            self.by_start_file.get(&command.span.file).into_iter().flatten().copied().filter(is_started),
        )
    }

    /// Returns the nodes without a container near `file`, if `unit` is named like a Kafka server, such as `kafka` or `kafka@1`.
    pub(super) fn started_by_unit(&self, file: FileId, unit: &str) -> AffectedNodes {
        let without_instance = unit.split('@').next().unwrap_or(unit);
        let is_for_kafka = is_server_chart_or_image(without_instance) || unit == "confluent-server";
        if is_for_kafka {
            self.near_file(file, |node| node.process.is_none())
        } else {
            AffectedNodes::default()
        }
    }

    /// Returns the nodes that a command in `file` reaches at the first of its bootstrap `servers`.
    ///
    /// If the command runs in a container, `localhost` means the `container_nodes`.
    pub(super) fn at_address(
        &self,
        file: FileId,
        servers: &Text,
        container_nodes: Option<&AffectedNodes>,
    ) -> AffectedNodes {
        let Some(first_server) = servers.slice().split(b',').next().and_then(address::parse_host_port) else {
            return AffectedNodes::default();
        };

        let host = address::to_lower_case(first_server.host.as_str());
        if !address::is_loopback(&host) {
            let has_host_name = |process: &Process| {
                process.instance.endpoints.iter().any(|endpoint| endpoint.host.as_str() == host)
            };
            let claiming_nodes = self.model.nodes_claiming(&host);
            return self.near_file(file, |node| {
                claiming_nodes.binary_search(&node.node_ref).is_ok()
                    || self.model.process_of(node).is_some_and(has_host_name)
            });
        }

        match (container_nodes, first_server.port()) {
            (Some(nodes), _) => nodes.clone(),
            (None, Some(port)) => self.near_file(file, |node| {
                !self.model.is_pod(node) && self.model.is_reachable_on_host_port(node, port)
            }),
            (None, None) => AffectedNodes::default(),
        }
    }

    /// Returns the nodes that belong to the same setup as `file` and satisfy `predicate`.
    pub(super) fn near_file(&self, file: FileId, predicate: impl Fn(&Node) -> bool) -> AffectedNodes {
        let nodes = self.model.nodes_near(self.sources.name(file)).take_while(|_| self.budget.spend_steps(1));
        to_affected_nodes(nodes.filter(|node| predicate(node)))
    }
}

fn to_affected_nodes<'m>(nodes: impl Iterator<Item = &'m Node>) -> AffectedNodes {
    distinct(nodes.map(|node| node.node_ref)).into()
}
