//! The names that Services in Kubernetes may have.

use crate::rules::prelude::*;
use model::Deployed;

/// May a pod find something under this name?
pub(crate) fn may_exist(cx: &Context<'_>, from: ProcessRef, name: &str) -> bool {
    let mut aliases = cx.model.process(from).into_iter().flat_map(|process| &process.instance.extra_hosts);
    aliases.any(|(alias, _)| alias.as_str() == name)
        || ["-kafka-bootstrap", "-connect-api"].iter().any(|of_strimzi| name.ends_with(of_strimzi))
        || is_defined(cx, from, name)
}

/// Is there a Service with this name, or may an overlay, a chart or a command make one?
pub(super) fn is_defined(cx: &Context<'_>, near: impl Deployed, name: &str) -> bool {
    let mut doubts = cx.model.doubts(near, Aspect::Names);
    cx.model.has_service(name)
        || doubts.any(|doubt| doubt.subject.as_ref().is_none_or(|start| name.starts_with(start)))
}
