//! The release of Bitnami's chart that makes a node, and the keys of its values.

use crate::base::prelude::*;
use kraftlint_model::BitnamiRelease;

/// The release whose values make `node`.
pub(crate) fn release_of<'m>(model: &'m Model, node: &Node) -> Option<&'m BitnamiRelease> {
    let maker = model.deployment_of(node.process)?.generator_name()?;
    model.bitnami_releases.iter().find(|release| release.folder.as_deref() == Some(maker))
}

/// A key as it is in the user's values.
pub(crate) fn key(release: &BitnamiRelease, path: &str) -> String {
    release.parent_key.as_ref().map_or_else(|| path.to_owned(), |parent| format!("{parent}.{path}"))
}
