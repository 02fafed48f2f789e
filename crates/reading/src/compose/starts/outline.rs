//! Summarises what a start gives its Kafka nodes and clients, in a form that can be compared with other starts.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.

use std::collections::{BTreeMap, BTreeSet};

use super::{StartKnowledge, VariablePurpose};
use crate::compose::problem::ComposeProblem;
use crate::compose::project::{ComposeProject, ComposeService};
use crate::container::{Mount, MountSource, Variable};
use crate::source::FileId;
use crate::text::Text;
use crate::words::contains_any;

/// Identifies a variable or a mount within a project.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct ServiceSettingKey {
    pub(super) service: String,
    /// The name of the variable, or the target of the mount.
    pub(super) name: String,
}

/// The parts of a project that decide whether two starts describe the same cluster.
#[derive(Default)]
pub(super) struct StartOutline {
    /// The serialised definition of each node, by service name.
    pub(super) nodes: BTreeMap<String, String>,
    /// The serialised settings that decide whether the nodes form a cluster, by service name.
    pub(super) cluster_settings: BTreeMap<String, String>,
    /// The variables that a node cannot start without, each with the file that has its value.
    pub(super) required_variables: BTreeMap<ServiceSettingKey, FileId>,
    /// The nodes that get their roles from a variable, or may get them from a file or a command.
    nodes_with_roles: BTreeSet<String>,
    /// The message size limits of all services.
    pub(super) size_limits: BTreeMap<ServiceSettingKey, String>,
    /// The Kafka-related variables of the services that are not nodes.
    pub(super) client_variables: BTreeMap<ServiceSettingKey, String>,
    /// The variables that the compose files interpolate, but that have no value.
    pub(super) unset_variables: BTreeSet<String>,
}

impl StartOutline {
    pub(super) fn new(project: &ComposeProject, knowledge: &StartKnowledge) -> StartOutline {
        let mut outline = StartOutline {
            unset_variables: unset_variables(project).cloned().collect(),
            ..StartOutline::default()
        };
        for service in &project.services {
            let entry = |variable| (variable_key(service, variable), variable_value(variable).to_owned());
            let is_size_limit = |variable: &&Variable| {
                (knowledge.variable_purpose)(variable.name.as_str()) == VariablePurpose::SizeLimit
            };
            outline.size_limits.extend(service.environment.iter().filter(is_size_limit).map(entry));

            if (knowledge.is_node)(service) {
                outline.nodes.insert(service.name.to_string(), serialise_node(project, service));
                outline.add_cluster_settings(service, knowledge);
                if may_have_roles(service, knowledge) {
                    outline.nodes_with_roles.insert(service.name.to_string());
                }
            } else {
                let about_kafka =
                    service.environment.iter().filter(|variable| is_about_kafka(variable.name.as_str()));
                outline.client_variables.extend(about_kafka.map(entry));
            }
        }
        outline
    }

    /// Returns `true` if `other` gives roles to one of these nodes, or to one of their voters, that has none here.
    pub(super) fn is_completed_by(&self, other: &StartOutline) -> bool {
        // A voter is written as `1@kafka1:9093`.
        let is_voter = |node: &String| {
            self.cluster_settings.values().any(|settings| settings.contains(&format!("@{node}:")))
        };
        other
            .nodes_with_roles
            .difference(&self.nodes_with_roles)
            .any(|node| self.nodes.contains_key(node) || is_voter(node))
    }

    /// Records the `cluster_settings` and the `required_variables` of one node.
    fn add_cluster_settings(&mut self, node: &ComposeService, knowledge: &StartKnowledge) {
        let settings = self.cluster_settings.entry(node.name.to_string()).or_default();
        for variable in &node.environment {
            let purpose = (knowledge.variable_purpose)(variable.name.as_str());
            if purpose == VariablePurpose::Other {
                continue;
            }
            let value = variable_value(variable);
            settings.extend([variable.name.as_str(), "=", value, "\n"]);

            let is_required = matches!(
                purpose,
                VariablePurpose::Role | VariablePurpose::Voters | VariablePurpose::Required
            );
            if is_required && let Some(text) = &variable.value {
                self.required_variables.insert(variable_key(node, variable), text.span().file);
            }
            // If the voters do not name the node by its service, its peers may be on other machines and need a published port.
            if purpose == VariablePurpose::Voters && !value.contains(&format!("@{}:", node.name)) {
                let ports = node.ports.iter().filter_map(|port| Some(format!(":{}", port.published?.start)));
                settings.extend(ports.filter(|port| value.contains(port)));
            }
        }

        // A mounted properties file or a command can set anything.
        settings.extend(node.mounts.iter().filter(|mount| is_properties_file(mount)).map(mount_source));
        settings.extend(node.command_words().map(Text::as_str));
    }
}

/// Returns the names of the variables that the project's files interpolate, but that have no value.
pub(super) fn unset_variables(project: &ComposeProject) -> impl Iterator<Item = &String> {
    project.problems.iter().filter_map(unset_variable_name)
}

/// Returns the name of the variable if `problem` is about one that has no value.
pub(super) fn unset_variable_name(problem: &ComposeProblem) -> Option<&String> {
    match problem {
        ComposeProblem::Unset { name, .. } | ComposeProblem::Required { name, .. } => Some(name),
        _ => None,
    }
}

pub(super) fn variable_key(service: &ComposeService, variable: &Variable) -> ServiceSettingKey {
    ServiceSettingKey { service: service.name.to_string(), name: variable.name.to_string() }
}

/// Returns the value of a variable, or an empty string if it has none.
pub(super) fn variable_value(variable: &Variable) -> &str {
    variable.value.as_ref().map_or("", Text::as_str)
}

/// Returns the path, name or content that is mounted, or an empty string for other kinds of mount.
pub(super) fn mount_source(mount: &Mount) -> &str {
    match &mount.source {
        MountSource::Bind(text, _)
        | MountSource::Volume(text)
        | MountSource::Named(text)
        | MountSource::Content(text) => text.as_str(),
        MountSource::Anonymous | MountSource::Variable(_) | MountSource::Other => "",
    }
}

fn may_have_roles(node: &ComposeService, knowledge: &StartKnowledge) -> bool {
    knowledge.has_role_variable(node)
        || node.environment_gap.is_some()
        || node.has_command()
        || node.mounts.iter().any(is_properties_file)
}

fn is_properties_file(mount: &Mount) -> bool {
    mount.target.as_str().ends_with(".properties")
}

fn is_about_kafka(variable_name: &str) -> bool {
    contains_any(&variable_name.to_ascii_lowercase(), &["bootstrap", "broker", "kafka"])
}

/// Serialises the settings, addresses and disks of a node. Labels, health checks and the like do not make it another cluster.
fn serialise_node(project: &ComposeProject, node: &ComposeService) -> String {
    let mut lines = vec![project.name.clone().unwrap_or_default()];
    let mut texts = container_texts(node);
    for mount in &node.mounts {
        lines.push(format!("{}:{}", mount_source(mount), mount.target));
        if let Some(volume) =
            project.volumes.iter().find(|volume| volume.name.as_str() == mount_source(mount))
        {
            texts.extend(volume.fixed_name.iter().chain(&volume.device));
        }
    }

    // Each variable includes the files that it comes from, so that two overlays or env files with equal values stay separate.
    for variable in &node.environment {
        let spans = variable.value.iter().flat_map(|value| value.slice().spans());
        let env_file = spans.map(|span| span.file).find(|file| project.env_files.contains(file));
        lines.push(format!(
            "{}={} {:?} {env_file:?}",
            variable.name,
            variable_value(variable),
            variable.name.file()
        ));
    }
    lines.extend(texts.into_iter().map(Text::to_string));
    lines.join("\n")
}

/// Returns the values that define a node's container, apart from its variables and mounts.
fn container_texts(node: &ComposeService) -> Vec<&Text> {
    let ComposeService {
        image, hostname, container_name, network_mode, replicas, user, memory_limit, ..
    } = node;
    let mut texts = Vec::from_iter(
        [image, hostname, container_name, network_mode, replicas, user, memory_limit].into_iter().flatten(),
    );
    texts.extend(node.command_words().chain(&node.profiles).chain(node.ports.iter().map(|port| &port.text)));
    texts.extend(node.networks.iter().flat_map(|network| network.aliases.iter().chain(&network.address)));
    texts.extend(node.extra_hosts.iter().flat_map(|(name, address)| [name, address]));
    if let Some(build) = &node.build {
        texts.extend(build.args.iter().flat_map(|(_, value)| value));
        texts.extend(build.dockerfile.iter().chain(&build.target));
    }
    texts
}
