//! How bad it is that a node keeps its data in a place that does not last.

use crate::base::prelude::*;

pub(crate) fn severity(cx: &OneNode<'_>) -> Severity {
    if cx.settings_of(cx.node).production { Severity::Warning } else { Severity::Info }
}
