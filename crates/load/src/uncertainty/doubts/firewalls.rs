//! Firewalls of machines and clouds that were not followed. Their rules are not read.

use super::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::source::role_of;

/// Every sign below has one of these.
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

/// How Terraform, CloudFormation, Pulumi, Bicep, Ansible and the tools of the clouds name their firewalls.
const OF_CLOUDS: [&str; 22] = [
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

/// Packet filters, and the words with which they keep a connection out.
const FILTERS: [&str; 5] = ["iptables", "nftables", "nft ", "*filter", "hook input"];
const CLOSING: [&str; 4] = ["DROP", "REJECT", " drop", " reject"];

/// These close all other ports: a zone of firewalld, the variable of a role, and resources of Puppet and Chef.
const ALLOW_LISTS: [&str; 4] = ["<zone", "firewall_allowed_tcp_ports", "firewall {", "firewall_rule "];

/// There are readers for these, but not for every file that has them.
const MANAGED: [&str; 5] =
    ["ufw enable", "ufw --force enable", "ufw -f enable", "ufw default deny", "firewall-cmd"];
const MANAGED_BY_TASKS: [&str; 2] = ["ufw:", "firewalld:"];

/// Is this the name of a file with the rules of a packet filter?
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

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let (reader, model) = (notes.reader, notes.model);
    if !model.nodes.iter().any(|node| DoubtReach::Machines.includes(model, node)) {
        return;
    }

    // The commands of a compose file run in containers, too.
    let projects = model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose));
    let compose_files: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();
    let others = reader.sources.ids().filter(|file| !compose_files.contains(file));
    let mut judged = HashSet::default();
    for file in others.filter(|file| reader.mentions(*file, &SIGNS)) {
        let name = reader.sources.name(file);
        if reader.in_containers.contains(&file) || by_name::is_for_tests(reader.names.below_root(name)) {
            continue;
        }
        if let Some(place) = first(reader, file, &OF_CLOUDS) {
            notes.add(DoubtReach::Machines, doubt(place));
        }
        if let Some(place) = packet_filter(reader, file).or_else(|| first(reader, file, &ALLOW_LISTS)) {
            // Only this chain sees the connections to a published port.
            let is_for_docker = reader.says(file, &["DOCKER-USER"]);
            notes.add(
                if is_for_docker { DoubtReach::Machines } else { DoubtReach::BareMachines },
                doubt(place),
            );
        }
        for (place, port) in denied_ports(reader, file) {
            if !is_followed(notes, place) {
                notes.add(DoubtReach::BareMachines, doubt(place).subject(port.as_deref()));
            }
        }
        if let Some(place) = first(reader, file, &MANAGED).or_else(|| first(reader, file, &MANAGED_BY_TASKS))
            // All scripts of a setup get the same answer.
            && judged.insert((model.setup(notes.path(place)), is_playbook(notes, place)))
            && !is_followed(notes, place)
        {
            notes.add(DoubtReach::BareMachines, doubt(place));
        }
    }
}

fn packet_filter(reader: &Reader<'_>, file: FileId) -> Option<Span> {
    // A script that takes its rule back is a drill.
    let is_drill = || reader.says(file, &["iptables -D ", "iptables --delete "]);
    if !reader.says(file, &FILTERS) || is_drill() {
        return None;
    }
    first(reader, file, &CLOSING)
}

/// Each port behind `ufw deny`, which counts once somebody enables ufw. `None` stands for a range, or for too many.
fn denied_ports(reader: &Reader<'_>, file: FileId) -> Vec<(Span, Option<String>)> {
    const MOST: usize = 16;
    let (code, mut found) = (reader.code(file), Vec::new());
    for line in code.slice().split(b'\n').filter(|line| line.as_str().contains("ufw ")) {
        let words = line.as_str().split([' ', ',', '/']);
        let mut behind_verb = words.skip_while(|word| !matches!(*word, "deny" | "reject")).peekable();
        if behind_verb.peek().is_none() || line.as_str().contains(" delete ") {
            continue;
        }
        for word in behind_verb.filter(|word| word.split(':').all(|port| port.parse::<u16>().is_ok())) {
            let is_named = !word.contains(':') && found.len() < MOST;
            found.push((line.trim().span(), is_named.then(|| word.to_owned())));
        }
    }
    found.truncate(MOST + 1);
    found
}

/// Whether a reader has found out what ufw or firewalld at this place does to the nodes near it.
fn is_followed(notes: &mut DoubtCollector<'_>, place: Span) -> bool {
    let model = notes.model;
    let is_playbook = is_playbook(notes, place);
    let is_followed = |node: &&Node| match node.host.as_ref().filter(|host| host.place.is_some()) {
        Some(host) => is_playbook || model.hosts.firewalls.contains_key(&host.machine),
        None => node.scripted.firewalls.is_some(),
    };
    notes.near(&DoubtReach::BareMachines, place).iter().any(is_followed)
}

fn is_playbook(notes: &DoubtCollector<'_>, place: Span) -> bool {
    role_of(notes.path(place)) == Some(Role::Yaml)
}

/// The place of the first of these signs that the code of the file has.
fn first(reader: &Reader<'_>, file: FileId, signs: &[&str]) -> Option<Span> {
    let mut named = signs.iter().filter(|sign| reader.mentions(file, &[sign]));
    named.find_map(|sign| {
        let start = reader.code(file).as_str().find(sign)?;
        Some(Span::new(file, start..start + sign.len()))
    })
}

fn doubt(place: Span) -> Doubt {
    DoubtCause::Firewall.may_change(DoubtAspect::Ports, place)
}
