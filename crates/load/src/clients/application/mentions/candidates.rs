//! Collects the `host:port` addresses in a container's variables and command. Any of them may turn out to be a broker's.

use crate::clients::application::clients::NamedAddress;
use crate::clients::application::setting_names::is_kafka_setting;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::{find_host_ports, find_host_ports_outside_comments};
use kraftlint_reading::comments;

/// Programs that at most test whether a port is open, and never speak the Kafka protocol.
const PORT_PROBES: [&str; 17] = [
    "nc",
    "ncat",
    "netcat",
    "telnet",
    "nmap",
    "curl",
    "wget",
    "ping",
    "echo",
    "printf",
    "socat",
    "wait-for-it",
    "wait-for",
    "wait_for_it",
    "waitforit",
    "dockerize",
    "wait4ports",
];

/// Parts of the names of variables whose address is for something other than a client's connection, such as waiting for a port.
const NON_CLIENT_WORDS: [&str; 8] =
    ["WAIT", "PRECONDITION", "HEALTH", "PROBE", "PROXY", "JMX", "METRICS", "LISTENERS"];

/// Returns the addresses in the variables and the command that the deployment gives to a process.
pub(super) fn addresses_in_process(deployment: &Deployment, process: &Process) -> Vec<NamedAddress> {
    let mut candidates = addresses_in_variables(deployment, process);
    candidates.extend(addresses_in_host_and_port_variables(process));
    candidates.extend(addresses_in_commands(process.actions()));
    candidates
}

/// Returns the addresses in the `ENTRYPOINT` and `CMD` of the Dockerfile, unless the process has its own command.
pub(super) fn addresses_in_image_command(reader: &mut Reader<'_>, process: &Process) -> Vec<NamedAddress> {
    let Some(build) = &process.build else { return Vec::new() };
    if process.has_command() {
        return Vec::new();
    }
    let Some((image, _)) = dockerfiles::read(reader, build) else { return Vec::new() };

    let argv: Vec<Text> =
        image.entrypoint.into_iter().chain(image.command).flat_map(|part| part.words).collect();
    if argv.is_empty() {
        return Vec::new();
    }
    addresses_in_commands(&script::parse_argv(&argv).without_messages())
}

/// Returns the addresses in the values of variables, each with the name of its variable. Variables that have one of the
/// [`NON_CLIENT_WORDS`], or that come from a shared env file, are skipped.
fn addresses_in_variables(deployment: &Deployment, process: &Process) -> Vec<NamedAddress> {
    let mut candidates = Vec::new();
    for variable in &process.environment {
        let Some(value) = variable.value.as_ref().filter(|value| value.as_str().contains(':')) else {
            continue;
        };
        if contains_any(&variable.name.as_str().to_ascii_uppercase(), &NON_CLIENT_WORDS) {
            continue;
        }

        let mut in_value = find_host_ports_outside_comments(comments::ANY_FORMAT, value).peekable();
        if in_value.peek().is_some() && !is_from_shared_env_file(deployment, process, variable) {
            candidates.extend(in_value.map(|address| (variable.name.clone(), address.to_text())));
        }
    }
    candidates
}

/// Returns `true` if `variable` comes from an env file that also serves other programs, so that `process` may not use the variable.
fn is_from_shared_env_file(deployment: &Deployment, process: &Process, variable: &Variable) -> bool {
    if !variable.is_from_env_file {
        return false;
    }

    // Compose's own `.env` also has the variables for programs on the host.
    let is_compose_env = deployment.env_files.contains(&variable.name.span().file);
    let is_unrelated_service = process.build.is_none() && process.depends_on.is_empty();
    (is_compose_env && is_unrelated_service) || deployment.is_from_shared_env_file(variable)
}

/// Returns the addresses that are split over two variables, such as `KAFKA_HOST` and `KAFKA_PORT`, each with the host's variable.
fn addresses_in_host_and_port_variables(process: &Process) -> Vec<NamedAddress> {
    let mut candidates = Vec::new();
    for variable in &process.environment {
        if let Some(host) = &variable.value
            && is_kafka_setting(variable.name.as_str())
            && let Some(port) = port_for_host_variable(process, variable.name.as_str())
        {
            let mut address = Text::empty_at(host.place());
            address.push_with_encoding(host.slice().trim(), |encoding| encoding);
            address.push_decoded(":", host.place());
            address.push_with_encoding(port.slice().trim(), |encoding| encoding);
            candidates.push((variable.name.clone(), address));
        }
    }
    candidates
}

/// Returns the value of `KAFKA_PORT` for the `host_variable` `KAFKA_HOST`, if that value is a port number.
fn port_for_host_variable<'p>(process: &'p Process, host_variable: &str) -> Option<&'p Text> {
    let prefix = ["HOST", "HOSTNAME", "HOST_NAME"]
        .into_iter()
        .find_map(|suffix| host_variable.strip_suffix(suffix))?;
    let port_variable = format!("{prefix}PORT");
    let variable = process.environment.iter().find(|variable| variable.name.as_str() == port_variable)?;
    variable.value.as_ref().filter(|port| port.as_str().trim().parse::<u16>().is_ok())
}

/// Returns the addresses in the words of commands, each with the last option before it, or else with its own word. The arguments of
/// [`PORT_PROBES`] are skipped.
fn addresses_in_commands(script: &Script) -> Vec<NamedAddress> {
    let mut candidates = Vec::new();
    for command in &script.commands {
        let mut last_option: Option<&Text> = None;
        let mut is_probe_argument = false;
        for word in command.own_words().chain(command.assignments.iter().map(|(_, value)| value)) {
            if word.as_str() == "--" {
                // The real program follows, as in `wait-for-it kafka:9092 -- program …`.
                is_probe_argument = false;
            } else if PORT_PROBES.contains(&by_name::without_sh_extension(path::file_name(word.as_str()))) {
                is_probe_argument = true;
            }

            if !is_probe_argument {
                let name = last_option.unwrap_or(word);
                candidates
                    .extend(find_host_ports(word.slice()).map(|address| (name.clone(), address.to_text())));
            }
            if word.as_str().starts_with('-') {
                last_option = Some(word);
            }
        }
    }
    candidates
}
