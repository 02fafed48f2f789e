//! The charts that Ansible's module `helm` and Skaffold install.

use super::install::{ChartInstall, InstalledChart};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

pub(super) fn find(reader: &mut Reader<'_>, file: FileId) -> Vec<ChartInstall> {
    let folder = path::parent(reader.sources.name(file)).to_owned();
    let documents = YamlValue::documents(&reader.yaml(file));

    let mut found = Vec::new();
    for (key, value) in documents.iter().flat_map(YamlValue::walk) {
        match key.rsplit('.').next() {
            Some("helm") => found.extend(of_ansible(reader, &folder, value)),
            Some("releases") => found.extend(of_skaffold(reader, &folder, value)),
            _ => {}
        }
    }
    found
}

fn of_ansible(reader: &mut Reader<'_>, folder: &str, task: &YamlValue) -> Option<ChartInstall> {
    let option = |name: &str| match task.get(name) {
        YamlValue::Missing => task.get(&format!("release_{name}")),
        value => value,
    };
    if option("state").as_str() == "absent" {
        return None;
    }

    let name = task.text("chart_ref")?;
    let chart = InstalledChart::named(task.str("chart_repo_url"), name.as_str())?;
    let mut install = ChartInstall::new(chart, name.span(), folder)
        .named(option("name").as_str(), option("namespace").as_str());
    install.version = task.text("chart_version");
    install.hidden = task.span("set_values");
    for file in task.texts("values_files").into_iter().chain(task.text("values_files")) {
        install.add_named(reader, folder, &file);
    }
    install.add(option("values"));
    Some(install)
}

fn of_skaffold(reader: &mut Reader<'_>, folder: &str, release: &YamlValue) -> Option<ChartInstall> {
    let name = release.text("remoteChart").or_else(|| release.text("chartPath"))?;
    let chart = InstalledChart::named(release.str("repo"), name.as_str())?;
    let mut install =
        ChartInstall::new(chart, name.span(), folder).named(release.str("name"), release.str("namespace"));
    install.version = release.text("version");
    for file in release.texts("valuesFiles") {
        install.add_named(reader, folder, &file);
    }
    install.add(release.at("overrides"));

    for (key, value) in ["setValues", "setValueTemplates"].iter().flat_map(|key| release.at(key).entries()) {
        install.set_any(key.slice(), value);
    }
    for (key, name) in release.pairs("setFiles") {
        install.set_any(key.slice(), &YamlValue::Unknown(name.span()));
    }
    Some(install)
}
