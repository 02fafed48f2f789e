//! The module `firewalld` of ansible.posix, and `firewall-cmd`.
//!
//! The files do not say in which zone the peers are, so a port that any zone opens counts as open.

use super::changes::{Change, Options, allowing, for_ports, may_be_tcp};
use crate::shared::prelude::*;
use reading::text::Holes as _;

/// The zones that come with firewalld, and only let a few services in.
const STRICT_ZONES: [&str; 9] =
    ["", "block", "dmz", "drop", "external", "home", "internal", "public", "work"];

/// The options of the module that can open a port, each with that of the command.
const OPENING: [(&str, &str); 9] = [
    ("port", "--add-port"),
    ("service", "--add-service"),
    ("rich_rule", "--add-rich-rule"),
    ("protocol", "--add-protocol"),
    ("source", "--add-source"),
    ("interface", "--add-interface"),
    ("interface", "--change-interface"),
    ("target", "--set-target"),
    ("default", "--set-default-zone"),
];

pub(super) fn of_task(option: Options<'_>, place: Span) -> Vec<Change> {
    if matches!(option(&["state"]).as_str(), "disabled" | "absent") {
        return Vec::new();
    }
    let zone = option(&["zone"]);
    OPENING.iter().flat_map(|(kind, _)| added(kind, &option(&[kind]), &zone, place)).collect()
}

pub(super) fn of_command(arguments: &[&str], place: Span) -> Vec<Change> {
    let mut pairs = Vec::new();
    for (at, word) in arguments.iter().enumerate() {
        pairs
            .push(word.split_once('=').unwrap_or((word, arguments.get(at + 1).copied().unwrap_or_default())));
    }
    let zone = pairs.iter().find(|(option, _)| matches!(*option, "--zone" | "--set-default-zone"));
    let zone = zone.map_or("", |(_, zone)| zone);

    let mut changes = Vec::new();
    for (option, value) in &pairs {
        match OPENING.iter().find(|(_, known)| known == option) {
            Some((kind, _)) => changes.extend(added(kind, value, zone, place)),
            None if option.has_hole() || *option == "--direct" => changes.push(Change::unknown(place)),
            None => {}
        }
    }
    changes
}

fn added(kind: &str, value: &str, zone: &str, place: Span) -> Vec<Change> {
    if value.is_empty() {
        return Vec::new();
    }
    let mut changes = match kind {
        "port" | "service" => for_ports(value, &allowing("", place)),
        "rich_rule" => rich_rule(value, place),
        "protocol" if !may_be_tcp(value) => Vec::new(),
        "target" if matches!(value, "default" | "DROP" | "REJECT" | "%%REJECT%%") => Vec::new(),
        "protocol" | "target" => for_ports("", &allowing("", place)),
        _ if STRICT_ZONES.contains(&zone) || value == "lo" => Vec::new(),
        _ if zone == "trusted" => for_ports("", &allowing(value, place)),
        _ => vec![Change::unknown(place)],
    };
    changes.push(Change::Use(place));
    changes
}

/// `rule family=ipv4 source address=10.0.0.0/24 port port=9093 protocol=tcp accept`
fn rich_rule(text: &str, place: Span) -> Vec<Change> {
    let text = text.replace(['"', '\''], "");
    let words = || text.split_whitespace();
    if !words().any(|word| word == "accept") {
        return Vec::from_iter(text.as_str().has_hole().then(|| Change::unknown(place)));
    }

    let part = |name: &str, key: &str| words().skip_while(|word| *word != name).nth(1)?.strip_prefix(key);
    let protocol = words().find_map(|word| word.strip_prefix("protocol=")).or(part("protocol", "value="));
    if !protocol.is_none_or(may_be_tcp) {
        return Vec::new();
    }
    let ports = part("port", "port=").or(part("service", "name=")).unwrap_or_default();
    for_ports(ports, &allowing(part("source", "address=").unwrap_or_default(), place))
}
