//! Searches a YAML file, at any depth, for the `helm` tasks of Ansible and the `releases` of Skaffold.

use super::install::ChartInstall;
use super::{ansible, skaffold};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the installations in a file of Ansible or Skaffold.
pub(super) fn find(reader: &mut Reader<'_>, file: FileId) -> Vec<ChartInstall> {
    let folder = path::parent(reader.sources.name(file)).to_owned();
    let documents = YamlValue::documents(&reader.yaml(file));

    let mut installs = Vec::new();
    for (key, value) in documents.iter().flat_map(YamlValue::walk) {
        // The module may have its full name, `kubernetes.core.helm`.
        match key.rsplit('.').next() {
            Some("helm") => installs.extend(ansible::read_task(reader, &folder, value)),
            // `walk` gives each item of a list the key of that list.
            Some("releases") => installs.extend(skaffold::read_release(reader, &folder, value)),
            _ => {}
        }
    }
    installs
}
