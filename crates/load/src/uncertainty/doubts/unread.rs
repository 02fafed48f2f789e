//! The files that were not read, and the nodes beside them that they may change or join.
//!
//! A chart beside a compose file is another way to run Kafka, so the kind of the file decides.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use kraftlint_model::files::selection::OverlookedSettings;
use kraftlint_model::{ResolvedHost, UnreadDeployment, UnreadKind};

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    for unread in &notes.model.unread {
        let doubt = || DoubtCause::Unread.may_change(DoubtAspect::Settings, unread.span);
        match unread.form {
            UnreadKind::Overlay => notes.add(DoubtReach::Pods, doubt()),
            UnreadKind::Inventory => notes.add(DoubtReach::PlainHosts, doubt()),
            UnreadKind::Template | UnreadKind::Settings if !is_for_kubernetes(notes, unread) => {
                notes.add(DoubtReach::Hosts, doubt())
            }
            UnreadKind::EnvFile
            | UnreadKind::ManySources(_)
            | UnreadKind::LargeSource(_)
            | UnreadKind::ManyPods(_) => continue,
            _ => {}
        }
        for node in notes.near(&DoubtReach::All, unread.span) {
            if may_belong_to(notes, unread, node) {
                notes.give(node, doubt());
            }
        }
    }

    for overlooked in &notes.model.selection.overlooked {
        for node in notes.near(&DoubtReach::All, overlooked.place) {
            if may_join(overlooked, node) {
                notes.give(node, DoubtCause::Unread.may_change(DoubtAspect::Settings, overlooked.place));
            }
        }
    }
}

/// Does it list a voter of the node? The name of a container only means that container in its own deployment.
fn may_join(overlooked: &OverlookedSettings, node: &Node) -> bool {
    let is_beside = overlooked.process.zip(node.process).is_some_and(|(a, b)| a.deployment == b.deployment);
    let Some(voters) = node.quorum_addresses().filter(|_| !overlooked.voters.is_empty()) else {
        return is_beside;
    };

    voters.iter().any(|voter| {
        let is_reached = is_beside || node.process.is_none() || voter.host.contains('.');
        let is_telling = voters.len() > 1 || !address::stays_on_machine(&voter.host);
        is_reached
            && is_telling
            && overlooked.voters.iter().any(|(host, port)| *host == voter.host && *port == voter.port)
    })
}

fn may_belong_to(notes: &DoubtCollector<'_>, unread: &UnreadDeployment, node: &Node) -> bool {
    let (model, file) = (notes.model, unread.span.file);
    if (is_for_kubernetes(notes, unread) || is_task(notes, file))
        && DoubtReach::Containers.includes(model, node)
    {
        // It cannot change the container, but its own nodes may join the cluster.
        return !has_controllers_in_containers(model, node) && names_controller(notes.reader, file, node);
    }

    let is_beside = path::parent(notes.path(unread.span)) == path::parent(notes.path(node.anchor));
    let is_of_kind = match unread.form {
        UnreadKind::Pod | UnreadKind::BrokenManifest(..) if model.is_pod(node) => {
            is_beside && node.member.is_none()
        }
        UnreadKind::Pod => file == node.anchor.file,
        UnreadKind::Resource(_) => is_beside && node.member.is_some(),
        UnreadKind::Release => model.is_from_values(node),
        UnreadKind::Chart(_) if model.is_from_values(node) => false,
        UnreadKind::Chart(_) => {
            path::is_below(notes.path(node.anchor), path::parent(notes.path(unread.span)))
        }
        _ => false,
    };
    is_of_kind || names_controller(notes.reader, file, node)
}

/// Whether the file describes containers for Amazon's ECS or for Nomad.
fn is_task(notes: &DoubtCollector<'_>, file: FileId) -> bool {
    const SIGNS: [&str; 3] = ["containerDefinitions", "ContainerDefinitions", "container_definitions"];
    notes.reader.sources.name(file).contains(".nomad")
        || SIGNS.iter().any(|sign| notes.reader.says(file, &[sign]))
}

fn is_for_kubernetes(notes: &DoubtCollector<'_>, unread: &UnreadDeployment) -> bool {
    match unread.form {
        UnreadKind::Inventory
        | UnreadKind::EnvFile
        | UnreadKind::ManySources(_)
        | UnreadKind::LargeSource(_) => false,
        UnreadKind::Template | UnreadKind::Settings | UnreadKind::Pod => {
            !notes.objects.of(unread.span.file).is_empty()
        }
        _ => true,
    }
}

/// Whether it lists its controllers by names that only the containers of its own project know.
fn has_controllers_in_containers(model: &Model, node: &Node) -> bool {
    let is_container = |host: &str| {
        !host.contains('.') || matches!(model.resolve(node, host), ResolvedHost::Own | ResolvedHost::Node(_))
    };
    node.quorum_addresses().unwrap_or_default().iter().all(|one| is_container(&one.host))
}

fn names_controller(reader: &Reader<'_>, file: FileId, node: &Node) -> bool {
    let controllers = node.quorum_addresses().unwrap_or_default();
    let remote = controllers.iter().find(|one| !address::stays_on_machine(&one.host));
    remote.is_some_and(|one| reader.says(file, &[&format!("{}:{}", one.host, one.port)]))
}
