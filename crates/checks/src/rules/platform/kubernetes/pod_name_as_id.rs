//! KL505: a node id that is the whole name of a pod.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let Some((pod, process)) = cx.model.pod(cx.node).zip(cx.process_of(cx.node)) else { return };
    let known = cx.node.id_setting().filter(|id| id.value.known_str().is_some());
    if known.is_some() && !cx.model.has_name_as_id(cx.node) {
        return;
    }

    let is_id = |name: &str| matches!(name, "KAFKA_NODE_ID" | "KAFKA_CFG_NODE_ID");
    let is_name = |written: &str| {
        let name = written.trim_matches(['"', '\'']).strip_prefix('$').unwrap_or("");
        pod.name_variables.iter().any(|variable| variable == name.trim_matches(['(', ')', '{', '}']))
    };

    let in_variable = || {
        let variable = process.environment.iter().find(|v| is_id(v.name.as_str()))?;
        let written = cx.sources.text(variable.value.as_ref()?.place());
        let is_it = pod.name_variables.iter().any(|name| name == variable.name.as_str())
            || written.contains("$(") && written != "$(HOSTNAME)" && is_name(&written);
        if is_it && pod.script.is_none() { Some(variable.name.span()) } else { None }
    };

    let in_script = || {
        let script = &pod.commands.last()?.actions;
        let mut ids =
            script.commands.iter().flat_map(|c| &c.assignments).filter(|(name, _)| is_id(name.as_str()));
        let (name, value) = ids.next()?;
        if ids.next().is_some() {
            return None;
        }

        let mut names = script.commands.iter().flat_map(|c| &c.assignments).map(|(name, _)| name.as_str());
        let is_changed = names.any(|name| pod.name_variables.iter().any(|variable| variable == name));
        if is_changed || !is_name(&cx.sources.text(value.span())) {
            return None;
        }
        Some(name.span())
    };

    let place: Span = if let Some(place) = in_variable().or_else(in_script)
        && cx.node.image.facts.is_kafka()
    {
        place
    } else if let Some(id) = known {
        id.value.span()
    } else {
        return;
    };

    let help = match pod.stateful_set {
        Some(_) => {
            "Use the pod's number, which starts at 0, here and in the voter list: \
             valueFrom.fieldRef.fieldPath: metadata.labels['apps.kubernetes.io/pod-index']."
        }
        None => "Write a number.",
    };

    let message = format!("the node id of {} is the name of its pod, not a number", cx.node);
    let finding = Finding::new(Code::KL505, place, message)
        .label("gets the whole name")
        .help(format!("Kafka refuses to start: `Not a number of type INT`. {help}"))
        .key("node.id");
    out.push(finding);
}
