//! The numbers of the pods of a StatefulSet.
//!
//! Source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity

use std::ops::Range;

use super::objects::KubernetesObject;
use super::substitution::is_plain;
use super::workload::{self, WorkloadObject, is_kafka};
use kraftlint_knowledge::image::scripts::uses_entrypoint;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::text::Text;

/// With more pods, one instance stands for all.
const MAX_PODS: u32 = 100;

/// The number of the first pod, if it is known.
pub(super) fn first(object: &KubernetesObject) -> Option<u32> {
    number(object, "spec.ordinals.start", 0)
}

/// The numbers as the manifest has them, if they are known and not too many.
pub(super) fn written(object: &KubernetesObject) -> Option<Range<u32>> {
    if !object.is("StatefulSet") {
        return None;
    }

    let count = number(object, "spec.replicas", 1).filter(|count| (1..=MAX_PODS).contains(count))?;
    let first = first(object)?;
    Some(first..first.checked_add(count)?)
}

/// The number of each instance. Only pods that may be nodes get one each. `count` is what the deployment knows about `replicas`.
pub(super) fn of(workload: &WorkloadObject<'_>, count: Option<&Text>) -> Vec<Option<u32>> {
    let is_known = count.is_none_or(|count| count.known().is_some()) && is_plain(workload.name.as_str());
    match written(workload.object) {
        Some(numbers) if is_known && may_be_node(workload) => numbers.map(Some).collect(),
        _ => vec![None],
    }
}

/// Reports a StatefulSet that has too many pods to read one by one.
pub(super) fn too_many(workload: &WorkloadObject<'_>) -> Option<UnreadDeployment> {
    if !workload.object.is("StatefulSet") {
        return None;
    }

    let count = workload.object.root.text("spec.replicas")?;
    if count.number::<u32>()? <= MAX_PODS || !may_be_node(workload) {
        return None;
    }
    Some(UnreadDeployment { span: count.span(), form: UnreadKind::ManyPods(MAX_PODS) })
}

pub(super) fn may_be_node(workload: &WorkloadObject<'_>) -> bool {
    is_kafka(workload.group, workload.main) || uses_entrypoint(&workload::script(workload.main))
}

fn number(object: &KubernetesObject, path: &str, default: u32) -> Option<u32> {
    if object.root.has(path) { object.root.str(path).parse().ok() } else { Some(default) }
}
