//! The labels by which a Service selects the pods of a workload.

use super::objects::KubernetesObject;
use kraftlint_knowledge::kubernetes::{POD_INDEX_LABEL, POD_NAME_LABEL};

pub(super) type PodLabel = (String, String);

/// A label of a selector, in which the name of a pod stands for its set, and its number is left out.
pub(super) fn for_set((key, value): &PodLabel) -> PodLabel {
    let value = match key.as_str() {
        POD_INDEX_LABEL => "",
        POD_NAME_LABEL => value.rsplit_once('-').map_or(value.as_str(), |(set, _)| set),
        _ => value,
    };
    (key.clone(), value.to_owned())
}

/// The labels of a workload's pods, in the same form.
pub(super) fn pod_labels(workload: &KubernetesObject) -> Vec<PodLabel> {
    let mut labels = workload.pod().map(|pod| pod.labels("metadata.labels")).unwrap_or_default();
    if workload.is("StatefulSet") {
        labels.push((POD_NAME_LABEL.to_owned(), workload.name().to_owned()));
        labels.push((POD_INDEX_LABEL.to_owned(), String::new()));
    }
    labels
}
