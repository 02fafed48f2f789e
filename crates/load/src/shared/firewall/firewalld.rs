//! `firewall-cmd` of firewalld 1.3.3, and the module `firewalld` of ansible.posix.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewalldStore};
use super::values::{TaskOptions, for_addresses, for_ports, is_numeric, is_true, lost, may_be_tcp};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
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
    store: FirewalldStore,
    place: Span,
}

pub(super) fn of_task(option: TaskOptions<'_>, place: Span) -> Vec<FirewallChange> {
    let (permanent, immediate) = (option(&["permanent"]), option(&["immediate"]));
    let store = match (is_true(&permanent) || permanent.as_str().has_hole(), is_true(&immediate)) {
        (true, true) => FirewalldStore::Both,
        (true, false) => FirewalldStore::Permanent,
        (false, _) => FirewalldStore::Runtime,
    };
    let call = Call { zone: &option(&["zone"]), store, place };

    let mut changes = Vec::new();
    for thing in THINGS {
        let value = option(&[&thing.replace('-', "_")]);
        match option(&["state"]).as_str() {
            _ if value.is_empty() => {}
            "disabled" | "absent" => changes.extend(call.remove(thing, &value)),
            state if state.has_hole() => {
                changes.extend([FirewallChange::unknown(place), FirewallChange::Use])
            }
            _ => changes.extend([call.add(thing, &value), FirewallChange::Use]),
        }
    }
    if !matches!(option(&["timeout"]).as_str(), "" | "0") {
        changes.push(FirewallChange::unknown(place));
    }
    changes
}

/// `is_offline`: the program is `firewall-offline-cmd`, whose rules take effect when firewalld starts.
pub(super) fn of_command(arguments: &[&str], is_offline: bool, place: Span) -> Vec<FirewallChange> {
    let options = options(arguments);
    let value_of =
        |name: &str| options.iter().find(|(option, _)| option.starts_with(name)).map(|(_, value)| *value);
    let store = match value_of("--perm") {
        _ if is_offline => FirewalldStore::Both,
        Some(_) => FirewalldStore::Permanent,
        None => FirewalldStore::Runtime,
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
    fn option(&self, option: &str, value: &str) -> Vec<FirewallChange> {
        match option.trim_start_matches('-').split_once('-') {
            Some(("add" | "change" | "set", thing)) if THINGS.contains(&thing) => {
                vec![self.add(thing, value), FirewallChange::Use]
            }
            Some(("remove", thing)) if THINGS.contains(&thing) => Vec::from_iter(self.remove(thing, value)),
            _ => match option {
                "--reload" | "--complete-reload" => vec![FirewallChange::Reload],
                "--runtime-to-permanent" => vec![FirewallChange::Save],
                "--set-default-zone" => {
                    vec![FirewallChange::DefaultZone(value.to_owned()), FirewallChange::Use]
                }
                "--zone" | "-q" => Vec::new(),
                _ if contains_any(option, &HARMLESS) => Vec::new(),
                _ => vec![FirewallChange::unknown(self.place)],
            },
        }
    }

    fn remove(&self, thing: &str, value: &str) -> Option<FirewallChange> {
        match self.add(thing, value) {
            FirewallChange::Add(entry) => Some(FirewallChange::Remove(entry)),
            other if other.closes() => Some(other),
            _ => None,
        }
    }

    fn add(&self, thing: &str, value: &str) -> FirewallChange {
        let all = FirewallRule::for_all(FirewallAction::Allow, self.place);
        let key = format!("{thing} {value}");
        match (thing, value) {
            ("port", _) => self.port(value, &all),
            ("rich-rule", _) => self.rich_rule(&value.replace(['"', '\''], "")),
            ("service", _) => self.entry(key, FirewallEntryKind::Last, for_ports(value, &all)),
            ("protocol", "tcp") => self.entry(key, FirewallEntryKind::Last, vec![all]),
            ("protocol", _) if may_be_tcp(value) => {
                self.entry(key, FirewallEntryKind::Last, vec![all.uncertain()])
            }
            ("source", _) => self.entry(key, FirewallEntryKind::Source, vec![for_addresses(value, "", &all)]),
            ("interface", _) if value != "lo" => {
                self.entry(key, FirewallEntryKind::Interface, vec![all.uncertain()])
            }
            ("target", _) => {
                let rule = match value {
                    "ACCEPT" => all,
                    "default" | "DROP" | "REJECT" | "%%REJECT%%" => {
                        FirewallRule::for_all(FirewallAction::DenyRest, self.place)
                    }
                    _ => all.uncertain(),
                };
                self.entry(String::new(), FirewallEntryKind::Policy, vec![rule])
            }
            _ => FirewallChange::Loose(Vec::new()),
        }
    }

    fn entry(&self, key: String, kind: FirewallEntryKind, rules: Vec<FirewallRule>) -> FirewallChange {
        FirewallChange::Add(FirewallEntry { zone: self.zone.to_owned(), key, kind, store: self.store, rules })
    }

    fn port(&self, value: &str, rule: &FirewallRule) -> FirewallChange {
        let (ports, protocol) = value.split_once('/').unwrap_or((value, ""));
        if !may_be_tcp(protocol) {
            return FirewallChange::Loose(Vec::new());
        }
        if is_refused(ports, protocol) {
            return FirewallChange::Loose(lost(value, rule, IneffectiveRuleReason::Refused));
        }

        // The known ports share one key, because a part of a range can be removed.
        if is_numeric(ports) && protocol == "tcp" {
            return self.entry("ports".to_owned(), FirewallEntryKind::Last, for_ports(ports, rule));
        }
        self.entry(value.to_owned(), FirewallEntryKind::Last, for_ports(ports, &rule.uncertain()))
    }

    /// `rule family=ipv4 source address=10.0.0.0/24 port port=9093 protocol=tcp accept`
    fn rich_rule(&self, text: &str) -> FirewallChange {
        let words = Vec::from_iter(text.split_whitespace());
        let has = |names: &[&str]| words.iter().any(|word| names.contains(word));
        let value = |key: &str| words.iter().find_map(|word| word.strip_prefix(key));

        // firewalld tries the rules that block before those that accept.
        let (action, kind) = match (has(&["accept"]), has(&["reject", "drop"])) {
            (true, _) => (FirewallAction::Allow, FirewallEntryKind::Last),
            (_, true) => (FirewallAction::Deny, FirewallEntryKind::First),
            _ if text.has_hole() || words.len() < 2 => return FirewallChange::unknown(self.place),
            _ => return FirewallChange::Loose(Vec::new()),
        };
        let protocol = value(if has(&["protocol"]) { "value=" } else { "protocol=" }).unwrap_or_default();
        if !may_be_tcp(protocol) || has(&["icmp-type"]) {
            return FirewallChange::Loose(Vec::new());
        }

        // `not`, `ipset=` and `mac=` are not addresses, so they make the rule uncertain.
        let anywhere = if value("family=") == Some("ipv6") { "::/0" } else { "" };
        let address = |side: &str| {
            let word = words.iter().skip_while(|word| **word != side).nth(1);
            word.map_or(anywhere, |word| word.trim_start_matches("address="))
        };
        let mut rule = for_addresses(
            address("source"),
            address("destination"),
            &FirewallRule::for_all(action, self.place),
        );
        rule.is_certain &= !text.has_hole();

        let ports = value("port=").or(value("name=")).unwrap_or_default();
        let lacks_family = value("address=").is_some() && value("family=").is_none();
        if !text.has_hole() && (lacks_family || is_refused(ports, protocol)) {
            return FirewallChange::Loose(lost(ports, &rule, IneffectiveRuleReason::Refused));
        }
        if has(&["source-port"]) {
            return FirewallChange::Loose(lost(ports, &rule, IneffectiveRuleReason::SourcePort));
        }
        // Priorities are not followed, so the rule may come before or after any other.
        if value("priority=").is_some_and(|priority| priority != "0") {
            return FirewallChange::Loose(for_ports(ports, &rule.uncertain()));
        }
        self.entry(words.join(" "), kind, for_ports(ports, &rule))
    }
}

/// firewalld only takes `PORT[-PORT]/PROTOCOL`.
fn is_refused(ports: &str, protocol: &str) -> bool {
    is_numeric(ports) && (ports.contains([':', ',']) || protocol.is_empty() || protocol.contains('/'))
}
