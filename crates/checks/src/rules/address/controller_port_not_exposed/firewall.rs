//! A firewall on the machine of a controller that keeps its peers out.

use crate::rules::prelude::*;
use model::firewall::{Manager, Passage, Wall, is_inactive};

pub(super) fn finding(node: &Node, port: u16, wall: Wall<'_>) -> Finding {
    let Wall { rule, firewall, caller } = wall;
    let for_others = firewall.rule(port, None).filter(|rule| rule.passage == Passage::Open);
    let callers = caller.zip(for_others).map_or_else(|| "its peers".to_owned(), |(one, _)| one.to_string());
    let message = format!("the firewall of {node} does not let {callers} reach the controller port {port}");
    let label = match rule.passage {
        Passage::Denied => "blocks it",
        _ if is_inactive(rule) => "needs --permanent, and a reload after it",
        _ => "blocks all that no rule allows",
    };
    let advice = if node.host.as_ref().is_some_and(|host| host.place.is_some()) {
        format!("Add this task: {}", task(port, wall))
    } else {
        format!("If this script sets up its host, add this command: {}", command(port, wall))
    };

    Finding::new(Code::KL240, rule.place, message)
        .severity(Severity::Warning)
        .label(label)
        .related_if(controller_port(node).map(|(_, place)| place), "the controller listener")
        .help(format!(
            "Nodes on other hosts cannot connect to this controller, and without a majority of \
             controllers the cluster does not form. {advice}"
        ))
        .node(node)
        .key("firewall")
}

fn command(port: u16, wall: Wall<'_>) -> String {
    match wall.firewall.manager {
        Manager::Ufw => {
            let position = if wall.rule.passage == Passage::Denied { "prepend " } else { "" };
            format!("ufw {position}allow from <network of the nodes> to any port {port} proto tcp")
        }
        Manager::Firewalld => format!(
            "firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=<network of the nodes> \
             port port={port} protocol=tcp accept' && firewall-cmd --reload"
        ),
    }
}

fn task(port: u16, wall: Wall<'_>) -> String {
    match wall.firewall.manager {
        Manager::Ufw => {
            let position = if wall.rule.passage == Passage::Denied { ", insert: 1" } else { "" };
            format!(
                "community.general.ufw: {{rule: allow, port: \"{port}\", proto: tcp, \
                 src: <network of the nodes>{position}}}"
            )
        }
        Manager::Firewalld => format!(
            "ansible.posix.firewalld: {{rich_rule: \"rule family=ipv4 \
             source address=<network of the nodes> port port={port} protocol=tcp accept\", \
             state: enabled, permanent: true, immediate: true}}"
        ),
    }
}

fn controller_port(node: &Node) -> Option<(u16, Slice<'_>)> {
    if let Some(listeners) = node.controller_listeners() {
        let listener = listeners.first()?;
        return Some((listener.port()?, listener.entry));
    }
    let (_, voters) = node.voters()?;
    let voter = voters.get(node.id()?)?;
    Some((voter.port()?, voter.entry))
}
