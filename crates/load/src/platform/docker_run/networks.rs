//! Works out the networks of the containers that a script starts, from `--network` and from `docker network` commands.

use crate::shared::prelude::*;
use kraftlint_reading::compose::{ComposeNetwork, ComposeProject, ComposeService, NetworkAttachment};

/// The network of containers that have no `--network`.
pub(super) const DEFAULT_NETWORK: &str = "bridge";

/// Returns each network that one of `services` is attached to. `file` is the script that starts them.
pub(super) fn used_by(reader: &Reader<'_>, file: FileId, services: &[ComposeService]) -> Vec<ComposeNetwork> {
    let mut networks: Vec<ComposeNetwork> = Vec::new();
    for service in services {
        for attachment in &service.networks {
            if networks.iter().any(|network| network.name.as_str() == attachment.name) {
                continue;
            }
            // Docker's default network does not resolve container names, unless the containers are linked or connected.
            let is_shared = attachment.name != DEFAULT_NETWORK
                || reader.code_contains(file, &["--link", "network connect"]);
            networks.push(ComposeNetwork { is_shared, ..new_network(&attachment.name, service.name.span()) });
        }
    }
    networks
}

/// Applies the `docker network connect` and `docker network create` commands of `script` to `project`.
pub(super) fn apply_commands(project: &mut ComposeProject, script: &Script) {
    for command in &script.commands {
        let words: Vec<&str> = command.texts().collect();
        apply_connect(project, command, &words);
        apply_create(project, &words);
    }
}

/// Attaches a container to a network if `command`, which consists of `words`, is `docker network connect [--alias NAME] NETWORK CONTAINER`.
fn apply_connect(project: &mut ComposeProject, command: &Command, words: &[&str]) {
    if !words.windows(2).any(|pair| pair == ["network", "connect"]) {
        return;
    }
    let &[.., network_name, container] = words else { return };
    let Some(service) = project.services.iter_mut().find(|service| service.name.as_str() == container) else {
        return;
    };
    if service.network_mode.is_some() {
        return;
    }

    let aliases = command.value("--alias").map(Slice::to_text).into_iter().collect();
    service.networks.push(NetworkAttachment { name: network_name.to_owned(), aliases, address: None });
    if !project.networks.iter().any(|network| network.name.as_str() == network_name) {
        project.networks.push(new_network(network_name, service.name.span()));
    }
}

/// Records that published ports reach a network, if `words` are `docker network create [--driver bridge] NETWORK`.
///
/// With any other option, the containers may get addresses in the host's network, so nothing is recorded.
fn apply_create(project: &mut ComposeProject, words: &[&str]) {
    if let ["docker", "network", "create", arguments @ ..] = words
        && let [name] | [name, "-d" | "--driver", "bridge"] | ["-d" | "--driver", "bridge", name] = arguments
        && let Some(network) = project.networks.iter_mut().find(|network| network.name.as_str() == *name)
    {
        network.maps_ports = Some(true);
    }
}

fn new_network(name: &str, place: Span) -> ComposeNetwork {
    let text = Text::decoded(name, place);
    ComposeNetwork {
        name: text.clone(),
        // Other scripts and projects can attach their containers to the network.
        is_shared: true,
        fixed_name: Some(text),
        maps_ports: (name == DEFAULT_NETWORK).then_some(true),
        is_overlay: false,
        subnets: Vec::new(),
    }
}
