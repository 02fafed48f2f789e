//! Containers that only pass connections on or watch a port, and so are no clients.

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::proxy::PROXIES;

/// Images that only look whether a port is open, or that Kafka connects to.
const WATCHERS: [&str; 8] = [
    "blackbox-exporter",
    "prometheus",
    "grafana",
    "uptime-kuma",
    "wait-for-it",
    "wait-for-dependencies",
    "wait",
    "zookeeper",
];

/// Is it a web server, a proxy or similar, and no application?
pub(super) fn passes_on(reader: &mut Reader<'_>, process: &Process) -> bool {
    let base = process
        .build
        .as_ref()
        .and_then(|build| dockerfiles::read(reader, build))
        .map(|(built, _)| built.base);
    base.iter().chain(&process.image).any(|image| {
        let name = ImageReference::parse(image.as_str()).name;
        let name = path::file_name(name);
        PROXIES.iter().chain(&WATCHERS).any(|p| {
            name.strip_prefix(p).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
                || name.strip_suffix(p).is_some_and(|rest| rest.ends_with('-'))
        })
    })
}
