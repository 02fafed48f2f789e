//! The variants that have a fault, and the others that use its lines.

use super::other_clusters::dependents::{DependentCluster, who_else_uses};
use super::other_clusters::reach::{ChangeOwners, SharingClusters};
use super::other_clusters::users::VariantsByFile;
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::survey::{NeededAction, NeededChange};
use kraftlint_model::Variant;
use kraftlint_reading::source::Sources;

/// The variants, as one finding sees them.
pub(crate) struct SharedVariants<'s, 'm> {
    pub(crate) sources: &'m Sources,
    pub(crate) users: &'s VariantsByFile<'m>,
    /// `None` if nobody shares a file.
    pub(crate) reach: Option<&'s SharingClusters<'m>>,
    pub(crate) owners: &'s ChangeOwners<'m>,
    pub(crate) own: &'m Variant,
    /// Those that need the same change, its own included.
    pub(crate) with_fault: &'s [&'m Variant],
}

impl<'m> SharedVariants<'_, 'm> {
    /// Those whom a change at `place` would reach, although they do not need it.
    pub(super) fn spared(&self, place: Span) -> Vec<DependentCluster<'m>> {
        let need = NeededChange {
            place: self.sources.origin(place),
            action: NeededAction::Correct(self.owners.rule()),
        };
        self.reach.map(|reach| reach.spared(self.owners, &need)).unwrap_or_default()
    }

    /// Those that start from this variant's own file, as all do from the default values of a chart.
    pub(super) fn built_on_own(&self) -> Vec<DependentCluster<'m>> {
        let own = self.with_fault.iter().map(|variant| self.spared(Span::new(variant.file, 0..0)));
        own.max_by_key(Vec::len).unwrap_or_default()
    }

    /// The sentence that says who else uses `place`, if somebody does.
    pub(super) fn warning(&self, place: Span) -> Option<String> {
        let spared = self.spared(place);
        let file = self.sources.name(self.sources.origin(place).file);
        (!spared.is_empty()).then(|| who_else_uses(("", file), &spared, Some(self.own)))
    }

    /// A file of each variant that needs the change, as a list.
    pub(super) fn files_with_fault(&self) -> String {
        join_all(&Vec::from_iter(self.with_fault.iter().map(|variant| self.sources.name(variant.file))))
    }
}
