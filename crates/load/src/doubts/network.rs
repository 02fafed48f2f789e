//! Ports and names that no deployment declares: tunnels, proxies on the host, `/etc/hosts`, and containers that scripts start or connect.

use super::{Found, Search, Whom};
use crate::platform::docker_run::{self, WORKFLOWS};
use crate::shared::prelude::*;
use model::{Aspect, Doubt};

const HOSTS: &str = "/etc/hosts";

pub(super) fn find(search: &Search<'_>, found: &mut Found) {
    let Search { reader, model, .. } = search;
    let mut add =
        |whom: Whom, doubts: Vec<Doubt>| found.extend(doubts.into_iter().map(|doubt| (whom.clone(), doubt)));
    for command in search.commands() {
        add(Whom::Setup, tunnels(command));
        add(Whom::Docker, connected(command));
    }
    let known = model.files_of_deployments();
    for script in model.scripts.iter() {
        add(Whom::Docker, in_hosts_file(&script.actions));
        if !known.contains(&script.file) {
            let runs = script.actions.docker_runs();
            let names = runs.iter().filter_map(|run| run.name.as_ref()).filter(|name| name.known().is_some());
            add(Whom::Docker, names.map(|name| container(name.slice())).collect());
        }
    }
    for file in reader.sources.ids() {
        let path = reader.sources.name(file);
        if path.contains(WORKFLOWS) && reader.mentions(file, &[HOSTS]) {
            for step in docker_run::steps(&reader.yaml(file)).iter().flatten() {
                add(Whom::Docker, in_hosts_file(&script::parse_words(step.slice())));
            }
        } else if path.ends_with(".conf") || path.ends_with(".cfg") {
            add(Whom::Setup, proxied(&reader.code(file)));
        }
    }
}

/// The ports that a command opens and leads elsewhere.
fn tunnels(command: &Command) -> Vec<Doubt> {
    let words = || command.texts();
    let ports: Vec<&str> = match command.program() {
        // `-L [ADDRESS:]PORT:HOST:PORT`
        "ssh" | "autossh" => (words().zip(words().skip(1)))
            .filter(|(option, _)| option.starts_with('-') && option.ends_with(['L', 'R']))
            .filter_map(|(_, route)| route.rsplit(':').nth(2))
            .collect(),
        "socat" => words().filter_map(|word| word.split_once("LISTEN:")?.1.split(',').next()).collect(),
        "cloudflared" => {
            Vec::from_iter(command.value("--url").and_then(|url| url.as_str().rsplit(':').next()))
        }
        _ => Vec::new(),
    };
    let known = ports.into_iter().filter(|port| port.parse::<u16>().is_ok());
    known.map(|port| Doubt::new(Aspect::Ports, command.span).subject(Some(port))).collect()
}

/// The ports of its own machine to which nginx or HAProxy passes connections on.
fn proxied(config: &Text) -> Vec<Doubt> {
    let doubt = |directive: Slice<'_>| {
        let words = directive.as_str().split_whitespace();
        let target = words
            .skip_while(|word| !matches!(*word, "proxy_pass" | "server"))
            .find_map(|word| word.rsplit_once(':'));
        let (_, port) =
            target.filter(|(host, port)| address::is_loopback(host) && port.parse::<u16>().is_ok())?;
        Some(Doubt::new(Aspect::Ports, directive.trim().span()).subject(Some(port)))
    };
    config.slice().split(b'\n').flat_map(|line| line.split(b';')).filter_map(doubt).collect()
}

/// The container that a command makes known to others: with a link, a pod or another network.
fn connected(command: &Command) -> Vec<Doubt> {
    if !matches!(command.program(), "docker" | "podman") {
        return Vec::new();
    }
    let name = match command.words.as_slice() {
        [_, group, verb, .., last] if group.text.as_str() == "network" && verb.text.as_str() == "connect" => {
            Some(last.text.slice())
        }
        _ => command
            .value("--link")
            .or(command.value("--pod"))
            .and(command.value("--name").or(command.value("--link"))),
    };
    name.into_iter().map(container).collect()
}

/// `NAME`, or the `NAME:ALIAS` of a link.
fn container(name: Slice<'_>) -> Doubt {
    Doubt::new(Aspect::Names, name.span()).subject(name.known().and_then(|name| name.split(':').next()))
}

/// The names that a script adds to the hosts file: `echo "127.0.0.1 kafka" | sudo tee -a /etc/hosts`.
fn in_hosts_file(script: &Script) -> Vec<Doubt> {
    let mut doubts = Vec::new();
    let mut printed: Option<&Command> = None;
    for command in script.commands.iter().filter(|command| !command.delegates) {
        match command.program() {
            "echo" | "printf" => printed = Some(command),
            "tee" => {}
            _ => printed = None,
        }

        let edits_hosts = matches!(command.program(), "tee" | "sed")
            && command.words.iter().any(|word| word.text.as_str() == HOSTS);
        if edits_hosts || command.writes.iter().any(|file| file.as_str() == HOSTS) {
            let words = printed
                .iter()
                .flat_map(|echo| &echo.words)
                .flat_map(|word| word.text.as_str().split_whitespace());
            let names = words.skip_while(|word| !address::is_ip(word)).skip(1);
            let doubt = |name: Option<&str>| Doubt::new(Aspect::Names, command.span).subject(name);
            let own: Vec<_> =
                names.map(|name| doubt(name.chars().all(address::is_host_char).then_some(name))).collect();
            doubts.extend(if own.is_empty() { vec![doubt(None)] } else { own });
        }
    }
    doubts
}
