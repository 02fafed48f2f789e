//! The names that Services in Kubernetes may have.

use crate::base::prelude::*;
use kraftlint_model::InDeployment;

/// May a pod find something under this name?
pub(crate) fn may_exist(cx: &Context<'_>, from: ProcessRef, name: &str) -> bool {
    let mut aliases = cx.model.process(from).into_iter().flat_map(|process| &process.instance.extra_hosts);
    aliases.any(|(alias, _)| alias.as_str() == name)
        || ends_with_any(name, &["-kafka-bootstrap", "-connect-api"])
        || is_defined(cx, from, name)
}

/// Is there a Service with this name, or may an overlay, a chart or a command make one?
pub(crate) fn is_defined(cx: &Context<'_>, near: impl InDeployment, name: &str) -> bool {
    let mut doubts = cx.model.doubts_about(near, DoubtAspect::Names);
    cx.model.has_service(name)
        || doubts.any(|doubt| doubt.subject.as_ref().is_none_or(|start| name.starts_with(start)))
}

/// The names that Services give to the pods of a node.
pub(crate) fn names<'m>(cx: &Context<'m>, node: &Node) -> impl Iterator<Item = &'m str> + use<'m> {
    cx.process_of(node).into_iter().flat_map(|process| process.instance.aliases()).map(|alias| alias.as_str())
}

/// If `host` has the name of one of the node's Services, but another namespace: that part of it, and the right one.
pub(crate) fn other_namespace<'m, 't>(
    cx: &Context<'m>,
    node: &Node,
    host: Slice<'t>,
) -> Option<(Slice<'t>, &'m str)> {
    let own = cx.model.namespace(node.process?)?;
    let name = host.as_str().trim_end_matches('.').trim_end_matches(".cluster.local").strip_suffix(".svc")?;
    let (rest, written) = host.range(0..name.len()).rsplit_once(b'.')?;
    let service = rest.as_str().rsplit('.').next()?;
    let is_wrong = written.known_str().is_some_and(|written| written != own)
        && names(cx, node).any(|name| name == service);
    is_wrong.then_some((written, own))
}
