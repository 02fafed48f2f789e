//! Which variants use each file.

use crate::base::diagnostic::trace;
use crate::base::prelude::*;
use kraftlint_model::{Variant, VariantKind};

/// The variants that use each file.
pub(crate) struct VariantsByFile<'m>(HashMap<FileId, Vec<&'m Variant>>);

impl<'m> VariantsByFile<'m> {
    pub(crate) fn new(model: &'m Model) -> VariantsByFile<'m> {
        let mut users: HashMap<FileId, Vec<&Variant>> = HashMap::default();
        for variant in all_variants(model) {
            for file in HashSet::from_iter(variant.inputs.iter().chain(&variant.outputs)) {
                users.entry(*file).or_default().push(variant);
            }
        }
        VariantsByFile(users)
    }

    pub(crate) fn of_file(&self, file: FileId) -> &[&'m Variant] {
        self.0.get(&file).map_or(&[], Vec::as_slice)
    }

    /// The variants that a finding is about. The hosts of one template may be in several inventories.
    pub(crate) fn of_finding(&self, cx: &Context<'m>, finding: &Finding) -> Vec<&'m Variant> {
        let place = finding.primary.span;
        if finding.nodes.is_empty() && trace::is_rendered(place, cx.sources) {
            return self.of_file(place.file).to_vec();
        }
        let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at));
        let mut variants = Vec::from_iter(nodes.filter_map(|node| cx.model.variant_of(node)));
        variants.dedup_by_key(|variant| variant.name.as_str());
        variants
    }

    /// The files that no other variant has.
    pub(crate) fn own_files(&self, variant: &Variant) -> impl Iterator<Item = FileId> {
        variant.inputs.iter().copied().filter(|file| self.of_file(*file).len() == 1)
    }
}

/// Its overlays, releases and inventories.
pub(super) fn all_variants(model: &Model) -> impl Iterator<Item = &Variant> {
    model.variants.generated.values().chain(model.variants.inventories.values())
}

pub(crate) fn is_for_ansible(variant: &Variant) -> bool {
    matches!(variant.kind, VariantKind::Inventory | VariantKind::CpAnsible)
}

/// Whether the variables in one of its files reach all nodes of `variant`. Those of a host or of a group may not.
pub(crate) fn is_for_all_hosts(cx: &Context<'_>, variant: &Variant, file: FileId) -> bool {
    let name = cx.sources.name(file);
    let Some((_, below)) = name.rsplit_once("group_vars/") else { return !name.contains("host_vars/") };
    let group = below.split(['/', '.']).next().unwrap_or(below);

    let hosts = cx.model.nodes.iter().filter_map(|node| node.host.as_ref());
    let mut own_hosts = hosts.filter(|host| host.inventory == variant.name);
    group == "all" || own_hosts.all(|host| host.groups.iter().any(|own| own == group))
}
