//! Which tasks, commands and files change a firewall.

use super::changes::{self, FirewallChange, FirewallStep, steps};
use super::{firewalld, ufw};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::FirewallManager;
use kraftlint_reading::jinja::JinjaValue;

/// A command, a path or the name of a role may only concern a firewall if it has one of these.
pub(crate) const SIGNS: [&str; 3] = ["ufw", "firewall", "iptables"];

/// `name` is the key of the module, and the `options` are filled in.
pub(crate) fn of_task(name: &JinjaValue, options: &JinjaValue) -> Vec<FirewallStep> {
    let Some(place) = name.place() else { return Vec::new() };
    if options.get("").is_some() {
        return changes::unknown(place);
    }
    let option = |names: &[&str]| {
        let value = names
            .iter()
            .find_map(|name| options.get(name))
            .filter(|value| !matches!(value, JinjaValue::Null));
        value.map(|value| value.text(place).as_str().to_owned()).unwrap_or_default()
    };

    match name.source().rsplit('.').next().unwrap_or_default() {
        "ufw" => steps(FirewallManager::Ufw, ufw::of_task(&option, place), place),
        "firewalld" => steps(FirewallManager::Firewalld, firewalld::of_task(&option, place), place),
        "iptables" => of_iptables(place),
        _ => of_service(&option(&["name"]), &option(&["state"]), place),
    }
}

/// Those of all commands in a script. They count as written at `place`.
pub(crate) fn of_script(script: &Script, place: Span) -> Vec<FirewallStep> {
    script.commands.iter().flat_map(|command| of_command(command, place)).collect()
}

pub(crate) fn of_command(command: &Command, place: Span) -> Vec<FirewallStep> {
    let arguments = Vec::from_iter(command.texts().skip(1));
    let mut found = match (command.program(), arguments.as_slice()) {
        ("ufw", _) => steps(FirewallManager::Ufw, ufw::of_command(&arguments, place), place),
        (program @ ("firewall-cmd" | "firewall-offline-cmd"), _) => {
            let is_offline = program != "firewall-cmd";
            steps(FirewallManager::Firewalld, firewalld::of_command(&arguments, is_offline, place), place)
        }
        ("iptables" | "iptables-restore" | "nft", _) => of_iptables(place),
        ("reboot", _) | ("systemctl", ["reboot"]) | ("shutdown", ["-r", ..]) => {
            changes::in_any(&FirewallChange::Reboot, place)
        }
        ("systemctl", _) => of_systemctl(&arguments, place),
        ("service", [name, verb]) => of_service(name, verb, place),
        _ => Vec::new(),
    };
    found.iter_mut().for_each(|step| step.is_conditional = command.is_conditional);
    found
}

/// What a packet filter may close is a doubt, with or without a firewall.
fn of_iptables(place: Span) -> Vec<FirewallStep> {
    changes::in_any(&FirewallChange::may_open(place), place)
}

fn of_systemctl(arguments: &[&str], place: Span) -> Vec<FirewallStep> {
    let mut words = arguments.iter().copied().filter(|word| !word.starts_with('-'));
    let verb = match (words.next().unwrap_or_default(), arguments.contains(&"--now")) {
        ("enable", true) => "start",
        ("disable" | "mask", true) => "stop",
        (verb, _) => verb,
    };
    words.flat_map(|name| of_service(name, verb, place)).collect()
}

fn of_service(name: &str, state: &str, place: Span) -> Vec<FirewallStep> {
    let manager = match name.trim_end_matches(".service") {
        "ufw" => FirewallManager::Ufw,
        "firewalld" => FirewallManager::Firewalld,
        _ => return Vec::new(),
    };
    let changes = match state {
        "stop" | "stopped" => vec![FirewallChange::Stop],
        "disable" | "mask" => vec![FirewallChange::Disable],
        // Starting its unit does not enable it.
        _ if manager == FirewallManager::Ufw => Vec::new(),
        "start" | "started" => vec![FirewallChange::Start],
        "restart" | "restarted" | "reload-or-restart" => vec![FirewallChange::Start, FirewallChange::Reload],
        "reload" | "reloaded" | "try-restart" => vec![FirewallChange::Reload],
        _ => Vec::new(),
    };
    steps(manager, changes, place)
}
