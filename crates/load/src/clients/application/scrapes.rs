//! Programs that collect metrics, and the addresses from which they get them.

use std::cell::OnceCell;

use super::mounted_settings::in_files;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_model::ScrapeTarget;

/// Images that collect metrics over HTTP.
const OVER_HTTP: [&str; 4] = ["prometheus", "vmagent", "victoria-metrics", "mimir"];

/// The addresses in the files that such containers mount.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    unknown: &[(ProcessRef, String)],
) -> Vec<(ProcessRef, Vec<ScrapeTarget>)> {
    let listed = OnceCell::new();
    let mut scrapes = |at: ProcessRef| {
        let process = model.process(at)?;
        let name = ImageReference::parse(process.image.as_ref()?.as_str()).name;
        let is_http = OVER_HTTP.contains(&name);
        let mut addresses = (is_http || name.contains("jmx")).then(|| in_files(reader, process, &listed))?;
        // With this label, Prometheus passes targets on to another program, such as the blackbox exporter.
        addresses.retain(|(_, address)| !reader.says(address.file(), &["__param_target"]));
        Some((at, addresses.into_iter().map(|(_, address)| ScrapeTarget { address, is_http }).collect()))
    };
    unknown.iter().filter_map(|(at, _)| scrapes(*at)).collect()
}
