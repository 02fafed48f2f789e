//! Finds the node ids and addresses that are the same in the examples of all hosts. Each host is to fill in its own.

use super::nodes;
use crate::shared::files::examples::variable_at_start;
use crate::shared::prelude::*;
use kraftlint_model::{DeploymentRef, LoadedModel};

/// One host runs at most a controller and a broker. A project with more nodes is a cluster of its own.
const MOST_NODES_OF_HOST: usize = 2;

/// A project that may be for one of several hosts, and the values in its example.
pub(super) struct HostProject<'e> {
    pub(super) project: DeploymentRef,
    pub(super) values: &'e HashMap<String, String>,
}

/// An id or a host name as it is written: `kafka${N}.${DOMAIN}` is `kafka`, followed by two variables.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    prefix: String,
    variables: Vec<String>,
}

pub(super) fn is_host(model: &Model, project: DeploymentRef) -> bool {
    (1..=MOST_NODES_OF_HOST).contains(&model.nodes_of(project).count())
}

/// The variables of each identity that is the same for all hosts below some folder, each with the folder of its example.
pub(super) fn shared_identities<'m, 'e>(
    loaded: &'m LoadedModel,
    hosts: impl Iterator<Item = HostProject<'e>>,
) -> Vec<(&'m str, String)> {
    let mut groups = Groups::default();
    for host in hosts {
        let Some(project) = loaded.model.deployments.get(host.project) else { continue };
        for process in loaded.model.nodes_of(host.project).filter_map(|node| loaded.model.process_of(node)) {
            // Several hosts may also have their files in one folder, as `compose.node1.yml` and `compose.node2.yml`.
            let number = by_name::host_number(path::file_name(loaded.sources.name(process.file)));
            for identity in identities(process, &loaded.sources) {
                let values = Vec::from_iter(identity.variables.iter().map(|name| host.values.get(name)));
                for folder in distinct(path::upwards(&project.folder).chain([""])) {
                    groups
                        .add((folder, identity.clone()), ((project.folder.as_str(), number), values.clone()));
                }
            }
        }
    }

    let mut shared = Vec::new();
    for ((_, identity), members) in groups {
        let hosts = distinct(members.iter().map(|(host, _)| *host));
        if hosts.len() > 1 && distinct(members.iter().map(|(_, values)| values)).len() == 1 {
            for (folder, _) in hosts {
                shared.extend(identity.variables.iter().map(|name| (folder, name.clone())));
            }
        }
    }
    shared
}

/// The node id of a container, and the hosts that it advertises or binds to, as far as they have variables.
fn identities(process: &Process, sources: &Sources) -> Vec<Identity> {
    let mut written = Vec::new();
    for variable in &process.environment {
        let name = variable.name.as_str();
        let is_id = ends_with_any(name, &nodes::IDS);
        if !is_id && !name.ends_with("LISTENERS") {
            continue;
        }
        let value = variable.value.as_ref().map(|value| sources.text(value.place())).unwrap_or_default();
        if value.contains('$') {
            written.extend(value.split(',').map(str::to_owned));
        }
        // A name without a value is passed on as it is.
        if (is_id || ends_with_any(name, &nodes::ADVERTISED)) && !value.contains('$') {
            written.push(format!("${name}"));
        }
    }
    for port in &process.instance.ports {
        let text = sources.text(port.text.place());
        let has_host = text.replace(":-", "").replace(":?", "").matches(':').count() > 1;
        written.extend(has_host.then(|| text.into_owned()));
    }
    for command in [&process.entrypoint, &process.command].into_iter().flatten() {
        let text = sources.text(command.span);
        let words = text.split([' ', ',', '\n']).filter(|word| contains_any(word, &[".id=", "://"]));
        written.extend(words.map(str::to_owned));
    }
    written.iter().filter_map(|text| Identity::of(text)).collect()
}

impl Identity {
    /// That of an id, a listener or a published port. Variables for port numbers are left out, since hosts may share those.
    fn of(written: &str) -> Option<Identity> {
        let address = address::without_scheme(written);
        let (prefix, _) = address.split_once('$')?;

        let mut variables = Vec::new();
        for (before, rest) in address.match_indices('$').filter_map(|(at, _)| address.split_at_checked(at)) {
            let name = variable_at_start(rest);
            let is_list_of_listeners = name.ends_with("LISTENERS") && !name.contains("ADVERTISED");
            if !before.ends_with(':') && !name.contains("PORT") && !is_list_of_listeners {
                variables.push(name.to_owned());
            }
        }
        let prefix = prefix.rsplit(['=', '"', '\'']).next().unwrap_or_default().to_owned();
        (!variables.is_empty()).then_some(Identity { prefix, variables })
    }
}
