//! Applies the `!reset` and `!override` tags of a document to what was merged before it.

use crate::compose::merged_files::{MergedFiles, TagReset, TopLevelSection};
use crate::compose::project_loader::{MergeStage, ProjectLoader};
use crate::compose::{resources, service};
use crate::hash::HashSet;

/// Validates the items of `merged` that `resets` affect, and then removes the values that `resets` name.
///
/// Compose validates earlier documents and included files on their own, so it rejects an invalid value even if a tag removes it later.
pub(super) fn validate_and_apply(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &mut MergedFiles,
    resets: &[TagReset],
    stage: MergeStage,
) {
    let affected = AffectedItems::new(resets, TopLevelSection::Services);
    for (name, raw_service) in merged.services.iter().filter(|(name, _)| affected.contains(name)) {
        service::check_at_stage(loader, merged, name, raw_service, stage);
    }

    for (section, kind, items) in merged.resources() {
        let affected = AffectedItems::new(resets, section);
        for (name, resource) in items.iter().filter(|(name, _)| affected.contains(name)) {
            resources::check(loader, kind, name, resource, stage);
        }
    }

    merged.apply_resets(resets);
}

/// The items of one top-level section that tags remove, in whole or in part.
enum AffectedItems<'r> {
    All,
    Named(HashSet<&'r str>),
}

impl<'r> AffectedItems<'r> {
    fn new(resets: &'r [TagReset], section: TopLevelSection) -> AffectedItems<'r> {
        let mut names: HashSet<&str> = HashSet::default();
        for reset in resets {
            match reset {
                TagReset::Section(removed) if *removed == section => return AffectedItems::All,
                TagReset::Item(item_section, name) if *item_section == section => {
                    names.insert(name);
                }
                TagReset::Field(name, _) | TagReset::Entry(name, _)
                    if section == TopLevelSection::Services =>
                {
                    names.insert(name);
                }
                _ => {}
            }
        }
        AffectedItems::Named(names)
    }

    fn contains(&self, name: &str) -> bool {
        match self {
            AffectedItems::All => true,
            AffectedItems::Named(names) => names.contains(name),
        }
    }
}
