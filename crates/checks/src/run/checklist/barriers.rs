//! What may close the controller port on a node's platform, although no rule can prove that it does.

use crate::base::prelude::*;
use crate::rules::platform::kubernetes::blocked_by_network_policy::may_block;

/// What it is called, and its place. `port` is that of the controllers.
pub(crate) fn around(cx: &Context<'_>, node: &Node, port: u16) -> Option<(&'static str, Span)> {
    if let Some(container) = node.unpublished_by {
        return Some(("a container that does not publish the port", container));
    }
    Some(("a NetworkPolicy", may_block(cx, node, port)?))
}
