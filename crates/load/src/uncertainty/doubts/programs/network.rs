//! Ports and names that no deployment declares.

use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};

const HOSTS: &str = "/etc/hosts";

/// The ports that a command opens and leads elsewhere.
pub(super) fn tunnel(notes: &mut DoubtCollector<'_>, command: &Command) {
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
    for port in ports.into_iter().filter(|port| port.parse::<u16>().is_ok()) {
        notes.add(
            DoubtReach::All,
            DoubtCause::Command.may_change(DoubtAspect::Ports, command.span).subject(Some(port)),
        );
    }
}

/// The names that a script adds to the hosts file: `echo "127.0.0.1 kafka" | sudo tee -a /etc/hosts`.
pub(super) fn hosts_file(notes: &mut DoubtCollector<'_>, script: &Script) {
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
            let names = Vec::from_iter(words.skip_while(|word| !address::is_ip(word)).skip(1));
            let doubt = || DoubtCause::Command.may_change(DoubtAspect::Names, command.span);
            if names.is_empty() || !names.iter().all(|name| name.chars().all(address::is_host_char)) {
                notes.add(DoubtReach::Containers, doubt());
            } else {
                names
                    .into_iter()
                    .for_each(|name| notes.add(DoubtReach::Containers, doubt().subject(Some(name))));
            }
        }
    }
}
