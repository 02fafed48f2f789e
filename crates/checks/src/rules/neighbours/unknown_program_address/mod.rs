//! KL814: a program that gives the other members of its group a host name that does not lead to it.

pub(crate) mod mirrors;

use super::groups::pairs;
use crate::base::lookups::program_values::value;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::address::{host_of, is_loopback};
use kraftlint_knowledge::neighbour::{WorkerGroup, connect};

pub(crate) fn of_replicas(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.neighbours.iter().filter_map(|neighbour| replicated(cx, neighbour)));
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut copies: Vec<&str> = Vec::new();
    for [(a, group), (b, other)] in pairs(cx) {
        let (x, y) = (value(a, group.id), value(b, other.id));
        if x.is_none() || x != y {
            continue;
        }
        for (from, to, group) in [(a, b, group), (b, a, other)] {
            out.extend(unreachable(cx, from, to, group));
        }
        if !copies.contains(&b.name.as_str())
            && let Some(finding) = same_address(a, b, group)
        {
            copies.push(&b.name);
            out.push(finding);
        }
    }
}

/// All containers of a service have the same variables.
fn replicated(cx: &Context<'_>, neighbour: &Neighbour) -> Option<Finding> {
    let group = neighbour.program.group.as_ref()?;
    let process = cx.model.process(neighbour.process?).filter(|process| !process.has_command())?;
    let replicas = process.workload().count.as_ref()?;
    // Swarm may give each replica its own group: `{{.Task.Slot}}`.
    if let Some(id) = neighbour.non_blank_setting(group.id.0)
        && id.value.known_str().is_none_or(|id| id.contains("{{"))
    {
        return None;
    }

    let count = replicas.number::<u32>().filter(|count| *count > 1)?;
    let setting = neighbour.non_blank_setting(group.advertised_host_key)?;
    let host = setting.value.known_str().filter(|host| !host.contains(['{', '$']))?;
    let name = setting.name.as_str();
    let all = if count == 2 { "both".to_owned() } else { format!("all {count}") };
    let message = format!("{all} replicas of {} advertise the same address, {host}", neighbour.title());
    let help = format!(
        "{} Give each its own address in {name}: {}.",
        group.unreachable_effect,
        cx.wording(neighbour.process).own_addresses
    );
    let finding = Finding::at(Code::KL814, setting.place(), message).label("the same for all of them");
    Some(finding.related_text(replicas, "several containers").help(help).key(name))
}

/// Both say that they are reached at one address, so the others never reach one of them.
fn same_address(a: &Neighbour, b: &Neighbour, group: &WorkerGroup) -> Option<Finding> {
    let host = |n: &'_ Neighbour| {
        Some(n.non_blank_setting(group.advertised_host_key)?.value.known_str()?.trim().to_lowercase())
    };
    let shared =
        host(a).filter(|shared| !is_loopback(host_in(shared)) && host(b).as_ref() == Some(shared))?;
    // Projects with a service of the same name are usually alternatives.
    let deployment = |n: &Neighbour| n.process.map(|at| at.deployment);
    if !shared.contains('.') && deployment(a) != deployment(b) {
        return None;
    }
    // Several can run on one machine, with different ports.
    let ports = |n: &Neighbour| -> Vec<String> {
        let is_port = |s: &&Setting| s.key().ends_with("port") || s.key().ends_with("listeners");
        n.settings.iter().filter(is_port).map(|s| s.value.as_str().to_owned()).collect()
    };
    if ports(a) != ports(b) {
        return None;
    }
    let (first, second) =
        (a.non_blank_setting(group.advertised_host_key)?, b.non_blank_setting(group.advertised_host_key)?);
    let message = format!("{a} and {b} both advertise {shared} to their group");
    let finding = Finding::at(Code::KL814, second.place(), message)
        .label("also the address of another member")
        .related_value(first.place(), format!("the address of {a}"))
        .help(format!("{} Give each its own address in {}.", group.unreachable_effect, second.name));
    Some(finding.key(second.name.as_str()))
}

/// ksqlDB gives the others a whole URL.
fn host_in(address: &str) -> &str {
    address::split_scheme(address).map_or(address, |(_, rest)| host_of(rest.trim_end_matches('/')))
}

/// `to` cannot resolve the name that `from` gives it.
fn unreachable(cx: &Context<'_>, from: &Neighbour, to: &Neighbour, group: &WorkerGroup) -> Option<Finding> {
    if group.advertised_host_key.is_empty() {
        return None;
    }

    let setting: &Setting = from.non_blank_setting(group.advertised_host_key)?;
    let whole = setting.value.known_str()?.trim().to_lowercase();
    let host = host_in(&whole);
    let (own, other) = (from.process?, to.process?);
    let label = match cx.model.resolve_from(Some(other), host) {
        // Seen with `RestServer.advertisedUrl` of 4.3.1.
        _ if host.contains('_') && group.description == connect::CLUSTER => {
            "Java rejects an underscore in the host of a URL"
        }
        ResolvedHost::OwnStack if is_loopback(host) => "this is each container itself",
        ResolvedHost::Outside(name)
            if !name.contains(['.', ':'])
                && cx.model.is_undefined_host(own.deployment, &name)
                && cx.model.is_undefined_host(other.deployment, &name) =>
        {
            "no container has this name"
        }
        _ => return None,
    };
    let name = cx.model.process(own)?.name.as_str();
    let right = if host == whole {
        name.to_owned()
    } else {
        whole.replacen(&format!("//{host}"), &format!("//{name}"), 1)
    };
    let process = match name {
        _ if host != whole => right.clone(),
        name if name.contains('_') => {
            format!("{}, and give it this name with {}", name.replace('_', "-"), cx.wording(own).alias)
        }
        name => format!("{name}, {}", cx.wording(own).own_name),
    };
    let fix = if name.contains('_') { None } else { Fix::replace(setting.place(), right) };

    let message = format!(
        "{} advertises {host} to its group, but the other members cannot reach it there",
        from.title()
    );
    let finding = Finding::at(Code::KL814, setting.place(), message)
        .label(label)
        .help(format!("{} Set {} to {process}.", group.unreachable_effect, setting.name))
        .fix_if(fix)
        .key(setting.name.as_str());
    Some(finding)
}
