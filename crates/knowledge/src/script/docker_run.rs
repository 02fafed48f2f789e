//! Calls of `docker run` and `podman run`.

use super::Command;
use super::run_options::run_options;
use super::wrapper::{bare, program};
use reading::source::Span;
use reading::text::Text;

/// A call of `docker run` or `docker create`, or the same with podman.
#[derive(Debug, Clone)]
pub struct DockerRun {
    /// `--name`.
    pub name: Option<Text>,
    /// The image.
    pub image: Option<Text>,
    /// `--network`, `--net`.
    pub network: Option<Text>,
    /// `-h`, `--hostname`.
    pub hostname: Option<Text>,
    /// `-e`, `--env`, each: `NAME=value`, or only a name.
    pub env: Vec<Text>,
    /// `--env-file`, each.
    pub env_files: Vec<Text>,
    /// `-p`, `--publish`, each.
    pub publishes: Vec<Text>,
    /// `-v`, `--volume`, each.
    pub volumes: Vec<Text>,
    /// Each `--mount` that `--volume` cannot express.
    pub mounts: Vec<Text>,
    /// `--health-cmd`.
    pub health: Option<Text>,
    /// `-u`, `--user`.
    pub user: Option<Text>,
    /// `-m`, `--memory`.
    pub memory: Option<Text>,
    /// `--network-alias`, each.
    pub aliases: Vec<Text>,
    /// `--add-host`: name and address.
    pub hosts: Vec<(Text, Text)>,
    /// `--entrypoint`.
    pub entrypoint: Option<Text>,
    /// The words after the image.
    pub command: Vec<Text>,
    /// The outermost host on which it runs; `None` for the script's own.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub open: bool,
    /// The whole command.
    pub span: Span,
}

/// The first word of a container's command, if it is an option of `docker run` that stands behind the image.
#[must_use]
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

pub(super) fn docker_run(command: &Command) -> Option<DockerRun> {
    let (first, rest) = bare(&command.words).split_first()?;
    if !matches!(program(&first.text), "docker" | "podman" | "nerdctl") {
        return None;
    }
    let verb = rest.iter().position(|w| matches!(w.text.as_str(), "run" | "create" | "compose" | "exec"))?;
    let (verb, rest) = rest.get(verb..)?.split_first()?;
    if !matches!(verb.text.as_str(), "run" | "create") {
        return None;
    }
    let run = run_options(rest)?;
    Some(DockerRun {
        name: run.name,
        image: Some(run.image),
        network: run.network,
        hostname: run.hostname,
        env: run.env,
        env_files: run.env_files,
        publishes: run.publishes,
        volumes: run.volumes,
        mounts: run.mounts,
        entrypoint: run.entrypoint,
        health: run.health,
        user: run.user,
        memory: run.memory,
        aliases: run.aliases,
        hosts: run.hosts,
        command: run.command.iter().map(|w| w.text.clone()).collect(),
        host: command.hosts.first().cloned(),
        open: run.open,
        span: command.span,
    })
}
