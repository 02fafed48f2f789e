//! Blanks out the workloads of other programs in a manifest with a Kafka pod that could not be read.

use super::spans::{blank_spans, object_contains};
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use kraftlint_model::diff::node_inputs::InputFile;
use kraftlint_reading::source::Span;

/// Returns the manifest `file` without the workloads that have nothing in common with the unread workload at `unread_span`.
pub(in crate::diff::node_inputs) fn blank_other_workloads(
    file: InputFile,
    objects: &KubernetesObjects,
    unread_span: Span,
) -> InputFile {
    let objects_in_file = objects.written_in(unread_span.file);
    let Some(unread) = objects_in_file.iter().find(|object| object_contains(object, unread_span)) else {
        return file;
    };
    let unread_images = container_images(unread);

    let other_workloads = objects_in_file.iter().filter(|object| is_other_workload(object, &unread_images));
    blank_spans(file, &Vec::from_iter(other_workloads.filter_map(|object| object.root.place())))
}

/// Returns `true` for a workload that uses none of the `unread_images`, and whose name and images do not suggest a Kafka server.
fn is_other_workload(object: &KubernetesObject, unread_images: &[&str]) -> bool {
    let images = container_images(object);
    let may_run_kafka =
        images.iter().any(|image| unread_images.contains(image) || is_server_chart_or_image(image));
    !images.is_empty() && !may_run_kafka && !is_server_chart_or_image(object.name())
}

fn container_images(object: &KubernetesObject) -> Vec<&str> {
    let containers = object.pod_template().into_iter().flat_map(|pod| pod.items("spec.containers"));
    containers.map(|container| container.str("image")).collect()
}
