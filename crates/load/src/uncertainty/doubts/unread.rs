//! Finds the nodes that an unread file may change, or whose cluster it may add nodes to.
//!
//! The kind of the file decides: a chart next to a compose file is another way to run Kafka, and does not affect the containers.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use kraftlint_model::files::selection::OverlookedSettings;
use kraftlint_model::{ResolvedHost, UnreadDeployment, UnreadKind};

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    find_unread_deployments(collector);
    find_overlooked_settings(collector);
}

/// Adds a doubt for each unread deployment to the nodes that a file of its kind can change, and to those that it may be related to.
fn find_unread_deployments(collector: &mut DoubtCollector<'_>) {
    for unread in &collector.model.unread_deployments {
        let doubt = || DoubtCause::Unread.may_change(DoubtAspect::Settings, unread.span);
        match unread.kind {
            UnreadKind::Overlay => collector.add(DoubtReach::Pods, doubt()),
            UnreadKind::Inventory => collector.add(DoubtReach::PlainHosts, doubt()),
            UnreadKind::Template | UnreadKind::Settings if !is_for_kubernetes(collector, unread) => {
                collector.add(DoubtReach::Hosts, doubt())
            }
            // These kinds raise no doubt here. `variables.rs` checks the variables that an env file sets.
            UnreadKind::EnvFile
            | UnreadKind::ManySources(_)
            | UnreadKind::LargeSource(_)
            | UnreadKind::ManyPods(_) => continue,
            _ => {}
        }
        for node in collector.nodes_near(&DoubtReach::All, unread.span) {
            if may_affect(collector, unread, node) {
                collector.add_to_node(node, doubt());
            }
        }
    }
}

/// Adds a doubt to the nodes whose cluster an overlooked node may belong to.
fn find_overlooked_settings(collector: &mut DoubtCollector<'_>) {
    for overlooked in &collector.model.selection.overlooked {
        for node in collector.nodes_near(&DoubtReach::All, overlooked.place) {
            if may_join(overlooked, node) {
                collector.add_to_node(
                    node,
                    DoubtCause::Unread.may_change(DoubtAspect::Settings, overlooked.place),
                );
            }
        }
    }
}

/// Returns `true` if the overlooked settings list one of the node's voters. If either list is unknown, returns whether both are in the
/// same deployment. A voter is ignored if its name only resolves in another deployment, or if it is the only one and is local.
fn may_join(overlooked: &OverlookedSettings, node: &Node) -> bool {
    let is_same_deployment =
        overlooked.process.zip(node.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    let Some(voters) = node.quorum_addresses().filter(|_| !overlooked.voters.is_empty()) else {
        return is_same_deployment;
    };

    voters.iter().any(|voter| {
        // A container's name, such as `kafka-1`, only resolves in its own deployment.
        let is_reachable = is_same_deployment || node.process.is_none() || voter.host.contains('.');
        // Unrelated single nodes often have the same voter, such as `localhost:9093`.
        let is_distinctive = voters.len() > 1 || !address::stays_on_machine(&voter.host);
        is_reachable
            && is_distinctive
            && overlooked.voters.iter().any(|(host, port)| *host == voter.host && *port == voter.port)
    })
}

/// Returns `true` if the unread file may change the node, or define other nodes of its cluster.
fn may_affect(collector: &DoubtCollector<'_>, unread: &UnreadDeployment, node: &Node) -> bool {
    let (model, file) = (collector.model, unread.span.file);
    let is_for_other_platform = is_for_kubernetes(collector, unread) || is_ecs_or_nomad_task(collector, file);
    if is_for_other_platform && DoubtReach::Containers.includes(model, node) {
        // A file for another platform cannot change the container, but the nodes that it defines may join the cluster.
        return !has_controllers_in_containers(model, node)
            && mentions_remote_controller(collector.reader, file, node);
    }

    may_define_or_change_node(collector, unread, node)
        || mentions_remote_controller(collector.reader, file, node)
}

/// Returns `true` if the kind and the location of the unread file fit the way in which the node is deployed. For example, an operator's
/// resource fits the nodes of operators in its folder, and a chart fits the nodes below its folder.
fn may_define_or_change_node(collector: &DoubtCollector<'_>, unread: &UnreadDeployment, node: &Node) -> bool {
    let (model, file) = (collector.model, unread.span.file);
    let is_same_folder =
        path::parent(collector.source_path(unread.span)) == path::parent(collector.source_path(node.anchor));
    match unread.kind {
        UnreadKind::Pod | UnreadKind::BrokenManifest(..) if model.is_pod(node) => {
            is_same_folder && node.operator_member.is_none()
        }
        UnreadKind::Pod => file == node.anchor.file,
        UnreadKind::Resource(_) => is_same_folder && node.operator_member.is_some(),
        UnreadKind::Release => model.is_from_bitnami_values(node),
        UnreadKind::Chart(_) if model.is_from_bitnami_values(node) => false,
        UnreadKind::Chart(_) => path::is_below(
            collector.source_path(node.anchor),
            path::parent(collector.source_path(unread.span)),
        ),
        _ => false,
    }
}

/// Returns `true` if the file describes containers for Amazon's ECS or for Nomad.
fn is_ecs_or_nomad_task(collector: &DoubtCollector<'_>, file: FileId) -> bool {
    const SIGNS: [&str; 3] = ["containerDefinitions", "ContainerDefinitions", "container_definitions"];
    collector.reader.sources.name(file).contains(".nomad")
        || SIGNS.iter().any(|sign| collector.reader.code_contains(file, &[sign]))
}

/// Returns `true` if the unread file is for Kubernetes. A template, settings or a pod only is if its file has Kubernetes objects.
fn is_for_kubernetes(collector: &DoubtCollector<'_>, unread: &UnreadDeployment) -> bool {
    match unread.kind {
        UnreadKind::Inventory
        | UnreadKind::EnvFile
        | UnreadKind::ManySources(_)
        | UnreadKind::LargeSource(_) => false,
        UnreadKind::Template | UnreadKind::Settings | UnreadKind::Pod => {
            !collector.objects.written_in(unread.span.file).is_empty()
        }
        _ => true,
    }
}

/// Returns `true` if the node lists its controllers only by names that resolve to containers, or if the list is unknown.
fn has_controllers_in_containers(model: &Model, node: &Node) -> bool {
    let is_container = |host: &str| {
        !host.contains('.')
            || matches!(model.resolve(node, host), ResolvedHost::OwnStack | ResolvedHost::Node(_))
    };
    node.quorum_addresses().unwrap_or_default().iter().all(|controller| is_container(&controller.host))
}

/// Returns `true` if the file contains the `host:port` of the node's first controller that is not on a loopback address.
fn mentions_remote_controller(reader: &Reader<'_>, file: FileId, node: &Node) -> bool {
    let controllers = node.quorum_addresses().unwrap_or_default();
    let remote = controllers.iter().find(|controller| !address::stays_on_machine(&controller.host));
    remote.is_some_and(|controller| {
        reader.code_contains(file, &[&format!("{}:{}", controller.host, controller.port)])
    })
}
