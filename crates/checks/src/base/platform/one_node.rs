//! Whether advice can single out one node.

use crate::base::prelude::*;

/// Can it be changed and stopped by itself? The pods of a workload or an operator only do that together.
pub(crate) fn stands_alone(model: &Model, node: &Node) -> bool {
    node.member.is_none() && model.siblings(node).len() == 1
}

/// Does a command of Docker stop and start it?
pub(crate) fn is_container(model: &Model, node: &Node) -> bool {
    node.process.is_some() && !model.is_pod(node)
}
