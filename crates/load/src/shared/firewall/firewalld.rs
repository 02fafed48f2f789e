//! `firewall-cmd` of firewalld 1.3.3, and the module `firewalld` of ansible.posix.

use super::changes::{Change, Entry, Kind, Store};
use super::values::{Options, for_addresses, for_ports, is_numeric, is_true, lost, may_be_tcp};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{Action, Loss, Rule};
use kraftlint_reading::text::Holes as _;

/// What a zone can have, as the options of the command call it.
const THINGS: [&str; 7] = ["port", "service", "rich-rule", "protocol", "source", "interface", "target"];

/// Parts of the options that neither open nor close a port.
const HARMLESS: [&str; 17] = [
    "--check",
    "--get-",
    "--help",
    "--info-",
    "--list-",
    "--new-service",
    "--new-zone",
    "--perm",
    "--query-",
    "--quiet",
    "--set-description",
    "--set-log",
    "--set-short",
    "--state",
    "--version",
    "-icmp-",
    "-masquerade",
];

/// What the options of one task or command share.
struct Call<'c> {
    zone: &'c str,
    store: Store,
    place: Span,
}

pub(super) fn of_task(option: Options<'_>, place: Span) -> Vec<Change> {
    let (permanent, immediate) = (option(&["permanent"]), option(&["immediate"]));
    let store = match (is_true(&permanent) || permanent.as_str().has_hole(), is_true(&immediate)) {
        (true, true) => Store::Both,
        (true, false) => Store::Permanent,
        (false, _) => Store::Runtime,
    };
    let call = Call { zone: &option(&["zone"]), store, place };

    let mut changes = Vec::new();
    for thing in THINGS {
        let value = option(&[&thing.replace('-', "_")]);
        match option(&["state"]).as_str() {
            _ if value.is_empty() => {}
            "disabled" | "absent" => changes.extend(call.remove(thing, &value)),
            state if state.has_hole() => changes.extend([Change::unknown(place), Change::Use]),
            _ => changes.extend([call.add(thing, &value), Change::Use]),
        }
    }
    if !matches!(option(&["timeout"]).as_str(), "" | "0") {
        changes.push(Change::unknown(place));
    }
    changes
}

/// `is_offline`: the program is `firewall-offline-cmd`, whose rules take effect when firewalld starts.
pub(super) fn of_command(arguments: &[&str], is_offline: bool, place: Span) -> Vec<Change> {
    let options = options(arguments);
    let value_of =
        |name: &str| options.iter().find(|(option, _)| option.starts_with(name)).map(|(_, value)| *value);
    let store = match value_of("--perm") {
        _ if is_offline => Store::Both,
        Some(_) => Store::Permanent,
        None => Store::Runtime,
    };
    let call = Call { zone: value_of("--zone").unwrap_or_default(), store, place };

    // These only define a name. A rule that uses it is uncertain.
    if !is_offline && ["--service", "--ipset", "--new-ipset"].into_iter().any(|name| value_of(name).is_some())
    {
        return Vec::new();
    }

    let mut changes = Vec::new();
    for (option, value) in &options {
        for value in expand_braces(value) {
            changes.extend(call.option(option, &value));
        }
    }
    changes
}

/// Each option with its value, which follows `=` or is the next word.
fn options<'w>(arguments: &[&'w str]) -> Vec<(&'w str, &'w str)> {
    let mut words = arguments.iter().copied().peekable();
    let mut options = Vec::new();
    while let Some(word) = words.next() {
        let is_flag = word.starts_with("--perm") || matches!(word, "-q" | "--quiet");
        options.push(match word.split_once('=') {
            Some(pair) => pair,
            None if is_flag => (word, ""),
            None => (word, words.next_if(|next| !next.starts_with('-')).unwrap_or_default()),
        });
    }
    options
}

/// The shell makes several words of `{9092,9093}/tcp`.
fn expand_braces(value: &str) -> Vec<String> {
    match value.strip_prefix('{').and_then(|rest| rest.split_once('}')) {
        Some((list, end)) if !list.contains('{') => {
            list.split(',').map(|item| item.replace("..", "-") + end).collect()
        }
        _ => vec![value.to_owned()],
    }
}

impl Call<'_> {
    fn option(&self, option: &str, value: &str) -> Vec<Change> {
        match option.trim_start_matches('-').split_once('-') {
            Some(("add" | "change" | "set", thing)) if THINGS.contains(&thing) => {
                vec![self.add(thing, value), Change::Use]
            }
            Some(("remove", thing)) if THINGS.contains(&thing) => Vec::from_iter(self.remove(thing, value)),
            _ => match option {
                "--reload" | "--complete-reload" => vec![Change::Reload],
                "--runtime-to-permanent" => vec![Change::Save],
                "--set-default-zone" => vec![Change::DefaultZone(value.to_owned()), Change::Use],
                "--zone" | "-q" => Vec::new(),
                _ if contains_any(option, &HARMLESS) => Vec::new(),
                _ => vec![Change::unknown(self.place)],
            },
        }
    }

    fn remove(&self, thing: &str, value: &str) -> Option<Change> {
        match self.add(thing, value) {
            Change::Add(entry) => Some(Change::Remove(entry)),
            other if other.closes() => Some(other),
            _ => None,
        }
    }

    fn add(&self, thing: &str, value: &str) -> Change {
        let all = Rule::for_all(Action::Allow, self.place);
        let key = format!("{thing} {value}");
        match (thing, value) {
            ("port", _) => self.port(value, &all),
            ("rich-rule", _) => self.rich_rule(&value.replace(['"', '\''], "")),
            ("service", _) => self.entry(key, Kind::Last, for_ports(value, &all)),
            ("protocol", "tcp") => self.entry(key, Kind::Last, vec![all]),
            ("protocol", _) if may_be_tcp(value) => self.entry(key, Kind::Last, vec![all.uncertain()]),
            ("source", _) => self.entry(key, Kind::Source, vec![for_addresses(value, "", &all)]),
            ("interface", _) if value != "lo" => self.entry(key, Kind::Interface, vec![all.uncertain()]),
            ("target", _) => {
                let rule = match value {
                    "ACCEPT" => all,
                    "default" | "DROP" | "REJECT" | "%%REJECT%%" => {
                        Rule::for_all(Action::DenyRest, self.place)
                    }
                    _ => all.uncertain(),
                };
                self.entry(String::new(), Kind::Policy, vec![rule])
            }
            _ => Change::Loose(Vec::new()),
        }
    }

    fn entry(&self, key: String, kind: Kind, rules: Vec<Rule>) -> Change {
        Change::Add(Entry { zone: self.zone.to_owned(), key, kind, store: self.store, rules })
    }

    fn port(&self, value: &str, rule: &Rule) -> Change {
        let (ports, protocol) = value.split_once('/').unwrap_or((value, ""));
        if !may_be_tcp(protocol) {
            return Change::Loose(Vec::new());
        }
        if is_refused(ports, protocol) {
            return Change::Loose(lost(value, rule, Loss::Refused));
        }

        // The known ports share one key, because a part of a range can be removed.
        if is_numeric(ports) && protocol == "tcp" {
            return self.entry("ports".to_owned(), Kind::Last, for_ports(ports, rule));
        }
        self.entry(value.to_owned(), Kind::Last, for_ports(ports, &rule.uncertain()))
    }

    /// `rule family=ipv4 source address=10.0.0.0/24 port port=9093 protocol=tcp accept`
    fn rich_rule(&self, text: &str) -> Change {
        let words = Vec::from_iter(text.split_whitespace());
        let has = |names: &[&str]| words.iter().any(|word| names.contains(word));
        let value = |key: &str| words.iter().find_map(|word| word.strip_prefix(key));

        // firewalld tries the rules that block before those that accept.
        let (action, kind) = match (has(&["accept"]), has(&["reject", "drop"])) {
            (true, _) => (Action::Allow, Kind::Last),
            (_, true) => (Action::Deny, Kind::First),
            _ if text.has_hole() || words.len() < 2 => return Change::unknown(self.place),
            _ => return Change::Loose(Vec::new()),
        };
        let protocol = value(if has(&["protocol"]) { "value=" } else { "protocol=" }).unwrap_or_default();
        if !may_be_tcp(protocol) || has(&["icmp-type"]) {
            return Change::Loose(Vec::new());
        }

        // `not`, `ipset=` and `mac=` are not addresses, so they make the rule uncertain.
        let anywhere = if value("family=") == Some("ipv6") { "::/0" } else { "" };
        let address = |side: &str| {
            let word = words.iter().skip_while(|word| **word != side).nth(1);
            word.map_or(anywhere, |word| word.trim_start_matches("address="))
        };
        let mut rule =
            for_addresses(address("source"), address("destination"), &Rule::for_all(action, self.place));
        rule.is_certain &= !text.has_hole();

        let ports = value("port=").or(value("name=")).unwrap_or_default();
        let lacks_family = value("address=").is_some() && value("family=").is_none();
        if !text.has_hole() && (lacks_family || is_refused(ports, protocol)) {
            return Change::Loose(lost(ports, &rule, Loss::Refused));
        }
        if has(&["source-port"]) {
            return Change::Loose(lost(ports, &rule, Loss::SourcePort));
        }
        // Priorities are not followed, so the rule may come before or after any other.
        if value("priority=").is_some_and(|priority| priority != "0") {
            return Change::Loose(for_ports(ports, &rule.uncertain()));
        }
        self.entry(words.join(" "), kind, for_ports(ports, &rule))
    }
}

/// firewalld only takes `PORT[-PORT]/PROTOCOL`.
fn is_refused(ports: &str, protocol: &str) -> bool {
    is_numeric(ports) && (ports.contains([':', ',']) || protocol.is_empty() || protocol.contains('/'))
}
