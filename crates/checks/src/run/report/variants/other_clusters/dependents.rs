//! Those whom a change must not reach, and the words that name them.

use crate::base::prelude::*;
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::source::Sources;

/// Somebody who needs a line as it is, or may.
pub(crate) enum DependentCluster<'m> {
    Cluster(OtherCluster),
    /// An overlay, a release or an inventory, with the files that it was read from.
    Variant(&'m Variant, &'m Sources),
    /// Whoever the search for other clusters has missed, because it was cut short.
    Unknown,
}

/// A cluster in containers or in property files.
pub(crate) struct OtherCluster {
    /// The name of one of its nodes.
    pub(super) node: String,
    /// What its stage or its overlay is called.
    pub(super) stage: Option<String>,
    /// It is only another way to start the same compose files, so an override file would count for it.
    pub(super) has_same_files: bool,
    /// It needs the change, but also in files that this run does not check.
    pub(super) needs_more: bool,
}

impl DependentCluster<'_> {
    /// See [`OtherCluster::has_same_files`].
    pub(super) fn has_same_files(&self) -> bool {
        matches!(self, DependentCluster::Cluster(other) if other.has_same_files)
    }
}

/// Whether nobody is known to use the line, although somebody may.
pub(crate) fn is_only_suspected(spared: &[DependentCluster<'_>]) -> bool {
    spared.iter().all(|other| matches!(other, DependentCluster::Unknown))
}

/// The sentence that says who else uses a file, or the `part` of it. `own` is the variant that needs the change.
pub(crate) fn who_else_uses(
    (part, file): (&str, &str),
    spared: &[DependentCluster<'_>],
    own: Option<&Variant>,
) -> String {
    if is_only_suspected(spared) {
        return format!("Other clusters may use {file}, but there are too many files to search for them.");
    }
    let why = match spared
        .iter()
        .all(|other| matches!(other, DependentCluster::Cluster(other) if other.needs_more))
    {
        true => "where this change alone is not enough",
        false => "where this change is not needed",
    };
    match names_of_spared(spared, own).as_slice() {
        [only] if only == file => format!("{file} also works on its own, {why}."),
        names => format!("{part}{file} is also used for {}, {why}.", join_names(names)),
    }
}

/// `prod` for a stage or a variant, and `the cluster of oak1` for any other.
pub(super) fn names_of_spared(spared: &[DependentCluster<'_>], own: Option<&Variant>) -> Vec<String> {
    let (mut variants, mut stages, mut nodes) = (Vec::from_iter(own), Vec::new(), Vec::new());
    for other in spared {
        match other {
            DependentCluster::Variant(variant, _) => variants.push(variant),
            DependentCluster::Cluster(OtherCluster { stage: Some(stage), .. }) => stages.push(stage.clone()),
            DependentCluster::Cluster(OtherCluster { node, .. }) => nodes.push(node),
            DependentCluster::Unknown => {}
        }
    }

    let mut names = Vec::from_iter(short_names(&variants).into_iter().skip(usize::from(own.is_some())));
    names.extend(distinct(stages));
    match distinct(nodes).as_slice() {
        [] => {}
        [only] => names.push(format!("the cluster of {only}")),
        several => names.push(format!("the clusters of {}", join_names(several))),
    }
    names
}

/// Their names without the folder that they share: `dev` and `prod`.
pub(crate) fn short_names(variants: &[&Variant]) -> Vec<String> {
    let folders = variants.iter().map(|variant| path::parent(&variant.name));
    let shared = folders.reduce(|a, b| path::common_folder(a, b)).unwrap_or("");

    let mut names = Vec::new();
    for variant in variants {
        let name = variant.name.strip_prefix(shared).unwrap_or(&variant.name).trim_start_matches('/');
        names.push(match (variant.kind, name) {
            (VariantKind::Chart, "values") | (VariantKind::BitnamiValues, "" | ".") => {
                "the default values".to_owned()
            }
            (_, "" | ".") => "the root folder".to_owned(),
            _ => name.to_owned(),
        });
    }
    names
}
