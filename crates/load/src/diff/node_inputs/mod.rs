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
use kubernetes::KubernetesInputs;

pub(crate) fn collect(
    reader: &Reader<'_>,
    model: &mut Model,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
) {
    let opener = InputOpener::new(reader, model);
    let mut kubernetes = KubernetesInputs::new(&opener, model, objects, candidates);

    let disk = LazyCell::new(|| host::host_files::HostFiles::new(&opener, model));

    let mut inputs = Vec::new();
    for node in &model.nodes {
        let mut parts = InputParts::new();
        if let Some(objects) = kubernetes.of(node) {
            parts.insert("objects".to_owned(), objects);
        } else if let Some(process) = model.process_of(node) {
            container::add_preparations(&opener, model, node, &mut parts);
            container::add(&opener, model, node, process, &mut parts);
        }

        if let Some(deliveries) = node.host.as_ref().and_then(|host| reader.deliveries.get(&host.folder)) {
            host::ansible::add(&opener, node, deliveries, &mut parts);
        } else if node.process.is_none() {
            disk.add(node, &mut parts);
        }
        inputs.push((node.at, parts));
    }

    let of_unread = unread::files(&opener, model, objects);
    let deployers = deployers::find(&opener, model, objects, candidates);
    drop((kubernetes, disk));
    model.applied.deployers = deployers;
    let (searched, doubt) = unfollowed::find(reader, model, objects);
    model.applied.searched = searched;
    model.applied.doubts.extend(doubt);
    model.unread_inputs = of_unread;
    model.update_nodes(inputs, |node, parts| node.inputs = parts);
}
