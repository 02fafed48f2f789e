//! KEDA's scalers, which are not read as clients. Its operator connects for them, from a namespace that these files rarely show.

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::addresses::host_and_port;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// The scalers for which that namespace matters, because their broker advertises a short name.
pub(super) fn scalers_sent_to_short_names(
    reader: &Reader<'_>,
    model: &Model,
    objects: &KubernetesObjects,
) -> Vec<UnreadDeployment> {
    let mut found = Vec::new();
    for (_, object) in objects.applied(&reader.sources) {
        if !object.is("ScaledObject") && !object.is("ScaledJob") {
            continue;
        }
        let triggers = object.root.items("spec.triggers").iter();
        for servers in triggers.filter_map(|trigger| trigger.text("metadata.bootstrapServers")) {
            let mut nodes = model.nodes_near(reader.sources.name(object.file()));
            if nodes.any(|node| answers_with_short_name(model, node, &servers)) {
                found.push(UnreadDeployment {
                    span: servers.span(),
                    form: UnreadKind::Resource(object.kind.as_str().to_owned()),
                });
            }
        }
    }
    found
}

fn answers_with_short_name(model: &Model, node: &Node, servers: &Text) -> bool {
    let Some((host, port)) = servers.as_str().split(',').next().and_then(host_and_port) else { return false };
    let Some(pod) = node.process.and_then(|at| model.pod_of(at)) else { return false };
    if !pod.services.iter().any(|service| host.split('.').next() == Some(service.name.as_str())) {
        return false;
    }
    let advertised = node.advertised_listeners().into_iter().find(|one| one.opened.port() == Some(port));
    advertised.is_some_and(|one| one.listener.host().is_some_and(is_short_name))
}

fn is_short_name(host: &str) -> bool {
    !host.is_empty() && address::is_plain(host) && !address::is_loopback(host)
}
