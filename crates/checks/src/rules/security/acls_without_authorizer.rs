//! KL721: a command gives rights to users, but no node checks any.

use crate::base::advice::authorization::standard_authorizer;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter;
use kraftlint_knowledge::script::BrokerToolCall;

const KEY: &str = "authorizer.class.name";
const OPTION: &str = "--allow-principal";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let has_none = |node: &Node| node.is_kraft() && node.is_complete() && node.lookup(KEY).is_unset();
    let Some((caller, asked, node)) = in_container(cx).or_else(|| in_script(cx)) else { return };
    if !cx.members().all(has_none) {
        return;
    }
    let message = format!("{caller} creates ACLs, but the cluster has no authorizer");
    let help = Advice::from("The command fails, and every user has full access.")
        .then(standard_authorizer(node))
        .then(
            "The nodes and this command must be super users; without authentication, they are \
             User:ANONYMOUS.",
        );
    let finding = Finding::new(Code::KL721, asked, message).label("refuses the request");
    out.push(finding.related(node.anchor, format!("{KEY} is not set")).help(help).node(node).key(KEY));
}

/// Who runs the command, the address that it asks, and the node there.
type Adding<'m> = (&'m str, Span, &'m Node);

fn adds(call: &BrokerToolCall) -> bool {
    !call.is_conditional && call.other_arguments.contains(OPTION)
}

fn in_container<'m>(cx: &OneCluster<'m>) -> Option<Adding<'m>> {
    let mut adding = cx.connections().iter().filter(|c| c.call().is_some_and(adds));
    adding.find_map(|c| Some((c.caller, c.address.span(), c.answering_broker()?.node)))
}

/// A script may be for any cluster, so it has to name a machine of this one.
fn in_script<'m>(cx: &OneCluster<'m>) -> Option<Adding<'m>> {
    let first = cx.members().find(|node| node.process.is_none())?;
    let mut scripts = cx.model.scripts.granting_acls().filter(|script| cx.concerns(script.file, first));
    scripts.find_map(|script| {
        let call = script.actions.calls().into_iter().find(adds)?;
        let servers = voter::bootstrap_servers(call.servers.slice());
        let host = servers.first()?.address?.host.known_str().filter(|host| !address::is_loopback(host))?;
        let node =
            cx.model.cluster_nodes_claiming(cx.cluster, &address::to_lower_case(host)).into_iter().next()?;
        Some((path::file_name(cx.sources.name(script.file)), call.servers.span(), node))
    })
}
