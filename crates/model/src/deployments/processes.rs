//! Looks up the processes of all deployments, what they run, and whether a client's code runs in one of them.

use super::process::Process;
use crate::clients::build_folders::ApplicationImages;
use crate::clients::client::Client;
use crate::kafka::node::Node;
use crate::model::Model;
use crate::table::ProcessRef;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::script::{ConnectRequest, Script};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;

impl Model {
    /// The requests that create connectors, each with the process that sends it, if one does.
    pub fn connector_requests(&self) -> impl Iterator<Item = (Option<ProcessRef>, &ConnectRequest)> {
        let of_processes =
            self.processes().map(|(at, process)| (Some(at), &process.outgoing.connector_requests));
        let by_sender = of_processes.chain(self.scripts.iter().map(|script| (None, &script.requests)));
        by_sender.flat_map(|(at, requests)| requests.iter().map(move |request| (at, request)))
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
        self.deployments.entries().flat_map(|(deployment_ref, deployment)| {
            let processes = deployment.processes.iter().enumerate();
            processes.map(move |(index, process)| {
                (ProcessRef { deployment: deployment_ref, process: index }, process)
            })
        })
    }

    /// The Kafka-related containers that have mounts and are not nodes: clients, known programs, and containers with Kafka's tools.
    pub fn kafka_programs_with_mounts(&self) -> impl Iterator<Item = (ProcessRef, &Process)> {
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
    pub fn is_run_by_script(&self, client: &Client) -> bool {
        client.process.is_none() && self.scripts.get(client.anchor.file).is_some()
    }

    /// Returns `true` if Compose builds an image from a folder above `folder`, or runs an image that is named after its module. The program
    /// then runs in a container, where variables override its file.
    ///
    /// The name matters because Jib and Spring Boot build `shop/auth-service:1` from `auth_service/src/main` without Compose.
    pub fn is_built_into_image(&self, folder: &str) -> bool {
        let ApplicationImages { build_contexts, image_names } =
            self.application_images.get_or_init(|| self.collect_application_images());
        let module = folder.split_once("/src/main").map(|(root, _)| relaxed_name(path::file_name(root)));
        path::upwards(folder).any(|above| build_contexts.contains(above) && path::is_below(folder, above))
            || module.is_some_and(|module| image_names.contains(&module))
    }

    /// Collects the build contexts and image names of the containers that are not nodes.
    fn collect_application_images(&self) -> ApplicationImages {
        let mut images = ApplicationImages::default();
        for (at, process) in self.processes().filter(|(at, _)| self.node_of(*at).is_none()) {
            if let Some(context) = process.build.as_ref().and_then(|build| build.folder.clone()) {
                images.build_contexts.insert(context);
            } else if self.neighbour_of(at).is_none_or(|neighbour| !neighbour.is_started_by_image) {
                let name = process.image.as_ref().map(|image| ImageReference::parse(image.as_str()).name);
                images.image_names.extend(name.map(|name| relaxed_name(path::file_name(name))));
            }
        }
        images
    }
}
