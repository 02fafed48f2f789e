//! What a start gives its nodes, in a form that can be compared with other starts.

use std::collections::{BTreeMap, BTreeSet};

use super::{StartKnowledge, VariablePurpose};
use crate::compose::problem::ComposeProblem;
use crate::compose::project::{ComposeProject, ComposeService};
use crate::container::{Mount, MountSource, Variable};
use crate::source::FileId;
use crate::text::Text;
use crate::words::contains_any;

/// A service, and one of its variables.
pub(super) type ServiceVariable = (String, String);

#[derive(Default)]
pub(super) struct StartOutline {
    /// All that each node gets.
    pub(super) nodes: BTreeMap<String, String>,
    /// The part of that which decides whether the cluster forms.
    pub(super) founding: BTreeMap<String, String>,
    /// The variables that each node needs, with the files of their values.
    pub(super) required: BTreeMap<ServiceVariable, FileId>,
    /// The nodes that get their roles from a variable, or may get them from a file or a command.
    pub(super) configured: BTreeSet<String>,
    /// The size limits of all services.
    pub(super) limits: BTreeMap<ServiceVariable, String>,
    /// The variables of the other services that are about Kafka.
    pub(super) clients: BTreeMap<ServiceVariable, String>,
    /// The variables of Compose that have no value.
    pub(super) unset: BTreeSet<String>,
}

impl StartOutline {
    pub(super) fn of(project: &ComposeProject, known: &StartKnowledge) -> StartOutline {
        let mut outline =
            StartOutline { unset: unset(project).cloned().collect(), ..StartOutline::default() };
        for service in &project.services {
            for variable in &service.environment {
                if (known.purpose)(variable.name.as_str()) == VariablePurpose::SizeLimit {
                    outline.limits.insert(key(service, variable), value(variable).to_owned());
                }
            }
            if (known.is_node)(service) {
                outline.nodes.insert(service.name.to_string(), definition(project, service));
                outline.add_founding(service, known);
                outline.configured.extend(may_have_roles(service, known).then(|| service.name.to_string()));
            } else {
                let about_kafka = service.environment.iter().filter(|one| is_about_kafka(one.name.as_str()));
                outline.clients.extend(about_kafka.map(|one| (key(service, one), value(one).to_owned())));
            }
        }
        outline
    }

    /// Whether `other` gives one of these nodes its roles, or adds one of their voters.
    pub(super) fn is_completed_by(&self, other: &StartOutline) -> bool {
        let is_voter = |node: &String| self.founding.values().any(|own| own.contains(&format!("@{node}:")));
        other
            .configured
            .difference(&self.configured)
            .any(|node| self.nodes.contains_key(node) || is_voter(node))
    }

    fn add_founding(&mut self, node: &ComposeService, known: &StartKnowledge) {
        let founding = self.founding.entry(node.name.to_string()).or_default();
        for variable in &node.environment {
            let purpose = (known.purpose)(variable.name.as_str());
            if purpose != VariablePurpose::Other {
                founding.extend([variable.name.as_str(), "=", value(variable), "\n"]);
            }
            if let (
                VariablePurpose::Role | VariablePurpose::Voters | VariablePurpose::Required,
                Some(value),
            ) = (purpose, &variable.value)
            {
                self.required.insert(key(node, variable), value.span().file);
            }
            // Only peers on other machines need a published port.
            if purpose == VariablePurpose::Voters && !value(variable).contains(&format!("@{}:", node.name)) {
                let ports = node.ports.iter().filter_map(|port| Some(format!(":{}", port.published?.start)));
                founding.extend(ports.filter(|port| value(variable).contains(port)));
            }
        }
        let files = node.mounts.iter().filter(|mount| mount.target.as_str().ends_with(".properties"));
        founding.extend(files.map(source).chain(node.words().map(Text::as_str)));
    }
}

fn may_have_roles(node: &ComposeService, known: &StartKnowledge) -> bool {
    node.environment.iter().any(|variable| (known.purpose)(variable.name.as_str()) == VariablePurpose::Role)
        || node.environment_incomplete.is_some()
        || node.has_command()
        || node.mounts.iter().any(|mount| mount.target.as_str().ends_with(".properties"))
}

fn is_about_kafka(variable: &str) -> bool {
    contains_any(&variable.to_ascii_lowercase(), &["bootstrap", "broker", "kafka"])
}

pub(in crate::compose) fn unset(project: &ComposeProject) -> impl Iterator<Item = &String> {
    project.problems.iter().filter_map(|problem| match problem {
        ComposeProblem::Unset { name, .. } | ComposeProblem::Required { name, .. } => Some(name),
        _ => None,
    })
}

pub(super) fn key(service: &ComposeService, variable: &Variable) -> ServiceVariable {
    (service.name.to_string(), variable.name.to_string())
}

pub(super) fn value(variable: &Variable) -> &str {
    variable.value.as_ref().map_or("", Text::as_str)
}

pub(super) fn source(mount: &Mount) -> &str {
    match &mount.source {
        MountSource::Bind(text, _)
        | MountSource::Volume(text)
        | MountSource::Named(text)
        | MountSource::Content(text) => text.as_str(),
        MountSource::Anonymous | MountSource::Variable(_) | MountSource::Other => "",
    }
}

/// Its settings, addresses and disks. Labels, health checks and the like do not make another cluster.
fn definition(project: &ComposeProject, node: &ComposeService) -> String {
    let ComposeService { image, hostname, container_name, network_mode, replicas, user, memory, .. } = node;
    let mut texts = Vec::from_iter(
        [image, hostname, container_name, network_mode, replicas, user, memory].into_iter().flatten(),
    );
    texts.extend(node.words().chain(&node.profiles).chain(node.ports.iter().map(|port| &port.text)));
    texts.extend(node.networks.iter().flat_map(|network| network.aliases.iter().chain(&network.address)));
    texts.extend(node.extra_hosts.iter().flat_map(|(name, address)| [name, address]));
    if let Some(build) = &node.build {
        texts.extend(
            build.args.iter().flat_map(|(_, value)| value).chain(&build.dockerfile).chain(&build.target),
        );
    }

    let mut lines = vec![project.name.clone().unwrap_or_default()];
    for mount in &node.mounts {
        lines.push(format!("{}:{}", source(mount), mount.target));
        let volume = project.volumes.iter().find(|volume| volume.name.as_str() == source(mount));
        texts.extend(volume.into_iter().flat_map(|volume| volume.fixed_name.iter().chain(&volume.device)));
    }
    // Two overlays or env files with the same values are still two.
    for variable in &node.environment {
        let spans = variable.value.iter().flat_map(|value| value.slice().spans());
        let env_file = spans.map(|span| span.file).find(|file| project.env_files.contains(file));
        lines.push(format!("{}={} {:?} {env_file:?}", variable.name, value(variable), variable.name.file()));
    }
    lines.extend(texts.into_iter().map(Text::to_string));
    lines.join("\n")
}
