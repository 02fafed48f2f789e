//! Which tasks, commands and files change a firewall.

use super::changes::{self, Change, Changes};
use super::{firewalld, ufw};
use crate::shared::prelude::*;
use model::firewall::Manager;
use reading::jinja::Value;

/// A command, a path or the name of a role may only concern a firewall if it has one of these.
pub(crate) const SIGNS: [&str; 3] = ["ufw", "firewall", "iptables"];

/// `name` is the key of the module, and the `options` are filled in.
pub(crate) fn of_task(name: &Value, options: &Value) -> Changes {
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
        // It may come before a rule of an earlier task.
        "ufw" if !option(&["insert"]).is_empty() => changes::unknown(place),
        "ufw" => of(Manager::Ufw, ufw::of_task(&option, place)),
        "firewalld" => of(Manager::Firewalld, firewalld::of_task(&option, place)),
        "iptables" => changes::unknown(place),
        _ => of_service(&option(&["name"]), &option(&["state"]), place),
    }
}

/// Those of all commands in a script. They count as written at `place`.
pub(crate) fn of_script(script: &Script, place: Span) -> Changes {
    script.commands.iter().flat_map(|command| of_command(command, place)).collect()
}

pub(crate) fn of_command(command: &Command, place: Span) -> Changes {
    let arguments = Vec::from_iter(command.texts().skip(1));
    match (command.program(), arguments.as_slice()) {
        ("ufw", _) => of(Manager::Ufw, ufw::of_command(&arguments, place)),
        ("firewall-cmd" | "firewall-offline-cmd", _) => {
            of(Manager::Firewalld, firewalld::of_command(&arguments, place))
        }
        ("iptables" | "iptables-restore", _) => changes::unknown(place),
        ("systemctl", _) => of_systemctl(&arguments, place),
        ("service", [name, verb]) => of_service(name, verb, place),
        _ => Vec::new(),
    }
}

fn of_systemctl(arguments: &[&str], place: Span) -> Changes {
    let mut words = arguments.iter().copied().filter(|word| !word.starts_with('-'));
    let verb = match words.next().unwrap_or_default() {
        "enable" if arguments.contains(&"--now") => "start",
        verb => verb,
    };
    words.flat_map(|name| of_service(name, verb, place)).collect()
}

fn of_service(name: &str, state: &str, place: Span) -> Changes {
    let stops = matches!(state, "stopped" | "stop" | "disable" | "mask");
    match name.trim_end_matches(".service") {
        "ufw" if stops => vec![(Manager::Ufw, Change::Stop)],
        "firewalld" if stops => vec![(Manager::Firewalld, Change::Stop)],
        "firewalld" if state.contains("start") => vec![(Manager::Firewalld, Change::Start(place))],
        _ => Vec::new(),
    }
}

fn of(manager: Manager, changes: Vec<Change>) -> Changes {
    changes.into_iter().map(|change| (manager, change)).collect()
}
