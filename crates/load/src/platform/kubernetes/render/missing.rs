//! Renders a chart without the dependencies that are not here, as long as Kafka does not need them.
//!
//! Helm gets an empty chart in place of each. A template that fails because of that is left out, too.

use super::super::charts::deploy_kafka;
use super::super::dependencies::{is_bitnami_kafka, is_enabled};
use super::package::{ChartPackage, MissingDependency};
use super::{RenderResults, template};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::names_server;
use crate::shared::yaml::value::YamlValue;

/// Each takes another call of Helm.
const MOST_SKIPPED: usize = 64;

const KAFKA: [&str; 3] = ["kafka", "Kafka", "KAFKA"];

impl MissingDependency {
    /// The path and the text of the empty chart.
    pub(super) fn stand_in(&self) -> (String, Vec<u8>) {
        let chart =
            serde_json::json!({"apiVersion": "v2", "name": path::file_name(&self.place), "version": "0.0.0"});
        (path::child(&self.place, "Chart.yaml"), chart.to_string().into_bytes())
    }

    fn is_kafka(&self) -> bool {
        ["name", "alias"].iter().any(|key| names_server(self.entry.str(key)))
    }

    /// Its nodes are read from its values.
    pub(super) fn is_read_without_helm(&self) -> bool {
        self.keys.len() == 1 && is_bitnami_kafka(&self.entry)
    }

    /// The part of all `values` that is for the chart which includes it.
    fn values_around<'v>(&self, values: &'v YamlValue) -> &'v YamlValue {
        self.keys.iter().rev().skip(1).rev().fold(values, |values, key| values.get(key))
    }
}

impl ChartPackage {
    /// Is Bitnami's chart, which is not here, all that it has to do with Kafka?
    pub(super) fn only_wraps_bitnami(&self, reader: &Reader<'_>) -> bool {
        self.missing.iter().any(MissingDependency::is_read_without_helm)
            && self.missing.iter().all(|one| one.is_read_without_helm() || !one.is_kafka())
            && !self.templates().any(|file| reader.says(file, &KAFKA))
    }

    /// Leaves out the template at which Helm has stopped with this `message`. False if that would not help.
    pub(super) fn skip_failed(&mut self, reader: &Reader<'_>, message: &str) -> bool {
        if !self.may_lack_dependency(message) || self.skipped.len() >= MOST_SKIPPED {
            return false;
        }
        let first = message.split([' ', ':', '(', '"']).find(|word| word.contains("/templates/"));
        let Some((file, _)) = first.and_then(|source| self.template(source)) else { return false };
        if self.skipped.contains(&file) || is_for_nodes(reader, file) {
            return false;
        }
        self.skipped.push(file);
        true
    }

    /// Has Helm missed a helper or a default value?
    fn may_lack_dependency(&self, message: &str) -> bool {
        let signs = ["no template", "not defined", "nil pointer", "error calling include", "invalid value"];
        !self.missing.is_empty() && signs.iter().any(|sign| message.contains(sign))
    }

    /// Helm's `message`, with its likely cause.
    pub(super) fn explained(&self, message: String) -> String {
        if !self.may_lack_dependency(&message) {
            return message;
        }
        format!("{}; {message}", lack(&self.missing))
    }

    /// Fails if the nodes get default values from a missing dependency. Helm would print nothing for them.
    pub(super) fn check_defaults(&self, reader: &Reader<'_>, values: &YamlValue) -> Result<(), String> {
        for missing in &self.missing {
            let values = missing.values_around(values);
            let is_from_it = |path: &String| {
                let first = path.split('.').next();
                first == missing.keys.last().map(String::as_str) || missing.entry.has("import-values")
            };
            let templates = self.files_at(path::join(&missing.place, "../../templates") + "/");
            let servers = templates.filter(|(_, file)| deploy_kafka(reader, &[*file]));
            let mut paths = servers.flat_map(|(_, file)| template::value_paths(&reader.sources, file));
            if is_enabled(&missing.entry, values) && paths.any(|path| is_from_it(&path) && !values.has(&path))
            {
                return Err(lack([missing]));
            }
        }
        Ok(())
    }

    /// Says what a release with these `values` was rendered without.
    pub(super) fn name_missing(&self, reader: &Reader<'_>, values: &YamlValue, rendered: &mut RenderResults) {
        let inputs = self.all_files();
        for missing in self.missing.iter().filter(|one| is_enabled(&one.entry, one.values_around(values))) {
            let Some(name) = missing.entry.text("name") else { continue };
            if !missing.is_kafka() {
                rendered.notes.left_out.push(name);
            } else if !missing.is_read_without_helm() {
                rendered.fail(name.span(), "dependency", lack([missing]), &inputs);
            }
        }

        // These may have clients.
        for file in self.skipped.iter().filter(|file| !reader.sources.name(**file).ends_with("NOTES.txt")) {
            let code = reader.code(*file);
            if let Some(at) = KAFKA.iter().filter_map(|word| code.as_str().find(word)).min() {
                let place = Span::new(*file, at..at + "kafka".len());
                rendered.fail(place, "template", lack(&self.missing), &inputs);
            }
        }
    }
}

fn lack<'m>(missing: impl IntoIterator<Item = &'m MissingDependency>) -> String {
    let names = Vec::from_iter(missing.into_iter().map(|one| one.entry.str("name")));
    format!("missing in charts/ directory: {} (run `helm dependency build`)", names.join(", "))
}

/// Without such a template, the nodes would seem to lack something.
fn is_for_nodes(reader: &Reader<'_>, file: FileId) -> bool {
    let name = reader.sources.name(file).rsplit("templates/").next().unwrap_or_default();
    let is_beside_nodes = reader.says(file, &["kind: Service", "kind: StatefulSet", "kind: NetworkPolicy"])
        && (reader.says(file, &KAFKA) || reader.says(file, &["clusterIP: None", "9092"]));
    name != "NOTES.txt"
        && (name.split(['/', '.']).any(names_server) || is_beside_nodes || deploy_kafka(reader, &[file]))
}
