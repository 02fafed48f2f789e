//! Turns `firewall-cmd` commands, as in firewalld 1.3.3, and tasks of Ansible's `ansible.posix.firewalld` module into firewall changes.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewalldStore};
use super::rich_rule::{add_rich_rule, has_invalid_port_syntax};
use super::values::{
    TaskOptions, ineffective_rules, is_port_list, is_true, limit_to_addresses, may_be_tcp, rules_for_ports,
};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::text::Holes as _;

/// Substrings of the options that neither open nor close a port.
const HARMLESS_OPTIONS: [&str; 17] = [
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

/// The command-line tools of firewalld.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FirewalldTool {
    /// `firewall-cmd`, which talks to the running daemon.
    Online,
    /// `firewall-offline-cmd`, whose rules take effect when firewalld starts.
    Offline,
}

/// The kinds of settings that a zone has.
#[derive(Clone, Copy)]
enum ZoneSetting {
    Port,
    Service,
    RichRule,
    Protocol,
    Source,
    Interface,
    Target,
}

impl ZoneSetting {
    const ALL: [Self; 7] = [
        Self::Port,
        Self::Service,
        Self::RichRule,
        Self::Protocol,
        Self::Source,
        Self::Interface,
        Self::Target,
    ];

    /// Returns the name in options, such as `port` in `--add-port`.
    fn name(self) -> &'static str {
        match self {
            Self::Port => "port",
            Self::Service => "service",
            Self::RichRule => "rich-rule",
            Self::Protocol => "protocol",
            Self::Source => "source",
            Self::Interface => "interface",
            Self::Target => "target",
        }
    }

    fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|setting| setting.name() == name)
    }
}

/// Returns the changes that an Ansible task makes.
pub(super) fn task_changes(option: TaskOptions<'_>, place: Span) -> Vec<FirewallChange> {
    let (permanent, immediate) = (option(&["permanent"]), option(&["immediate"]));
    let may_be_permanent = is_true(&permanent) || permanent.as_str().has_hole();
    let store = match (may_be_permanent, is_true(&immediate)) {
        (true, true) => FirewalldStore::Both,
        (true, false) => FirewalldStore::Permanent,
        (false, _) => FirewalldStore::Runtime,
    };
    let invocation = Invocation { zone: &option(&["zone"]), store, place };

    let mut changes = Vec::new();
    for setting in ZoneSetting::ALL {
        let value = option(&[&setting.name().replace('-', "_")]);
        if value.is_empty() {
            continue;
        }
        match option(&["state"]).as_str() {
            "disabled" | "absent" => changes.extend(invocation.remove(setting, &value)),
            state if state.has_hole() => {
                changes.extend([FirewallChange::unknown(place), FirewallChange::AssumeRunning])
            }
            _ => changes.extend([invocation.add(setting, &value), FirewallChange::AssumeRunning]),
        }
    }

    // A rule with a timeout expires at some point.
    if !matches!(option(&["timeout"]).as_str(), "" | "0") {
        changes.push(FirewallChange::unknown(place));
    }
    changes
}

/// Returns the changes that a command with these `arguments` makes.
pub(super) fn command_changes(tool: FirewalldTool, arguments: &[&str], place: Span) -> Vec<FirewallChange> {
    let options = parse_options(arguments);
    let value_of =
        |prefix: &str| options.iter().find(|(option, _)| option.starts_with(prefix)).map(|(_, value)| *value);
    let store = match tool {
        FirewalldTool::Offline => FirewalldStore::Both,
        FirewalldTool::Online if value_of("--perm").is_some() => FirewalldStore::Permanent,
        FirewalldTool::Online => FirewalldStore::Runtime,
    };
    let invocation = Invocation { zone: value_of("--zone").unwrap_or_default(), store, place };

    // `--service=kafka --add-port=9092/tcp` only defines a service, and opens nothing. A rule that uses the name is uncertain.
    let defining_options = ["--service", "--ipset", "--new-ipset"];
    if tool == FirewalldTool::Online && defining_options.into_iter().any(|name| value_of(name).is_some()) {
        return Vec::new();
    }

    let mut changes = Vec::new();
    for (option, value) in &options {
        for value in expand_braces(value) {
            changes.extend(invocation.option_changes(option, &value));
        }
    }
    changes
}

/// Pairs each option with its value, which follows `=` or is the next word. A flag has an empty value.
fn parse_options<'w>(arguments: &[&'w str]) -> Vec<(&'w str, &'w str)> {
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

/// Expands `{9092,9093}/tcp` into one value for each item, as the shell does. `{9092..9094}` becomes the range `9092-9094`.
fn expand_braces(value: &str) -> Vec<String> {
    match value.strip_prefix('{').and_then(|rest| rest.split_once('}')) {
        Some((list, end)) if !list.contains('{') => {
            list.split(',').map(|item| item.replace("..", "-") + end).collect()
        }
        _ => vec![value.to_owned()],
    }
}

/// The context that all options of one task or command share.
struct Invocation<'c> {
    /// Empty for the default zone.
    zone: &'c str,
    store: FirewalldStore,
    place: Span,
}

impl Invocation<'_> {
    /// Returns the changes that one command-line option makes.
    fn option_changes(&self, option: &str, value: &str) -> Vec<FirewallChange> {
        if let Some((verb, name)) = option.trim_start_matches('-').split_once('-')
            && let Some(setting) = ZoneSetting::from_name(name)
        {
            match verb {
                "add" | "change" | "set" => {
                    return vec![self.add(setting, value), FirewallChange::AssumeRunning];
                }
                "remove" => return Vec::from_iter(self.remove(setting, value)),
                _ => {}
            }
        }

        match option {
            "--reload" | "--complete-reload" => vec![FirewallChange::Reload],
            "--runtime-to-permanent" => vec![FirewallChange::Save],
            "--set-default-zone" => {
                vec![FirewallChange::SetDefaultZone(value.to_owned()), FirewallChange::AssumeRunning]
            }
            "--zone" | "-q" => Vec::new(),
            _ if contains_any(option, &HARMLESS_OPTIONS) => Vec::new(),
            _ => vec![FirewallChange::unknown(self.place)],
        }
    }

    /// Returns the change that removes a setting from the zone, if that can have any effect.
    fn remove(&self, setting: ZoneSetting, value: &str) -> Option<FirewallChange> {
        match self.add(setting, value) {
            FirewallChange::Add(entry) => Some(FirewallChange::Remove(entry)),
            // Removing a rule that was not understood has an unknown effect, too.
            change if change.may_close_ports() => Some(change),
            _ => None,
        }
    }

    /// Returns the change that adds a setting to the zone.
    fn add(&self, setting: ZoneSetting, value: &str) -> FirewallChange {
        let allow_all = FirewallRule::for_all(FirewallAction::Allow, self.place);
        let key = format!("{} {value}", setting.name());
        match setting {
            ZoneSetting::Port => self.add_port(value, &allow_all),
            ZoneSetting::RichRule => {
                let unquoted = value.replace(['"', '\''], "");
                add_rich_rule(&unquoted, self.place, |key, kind, rules| self.add_entry(key, kind, rules))
            }
            ZoneSetting::Service => {
                self.add_entry(key, FirewallEntryKind::Last, rules_for_ports(value, &allow_all))
            }
            ZoneSetting::Protocol if value == "tcp" => {
                self.add_entry(key, FirewallEntryKind::Last, vec![allow_all])
            }
            ZoneSetting::Protocol if may_be_tcp(value) => {
                self.add_entry(key, FirewallEntryKind::Last, vec![allow_all.uncertain()])
            }
            ZoneSetting::Source => self.add_entry(
                key,
                FirewallEntryKind::Source,
                vec![limit_to_addresses(value, "", &allow_all)],
            ),
            ZoneSetting::Interface if value != "lo" => {
                self.add_entry(key, FirewallEntryKind::Interface, vec![allow_all.uncertain()])
            }
            // Other protocols, such as `udp`, and the loopback interface do not affect TCP connections between machines.
            ZoneSetting::Protocol | ZoneSetting::Interface => FirewallChange::none(),
            ZoneSetting::Target => {
                let rule = match value {
                    "ACCEPT" => allow_all,
                    "default" | "DROP" | "REJECT" | "%%REJECT%%" => {
                        FirewallRule::for_all(FirewallAction::DenyByDefault, self.place)
                    }
                    _ => allow_all.uncertain(),
                };
                // A zone has only one target, so the key does not depend on the value.
                self.add_entry(String::new(), FirewallEntryKind::Policy, vec![rule])
            }
        }
    }

    /// Returns the change for a `value` such as `9092/tcp` or `9092-9094/tcp`.
    fn add_port(&self, value: &str, rule: &FirewallRule) -> FirewallChange {
        let (ports, protocol) = value.split_once('/').unwrap_or((value, ""));
        if !may_be_tcp(protocol) {
            return FirewallChange::none();
        }
        if has_invalid_port_syntax(ports, protocol) {
            return FirewallChange::AddUntracked(ineffective_rules(
                value,
                rule,
                IneffectiveRuleReason::Refused,
            ));
        }

        // All known ports share one key, because a later command can remove a part of a range.
        if is_port_list(ports) && protocol == "tcp" {
            return self.add_entry("ports".to_owned(), FirewallEntryKind::Last, rules_for_ports(ports, rule));
        }
        self.add_entry(value.to_owned(), FirewallEntryKind::Last, rules_for_ports(ports, &rule.uncertain()))
    }

    fn add_entry(&self, key: String, kind: FirewallEntryKind, rules: Vec<FirewallRule>) -> FirewallChange {
        FirewallChange::Add(FirewallEntry { zone: self.zone.to_owned(), key, kind, store: self.store, rules })
    }
}
