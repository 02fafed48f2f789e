//! Finds the ports and host names that commands create, and that no deployment declares.

use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};

const HOSTS_FILE: &str = "/etc/hosts";

/// Adds a doubt for each port that `ssh`, `autossh`, `socat` or `cloudflared` forwards.
pub(super) fn find_tunnels(collector: &mut DoubtCollector<'_>, command: &Command) {
    let words = || command.texts();
    let ports: Vec<&str> = match command.program() {
        // The forwarded port is the first one in `-L [ADDRESS:]PORT:HOST:PORT`, and likewise for `-R`.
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
        collector.add(
            DoubtReach::All,
            DoubtCause::Command.may_change(DoubtAspect::Ports, command.span).with_subject(Some(port)),
        );
    }
}

/// Finds the names that a script adds to the hosts file, as in `echo "127.0.0.1 kafka" | sudo tee -a /etc/hosts`.
pub(super) fn find_hosts_file_entries(collector: &mut DoubtCollector<'_>, script: &Script) {
    // The `echo` or `printf` whose output the current command may write.
    let mut last_print: Option<&Command> = None;
    for command in script.commands.iter().filter(|command| !command.only_starts_commands) {
        match command.program() {
            "echo" | "printf" => last_print = Some(command),
            "tee" => {}
            _ => last_print = None,
        }
        if !writes_hosts_file(command) {
            continue;
        }

        let doubt = DoubtCause::Command.may_change(DoubtAspect::Names, command.span);
        let Some(names) = last_print.and_then(printed_host_names) else {
            collector.add(DoubtReach::Containers, doubt);
            continue;
        };
        for name in names {
            collector.add(DoubtReach::Containers, doubt.clone().with_subject(Some(name)));
        }
    }
}

fn writes_hosts_file(command: &Command) -> bool {
    let edits_in_place =
        matches!(command.program(), "tee" | "sed") && command.texts().any(|word| word == HOSTS_FILE);
    edits_in_place || command.writes.iter().any(|file| file.as_str() == HOSTS_FILE)
}

/// Returns the words that the command prints after the first IP address. Returns `None` if there are none, or if one is no host name.
fn printed_host_names(print: &Command) -> Option<Vec<&str>> {
    let words = print.texts().flat_map(str::split_whitespace);
    let names = Vec::from_iter(words.skip_while(|word| !address::is_ip(word)).skip(1));
    let are_known = !names.is_empty() && names.iter().all(|name| name.chars().all(address::is_host_char));
    are_known.then_some(names)
}
