//! Collects the results of rendering templates for hosts, which come from an Ansible inventory or from one env file per host.

use std::sync::Arc;

use super::copies;
use crate::shared::files::ansible_delivery::AnsibleDelivery;
use crate::shared::files::rendered::RenderedFiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::is_server_variable;
use kraftlint_knowledge::kafka::jaas;
use kraftlint_model::PropertyFile;
use kraftlint_model::compose::stage::ProfileSelection;
use kraftlint_model::diff::ansible_handlers::TaskOutcome;
use kraftlint_model::network::firewall::Firewall;
use kraftlint_reading::compose::ComposeProject;

/// The deployments, nodes, clients and files of templated hosts, before they are added to the model.
#[derive(Default)]
pub(crate) struct TemplatedMachines {
    pub(crate) deployments: Vec<Deployment>,
    /// The enabled Compose profiles of the deployments, by [`profiles_key`].
    profiles: HashMap<Vec<FileId>, Vec<String>>,
    /// The nodes that run outside containers, each with its property file if the user wrote that file.
    pub(crate) nodes: Vec<(Node, Option<Arc<Properties>>)>,
    /// The rendered systemd units that start the nodes.
    pub(crate) units: Vec<FileId>,
    pub(crate) clients: Vec<Client>,
    /// The rendered client configurations and scripts.
    pub(crate) rendered: RenderedFiles,
    /// The templates behind `rendered` that no later phase needs to read.
    pub(crate) consumed_templates: Vec<FileId>,
    /// The folders of the hosts that represent all hosts of a play, because no inventory lists the real ones.
    pub(crate) unlisted_host_folders: HashSet<String>,
    /// The firewalls, by machine.
    pub(crate) firewalls: HashMap<String, Vec<Firewall>>,
    /// Where an installer puts Kafka's tools, by the folder of the host.
    pub(crate) tool_folders: HashMap<String, String>,
    /// The folder of each host, and what Ansible delivers to that host.
    pub(crate) deliveries: Vec<(String, Vec<AnsibleDelivery>)>,
    /// The folder of each host, and the outcomes of the tasks that its handlers depend on.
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
        self.consumed_templates.append(&mut other.consumed_templates);
        self.unlisted_host_folders.extend(other.unlisted_host_folders);
        self.firewalls.extend(other.firewalls);
        self.tool_folders.extend(other.tool_folders);
        self.deliveries.append(&mut other.deliveries);
        self.outcomes.append(&mut other.outcomes);
    }

    /// Records the Compose profiles that the variables of `project` enable.
    pub(crate) fn select_profiles(&mut self, project: &ComposeProject, profiles: Vec<String>) {
        if !profiles.is_empty() {
            self.profiles.insert(profiles_key(&project.files, &project.env_files), profiles);
        }
    }

    /// Estimates the memory that the nodes and containers take until the checks end.
    pub(crate) fn estimated_bytes(&self) -> usize {
        let node_sizes = self.nodes.iter().map(|(node, _)| copies::bytes_of_node(&node.settings));
        node_sizes.chain(self.containers().map(copies::bytes_of_process)).sum()
    }

    /// Returns the value of `process.roles` for each node, and for each container that looks like one. It is empty if it is not set.
    pub(crate) fn server_roles(&self) -> impl Iterator<Item = &str> {
        let node_roles = self
            .nodes
            .iter()
            .map(|(node, _)| node.settings.get("process.roles").map_or("", |roles| roles.value.as_str()));
        node_roles.chain(self.containers().filter_map(roles_of_container))
    }

    /// Returns the templates that were rendered for these hosts.
    pub(crate) fn templates(&self, sources: &Sources) -> HashSet<FileId> {
        let node_files = self.nodes.iter().map(|(node, _)| node.anchor.file);
        let mounts = self.containers().flat_map(|process| &process.mounts);
        let mounted_files = mounts.filter_map(|mount| rendered_content(mount).map(Text::file));
        let deployment_files =
            self.deployments.iter().flat_map(|deployment| deployment.files.iter().copied());
        let other_files = self.units.iter().chain(&self.consumed_templates).copied();

        let files = node_files.chain(mounted_files).chain(deployment_files).chain(other_files);
        files.map(|file| sources.template_of(file)).collect()
    }

    fn containers(&self) -> impl Iterator<Item = &Process> {
        self.deployments.iter().flat_map(|deployment| &deployment.processes)
    }

    /// Moves everything into `model`, except for the rendered files and deliveries, which `reader` keeps for later phases.
    pub(crate) fn add_to(self, reader: &mut Reader<'_>, model: &mut Model) {
        reader.rendered_units = self.units;
        reader.rendered = self.rendered;
        model.clients.extend(self.clients);
        model.hosts.stand_in_folders = self.unlisted_host_folders;
        model.hosts.firewalls = self.firewalls;
        model.hosts.tool_folders.extend(self.tool_folders);
        for (host, outcomes) in self.outcomes {
            model.hosts.outcomes.entry(host).or_default().extend(outcomes);
        }
        for (host, deliveries) in self.deliveries {
            reader.deliveries.entry(host).or_default().extend(deliveries);
        }

        for deployment in self.deployments {
            let profiles = self.profiles.get(&profiles_key(&deployment.files, &deployment.env_files));
            let deployment_ref = model.deployments.push(deployment);
            if let Some(profiles) = profiles {
                let selection = ProfileSelection::of_profiles(profiles.clone());
                model.compose.stages.selections.insert(deployment_ref, vec![selection]);
            }
        }

        for (node, properties) in self.nodes {
            let file = node.anchor.file;
            let node_ref = model.add_node(node);
            if let Some(properties) = properties {
                model.property_files.push(PropertyFile::of_node(file, properties, node_ref));
            }
        }
    }
}

/// Identifies a Compose project by its compose files and env files.
fn profiles_key(files: &[FileId], env_files: &[FileId]) -> Vec<FileId> {
    [files, env_files].concat()
}

/// Returns the roles in a container's environment, `""` for a Kafka server without them, and `None` for any other container.
fn roles_of_container(process: &Process) -> Option<&str> {
    let variable =
        process.environment.iter().find(|variable| variable.name.as_str().ends_with("PROCESS_ROLES"));
    if let Some(roles) = variable.and_then(|variable| variable.value.as_ref()) {
        return Some(roles.as_str());
    }
    let is_server =
        process.variable_names().any(is_server_variable) || process.mounts.iter().any(is_property_file);
    is_server.then_some("")
}

/// Returns `true` if `mount` has known content that is not a JAAS file. That is assumed to be a rendered property file, although it may
/// be any inline Compose config.
fn is_property_file(mount: &Mount) -> bool {
    rendered_content(mount).is_some_and(|text| jaas::parse_sections(text.as_str()).is_none())
}

fn rendered_content(mount: &Mount) -> Option<&Text> {
    if let MountSource::Content(text) = &mount.source { Some(text) } else { None }
}
