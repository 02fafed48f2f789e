//! Converts one `docker run` command into the equivalent Compose service.

use super::networks::DEFAULT_NETWORK;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::DockerRun;
use kraftlint_reading::compose::{self, ComposeService, NetworkAttachment};
use kraftlint_reading::container::{CommandWords, OtherOption};
use kraftlint_reading::text::HOLE;

/// The ways in which a shell script refers to its working directory.
const PWD_SPELLINGS: [&str; 4] = ["$(pwd)", "$PWD", "${PWD}", "`pwd`"];

/// Returns the service for `run`, or `None` if it has neither a name nor an image. Relative paths start at `folder`.
pub(super) fn from_run(
    reader: &Reader<'_>,
    file: FileId,
    folder: &str,
    run: &DockerRun,
) -> Option<ComposeService> {
    let mut service = ComposeService::with_name(service_name(run)?, file);
    apply_options(&mut service, run);
    service.image.clone_from(&run.image);
    service.container_name.clone_from(&run.name);
    service.environment_gap = environment_gap(run);

    if !run.command.is_empty() {
        service.command = Some(CommandWords { words: run.command.clone(), span: run.span });
    }
    if let Some(entrypoint) = &run.entrypoint {
        service.entrypoint = Some(CommandWords { words: vec![entrypoint.clone()], span: run.span });
    }

    for entry in &run.publishes {
        match compose::parse_short_ports(entry) {
            Some(ports) => service.ports.extend(ports),
            None => service.ports_incomplete = true,
        }
    }
    service.ports_key = run.publishes.first().map(Text::span);

    let volumes = run.volumes.iter().map(|volume| replace_pwd_with_dot(reader, volume));
    service.mounts = volumes.filter_map(|volume| compose::parse_short_mount(&volume, folder)).collect();
    // This flag tells the checks that the volumes may have been prepared. Podman changes the owner of a `:U` volume, and `run.mounts`
    // has the `--mount` options that are not interpreted.
    service.has_pre_start_steps = !run.mounts.is_empty() || run.volumes.iter().any(has_chown_option);

    set_network(&mut service, run);
    Some(service)
}

/// Returns the container's `--name`, or else the name of its image: `kafka` for `apache/kafka:4.1.0`.
pub(super) fn service_name(run: &DockerRun) -> Option<Text> {
    if let Some(name) = &run.name {
        return Some(name.clone());
    }
    let image = run.image.as_ref()?.slice();
    let name_and_tag = image.rsplit_once(b'/').map_or(image, |(_, last)| last);
    Some(name_and_tag.split_once(b':').map_or(name_and_tag, |(name, _)| name).to_text())
}

/// Copies the options of `run` that are read in the same way for scripts and for the `options` of containers in GitHub workflows.
pub(crate) fn apply_options(service: &mut ComposeService, run: &DockerRun) {
    service.hostname.clone_from(&run.hostname);
    service.user.clone_from(&run.user);
    service.switches = run.switches;
    service.memory_limit.clone_from(&run.memory);
    service.health_test = run.health_command.as_ref().map(|test| CommandWords {
        words: vec![Text::decoded("CMD-SHELL", test.span()), test.clone()],
        span: test.span(),
    });
    service.environment.extend(run.env.iter().map(parse_variable));
    service.extra_hosts.clone_from(&run.extra_hosts);
    service.other_options = other_options(run);
}

/// Returns the reason why `run` may lack variables, if there is one.
fn environment_gap(run: &DockerRun) -> Option<InputGap> {
    // In `docker run IMAGE -e NAME=value`, the variable is misplaced and should not also be reported as missing.
    if let Some(option) = script::misplaced_run_option(&run.command) {
        let reason = "Docker does not read options after the image name";
        return Some(InputGap::new(option.span(), GapCause::Elsewhere, reason));
    }
    let file = run.env_files.first()?;
    Some(InputGap::new(file.span(), GapCause::UnreadEnvFile, format!("env file {file} was not read")))
}

/// Returns `true` for a volume such as `data:/data:U`, which Podman gives to the user of the container.
fn has_chown_option(volume: &Text) -> bool {
    volume.as_str().rsplit([':', ',']).take(3).any(|option| option == "U")
}

/// Translates `--network` into a `network_mode` if it is `host`, `none`, `container:NAME` or unknown, and else into an attachment.
fn set_network(service: &mut ComposeService, run: &DockerRun) {
    let is_mode = |network: &str| matches!(network, "host" | "none") || network.contains(':');
    match &run.network {
        Some(network) if network.known_str().is_none_or(is_mode) => {
            service.network_mode = Some(network.clone())
        }
        network => {
            let name = network.as_ref().map_or(DEFAULT_NETWORK, Text::as_str).to_owned();
            service.networks = vec![NetworkAttachment { name, aliases: run.aliases.clone(), address: None }];
        }
    }
}

/// Returns the options whose changes a plan could not see in the other fields of the service.
fn other_options(run: &DockerRun) -> Vec<OtherOption> {
    let mut options = run.other_options.clone();
    let mut add = |name: &str, value: &Text| options.push(OtherOption::new(name, value.clone()));

    if let Some(network) = &run.network {
        add("--network", network);
    }
    for alias in &run.aliases {
        add("--network-alias", alias);
    }
    for (host, address) in &run.extra_hosts {
        add(&format!("--add-host {host}"), address);
    }
    for mount in &run.mounts {
        add("--mount", mount);
    }
    for port in run.publishes.iter().filter(|port| port.known_str().is_none()) {
        add("--publish", port);
    }
    // A volume is only listed if a part of it is unknown, or if it has another mode than `ro` or `rw`, as in `data:/data:Z`.
    for volume in &run.volumes {
        let mode = volume.as_str().split(':').nth(2).unwrap_or("rw");
        if volume.known_str().is_none() || !["ro", "rw"].contains(&mode) {
            add("--volume", volume);
        }
    }
    options
}

/// Turns the volume `$(pwd)/config:/config` into `./config:/config`, since most scripts are run from their own folder.
fn replace_pwd_with_dot(reader: &Reader<'_>, volume: &Text) -> Text {
    let Some(after_hole) = volume.as_str().strip_prefix(HOLE) else { return volume.clone() };
    let source = reader.sources.text(volume.span());
    let starts_with_pwd = starts_with_any(source.trim_start_matches(['"', '\'']), &PWD_SPELLINGS);
    if !starts_with_pwd || !after_hole.starts_with(['/', ':']) {
        return volume.clone();
    }

    let mut relative = Text::decoded(".", volume.span());
    let length = volume.as_str().len();
    relative.push_with_encoding(volume.slice().range(length - after_hole.len()..length), |encoding| encoding);
    relative
}

/// Parses the `NAME=value` of `-e`. A name alone takes its value from the shell, so that value is unknown.
fn parse_variable(entry: &Text) -> Variable {
    let (name, value) = match entry.slice().split_once(b'=') {
        Some((name, value)) => (name.to_text(), value.to_text()),
        None => (entry.clone(), Text::hole(entry.span())),
    };
    Variable { name, value: Some(value), is_from_env_file: false, is_list_entry: true, overrides: Vec::new() }
}
