//! Finds the variables for node ids and addresses that have the same value in the `.env` examples of all hosts.
//!
//! If `host1/.env.example` and `host2/.env.example` both have `NODE_ID=1`, each host is meant to fill in its own value.

use super::nodes;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::variable_at_start;
use kraftlint_model::{DeploymentRef, LoadedModel};

/// One host runs at most a controller and a broker. A project with more nodes is a whole cluster.
const MAX_NODES_PER_HOST: usize = 2;

/// A project that may run on one of several hosts, and the values in its example.
pub(super) struct HostProject<'e> {
    pub(super) project: DeploymentRef,
    pub(super) values: &'e HashMap<String, String>,
}

/// A variable in the example of one folder.
pub(super) struct ExampleVariable<'m> {
    pub(super) folder: &'m str,
    pub(super) name: String,
}

/// The unexpanded form of a node id or host name: `kafka${N}.${DOMAIN}` has the prefix `kafka` and the variables `N` and `DOMAIN`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    prefix: String,
    variables: Vec<String>,
}

/// The values that one host's example has for the variables of an [`Identity`].
#[derive(Clone)]
struct HostValues<'m, 'e> {
    folder: &'m str,
    /// The number in a name such as `compose.node2.yml`, which tells the hosts in one folder apart.
    host_number: Option<u32>,
    values: Vec<Option<&'e String>>,
}

/// Returns `true` if `project` has nodes, but few enough to be one host of a larger cluster.
pub(super) fn may_be_one_host(model: &Model, project: DeploymentRef) -> bool {
    (1..=MAX_NODES_PER_HOST).contains(&model.nodes_of(project).count())
}

/// Returns the variables of each id or host name that is the same for all `hosts` below some folder, if there are at least two.
pub(super) fn shared_identity_variables<'m, 'e>(
    loaded: &'m LoadedModel,
    hosts: impl Iterator<Item = HostProject<'e>>,
) -> Vec<ExampleVariable<'m>> {
    let LoadedModel { model, sources, .. } = loaded;
    let mut by_ancestor_and_identity = Groups::default();
    for host in hosts {
        let Some(project) = model.deployments.get(host.project) else { continue };
        for process in model.nodes_of(host.project).filter_map(|node| model.process_of(node)) {
            let host_number = by_name::host_number(path::file_name(sources.name(process.file)));
            for identity in identities(process, sources) {
                let values = identity.variables.iter().map(|name| host.values.get(name)).collect();
                let host_values = HostValues { folder: &project.folder, host_number, values };
                for ancestor in distinct(path::upwards(&project.folder).chain([""])) {
                    by_ancestor_and_identity.add((ancestor, identity.clone()), host_values.clone());
                }
            }
        }
    }

    let mut shared = Vec::new();
    for ((_, identity), members) in by_ancestor_and_identity {
        let hosts = distinct(members.iter().map(|member| (member.folder, member.host_number)));
        if hosts.len() > 1 && distinct(members.iter().map(|member| &member.values)).len() == 1 {
            for (folder, _) in hosts {
                shared.extend(
                    identity.variables.iter().map(|name| ExampleVariable { folder, name: name.clone() }),
                );
            }
        }
    }
    shared
}

/// Returns the node id of a container and the hosts that it advertises or binds to, as far as they contain variables.
fn identities(process: &Process, sources: &Sources) -> Vec<Identity> {
    let mut texts = identity_texts_in_environment(process, sources);
    for port in &process.instance.ports {
        let text = sources.text(port.text.place());
        if has_host_address(&text) {
            texts.push(text.into_owned());
        }
    }
    // A command may have `--override node.id=${ID}`, or a listener.
    for command in [&process.entrypoint, &process.command].into_iter().flatten() {
        let text = sources.text(command.span);
        let words = text.split([' ', ',', '\n']).filter(|word| contains_any(word, &[".id=", "://"]));
        texts.extend(words.map(str::to_owned));
    }
    texts.iter().filter_map(|text| Identity::parse(text)).collect()
}

/// Returns the unexpanded text of the node id and of each listener in the environment of a container.
fn identity_texts_in_environment(process: &Process, sources: &Sources) -> Vec<String> {
    let mut texts = Vec::new();
    for variable in &process.environment {
        let name = variable.name.as_str();
        let is_id = ends_with_any(name, &nodes::ID_SUFFIXES);
        if !is_id && !name.ends_with("LISTENERS") {
            continue;
        }

        let value = variable.value.as_ref().map(|value| sources.text(value.place())).unwrap_or_default();
        if value.contains('$') {
            texts.extend(value.split(',').map(str::to_owned));
        } else if is_id || ends_with_any(name, &nodes::ADVERTISED_SUFFIXES) {
            // `environment: [KAFKA_NODE_ID]` passes on the variable of the same name.
            texts.push(format!("${name}"));
        }
    }
    texts
}

/// Returns `true` for a published port such as `${IP}:9092:9092`. The colons in `${PORT:-9092}` and `${PORT:?}` do not count.
fn has_host_address(port: &str) -> bool {
    port.replace(":-", "").replace(":?", "").matches(':').count() > 1
}

impl Identity {
    /// Parses an id, a listener or a published port. Returns `None` if it has no variable that identifies a node.
    fn parse(text: &str) -> Option<Identity> {
        let address = address::without_scheme(text);
        let (prefix, _) = address.split_once('$')?;

        let mut variables = Vec::new();
        for (before, reference) in
            address.match_indices('$').filter_map(|(offset, _)| address.split_at_checked(offset))
        {
            let name = variable_at_start(reference);
            // Hosts may well use the same ports and bind to the same listeners.
            let is_port = before.ends_with(':') || name.contains("PORT");
            let is_listener_list = name.ends_with("LISTENERS") && !name.contains("ADVERTISED");
            if !is_port && !is_listener_list {
                variables.push(name.to_owned());
            }
        }
        if variables.is_empty() {
            return None;
        }

        // The prefix starts after `node.id=` or an opening quote.
        let prefix = prefix.rsplit(['=', '"', '\'']).next().unwrap_or_default().to_owned();
        Some(Identity { prefix, variables })
    }
}
