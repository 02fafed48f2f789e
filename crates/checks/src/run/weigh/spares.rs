//! Which findings rest on a property file that may be unused. A fault that the other nodes have among themselves does not.

use crate::base::prelude::*;
use model::spares::may_be_spare;

/// Whether a finding that shows such a file may be gone without it.
pub(super) fn needs_spare(finding: &Finding, model: &Model) -> bool {
    let nodes = finding.nodes.iter().filter_map(|at| model.node(*at));
    let (spares, certain): (Vec<&Node>, Vec<&Node>) = nodes.partition(|node| may_be_spare(model, node));
    if certain.len() < 2 || spares.iter().any(|node| node.anchor.file == finding.primary.span.file) {
        return true;
    }
    let have_one_id = finding.code == Code::KL101;
    !have_one_id && finding.keys.iter().all(|key| have_one_value(&certain, key))
}

/// Makes warnings of the errors about a change that only concerns such files.
pub(crate) fn lower_changes(found: &mut [Finding], model: &Model) {
    for finding in found.iter_mut().filter(|finding| finding.severity == Severity::Error) {
        let mut nodes = finding.nodes.iter().filter_map(|at| model.node(*at)).peekable();
        if nodes.peek().is_some() && nodes.all(|node| may_be_spare(model, node)) {
            finding.severity = Severity::Warning;
            finding.advice.push(
                "This assumes that a node has run with this file. If none has, there is nothing to do."
                    .into(),
            );
        }
    }
}

fn have_one_value(nodes: &[&Node], key: &str) -> bool {
    distinct(nodes.iter().filter_map(|node| node.lookup(key).known())).len() < 2
}
