//! KL119, KL227: a host that could be any machine, but is one letter away from `localhost` or from the node's own name.

use crate::rules::address::projects::in_one_project;
use crate::rules::prelude::*;
use knowledge::spelling::is_slip;
use model::connections::default_host;

/// The node's own entry among the voters.
pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let is_together = in_one_project(cx, cx.cluster);
    for list in cx.listed() {
        let node = list.node();
        let Some(own) = node.id().and_then(|id| node.voters()?.1.get(id)) else { continue };
        // Without a published port it cannot be a machine, and another check says so.
        let may_be_machine = || {
            own.port().is_some_and(|port| !matches!(cx.model.through(node, port), Through::No))
                || cx.model.on_shared_network(node)
        };
        if let Some(finding) = judge(cx, Code::KL119, node, own.address.host, is_together)
            && may_be_machine()
        {
            out.push(finding.node(node).key("controller.quorum.voters"));
        }
    }
}

/// `is_together`: the cluster is in one project. One on several machines may name them much like its services.
pub(crate) fn judge(
    cx: &OneCluster<'_>,
    code: Code,
    node: &Node,
    host: Slice<'_>,
    is_together: bool,
) -> Option<Finding> {
    let right = meant(cx, node, host, is_together)?;
    let message = format!("{} calls itself {host}; did you mean {right}?", node.title());
    let help =
        format!("Unless a name server knows it, nobody can connect (UnknownHostException). Write {right}.");
    let finding = Finding::at(code, host, message)
        .label("no file defines this name")
        .severity(Severity::Warning)
        .help(help)
        .replacing(host, right);
    Some(finding)
}

fn meant<'m>(cx: &OneCluster<'m>, node: &Node, host: Slice<'_>, is_together: bool) -> Option<&'m str> {
    let host = host.known().filter(|host| host.len() > 2 && !host.contains(['.', ':']))?;
    let process = match node.process {
        Some(at) if is_together && node.stack == Stack::Container => cx.model.process(at),
        _ => None,
    };
    let own = process.into_iter().flat_map(|process| {
        let aliases = process.instance.aliases();
        aliases.chain(process.instance.container_name()).chain(default_host(cx.model, node))
    });
    let right = own.map(|name| name.as_str()).chain(["localhost"]).find(|name| is_slip(host, name))?;

    let is_free = node.process.is_none_or(|at| cx.model.is_nobodys(at.deployment, host));
    (is_free && matches!(cx.model.resolve(node, host), Resolved::Outside(_))).then_some(right)
}
