//! Finds the variables for node ids and addresses that have the same value in the examples of all hosts.
//!
//! If `host1/.env.example` and `host2/.env.example` both have `NODE_ID=1`, each host is meant to fill in its own value.

use super::super::nodes;
use super::example::{EnvFileUse, Example};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::variable_at_start;

/// The unexpanded form of a node id or host name: `kafka${N}.${DOMAIN}` has the prefix `kafka` and the variables `N` and `DOMAIN`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    prefix: String,
    variables: Vec<String>,
}

/// Returns the variables of each id or host name that is the same for all `hosts` below some folder, if there are at least
/// two. Each variable comes with the path of its env file.
pub(super) fn shared_variables<'u, 'e>(
    sources: &Sources,
    hosts: impl Iterator<Item = (&'u EnvFileUse<'u>, &'e Example)>,
) -> Vec<(&'u str, String)> {
    let mut by_ancestor_and_identity = Groups::default();
    for (env_file, example) in hosts {
        for service in &env_file.services {
            let host = env_file.host_key(sources, service);
            let identities = if env_file.is_service_file {
                identities_in_example(&env_file.path, example)
            } else {
                identities(service, sources)
            };
            for identity in identities {
                // The nodes of one project are only meant to fill in their own values if their examples are copies.
                let values = if env_file.is_whole_cluster {
                    Vec::from_iter(example.values.values().map(Some))
                } else {
                    Vec::from_iter(identity.variables.iter().map(|name| example.values.get(name)))
                };
                for ancestor in distinct(path::upwards(&env_file.project.folder).chain([""])) {
                    by_ancestor_and_identity.add((ancestor, identity.clone()), (host, values.clone()));
                }
            }
        }
    }

    let mut shared = Vec::new();
    for ((_, identity), members) in by_ancestor_and_identity {
        let hosts = distinct(members.iter().map(|(host, _)| *host));
        if hosts.len() > 1 && distinct(members.iter().map(|(_, values)| values)).len() == 1 {
            for (_, path, _) in hosts {
                shared.extend(identity.variables.iter().map(|name| (path, name.clone())));
            }
        }
    }
    shared
}

/// Returns the node id and the advertised listeners in the example for the `env_file` at `real_path`.
fn identities_in_example(real_path: &str, example: &Example) -> Vec<Identity> {
    // A host may have `controller.env` and `broker.env`, so files of one kind are also compared among themselves.
    let kind = path::file_name(real_path).replace(|c: char| c.is_ascii_digit(), "");
    let mut identities = Vec::new();
    for name in example.values.keys() {
        if ends_with_any(name, &nodes::ID_SUFFIXES) || ends_with_any(name, &nodes::ADVERTISED_SUFFIXES) {
            identities.extend(
                [String::new(), kind.clone()]
                    .map(|prefix| Identity { prefix, variables: vec![name.clone()] }),
            );
        }
    }
    identities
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
        let variables = identifying_variables(address);
        if variables.is_empty() {
            return None;
        }

        // The prefix starts after `node.id=` or an opening quote.
        let prefix = prefix.rsplit(['=', '"', '\'']).next().unwrap_or_default().to_owned();
        Some(Identity { prefix, variables })
    }
}

/// Returns the variables in an id or in addresses, except those for ports and for the listeners that a node binds to, which
/// hosts may well share.
pub(super) fn identifying_variables(text: &str) -> Vec<String> {
    let mut variables = Vec::new();
    for (before, reference) in text.match_indices('$').filter_map(|(offset, _)| text.split_at_checked(offset))
    {
        let name = variable_at_start(reference);
        let is_port = before.ends_with(':') || name.contains("PORT");
        let is_listener_list = name.ends_with("LISTENERS") && !name.contains("ADVERTISED");
        if !is_port && !is_listener_list {
            variables.push(name.to_owned());
        }
    }
    variables
}
