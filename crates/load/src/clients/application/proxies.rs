//! Recognises containers that may have a broker's address without being Kafka clients: proxies, monitors and port probes.

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::proxy::PROXIES;

/// Images that only collect metrics or test whether a port is open, and ZooKeeper, which Kafka connects to.
const MONITORS: [&str; 8] = [
    "blackbox-exporter",
    "prometheus",
    "grafana",
    "uptime-kuma",
    "wait-for-it",
    "wait-for-dependencies",
    "wait",
    "zookeeper",
];

/// Returns `true` if the image of `process`, or the base image of its Dockerfile, is one of the [`PROXIES`] or [`MONITORS`].
pub(super) fn is_proxy_or_monitor(reader: &mut Reader<'_>, process: &Process) -> bool {
    let built_image = process.build.as_ref().and_then(|build| dockerfiles::read(reader, build));
    let base_image = built_image.map(|(image, _)| image.base);

    base_image.iter().chain(&process.image).any(|image| {
        let name = path::file_name(ImageReference::parse(image.as_str()).name);
        PROXIES.iter().chain(&MONITORS).any(|program| is_image_of(name, program))
    })
}

/// Returns `true` if the image name is `program`, possibly with a prefix or a suffix, as in `cp-zookeeper` and `nginx-unprivileged`.
fn is_image_of(image_name: &str, program: &str) -> bool {
    image_name.strip_prefix(program).is_some_and(|suffix| suffix.is_empty() || suffix.starts_with('-'))
        || image_name.strip_suffix(program).is_some_and(|prefix| prefix.ends_with('-'))
}
