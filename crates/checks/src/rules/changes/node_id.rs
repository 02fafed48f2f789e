//! KL950: a node that keeps its disk gets another id.

use crate::rules::prelude::*;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs_with_data().filter_map(|(old, new)| judge(cx, old, new)));
}

fn judge(cx: &OneChange<'_>, old: &Node, new: &Node) -> Option<Diagnostic> {
    let (was, id) = old.id().zip(new.id()).filter(|(was, id)| was != id && *was >= 0)?;
    let (setting, dir) = (new.id_setting()?, cx.kept_dir(old, new)?);
    let message =
        format!("the id of {new} changes from {was} to {id}, but {dir} was formatted for node {was}");
    let finding = Diagnostic::at(Code::KL950, setting.place(), message)
        .label(format!("was {was}"))
        .related_if(dir.mount.map(|mount| &mount.target), "has the old id")
        .help(format!(
            "Kafka does not start: `Stored node id {id} doesn't match previous node id {was}`. Keep the id {was}. To get another one:\n\
             1. Add a node with the id {id} and an empty disk.\n\
             2. Move the partitions there: `{}`.\n\
             3. Remove the old node.",
            "kafka-reassign-partitions.sh"
        ))
        .key(setting.key());
    Some(finding.node(&new.name))
}
