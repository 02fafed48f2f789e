//! A release without a known name or namespace gets a placeholder. That must not be compared with a real
//! name, so the later revision takes over what the earlier one was made with.

use super::super::objects::ChartInstaller;
use super::super::substitution::is_plain;
use super::dropped::has_new_open_deployer;
use super::routes::ApplyRoutes;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, HelmRelease, ReleaseName};

/// Those of one revision.
pub(crate) struct ReleasesInFiles<'r> {
    pub(crate) ways: &'r ApplyRoutes,
    pub(crate) applied: &'r mut AppliedManifests,
}

/// A release as the files have it.
pub(crate) struct ReleaseInFiles<'w> {
    /// Its `Chart.yaml`, if that is here.
    pub(crate) chart: Option<FileId>,
    /// The files with its values.
    pub(crate) values: &'w [FileId],
    /// Its key in an umbrella chart.
    pub(crate) part: Option<String>,
    pub(crate) installer: Option<&'w ChartInstaller>,
    pub(crate) own: ReleaseName,
}

impl ReleasesInFiles<'_> {
    /// What to make its objects with. `None` if the change removes its deployer, and only leaves its values.
    pub(crate) fn name(&mut self, reader: &Reader<'_>, written: &ReleaseInFiles<'_>) -> Option<ReleaseName> {
        let files = written.chart.iter().chain(written.values);
        let mut key = distinct(files.map(|file| reader.sources.name(*file).to_owned()));
        key.extend(written.part.clone());

        let mut release = HelmRelease {
            stated: self.stated(&reader.sources, written),
            used: written.own.clone(),
            deployer: written.installer.and_then(|installer| installer.deployer),
        };
        if let Some(then) = reader.options.earlier.map(|earlier| &earlier.model.applied)
            && let Some([was]) = then.releases.get(&key).map(Vec::as_slice)
            && !self.applied.releases.contains_key(&key)
        {
            let is_applied =
                written.chart.is_some_and(|file| !self.ways.of(reader.sources.name(file)).is_empty());
            let may_be_installed =
                written.installer.is_some() || is_applied || has_new_open_deployer(then, self.applied);
            if was.deployer.is_some() && !may_be_installed {
                return None;
            }

            let file = key.first().map_or("", String::as_str);
            release.used = ReleaseName {
                name: self.settle(file, "name", was, &release, |all| &all.name),
                namespace: self.settle(file, "namespace", was, &release, |all| &all.namespace),
            };
        }

        let used = release.used.clone();
        self.applied.releases.entry(key).or_default().push(release);
        Some(used)
    }

    /// An ApplicationSet may say what the installation itself does not.
    fn stated(&self, sources: &Sources, written: &ReleaseInFiles<'_>) -> ReleaseName {
        let own = written.own.clone();
        let Some([way]) = written.chart.map(|file| self.ways.of(sources.name(file))) else { return own };

        let namespace = way.default.as_ref().map(Text::to_string).filter(|name| is_plain(name));
        ReleaseName {
            name: own.name.or_else(|| way.by.release.clone()),
            namespace: own.namespace.or(namespace),
        }
    }

    fn settle(
        &mut self,
        file: &str,
        what: &str,
        was: &HelmRelease,
        is: &HelmRelease,
        part: fn(&ReleaseName) -> &Option<String>,
    ) -> Option<String> {
        let (old, new, used) = (part(&was.stated), part(&is.stated), part(&was.used));
        let are_known = old.is_some() && new.is_some();
        if are_known && used.is_some() {
            return new.clone();
        }

        if old != new && (are_known || part(&is.used) != used) {
            self.applied.doubts.insert(format!(
                "{file}: the {what} of its release was not compared; with another one, the nodes start empty"
            ));
        }
        used.clone()
    }
}
