//! KL608: a pod with a fixed node id that runs several times.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(several_pods(cx, cx.node));
}

/// All pods of a StatefulSet or Deployment get the same variables.
fn several_pods(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let pod = cx.model.pod(node)?;
    let is_shared = match cx.model.ordinal(node) {
        Some(_) => cx.model.siblings(node).iter().all(|other| other.id() == node.id()),
        None => !pod.may_change_settings(node),
    };
    if !is_shared {
        return None;
    }

    let replicas = pod.replicas.as_ref()?;
    let count: u32 = replicas.number().filter(|n| *n > 1)?;
    let (id, setting) = (node.id()?, node.id_setting()?);
    let message = format!("node id {id} is used by all {count} pods of {node}");
    let finding = Finding::at(Code::KL608, setting.value.slice().trim(), message)
        .label("each pod gets this id")
        .related_value(replicas.slice().trim(), format!("{count} pods"))
        .help(
            "Every node of a cluster needs its own id and address. In a StatefulSet, let the start script \
             take the id from the end of the pod's name, as in `KAFKA_NODE_ID=${HOSTNAME##*-}`.",
        )
        .key(setting.key());
    Some(finding)
}
