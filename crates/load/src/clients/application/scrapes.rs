//! Finds the containers that collect metrics, and the addresses that they scrape.

use super::mounted_settings::{SettingsFileList, addresses_in_mounts};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_model::ScrapeTarget;

/// Images that collect metrics over HTTP.
const HTTP_SCRAPERS: [&str; 4] = ["prometheus", "vmagent", "victoria-metrics", "mimir"];

/// Returns each of the `unknown` containers that collects metrics over HTTP or JMX, with the addresses in its mounted settings.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    unknown: &[(ProcessRef, String)],
) -> Vec<(ProcessRef, Vec<ScrapeTarget>)> {
    let settings_files = SettingsFileList::default();

    let mut scrapers = Vec::new();
    for (process_ref, _) in unknown {
        let Some(process) = model.process(*process_ref) else { continue };
        let Some(image) = &process.image else { continue };
        let image_name = ImageReference::parse(image.as_str()).name;
        let is_http = HTTP_SCRAPERS.contains(&image_name);
        if !is_http && !image_name.contains("jmx") {
            continue;
        }

        let mut targets = Vec::new();
        for (_, address) in addresses_in_mounts(reader, process, &settings_files) {
            // With this label, Prometheus passes its targets on to another program, such as the blackbox exporter.
            if !reader.code_contains(address.file(), &["__param_target"]) {
                targets.push(ScrapeTarget { address, is_http });
            }
        }
        scrapers.push((*process_ref, targets));
    }
    scrapers
}
