//! Calls of `docker run` and `podman run`.

use super::Command;
use super::run_options::{DockerRun, run_options};
use super::wrapper::{bare, program};
use kraftlint_reading::text::Text;

/// The first word of a container's command, if it is an option of `docker run` that stands behind the image.
pub fn late_option(command: &[Text]) -> Option<&Text> {
    let (first, rest) = command.split_first()?;
    let value = rest.first().map_or("", Text::as_str);
    let is_dockers = match first.as_str() {
        "--rm" | "--network" | "--env-file" | "-it" => true,
        "-e" | "--env" => value.starts_with(|c: char| c.is_ascii_uppercase()) && value.contains('='),
        "-p" => value.split_once(':').is_some_and(|(port, _)| port.parse::<u16>().is_ok()),
        "-d" => late_option(rest.get(..2).unwrap_or(rest)).is_some(),
        _ => false,
    };
    is_dockers.then_some(first)
}

/// The call, if the command is `docker run` or `docker create`.
pub fn docker_run(command: &Command) -> Option<DockerRun> {
    let (first, rest) = bare(&command.words).split_first()?;
    if !matches!(program(&first.text), "docker" | "podman" | "nerdctl") {
        return None;
    }
    let verb = rest.iter().position(|w| matches!(w.text.as_str(), "run" | "create" | "compose" | "exec"))?;
    let (verb, rest) = rest.get(verb..)?.split_first()?;
    if !matches!(verb.text.as_str(), "run" | "create") {
        return None;
    }
    let (run, _) = run_options(rest)?;
    Some(DockerRun { host: command.hosts.first().cloned(), span: command.span, ..run })
}
