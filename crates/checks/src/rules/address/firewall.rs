//! A firewall on the machine of a node that keeps its peers out.

use crate::base::english::capitalized;
use crate::base::prelude::*;
use kraftlint_model::network::firewall::{
    FirewallAction, FirewallBlock, FirewallManager, IneffectiveRuleReason,
};

pub(super) fn before_controller(node: &Node, port: u16, wall: FirewallBlock<'_>) -> Finding {
    let why = "Nodes on other hosts cannot connect to this controller, and without a majority of controllers \
               the cluster does not form.";
    finding(Code::KL240, node, ("controller", port), wall, why)
        .related_if(controller_port(node).map(|(_, place)| place), "the controller listener")
}

pub(super) fn before_broker(node: &Node, port: u16, wall: FirewallBlock<'_>) -> Finding {
    let why = "Other brokers cannot fetch from this one, so the partitions that it leads are not replicated.";
    finding(Code::KL241, node, ("inter-broker", port), wall, why)
}

fn finding(
    code: Code,
    node: &Node,
    (kind, port): (&str, u16),
    wall: FirewallBlock<'_>,
    why: &'static str,
) -> Finding {
    let FirewallBlock { rule, firewall, caller, .. } = wall;
    let mut for_port = firewall.incoming.iter().filter(|rule| rule.ports.contains(&port));
    let callers = match caller {
        Some(address)
            if for_port.any(|rule| {
                rule.callers.is_some() && !matches!(rule.action, FirewallAction::Ineffective(_))
            }) =>
        {
            address.to_string()
        }
        _ => "the other nodes".to_owned(),
    };
    let message = format!("the firewall of {node} blocks {callers} from reaching the {kind} port {port}");

    let label = match (rule.action, firewall.manager) {
        (FirewallAction::Deny, _) => "blocks the port",
        (FirewallAction::Ineffective(IneffectiveRuleReason::Inactive), _) => {
            "needs --permanent, followed by a reload"
        }
        (FirewallAction::Ineffective(IneffectiveRuleReason::Removed), _) => "removes the rule that allows it",
        (FirewallAction::Ineffective(IneffectiveRuleReason::SourcePort), _) => {
            "matches the source port, not the destination port"
        }
        (FirewallAction::Ineffective(IneffectiveRuleReason::Refused), FirewallManager::Ufw) => {
            "ufw rejects this rule as invalid"
        }
        (FirewallAction::Ineffective(IneffectiveRuleReason::Refused), FirewallManager::Firewalld) => {
            "firewalld rejects this rule as invalid"
        }
        (FirewallAction::DenyByDefault | FirewallAction::Allow, _) => "blocks everything that no rule allows",
    };

    let is_task = node.host.as_ref().is_some_and(|host| host.place.is_some());
    let (noun, line) = if is_task { ("task", task(port, wall)) } else { ("command", command(port, wall)) };
    let edit = match rule.action {
        FirewallAction::Ineffective(IneffectiveRuleReason::Refused) => {
            format!("replace the rule with a {noun} like this for each of its ports")
        }
        FirewallAction::Ineffective(IneffectiveRuleReason::Removed) => format!("add this {noun} after it"),
        // firewalld blocks before it accepts, and ufw does not insert a second rule for the same network.
        FirewallAction::Deny if firewall.manager == FirewallManager::Firewalld || rule.callers.is_some() => {
            format!("remove the rule, also on the host, and add this {noun}")
        }
        _ => format!("add this {noun}"),
    };
    let advice = if is_task {
        format!("{}: {line}", capitalized(&edit))
    } else {
        format!("If this script sets up the node's host, {edit}: {line}")
    };

    Finding::new(code, rule.place, message)
        .severity(Severity::Warning)
        .label(label)
        .help(why)
        .advise(advice)
        .node(node)
        .key("firewall")
}

fn command(port: u16, wall: FirewallBlock<'_>) -> String {
    match wall.firewall.manager {
        FirewallManager::Ufw => {
            let position = if wall.rule.action == FirewallAction::Deny { "prepend " } else { "" };
            format!("ufw {position}allow from <network of the nodes> to any port {port} proto tcp")
        }
        FirewallManager::Firewalld => format!(
            "firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=<network of the nodes> \
             port port={port} protocol=tcp accept' && firewall-cmd --reload"
        ),
    }
}

fn task(port: u16, wall: FirewallBlock<'_>) -> String {
    match wall.firewall.manager {
        FirewallManager::Ufw => {
            let position = if wall.rule.action == FirewallAction::Deny { ", insert: 1" } else { "" };
            format!(
                "community.general.ufw: {{rule: allow, port: \"{port}\", proto: tcp, \
                 src: <network of the nodes>{position}}}"
            )
        }
        FirewallManager::Firewalld => format!(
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
