//! Which tasks, commands and files change a firewall.

use super::changes::{self, Change, Step, steps};
use super::{firewalld, ufw};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::Manager;
use kraftlint_reading::jinja::Value;

/// A command, a path or the name of a role may only concern a firewall if it has one of these.
pub(crate) const SIGNS: [&str; 3] = ["ufw", "firewall", "iptables"];

/// `name` is the key of the module, and the `options` are filled in.
pub(crate) fn of_task(name: &Value, options: &Value) -> Vec<Step> {
    let Some(place) = name.place() else { return Vec::new() };
    if options.get("").is_some() {
        return changes::unknown(place);
    }
    let option = |names: &[&str]| {
        let value =
            names.iter().find_map(|name| options.get(name)).filter(|value| !matches!(value, Value::Null));
        value.map(|value| value.text(place).as_str().to_owned()).unwrap_or_default()
    };

    match name.source().rsplit('.').next().unwrap_or_default() {
        "ufw" => steps(Manager::Ufw, ufw::of_task(&option, place), place),
        "firewalld" => steps(Manager::Firewalld, firewalld::of_task(&option, place), place),
        "iptables" => of_iptables(place),
        _ => of_service(&option(&["name"]), &option(&["state"]), place),
    }
}

/// Those of all commands in a script. They count as written at `place`.
pub(crate) fn of_script(script: &Script, place: Span) -> Vec<Step> {
    script.commands.iter().flat_map(|command| of_command(command, place)).collect()
}

pub(crate) fn of_command(command: &Command, place: Span) -> Vec<Step> {
    let arguments = Vec::from_iter(command.texts().skip(1));
    let mut found = match (command.program(), arguments.as_slice()) {
        ("ufw", _) => steps(Manager::Ufw, ufw::of_command(&arguments, place), place),
        (program @ ("firewall-cmd" | "firewall-offline-cmd"), _) => {
            let is_offline = program != "firewall-cmd";
            steps(Manager::Firewalld, firewalld::of_command(&arguments, is_offline, place), place)
        }
        ("iptables" | "iptables-restore" | "nft", _) => of_iptables(place),
        ("reboot", _) | ("systemctl", ["reboot"]) | ("shutdown", ["-r", ..]) => {
            changes::in_any(&Change::Reboot, place)
        }
        ("systemctl", _) => of_systemctl(&arguments, place),
        ("service", [name, verb]) => of_service(name, verb, place),
        _ => Vec::new(),
    };
    found.iter_mut().for_each(|step| step.is_conditional = command.is_conditional);
    found
}

/// What a packet filter may close is a doubt, with or without a firewall.
fn of_iptables(place: Span) -> Vec<Step> {
    changes::in_any(&Change::may_open(place), place)
}

fn of_systemctl(arguments: &[&str], place: Span) -> Vec<Step> {
    let mut words = arguments.iter().copied().filter(|word| !word.starts_with('-'));
    let verb = match (words.next().unwrap_or_default(), arguments.contains(&"--now")) {
        ("enable", true) => "start",
        ("disable" | "mask", true) => "stop",
        (verb, _) => verb,
    };
    words.flat_map(|name| of_service(name, verb, place)).collect()
}

fn of_service(name: &str, state: &str, place: Span) -> Vec<Step> {
    let manager = match name.trim_end_matches(".service") {
        "ufw" => Manager::Ufw,
        "firewalld" => Manager::Firewalld,
        _ => return Vec::new(),
    };
    let changes = match state {
        "stop" | "stopped" => vec![Change::Stop],
        "disable" | "mask" => vec![Change::Disable],
        // Starting its unit does not enable it.
        _ if manager == Manager::Ufw => Vec::new(),
        "start" | "started" => vec![Change::Start],
        "restart" | "restarted" | "reload-or-restart" => vec![Change::Start, Change::Reload],
        "reload" | "reloaded" | "try-restart" => vec![Change::Reload],
        _ => Vec::new(),
    };
    steps(manager, changes, place)
}
