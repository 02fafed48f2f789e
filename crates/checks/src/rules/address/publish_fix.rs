//! The fix that publishes a port of a container.

use crate::base::advice::new_lines;
use crate::base::prelude::*;
use model::port_variables::may_forward;

/// Adds the fix that publishes the container's port `target` as `port`, unless another service may have that port.
pub(super) fn publish(
    cx: &Context<'_>,
    node: &Node,
    process: &Process,
    (port, target): (u16, u16),
    finding: Finding,
) -> Finding {
    let is_taken = node.process.is_none_or(|at| may_forward(cx.model, at.deployment, port));
    if is_taken {
        return finding;
    }

    let Some(edit) = new_lines::port(cx, process, port, target) else { return finding };
    let message = format!("publish port {port} of {node}");
    finding.fix(Fix { safety: Safety::Unsafe, message, edits: vec![edit] })
}
