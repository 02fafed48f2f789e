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

use std::cell::LazyCell;

use crate::platform::kubernetes::objects::Objects;
use crate::shared::prelude::*;
use files::Opener;
use kubernetes::Kubernetes;
use model::applied::Applied;

pub(crate) fn collect(
    reader: &Reader<'_>,
    model: &mut Model,
    objects: &Objects,
    candidates: &[(Candidate, FileId)],
) {
    let mut inputs = std::mem::take(&mut model.inputs);
    let opener = Opener::new(reader, model);
    let mut kubernetes = Kubernetes::new(&opener, model, objects, candidates);

    let disk = LazyCell::new(|| host::disk::Disk::new(&opener, model));

    for node in &model.nodes {
        let parts = inputs.nodes.entry(node.at).or_default();
        if let Some(objects) = kubernetes.of(node) {
            parts.insert("objects".to_owned(), objects);
        } else if let Some(process) = model.process_of(node) {
            container::add_preparations(&opener, model, node, parts);
            container::add(&opener, model, node, process, parts);
        }

        if let Some(deliveries) = node.host.as_ref().and_then(|host| reader.deliveries.get(&host.folder)) {
            host::ansible::add(&opener, node, deliveries, parts);
        } else if node.process.is_none() {
            disk.add(node, parts);
        }
    }

    inputs.unread = unread::files(&opener, model, objects);
    let deployers = deployers::find(&opener, model, objects, candidates);
    drop((kubernetes, disk));
    Applied::of_mut(model).deployers = deployers;
    let (searched, doubt) = unfollowed::find(reader, model, objects);
    Applied::of_mut(model).searched = searched;
    Applied::of_mut(model).doubts.extend(doubt);
    model.inputs = inputs;
}
