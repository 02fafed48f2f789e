//! Chooses the name and namespace with which a Helm release is rendered, so that two revisions stay comparable.
//!
//! A release without a known name or namespace gets a placeholder. Comparing a placeholder with a real name would look like a rename,
//! so in that case the later revision reuses what the earlier revision was rendered with.

use super::super::objects::ChartInstaller;
use super::super::substitution::is_literal;
use super::dropped::adds_deployer_with_unknown_path;
use super::routes::ApplyRoutes;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, HelmRelease, ReleaseName};

/// A Helm release as the files describe it.
pub(crate) struct ReleaseInFiles<'w> {
    /// The `Chart.yaml`, if the chart is among the files.
    pub(crate) chart: Option<FileId>,
    /// The files that give the release its values.
    pub(crate) values: &'w [FileId],
    /// The key of the release's values in an umbrella chart.
    pub(crate) umbrella_key: Option<String>,
    pub(crate) installer: Option<&'w ChartInstaller>,
    /// The name and namespace that the installation itself gives.
    pub(crate) explicit_name: ReleaseName,
}

impl ReleaseInFiles<'_> {
    /// Returns what identifies the release across revisions: the paths of its files, and its key in an umbrella chart.
    fn identity(&self, sources: &Sources) -> Vec<String> {
        let files = self.chart.iter().chain(self.values);
        let mut identity = distinct(files.map(|file| sources.name(*file).to_owned()));
        identity.extend(self.umbrella_key.clone());
        identity
    }
}

/// Resolves and records the names of the Helm releases in one revision.
pub(crate) struct ReleaseNameResolver<'r> {
    pub(crate) routes: &'r ApplyRoutes,
    pub(crate) applied: &'r mut AppliedManifests,
}

impl ReleaseNameResolver<'_> {
    /// Records a release, and returns the name and namespace to render it with.
    ///
    /// Returns `None` if the change removes the release's Flux or Argo CD resource, and only leaves its values behind.
    pub(crate) fn resolve(
        &mut self,
        reader: &Reader<'_>,
        written: &ReleaseInFiles<'_>,
    ) -> Option<ReleaseName> {
        let identity = written.identity(&reader.sources);
        let mut release = HelmRelease {
            stated: self.stated_name(&reader.sources, written),
            rendered_with: written.explicit_name.clone(),
            deployer: written.installer.and_then(|installer| installer.deployer),
        };

        // A release is only paired if the earlier revision has exactly one with this identity, and it is the first in this revision.
        if let Some(before) = reader.options.earlier.map(|earlier| &earlier.model.applied)
            && let Some([old_release]) = before.releases.get(&identity).map(Vec::as_slice)
            && !self.applied.releases.contains_key(&identity)
        {
            if old_release.deployer.is_some() && !self.may_be_installed(&reader.sources, written, before) {
                return None;
            }

            let file = identity.first().map_or("", String::as_str);
            release.rendered_with = ReleaseName {
                name: self.choose_comparable(NamePart::Name, file, old_release, &release),
                namespace: self.choose_comparable(NamePart::Namespace, file, old_release, &release),
            };
        }

        let rendered_with = release.rendered_with.clone();
        self.applied.releases.entry(identity).or_default().push(release);
        Some(rendered_with)
    }

    /// Returns `true` if the release has an installer, its chart is applied, or a deployer that is new since `before` may apply it.
    fn may_be_installed(
        &self,
        sources: &Sources,
        written: &ReleaseInFiles<'_>,
        before: &AppliedManifests,
    ) -> bool {
        let is_applied =
            written.chart.is_some_and(|file| !self.routes.for_file(sources.name(file)).is_empty());
        written.installer.is_some() || is_applied || adds_deployer_with_unknown_path(before, self.applied)
    }

    /// Returns the name and namespace that the files give. The only applier of the chart, such as an ApplicationSet, fills in any gaps.
    fn stated_name(&self, sources: &Sources, written: &ReleaseInFiles<'_>) -> ReleaseName {
        let explicit = written.explicit_name.clone();
        let Some([route]) = written.chart.map(|file| self.routes.for_file(sources.name(file))) else {
            return explicit;
        };

        let namespace = route.default_namespace.as_ref().map(Text::to_string).filter(|name| is_literal(name));
        ReleaseName {
            name: explicit.name.or_else(|| route.applier.release.clone()),
            namespace: explicit.namespace.or(namespace),
        }
    }

    /// Returns the name or namespace to render `new_release` with, and records an assumption about `file` if that may hide a change.
    ///
    /// The new value is only used if both revisions state one, and the earlier revision was not rendered with a placeholder.
    fn choose_comparable(
        &mut self,
        part: NamePart,
        file: &str,
        old_release: &HelmRelease,
        new_release: &HelmRelease,
    ) -> Option<String> {
        let old_stated = part.get(&old_release.stated);
        let new_stated = part.get(&new_release.stated);
        let old_rendered = part.get(&old_release.rendered_with);
        let are_both_stated = old_stated.is_some() && new_stated.is_some();
        if are_both_stated && old_rendered.is_some() {
            return new_stated.cloned();
        }

        // The earlier value is reused from here on. That matters if both revisions state a value, or if it replaces the release's own.
        let replaces_own_value = part.get(&new_release.rendered_with) != old_rendered;
        let hides_change = old_stated != new_stated && (are_both_stated || replaces_own_value);
        if hides_change {
            let label = part.label();
            self.applied.assumptions.insert(format!(
                "{file}: the {label} of its release was not compared; with another one, the nodes start empty"
            ));
        }
        old_rendered.cloned()
    }
}

/// One of the two fields of a [`ReleaseName`].
#[derive(Clone, Copy)]
enum NamePart {
    Name,
    Namespace,
}

impl NamePart {
    fn get(self, release: &ReleaseName) -> Option<&String> {
        match self {
            NamePart::Name => release.name.as_ref(),
            NamePart::Namespace => release.namespace.as_ref(),
        }
    }

    fn label(self) -> &'static str {
        match self {
            NamePart::Name => "name",
            NamePart::Namespace => "namespace",
        }
    }
}
