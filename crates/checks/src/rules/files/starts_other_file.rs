//! KL620: a unit or a script starts Kafka with another file than the one that was prepared for the node.

use crate::base::finding::alike;
use crate::base::prelude::*;

pub(super) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let without_playbook = cx.members().filter(|node| node.host.is_none());
    out.extend(alike::once_per_place(without_playbook.filter_map(finding)));
}

fn finding(node: &Node) -> Option<Finding> {
    let paths = node.other_file.as_ref()?;
    let (started, written) = (&paths.started, &paths.written);

    let message = format!("Kafka starts with {started}, but {node} is set up in another file: {written}");
    let finding = Finding::at(Code::KL620, started.slice(), message)
        .label("no script writes or formats this file")
        .related(written.place(), "the file of the node")
        .help(format!(
            "Unless one file is a copy of the other, Kafka runs without the node's settings and does not join the \
             cluster. Start it with {written}."
        ));
    Some(finding.node(node).key("ExecStart"))
}
