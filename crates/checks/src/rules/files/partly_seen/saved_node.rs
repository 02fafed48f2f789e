//! KL903: the saved file of a node contradicts the other files, so one of them is not what runs.

use crate::base::prelude::*;
use kraftlint_model::snapshots::nodes::SnapshotDifference;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for SnapshotDifference { node, key, written, saved } in &cx.model.snapshots.differences {
        let Some(node) = cx.model.node(*node) else { continue };
        let finding = Finding::new(
            Code::KL903,
            *written,
            format!("{key} of {node} differs from the file saved from the running node"),
        )
        .label("differs from the saved value")
        .related(*saved, "saved from the running node")
        .severity(Severity::Warning)
        .help("If you have changed the setting, change it in the saved file, too.")
        .advise("If something else changes it before Kafka starts, ignore this finding.")
        .key(*key);
        out.push(cx.about(node, finding));
    }
}
