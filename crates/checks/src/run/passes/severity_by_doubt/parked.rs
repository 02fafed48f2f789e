//! Kafka never sees the settings of a workload that is scaled to zero.

use crate::base::prelude::*;

/// Makes hints of their refusals. A cluster that is scaled to zero as a whole is meant to come back as it is.
pub(crate) fn lower(found: &mut [Finding], cx: &Context<'_>) {
    let (parked, running): (Vec<&Node>, Vec<&Node>) =
        cx.model.nodes.iter().partition(|node| cx.model.is_scaled_to_zero(node));
    if parked.is_empty() {
        return;
    }

    let in_use: HashSet<_> = running.iter().map(|node| cx.cluster_of(node)).collect();
    let left_out = parked.iter().filter(|node| in_use.contains(&cx.cluster_of(node)));
    let left_out: HashSet<NodeRef> = left_out.map(|node| node.node_ref).collect();

    for finding in found.iter_mut().filter(|finding| finding.is_serious()) {
        let is_theirs = !finding.nodes.is_empty() && finding.nodes.iter().all(|at| left_out.contains(at));
        if is_theirs && finding.impact.refused_by == Some(RefusedBy::Config) {
            let is_serious =
                finding.is_founding() && finding.nodes.iter().any(|at| is_scaled_by_variable(cx, *at));
            let (severity, name) =
                if is_serious { (Severity::Warning, "warning") } else { (Severity::Info, "hint") };
            let why = format!(
                "This is only a {name} because the workload is scaled to 0 replicas. Fix it before you scale up."
            );
            finding.lower(severity, why);
        }
    }
}

/// With `replicas: ${EXTRA:-0}`, it starts without any edit of the files.
fn is_scaled_by_variable(cx: &Context<'_>, at: NodeRef) -> bool {
    let count = cx.model.node(at).and_then(|node| cx.process_of(node)?.workload().count.as_ref());
    let Some(count) = count else { return false };

    // A default leaves no trace of its variable, but takes more room than a number in quotes.
    let is_default = count.place().range().len() > count.as_str().len() + 2;
    is_default || count.slice().variable_references().next().is_some()
}
