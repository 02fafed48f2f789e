//! Calls of `docker run` and `podman run`.

use super::Command;
use super::run_options::{DockerRun, parse_run_arguments};
use super::wrapper::{program, without_wrappers};
use kraftlint_reading::text::Text;

/// Returns the first word of a container's command if it is a misplaced option of `docker run`, as in `docker run IMAGE --rm`.
pub fn misplaced_run_option(command: &[Text]) -> Option<&Text> {
    let (first, rest) = command.split_first()?;
    let value = rest.first().map_or("", Text::as_str);
    let is_docker_option = match first.as_str() {
        "--rm" | "--network" | "--env-file" | "-it" => true,
        // A program may have `-e` or `-p` too, so the value must look like Docker's: `-e NAME=value`, `-p 9092:9092`.
        "-e" | "--env" => value.starts_with(|c: char| c.is_ascii_uppercase()) && value.contains('='),
        "-p" => value.split_once(':').is_some_and(|(port, _)| port.parse::<u16>().is_ok()),
        // `-d` only counts if another option of Docker follows, as in `-d --rm`.
        "-d" => misplaced_run_option(rest.get(..2).unwrap_or(rest)).is_some(),
        _ => false,
    };
    is_docker_option.then_some(first)
}

/// Parses `command` if it is the `run` or `create` subcommand of Docker, Podman or nerdctl.
pub fn docker_run(command: &Command) -> Option<DockerRun> {
    let (first, rest) = without_wrappers(&command.words).split_first()?;
    if !matches!(program(&first.text), "docker" | "podman" | "nerdctl") {
        return None;
    }
    // `compose` and `exec` end the search, so that the `run` in `docker compose run` is not taken for the subcommand.
    let verb_at =
        rest.iter().position(|word| matches!(word.text.as_str(), "run" | "create" | "compose" | "exec"))?;
    let (verb, rest) = rest.get(verb_at..)?.split_first()?;
    if !matches!(verb.text.as_str(), "run" | "create") {
        return None;
    }
    let (run, _) = parse_run_arguments(rest)?;
    Some(DockerRun { host: command.hosts.first().cloned(), span: command.span, ..run })
}
