//! Finds the charts that Ansible's `helm` module and Skaffold install.

use super::install::{ChartInstall, InstalledChart};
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
            Some("helm") => installs.extend(read_ansible_task(reader, &folder, value)),
            Some("releases") => installs.extend(read_skaffold_release(reader, &folder, value)),
            _ => {}
        }
    }
    installs
}

fn read_ansible_task(reader: &mut Reader<'_>, folder: &str, task: &YamlValue) -> Option<ChartInstall> {
    // `name` is an alias of `release_name`, and likewise for `namespace`, `state` and `values`.
    let option = |name: &str| match task.get(name) {
        YamlValue::Missing => task.get(&format!("release_{name}")),
        value => value,
    };
    if option("state").as_str() == "absent" {
        return None;
    }

    let name = task.text("chart_ref")?;
    let chart = InstalledChart::resolve(task.str("chart_repo_url"), name.as_str())?;
    let mut install = ChartInstall::new(chart, name.span(), folder)
        .with_release_name(option("name").as_str(), option("namespace").as_str());
    install.version = task.text("chart_version");
    // The entries of `set_values` are not parsed, so they may set any value.
    install.unreadable_values = task.span("set_values");
    // `values_files` may be a list or a single path.
    for file in task.texts("values_files").into_iter().chain(task.text("values_files")) {
        install.add_file_by_path(reader, folder, &file);
    }
    install.add_values(option("values"));
    Some(install)
}

fn read_skaffold_release(reader: &mut Reader<'_>, folder: &str, release: &YamlValue) -> Option<ChartInstall> {
    let name = release.text("remoteChart").or_else(|| release.text("chartPath"))?;
    let chart = InstalledChart::resolve(release.str("repo"), name.as_str())?;
    let mut install = ChartInstall::new(chart, name.span(), folder)
        .with_release_name(release.str("name"), release.str("namespace"));
    install.version = release.text("version");
    for file in release.texts("valuesFiles") {
        install.add_file_by_path(reader, folder, &file);
    }
    install.add_values(release.lookup("overrides"));

    for (key, value) in
        ["setValues", "setValueTemplates"].iter().flat_map(|key| release.lookup(key).entries())
    {
        install.set_yaml(key.slice(), value);
    }
    for (key, name) in release.pairs("setFiles") {
        install.set_yaml(key.slice(), &YamlValue::Unknown(name.span()));
    }
    Some(install)
}
