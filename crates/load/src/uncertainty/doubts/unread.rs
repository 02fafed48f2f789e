//! The files that were not read, and the nodes beside them that they may change or join.
//!
//! A chart beside a compose file is another way to run Kafka, so the kind of the file decides.

use super::notes::{Aspect, Cause, Notes, Whom};
use crate::shared::prelude::*;
use kraftlint_model::files::selection::Overlooked;
use kraftlint_model::{Form, Resolved, Unread};

pub(super) fn find(notes: &mut Notes<'_>) {
    for unread in &notes.model.unread {
        let doubt = || Cause::Unread.may_change(Aspect::Settings, unread.span);
        match unread.form {
            Form::Overlay => notes.add(Whom::Pods, doubt()),
            Form::Inventory => notes.add(Whom::PlainHosts, doubt()),
            Form::Template | Form::Settings if !is_for_kubernetes(notes, unread) => {
                notes.add(Whom::Hosts, doubt())
            }
            Form::EnvFile | Form::ManySources(_) | Form::LargeSource(_) | Form::ManyPods(_) => continue,
            _ => {}
        }
        for node in notes.near(&Whom::All, unread.span) {
            if may_belong_to(notes, unread, node) {
                notes.give(node, doubt());
            }
        }
    }

    for overlooked in &notes.model.selection.overlooked {
        for node in notes.near(&Whom::All, overlooked.place) {
            if may_join(overlooked, node) {
                notes.give(node, Cause::Unread.may_change(Aspect::Settings, overlooked.place));
            }
        }
    }
}

/// Does it list a voter of the node? The name of a container only means that container in its own deployment.
fn may_join(overlooked: &Overlooked, node: &Node) -> bool {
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

fn may_belong_to(notes: &Notes<'_>, unread: &Unread, node: &Node) -> bool {
    let (model, file) = (notes.model, unread.span.file);
    if (is_for_kubernetes(notes, unread) || is_task(notes, file)) && Whom::Containers.includes(model, node) {
        // It cannot change the container, but its own nodes may join the cluster.
        return !has_controllers_in_containers(model, node) && names_controller(notes.reader, file, node);
    }

    let is_beside = path::parent(notes.path(unread.span)) == path::parent(notes.path(node.anchor));
    let is_of_kind = match unread.form {
        Form::Pod | Form::BrokenManifest(..) if model.is_pod(node) => is_beside && node.member.is_none(),
        Form::Pod => file == node.anchor.file,
        Form::Resource(_) => is_beside && node.member.is_some(),
        Form::Release => model.is_from_values(node),
        Form::Chart(_) if model.is_from_values(node) => false,
        Form::Chart(_) => path::is_below(notes.path(node.anchor), path::parent(notes.path(unread.span))),
        _ => false,
    };
    is_of_kind || names_controller(notes.reader, file, node)
}

/// Whether the file describes containers for Amazon's ECS or for Nomad.
fn is_task(notes: &Notes<'_>, file: FileId) -> bool {
    const SIGNS: [&str; 3] = ["containerDefinitions", "ContainerDefinitions", "container_definitions"];
    notes.reader.sources.name(file).contains(".nomad")
        || SIGNS.iter().any(|sign| notes.reader.says(file, &[sign]))
}

fn is_for_kubernetes(notes: &Notes<'_>, unread: &Unread) -> bool {
    match unread.form {
        Form::Inventory | Form::EnvFile | Form::ManySources(_) | Form::LargeSource(_) => false,
        Form::Template | Form::Settings | Form::Pod => !notes.objects.of(unread.span.file).is_empty(),
        _ => true,
    }
}

/// Whether it lists its controllers by names that only the containers of its own project know.
fn has_controllers_in_containers(model: &Model, node: &Node) -> bool {
    let is_container = |host: &str| {
        !host.contains('.') || matches!(model.resolve(node, host), Resolved::Own | Resolved::Node(_))
    };
    node.quorum_addresses().unwrap_or_default().iter().all(|one| is_container(&one.host))
}

fn names_controller(reader: &Reader<'_>, file: FileId, node: &Node) -> bool {
    let controllers = node.quorum_addresses().unwrap_or_default();
    let remote = controllers.iter().find(|one| !address::stays_on_machine(&one.host));
    remote.is_some_and(|one| reader.says(file, &[&format!("{}:{}", one.host, one.port)]))
}
