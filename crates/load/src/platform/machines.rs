//! What templates give to the hosts of an inventory, or to those with an env file.

use std::sync::Arc;

use super::copies;
use crate::shared::files::ansible_delivery::AnsibleDelivery;
use crate::shared::files::rendered::RenderedFiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::jaas;
use kraftlint_model::PropertyFile;
use kraftlint_model::compose::stage::ProfileSelection;
use kraftlint_model::diff::ansible_handlers::TaskOutcome;
use kraftlint_model::network::firewall::Firewall;
use kraftlint_reading::compose::ComposeProject;

#[derive(Default)]
pub(crate) struct TemplatedMachines {
    pub(crate) deployments: Vec<Deployment>,
    /// The profiles that are switched on in each of those, by its compose files and env files.
    profiles: HashMap<Vec<FileId>, Vec<String>>,
    /// The nodes outside containers, each with its property file if that is the user's own.
    pub(crate) nodes: Vec<(Node, Option<Arc<Properties>>)>,
    /// The rendered units that start them.
    pub(crate) units: Vec<FileId>,
    pub(crate) clients: Vec<Client>,
    pub(crate) rendered: RenderedFiles,
    /// The templates of `rendered` that have nothing else to read.
    pub(crate) used_up: Vec<FileId>,
    /// The folders of the hosts that stand for all hosts of a play.
    pub(crate) unlisted: HashSet<String>,
    /// By machine.
    pub(crate) firewalls: HashMap<String, Vec<Firewall>>,
    /// By the folder of the host.
    pub(crate) tool_folders: HashMap<String, String>,
    /// All that a host gets, with its folder.
    pub(crate) deliveries: Vec<(String, Vec<AnsibleDelivery>)>,
    /// The same for what its handlers depend on.
    pub(crate) outcomes: Vec<(String, Vec<TaskOutcome>)>,
}

impl TemplatedMachines {
    pub(crate) fn append(&mut self, mut other: TemplatedMachines) {
        self.deployments.append(&mut other.deployments);
        self.profiles.extend(other.profiles);
        self.nodes.append(&mut other.nodes);
        self.units.append(&mut other.units);
        self.clients.append(&mut other.clients);
        self.rendered.clients.append(&mut other.rendered.clients);
        self.rendered.scripts.append(&mut other.rendered.scripts);
        self.used_up.append(&mut other.used_up);
        self.unlisted.extend(other.unlisted);
        self.firewalls.extend(other.firewalls);
        self.tool_folders.extend(other.tool_folders);
        self.deliveries.append(&mut other.deliveries);
        self.outcomes.append(&mut other.outcomes);
    }

    /// Records the profiles that the variables of a project switch on.
    pub(crate) fn select_profiles(&mut self, project: &ComposeProject, profiles: Vec<String>) {
        if !profiles.is_empty() {
            self.profiles.insert([&project.files[..], &project.env_files].concat(), profiles);
        }
    }

    /// About the memory that they take until the end of the checks.
    pub(crate) fn bytes(&self) -> usize {
        let of_nodes = self.nodes.iter().map(|(node, _)| copies::bytes_of_node(&node.settings));
        let processes = self.deployments.iter().flat_map(|deployment| &deployment.processes);
        of_nodes.chain(processes.map(copies::bytes_of_process)).sum()
    }

    /// For each node, and each container that looks like one, the text of its roles.
    pub(crate) fn servers(&self) -> impl Iterator<Item = &str> {
        let of_nodes = self
            .nodes
            .iter()
            .map(|(node, _)| node.settings.get("process.roles").map_or("", |roles| roles.value.as_str()));
        let of_containers =
            self.deployments.iter().flat_map(|deployment| &deployment.processes).filter_map(|process| {
                let roles = process
                    .environment
                    .iter()
                    .find(|variable| variable.name.as_str().ends_with("PROCESS_ROLES"));
                let has_file = || process.mounts.iter().any(is_property_file);
                let is_server = || {
                    process.variable_names().any(kraftlint_knowledge::image::variable::names_server)
                        || has_file()
                };
                roles
                    .and_then(|roles| roles.value.as_ref())
                    .map(Text::as_str)
                    .or_else(|| is_server().then_some(""))
            });
        of_nodes.chain(of_containers)
    }

    /// The files that were filled in to make them.
    pub(crate) fn templates(&self, sources: &Sources) -> HashSet<FileId> {
        let mounts = self
            .deployments
            .iter()
            .flat_map(|deployment| &deployment.processes)
            .flat_map(|process| &process.mounts);
        let mounted = mounts.filter_map(|mount| {
            if let MountSource::Content(text) = &mount.source { Some(text.file()) } else { None }
        });
        let of_containers = self.deployments.iter().flat_map(|deployment| deployment.files.iter().copied());
        let files = self.nodes.iter().map(|(node, _)| node.anchor.file).chain(mounted).chain(of_containers);
        files
            .chain(self.units.iter().chain(&self.used_up).copied())
            .map(|file| sources.template_of(file))
            .collect()
    }

    pub(crate) fn add_to(self, reader: &mut Reader<'_>, model: &mut Model) {
        reader.rendered_units = self.units;
        reader.rendered = self.rendered;
        model.clients.extend(self.clients);
        model.hosts.unlisted = self.unlisted;
        model.hosts.firewalls = self.firewalls;
        model.hosts.tool_folders.extend(self.tool_folders);
        for (host, outcomes) in self.outcomes {
            model.hosts.outcomes.entry(host).or_default().extend(outcomes);
        }
        for (host, deliveries) in self.deliveries {
            reader.deliveries.entry(host).or_default().extend(deliveries);
        }

        for deployment in self.deployments {
            let profiles = self.profiles.get(&[&deployment.files[..], &deployment.env_files].concat());
            let at = model.deployments.push(deployment);
            let selection =
                profiles.map(|profiles| (at, vec![ProfileSelection::of_profiles(profiles.clone())]));
            model.compose.stages.selections.extend(selection);
        }
        for (node, properties) in self.nodes {
            let (file, node) = (node.anchor.file, model.add(node));
            model
                .documents
                .extend(properties.map(|properties| PropertyFile::of_node(file, properties, node)));
        }
    }
}

/// The other files that are filled in for a container are JAAS files.
fn is_property_file(mount: &Mount) -> bool {
    matches!(&mount.source, MountSource::Content(text) if jaas::sections(text.as_str()).is_none())
}
