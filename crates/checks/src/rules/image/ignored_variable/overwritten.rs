//! KL602: variables that Debezium's image overwrites with values of its own.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.image.family() != Family::Debezium
        || !node.entrypoint.as_ref().is_some_and(|entry| entry.has_all_variables && entry.is_unmodified)
    {
        return;
    }
    let (Some(at), Some(process), Some(id)) = (node.process, cx.process_of(node), node.id()) else { return };
    // The id only matters if something else has to agree with it.
    let matters = node.voters().is_some() || cx.model.nodes_of(at.deployment).nth(1).is_some();
    for variable in
        process.environment.iter().filter(|v| matches!(v.name.as_str(), "KAFKA_NODE_ID" | "KAFKA_BROKER_ID"))
    {
        let wanted = variable.value.as_ref().and_then(|value| value.number::<i32>());
        let Some(wanted) = wanted.filter(|wanted| *wanted != id) else { continue };
        let name = variable.name.as_str();
        let own = if node.is_kraft() { "NODE_ID" } else { "BROKER_ID" };
        let message = format!(
            "{name} has no effect: debezium/kafka reads the node id from {own}, so {node} has id {id}, \
             not {wanted}"
        );
        let finding = Finding::at(Code::KL602, variable.name.slice(), message)
            .label("overwritten by the image")
            .severity(if matters { Severity::Warning } else { Severity::Info })
            .help(format!(
                "Set {own} to {wanted} instead. The image keeps a separate data directory for each id, so \
                 the node then starts empty. If it has data, first move its partitions to other brokers."
            ))
            .keeps_data()
            .key(name);
        out.push(finding);
    }
}
