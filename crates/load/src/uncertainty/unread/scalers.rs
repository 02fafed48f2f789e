//! Finds KEDA scalers that may be unable to reach their broker.
//!
//! Scalers are not read as clients, because KEDA's operator connects on their behalf, from a namespace that the files rarely show.

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::addresses::host_and_port;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the scalers whose broker advertises a short name, such as `kafka`, which only resolves in the broker's namespace.
pub(super) fn find(reader: &Reader<'_>, model: &Model, objects: &KubernetesObjects) -> Vec<UnreadDeployment> {
    let mut scalers = Vec::new();
    for (_, object) in objects.applied(&reader.sources) {
        if !object.is_kind("ScaledObject") && !object.is_kind("ScaledJob") {
            continue;
        }

        let triggers = object.root.items("spec.triggers").iter();
        for servers in triggers.filter_map(|trigger| trigger.text("metadata.bootstrapServers")) {
            let mut nodes = model.nodes_near(reader.sources.name(object.file()));
            if nodes.any(|node| advertises_short_name(model, node, &servers)) {
                scalers.push(UnreadDeployment {
                    span: servers.span(),
                    kind: UnreadKind::Resource(object.kind.as_str().to_owned()),
                });
            }
        }
    }
    scalers
}

/// Returns `true` if the first of the `bootstrap_servers` is a Service of `node`, and the listener on that port advertises a short name.
fn advertises_short_name(model: &Model, node: &Node, bootstrap_servers: &Text) -> bool {
    let Some((host, port)) = bootstrap_servers.as_str().split(',').next().and_then(host_and_port) else {
        return false;
    };
    let Some(pod) = node.process.and_then(|process_ref| model.pod_of(process_ref)) else { return false };
    if !pod.services.iter().any(|service| host.split('.').next() == Some(service.name.as_str())) {
        return false;
    }

    let advertised = node
        .advertised_listeners()
        .into_iter()
        .find(|advertised| advertised.opened_listener.port() == Some(port));
    advertised.is_some_and(|advertised| advertised.listener.host().is_some_and(is_short_name))
}

/// Returns `true` for a host name without a domain, other than `localhost`.
fn is_short_name(host: &str) -> bool {
    !host.is_empty() && address::is_single_label_host(host) && !address::is_loopback(host)
}
