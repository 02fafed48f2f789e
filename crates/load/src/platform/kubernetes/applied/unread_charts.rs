//! A chart that is not rendered may still get another name or namespace from those who install it.

use super::super::charts::Charts;
use super::super::installs::Install;
use crate::shared::prelude::*;
use model::applied::{Applied, ReleaseName};

/// Records its releases, and a doubt if one of the earlier ones is replaced.
pub(crate) fn add(reader: &Reader<'_>, charts: &Charts, installs: Vec<Install>, model: &mut Model) {
    let of_bitnami: HashSet<&str> = model
        .bitnami_releases
        .iter()
        .map(|release| path::parent(reader.sources.name(release.place.file)))
        .collect();
    let now = Applied::of_mut(model);
    for install in installs {
        let folder = install.chart_folders().into_iter().find(|folder| charts.is_for_kafka(folder));
        if let Some(folder) = folder.filter(|folder| !of_bitnami.contains(folder.as_str())) {
            let name = ReleaseName { name: install.name, namespace: install.namespace };
            now.unread_releases.entry(path::child(&folder, "Chart.yaml")).or_default().push(name);
        }
    }

    let Some(earlier) = reader.options.earlier else { return };
    for (chart, was) in &Applied::of(earlier.model).unread_releases {
        if now.unread_releases.get(chart).is_some_and(|is| was.iter().any(|name| !is.contains(name))) {
            now.doubts.insert(format!(
                "{chart}: this Helm chart was not rendered, and a release of it loses its name or namespace"
            ));
        }
    }
}
