//! KL225: the pods of a StatefulSet that each get an id of their own, but not an address.

use crate::rules::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(cx.members().filter_map(|node| several_pods(cx, node)));
}

fn several_pods(cx: &Context<'_>, node: &Node) -> Option<Diagnostic> {
    let pod = cx.model.pod(node).filter(|_| node.is_broker())?;
    let sets_only_ids = |script: &String| {
        ["NODE_ID", "BROKER_ID"].iter().any(|name| script.contains(name))
            && !["ADVERTISED", "advertised", "source ", ". /"].iter().any(|part| script.contains(part))
    };
    let is_known = node.id().is_none() && node.is_complete() && pod.set.is_some()
        || pod.script.as_ref().is_some_and(sets_only_ids);
    let replicas = pod.count.as_ref()?;
    let count: u32 = replicas.number().filter(|n| is_known && *n > 1)?;
    let listeners = node.advertised_listeners();
    let shared = listeners.iter().find(|a| {
        let host = a.listener.host().filter(|host| !host.is_empty() && !address::is_loopback(host));
        a.setting.origin != Origin::Image && a.listener.entry.known().is_some() && host.is_some()
    })?;
    let entry = shared.listener.entry;
    let service = pod.set.as_ref().map_or("SERVICE", |set| set.service.as_str());
    let own = format!("{}://$HOSTNAME.{service}:{}", shared.listener.name, shared.opened.port_text);
    let message = format!("all {count} pods of {node} advertise the same address: {entry}");
    let is_between = node.inter_broker().is_none_or(|inter| inter.name() == shared.listener.name);
    if !is_between {
        let finding = Diagnostic::at(Code::KL225, entry, message)
            .label("each pod advertises this")
            .severity(Severity::Warning);
        let help = "Clients connect to the broker that leads a partition, and reach any of the pods. Give each pod an address of its own on \
            this listener: its name, or a Service and a port for each pod.";
        return Some(
            finding
                .related_value(replicas.slice().trim(), format!("{count} pods"))
                .help(help)
                .key(shared.setting.key()),
        );
    }
    let finding = Diagnostic::at(Code::KL225, entry, message)
            .label("each pod advertises this")
            .related_value(replicas.slice().trim(), format!("{count} pods"))
            .help(format!(
                "Clients and the other brokers connect to the broker that leads a partition, and reach any of the pods. Let the start \
                 script set the address next to the id, with the name of the pod: `export KAFKA_ADVERTISED_LISTENERS={own}`."
            ))
            .key(shared.setting.key());
    Some(finding)
}
