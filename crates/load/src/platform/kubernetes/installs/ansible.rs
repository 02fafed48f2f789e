//! Reads the chart and the values that a task of Ansible's `helm` module installs.

use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Reads the options of a `helm` task. Returns `None` for `state: absent`, and for a remote chart other than Bitnami's for Kafka.
pub(super) fn read_task(reader: &mut Reader<'_>, folder: &str, task: &YamlValue) -> Option<ChartInstall> {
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
