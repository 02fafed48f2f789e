//! Recognises the Ansible tasks and shell commands that change a firewall.

use super::changes::{self, FirewallChange, FirewallStep, to_steps};
use super::firewalld::{self, FirewalldTool};
use super::ufw;
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::FirewallManager;
use kraftlint_reading::jinja::JinjaValue;

/// A command, path or role name is only checked for firewall changes if it contains one of these words.
pub(crate) const FIREWALL_WORDS: [&str; 3] = ["ufw", "firewall", "iptables"];

/// Returns the firewall steps of an Ansible task. `name` is the key of its module, and the `options` are already evaluated.
pub(crate) fn task_steps(name: &JinjaValue, options: &JinjaValue) -> Vec<FirewallStep> {
    let Some(place) = name.place() else { return Vec::new() };
    // The key `""` holds a free-form argument, which is not split into options.
    if options.get("").is_some() {
        return changes::unknown_steps(place);
    }
    let option = |names: &[&str]| {
        let value = names
            .iter()
            .find_map(|name| options.get(name))
            .filter(|value| !matches!(value, JinjaValue::Null));
        value.map(|value| value.to_traced_text(place).as_str().to_owned()).unwrap_or_default()
    };

    match name.raw_text().rsplit('.').next().unwrap_or_default() {
        "ufw" => to_steps(FirewallManager::Ufw, ufw::task_changes(&option, place), place),
        "firewalld" => to_steps(FirewallManager::Firewalld, firewalld::task_changes(&option, place), place),
        "iptables" => packet_filter_steps(place),
        _ => service_steps(&option(&["name"]), &option(&["state"]), place),
    }
}

/// Returns the firewall steps of all commands in a script, and locates them all at `place`.
pub(crate) fn script_steps(script: &Script, place: Span) -> Vec<FirewallStep> {
    script.commands.iter().flat_map(|command| command_steps(command, place)).collect()
}

/// Returns the firewall steps of a shell command, located at `place`.
pub(crate) fn command_steps(command: &Command, place: Span) -> Vec<FirewallStep> {
    let arguments = Vec::from_iter(command.texts().skip(1));
    let mut steps = match (command.program(), arguments.as_slice()) {
        ("ufw", _) => to_steps(FirewallManager::Ufw, ufw::command_changes(&arguments, place), place),
        ("firewall-cmd", _) => firewalld_steps(FirewalldTool::Online, &arguments, place),
        ("firewall-offline-cmd", _) => firewalld_steps(FirewalldTool::Offline, &arguments, place),
        ("iptables" | "iptables-restore" | "nft", _) => packet_filter_steps(place),
        ("reboot", _) | ("systemctl", ["reboot"]) | ("shutdown", ["-r", ..]) => {
            changes::steps_for_any_firewall(&FirewallChange::Reboot, place)
        }
        ("systemctl", _) => systemctl_steps(&arguments, place),
        ("service", [name, verb]) => service_steps(name, verb, place),
        _ => Vec::new(),
    };

    for step in &mut steps {
        step.is_conditional = command.is_conditional;
    }
    steps
}

fn firewalld_steps(tool: FirewalldTool, arguments: &[&str], place: Span) -> Vec<FirewallStep> {
    to_steps(FirewallManager::Firewalld, firewalld::command_changes(tool, arguments, place), place)
}

/// Returns the steps for iptables or nft, whose rules are not parsed and may open any port.
///
/// That they may also close ports is recorded separately as a doubt, because it applies even without ufw or firewalld.
fn packet_filter_steps(place: Span) -> Vec<FirewallStep> {
    changes::steps_for_any_firewall(&FirewallChange::may_open_any_port(place), place)
}

fn systemctl_steps(arguments: &[&str], place: Span) -> Vec<FirewallStep> {
    let mut words = arguments.iter().copied().filter(|word| !word.starts_with('-'));
    let verb = match (words.next().unwrap_or_default(), arguments.contains(&"--now")) {
        ("enable", true) => "start",
        ("disable" | "mask", true) => "stop",
        (verb, _) => verb,
    };
    words.flat_map(|name| service_steps(name, verb, place)).collect()
}

/// Returns the steps for changing the system service `name`. `state` is a verb such as `stop`, or an Ansible state such as `stopped`.
fn service_steps(name: &str, state: &str, place: Span) -> Vec<FirewallStep> {
    let manager = match name.trim_end_matches(".service") {
        "ufw" => FirewallManager::Ufw,
        "firewalld" => FirewallManager::Firewalld,
        _ => return Vec::new(),
    };
    let changes = match state {
        "stop" | "stopped" => vec![FirewallChange::Stop],
        "disable" | "mask" => vec![FirewallChange::Disable],
        // Starting ufw's unit does not turn the firewall on. Only `ufw enable` does.
        _ if manager == FirewallManager::Ufw => Vec::new(),
        "start" | "started" => vec![FirewallChange::Start],
        "restart" | "restarted" | "reload-or-restart" => vec![FirewallChange::Start, FirewallChange::Reload],
        "reload" | "reloaded" | "try-restart" => vec![FirewallChange::Reload],
        _ => Vec::new(),
    };
    to_steps(manager, changes, place)
}
