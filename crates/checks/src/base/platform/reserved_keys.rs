//! The keys that nothing but an operator can set.

use crate::base::prelude::*;
use kraftlint_model::Operator;

/// Of the keys of the founding checks, Strimzi only lets its users set the size limit.
pub(crate) fn has(node: &Node, key: &str) -> bool {
    key != "message.max.bytes"
        && node.operator_member.as_ref().is_some_and(|own| own.operator == Operator::Strimzi)
}
