//! Reads the chart and the values of a Helm release in a Skaffold configuration.

use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Reads an entry of Skaffold's `releases`. Returns `None` if it names no chart, or one in a `repo` that is not Bitnami's for Kafka.
pub(super) fn read_release(
    reader: &mut Reader<'_>,
    folder: &str,
    release: &YamlValue,
) -> Option<ChartInstall> {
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
    // `setFiles` takes each value from a file, which is not read.
    for (key, name) in release.pairs("setFiles") {
        install.set_yaml(key.slice(), &YamlValue::Unknown(name.span()));
    }
    Some(install)
}
