//! A host that is one letter away from `localhost` or from the node's own name.

use crate::base::prelude::*;
use kraftlint_knowledge::spelling::is_host_typo;

/// `is_together`: the cluster is in one project. One on several machines may name them much like its services.
pub(crate) fn judge(
    cx: &OneCluster<'_>,
    code: Code,
    node: &Node,
    host: Slice<'_>,
    is_together: bool,
) -> Option<Finding> {
    let right = meant(cx, node, host, is_together)?;
    let message = format!("{} uses {host} as its own host name; did you mean {right}?", node.title());
    let finding = Finding::at(code, host, message)
        .label("no file defines this name")
        .severity(Severity::Warning)
        .help("Unless DNS resolves this name, nothing can connect to the node (UnknownHostException).")
        .advise(format!("Change it to {right}."))
        .replacing(host, right);
    Some(finding)
}

fn meant<'m>(cx: &OneCluster<'m>, node: &Node, host: Slice<'_>, is_together: bool) -> Option<&'m str> {
    let host = host.known_str().filter(|host| host.len() > 2 && !host.contains(['.', ':']))?;
    let process = match node.process {
        Some(at) if is_together && node.stack == NetworkStack::Container => cx.model.process(at),
        _ => None,
    };
    let own = process.into_iter().flat_map(|process| {
        let aliases = process.instance.aliases();
        aliases.chain(process.instance.container_name()).chain(cx.model.default_host(node))
    });
    let right = own.map(|name| name.as_str()).chain(["localhost"]).find(|name| is_host_typo(host, name))?;

    let is_free = node.process.is_none_or(|at| cx.model.is_undefined_host(at.deployment, host));
    (is_free && matches!(cx.model.resolve(node, host), ResolvedHost::Outside(_))).then_some(right)
}
