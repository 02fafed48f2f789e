//! Works out whose volume claims a `kubectl delete` removes.

use super::context::DeployContext;
use super::step::{ClaimRemoval, LocatedEffect, StepEffect};
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use kraftlint_model::storage::disks::Disk;

const CLAIM_KINDS: [&str; 3] = ["persistentvolumeclaim", "persistentvolumeclaims", "pvc"];
const NAMESPACE_KINDS: [&str; 3] = ["namespace", "namespaces", "ns"];

/// Returns the effect of `command` if it deletes claims, or a namespace with its claims.
pub(super) fn removal_effect(cx: &DeployContext<'_>, command: &Command) -> Option<LocatedEffect> {
    let call = DeployToolCall::parse_kubectl(command).filter(|call| call.verb == "delete")?;
    let place = call.arguments.first()?.span();
    if command.has_word_with("--dry-run") {
        return None;
    }
    let nodes = cx.nodes.near_file(command.span.file, |node| removes_claims(cx.model, &call, node));
    let written = |value: Slice<'_>| cx.reader.sources.text(value.span()).trim_matches('"').to_owned();
    let scope = call.option_values(&["--context", "--namespace", "-n"]).map(written).collect();
    (!nodes.is_empty()).then_some((StepEffect::RemoveClaims(ClaimRemoval { nodes, scope }), place))
}

fn removes_claims(model: &Model, call: &DeployToolCall<'_>, node: &Node) -> bool {
    let Some(deployment) = model.deployment_of(node.process).filter(|deployment| deployment.is_kubernetes())
    else {
        return false;
    };
    let own_namespace = deployment.namespace.as_deref();
    let mut namespaces = call.option_values(&["-n", "--namespace"]).filter_map(Slice::known_str);
    if !model.keeps_data(node) || own_namespace.is_some_and(|own| namespaces.any(|named| named != own)) {
        return false;
    }
    if let Some(names) = names_of_kind(call, &NAMESPACE_KINDS) {
        return own_namespace.is_some_and(|own| names.contains(&own));
    }

    let Some(names) = names_of_kind(call, &CLAIM_KINDS) else { return false };
    let is_named =
        |disk: &Disk| matches!(disk, Disk::Claim(claim) if names.contains(&path::file_name(claim)));
    call.option_values(&["--all"]).next().is_some()
        || call
            .option_values(&["-l", "--selector"])
            .any(|selector| has_labels(model, node, selector.as_str()))
        || model.data_dirs(node).iter().any(|dir| is_named(&dir.disk))
}

/// Returns the names in `pvc a b`, `sts,pvc a` or `pvc/a pvc/b`, or `None` if the call has none of the `kinds`.
fn names_of_kind<'c>(call: &DeployToolCall<'c>, kinds: &[&str]) -> Option<Vec<&'c str>> {
    let arguments = Vec::from_iter(call.arguments.iter().map(|argument| argument.as_str()));
    let (first, names) = arguments.split_first()?;
    if first.split(',').any(|kind| kinds.contains(&kind)) {
        return Some(names.to_vec());
    }
    let objects = arguments.iter().filter_map(|argument| argument.split_once('/'));
    let names = Vec::from_iter(objects.filter(|(kind, _)| kinds.contains(kind)).map(|(_, name)| name));
    (!names.is_empty()).then_some(names)
}

/// Returns `true` if the node's claims have all labels of `selector`. They get those of their StatefulSet's pods, or of Strimzi.
fn has_labels(model: &Model, node: &Node, selector: &str) -> bool {
    let pod = model.pod(node).filter(|pod| pod.stateful_set.is_some());
    selector.split(',').all(|label| {
        let Some((key, value)) = label.split_once('=') else { return false };
        match &node.operator_member {
            Some(member) => key == "strimzi.io/cluster" && value == member.object.name.as_str(),
            None => pod.is_some_and(|pod| pod.labels.iter().any(|own| own.0 == key && own.1 == value)),
        }
    })
}
