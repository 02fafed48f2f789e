//! Brings the selectors of Services and the labels of pods into a form in which they can be compared for a whole workload.
//!
//! Kubernetes labels each pod of a StatefulSet with its name and its ordinal. Here the name is reduced to that of the StatefulSet, and
//! the ordinal to the empty string, so that a Service for the pod `kafka-0` matches the workload `kafka`.

use super::objects::KubernetesObject;
use kraftlint_knowledge::kubernetes::{POD_INDEX_LABEL, POD_NAME_LABEL};

/// The key and the value of a label.
pub(super) type PodLabel = (String, String);

/// Returns a label of a selector without the ordinal of a pod, so that it can be compared with [`pod_labels`].
pub(super) fn without_ordinal((key, value): &PodLabel) -> PodLabel {
    let value = match key.as_str() {
        POD_INDEX_LABEL => "",
        POD_NAME_LABEL => value.rsplit_once('-').map_or(value.as_str(), |(stateful_set, _)| stateful_set),
        _ => value,
    };
    (key.clone(), value.to_owned())
}

/// Returns the labels of a workload's pods. For a StatefulSet, these include the name and index labels, without an ordinal.
pub(super) fn pod_labels(workload: &KubernetesObject) -> Vec<PodLabel> {
    let mut labels =
        workload.pod_template().map(|pod| pod.string_pairs("metadata.labels")).unwrap_or_default();
    if workload.is_kind("StatefulSet") {
        labels.push((POD_NAME_LABEL.to_owned(), workload.name().to_owned()));
        labels.push((POD_INDEX_LABEL.to_owned(), String::new()));
    }
    labels
}
