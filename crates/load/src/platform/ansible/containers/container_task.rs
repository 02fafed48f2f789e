//! Converts a task with `docker_container` or `podman_container` into the equivalent `docker run`.

use super::module_options::ModuleOptions;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_reading::container::{ContainerSwitches, OtherOption};

/// The options whose values the rules read in full.
const FULLY_READ_OPTIONS: [&str; 8] =
    ["env", "hostname", "image", "memory", "name", "ports", "user", "volumes"];

/// Returns the `docker run` for the options of a task, or `None` if the task names no image, or stops or removes its container.
pub(super) fn to_docker_run(options: ModuleOptions<'_>) -> Option<DockerRun> {
    if options.text(&["state"]).is_some_and(|state| matches!(state.as_str(), "absent" | "stopped")) {
        return None;
    }

    // An `env` that is a single expression, as in `env: "{{ kafka_env }}"`, is treated like an env file that cannot be read.
    let env_expression = options.get(&["env"]).and_then(|node| options.tree.text(node));
    let network = only_network(options);
    let mut volumes = options.list(&["volumes", "volume"]);
    // The long form in `mounts` is not read, so it counts as one unknown volume.
    volumes.extend(options.hole(&["mounts", "mount"]));

    Some(DockerRun {
        name: options.text(&["name"]).filter(|name| name.known_str().is_some()),
        image: Some(options.text(&["image"])?),
        network: network_name(options, network),
        aliases: network.map(|network| network.list(&["aliases"])).unwrap_or_default(),
        hostname: options.text(&["hostname"]),
        env: options.pairs("env").into_iter().map(|(name, value)| assignment(name, &value)).collect(),
        env_files: options.list(&["env_file"]).into_iter().chain(env_expression).collect(),
        publishes: options.list(&["ports", "published_ports", "publish"]),
        volumes,
        mounts: Vec::new(),
        health_command: None,
        switches: ContainerSwitches::default(),
        other_options: other_options(options),
        user: options.text(&["user"]),
        memory: options.text(&["memory"]),
        extra_hosts: options.pairs("etc_hosts"),
        entrypoint: None,
        command: Vec::new(),
        host: None,
        // The arguments are unknown, because Ansible's releases split a command in different ways.
        has_unknown_argument: options.get(&["entrypoint", "command"]).is_some(),
        span: options.tree.span(options.node),
    })
}

/// Returns the name of `only_network`. Otherwise returns a hole if `networks`, `pod` or `ip` is set, or else the network mode.
fn network_name(options: ModuleOptions<'_>, only_network: Option<ModuleOptions<'_>>) -> Option<Text> {
    only_network
        .and_then(|network| network.text(&["name"]))
        .or_else(|| options.hole(&["networks", "pod", "ip"]))
        .or_else(|| options.text(&["network_mode", "network", "net"]))
}

/// Returns the entry of `networks`, if there is exactly one and it has no static address.
fn only_network(options: ModuleOptions<'_>) -> Option<ModuleOptions<'_>> {
    let [node] = options.tree.items(options.get(&["networks"])?) else { return None };
    let network = ModuleOptions { node: *node, ..options };
    network.get(&["ipv4_address"]).is_none().then_some(network)
}

/// Returns `name=value`.
fn assignment(mut name: Text, value: &Text) -> Text {
    name.push_decoded("=", name.span());
    name.push(value.slice());
    name
}

/// Returns all scalars outside [`FULLY_READ_OPTIONS`], each under its dotted path, such as `healthcheck.interval`.
fn other_options(options: ModuleOptions<'_>) -> Vec<OtherOption> {
    let tree = options.tree;
    let mut scalars = Vec::new();
    let mut pending = vec![(String::new(), options.node)];

    while let Some((name, node)) = pending.pop() {
        if FULLY_READ_OPTIONS.contains(&name.as_str()) {
            continue;
        }
        scalars.extend(tree.text(node).map(|text| OtherOption::new(&name, text)));
        pending.extend(tree.items(node).iter().rev().map(|item| (name.clone(), *item)));
        for entry in tree.entries(node) {
            let key = tree.str(entry.key).unwrap_or_default();
            let child_name = if name.is_empty() { key.to_owned() } else { format!("{name}.{key}") };
            pending.push((child_name, entry.value));
        }
    }
    scalars
}
