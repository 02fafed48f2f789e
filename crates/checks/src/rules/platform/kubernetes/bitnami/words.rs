//! How findings name a release of the chart and its keys.

use model::BitnamiRelease;

/// `version 31.4 of Bitnami's chart`
pub(super) fn chart(release: &BitnamiRelease) -> String {
    match release.versions.as_slice() {
        [only] => format!("version {only} of Bitnami's chart"),
        [first, ..] => format!("Bitnami's chart since version {first}"),
        [] => "Bitnami's chart".to_owned(),
    }
}

/// A key as it is in the user's values.
pub(super) fn key(release: &BitnamiRelease, path: &str) -> String {
    release.parent_key.as_ref().map_or_else(|| path.to_owned(), |parent| format!("{parent}.{path}"))
}
