//! The resources of Strimzi in all deployments.

use crate::base::context::Context;
use kraftlint_model::{StrimziCluster, StrimziResources};

/// The resources of one kind in all deployments.
pub(super) fn all<'m, T: 'm>(
    cx: &Context<'m>,
    kind: fn(&StrimziResources) -> &Vec<T>,
) -> impl Iterator<Item = &'m T> + Clone + use<'m, T> {
    cx.model.strimzi().flat_map(kind)
}

pub(super) fn clusters<'m>(cx: &Context<'m>) -> impl Iterator<Item = &'m StrimziCluster> + Clone + use<'m> {
    all(cx, |strimzi| &strimzi.clusters)
}
