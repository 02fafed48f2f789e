//! Looks up the processes of all deployments, and what they run.

use super::deployment::Process;
use crate::clients::build_folders::BuiltFrom;
use crate::clients::client::Client;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_knowledge::script::{ConnectRequest, Script};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;

impl Model {
    /// The requests that create connectors, each with the process that sends it, if one does.
    pub fn requests(&self) -> impl Iterator<Item = (Option<ProcessRef>, &ConnectRequest)> {
        let of_processes = self.processes().map(|(at, process)| (Some(at), &process.outgoing.requests));
        let all = of_processes.chain(self.scripts.iter().map(|script| (None, &script.requests)));
        all.flat_map(|(at, requests)| requests.iter().map(move |request| (at, request)))
    }

    /// The commands with which a process starts, after those of its init containers.
    pub fn start_scripts(&self, at: ProcessRef) -> Vec<&Script> {
        match (self.pod_of(at), self.process(at)) {
            (Some(pod), _) => pod.commands.iter().map(|command| &command.actions).collect(),
            (None, Some(process)) if process.has_command() => vec![process.actions()],
            (None, _) => Vec::new(),
        }
    }

    /// The process of a node, if it runs in a container.
    pub fn process_of(&self, node: &Node) -> Option<&Process> {
        self.process(node.process?)
    }

    /// The processes of all deployments.
    pub fn processes(&self) -> impl Iterator<Item = (ProcessRef, &Process)> {
        self.deployments.entries().flat_map(|(deployment, own)| {
            own.processes
                .iter()
                .enumerate()
                .map(move |(process, one)| (ProcessRef { deployment, process }, one))
        })
    }

    /// The Kafka-related containers that have mounts and are not nodes: clients, known programs, and containers with Kafka's tools.
    pub fn programs(&self) -> impl Iterator<Item = (ProcessRef, &Process)> {
        let clients: HashSet<ProcessRef> = self.clients.iter().filter_map(|client| client.process).collect();
        self.processes()
            .filter(|(at, process)| !process.mounts.is_empty() && self.node_of(*at).is_none())
            .filter(move |(at, process)| {
                let has_tools =
                    || process.image.as_ref().is_some_and(|name| image::identify(name, &[]).is_kafka());
                clients.contains(at) || self.neighbour_of(*at).is_some() || has_tools()
            })
    }

    /// Returns `true` if the client is a tool or an application that a script runs. Such a script is only a client if it runs on the host.
    pub fn is_script(&self, client: &Client) -> bool {
        client.process.is_none() && self.scripts.get(client.anchor.file).is_some()
    }

    /// Returns `true` if Compose builds an image from a folder above `folder`, or runs an image that is named after its module. The program
    /// then runs in a container, where variables override its file.
    ///
    /// The name matters because Jib and Spring Boot build `shop/auth-service:1` from `auth_service/src/main` without Compose.
    // RENAME is_built_into_image
    pub fn is_built(&self, folder: &str) -> bool {
        let BuiltFrom { contexts, images } = self.built_from.get_or_init(|| self.collect_built_from());
        let module = folder.split_once("/src/main").map(|(top, _)| bare(path::file_name(top)));
        path::upwards(folder).any(|above| contexts.contains(above) && path::is_below(folder, above))
            || module.is_some_and(|module| images.contains(&module))
    }

    /// Collects the build contexts and image names of the containers that are not nodes.
    fn collect_built_from(&self) -> BuiltFrom {
        let mut found = BuiltFrom::default();
        for (at, process) in self.processes().filter(|(at, _)| self.node_of(*at).is_none()) {
            if let Some(context) = process.build.as_ref().and_then(|build| build.folder.clone()) {
                found.contexts.insert(context);
            } else if self.neighbour_of(at).is_none_or(|n| !n.is_started_by_image) {
                let name = process.image.as_ref().map(|image| ImageReference::parse(image.as_str()).name);
                found.images.extend(name.map(|name| bare(path::file_name(name))));
            }
        }
        found
    }
}
