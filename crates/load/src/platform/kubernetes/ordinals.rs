//! Works out the ordinals of a StatefulSet's pods, and decides which pods are read one by one.
//!
//! Source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity

use std::ops::Range;

use super::objects::KubernetesObject;
use super::substitution::is_literal;
use super::workload::{self, WorkloadObject, is_kafka};
use kraftlint_knowledge::image::scripts::uses_entrypoint;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::text::Text;

/// The most pods of a StatefulSet that are read one by one. In a larger one, a single instance represents all pods.
const MAX_PODS: u32 = 100;

/// Returns the ordinal of each instance to create for `workload`. `replicas` is its replica count, which may be a hole.
///
/// Only a StatefulSet that may run nodes gets one instance for each pod. Otherwise a single `None` represents all pods.
pub(super) fn instance_ordinals(workload: &WorkloadObject<'_>, replicas: Option<&Text>) -> Vec<Option<u32>> {
    let are_pod_names_known =
        replicas.is_none_or(|count| count.known_str().is_some()) && is_literal(workload.name.as_str());
    match declared_range(workload.object) {
        Some(ordinals) if are_pod_names_known && may_be_node(workload) => ordinals.map(Some).collect(),
        _ => vec![None],
    }
}

/// Returns the ordinals that the manifest of a StatefulSet declares, if they are known and there are 1 to [`MAX_PODS`] of them.
pub(super) fn declared_range(object: &KubernetesObject) -> Option<Range<u32>> {
    if !object.is_kind("StatefulSet") {
        return None;
    }

    let count =
        number_or_default(object, "spec.replicas", 1).filter(|count| (1..=MAX_PODS).contains(count))?;
    let first = first_ordinal(object)?;
    Some(first..first.checked_add(count)?)
}

/// Returns the ordinal of the first pod, or `None` if `spec.ordinals.start` is not a number.
pub(super) fn first_ordinal(object: &KubernetesObject) -> Option<u32> {
    number_or_default(object, "spec.ordinals.start", 0)
}

/// Returns a note for the user if `workload` is a StatefulSet that may run nodes and has more than [`MAX_PODS`] pods.
pub(super) fn check_pod_limit(workload: &WorkloadObject<'_>) -> Option<UnreadDeployment> {
    if !workload.object.is_kind("StatefulSet") {
        return None;
    }

    let count = workload.object.root.text("spec.replicas")?;
    if count.number::<u32>()? <= MAX_PODS || !may_be_node(workload) {
        return None;
    }
    Some(UnreadDeployment { span: count.span(), kind: UnreadKind::ManyPods(MAX_PODS) })
}

/// Returns `true` if the main container has Kafka, or its command uses the entrypoint of a Kafka image.
pub(super) fn may_be_node(workload: &WorkloadObject<'_>) -> bool {
    is_kafka(workload.group, workload.main) || uses_entrypoint(&workload::start_script(workload.main))
}

/// Returns the number at `path`, `default` if there is no value, or `None` if the value is not a number.
fn number_or_default(object: &KubernetesObject, path: &str, default: u32) -> Option<u32> {
    if object.root.has(path) { object.root.str(path).parse().ok() } else { Some(default) }
}
