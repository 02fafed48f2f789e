//! Collects everything that reaches each node, such as variables, files and manifest fields, so that a plan can compare two revisions.
//!
//! By default, every written value is an input, and changing it requires a restart. Each platform only lists the exceptions.

mod bitnami;
mod container;
mod deployers;
mod fields;
mod files;
mod harmless;
mod harmless_options;
mod host;
mod index;
mod kubernetes;
mod operators;
mod pod_template;
mod references;
mod service_hash;
mod unfollowed;
mod unread;
mod unrelated;
mod workload;

use kraftlint_model::diff::node_inputs::InputParts;
use std::cell::LazyCell;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use files::InputOpener;
use host::host_files::HostFiles;
use kubernetes::KubernetesInputs;

/// Records in the `model` what a plan compares: the inputs of each node, the files that belong with unread input, whatever
/// deploys Kafka, and the lines in other files that may affect a node.
pub(crate) fn collect(
    reader: &Reader<'_>,
    model: &mut Model,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
) {
    let opener = InputOpener::new(reader, model);
    let inputs = inputs_by_node(&opener, model, objects, candidates);
    let unread_inputs = unread::related_files(&opener, model, objects);
    model.applied.deployers = deployers::collect(&opener, model, objects, candidates);

    let search = unfollowed::search_files(reader, model, objects);
    model.applied.lines_in_other_files = search.files;
    model.applied.assumptions.extend(search.doubt);

    model.unread_inputs = unread_inputs;
    model.update_nodes(inputs, |node, parts| node.inputs = parts);
}

fn inputs_by_node(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
) -> Vec<(NodeRef, InputParts)> {
    let mut kubernetes = KubernetesInputs::new(opener, model, objects, candidates);
    // This lists all files, which is only needed if a node runs directly on a machine.
    let host_files = LazyCell::new(|| HostFiles::new(opener, model));

    let mut inputs = Vec::new();
    for node in &model.nodes {
        let mut parts = InputParts::new();
        if let Some(pod_inputs) = kubernetes.inputs_for(node) {
            parts.insert("objects".to_owned(), pod_inputs);
        } else if let Some(process) = model.process_of(node) {
            container::add_init_services(opener, model, node, &mut parts);
            container::add_inputs(opener, model, node, process, &mut parts);
        }

        let deliveries = node.host.as_ref().and_then(|host| opener.reader.deliveries.get(&host.folder));
        if let Some(deliveries) = deliveries {
            host::ansible::add_inputs(opener, node, deliveries, &mut parts);
        } else if node.process.is_none() {
            host_files.add_inputs(node, &mut parts);
        }
        inputs.push((node.node_ref, parts));
    }
    inputs
}
