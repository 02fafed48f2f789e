//! Programs that collect metrics, and the addresses from which they get them.

use std::cell::OnceCell;

use super::mounted_settings::in_files;
use crate::shared::reader::Reader;
use knowledge::image::reference::Reference;
use model::{Model, ProcessRef, Scrape};

/// Images that collect metrics over HTTP.
const OVER_HTTP: [&str; 4] = ["prometheus", "vmagent", "victoria-metrics", "mimir"];

/// Finds the addresses in the files that such services mount.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, others: &[(ProcessRef, String)]) {
    let listed = OnceCell::new();
    let mut found = Vec::new();
    for (at, _) in others {
        let Some(process) = model.process(*at) else { continue };
        let Some(image) = &process.image else { continue };
        let name = Reference::parse(image.as_str()).name;
        let is_http = OVER_HTTP.contains(&name);
        if !is_http && !name.contains("jmx") {
            continue;
        }
        let mut addresses = in_files(reader, process, &listed);
        // With this label, Prometheus passes targets on to another program, such as the blackbox exporter.
        addresses.retain(|(_, address)| !reader.says(address.file(), &["__param_target"]));
        let addresses = addresses.into_iter();
        found.extend(addresses.map(|(_, address)| Scrape { process: *at, address, is_http }));
    }
    model.scrapes = found;
}
