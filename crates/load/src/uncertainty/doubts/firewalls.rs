//! Finds host and cloud firewalls whose rules kraftlint has not evaluated, and which may therefore block a port.

use super::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use super::reach::compose_files;
use crate::shared::prelude::*;
use kraftlint_reading::source::role_of;

/// A file without any of these substrings is not searched. Some omit the first letter, to match both upper and lower case.
pub(super) const SIGNS: [&str; 12] = [
    "<zone",
    "irewall",
    "tables",
    "nft ",
    "*filter",
    "hook input",
    "ufw",
    "ecurity",
    "secgroup",
    "_acl",
    "network nsg",
    "ec2_group",
];

/// The names of firewalls in Terraform, CloudFormation, Pulumi, Bicep, Ansible and the command-line tools of cloud providers.
const CLOUD_FIREWALLS: [&str; 22] = [
    "\"aws_security_group",
    "\"aws_vpc_security_group",
    "\"aws_network_acl",
    "modules/security-group",
    "_security_group\"",
    "_security_rule\"",
    "_security_list\"",
    "_firewall\"",
    "_secgroup",
    "::SecurityGroup",
    "SecurityGroup(",
    "SecurityGroupRule(",
    "networkSecurityGroups",
    "Firewall(",
    "ec2_group:",
    "security_group_rule:",
    "ec2_security_group:",
    "securitygroup:",
    "_firewall:",
    "authorize-security-group-ingress",
    "firewall-rules create",
    "network nsg",
];

/// Text that shows the use of iptables or nftables.
const PACKET_FILTERS: [&str; 5] = ["iptables", "nftables", "nft ", "*filter", "hook input"];
/// The words with which a packet filter blocks a connection.
const BLOCKING_VERDICTS: [&str; 4] = ["DROP", "REJECT", " drop", " reject"];

/// Allow lists, which block all other ports: a firewalld zone, an Ansible role's variable, and resources of Puppet and Chef.
const ALLOW_LISTS: [&str; 4] = ["<zone", "firewall_allowed_tcp_ports", "firewall {", "firewall_rule "];

/// Commands that enable ufw or configure firewalld. kraftlint evaluates such commands, but not in every file.
const FRONTEND_COMMANDS: [&str; 5] =
    ["ufw enable", "ufw --force enable", "ufw -f enable", "ufw default deny", "firewall-cmd"];
/// Ansible's modules for ufw and firewalld.
const FRONTEND_MODULES: [&str; 2] = ["ufw:", "firewalld:"];

/// Returns `true` if the path suggests the rules of a packet filter, or a firewalld zone.
pub(super) fn may_have_rules(file: &str) -> bool {
    let name = path::file_name(file);
    !name.ends_with(".md")
        && (is_zone(file)
            || starts_with_any(name, &["iptables", "nftables", "rules.v4"])
            || ends_with_any(name, &[".nft", ".rules"]))
}

fn is_zone(file: &str) -> bool {
    file.contains(".xml") && (file.contains("firewalld") || file.contains("zones/"))
}

/// Adds a doubt for each cloud firewall, packet filter, denied port and unevaluated use of ufw or firewalld, if any node reaches its
/// controllers over the network of its machine. Files for containers and tests are skipped.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let (reader, model) = (collector.reader, collector.model);
    if !model.nodes.iter().any(|node| DoubtReach::Machines.includes(model, node)) {
        return;
    }

    let compose_files = compose_files(model);
    let mut seen_setups = HashSet::default();
    for file in reader.sources.ids() {
        // The commands in a compose file run in containers, so they do not configure the machine.
        if compose_files.contains(&file) || !reader.mentions(file, &SIGNS) {
            continue;
        }
        let name = reader.sources.name(file);
        if reader.scripts_in_containers.contains(&file)
            || by_name::is_for_tests(reader.names.below_root(name))
        {
            continue;
        }
        if let Some(place) = first_sign(reader, file, &CLOUD_FIREWALLS) {
            collector.add(DoubtReach::Machines, firewall_doubt(place));
        }
        find_filter_rules(collector, file);
        for DeniedPort { line, port } in denied_ports(reader, file) {
            if !is_evaluated(collector, line) {
                collector.add(DoubtReach::BareMachines, firewall_doubt(line).with_subject(port.as_deref()));
            }
        }
        find_frontend_use(collector, file, &mut seen_setups);
    }
}

/// Adds a doubt if `file` uses ufw or firewalld, and kraftlint has not evaluated that firewall for any nearby node.
///
/// The result is the same for all scripts of a setup, and for all of its playbooks. `seen_setups` therefore records each setup, with
/// whether the file was a playbook, and only the first such file is checked.
fn find_frontend_use<'a>(
    collector: &mut DoubtCollector<'a>,
    file: FileId,
    seen_setups: &mut HashSet<(&'a str, bool)>,
) {
    let (reader, model) = (collector.reader, collector.model);
    let frontend_use =
        first_sign(reader, file, &FRONTEND_COMMANDS).or_else(|| first_sign(reader, file, &FRONTEND_MODULES));
    let Some(place) = frontend_use else { return };

    let is_first =
        seen_setups.insert((model.setup(collector.source_path(place)), is_playbook(collector, place)));
    if is_first && !is_evaluated(collector, place) {
        collector.add(DoubtReach::BareMachines, firewall_doubt(place));
    }
}

/// Finds a packet filter rule that blocks connections, or else an allow list.
fn find_filter_rules(collector: &mut DoubtCollector<'_>, file: FileId) {
    let reader = collector.reader;
    let Some(place) = blocking_filter_rule(reader, file).or_else(|| first_sign(reader, file, &ALLOW_LISTS))
    else {
        return;
    };
    // Only the chain `DOCKER-USER` filters the connections to a container's published port.
    let reach = if reader.code_contains(file, &["DOCKER-USER"]) {
        DoubtReach::Machines
    } else {
        DoubtReach::BareMachines
    };
    collector.add(reach, firewall_doubt(place));
}

/// Returns the place of a verdict such as `DROP` in a file that configures a packet filter.
fn blocking_filter_rule(reader: &Reader<'_>, file: FileId) -> Option<Span> {
    // A script that also deletes a rule is assumed to simulate an outage.
    let deletes_rule = || reader.code_contains(file, &["iptables -D ", "iptables --delete "]);
    if !reader.code_contains(file, &PACKET_FILTERS) || deletes_rule() {
        return None;
    }
    first_sign(reader, file, &BLOCKING_VERDICTS)
}

/// A port that a `ufw deny` or `ufw reject` command blocks.
struct DeniedPort {
    line: Span,
    /// `None` means any port. It is used for a range such as `9092:9094`, and for the ports beyond the limit.
    port: Option<String>,
}

/// Returns the ports in `ufw deny` and `ufw reject` commands. These rules take effect as soon as somebody enables ufw.
fn denied_ports(reader: &Reader<'_>, file: FileId) -> Vec<DeniedPort> {
    const MAX_PORTS: usize = 16;
    let code = reader.code(file);
    let mut denied = Vec::new();
    for line in code.slice().split(b'\n').filter(|line| line.as_str().contains("ufw ")) {
        let words = line.as_str().split([' ', ',', '/']);
        let mut from_verb = words.skip_while(|word| !matches!(*word, "deny" | "reject")).peekable();
        if from_verb.peek().is_none() || line.as_str().contains(" delete ") {
            continue;
        }
        for word in from_verb.filter(|word| word.split(':').all(|port| port.parse::<u16>().is_ok())) {
            let is_listed_individually = !word.contains(':') && denied.len() < MAX_PORTS;
            denied.push(DeniedPort {
                line: line.trim().span(),
                port: is_listed_individually.then(|| word.to_owned()),
            });
        }
    }
    // One entry beyond the limit is kept, because it stands for any port.
    denied.truncate(MAX_PORTS + 1);
    denied
}

/// Returns `true` if kraftlint has evaluated ufw or firewalld for a node near `place`.
///
/// A playbook counts as evaluated for any host that is written in an inventory. Otherwise, the host or node must have a recorded firewall.
fn is_evaluated(collector: &DoubtCollector<'_>, place: Span) -> bool {
    let model = collector.model;
    let is_playbook = is_playbook(collector, place);
    let has_result = |node: &&Node| match node.host.as_ref().filter(|host| host.place.is_some()) {
        Some(host) => is_playbook || model.hosts.firewalls.contains_key(&host.machine),
        None => node.machine_setup.firewalls.is_some(),
    };
    collector.nodes_near(&DoubtReach::BareMachines, place).iter().any(has_result)
}

fn is_playbook(collector: &DoubtCollector<'_>, place: Span) -> bool {
    role_of(collector.source_path(place)) == Some(Role::Yaml)
}

/// Returns the place of the first of `signs` that occurs in the file, outside comments and messages.
fn first_sign(reader: &Reader<'_>, file: FileId, signs: &[&str]) -> Option<Span> {
    let mut mentioned_signs = signs.iter().filter(|sign| reader.mentions(file, &[sign]));
    mentioned_signs.find_map(|sign| {
        let start = reader.code(file).as_str().find(sign)?;
        Some(Span::new(file, start..start + sign.len()))
    })
}

fn firewall_doubt(place: Span) -> Doubt {
    DoubtCause::Firewall.may_change(DoubtAspect::Ports, place)
}
