//! Finds the nodes that a command means by a project, a container, a unit or an address.

use std::rc::Rc;

use crate::platform::launch::LaunchedProjects;
use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::names_server;
use kraftlint_model::{EndpointKind, Platform};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{ComposeStart, is_default_file};

/// Sorted.
pub(super) type AffectedNodes = Rc<[NodeRef]>;

pub(super) struct NodeIndex<'m> {
    sources: &'m Sources,
    model: &'m Model,
    budget: &'m Budget,
    projects: LaunchedProjects,
    /// See [`super::add`].
    on_hosts: &'m HashMap<Span, Vec<FileId>>,
    /// By the first file of a Compose project. All stages of a project share that file.
    by_project: HashMap<FileId, Vec<&'m Node>>,
    /// By the name of a container or a pod.
    by_container: HashMap<String, Vec<&'m Node>>,
    /// By the file in which a command starts the node without Compose.
    by_start_file: HashMap<FileId, Vec<&'m Node>>,
    pub(super) all: AffectedNodes,
}

impl<'m> NodeIndex<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        on_hosts: &'m HashMap<Span, Vec<FileId>>,
        budget: &'m Budget,
    ) -> Self {
        let mut index = NodeIndex {
            sources,
            model,
            budget,
            projects: LaunchedProjects::of(sources, model),
            on_hosts,
            by_project: HashMap::default(),
            by_container: HashMap::default(),
            by_start_file: HashMap::default(),
            all: sorted(model.nodes.iter()),
        };
        for node in &model.nodes {
            index.add(node);
        }
        index
    }

    fn add(&mut self, node: &'m Node) {
        let Some((process, deployment)) =
            self.model.process_of(node).zip(self.model.deployment_of(node.process))
        else {
            for file in distinct(node.starts.iter().map(|start| start.span.file)) {
                self.by_start_file.entry(file).or_default().push(node);
            }
            return;
        };

        let (instance, mut names) = (&process.instance, Vec::new());
        let own_names = instance.endpoints.iter().filter(|endpoint| endpoint.kind == EndpointKind::Container);
        names.extend(own_names.map(|endpoint| endpoint.host.to_string()));
        match (&deployment.platform, deployment.files.first()) {
            (Platform::Compose, Some(first)) => {
                self.by_project.entry(*first).or_default().push(node);
                if let Some(project) = self.model.likeliest_project_name(node) {
                    names.extend(["-", "_"].map(|sign| [project, process.name.as_str(), "1"].join(sign)));
                }
            }
            (Platform::DockerRun, _) => {
                self.by_start_file.entry(node.anchor.file).or_default().push(node);
                names.push(process.name.to_string());
            }
            _ => {
                names.extend(instance.ordinal.map(|ordinal| format!("{}-{ordinal}", instance.workload.name)))
            }
        }
        for name in distinct(names) {
            self.by_container.entry(name).or_default().push(node);
        }
    }

    /// The nodes of the project that a call of Compose is for: those with one of these `services`, or all if it names none.
    pub(super) fn of_project(&self, call: &ComposeCall, services: &[&str]) -> AffectedNodes {
        let is_named = |node: &&Node| {
            self.model.process_of(node).is_some_and(|process| services.contains(&process.name.as_str()))
        };
        sorted(self.in_all_stages(call).filter(|node| services.is_empty() || is_named(node)))
    }

    fn in_all_stages(&self, call: &ComposeCall) -> impl Iterator<Item = &'m Node> {
        // What is copied to a folder on a host says more than the name of that folder.
        let files = match self.on_hosts.get(&call.handover.place) {
            Some(files) => files.clone(),
            None => Vec::from_iter(self.projects.locate(call).map(|(first, _)| first)),
        };
        files.into_iter().filter_map(|first| self.by_project.get(&first)).flatten().copied()
    }

    /// The nodes of the stages that have another project name than the stage whose files a call of Compose uses.
    pub(super) fn with_other_name(&self, call: &ComposeCall) -> AffectedNodes {
        let is_in_own_stage = |node: &&Node| {
            let starts = node.process.and_then(|at| self.model.compose.stages.starts.get(&at.deployment));
            let mut starts = starts.into_iter().flat_map(|starts| &starts.all);
            starts.any(|start| self.budget.spend(1) && self.has_files_of(call, start))
        };
        let name = |node: &Node| self.model.likeliest_project_name(node);
        let own_names = distinct(self.in_all_stages(call).filter(is_in_own_stage).map(name));
        if own_names.is_empty() || call.project_name.is_some() {
            return AffectedNodes::default();
        }
        sorted(self.in_all_stages(call).filter(|node| !own_names.contains(&name(node))))
    }

    fn has_files_of(&self, call: &ComposeCall, start: &ComposeStart) -> bool {
        let mut files = start.files.iter().map(|file| self.sources.name(*file));
        match call.command.files.as_slice() {
            [] => files.all(|file| is_default_file(path::file_name(file))),
            named => {
                named.len() == start.files.len()
                    && named.iter().zip(files).all(|(written, file)| script::may_be_same(written, file))
            }
        }
    }

    /// The folder of the repository in which a call of Compose runs.
    pub(super) fn folder_of<'c>(&self, call: &'c ComposeCall) -> Option<&'c str> {
        Some(self.projects.locate(call)?.1)
    }

    /// The nodes in the containers or pods with these names, for a command in `file`.
    pub(super) fn in_containers(&self, file: FileId, names: &[&str]) -> AffectedNodes {
        let nodes = names.iter().filter_map(|name| self.by_container.get(*name)).flatten().copied();
        sorted(nodes.filter(|node| self.model.concerns(self.sources.name(file), node)))
    }

    /// The nodes that this very `docker run` or `kafka-server-start` defines.
    pub(super) fn started_by(&self, command: &Command) -> AffectedNodes {
        let is_started = |node: &&Node| match self.model.process_of(node) {
            Some(process) => {
                command.span.contains(node.anchor)
                    || command.value("--name").is_some_and(|name| name.as_str() == process.name.as_str())
            }
            None => node.starts.iter().any(|start| start.span == command.span),
        };
        sorted(self.by_start_file.get(&command.span.file).into_iter().flatten().copied().filter(is_started))
    }

    /// The nodes without a container that a unit starts, if its name is one for Kafka itself, such as `kafka` or `confluent-server`.
    pub(super) fn of_unit(&self, file: FileId, unit: &str) -> AffectedNodes {
        let is_for_kafka = names_server(unit.split('@').next().unwrap_or(unit)) || unit == "confluent-server";
        if is_for_kafka { self.near(file, |node| node.process.is_none()) } else { AffectedNodes::default() }
    }

    /// The nodes that a tool reaches with these bootstrap `servers`. `own` has the nodes of its container, if it runs in one.
    pub(super) fn at_address(
        &self,
        file: FileId,
        servers: &Text,
        own: Option<&AffectedNodes>,
    ) -> AffectedNodes {
        let Some(first) = servers.slice().split(b',').next().and_then(address::host_port) else {
            return AffectedNodes::default();
        };
        let host = address::lower(first.host.as_str());
        if !address::is_loopback(&host) {
            let has_name =
                |process: &Process| process.instance.endpoints.iter().any(|one| one.host.as_str() == host);
            let claimed = self.model.claimed(&host);
            return self.near(file, |node| {
                claimed.binary_search(&node.at).is_ok() || self.model.process_of(node).is_some_and(has_name)
            });
        }
        match (own, first.port()) {
            (Some(nodes), _) => nodes.clone(),
            (None, Some(port)) => {
                self.near(file, |node| !self.model.is_pod(node) && self.model.is_machine_port(node, port))
            }
            (None, None) => AffectedNodes::default(),
        }
    }

    /// The `wanted` nodes among those that a command in `file` may be about.
    pub(super) fn near(&self, file: FileId, wanted: impl Fn(&Node) -> bool) -> AffectedNodes {
        let nodes = self.model.nodes_near(self.sources.name(file)).take_while(|_| self.budget.spend(1));
        sorted(nodes.filter(|node| wanted(node)))
    }
}

fn sorted<'m>(nodes: impl Iterator<Item = &'m Node>) -> AffectedNodes {
    distinct(nodes.map(|node| node.at)).into()
}
